/** Applies the transactions of consecutive logs to a state. Each is applied exactly once, in order and without gaps. */

import { formatId } from '../../core/model/zxid.ts';
import type { SnapshotTarget } from '../txn/snapshot-content.ts';
import { corrupt, follows, gap, type Damage, type LogEntry } from './log-format.ts';
import { BATCH_TXNS_MAX } from './log-tail.ts';
import { StorageError } from './storage-error.ts';

export class Replay {
  readonly #target: SnapshotTarget;
  /** The zxid of the last transaction in the state. */
  zxid: bigint;
  /** The number of transactions that have been replayed. */
  count = 0;
  /** The names of the logs that contain no complete transaction. */
  readonly hollow: string[] = [];
  /**
   * The newest log that has a complete transaction. `doubtful` is the earliest offset at which its last batch may
   * start, and `end` is the offset after its last entry.
   */
  lastWhole: { readonly name: string; readonly doubtful: number; readonly end: number } | null = null;
  /** Whether the next transaction must directly follow `zxid`. It is false at first if there was no snapshot. */
  #anchored: boolean;
  /** Corruption found in an earlier log. It is harmless only if the next log continues without a gap. */
  #damage: Damage | null = null;
  /** The start offsets of the most recent entries in the current file. `#end` is the offset after the last one. */
  #begins: number[] = [];
  #end = 0;

  constructor(target: SnapshotTarget, zxid: bigint, anchored: boolean) {
    this.#target = target;
    this.zxid = zxid;
    this.#anchored = anchored;
  }

  /**
   * Replays the next entry. Files must be passed in zxid order.
   *
   * @throws StorageError if transactions are missing before this entry.
   */
  entry(name: string, { txn, offset, end }: LogEntry): void {
    this.#end = end;
    this.#begins.push(offset);
    if (this.#begins.length > 2 * BATCH_TXNS_MAX) this.#begins.splice(0, BATCH_TXNS_MAX);
    this.#take(name, txn);
  }

  /** Records that a file has been read to its end or to its first unreadable entry. */
  ended(name: string, damage: Damage | null): void {
    const doubtful = this.#begins.at(-BATCH_TXNS_MAX) ?? this.#begins[0];
    if (doubtful !== undefined) this.lastWhole = { name, doubtful, end: this.#end };
    else if (damage === null || damage.torn) this.hollow.push(name);
    // Only the latest corruption matters. If a log continued where a corrupt one ended, nothing was lost there.
    if (damage !== null) this.#damage = damage;
    this.#begins = [];
  }

  #take(name: string, txn: Parameters<SnapshotTarget['replay']>[0]): void {
    const { zxid } = txn.header;
    // Skip transactions that the snapshot or an earlier log already contained.
    if (zxid <= this.zxid) return;
    if (this.#anchored && !follows(this.zxid, zxid))
      throw this.#damage === null ? gap(name, this.zxid, zxid) : corrupt(this.#damage);
    this.#damage = null;
    this.#target.replay(txn);
    this.zxid = zxid;
    this.#anchored = true;
    this.count++;
  }

  /**
   * Validates the result after the last file.
   *
   * @param snapshot The name of the snapshot that the state was loaded from.
   * @returns A torn write that may be truncated, or null.
   * @throws StorageError if the logs end in other corruption, or end before the transactions that the snapshot needs.
   */
  finish(snapshot: string | null): Damage | null {
    if (this.#damage !== null && !this.#damage.torn) throw corrupt(this.#damage);
    const awaited = this.#target.awaitedDigest;
    if (awaited !== null && snapshot !== null) {
      throw new StorageError(
        'LogGap',
        `${snapshot} was written while the server was at work and needs the transactions up to ${formatId(awaited.zxid)}, ` +
          `but the logs end at ${formatId(this.zxid)}. A log is missing, or its end was lost. Put the missing files back, or, ` +
          'in an ensemble, empty this server’s version-2 and let it copy the data from the others.',
        snapshot,
      );
    }
    return this.#damage;
  }
}
