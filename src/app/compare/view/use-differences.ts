/** Loads the differences that a comparison found, and tracks which ones are checked. */

import { computed, ref, shallowRef, watch } from 'vue';
import type { Failure } from '../../shared/contract/shapes.ts';
import { canCheckDifference, setDifferencesChecked } from './difference-selection.ts';
import { toUiFailure } from '../../shared/view/stores/backend.ts';
import { useJobsStore, type TransferAction, type TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';

const MAX_LOADED_DIFFERENCES = 20_000;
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
  const failure = shallowRef<Failure | null>(null);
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
  let generation = 0;

  async function load(): Promise<void> {
    const current = ++generation;
    const jobId = finishedJobId();
    if (jobId === null) return;
    failure.value = null;
    const items: TransferZnodeResult[] = [];
    let total = 1;
    try {
      for (let from = 0; from < Math.min(total, MAX_LOADED_DIFFERENCES); from += PAGE_SIZE) {
        const page = await jobs.items(jobId, DIFFERENCE_FILTERS[filter.value], from, PAGE_SIZE);
        if (current !== generation) return;
        items.push(...page.items);
        total = page.total;
      }
      loaded.value = { jobId, items, total };
      checkedPaths.value = new Set(items.map(({ path }) => path).filter((path) => checkedPaths.value.has(path)));
    } catch (thrown) {
      if (current === generation) failure.value = toUiFailure(thrown);
    }
  }

  watch(resultKey, () => {
    loaded.value = null;
    filter.value = 'all';
    checkedPaths.value = new Set();
  });
  watch([finishedJobId, filter], () => void load(), { immediate: true });

  function setChecked(changed: readonly TransferZnodeResult[], isChecked: boolean): void {
    checkedPaths.value = setDifferencesChecked(rows.value, checkedPaths.value, changed, isChecked);
  }

  return { loaded, failure, filter, pathFilter, rows, checkedPaths, checkedRows, setChecked };
}
