/**
 * Writes transactions to `log.<zxid>` files in ZooKeeper's format. The promise from `sync()` resolves only when
 * everything that was appended before the call is on disk. After a write has failed, every later `sync()` fails too.
 */

import { invariant } from '../../core/base/invariant.ts';
import { formatHexId } from '../../core/model/zxid.ts';
import type { DataDirStorage, StorageFile } from './storage.ts';
import { formatLogFileName } from './file-names.ts';
import { TxnLogBatch } from './log-batch.ts';
import { LOG_HEADER_BYTES, encodeLogHeader } from './log-format.ts';
import { MAX_TXNS_PER_FSYNC } from './log-tail.ts';
import { StorageError } from './storage-error.ts';

export interface TxnLogOptions {
  /**
   * The number of bytes by which a log file is extended in advance (preAllocSize). The default is 64 MiB, and 0
   * disables preallocation.
   */
  readonly preallocateBytes?: number;
  /** If false (forceSync=no), `sync` passes the bytes to the operating system without waiting for the disk. */
  readonly forceSync?: boolean;
  /** The file size above which a new log is started (txnLogSizeLimitInKb, in bytes), or 0 for no limit. */
  readonly fileBytesMax?: number;
}

const DEFAULT_PREALLOCATE_BYTES = 64 * 1024 * 1024;
/** More space is preallocated when less than this is left (FilePadding). */
const MIN_FREE_BYTES = 4096;

/** Entries that belong to one file and have not been written to storage yet. */
interface Segment {
  /** The name of the file to create, or null to continue the current file. */
  readonly begins: string | null;
  /**
   * The entries, in batches. Each batch is synced before the next is written, because recovery assumes that at most one
   * batch is unsynced.
   */
  readonly batches: TxnLogBatch[];
}

interface OpenFile {
  readonly file: StorageFile;
  written: number;
  size: number;
}

export class TxnLog {
  readonly #storage: DataDirStorage;
  readonly #preallocateBytes: number;
  readonly #forceSync: boolean;
  readonly #fileBytesMax: number;
  #pendingSegments: Segment[] = [];
  /** A batch that has been written and can be reused. */
  #spare: TxnLogBatch | null = null;
  #open: OpenFile | null = null;
  #rolled = true;
  #fileBytes = 0;
  #bytesAppended = 0;
  #lastZxid: bigint | null = null;
  /** `#running` is the flush to disk that is in progress. `#next` is the flush that starts after it. */
  #running: Promise<void> | null = null;
  #next: Promise<void> | null = null;
  #failure: StorageError | null = null;

  constructor(storage: DataDirStorage, options: TxnLogOptions = {}) {
    this.#storage = storage;
    this.#preallocateBytes = options.preallocateBytes ?? DEFAULT_PREALLOCATE_BYTES;
    this.#forceSync = options.forceSync ?? true;
    this.#fileBytesMax = options.fileBytesMax ?? 0;
  }

  /** The size of the current file, including unsynced entries. It is 0 before the first transaction. */
  get fileBytes(): number {
    return this.#fileBytes;
  }

  /** The total number of bytes appended across all files, which determines when a snapshot is due. */
  get bytesAppended(): number {
    return this.#bytesAppended;
  }

  /** The zxid of the last appended transaction, or null if there is none. */
  get lastZxid(): bigint | null {
    return this.#lastZxid;
  }

  /** Whether all appended transactions are durable. */
  get idle(): boolean {
    return this.#pendingSegments.length === 0 && this.#running === null;
  }

