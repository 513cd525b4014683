/** Adds the import and export of saved connections to the UI. */

import { defineAsyncComponent } from 'vue';
import { connectionListActions } from '#app/connections/view/start/extensions.ts';
import { registerCommand } from '#app/shared/view/base/commands.ts';
import { appStartHooks } from '#app/shared/view/base/start-hooks.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { registerDialog, useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { connectionFilesMessages } from './i18n/en/connection-files.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    connectionFiles: typeof connectionFilesMessages;
  }
}

registerMessages('connectionFiles', connectionFilesMessages);

declare module '#app/shared/view/base/commands.ts' {
  interface FeatureCommands {
    importConnections: true;
    exportConnections: true;
  }
}

declare module '#app/shared/view/stores/dialogs.ts' {
  interface Dialogs {
    importConnections: object;
    exportConnections: object;
  }
}

const ImportDialog = defineAsyncComponent(() => import('./ImportConnectionsDialog.vue'));
const ExportDialog = defineAsyncComponent(() => import('./ExportConnectionsDialog.vue'));

registerDialog('importConnections', ImportDialog);
registerDialog('exportConnections', ExportDialog);

for (const kind of ['importConnections', 'exportConnections'] as const) {
  const title = `connectionFiles.command.${kind}` as const;
  const run = (): void => useDialogsStore().open({ kind });
  registerCommand(kind, { title, menu: 'file:connection' });
  appStartHooks.add(() => void useCommandsStore().register(kind, { run }));
  connectionListActions.add({ label: title, needsConnections: kind === 'exportConnections', run });
}
