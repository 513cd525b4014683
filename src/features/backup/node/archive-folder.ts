/** Decides whether a path can be the folder of an archive. A run and the saving of its settings apply the same rules. */

import { readdir } from 'node:fs/promises';
import { getSystemErrorCode } from '#core/base/error-info.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { UsageError } from '#core/model/errors.ts';
import { backupRunErrors as errors } from '../contract/run-errors.ts';
import { findManifest } from './archive-documents.ts';
import { LEASE_FILE } from './archive-lock.ts';

export const LEFTOVER_PATTERN = /^(?:partial-[\w-]+|(?:manifest(?:\.copy)?\.json|status\.json|lease)\.new-\d+)$/;
/** The entries that a folder may have before it becomes an archive. */
const HARMLESS_ENTRIES = ['lost+found', '.DS_Store', 'instance.sock', LEASE_FILE];
const SERVER_FOLDER = /[\\/]version-2(?:[\\/]|$)/;

/** Returns a problem if the path is a file, is below one, or is among the files of a server. */
export async function findArchivePathProblem(archive: string): Promise<KeyedMessage | null> {
  if (SERVER_FOLDER.test(archive)) return errors.archiveInSource({ archive });

  const errorCode = await readdir(archive).then(() => null, getSystemErrorCode);
  return errorCode === 'ENOTDIR' ? errors.archiveNotFolder({ archive }) : null;
}

/**
 * Whether a folder has files, but is not an archive.
 *
 * @throws UsageError if its manifest cannot be read.
 */
export async function hasForeignFiles(archive: string): Promise<boolean> {
  const names = await readdir(archive).catch(() => []);
  const isEmpty = names.every((name) => HARMLESS_ENTRIES.includes(name) || LEFTOVER_PATTERN.test(name));
  return !isEmpty && (await findManifest(archive)) === null;
}

/** Implements `BackupPlatform.checkArchiveFolder`. */
export async function checkArchiveFolder(archive: string, isWritten: boolean): Promise<void> {
  const problem = await findArchivePathProblem(archive);
  if (problem !== null) throw new UsageError('BadOptions', problem);

  // The run reports an archive that cannot be read.
  if (isWritten && (await hasForeignFiles(archive).catch(() => false)))
    throw new UsageError('BadOptions', errors.folderNotEmpty({ archive }));
}
