/** Lets the user decide whether a deletion saves its large values. */

import type { Terminal } from '#app/shared/cli/terminal.ts';
import { formatByteSize } from '#core/base/units.ts';
import { UsageError } from '#core/model/errors.ts';
import { needsSavingChoice } from '#core/model/saving.ts';
import type { JobResult } from '#core/transfer/api.ts';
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
function withoutArchive(command: TransferCommand): TransferCommand {
  const resume = command.settings.resume === 'none' ? 'none' : 'restart';
  return { ...command, settings: { ...command.settings, noArchive: true, resume } };
}

/**
 * Asks what to do after a deletion has ended with LargeValues, and returns the command to run instead.
 *
 * @throws UsageError LargeValues in a script, or NotConfirmed.
 */
export async function chooseSaving(
  command: TransferCommand,
  terminal: Terminal,
  { message }: UsageError,
): Promise<TransferCommand> {
  const { task, settings } = command;
  if (!terminal.isTty || ('yes' in task && task.yes)) {
    const unsaved = settings.resume === 'resume' ? '--restart --no-archive' : '--no-archive';
    const unchanged = settings.resume === 'none' ? 'Nothing' : 'Nothing more';
    throw new UsageError(
      'LargeValues',
      `${message}. ${unchanged} was deleted. Use --save-large to save them, or ${unsaved} to delete without an undo`,
    );
  }

  terminal.print(`zooscope: ${message}\n`);
  const answer = await terminal.prompt('Type "save" to save them, or "delete" to delete without an undo: ');
  const word = answer?.trim().toLowerCase();
  if (word === 'save') return withSavedLargeValues(command);
  if (word === 'delete') return withoutArchive(command);
  throw new UsageError('NotConfirmed', 'the deletion was not confirmed, so nothing was deleted');
}

/** Returns the warning of a dry run whose real job would ask, or be refused. */
export function listLargeValueWarnings(command: TransferCommand, { largeValueBytes = 0 }: JobResult): string[] {
  const { settings, hasAutomaticArchive } = command;
  // The preview before a confirmation is followed by the question itself.
  if (hasAutomaticArchive || settings.noArchive || !isSavingUndecided(command)) return [];
  if (!needsSavingChoice(largeValueBytes)) return [];

  return [
    `saving would read ${formatByteSize(largeValueBytes)} of large values, which can end a server whose heap is almost full. A script needs --save-large, --archive FILE or --no-archive`,
  ];
}
