/** Adds the local-ensemble feature to the UI. */

import { withProps } from '../../../app/view/base/bound-component.ts';
import { registerCommand } from '../../../app/view/base/commands.ts';
import { startHooks } from '../../../app/view/base/start-hooks.ts';
import { serverControlProviders } from '../../../app/view/components/panels/server-controls.ts';
import { startSections } from '../../../app/view/components/start/extensions.ts';
import { serverManagers } from '../../../app/view/components/workbench/extensions.ts';
import { registerDialog } from '../../../app/view/stores/dialogs.ts';
import { localEnsembleSources } from '../../../app/view/stores/local-servers.ts';
import { findManagedServers } from './managed-servers.ts';
import LocalServerFilesDialog from './LocalServerFilesDialog.vue';
import { useLocalEnsemblesStore } from './store.ts';
import { useServerControls } from './use-server-controls.ts';
import { useStartSection } from './use-start-section.ts';
import './messages.ts';

declare module '../../../app/view/base/commands.ts' {
  interface FeatureCommands {
    startLocalEnsemble: true;
    startLocalServer: true;
  }
}

declare module '../../../app/view/stores/dialogs.ts' {
  interface FeatureDialogs {
    serverFiles: { readonly labId: string; readonly serverId: number };
  }
}

localEnsembleSources.add(() => useLocalEnsemblesStore().ensembles);
serverControlProviders.add(useServerControls);

registerCommand('startLocalEnsemble', { title: 'localEnsemble.command.startLocalEnsemble', menu: 'file:new' });
registerCommand('startLocalServer', { title: 'localEnsemble.command.startLocalServer', menu: 'file:new' });
registerDialog('serverFiles', ({ labId, serverId }) => withProps(LocalServerFilesDialog, { labId, serverId }));

startHooks.add(() => useLocalEnsemblesStore().start());
startSections.add(useStartSection);
serverManagers.add(findManagedServers);
