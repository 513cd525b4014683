/**
 * Holds the per-znode results of a job, up to a limit. They can be read page by page, in tree order and filtered by
 * action.
 */

import type { JobItemOrder, TransferAction, TransferZnodeResult } from '../contract/jobs.ts';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import { compareInTraversalOrder } from '#core/model/relative-path.ts';

/** The maximum number of items of one job in memory. Further items appear only in the job's counts. */
export const MAX_JOB_ITEMS = 200_000;

const COMPARE_PATHS = { traversal: compareInTraversalOrder, natural: comparePathsNaturally };

export class TransferJobItemList {
  #items: TransferZnodeResult[] = [];
  #isTruncated = false;
  #sorted: Partial<Record<JobItemOrder, TransferZnodeResult[]>> = {};
  #byActions: { readonly key: string; readonly items: readonly TransferZnodeResult[] } | null = null;

  add(items: readonly TransferZnodeResult[]): void {
    for (const item of items) {
      // The znodes without a difference must not fill the list, or the differences after them would be lost.
      if (item.action === 'same' && (item.warnings === undefined || this.#items.length >= MAX_JOB_ITEMS / 2)) continue;
      if (this.#items.length < MAX_JOB_ITEMS) this.#items.push(item);
      else this.#isTruncated = true;
    }
    this.#sorted = {};
    this.#byActions = null;
  }

  clear(): void {
    this.#items = [];
    this.#isTruncated = false;
    this.#sorted = {};
    this.#byActions = null;
  }

  page(
    actions: readonly TransferAction[] | null,
    from: number,
    count: number,
    order: JobItemOrder = 'traversal',
  ): { items: TransferZnodeResult[]; total: number; cutAt?: number } {
    const items = this.#filterByActions(actions, order);
    return {
      items: items.slice(from, from + count),
      total: items.length,
      ...(this.#isTruncated ? { cutAt: MAX_JOB_ITEMS } : {}),
    };
  }

  /** Returns up to `max` skipped and failed items, in tree order. */
  listSkippedAndFailed(max: number): readonly TransferZnodeResult[] {
    return this.#filterByActions(['leave', 'fail'], 'traversal').slice(0, max);
  }

  #filterByActions(actions: readonly TransferAction[] | null, order: JobItemOrder): readonly TransferZnodeResult[] {
    const sorted = (this.#sorted[order] ??= this.#items.toSorted((a, b) => COMPARE_PATHS[order](a.path, b.path)));
    if (actions === null) return sorted;

    const key = [order, ...actions.toSorted()].join();
    if (this.#byActions?.key !== key)
      this.#byActions = { key, items: sorted.filter(({ action }) => actions.includes(action)) };
    return this.#byActions.items;
  }
}
