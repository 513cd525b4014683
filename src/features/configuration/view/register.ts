/** Adds the configuration feature to the UI. */

import { SlidersHorizontal } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { hasCommandTargetZnode } from '../../../app/view/base/app-commands.ts';
import { registerNodeCommand } from '../../../app/view/base/commands.ts';
import { registerView } from '../../../app/view/base/views.ts';
import { znodeWatchTabSlot } from '../../../app/view/components/node/extensions.ts';
import { pointInTimeChangedListeners } from '../../../app/view/stores/source-events.ts';
import { viewsWithUnsavedEdits } from '../../../app/view/stores/unsaved.ts';
import { useConfigurationStore } from './store.ts';
import './messages.ts';

declare module '../../../app/view/base/views.ts' {
  interface Views {
    configuration: true;
  }
}

declare module '../../../app/view/base/commands.ts' {
  interface FeatureNodeCommands {
    asConfiguration: true;
  }
}

znodeWatchTabSlot.addLazy(() => import('./ConfigEntryWatchers.vue'));
viewsWithUnsavedEdits.add({
  view: 'configuration',
  listUnsavedPaths: (connectionId) => [...useConfigurationStore().of(connectionId).edits.keys()],
});

pointInTimeChangedListeners.add((connectionId) => {
  const configuration = useConfigurationStore();
  if (configuration.of(connectionId).here !== null) void configuration.read(connectionId, 'here');
});

registerView('configuration', {
  title: 'configuration.view.configuration.name',
  commandTitle: 'configuration.view.configuration.show',
  order: 90,
  icon: SlidersHorizontal,
  place: 'tab',
  hasContent: (connectionId) =>
    useConfigurationStore().getConfigRoots(connectionId).length > 0 ||
    useConfigurationStore().getInitialRoot(connectionId) !== null,
  component: defineAsyncComponent(() => import('./ConfigurationView.vue')),
});

registerNodeCommand('asConfiguration', {
  title: 'configuration.command.asConfiguration',
  menuTitle: 'configuration.menu.asConfiguration',
  icon: SlidersHorizontal,
  menu: 'node:subtree',
  order: 80,
  when: hasCommandTargetZnode,
  run: ({ connectionId, path }) => useConfigurationStore().show(connectionId, path),
});
