/**
 * Keeps the most recent committed transactions, so that learners can be synchronized without a snapshot
 * (ZKDatabase.committedLog).
 */

import type { Transaction } from '../../txn/transaction.ts';

/** The default value of commitLogCount. */
export const DEFAULT_COMMIT_LOG_COUNT = 500;

export class CommittedLog {
  readonly #max: number;
  #txns: Transaction[];
  /**
   * The index in `#txns` of the oldest transaction that is still part of the log. Older entries are removed from the
   * array later, many at a time.
   */
  #head = 0;

  /** @param txns The initial transactions in order. Only the newest `max` are kept. */
  constructor(max: number = DEFAULT_COMMIT_LOG_COUNT, txns: readonly Transaction[] = []) {
    this.#max = Math.max(1, max);
    this.#txns = txns.slice(-this.#max);
  }

  add(txn: Transaction): void {
    this.#txns.push(txn);
    if (this.#txns.length - this.#head > this.#max) this.#head++;
    if (this.#head < this.#max) return;
    this.#txns = this.#txns.slice(this.#head);
    this.#head = 0;
  }

  clear(): void {
    this.#txns = [];
    this.#head = 0;
  }

  /** The retained transactions, oldest first. */
  get txns(): readonly Transaction[] {
    return this.#head === 0 ? this.#txns : this.#txns.slice(this.#head);
  }
}
