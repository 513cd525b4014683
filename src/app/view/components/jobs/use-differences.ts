/** Loads the differences that a comparison found, and tracks which one is highlighted and which are checked. */

import { computed, ref, shallowRef, watch } from 'vue';
import type { Failure } from '../../../contract/shapes.ts';
import { toUiFailure } from '../../stores/backend.ts';
import { useJobsStore, type TransferAction, type TransferZnodeResult } from '../../stores/jobs.ts';

const MAX_TREE_ITEMS = 20_000;
const PAGE_SIZE = 1_000;
const DEFAULT_ACTIONS: readonly TransferAction[] = ['create', 'change', 'remove', 'leave', 'fail'];

export type SubtreeDiffListModel = ReturnType<typeof useSubtreeDiffList>;

export function useSubtreeDiffList(currentJobId: () => string) {
  const jobs = useJobsStore();
  const items = shallowRef<readonly TransferZnodeResult[]>([]);
  const total = ref<number | null>(null);
  const failure = shallowRef<Failure | null>(null);
  const filter = ref<TransferAction | null>(null);
  /** The paths of the checked rows. */
  const checkedPaths = shallowRef<ReadonlySet<string>>(new Set());
  /** The path of the highlighted difference. */
  const highlightedPath = ref<string | null>(null);
  const highlightedItem = computed(() => items.value.find(({ path }) => path === highlightedPath.value) ?? null);

  /**
   * Loads the differences that match the filter, up to `MAX_TREE_ITEMS`. To see more, the user must narrow the filter.
   */
  async function load(): Promise<void> {
    failure.value = null;
    items.value = [];
    total.value = null;
    checkedPaths.value = new Set();
    const jobId = currentJobId();
    const requestedAction = filter.value;
    try {
      const loaded: TransferZnodeResult[] = [];
      for (let from = 0; from < MAX_TREE_ITEMS; from += PAGE_SIZE) {
        const page = await jobs.items(
          jobId,
          requestedAction === null ? DEFAULT_ACTIONS : [requestedAction],
          from,
          PAGE_SIZE,
        );
        if (jobId !== currentJobId() || requestedAction !== filter.value) return;
        loaded.push(...page.items);
        total.value = page.total;
        if (loaded.length >= page.total) break;
      }
      items.value = loaded;
      highlightedPath.value = loaded.find(({ action }) => action === 'change')?.path ?? loaded[0]?.path ?? null;
    } catch (thrown) {
      failure.value = toUiFailure(thrown);
    }
  }
  watch(
    currentJobId,
    () => {
      filter.value = null;
      void load();
    },
    { immediate: true },
  );
  watch(filter, () => void load());

  return { items, total, failure, filter, checkedPaths, highlightedPath, highlightedItem };
}
