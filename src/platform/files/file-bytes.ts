/**
 * Reads and writes complete byte ranges of open files. A single system call may transfer fewer bytes than requested.
 */

import { open, type FileHandle } from 'node:fs/promises';
import { getSystemErrorCode } from '../../core/base/error-info.ts';

/**
 * The size of the chunks in which files are read. It is large because each chunk costs a system call and an allocation.
 */
export const FILE_READ_CHUNK_BYTES = 256 * 1024;

/** Reads `length` bytes starting at `position`, or fewer if the file ends first. */
export async function readFullyAt(handle: FileHandle, position: number, length: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(length);
  let done = 0;
  while (done < length) {
    const { bytesRead } = await handle.read(bytes, done, length - done, position + done);
    if (bytesRead === 0) break;
    done += bytesRead;
  }
  return bytes.subarray(0, done);
}

/**
 * Writes all the bytes starting at `position`.
 *
 * @throws The file system's error. Some of the bytes may then have been written.
 */
export async function writeFullyAt(handle: FileHandle, position: number, bytes: Uint8Array): Promise<void> {
  let done = 0;
  while (done < bytes.length) {
    const { bytesWritten } = await handle.write(bytes, done, bytes.length - done, position + done);
    done += bytesWritten;
  }
}

/** Yields the bytes of an open file from `start` to `end`. Each chunk is a new array, so callers may keep it. */
export async function* readFileHandleChunks(
  handle: FileHandle,
  end = Number.POSITIVE_INFINITY,
  start = 0,
): AsyncGenerator<Uint8Array> {
  for (let position = start; position < end;) {
    const chunk = await readFullyAt(handle, position, Math.min(FILE_READ_CHUNK_BYTES, end - position));
    if (chunk.length === 0) return;
    position += chunk.length;
    yield chunk;
  }
}

/** These errors mean that the file system cannot sync directories, or that the directory is writable but not readable. */
const CANNOT_SYNC_CODES = ['EINVAL', 'ENOTSUP', 'EISDIR', 'EPERM', 'EACCES'];

/**
 * Calls fsync on a directory where that is possible, so that files created, renamed or deleted in it survive a crash.
 * Windows cannot open directories and does not need this.
 */
export async function syncDirectory(folder: string): Promise<void> {
  if (process.platform === 'win32') return;
  try {
    const handle = await open(folder, 'r');
    await handle.sync().finally(() => handle.close());
  } catch (error) {
    if (!CANNOT_SYNC_CODES.includes(getSystemErrorCode(error))) throw error;
  }
}
