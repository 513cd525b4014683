/**
 * Decides when queued requests are written to the socket. One write costs about as much as a dozen requests, so
 * requests from the same tick are batched. While many requests are outstanding, a small batch also waits briefly for
 * more. A request is delayed by at most `MAX_FLUSH_DELAY_MS`, and not at all while few requests are outstanding.
 */

import type { CancelTimer, Clock } from '../base/clock.ts';
import type { PendingCalls } from './pending.ts';

/** With this many outstanding requests, the server stays busy while new requests are delayed. */
export const BUSY_FROM = 16;
/** Delayed requests are flushed once their number reaches this fraction of the outstanding requests. */
const WORTH_SHARE = 1 / 3;
export const HOLD_MS = 1;

const RESOLVED = Promise.resolve();

export class Flusher {
  readonly #pending: PendingCalls;
  readonly #clock: Clock;
  readonly #flush: () => void;
  #due = false;
  #cancelHold: CancelTimer | null = null;

  /** @param flush Writes the sendable requests if there is a connection. */
  constructor(pending: PendingCalls, clock: Clock, flush: () => void) {
    this.#pending = pending;
    this.#clock = clock;
    this.#flush = flush;
  }

  /** Schedules a flush in a microtask, so that all requests queued in this tick are considered together. */
  soon(): void {
    if (this.#due) return;
    this.#due = true;
    void RESOLVED.then(() => this.ifWorthIt());
  }

  /** Writes the sendable requests, or delays them if the server is busy and the batch is small. */
  ifWorthIt(): void {
    this.#due = false;
    const { inFlight, sendable } = this.#pending;
    if (sendable === 0) return;
    if (inFlight < BUSY_FROM || sendable >= inFlight * WORTH_SHARE) this.now();
    else this.#cancelHold ??= this.#clock.after(HOLD_MS, () => this.now());
  }

  /** Writes the sendable requests immediately. */
  now(): void {
    this.stop();
    this.#flush();
  }

  /** Writes the delayed requests, if there are any. */
  release(): void {
    if (this.#cancelHold !== null) this.now();
  }

  /** Cancels a delayed flush without writing anything. */
  stop(): void {
    this.#cancelHold?.();
    this.#cancelHold = null;
  }
}
