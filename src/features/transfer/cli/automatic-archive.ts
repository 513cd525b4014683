/**
 * Gives `--remove-extra` an archive if the user has named none. A script cannot be asked, and only a second pass over
 * the target could tell in advance how much it deletes. Archiving as the job runs needs no request for each znode.
 */

import { readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { JobResult } from '#core/transfer/api.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { replaceFileAtomically } from '#platform/files/json-file-store.ts';
import { pruneTrash, Trash } from '#platform/files/trash.ts';
import { getPartialExportPath } from '#platform/transfer/export-output.ts';
import { getArchiveFile } from './archive.ts';
import type { TransferCommand } from './parsed-command.ts';

/**
 * Returns the command with its archive. The job folder stores the file's path for `--resume`. A run that an older
 * release started has none, and continues without an archive.
 */
export async function addAutomaticArchive(
  command: TransferCommand,
  paths: { readonly dataDirectory: string; readonly jobFolder: string },
  isResuming: boolean,
): Promise<TransferCommand> {
  const { task } = command;
  if ((task.verb !== 'import' && task.verb !== 'copy') || !task.removeExtra || task.archive !== undefined)
    return command;
  const pathFile = join(paths.jobFolder, 'archive-path');
  const archive = isResuming
    ? await readFile(pathFile, 'utf8').catch(() => null)
    : await new Trash(paths.dataDirectory).chooseArchiveFile();
  if (archive === null) return command;
  if (!isResuming)
    await replaceFileAtomically(pathFile, archive).catch((error: unknown) => {
      throw toFileError(pathFile, error);
    });
  return { ...command, task: { ...task, archive }, hasAutomaticArchive: true };
}

/**
 * Deletes an automatic archive that holds no deleted znode, and returns whether it did. Only an archive that stays
 * displaces other entries of the trash.
 *
 * @param isResumed Whether the job continued an earlier run. Its counts may then miss some deletions.
 */
export async function settleAutomaticArchive(
  { task, hasAutomaticArchive }: TransferCommand,
  { state, progress }: JobResult,
  isResumed: boolean,
): Promise<boolean> {
  const file = getArchiveFile(task);
  if (file === null || !hasAutomaticArchive) return false;
  const isUnneeded = state === 'done' && progress.counts.remove === 0 && !isResumed;
  // The source may be an archive from the trash, which the user is restoring.
  const source = task.verb === 'import' ? [task.from.file] : [];
  if (isUnneeded) await rm(file, { force: true }).catch(() => undefined);
  else await pruneTrash(dirname(file), [file, getPartialExportPath(file), ...source]);
  return isUnneeded;
}
