/**
 * The server's view of the disk, which is one directory of files (`version-2`). The platform layer implements it with
 * Node's file system. The simulator implements it with a disk that loses or tears unsynced writes.
 */

export interface StorageFile {
  /** Appends after the previously written data, not after the preallocated space. */
  append(bytes: Uint8Array): Promise<void>;
  /** Resolves when all appended bytes are durable, so that they survive a power failure. */
  sync(): Promise<void>;
  /** Extends the file with zeros, without moving the append position. */
  preallocate(totalBytes: number): Promise<void>;
  close(): Promise<void>;
}

export interface DataDirStorage {
  /** Returns the file names in no particular order. */
  list(): Promise<readonly string[]>;
  read(name: string): Promise<Uint8Array>;
  /** Reads the last `bytes` bytes of a file, or the whole file if it is shorter. */
  readTail(name: string, bytes: number): Promise<Uint8Array>;
  /** Streams a file in chunks, starting at offset `from` (default 0), so that a large file need not fit in memory. */
  stream(name: string, from?: number): AsyncIterable<Uint8Array>;
  /**
   * Creates a new file with its initial bytes, atomically and durably. The file must not exist yet. Atomicity matters
   * because Apache's server cannot start if a log has an incomplete header.
   */
  create(name: string, initialBytes: Uint8Array): Promise<StorageFile>;
  /** Writes a file atomically: it is written under a temporary name, synced and then renamed. */
  writeAtomically(name: string, parts: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<void>;
  /**
   * Truncates a file and makes the remaining bytes durable. After a failed fsync, the operating system may treat
   * unwritten pages as written. So the bytes from `rewriteFrom` onward are also written again.
   */
  truncate(name: string, bytes: number, rewriteFrom?: number): Promise<void>;
  remove(name: string): Promise<void>;
  size(name: string): Promise<number>;
  /** Returns the file's modification time in milliseconds since the Unix epoch. Not every storage supports it. */
  modifiedMs?(name: string): Promise<number>;
}
