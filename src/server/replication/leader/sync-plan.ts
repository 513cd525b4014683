/**
 * Decides whether the leader synchronizes a learner with DIFF, TRUNC or SNAP. The cases are checked in the same order
 * as in Apache's server (LearnerHandler.syncFollower, queueCommittedProposals).
 *
 * A TRUNC cuts the learner's log back to the leader's last zxid, or to an earlier zxid in the same epoch as the
 * learner's last one. The transactions that the leader sends always follow the learner's log without a gap.
 */

import { getZxidCounter, getZxidEpoch } from '#core/model/zxid.ts';
import type { Transaction } from '../../txn/transaction.ts';
import type { LeaderMessage } from '../messages.ts';

export interface LearnerSyncPlanInput {
  /** The last zxid in the learner's log. */
  readonly peerZxid: bigint;
  /**
   * The last zxid that the leader has applied to its tree. If it has applied nothing in its epoch yet, this is the
   * epoch's first zxid.
   */
  readonly lastProcessed: bigint;
  /** The committed transactions in memory, oldest first. */
  readonly committed: readonly Transaction[];
  /**
   * The transactions from the log on disk, starting with the newest one at or before `peerZxid`. It is null if the log
   * has not been read.
   */
  readonly onDisk: readonly Transaction[] | null;
  /** Whether the log on disk may be used. It is false if snapshotSizeFactor is negative. */
  readonly diskAllowed: boolean;
  readonly forceSnapshot: boolean;
}

export type LearnerSyncPlan =
  /** The caller must read the log from the learner's last zxid and then plan again. */
  | { readonly kind: 'readDisk' }
  | { readonly kind: 'snap'; readonly lastQueued: bigint }
  /** Sends DIFF or TRUNC with `zxid`, followed by a proposal and a commit for each transaction. */
  | {
      readonly kind: 'diff' | 'trunc';
      readonly zxid: bigint;
      readonly txns: readonly Transaction[];
      readonly lastQueued: bigint;
    };

export function planLearnerSync(input: LearnerSyncPlanInput): LearnerSyncPlan {
  const { peerZxid, lastProcessed, committed } = input;
  const min = committed[0]?.header.zxid ?? lastProcessed;
  const max = committed.at(-1)?.header.zxid ?? lastProcessed;
  const snap: LearnerSyncPlan = { kind: 'snap', lastQueued: lastProcessed };

  if (input.forceSnapshot) return snap;
  if (peerZxid === lastProcessed) return { kind: 'diff', zxid: peerZxid, txns: [], lastQueued: peerZxid };
  if (peerZxid > max && !isEpochStart(peerZxid)) return { kind: 'trunc', zxid: max, txns: [], lastQueued: max };

  const builder = new SyncPlanBuilder(peerZxid, max);
  if (min <= peerZxid && peerZxid <= max) {
    builder.scan(committed, null);
    return builder.plan ?? snap;
  }

  if (peerZxid > max || !input.diskAllowed) return snap;
  if (input.onDisk === null) return { kind: 'readDisk' };
  if (input.onDisk.length === 0) return snap;

  builder.scan(input.onDisk, min);
  // The transactions from disk must continue up to the oldest transaction in memory. If there is a gap, send a
  // snapshot.
  if (builder.lastQueued < min) return snap;
  builder.scan(committed, null);
  return builder.plan ?? snap;
}

/**
 * Returns the messages that carry out a plan: DIFF, TRUNC or SNAP, followed by a proposal and a commit for each
 * transaction.
 *
 * @param outstanding The uncommitted proposals, which the learner must acknowledge.
 */
export function buildSyncMessages(
  plan: Exclude<LearnerSyncPlan, { kind: 'readDisk' }>,
  outstanding: readonly Transaction[],
): LeaderMessage[] {
  const begin: LeaderMessage =
    plan.kind === 'snap' ? { kind: 'snap', zxid: plan.lastQueued } : { kind: plan.kind, zxid: plan.zxid };
  const committed = plan.kind === 'snap' ? [] : plan.txns;
  return [
    begin,
    ...committed.flatMap((txn): LeaderMessage[] => [
      { kind: 'proposal', txn },
      { kind: 'commit', zxid: txn.header.zxid },
    ]),
    ...outstanding
      .filter(({ header: { zxid } }) => zxid > plan.lastQueued)
      .map((txn): LeaderMessage => ({ kind: 'proposal', txn })),
  ];
}

const isEpochStart = (zxid: bigint): boolean => getZxidCounter(zxid) === 0;

/** Scans committed transactions and collects the ones that the learner is missing. */
class SyncPlanBuilder {
  readonly #peerZxid: bigint;
  readonly #max: bigint;
  readonly #txns: Transaction[] = [];
  #start: { readonly kind: 'diff' | 'trunc'; readonly zxid: bigint } | null = null;
  #previous: bigint | null = null;
  #impossible = false;
  lastQueued: bigint;

  constructor(peerZxid: bigint, max: bigint) {
    this.#peerZxid = peerZxid;
    this.#max = max;
    this.lastQueued = peerZxid;
  }

  /** The resulting plan, or null if the learner needs a snapshot. */
  get plan(): LearnerSyncPlan | null {
    if (this.#impossible) return null;
    const fullDiff: { readonly kind: 'diff'; readonly zxid: bigint } = { kind: 'diff', zxid: this.#max };
    const start = this.#start ?? (isEpochStart(this.#peerZxid) ? fullDiff : null);
    return start === null ? null : { ...start, txns: this.#txns, lastQueued: this.lastQueued };
  }

  scan(txns: readonly Transaction[], upTo: bigint | null): void {
    for (const txn of txns) {
      const { zxid } = txn.header;
      if (this.#impossible || (upTo !== null && zxid > upTo)) return;
      if (zxid < this.#peerZxid) {
        this.#previous = zxid;
        continue;
      }
      if (this.#start === null && !this.#chooseStart(zxid)) continue;
      if (zxid <= this.lastQueued) continue;
      this.#txns.push(txn);
      this.lastQueued = zxid;
    }
  }

  /**
   * Chooses between DIFF and TRUNC. `zxid` belongs to the first transaction that is not older than the learner's last
   * one. Returns whether that transaction may need to be sent.
   */
  #chooseStart(zxid: bigint): boolean {
    if (zxid === this.#peerZxid || isEpochStart(this.#peerZxid)) {
      this.#start = { kind: 'diff', zxid: this.#max };
      return zxid !== this.#peerZxid;
    }
    // The learner has logged a transaction that this server never committed. TRUNC can remove that transaction, but
    // TRUNC is not possible across an epoch boundary.
    if (getZxidEpoch(zxid) !== getZxidEpoch(this.#peerZxid) || this.#previous === null) {
      this.#impossible = true;
      return false;
    }
    this.#start = { kind: 'trunc', zxid: this.#previous };
    this.lastQueued = this.#previous;
    return true;
  }
}
