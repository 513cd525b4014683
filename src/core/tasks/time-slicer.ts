/** Runs long computations in slices, so that heartbeats, other calls and a cancellation are handled in between. */

import type { Clock } from '../base/clock.ts';
import type { CancelSignal } from '../base/signal.ts';
import type { ZooError } from '../model/errors.ts';
import { cancellableSleep } from './cancel.ts';

/** A computation written as a generator, which yields at every point where it may be paused. */
export type TimeSlicedTask<Result = void> = Generator<void, Result, void>;

/** A pause takes about a millisecond, so shorter slices would slow the computation down. */
const SLICE_MS = 40;

/** Runs a task to completion without pausing. */
export function runSlicedTaskWithoutPausing<Result>(steps: TimeSlicedTask<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** All tasks of one slicer share its slices, so many short or concurrent tasks block no longer than one long task. */
export class TimeSlicer {
  /** Limits the total time of all tasks. Without it, no result depends on the machine's speed. */
  limit: { readonly ms: number; readonly createError: () => ZooError } | null = null;
  readonly #clock: Clock;
  readonly #signal: CancelSignal;
  readonly #waitWhilePaused: (() => Promise<void>) | undefined;
  #totalMs = 0;
  #sliceEndMs = SLICE_MS;
  #pause: Promise<void> | null = null;

  constructor(clock: Clock, signal: CancelSignal, waitWhilePaused?: () => Promise<void>) {
    this.#clock = clock;
    this.#signal = signal;
    this.#waitWhilePaused = waitWhilePaused;
  }

  /**
   * Returns the result itself if the task ends within the current slice, and otherwise a promise.
   *
   * @throws CancelledError, or the error of `limit`.
   */
  run<Result>(steps: TimeSlicedTask<Result>): Result | Promise<Result> {
    const last = this.#advance(steps);
    return last === null ? this.#finish(steps) : last.value;
  }

  /** Returns null if the slice has ended before the task. */
  #advance<Result>(steps: TimeSlicedTask<Result>): IteratorReturnResult<Result> | null {
    const originMs = this.#clock.monotonicMs() - this.#totalMs;
    while (this.#totalMs < this.#sliceEndMs) {
      const step = steps.next();
      this.#totalMs = this.#clock.monotonicMs() - originMs;
      if (step.done === true) return step;
    }
    return null;
  }

  async #finish<Result>(steps: TimeSlicedTask<Result>): Promise<Result> {
    for (;;) {
      await (this.#pause ??= this.#waitForNextSlice());
      const last = this.#advance(steps);
      if (last !== null) return last.value;
    }
  }

  async #waitForNextSlice(): Promise<void> {
    if (this.limit !== null && this.#totalMs >= this.limit.ms) throw this.limit.createError();
    await this.#waitWhilePaused?.();
    await cancellableSleep(this.#clock, 0, this.#signal);
    this.#sliceEndMs = this.#totalMs + SLICE_MS;
    this.#pause = null;
  }
}
