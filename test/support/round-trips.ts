/** Counts the sequential round trips of code that reads from an in-memory source, without waiting for a clock. */

import type { ReadTaskScheduler } from '#core/client/map-reads.ts';

/** Starts all tasks immediately, so that only the reads that depend on each other add round trips. */
export const UNLIMITED_SCHEDULER: ReadTaskScheduler = { map: (items, _signal, task) => Promise.all(items.map(task)) };

export class RoundTripCounter {
  /** The number of round trips so far. All requests that are pending together share one. */
  count = 0;
  #reply: Promise<void> | null = null;

  /** Returns a function that calls `send` one round trip later. */
  delay<Args extends unknown[], T>(send: (...args: Args) => Promise<T>): (...args: Args) => Promise<T> {
    return async (...args) => {
      await (this.#reply ??= new Promise((resolve) =>
        setImmediate(() => {
          this.count++;
          this.#reply = null;
          resolve();
        }),
      ));
      return send(...args);
    };
  }
}
