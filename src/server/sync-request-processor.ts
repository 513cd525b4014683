/**
 * Writes transactions to the log in order (SyncRequestProcessor). Transactions that arrive during one fsync share the
 * next fsync. `onDurable` reports a zxid only after its transaction is on disk. The processor also takes periodic
 * snapshots in the background.
 */

import type { Clock } from '../core/base/clock.ts';
import type { Logger } from '../core/base/logger.ts';
import { randomIntBelow, type Random } from '../core/base/random.ts';
import { SnapshotCodecs, type SnapshotCompression } from './log/compression.ts';
import { writeSnapshot } from './log/snapshot-writer.ts';
import { TxnLog } from './log/txn-log.ts';
import type { ServerStats } from './processors/server-stats.ts';
import type { DataDirStorage } from './log/storage.ts';
import type { ServerSettings } from './config/server-settings.ts';
import type { ServerPlatformDeps } from './environment.ts';
import type { ZkDatabase } from './tree/zk-database.ts';
import { encodeTransactionIntoSharedBuffer } from './txn/transaction-codec.ts';
import type { Transaction } from './txn/transaction.ts';

export interface SyncProcessorOptions {
  readonly snapCount: number;
  /** The number of logged bytes that triggers a snapshot (snapSizeLimitInKb). If it is 0, only snapCount applies. */
  readonly snapshotLogBytes: number;
  readonly compression: SnapshotCompression;
  /** Whether snapshots end with the last processed zxid (serializeLastProcessedZxid.enabled). */
  readonly withLastZxid: boolean;
  /** An fsync that takes longer than this is logged as a warning (fsync.warningthresholdms). */
  readonly fsyncWarningMs: number;
}

/** The file name of a snapshot, and the last zxid that it is guaranteed to include. */
export interface SnapshotNameAndZxid {
  readonly name: string;
  readonly zxid: bigint;
}

export interface SyncProcessorDeps {
  readonly log: TxnLog;
  readonly snapshots: DataDirStorage;
  readonly codecs: SnapshotCodecs;
  readonly database: ZkDatabase;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly stats: ServerStats;
  /** Runs a function after the I/O events of the current event loop turn have been processed. */
  readonly defer: (fn: () => void) => void;
}

export interface SyncProcessorEvents {
  onDurable(zxid: bigint): void;
  /** Called when the disk fails. No transaction may be acknowledged after that. */
  onFailure(error: unknown): void;
}

/** Creates a SyncRequestProcessor and its transaction log from the server's settings. */
export function openSyncRequestProcessor(
  environment: ServerPlatformDeps,
  settings: ServerSettings,
  state: { readonly database: ZkDatabase; readonly stats: ServerStats },
  events: SyncProcessorEvents,
): SyncRequestProcessor {
  const { clock, random, logger, defer, snapshots, logs, gzip } = environment;
  const {
    preallocateBytes,
    forceSync,
    logBytesMax,
    snapCount,
    snapshotLogBytes,
    fsyncWarningMs,
    snapshotCompression: compression,
    snapshotsEndWithZxid: withLastZxid,
  } = settings;
  const log = new TxnLog(logs, { preallocateBytes, forceSync, fileBytesMax: Math.max(0, logBytesMax) });
  const parts = { log, snapshots, codecs: new SnapshotCodecs(gzip), clock, random, logger, defer, ...state };
  return new SyncRequestProcessor(
    parts,
    { snapCount, snapshotLogBytes, fsyncWarningMs, compression, withLastZxid },
    events,
  );
}

export class SyncRequestProcessor {
  readonly #deps: SyncProcessorDeps;
  readonly #options: SyncProcessorOptions;
  readonly #events: SyncProcessorEvents;
  #appended = 0n;
  #durable = 0n;
  #running: Promise<void> | null = null;
  #failed = false;
  #closed = false;
  #sinceSnapshot = 0;
  #snapshotAfter: number;
  #bytesAtSnapshot = 0;
  #snapshotAfterBytes: number;
  #snapshot: Promise<void> | null = null;

  constructor(deps: SyncProcessorDeps, options: SyncProcessorOptions, events: SyncProcessorEvents) {
    this.#deps = deps;
    this.#options = options;
    this.#events = events;
    this.#snapshotAfter = this.#randomizeThreshold(options.snapCount);
    this.#snapshotAfterBytes = this.#randomizeThreshold(options.snapshotLogBytes);
  }

