/**
 * Implements the server's storage on the local file system. Once `sync` or `writeAtomically` has resolved, the data and
 * the file's directory entry survive a power failure.
 */

import { constants, writeSync } from 'node:fs';
import { access, open, readdir, readFile, rm, stat, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { UsageError } from '../../core/model/errors.ts';
import type { DataDirStorage, StorageFile } from '../../server/log/storage.ts';
import { makeDirectoryRecursive } from '../files/make-directory.ts';
import { syncDirectory, writeFullyAt } from '../files/file-bytes.ts';
import { replaceFileAtomically } from '../files/replace-file.ts';

/**
 * The name prefix of a file that is still being written. A suffix would not work: ZooKeeper determines a file's type
 * from the name before the first dot, and would take the file for a real log or snapshot.
 */
const TEMPORARY_PREFIX = 'unfinished-';
/**
 * The files are private because anyone who can read a log or a snapshot can read every znode, regardless of its ACL.
 */
const OWNER_ONLY_DIRECTORY = 0o700;
const OWNER_ONLY = 0o600;
const GROUP_READ_BIT = 0o040;
const STREAM_CHUNK_BYTES = 256 * 1024;
/**
 * Appends up to this size are written synchronously. Copying to the page cache takes microseconds, which is less than a
 * hand-off to the thread pool, especially on a busy machine. Only fsync, which waits for the disk, must run on another
 * thread.
 */
const MAX_SYNCHRONOUS_WRITE_BYTES = 128 * 1024;

/**
 * Opens the storage in a directory, and creates the directory if it is missing. Temporary files from an earlier process
 * are removed. New files are readable only by the owner. If the directory is group-readable, for example for backups,
 * new files are group-readable too.
 *
 * @param directory An absolute path, such as `<dataDir>/version-2`.
 */
export async function openNodeStorage(directory: string): Promise<DataDirStorage> {
  if (!(await pathExists(directory))) {
    await makeDirectoryRecursive(dirname(directory));
    await makeDirectoryRecursive(directory, OWNER_ONLY_DIRECTORY);
  }
  for (const name of await readdir(directory)) {
    if (name.startsWith(TEMPORARY_PREFIX)) await rm(join(directory, name), { force: true });
  }
  return new NodeStorage(directory, OWNER_ONLY | ((await stat(directory)).mode & GROUP_READ_BIT));
}

const pathExists = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );

class NodeStorage implements DataDirStorage {
  readonly #directory: string;
  readonly #fileMode: number;

  constructor(directory: string, fileMode: number) {
    this.#directory = directory;
    this.#fileMode = fileMode;
  }

  async list(): Promise<readonly string[]> {
    const entries = await readdir(this.#directory, { withFileTypes: true });
    return entries.filter((entry) => entry.isFile()).map((entry) => entry.name);
  }

  async read(name: string): Promise<Uint8Array> {
    const bytes = await readFile(this.#path(name));
    return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  async readTail(name: string, bytes: number): Promise<Uint8Array> {
    const handle = await open(this.#path(name), constants.O_RDONLY);
    try {
      const { size } = await handle.stat();
      const length = Math.min(bytes, size);
      const tail = new Uint8Array(length);
      let offset = 0;
      while (offset < length) {
        const { bytesRead } = await handle.read(tail, offset, length - offset, size - length + offset);
        if (bytesRead === 0) break;
        offset += bytesRead;
      }
      return tail.subarray(0, offset);
    } finally {
      await handle.close();
    }
  }

  async *stream(name: string, from = 0): AsyncIterableIterator<Uint8Array> {
    const handle = await open(this.#path(name), constants.O_RDONLY);
    try {
      for (let offset = from; ;) {
        // Allocate a new buffer for each chunk, because the reader may keep views of it.
        const chunk = new Uint8Array(STREAM_CHUNK_BYTES);
        const { bytesRead } = await handle.read(chunk, 0, chunk.length, offset);
        if (bytesRead === 0) return;
        offset += bytesRead;
        yield chunk.subarray(0, bytesRead);
      }
    } finally {
      await handle.close();
    }
  }

  async create(name: string, first: Uint8Array): Promise<StorageFile> {
    // The server has exclusive use of the directory, so no other process can create the file between this check and the
    // rename.
    if (await pathExists(this.#path(name))) throw new UsageError('FileExists', `${name} already exists`);
    await this.writeAtomically(name, [first]);
    return new NodeFile(await open(this.#path(name), 'r+'), first.length);
  }

  async writeAtomically(name: string, parts: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<void> {
    const temporaryFile = this.#path(`${TEMPORARY_PREFIX}${name}`);
    await replaceFileAtomically(this.#path(name), parts, { temporaryFile, mode: this.#fileMode });
  }

  async truncate(name: string, bytes: number, rewriteFrom = bytes): Promise<void> {
    const handle = await open(this.#path(name), 'r+');
    try {
      await handle.truncate(bytes);
      const chunk = new Uint8Array(Math.max(0, Math.min(STREAM_CHUNK_BYTES, bytes - rewriteFrom)));
      for (let offset = rewriteFrom; offset < bytes;) {
        const { bytesRead } = await handle.read(chunk, 0, chunk.length, offset);
        if (bytesRead === 0) break;
        await writeFullyAt(handle, offset, chunk.subarray(0, bytesRead));
        offset += bytesRead;
      }
      await handle.sync();
    } finally {
      await handle.close();
    }
  }

  async remove(name: string): Promise<void> {
    await rm(this.#path(name));
    await syncDirectory(this.#directory);
  }

  async size(name: string): Promise<number> {
    return (await stat(this.#path(name))).size;
  }

  async modifiedMs(name: string): Promise<number> {
    return (await stat(this.#path(name))).mtimeMs;
  }

  #path(name: string): string {
    return join(this.#directory, name);
  }
}

class NodeFile implements StorageFile {
  readonly #handle: FileHandle;
  #end: number;

  constructor(handle: FileHandle, end: number) {
    this.#handle = handle;
    this.#end = end;
  }

  async append(bytes: Uint8Array): Promise<void> {
    if (bytes.length <= MAX_SYNCHRONOUS_WRITE_BYTES) writeFullySync(this.#handle, bytes, this.#end);
    else await writeFullyAt(this.#handle, this.#end, bytes);
    this.#end += bytes.length;
  }

  async sync(): Promise<void> {
    await this.#handle.datasync();
  }

  async preallocate(totalBytes: number): Promise<void> {
    if (totalBytes > this.#end) await this.#handle.truncate(totalBytes);
  }

  async close(): Promise<void> {
    await this.#handle.close();
  }
}

function writeFullySync(handle: FileHandle, bytes: Uint8Array, position: number): void {
  for (let offset = 0; offset < bytes.length;)
    offset += writeSync(handle.fd, bytes, offset, bytes.length - offset, position + offset);
}