  /**
   * Appends a transaction, which is durable once a later `sync` has resolved.
   *
   * @param bytes The encoded transaction. It is copied.
   * @param zxid The transaction's zxid, which must be greater than the previous one.
   */
  append(bytes: Uint8Array, zxid: bigint): void {
    // Call `invariant` only if a condition has failed. This is a hot path, and building the error message would cost
    // more than the append itself.
    if (bytes.length === 0) invariant(false, `transaction ${formatHexId(zxid)} is empty`);
    if (this.#lastZxid !== null && zxid <= this.#lastZxid)
      invariant(false, `${formatHexId(zxid)} logged after ${formatHexId(this.#lastZxid)}`);
    this.#lastZxid = zxid;
    if (this.#rolled) this.#startSegment(formatLogFileName(zxid));
    const entryBytes = this.#currentBatch().add(bytes);
    this.#fileBytes += entryBytes;
    this.#bytesAppended += entryBytes;
    if (this.#fileBytesMax > 0 && this.#fileBytes > this.#fileBytesMax) this.#rolled = true;
  }

  /**
   * Resolves when everything that was appended before this call is on disk. All calls that arrive while an fsync is
   * running wait for the same next fsync.
   *
   * @throws StorageError (WriteFailed) if a write fails. Every later call then throws too.
   */
  sync(): Promise<void> {
    if (this.#running === null) return this.#start();
    this.#next ??= this.#running.then(
      () => this.#startNext(),
      () => this.#startNext(),
    );
    return this.#next;
  }

  /** Makes the next transaction start a new file. */
  roll(): void {
    this.#rolled = true;
  }

  /**
   * Syncs and closes the log.
   *
   * @throws StorageError if the sync fails.
   */
  async close(): Promise<void> {
    try {
      await this.sync();
    } finally {
      const open = this.#open;
      this.#open = null;
      this.#rolled = true;
      await open?.file.close();
    }
  }

  #startSegment(name: string): void {
    this.#rolled = false;
    this.#pendingSegments.push({ begins: name, batches: [] });
    this.#fileBytes = LOG_HEADER_BYTES;
  }

  /** Returns the batch that receives the next transaction. */
  #currentBatch(): TxnLogBatch {
    if (this.#pendingSegments.length === 0) this.#pendingSegments.push({ begins: null, batches: [] });
    const { batches } = this.#pendingSegments.at(-1) as Segment;
    const last = batches.at(-1);
    if (last !== undefined && last.count < MAX_TXNS_PER_FSYNC) return last;
    const fresh = this.#spare ?? new TxnLogBatch();
    this.#spare = null;
    batches.push(fresh);
    return fresh;
  }

  #startNext(): Promise<void> {
    this.#next = null;
    return this.#start();
  }

  #start(): Promise<void> {
    if (this.#failure !== null) return Promise.reject(this.#failure);
    if (this.#pendingSegments.length === 0) return Promise.resolve();
    const segments = this.#pendingSegments;
    this.#pendingSegments = [];
    const running = this.#write(segments).finally(() => {
      this.#running = null;
    });
    this.#running = running;
    return running;
  }

  async #write(segments: readonly Segment[]): Promise<void> {
    try {
      for (const segment of segments) {
        if (segment.begins !== null) await this.#switchFile(segment.begins);
        for (const [at, batch] of segment.batches.entries()) {
          if (at > 0 && this.#forceSync) await this.#open?.file.sync();
          await this.#appendToFile(batch.bytes);
          batch.clear();
          this.#spare = batch;
        }
      }
      if (this.#forceSync) await this.#open?.file.sync();
    } catch (error) {
      this.#failure = new StorageError(
        'WriteFailed',
        `cannot write the transaction log: ${String(error)}. Writes after the last acknowledged write are not durable, ` +
          'so the server must stop. Check the disk for free space and errors before you restart the server.',
      );
      throw this.#failure;
    }
  }

  async #switchFile(name: string): Promise<void> {
    const previous = this.#open;
    this.#open = null;
    if (previous !== null) {
      if (this.#forceSync) await previous.file.sync();
      await previous.file.close();
    }
    this.#open = { file: await this.#storage.create(name, encodeLogHeader()), written: LOG_HEADER_BYTES, size: 0 };
  }

  async #appendToFile(bytes: Uint8Array): Promise<void> {
    const open = this.#open;
    invariant(open !== null, 'no log file is open for the entry');
    const end = open.written + bytes.length;
    await this.#preallocate(open, end);
    await open.file.append(bytes);
    open.written = end;
  }

  async #preallocate(open: OpenFile, end: number): Promise<void> {
    const step = this.#preallocateBytes;
    if (step <= 0 || end + MIN_FREE_BYTES < open.size) return;
    // As in Apache's server, a new file has the size of the header plus `preAllocSize`. The file then grows by
    // multiples of `preAllocSize`.
    const base = open.size === 0 ? LOG_HEADER_BYTES : open.size;
    const steps = Math.max(1, Math.ceil((end + MIN_FREE_BYTES - base) / step));
    open.size = base + steps * step;
    await open.file.preallocate(open.size);
  }
}
