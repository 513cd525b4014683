/** Defines `zooscope backup`. The syntax of each subcommand is in its own file. */

import type { Command } from 'commander';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { addHelpExamples } from '#app/shared/cli/help-examples.ts';
import { addListCommand, type ListTask } from './list-command.ts';
import { addRunCommand, type RunTask } from './run-command.ts';
import { addRestoreCommand, addVerifyCommand, type RestoreTask, type VerifyTask } from './verify-restore-commands.ts';

export type BackupTask = RunTask | ListTask | VerifyTask | RestoreTask;

export interface BackupCommand {
  readonly kind: 'backup';
  readonly task: BackupTask;
}

export function addBackupCommand(
  program: Command,
  onParsed: (command: BackupCommand) => void,
  _argv: readonly string[],
  env: EnvironmentVariables,
): void {
  const backup = addHelpExamples(program.command('backup'), [
    ['Back up a server continuously', 'zooscope backup run /var/lib/zookeeper --to ./archive --follow --keep 7d'],
  ])
    .description('back up an ensemble, verify the backup, and restore any point in time')
    .addHelpText('after', '\nDocumentation: docs/backups.md\n');
  const onTask = (task: BackupTask): void => onParsed({ kind: 'backup', task });
  addRunCommand(backup, onTask, env);
  addListCommand(backup, onTask);
  addVerifyCommand(backup, onTask);
  addRestoreCommand(backup, onTask);
}
