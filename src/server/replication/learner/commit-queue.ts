/**
 * Queues a learner's committed transactions, and the events that must be handled after them (Follower.processPacket,
 * FollowerZooKeeperServer.commit). A transaction leaves the queue only after this server has written it to disk, and
 * always in the leader's order.
 */

import type { Transaction } from '../../txn/transaction.ts';
import type { LearnerEvent, LearnerTxnOrEvent } from '../effects.ts';

export class LearnerCommitQueue {
  /** The uncommitted proposals, oldest first. */
  #proposed: Transaction[] = [];
  #ready: LearnerTxnOrEvent[] = [];
  #durable: bigint;

  /** @param durable The last zxid that is on disk. */
  constructor(durable: bigint) {
    this.#durable = durable;
  }

  /** The transactions that have been logged but not applied yet, oldest first. */
  get unapplied(): readonly Transaction[] {
    return [...this.#ready.flatMap((step) => (step.kind === 'apply' ? [step.txn] : [])), ...this.#proposed];
  }

  /** Clears the queue after the log has been truncated or replaced and now ends at `durable`. */
  reset(durable: bigint): void {
    this.#proposed = [];
    this.#ready = [];
    this.#durable = durable;
  }

  propose(txn: Transaction): void {
    this.#proposed.push(txn);
  }

  /** Marks the oldest proposal as committed and returns it. Returns null if that proposal has a different zxid. */
  commit(zxid: bigint): Transaction | null {
    const [next] = this.#proposed;
    if (next?.header.zxid !== zxid) return null;
    this.#proposed.shift();
    this.#ready.push({ kind: 'apply', txn: next });
    return next;
  }

  /** Queues a transaction that arrives already committed (INFORM). */
  inform(txn: Transaction): void {
    this.#ready.push({ kind: 'apply', txn });
  }

  /** Queues an event behind all transactions that have been committed so far. */
  enqueueEvent(event: LearnerEvent): void {
    this.#ready.push({ kind: 'event', event });
  }

  markDurable(zxid: bigint): void {
    if (zxid > this.#durable) this.#durable = zxid;
  }

  /**
   * Removes and returns the transactions and events that can be processed now. It stops at the first transaction that
   * is not on disk yet.
   */
  takeReady(): LearnerTxnOrEvent[] {
    let count = 0;
    for (const step of this.#ready) {
      if (step.kind === 'apply' && step.txn.header.zxid > this.#durable) break;
      count++;
    }
    return count === 0 ? [] : this.#ready.splice(0, count);
  }
}
