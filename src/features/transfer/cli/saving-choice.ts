/** Lets the user decide whether a deletion saves its large values. */

import type { Terminal } from '#app/shared/cli/terminal.ts';
import { UsageError } from '#core/model/errors.ts';
import { getArchiveFile } from './archive.ts';
import type { TransferCommand } from './parsed-command.ts';

/** `--no-archive` does not count, because a resumed job continues its archive. Any other job then saves nothing. */
export function isSavingUndecided({ task, settings, hasAutomaticArchive }: TransferCommand): boolean {
  const hasNamedArchive = getArchiveFile(task) !== null && !hasAutomaticArchive;
  return task.verb === 'delete' && !settings.saveLarge && !hasNamedArchive;
}

export const withSavedLargeValues = (command: TransferCommand): TransferCommand => ({
  ...command,
  settings: { ...command.settings, saveLarge: true },
});

/** Returns the command that goes without an undo. An interrupted job has an archive, and so must start over. */
export function withoutArchive(command: TransferCommand): TransferCommand {
  const resume = command.settings.resume === 'none' ? 'none' : 'restart';
  return { ...command, settings: { ...command.settings, noArchive: true, resume } };
}

/** Ends a job that has its archive, so that the command can run again without one. */
export class SavingDeclinedError extends UsageError {
  constructor() {
    super('LargeValues', 'the user has chosen to delete without an undo');
  }
}

/** @throws SavingDeclinedError, or UsageError NotConfirmed. */
export async function askToSaveLargeValues(terminal: Terminal): Promise<void> {
  const answer = await terminal.prompt('Type "save" to save them, or "delete" to delete without an undo: ');
  const word = answer?.trim().toLowerCase();
  if (word === 'delete') throw new SavingDeclinedError();
  if (word !== 'save') throw new UsageError('NotConfirmed', 'the deletion was not confirmed, so nothing was deleted');
}
