/**
 * Gives `--remove-extra` an archive if the user has named none. A script cannot be asked, and only a second pass over
 * the target could tell in advance how much it deletes. Archiving as the job runs needs no request for each znode.
 */

import { randomBytes } from 'node:crypto';
import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { toFileError } from '#platform/files/file-error.ts';
import { replaceFileAtomically } from '#platform/files/json-file-store.ts';
import { makeDirectoryRecursive } from '#platform/files/make-directory.ts';
import type { TransferCommand } from './parsed-command.ts';

const MAX_AGE_MS = 30 * 24 * 60 * 60 * 1000;
const MAX_TOTAL_BYTES = 1024 * 1024 * 1024;
const OWNER_ONLY = 0o700;

/**
 * Returns the command with its archive. The job folder stores the file's name for `--resume`. A run that an older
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
  const folder = resolve(paths.dataDirectory, 'archives');
  const nameFile = join(paths.jobFolder, 'archive-name');
  const time = new Date().toISOString().replace(/[-:]|\.\d+/g, '');
  const name = isResuming
    ? await readFile(nameFile, 'utf8').catch(() => null)
    : `${time}-${task.verb}-${randomBytes(3).toString('hex')}.jsonl.gz`;
  if (name === null) return command;
  if (!isResuming) {
    try {
      await makeDirectoryRecursive(folder, OWNER_ONLY);
      await replaceFileAtomically(nameFile, name);
    } catch (error) {
      throw toFileError(folder, error, 'Use --archive to choose another file');
    }
    await pruneArchives(folder).catch(() => undefined);
  }
  return { ...command, task: { ...task, archive: join(folder, name) }, hasAutomaticArchive: true };
}

/** Deletes the oldest archives. The newest one and those of interrupted runs are exempt from the size limit. */
async function pruneArchives(folder: string): Promise<void> {
  const names = (await readdir(folder)).filter((name) => /^\d{8}T\d{6}Z-.*\.jsonl\.gz(\.part)?$/.test(name));
  let totalBytes = 0;
  for (const name of names.sort().reverse()) {
    const { size, mtimeMs } = await stat(join(folder, name));
    const isOverLimit = totalBytes > 0 && totalBytes + size > MAX_TOTAL_BYTES && !name.endsWith('.part');
    if (isOverLimit || Date.now() - mtimeMs > MAX_AGE_MS) await rm(join(folder, name));
    else totalBytes += size;
  }
}
