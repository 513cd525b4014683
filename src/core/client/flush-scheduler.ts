/**
 * Decides when queued requests are written to the socket. One socket write costs about as much as processing a dozen
 * requests, so requests from the same event loop tick are written together.
 *
 * If many requests are outstanding, a small batch also waits for more requests, for at most `MAX_FLUSH_DELAY_MS`. If
 * few are outstanding, there is no delay.
 */

import type { CancelTimerFn, Clock } from '../base/clock.ts';
import type { PendingCalls } from './pending-calls.ts';

/**
 * A socket write is delayed only if at least this many requests are outstanding. These requests keep the server busy
 * during the delay.
 */
export const MIN_IN_FLIGHT_TO_DELAY_FLUSH = 16;
/**
 * Delayed requests are written to the socket when their number reaches this fraction of the number of outstanding
 * requests.
 */
const FLUSH_RATIO = 1 / 3;
export const MAX_FLUSH_DELAY_MS = 1;

const RESOLVED = Promise.resolve();

export class FlushScheduler {
  readonly #pending: PendingCalls;
  readonly #clock: Clock;
  readonly #flush: () => void;
  #isScheduled = false;
  #cancelDelay: CancelTimerFn | null = null;

  /** @param flush Writes the requests that are ready to be sent to the socket, if the client is connected. */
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

  /**
   * Writes the requests that are ready to be sent. If they are few and many requests are outstanding, the write is
   * delayed instead.
   */
  flushOrDelay(): void {
    this.#isScheduled = false;
    const { inFlight, sendable } = this.#pending;
    if (sendable === 0) return;
    if (inFlight < MIN_IN_FLIGHT_TO_DELAY_FLUSH || sendable >= inFlight * FLUSH_RATIO) this.flushNow();
    else this.#cancelDelay ??= this.#clock.after(MAX_FLUSH_DELAY_MS, () => this.flushNow());
  }

  /** Writes the requests that are ready to be sent, without any delay. */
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
