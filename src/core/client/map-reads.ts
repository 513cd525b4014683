/** Runs tasks that read znodes, from an ensemble or a file, within the caller's budget of requests. */

import type { CancelSignal } from '../base/signal.ts';
import type { BulkScheduler } from './api.ts';
import { mapWithConcurrency } from '../tasks/pool.ts';

const MAX_CONCURRENT_FILE_READS = 32;
/** The end of a budget is not spent one task at a time, so this many tasks may remain incomplete. */
export const MIN_TASKS_TOGETHER = 12;

export type ReadTaskScheduler = Pick<BulkScheduler, 'map'>;

export interface MapReadsOptions {
  /** Undefined if the znodes come from a file. */
  readonly scheduler: ReadTaskScheduler | undefined;
  readonly signal: CancelSignal | undefined;
  /**
   * Returns how many tasks the rest of the budget can probably complete. Only that many run together, so that a spent
   * budget leaves the first tasks complete instead of all of them incomplete.
   */
  readonly countAffordable?: () => number;
}

/** Runs `task` for each item, and returns the results in the order of the items. Calls may be nested. */
export async function mapReads<T, R>(
  items: readonly T[],
  { scheduler, signal, countAffordable }: MapReadsOptions,
  task: (item: T) => Promise<R>,
): Promise<R[]> {
  const results: R[] = [];
  while (results.length < items.length) {
    const count = Math.max(MIN_TASKS_TOGETHER, Math.floor(countAffordable?.() ?? Infinity));
    const group = items.slice(results.length, results.length + count);
    const done =
      scheduler?.map(group, signal, task) ?? mapWithConcurrency(group, MAX_CONCURRENT_FILE_READS, signal, task);
    for (const result of await done) results.push(result);
  }
  return results;
}
