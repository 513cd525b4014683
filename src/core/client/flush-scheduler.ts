/**
 * Decides when queued requests are written to the socket. One write costs about as much as a dozen requests, so
 * requests from the same tick are batched. While many requests are outstanding, a small batch also waits briefly for
 * more. A request is delayed by at most `MAX_FLUSH_DELAY_MS`, and not at all while few requests are outstanding.
 */

import type { CancelTimer, Clock } from '../base/clock.ts';
import type { PendingCalls } from './pending-calls.ts';

/**
 * The minimum number of outstanding requests at which a write may be delayed. With this many, the server stays busy
 * during the delay.
 */
export const MIN_IN_FLIGHT_TO_DELAY_FLUSH = 16;
/** Delayed requests are flushed once their number reaches this fraction of the outstanding requests. */
const FLUSH_RATIO = 1 / 3;
export const MAX_FLUSH_DELAY_MS = 1;

const RESOLVED = Promise.resolve();

export class FlushScheduler {
  readonly #pending: PendingCalls;
  readonly #clock: Clock;
  readonly #flush: () => void;
  #isScheduled = false;
  #cancelDelay: CancelTimer | null = null;

  /** @param flush Writes the sendable requests if there is a connection. */
  constructor(pending: PendingCalls, clock: Clock, flush: () => void) {
    this.#pending = pending;
    this.#clock = clock;
    this.#flush = flush;
  }

  /** Schedules a flush in a microtask, so that all requests queued in this tick are considered together. */
  schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    void RESOLVED.then(() => this.flushOrDelay());
  }

  /** Writes the sendable requests, or delays them if the server is busy and the batch is small. */
  flushOrDelay(): void {
    this.#isScheduled = false;
    const { inFlight, sendable } = this.#pending;
    if (sendable === 0) return;
    if (inFlight < MIN_IN_FLIGHT_TO_DELAY_FLUSH || sendable >= inFlight * FLUSH_RATIO) this.flushNow();
    else this.#cancelDelay ??= this.#clock.after(MAX_FLUSH_DELAY_MS, () => this.flushNow());
  }

  /** Writes the sendable requests immediately. */
  flushNow(): void {
    this.stop();
    this.#flush();
  }

  /** Writes the delayed requests, if there are any. */
  flushDelayed(): void {
    if (this.#cancelDelay !== null) this.flushNow();
  }

  /** Cancels a delayed flush without writing anything. */
  stop(): void {
    this.#cancelDelay?.();
    this.#cancelDelay = null;
  }
}
