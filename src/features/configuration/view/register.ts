/** Adds the configuration feature to the UI. */

import { Table2 } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { hasCommandTargetZnode } from '#app/shared/view/base/app-commands.ts';
import { registerNodeCommand } from '#app/shared/view/base/commands.ts';
import { registerView } from '#app/shared/view/base/views.ts';
import { childrenModeExtensions, znodeWatchTabSlot } from '#app/znodes/view/extensions.ts';
import { draftMovers } from '#app/explorer/view/stores/moved-tabs.ts';
import { draftKindProviders, unsavedDescendantProviders } from '#app/explorer/view/stores/unsaved.ts';
import { toConfigTableId } from './configuration-state.ts';
import { KEY_VALUE_MODE, useConfigurationStore } from './store.ts';
import { KEY_VALUE_DRAFTS } from './config-drafts.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { configurationMessages } from './i18n/en/configuration.ts';
import { createConfigEditor } from './config-editor.ts';
import { descendantEditorProviders } from '#app/explorer/view/stores/value-edits.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    configuration: typeof configurationMessages;
  }
}

registerMessages('configuration', configurationMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    configuration: true;
  }
}

declare module '#app/shared/view/base/commands.ts' {
  interface FeatureNodeCommands {
    asConfiguration: true;
  }
}

znodeWatchTabSlot.addLazy(() => import('./ConfigEntryWatchers.vue'));

const listEditedPaths = (connectionId: string, root: string): string[] => [
  ...useConfigurationStore().of(toConfigTableId(connectionId, root)).edits.keys(),
];
unsavedDescendantProviders.add(listEditedPaths);
draftKindProviders.add(KEY_VALUE_DRAFTS);
descendantEditorProviders.add(createConfigEditor);
draftMovers.add((from, to, move) => void useConfigurationStore().moveEdits(from, to, move));

childrenModeExtensions.add({
  id: KEY_VALUE_MODE,
  label: 'configuration.mode',
  component: defineAsyncComponent(() => import('./KeyValueTable.vue')),
  hasEdits: (connectionId, path) => listEditedPaths(connectionId, path).length > 0,
});

registerView('configuration', {
  title: 'configuration.view.configuration.name',
  order: 90,
  icon: Table2,
  location: 'tab',
  sidebar: 'none',
  component: defineAsyncComponent(() => import('./ConfigurationRedirect.vue')),
});

registerNodeCommand('asConfiguration', {
  title: 'configuration.command.asConfiguration',
  menuTitle: 'configuration.menu.asConfiguration',
  keywords: ['configuration', 'properties', '配置', '属性', '键值'],
  icon: Table2,
  menu: 'node:subtree',
  order: 80,
  when: hasCommandTargetZnode,
  run: ({ connectionId, path }) => useConfigurationStore().show(connectionId, path),
});
