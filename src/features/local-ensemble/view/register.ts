/** Adds the local-ensemble feature to the UI. */

import { defineAsyncComponent } from 'vue';
import { registerCommand } from '#app/shared/view/base/commands.ts';
import { appStartHooks } from '#app/shared/view/base/start-hooks.ts';
import { serverControlProviders } from '#app/ensemble/view/extensions.ts';
import { startPageSections } from '#app/connections/view/start/extensions.ts';
import { managedServerProviders } from '#app/workbench/view/extensions.ts';
import { registerDialog } from '#app/shared/view/stores/dialogs.ts';
import { localEnsembleProviders } from '#app/ensemble/view/stores/local-servers.ts';
import { handleCreateCommands } from './create-commands.ts';
import NewLocalEnsembleDialog from './NewLocalEnsembleDialog.vue';
import { findLocalServersForConnection } from './managed-servers.ts';
import { useLocalEnsemblesStore } from './store.ts';
import { useLocalServerControls } from './use-local-server-controls.ts';
import { useStartPageSectionForLocalEnsembles } from './use-start-page-section-for-local-ensembles.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { localEnsembleMessages } from './i18n/en/local-ensemble.ts';
import './i18n/en/backend-wording.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    localEnsemble: typeof localEnsembleMessages;
  }
}

registerMessages('localEnsemble', localEnsembleMessages);

declare module '#app/shared/view/base/commands.ts' {
  interface FeatureCommands {
    startLocalEnsemble: true;
    startLocalServer: true;
  }
}

declare module '#app/shared/view/stores/dialogs.ts' {
  interface Dialogs {
    newLocalEnsemble: { readonly initialServerCount: number };
    serverFiles: { readonly ensembleId: string; readonly serverId: number };
  }
}

localEnsembleProviders.add(() => useLocalEnsemblesStore().ensembles);
serverControlProviders.add(useLocalServerControls);

registerCommand('startLocalEnsemble', {
  title: 'localEnsemble.command.startLocalEnsemble',
  keywords: ['cluster', 'embedded', 'demo', '内置', '测试'],
  actsAtOnce: true,
  menu: 'file:new',
});
registerCommand('startLocalServer', {
  title: 'localEnsemble.command.startLocalServer',
  keywords: ['standalone', 'embedded', 'demo', '单机', '内置'],
  actsAtOnce: true,
  menu: 'file:new',
});
registerDialog('newLocalEnsemble', NewLocalEnsembleDialog);
registerDialog(
  'serverFiles',
  defineAsyncComponent(() => import('./LocalServerFilesDialog.vue')),
);

appStartHooks.add(() => useLocalEnsemblesStore().start());
appStartHooks.add(handleCreateCommands);
startPageSections.add(useStartPageSectionForLocalEnsembles);
managedServerProviders.add(findLocalServersForConnection);
