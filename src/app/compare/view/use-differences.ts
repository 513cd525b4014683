/** Loads the differences that a comparison found, and tracks the direction in which they are copied. */

import { computed, ref, shallowRef, watch } from 'vue';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import { useJobsStore, type TransferAction, type TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import { useCustomFormatsStore } from '../../values/view/stores/custom-formats.ts';
import { listLeaves, type CompareRow } from './compare-rows.ts';
import { shouldFoldAcls, type ComparisonSide } from './compare-sides.ts';
import { getOtherSide, ONLY_ON_SIDE_ACTIONS, type ComparisonSideKey } from './difference-selection.ts';
import { useDifferenceRows, type DifferenceRows } from './use-difference-rows.ts';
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

export interface LoadedDifferences {
  readonly jobId: string;
  /** The differences of every filter that has been chosen, so that a filter drops no selection. */
  readonly items: readonly TransferZnodeResult[];
  /** Says for each of these filters whether it has more differences than were loaded. */
  readonly isCut: Partial<Record<DifferenceFilter, boolean>>;
  readonly foldsAcls?: boolean;
}

async function loadFilter(known: LoadedDifferences, filter: DifferenceFilter, signal: AbortSignal) {
  const isPartOfAll = filter !== 'skipped' && known.isCut.all === false;
  if (filter in known.isCut || isPartOfAll) return known;

  const items = new Map(known.items.map((item) => [item.path, item]));
  let total = 1;
  for (let from = 0; from < Math.min(total, MAX_LOADED_DIFFERENCES) && !signal.aborted; from += PAGE_SIZE) {
    const page = await useJobsStore().items(known.jobId, DIFFERENCE_FILTERS[filter], from, PAGE_SIZE);
    for (const item of page.items) items.set(item.path, item);
    total = page.total;
  }

  const merged = [...items.values()];
  if (known.items.length > 0) merged.sort((a, b) => comparePathsNaturally(a.path, b.path));
  return { ...known, items: merged, isCut: { ...known.isCut, [filter]: total > MAX_LOADED_DIFFERENCES } };
}

/** Says how the rows differ from the job's counts, which are those of znodes. */
function countRows(all: readonly CompareRow[]) {
  const listRows = (action: TransferAction) => all.filter(({ item }) => item.action === action);
  const countExpected = (action: TransferAction) => listRows(action).filter(({ isExpected }) => isExpected).length;
  const expectedZnodes = { create: countExpected('create'), remove: countExpected('remove') };

  const znodes = listRows('change');
  const leaves = znodes.flatMap(listLeaves);
  const expected = leaves.filter(({ isExpected }) => isExpected).length;
  const acls = leaves.filter(({ isFoldedAcl }) => isFoldedAcl).length;
  return {
    expected: expected + expectedZnodes.create + expectedZnodes.remove,
    /** The znodes that only one side is expected to have. */
    expectedZnodes,
    acls,
    /** The number to add to the job's count of changed znodes. */
    extra: leaves.length - expected - acls - znodes.length,
    /** The znodes that differ only as expected, but whose ACL or children could not be compared. */
    uncompared: znodes.filter(({ isExpected, item }) => isExpected && item.hasUncomparedPart).length,
  };
}

/** Without a direction, a znode is checked as for a deletion, which implies no ancestor. */
function getWriteAction({ action }: TransferZnodeResult, target: ComparisonSideKey | null): string {
  if (action === 'change') return action;
  return target !== null && action === ONLY_ON_SIDE_ACTIONS[getOtherSide(target)] ? 'create' : 'remove';
}

/** A tick is consent to the versions that were shown, so a refresh clears it if they have changed. */
function clearChangedRows(list: DifferenceRows, next: readonly TransferZnodeResult[]): void {
  const versions = new Map(next.map((item) => [item.path, JSON.stringify(item.versions)]));
  const rows = [...list.selected.value.values()]
    .flat()
    .filter(({ path, item }) => versions.get(path) !== JSON.stringify(item.versions));
  list.check({ rows, isChecked: false, isOwn: false });
}

/** A whole value is a znode's row or one of its parts, depending on whether ACLs are compared. */
const toChoiceKey = ({ kind, id, path }: CompareRow): string => (kind === 'value' ? path : id);

/** Moves the ticks to the rows of a new listing. No tick comes to include an ACL that it did not. */
function carryTicks(list: DifferenceRows, ticked: readonly CompareRow[]): void {
  const earlier = new Map(ticked.map((row) => [toChoiceKey(row), row.differences]));
  const rows = [...list.writable.value.values()].flatMap(listLeaves).filter((row) => {
    const differences = earlier.get(toChoiceKey(row));
    const addsAcl = row.kind === 'znode' || row.kind === 'other' ? row.differences.includes('acl') : false;
    return differences !== undefined && (!addsAcl || differences.includes('acl'));
  });

  list.ticks.value = { ...list.ticks.value, ids: new Set(rows.map(({ id }) => id)) };
  list.check({ rows: [], isChecked: true, isOwn: false });
}

/** Runs a change of the rows, after which no more is ticked than before. */
function keepTicksDuring(list: DifferenceRows, change: () => void): void {
  const ticked = [...list.selected.value.values()].flat();
  change();
  if (ticked.length > 0) carryTicks(list, ticked);
}

/** Says for each action how many more znodes are presented than the job has listed. */
function countAddedItems(listed: readonly TransferZnodeResult[], presented: readonly TransferZnodeResult[]) {
  const added: Record<TransferAction, number> = { create: 0, change: 0, remove: 0, same: 0, leave: 0, fail: 0 };
  for (const { action } of presented) added[action]++;
  for (const { action } of listed) added[action]--;
  return added;
}

/**
 * @param finishedJobId The ID of the comparison, or null while it runs. The previous rows stay until new ones load.
 * @param resultKey Changes when other subtrees are compared, which clears the rows and the selection.
 * @param present Leaves out, changes or adds differences. The result must be in tree order.
 */
export function useDifferences(
  finishedJobId: () => string | null,
  resultKey: () => string,
  sides: () => readonly ComparisonSide[],
  present: (items: readonly TransferZnodeResult[]) => readonly TransferZnodeResult[] = (items) => items,
) {
  const jobs = useJobsStore();
  const formats = useCustomFormatsStore();
  const expected = useExpectedKeys();
  const loaded = shallowRef<LoadedDifferences | null>(null);
  const { failure, load, cancel } = useRequest();
  const filter = ref<DifferenceFilter>('all');
  /** The side that a copy writes to. */
  const target = ref<ComparisonSideKey | null>(null);

  const items = computed(() => present(loaded.value?.items ?? []));
  const list = useDifferenceRows({
    items: () => items.value,
    sides,
    expected: () => expected.matcher.value,
    foldsAcl: () => (loaded.value?.foldsAcls ? () => true : undefined),
    getAction: (item) => getWriteAction(item, target.value),
    isShown: (item) => DIFFERENCE_FILTERS[filter.value].some((each) => each === item.action),
  });
  const counts = computed(() => countRows(list.znodes.value));
  const added = computed(() => countAddedItems(loaded.value?.items ?? [], items.value));
  const isCut = computed(() => loaded.value?.isCut[filter.value] === true);

  async function read(jobId: string, signal: AbortSignal): Promise<void> {
    const job = jobs.byId.get(jobId);
    const isNew = loaded.value?.jobId !== jobId;
    let next: LoadedDifferences = !isNew && loaded.value ? loaded.value : { jobId, items: [], isCut: {} };
    // The changed znodes are needed with any filter, because their rows are counted.
    for (const each of ['all', 'change', filter.value] as const) next = await loadFilter(next, each, signal);
    // A row must not appear before it is known whether it is expected, and whether it has a custom format.
    const [foldsAcls] = await Promise.all([
      next.foldsAcls ?? shouldFoldAcls(sides(), next.items),
      isNew && job && expected.load(job, signal),
      formats.whenLoaded(),
    ]);
    if (signal.aborted) return;

    if (isNew) clearChangedRows(list, next.items);
    const ticked = isNew ? [...list.selected.value.values()].flat() : [];
    loaded.value = { ...next, foldsAcls };
    if (ticked.length > 0) carryTicks(list, ticked);
  }

  function chooseTarget(side: ComparisonSideKey): void {
    const rows = target.value === null ? [...list.selected.value.values()].flat() : [];
    const own = target.value === null ? list.ticks.value.own : new Set<string>();
    target.value = side;
    list.forgetMarked();
    list.ticks.value = { ids: new Set(rows.map(({ id }) => id)), own };
    // The first direction keeps the ticks, and adds the parents that they need.
    list.check({ rows, isChecked: true, isOwn: false });
  }

  watch(resultKey, () => {
    loaded.value = null;
    filter.value = 'all';
    target.value = null;
    list.showsAcls.value = false;
    list.clear();
  });
  watch(expected.keys, list.forgetMarked);
  watch([finishedJobId, filter], ([jobId]) => (jobId === null ? cancel() : load((signal) => read(jobId, signal))), {
    immediate: true,
  });

  const keepTicks = (change: () => void): void => keepTicksDuring(list, change);
  const isDeletion = (item: TransferZnodeResult): boolean =>
    target.value !== null && item.action === ONLY_ON_SIDE_ACTIONS[target.value];

  return { loaded, failure, filter, isCut, expected, counts, added, list, target, chooseTarget, isDeletion, keepTicks };
}
