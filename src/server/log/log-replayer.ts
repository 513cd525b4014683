/** Applies the transactions of consecutive logs to a state. Each is applied exactly once, in order and without gaps. */

import { formatHexId } from '../../core/model/zxid.ts';
import type { SnapshotLoadTarget } from '../txn/snapshot-content.ts';
import {
  createLogCorruptError,
  isConsecutiveZxid,
  createLogGapError,
  type LogCorruption,
  type TxnLogEntry,
} from './log-format.ts';
import { MAX_TXNS_PER_FSYNC } from './log-tail.ts';
import { StorageError } from './storage-error.ts';

export class TxnLogReplayer {
  readonly #target: SnapshotLoadTarget;
  /** The zxid of the last transaction that has been applied, from the snapshot or from a log. */
  zxid: bigint;
  /** The number of transactions that have been replayed. */
  count = 0;
  /** The names of the logs that contain no complete transaction. */
  readonly emptyLogs: string[] = [];
  /**
   * The newest log file that contains a complete transaction. The last batch of writes in that file may not have been
   * synced to disk, and starts at or after `lastBatchOffset`. `end` is the offset after the file's last entry.
   */
  newestNonEmptyLog: { readonly name: string; readonly lastBatchOffset: number; readonly end: number } | null = null;
  /**
   * Whether the next transaction must directly follow `zxid`. Without a snapshot, this is false until the first
   * transaction has been replayed.
   */
  #requiresContinuity: boolean;
  /** Corruption found in an earlier log. It is harmless only if the next log continues without a gap. */
  #corruption: LogCorruption | null = null;
  /** The start offsets of the most recent entries in the current file. `#end` is the offset after the last one. */
  #entryOffsets: number[] = [];
  #end = 0;

  constructor(target: SnapshotLoadTarget, zxid: bigint, requiresContinuity: boolean) {
    this.#target = target;
    this.zxid = zxid;
    this.#requiresContinuity = requiresContinuity;
  }

  /**
   * Replays the next entry. Files must be passed in zxid order.
   *
   * @throws StorageError if transactions are missing before this entry.
   */
  replayEntry(name: string, { txn, offset, end }: TxnLogEntry): void {
    this.#end = end;
    this.#entryOffsets.push(offset);
    if (this.#entryOffsets.length > 2 * MAX_TXNS_PER_FSYNC) this.#entryOffsets.splice(0, MAX_TXNS_PER_FSYNC);
    this.#apply(name, txn);
  }

  /** Records that a file has been read to its end or to its first unreadable entry. */
  finishFile(name: string, corruption: LogCorruption | null): void {
    const lastBatchOffset = this.#entryOffsets.at(-MAX_TXNS_PER_FSYNC) ?? this.#entryOffsets[0];
    if (lastBatchOffset !== undefined) this.newestNonEmptyLog = { name, lastBatchOffset, end: this.#end };
    else if (corruption === null || corruption.torn) this.emptyLogs.push(name);
    // Remember only the most recent corruption. If a later log continued without a zxid gap, the earlier corruption
    // lost no data.
    if (corruption !== null) this.#corruption = corruption;
    this.#entryOffsets = [];
  }

  #apply(name: string, txn: Parameters<SnapshotLoadTarget['replay']>[0]): void {
    const { zxid } = txn.header;
    // Skip transactions that the snapshot or an earlier log already contained.
    if (zxid <= this.zxid) return;
    if (this.#requiresContinuity && !isConsecutiveZxid(this.zxid, zxid))
      throw this.#corruption === null
        ? createLogGapError(name, this.zxid, zxid)
        : createLogCorruptError(this.#corruption);
    this.#corruption = null;
    this.#target.replay(txn);
    this.zxid = zxid;
    this.#requiresContinuity = true;
    this.count++;
  }

  /**
   * Checks that the replay is complete. Call this after the last log file.
   *
   * @param snapshot The name of the snapshot that the state was loaded from.
   * @returns The partly written (torn) entry at the end of the log, which the caller may truncate, or null.
   * @throws StorageError if the logs end in any other kind of corruption, or end before the transactions that the
   *   snapshot needs.
   */
  finish(snapshot: string | null): LogCorruption | null {
    if (this.#corruption !== null && !this.#corruption.torn) throw createLogCorruptError(this.#corruption);
    const awaited = this.#target.awaitedDigest;
    if (awaited !== null && snapshot !== null) {
      throw new StorageError(
        'LogGap',
        `${snapshot} is a fuzzy snapshot that requires the transactions up to ${formatHexId(awaited.zxid)}, ` +
          `but the logs end at ${formatHexId(this.zxid)}. A transaction log is missing or truncated. Restore the missing files. ` +
          'In an ensemble, you can instead empty this server’s version-2 directory so that it resyncs from the leader.',
        snapshot,
      );
    }
    return this.#corruption;
  }
}
