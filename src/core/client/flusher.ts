/**
 * Decides when waiting requests are written. A write to a socket costs as much as a dozen requests, so those of one turn
 * go together; and while the server still has many to answer, a few more wait a moment for company.
 * Must hold: a request that may be sent is held for `HOLD_MS` at most, and not at all while few are under way.
 */

import type { CancelTimer, Clock } from '../base/clock.ts';
import type { PendingCalls } from './pending.ts';

/** From so many requests under way, the server has work for the time that others are held. */
export const BUSY_FROM = 16;
/** Those that are held go when they amount to this share of those under way. */
const WORTH_SHARE = 1 / 3;
export const HOLD_MS = 1;

const RESOLVED = Promise.resolve();

export class Flusher {
  readonly #pending: PendingCalls;
  readonly #clock: Clock;
  readonly #flush: () => void;
  #due = false;
  #cancelHold: CancelTimer | null = null;

  /** @param flush writes what may be sent, if there is a connection */
  constructor(pending: PendingCalls, clock: Clock, flush: () => void) {
    this.#pending = pending;
    this.#clock = clock;
    this.#flush = flush;
  }

  /** A request was queued: it is looked at with the others of this turn. */
  soon(): void {
    if (this.#due) return;
    this.#due = true;
    void RESOLVED.then(() => this.ifWorthIt());
  }

  /** Writes what may be sent, or holds it. */
  ifWorthIt(): void {
    this.#due = false;
    const { inFlight, sendable } = this.#pending;
    if (sendable === 0) return;
    if (inFlight < BUSY_FROM || sendable >= inFlight * WORTH_SHARE) this.now();
    else this.#cancelHold ??= this.#clock.after(HOLD_MS, () => this.now());
  }

  /** Writes what may be sent. */
  now(): void {
    this.stop();
    this.#flush();
  }

  /** Writes what is held, if anything is. */
  release(): void {
    if (this.#cancelHold !== null) this.now();
  }

  /** Ends the holding, and writes nothing. */
  stop(): void {
    this.#cancelHold?.();
    this.#cancelHold = null;
  }
}
