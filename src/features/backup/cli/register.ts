/** Registers `zooscope backup`. */

import type { CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { addBackupCommand, type BackupCommand } from './command.ts';

export const backupCli: CliCommandRegistration<BackupCommand> = {
  kind: 'backup',
  group: 'Snapshots and transaction logs:',
  order: 510,
  define: addBackupCommand,
  async run({ task }, context) {
    switch (task.verb) {
      case 'run':
        if (task.unattended !== null)
          return (await import('./print-unattended.ts')).printUnattendedCommand(task.unattended, task.source, context);
        return (await import('./run-backup-command.ts')).runBackupCommand(task, context);
      case 'list':
        return (await import('./run-list.ts')).runListCommand(task, context);
      case 'verify':
        return (await import('./run-verify.ts')).runVerifyCommand(task, context);
      case 'restore':
        return (await import('./run-restore.ts')).runRestoreCommand(task, context);
    }
  },
};
