/** Loads the differences that a comparison found, and tracks which ones are checked. */

import { computed, ref, shallowRef, watch } from 'vue';
import { canCheckDifference, setDifferencesChecked } from './difference-selection.ts';
import { useJobsStore, type TransferAction, type TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';

export const MAX_LOADED_DIFFERENCES = 20_000;
const PAGE_SIZE = 1_000;

export const DIFFERENCE_FILTERS = {
  all: ['create', 'change', 'remove', 'leave', 'fail'],
  change: ['change'],
  remove: ['remove'],
  create: ['create'],
  // A job lists a znode as `same` only if it is not proven identical.
  skipped: ['leave', 'fail', 'same'],
} as const satisfies Record<string, readonly TransferAction[]>;
export type DifferenceFilter = keyof typeof DIFFERENCE_FILTERS;

interface LoadedDifferences {
  readonly jobId: string;
  readonly items: readonly TransferZnodeResult[];
  readonly total: number;
}

/**
 * @param finishedJobId The ID of the comparison, or null while it runs. The previous rows stay until new ones load.
 * @param resultKey Changes when other subtrees are compared, which clears the rows and the selection.
 */
export function useDifferences(finishedJobId: () => string | null, resultKey: () => string) {
  const jobs = useJobsStore();
  const loaded = shallowRef<LoadedDifferences | null>(null);
  const { failure, load, cancel } = useRequest();
  const filter = ref<DifferenceFilter>('all');
  const pathFilter = ref<string>('');
  const checkedPaths = shallowRef<ReadonlySet<string>>(new Set());
  const rows = computed(() => {
    const text = pathFilter.value.trim().toLowerCase();
    return (loaded.value?.items ?? []).filter(({ path }) => path.toLowerCase().includes(text));
  });
  /** Rows that a filter hides are never copied. */
  const checkedRows = computed(() =>
    rows.value.filter((row) => checkedPaths.value.has(row.path) && canCheckDifference(row)),
  );

  async function readPages(jobId: string, signal: AbortSignal): Promise<void> {
    const items: TransferZnodeResult[] = [];
    let total = 1;
    for (let from = 0; from < Math.min(total, MAX_LOADED_DIFFERENCES); from += PAGE_SIZE) {
      const page = await jobs.items(jobId, DIFFERENCE_FILTERS[filter.value], from, PAGE_SIZE);
      if (signal.aborted) return;
      items.push(...page.items);
      total = page.total;
    }
    loaded.value = { jobId, items, total };
    checkedPaths.value = new Set(items.map(({ path }) => path).filter((path) => checkedPaths.value.has(path)));
  }

  watch(resultKey, () => {
    loaded.value = null;
    filter.value = 'all';
    checkedPaths.value = new Set();
  });
  watch(
    [finishedJobId, filter],
    ([jobId]) => (jobId === null ? cancel() : load((signal) => readPages(jobId, signal))),
    { immediate: true },
  );

  function setChecked(changed: readonly TransferZnodeResult[], isChecked: boolean): void {
    checkedPaths.value = setDifferencesChecked(rows.value, checkedPaths.value, changed, isChecked);
  }

  return { loaded, failure, filter, pathFilter, rows, checkedPaths, checkedRows, setChecked };
}
