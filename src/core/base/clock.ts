/** The time source. The host injects it so that tests can control time. */

/** Cancels a timer. Calling it again, or after the timer has fired, has no effect. */
export type CancelTimerFn = () => void;

export interface Clock {
  /** Returns monotonic time in milliseconds. Only the difference between two values is meaningful. */
  monotonicMs(): number;
  /** Returns wall-clock time in milliseconds since the Unix epoch. */
  wallMs(): number;
  /** Calls `fn` once after `delayMs` milliseconds. */
  after(delayMs: number, fn: () => void): CancelTimerFn;
}
