/** Runs many asynchronous tasks with limited concurrency. */

import type { CancelSignal } from '../base/signal.ts';
import { throwIfCancelled } from './cancel.ts';

/**
 * Runs `task` for each item in order, with at most `maxConcurrency` tasks running at a time.
 *
 * @returns The results in the order of the items.
 * @throws The first error from a task, after which no further task starts, or CancelledError if the signal is aborted.
 */
export async function mapWithConcurrency<T, R>(
  items: readonly T[],
  maxConcurrency: number,
  signal: CancelSignal | undefined,
  task: (item: T, index: number) => Promise<R>,
): Promise<R[]> {
  const results = new Array<R>(items.length);
  let next = 0;
  let failed = false;
  const worker = async (): Promise<void> => {
    while (next < items.length && !failed) {
      throwIfCancelled(signal);
      const index = next++;
      try {
        results[index] = await task(items[index] as T, index);
      } catch (error) {
        failed = true;
        throw error;
      }
    }
  };
  throwIfCancelled(signal);
  await Promise.all(Array.from({ length: Math.min(maxConcurrency, items.length) }, worker));
  return results;
}

/** Like `Promise.all`, but leaves no task running. If both fail, it throws the error of the first. */
export async function waitForBoth<A, B>(first: Promise<A>, second: Promise<B>): Promise<[A, B]> {
  await Promise.allSettled([first, second]);
  return [await first, await second];
}

export const MAX_CONCURRENT_SERVERS = 16;

/** Like `mapWithConcurrency`, for tasks that each connect to one server. */
export const mapServers = <T, R>(
  servers: readonly T[],
  signal: CancelSignal | undefined,
  task: (server: T, index: number) => Promise<R>,
): Promise<R[]> => mapWithConcurrency(servers, MAX_CONCURRENT_SERVERS, signal, task);
