/** The timer that triggers a session's pings and timeouts. */

import type { CancelTimer, Clock } from '../base/clock.ts';

/**
 * The lateness above which the process or machine is assumed to have been suspended. The tick is then delayed briefly,
 * so that data received in the meantime is read first.
 */
const LATE_MS = 500;
const LATE_GRACE_MS = 50;

export class SessionTimer {
  readonly #clock: Clock;
  readonly #tick: () => void;
  #cancel: CancelTimer | null = null;
  #atMs = Infinity;
  #usedGracePeriod = false;

  constructor(clock: Clock, tick: () => void) {
    this.#clock = clock;
    this.#tick = tick;
  }

  /** Schedules a tick at or before the given monotonic time. Infinity cancels the timer. */
  arm(dueMs: number): void {
    // Keep a timer that is due earlier. It may fire too soon, but the session then just checks its deadlines and sets a
    // new one.
    if (this.#cancel !== null && this.#atMs <= dueMs && dueMs !== Infinity) return;
    this.#cancel?.();
    this.#cancel = null;
    this.#atMs = dueMs;
    if (dueMs === Infinity) return;
    const delayMs = Math.max(0, dueMs - this.#clock.monotonicMs());
    this.#cancel = this.#clock.after(delayMs, () => this.#onTimeout());
  }

  #onTimeout(): void {
    this.#cancel = null;
    const lateMs = this.#clock.monotonicMs() - this.#atMs;
    if (lateMs > LATE_MS && !this.#usedGracePeriod) {
      this.#usedGracePeriod = true;
      this.#cancel = this.#clock.after(LATE_GRACE_MS, () => this.#onTimeout());
      return;
    }
    this.#usedGracePeriod = false;
    this.#tick();
  }
}
