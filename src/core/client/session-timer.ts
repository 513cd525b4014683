/** The timer that wakes a session for its pings and time limits. */

import type { CancelTimer, Clock } from '../base/clock.ts';

/** A timer this late means that the process or the machine stood still: what came meanwhile is read first. */
const LATE_MS = 500;
const LATE_GRACE_MS = 50;

export class SessionTimer {
  readonly #clock: Clock;
  readonly #tick: () => void;
  #cancel: CancelTimer | null = null;
  #atMs = Infinity;
  #graced = false;

  constructor(clock: Clock, tick: () => void) {
    this.#clock = clock;
    this.#tick = tick;
  }

  /** Ticks at this monotonic time, or earlier; Infinity for never. */
  arm(dueMs: number): void {
    // Talking to the server only moves its limits away: the timer finds that out when it fires.
    if (this.#cancel !== null && this.#atMs <= dueMs && dueMs !== Infinity) return;
    this.#cancel?.();
    this.#cancel = null;
    this.#atMs = dueMs;
    if (dueMs === Infinity) return;
    const delayMs = Math.max(0, dueMs - this.#clock.monotonicMs());
    this.#cancel = this.#clock.after(delayMs, () => this.#woke());
  }

  #woke(): void {
    this.#cancel = null;
    const lateMs = this.#clock.monotonicMs() - this.#atMs;
    if (lateMs > LATE_MS && !this.#graced) {
      this.#graced = true;
      this.#cancel = this.#clock.after(LATE_GRACE_MS, () => this.#woke());
      return;
    }
    this.#graced = false;
    this.#tick();
  }
}
