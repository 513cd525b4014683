/** Adds the local-ensemble feature to the UI. */

import { bindComponentProps } from '#app/shared/view/base/bound-component.ts';
import { registerCommand } from '#app/shared/view/base/commands.ts';
import { appStartHooks } from '#app/shared/view/base/start-hooks.ts';
import { serverControlProviders } from '#app/ensemble/view/extensions.ts';
import { startPageSections } from '#app/connections/view/start/extensions.ts';
import { managedServerProviders } from '#app/workbench/view/extensions.ts';
import { registerDialog } from '#app/shared/view/stores/dialogs.ts';
import { localEnsembleProviders } from '#app/connections/view/stores/local-servers.ts';
import { findLocalServersForConnection } from './managed-servers.ts';
import LocalServerFilesDialog from './LocalServerFilesDialog.vue';
import { useLocalEnsemblesStore } from './store.ts';
import { useLocalServerControls } from './use-server-controls.ts';
import { useStartPageSectionForLocalEnsembles } from './use-start-section.ts';
import './messages.ts';

declare module '#app/shared/view/base/commands.ts' {
  interface FeatureCommands {
    startLocalEnsemble: true;
    startLocalServer: true;
  }
}

declare module '#app/shared/view/stores/dialogs.ts' {
  interface FeatureDialogs {
    serverFiles: { readonly labId: string; readonly serverId: number };
  }
}

localEnsembleProviders.add(() => useLocalEnsemblesStore().ensembles);
serverControlProviders.add(useLocalServerControls);

registerCommand('startLocalEnsemble', {
  title: 'localEnsemble.command.startLocalEnsemble',
  keywords: ['cluster', 'embedded', 'demo', '内置', '测试'],
  menu: 'file:new',
});
registerCommand('startLocalServer', {
  title: 'localEnsemble.command.startLocalServer',
  keywords: ['standalone', 'embedded', 'demo', '单机', '内置'],
  menu: 'file:new',
});
registerDialog('serverFiles', ({ labId, serverId }) => bindComponentProps(LocalServerFilesDialog, { labId, serverId }));

appStartHooks.add(() => useLocalEnsemblesStore().start());
startPageSections.add(useStartPageSectionForLocalEnsembles);
managedServerProviders.add(findLocalServersForConnection);
