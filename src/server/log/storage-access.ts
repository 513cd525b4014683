/** Wraps I/O errors in a StorageError that names the affected file. */

import type { DataDirStorage } from './storage.ts';
import { StorageError } from './storage-error.ts';

/**
 * Awaits a read operation.
 *
 * @param name The file name, or null for the directory itself.
 * @throws StorageError (ReadFailed) if the operation fails.
 */
export async function awaitStorageRead<T>(name: string | null, operation: Promise<T>): Promise<T> {
  try {
    return await operation;
  } catch (error) {
    throw new StorageError('ReadFailed', `cannot read ${name ?? 'the data directory'}: ${String(error)}`, name);
  }
}

/**
 * Awaits a write operation that is part of recovery.
 *
 * @throws StorageError (WriteFailed) if the operation fails.
 */
export async function awaitRecoveryWrite<T>(name: string, operation: Promise<T>): Promise<T> {
  try {
    return await operation;
  } catch (error) {
    throw new StorageError(
      'WriteFailed',
      `cannot prepare ${name} for use: ${String(error)}. The server needs write access to its data ` +
        'directory at startup. Check the directory’s permissions and the free disk space.',
      name,
    );
  }
}

/**
 * Streams a file, starting at the given offset.
 *
 * @throws StorageError (ReadFailed) on an I/O error.
 */
export async function* readFileChunks(
  storage: Pick<DataDirStorage, 'stream'>,
  name: string,
  from = 0,
): AsyncIterableIterator<Uint8Array> {
  const chunks = storage.stream(name, from)[Symbol.asyncIterator]();
  try {
    for (;;) {
      const { done, value } = await awaitStorageRead(name, chunks.next());
      if (done === true) return;
      yield value;
    }
  } finally {
    await chunks.return?.();
  }
}