  /**
   * Queues a transaction for the log. `onDurable` reports when it is on disk. Transactions appended after `close` are
   * ignored.
   */
  append(txn: Transaction): void {
    if (this.#failed || this.#closed) return;
    const { log } = this.#deps;
    log.append(encodeTransactionIntoSharedBuffer(txn), txn.header.zxid);
    this.#appended = txn.header.zxid;
    this.#sinceSnapshot++;
    this.#running ??= new Promise((resolve) => this.#deps.defer(() => void this.#flush().finally(resolve)));
  }

  /** Takes a snapshot now, unless one is already being written. A failure is logged and counted, not thrown. */
  takeSnapshot(): Promise<void> {
    this.#snapshot ??= this.#trySnapshot().finally(() => {
      this.#snapshot = null;
    });
    return this.#snapshot;
  }

  /**
   * Takes a snapshot that an administrator has requested. If another snapshot is being written, the method first waits
   * for it. The new snapshot file is uncompressed, and has the last processed zxid at its end.
   *
   * @throws StorageError if the snapshot cannot be written.
   */
  async takeAdminSnapshot(): Promise<SnapshotNameAndZxid> {
    while (this.#snapshot !== null) await this.#snapshot;
    const writing = this.#writeSnapshot({ compression: 'none', withLastZxid: true });
    this.#snapshot = writing
      .then(
        () => undefined,
        () => undefined,
      )
      .finally(() => {
        this.#snapshot = null;
      });
    return writing;
  }

  /**
   * Writes the snapshot that must exist before the first log, because a server does not start from logs alone.
   *
   * @throws StorageError if the snapshot cannot be written.
   */
  async writeInitialSnapshot(): Promise<void> {
    await this.#writeSnapshot(this.#options);
  }

  /** Makes the next transaction start a new log file. */
  roll(): void {
    this.#deps.log.roll();
  }

  /** Resolves when all appended transactions are durable, or when the disk has failed. */
  async waitUntilDurable(): Promise<void> {
    while (this.#running !== null) await this.#running;
  }

  /** Waits until all appended transactions are durable, and then closes the log. */
  async close(): Promise<void> {
    while (this.#running !== null || this.#snapshot !== null) await (this.#running ?? this.#snapshot);
    // From now on, ignore appends, such as those from late timers. Another SyncRequestProcessor may soon write to the
    // same data directory.
    this.#closed = true;
    await this.#deps.log.close();
  }

  async #flush(): Promise<void> {
    try {
      for (let syncing = this.#beginSync(); syncing !== null;) {
        const { upTo, startedMs, done } = syncing;
        await done;
        this.#recordSyncTime(this.#deps.clock.monotonicMs() - startedMs);
        this.#durable = upTo;
        // Start the next fsync now, so that the disk works while these transactions are applied and their replies are
        // sent.
        syncing = this.#beginSync();
        this.#events.onDurable(upTo);
        this.#considerSnapshot();
        syncing ??= this.#beginSync();
      }
    } catch (error) {
      this.#failed = true;
      this.#events.onFailure(error);
    } finally {
      this.#running = null;
    }
  }

  /** Starts an fsync, or returns null if all transactions are already durable. */
  #beginSync(): { readonly upTo: bigint; readonly startedMs: number; readonly done: Promise<void> } | null {
    if (this.#durable >= this.#appended) return null;
    const done = this.#deps.log.sync();
    // Prevent an unhandled rejection. The error still reaches the code that awaits `done` later.
    done.catch(() => undefined);
    return { upTo: this.#appended, startedMs: this.#deps.clock.monotonicMs(), done };
  }

  #recordSyncTime(elapsedMs: number): void {
    const { stats, logger } = this.#deps;
    stats.fsync.add(elapsedMs);
    const limitMs = this.#options.fsyncWarningMs;
    if (elapsedMs <= limitMs) return;
    stats.count('fsync_threshold_exceed_count');
    logger.log('warn', 'fsync-ing the write ahead log was slow, which delays every write', {
      tookMs: elapsedMs,
      limitMs,
    });
  }

  #considerSnapshot(): void {
    if (this.#snapshot !== null) return;
    const { log } = this.#deps;
    const { snapCount, snapshotLogBytes } = this.#options;
    const byBytes = snapshotLogBytes > 0 && log.bytesAppended - this.#bytesAtSnapshot > this.#snapshotAfterBytes;
    if (this.#sinceSnapshot <= this.#snapshotAfter && !byBytes) return;
    this.#sinceSnapshot = 0;
    this.#bytesAtSnapshot = log.bytesAppended;
    this.#snapshotAfter = this.#randomizeThreshold(snapCount);
    this.#snapshotAfterBytes = this.#randomizeThreshold(snapshotLogBytes);
    log.roll();
    void this.takeSnapshot();
  }

  /**
   * Returns a random value between half of the limit and the limit, so that servers do not all take snapshots at once.
   */
  #randomizeThreshold(limit: number): number {
    const half = Math.floor(limit / 2);
    return half + randomIntBelow(this.#deps.random, Math.max(1, half));
  }

  async #trySnapshot(): Promise<void> {
    try {
      await this.#writeSnapshot(this.#options);
    } catch (error) {
      // A failed snapshot is not fatal, because the transaction log still has all transactions. The server continues
      // and tries again later.
      this.#deps.stats.count('snapshot_error_count');
      this.#deps.logger.log('error', 'cannot write a snapshot', { error });
    }
  }

  /**
   * Writes a snapshot and records how long that took.
   *
   * @throws StorageError if the snapshot cannot be written.
   */
  async #writeSnapshot({
    compression,
    withLastZxid,
  }: Pick<SyncProcessorOptions, 'compression' | 'withLastZxid'>): Promise<SnapshotNameAndZxid> {
    const { snapshots, codecs, database, clock, stats, logger, defer } = this.#deps;
    const started = clock.monotonicMs();
    const yieldToEventLoop = (): Promise<void> => new Promise((resolve) => defer(resolve));
    const source = database.snapshot();
    const { zxid } = source;
    const name = await writeSnapshot(snapshots, source, yieldToEventLoop, { compression, codecs, withLastZxid });
    stats.snapshots.add(clock.monotonicMs() - started);
    logger.log('info', 'snapshot written', { name });
    return { name, zxid };
  }
}
