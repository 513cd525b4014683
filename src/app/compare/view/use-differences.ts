/** Loads the differences that a comparison found, turns them into rows, and tracks which ones are checked. */

import { computed, ref, shallowRef, watch } from 'vue';
import { useJobsStore, type TransferAction, type TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useCustomFormatsStore } from '../../values/view/stores/custom-formats.ts';
import { createZnodeRow, listLeaves, listShownRows, type CompareRow, type RowRules } from './compare-rows.ts';
import { isSecretOnAnySide, listValueOrigins, type ComparisonSide } from './compare-sides.ts';
import { listCheckedLeaves, setRowsChecked } from './row-selection.ts';
import { useExpectedKeys } from './use-expected-keys.ts';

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
  /** The znodes that both sides have, whatever the filter. Their rows are counted. */
  readonly changed: readonly TransferZnodeResult[];
}

async function readPages(jobId: string, filter: DifferenceFilter, signal: AbortSignal) {
  const items: TransferZnodeResult[] = [];
  let total = 1;
  for (let from = 0; from < Math.min(total, MAX_LOADED_DIFFERENCES) && !signal.aborted; from += PAGE_SIZE) {
    const page = await useJobsStore().items(jobId, DIFFERENCE_FILTERS[filter], from, PAGE_SIZE);
    items.push(...page.items);
    total = page.total;
  }
  return { items, total };
}

/** Says how the rows of the changed znodes differ from the job's counts, which are those of znodes. */
function countRows(znodes: readonly CompareRow[]) {
  const leaves = znodes.flatMap(listLeaves);
  const expected = leaves.filter(({ isExpected }) => isExpected).length;
  return {
    expected,
    /** The number to add to the job's count of changed znodes. */
    extra: leaves.length - expected - znodes.length,
    /** The znodes that differ only as expected, but whose ACL or children could not be compared. */
    uncompared: znodes.filter(({ isExpected, item }) => isExpected && item.hasUncomparedPart).length,
  };
}

function useRowRules(expected: ReturnType<typeof useExpectedKeys>, sides: () => readonly ComparisonSide[]) {
  const app = useAppStore();
  const formats = useCustomFormatsStore();
  return computed((): RowRules => ({
    expected: expected.matcher.value,
    hasCustomFormat: (path) =>
      listValueOrigins(sides(), path).some((each) => each && formats.find(each.connectionId, each.path)),
    isMasked: (path) => app.settings.hideSecrets && isSecretOnAnySide(sides(), path),
  }));
}

/**
 * @param finishedJobId The ID of the comparison, or null while it runs. The previous rows stay until new ones load.
 * @param resultKey Changes when other subtrees are compared, which clears the rows and the selection.
 */
export function useDifferences(
  finishedJobId: () => string | null,
  resultKey: () => string,
  sides: () => readonly ComparisonSide[],
) {
  const jobs = useJobsStore();
  const formats = useCustomFormatsStore();
  const expected = useExpectedKeys();
  const rules = useRowRules(expected, sides);
  const loaded = shallowRef<LoadedDifferences | null>(null);
  const { failure, load, cancel } = useRequest();
  const filter = ref<DifferenceFilter>('all');
  const pathFilter = ref<string>('');
  const showsExpected = ref<boolean>(false);
  const checkedIds = shallowRef<ReadonlySet<string>>(new Set());

  const changedRows = computed(
    () => new Map(loaded.value?.changed.map((item) => [item.path, createZnodeRow(item, rules.value)])),
  );
  const znodes = computed(() =>
    (loaded.value?.items ?? []).map((item) => changedRows.value.get(item.path) ?? createZnodeRow(item, rules.value)),
  );
  const counts = computed(() => countRows([...changedRows.value.values()]));
  const rows = computed(() =>
    listShownRows(znodes.value, { text: pathFilter.value.trim().toLowerCase(), showsExpected: showsExpected.value }),
  );
  const checkedRows = computed(() => listCheckedLeaves(rows.value, checkedIds.value));

  async function read(jobId: string, signal: AbortSignal): Promise<void> {
    const job = jobs.byId.get(jobId);
    const known = loaded.value?.jobId === jobId ? loaded.value.changed : undefined;
    // A row must not appear before it is known whether it is expected, and whether it has a custom format.
    const [list] = await Promise.all([
      readPages(jobId, filter.value, signal),
      job && expected.load(job, signal),
      formats.whenLoaded(),
    ]);

    const listed = list.items.filter(({ action }) => action === 'change');
    const hasAllChanges = filter.value === 'change' || listed.length === job?.counts.change;
    const changed = hasAllChanges ? listed : (known ?? (await readPages(jobId, 'change', signal)).items);
    if (signal.aborted) return;

    loaded.value = { jobId, ...list, changed };
    const ids = znodes.value.flatMap(listLeaves).map(({ id }) => id);
    checkedIds.value = new Set(ids.filter((id) => checkedIds.value.has(id)));
  }

  watch(resultKey, () => {
    loaded.value = null;
    filter.value = 'all';
    checkedIds.value = new Set();
  });
  watch([finishedJobId, filter], ([jobId]) => (jobId === null ? cancel() : load((signal) => read(jobId, signal))), {
    immediate: true,
  });

  function setChecked(changed: readonly CompareRow[], isChecked: boolean): void {
    checkedIds.value = setRowsChecked(rows.value, checkedIds.value, changed, isChecked);
  }

  const filters = { filter, pathFilter, showsExpected };
  return { loaded, failure, ...filters, expected, counts, rows, checkedIds, checkedRows, setChecked };
}
