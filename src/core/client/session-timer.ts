/** The timer that triggers a session's pings and timeouts. */

import type { CancelTimerFn, Clock } from '../base/clock.ts';

/**
 * If the timer fires more than this many milliseconds late, the process or machine was probably suspended. The tick is
 * then postponed briefly, so that data that arrived during the suspension is read first.
 */
const LATE_MS = 500;
const LATE_GRACE_MS = 50;

export class SessionTimer {
  readonly #clock: Clock;
  readonly #tick: () => void;
  #cancel: CancelTimerFn | null = null;
  #atMs = Infinity;
  #usedGracePeriod = false;

  constructor(clock: Clock, tick: () => void) {
    this.#clock = clock;
    this.#tick = tick;
  }

  /** Schedules a tick at or before the given monotonic time. Infinity cancels the timer. */
  arm(dueMs: number): void {
    // If the running timer is due earlier than `dueMs`, keep it. An early tick is harmless: the session checks its
    // deadlines and schedules the timer again.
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
