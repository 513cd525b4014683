/**
 * Lets the user pause, cancel and rate-limit a running job. Before each step, the job asks for permission to process
 * some znodes, and waits if none is given. Each permitted znode counts once against the rate limit. Every change of
 * state wakes the waiting callers.
 */

import type { CancelTimerFn, Clock } from '../base/clock.ts';
import type { CancelSignal } from '../base/signal.ts';
import { CancelledError } from '../model/errors.ts';
import { createCancelSource } from '../tasks/cancel.ts';
import { TimeSlicer } from '../tasks/time-slicer.ts';

/**
 * The rate limiter's token bucket holds the tokens for this many milliseconds. The value is small enough to keep a low
 * rate smooth. It is also large enough that a high rate does not need a timer for each znode.
 */
const BURST_WINDOW_MS = 250;

export class JobController {
  /** How often the job has been paused. */
  pauses = 0;
  readonly #clock: Clock;
  readonly #onChange: () => void;
  readonly #cancel = createCancelSource();
  /** Runs the job's long computations, such as matching a user's pattern. They pause and end with the job. */
  readonly slicer: TimeSlicer;
  #paused = false;
  #perSecondMax: number | null;
  /**
   * The tokens in the rate limiter's bucket. Each allows one znode to be processed. The number is negative if the job
   * has used more tokens than were available.
   */
  #tokens = 0;
  #filledAtMs: number;
  #waiting: (() => void)[] = [];

  /** @param onChange Called when the job is paused, resumed or cancelled. */
  constructor(clock: Clock, nodesPerSecondMax: number | null, onChange: () => void) {
    this.#clock = clock;
    this.#perSecondMax = toPositiveOrNull(nodesPerSecondMax);
    this.#filledAtMs = clock.monotonicMs();
    this.#onChange = onChange;
    this.slicer = new TimeSlicer(clock, this.signal, () => this.waitWhilePaused());
  }

  get signal(): CancelSignal {
    return this.#cancel.signal;
  }

  get cancelled(): boolean {
    return this.signal.aborted;
  }

  get paused(): boolean {
    return this.#paused;
  }

  get nodesPerSecondMax(): number | null {
    return this.#perSecondMax;
  }

  pause(): void {
    if (this.#paused || this.cancelled) return;
    this.#paused = true;
    this.pauses++;
    this.#onChange();
  }

  resume(): void {
    if (!this.#paused) return;
    this.#paused = false;
    this.#wake();
    this.#onChange();
  }

  cancel(): void {
    if (this.cancelled) return;
    this.#paused = false;
    this.#cancel.cancel();
    this.#wake();
    this.#onChange();
  }

  setNodesPerSecondMax(limit: number | null): void {
    this.#refillTokens();
    this.#perSecondMax = toPositiveOrNull(limit);
    this.#tokens = Math.min(0, this.#tokens);
    this.#wake();
  }

  /** Whether the job may proceed without waiting: it is not paused, cancelled or rate-limited. */
  get isUnthrottled(): boolean {
    return !this.#paused && !this.cancelled && this.#perSecondMax === null;
  }

  /**
   * Waits until the job may process more znodes.
   *
   * @returns The number of znodes allowed, from 1 to `wanted`.
   * @throws CancelledError if the job is cancelled.
   */
  async acquire(wanted: number): Promise<number> {
    for (;;) {
      if (this.cancelled) throw new CancelledError();
      if (this.#paused) {
        await this.#wait(null);
        continue;
      }
      if (this.#perSecondMax === null) return wanted;
      this.#refillTokens();
      if (this.#tokens >= 1) {
        const granted = Math.min(wanted, Math.floor(this.#tokens));
        this.#tokens -= granted;
        return granted;
      }
      await this.#wait(Math.max(1, ((1 - this.#tokens) / this.#perSecondMax) * 1000));
    }
  }

  /** Resolves when the job is resumed or cancelled, for work that has already counted against the rate limit. */
  async waitWhilePaused(): Promise<void> {
    while (this.#paused) await this.#wait(null);
  }

  /** Returns a function that tells whether the job was paused or cancelled at this or any earlier call. */
  createInterruptionCheck(): () => boolean {
    let isInterrupted = false;
    return () => (isInterrupted ||= this.#paused || this.cancelled);
  }

  #refillTokens(): void {
    const nowMs = this.#clock.monotonicMs();
    const perSecond = this.#perSecondMax;
    if (perSecond !== null) {
      const maxTokens = Math.max(1, (perSecond * BURST_WINDOW_MS) / 1000);
      this.#tokens = Math.min(maxTokens, this.#tokens + ((nowMs - this.#filledAtMs) * perSecond) / 1000);
    }
    this.#filledAtMs = nowMs;
  }

  #wait(delayMs: number | null): Promise<void> {
    return new Promise((resolve) => {
      let stop: CancelTimerFn = () => undefined;
      const done = (): void => {
        stop();
        resolve();
      };
      if (delayMs !== null) {
        stop = this.#clock.after(delayMs, () => {
          this.#waiting = this.#waiting.filter((each) => each !== done);
          resolve();
        });
      }
      this.#waiting.push(done);
    });
  }

  #wake(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const done of waiting) done();
  }
}

const toPositiveOrNull = (limit: number | null): number | null => (limit === null || !(limit > 0) ? null : limit);
