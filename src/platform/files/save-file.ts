/** Saves a value to a file that the user named. If the save fails, the previous content of the file survives. */

import { randomUUID } from 'node:crypto';
import type { Stats } from 'node:fs';
import { open, stat, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { replaceFileAtomically } from './replace-file.ts';

const PERMISSION_BITS = 0o7777;

/** These errors mean that the file cannot be replaced: its directory or owner is protected, or it is a mount point. */
const CANNOT_REPLACE_CODES = new Set(['EACCES', 'EPERM', 'EROFS', 'EBUSY', 'EINVAL', 'ENOTSUP']);

/**
 * Writes a regular file. An existing file is replaced atomically where possible, and keeps its permissions and owner.
 * If the file does not exist yet, it is created readable only by its owner.
 *
 * @param file An absolute path whose symbolic links are already resolved.
 * @throws The file system's error if the file cannot be written.
 */
export async function saveFileSafely(file: string, data: Uint8Array): Promise<void> {
  // Open the file for writing first, so that a read-only file causes an error. A rename would silently replace such a
  // file.
  const existing = await open(file, 'r+').catch((error: unknown) => {
    if (getSystemErrorCode(error) === 'ENOENT') return null;
    throw error;
  });
  if (existing === null) return replaceKeepingAccess(file, data, null);
  const previous = await existing.stat().finally(() => existing.close());
  // Overwrite a file with several hard links in place. After a rename, the other links would still have the old
  // content.
  if (previous.nlink > 1) return overwriteInPlace(file, data);
  try {
    await replaceKeepingAccess(file, data, previous);
  } catch (error) {
    if (!CANNOT_REPLACE_CODES.has(getSystemErrorCode(error))) throw error;
    await overwriteInPlace(file, data);
  }
}

/**
 * Returns whether a path names a device, a pipe or an inherited file descriptor. These must never be replaced by a
 * rename.
 */
export async function isDeviceOrPipe(file: string): Promise<boolean> {
  if (/^\/(?:dev\/std(?:out|err)|(?:dev|proc\/[^/]+)\/fd\/\d+)$/.test(file)) return true;
  const stats = await stat(file).catch(() => null);
  return stats !== null && (stats.isCharacterDevice() || stats.isFIFO());
}

function replaceKeepingAccess(file: string, data: Uint8Array, previous: Stats | null): Promise<void> {
  // Other users may write to this directory, so they must not be able to predict the name.
  const temporaryFile = join(dirname(file), `.zooscope-${randomUUID()}.tmp`);
  return replaceFileAtomically(file, data, {
    temporaryFile,
    ...(previous !== null && { prepare: (_path, handle) => copyOwnerAndMode(previous, handle) }),
  });
}

async function copyOwnerAndMode(from: Stats, handle: FileHandle): Promise<void> {
  const { uid, gid } = await handle.stat();
  if (uid !== from.uid || gid !== from.gid) await handle.chown(from.uid, from.gid);
  await handle.chmod(from.mode & PERMISSION_BITS);
}

/**
 * Overwrites a file in place. If the new data is longer, the extra bytes are appended first. A full disk therefore
 * causes an error before any old byte is overwritten.
 */
async function overwriteInPlace(file: string, data: Uint8Array): Promise<void> {
  const handle = await open(file, 'r+');
  try {
    const { size } = await handle.stat();
    try {
      await writeAt(handle, data.subarray(size), size);
      await handle.sync();
    } catch (error) {
      await handle.truncate(size);
      throw error;
    }
    await writeAt(handle, data.subarray(0, size), 0);
    await handle.truncate(data.length);
    await handle.sync();
  } finally {
    await handle.close();
  }
}

async function writeAt(handle: FileHandle, data: Uint8Array, position: number): Promise<void> {
  for (let done = 0; done < data.length;) {
    done += (await handle.write(data, done, data.length - done, position + done)).bytesWritten;
  }
}
