/** Loads the differences that a comparison found, and tracks which one is highlighted and which are checked. */

import { computed, ref, shallowRef, watch } from 'vue';
import type { Failure } from '../../../contract/shapes.ts';
import { failureOf } from '../../stores/backend.ts';
import { useTransfersStore, type TransferAction, type TransferItem } from '../../stores/jobs.ts';

const TREE_MAX = 20_000;
const PAGE = 1_000;
const DEFAULT: readonly TransferAction[] = ['create', 'change', 'remove', 'leave', 'fail'];

export type DifferenceList = ReturnType<typeof useDifferences>;

export function useDifferences(currentJobId: () => string) {
  const transfers = useTransfersStore();
  const items = shallowRef<readonly TransferItem[]>([]);
  const total = ref<number | null>(null);
  const failure = shallowRef<Failure | null>(null);
  const filter = ref<TransferAction | null>(null);
  /** The paths of the checked rows. */
  const ticked = shallowRef<ReadonlySet<string>>(new Set());
  /** The path of the highlighted difference. */
  const chosen = ref<string | null>(null);
  const chosenItem = computed(() => items.value.find(({ path }) => path === chosen.value) ?? null);

  /**
   * Loads the differences that match the filter, up to `MAX_TREE_ITEMS`. To see more, the user must narrow the filter.
   */
  async function load(): Promise<void> {
    failure.value = null;
    items.value = [];
    total.value = null;
    ticked.value = new Set();
    const jobId = currentJobId();
    const wanted = filter.value;
    try {
      const found: TransferItem[] = [];
      for (let from = 0; from < TREE_MAX; from += PAGE) {
        const page = await transfers.items(jobId, wanted === null ? DEFAULT : [wanted], from, PAGE);
        if (jobId !== currentJobId() || wanted !== filter.value) return;
        found.push(...page.items);
        total.value = page.total;
        if (found.length >= page.total) break;
      }
      items.value = found;
      chosen.value = found.find(({ action }) => action === 'change')?.path ?? found[0]?.path ?? null;
    } catch (thrown) {
      failure.value = failureOf(thrown);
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

  return { items, total, failure, filter, ticked, chosen, chosenItem };
}
