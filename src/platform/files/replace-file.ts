/** Replaces a file through a temporary one. After a crash, the file holds either its old or its new content. */

import { closeSync, fsyncSync, openSync, writeFileSync } from 'node:fs';
import { open, rm, writeFile, type FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import { syncDirectory } from './file-bytes.ts';
import { makeDirectoryRecursive } from './make-directory.ts';
import { renameWithRetry, renameWithRetrySync } from './rename.ts';

const OWNER_ONLY = 0o600;
const OWNER_ONLY_DIRECTORY = 0o700;

export interface ReplaceFileOptions {
  /**
   * A path beside the file, in a directory that exists. By default, the directory is created, and the path is
   * `<file>.new-<pid>`.
   */
  readonly temporaryFile?: string;
  /** The permissions of the new file, to which the umask applies. */
  readonly mode?: number;
  /** Can change the owner or the permissions of the temporary file, before it gets its final name. */
  readonly prepare?: (temporaryFile: string, handle: FileHandle) => Promise<void>;
}

/**
 * The new file is readable only by its owner, unless `mode` or `prepare` changes that.
 *
 * @throws The file system's error, such as ENOSPC or EACCES. The old file is then unchanged.
 */
export async function replaceFileAtomically(
  file: string,
  content: string | Uint8Array | Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  options: ReplaceFileOptions = {},
): Promise<void> {
  const { temporaryFile = `${file}.new-${process.pid}`, mode = OWNER_ONLY, prepare } = options;
  if (options.temporaryFile === undefined) await makeDirectoryRecursive(dirname(file), OWNER_ONLY_DIRECTORY);

  try {
    const handle = await open(temporaryFile, 'w', mode);
    try {
      await writeFile(handle, content);
      await prepare?.(temporaryFile, handle);
      // Flush the data before the rename. Otherwise a crash could leave an empty file under the final name.
      await handle.sync();
    } finally {
      await handle.close();
    }
    await renameWithRetry(temporaryFile, file);
  } catch (error) {
    // Ignore a cleanup failure, so that the original error is reported.
    await rm(temporaryFile, { force: true }).catch(() => undefined);
    throw error;
  }
  await syncDirectory(dirname(file));
}

/**
 * The blocking version, for the embedded server. As in Apache's server, its configuration must be on disk before it
 * handles the next message, and the temporary file is `<file>.tmp`.
 */
export function replaceFileAtomicallySync(file: string, content: string | Uint8Array, mode?: number): void {
  const temporaryFile = `${file}.tmp`;
  const descriptor = openSync(temporaryFile, 'w', mode);
  try {
    writeFileSync(descriptor, content);
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
  renameWithRetrySync(temporaryFile, file);
}
