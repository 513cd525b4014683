/** Adds the backup feature to the UI. */

import { DatabaseBackup } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { pointProviders } from '#app/history/view/extensions.ts';
import { registerCommand } from '#app/shared/view/base/commands.ts';
import { appStartHooks } from '#app/shared/view/base/start-hooks.ts';
import { registerView } from '#app/shared/view/base/views.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { registerDialog, useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { backupViewOpeners, historyButtonExtensions, unlockBackupSlot } from '#app/znodes/view/extensions.ts';
import { useBackupStore } from './store.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { backupMessages } from './i18n/en/backup.ts';
import './i18n/en/backend-wording.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    backup: typeof backupMessages;
  }
}

registerMessages('backup', backupMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    backups: true;
  }
}

declare module '#app/shared/view/base/commands.ts' {
  interface FeatureCommands {
    openBackupArchive: true;
  }
}

declare module '#app/shared/view/stores/dialogs.ts' {
  interface Dialogs {
    openBackupArchive: object;
    keepHistory: { readonly connectionId: string; readonly path: string };
  }
}

registerView('backups', {
  title: 'backup.view.backups.name',
  commandTitle: 'backup.view.backups.show',
  keywords: ['backup', 'restore', 'verify', 'point in time', 'disaster', 'pitr', '备份', '恢复', '时间点', '灾备'],
  order: 70,
  icon: DatabaseBackup,
  location: 'tab',
  worksDisconnected: true,
  isAvailable: ({ source }) => source === undefined || source.dataDir?.isArchive === true,
  component: defineAsyncComponent(() => import('./BackupsView.vue')),
});

backupViewOpeners.add((connectionId) => useWorkbenchStore().openView(connectionId, 'backups'));
pointProviders.add({
  getRevision() {
    const { setupRevision, tasks } = useBackupStore();
    return `${setupRevision} ${tasks.map(({ isRunning, copiedBytes }) => [isRunning, copiedBytes === null]).join()}`;
  },
});
unlockBackupSlot.add(defineAsyncComponent(() => import('./UnlockArchiveButton.vue')));

const OpenArchiveDialog = defineAsyncComponent(() => import('./OpenArchiveDialog.vue'));

registerDialog('openBackupArchive', OpenArchiveDialog);
registerCommand('openBackupArchive', {
  title: 'backup.command.openBackupArchive',
  keywords: ['restore', 'disaster', 'decrypt', 'age', '恢复', '灾备', '解密'],
  menu: 'file:new',
});

registerDialog(
  'keepHistory',
  defineAsyncComponent(() => import('./KeepHistoryDialog.vue')),
);
historyButtonExtensions.add({
  label: 'backup.command.keepHistory',
  icon: DatabaseBackup,
  run: ({ connectionId, path }) => useDialogsStore().open({ kind: 'keepHistory', connectionId, path }),
});

appStartHooks.add(() => {
  useCommandsStore().register('openBackupArchive', {
    run: () => useDialogsStore().open({ kind: 'openBackupArchive' }),
  });
  return useBackupStore().start();
});
