/**
 * Decides when a report is read again, if only its decisive znodes are watched. Each of those reads repeats all
 * requests, so a product that keeps changing must not cause one for every change. Times are monotonic.
 */

import { RESTART_GRACE_MS } from './kit/restarts.ts';

/** Limits the average rate to 20 requests per second, which is the rate of a subscription. */
const COST_MS_PER_REQUEST = 50;
const MIN_COST_MS = 1_000;
/** Only the user can start a larger read. */
const MAX_COUNTED_REQUESTS = 5_000;
/** This many reads need no wait, so that a failure of several servers is shown without delay. */
const BURST_READS = 5;
const MIN_FOLLOW_UP_MS = 2_000;
/** A larger product needs longer to react to a change, and its follow-ups cost more. */
const FOLLOW_UP_MS_PER_REQUEST = 2;
const FOLLOW_UP_BACKOFF = 3;

export class RereadSchedule {
  /** The time at which the reads so far are paid for, and the whole burst is available again. */
  #paidAtMs = -Infinity;
  #requests = 0;
  #readAtMs = -Infinity;
  #changedAtMs = -Infinity;

  /** @param hasChanged Whether this read has found a change of a decisive znode. */
  onRead(nowMs: number, requests: number, hasChanged: boolean): void {
    this.#requests = Math.min(requests, MAX_COUNTED_REQUESTS);
    this.#paidAtMs = Math.min(Math.max(this.#paidAtMs, nowMs) + this.#costMs, nowMs + BURST_READS * this.#costMs);
    this.#readAtMs = nowMs;
    if (hasChanged) this.#changedAtMs = nowMs;
  }

  /** The earliest time for a read after a change. */
  get changeAllowedAtMs(): number {
    return this.#paidAtMs - (BURST_READS - 1) * this.#costMs;
  }

  /** The earliest time for any other read. It leaves one read of the burst for a change. */
  get otherAllowedAtMs(): number {
    return this.changeAllowedAtMs + this.#costMs;
  }

  /**
   * The time of the next follow-up, or Infinity. A product reacts to a change in znodes that are not watched, as when
   * Kafka elects new leaders, and a finding becomes more severe at the end of its grace period.
   */
  get followUpAtMs(): number {
    const sinceChangeMs = this.#readAtMs - this.#changedAtMs;
    if (sinceChangeMs > RESTART_GRACE_MS) return Infinity;
    const minDelayMs = Math.max(MIN_FOLLOW_UP_MS, this.#requests * FOLLOW_UP_MS_PER_REQUEST);
    return Math.max(this.#readAtMs + Math.max(minDelayMs, sinceChangeMs * FOLLOW_UP_BACKOFF), this.otherAllowedAtMs);
  }

  get #costMs(): number {
    return Math.max(MIN_COST_MS, this.#requests * COST_MS_PER_REQUEST);
  }
}
