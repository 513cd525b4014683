/** Limits a function to at most one run per interval. The last request in a burst always results in a run. */

import type { CancelTimerFn, Clock } from '../base/clock.ts';

export interface Throttle {
  /**
   * Runs the function immediately if the interval has passed, and otherwise schedules it for the end of the interval.
   */
  request(): void;
  /** Like `request`, but never runs the function immediately, so that a short burst causes one run instead of two. */
  requestLater(): void;
  /** Runs the function now if a run is scheduled. */
  flush(): void;
  /** Cancels any scheduled run and ignores all further requests. */
  stop(): void;
}

/**
 * Creates a throttle for `run`.
 *
 * @param intervalMs The minimum time between the starts of two runs.
 */
export function createThrottle(clock: Clock, intervalMs: number, run: () => void): Throttle {
  let lastMs = Number.NEGATIVE_INFINITY;
  let timer: CancelTimerFn | null = null;
  let stopped = false;
  const runNow = (): void => {
    timer?.();
    timer = null;
    lastMs = clock.monotonicMs();
    run();
  };
  return {
    request() {
      if (stopped || timer !== null) return;
      const waitMs = lastMs + intervalMs - clock.monotonicMs();
      if (waitMs <= 0) runNow();
      else timer = clock.after(waitMs, runNow);
    },
    requestLater() {
      if (!stopped) timer ??= clock.after(intervalMs, runNow);
    },
    flush() {
      if (timer !== null) runNow();
    },
    stop() {
      stopped = true;
      timer?.();
      timer = null;
    },
  };
}
