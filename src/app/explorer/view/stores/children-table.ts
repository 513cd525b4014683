/**
 * The table of one znode's children. Names are listed immediately, and stats and value previews are loaded only for the
 * visible rows.
 */

import { computed, onScopeDispose, shallowRef, watch, type ComputedRef, type Ref, type ShallowRef } from 'vue';
import { MAX_ROWS_PER_CALL, type NodeRowSummary } from '#app/znodes/contract/nodes.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { unescapeDisplayText } from '#core/model/display-escape.ts';
import type { Stat } from '#core/model/stat.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { LatestOnlyTaskRunner, type TimeSlicedTask } from '#app/shared/view/base/time-slicing.ts';
import { NameMatchCache } from '#app/shared/view/names/name-filter.ts';
import { findNameIndex, NATURAL_NAME_ORDER } from '#app/shared/view/names/name-order.ts';
import { createChildNamesView, type ChildNames } from '#app/shared/view/names/child-names.ts';
import { getStaleResultAtMs } from '#app/subscriptions/view/znode-subscription.ts';
import type { TableSortOrder } from '#app/shared/view/components/patterns/table-rows.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { subscribeToChildList } from '#app/tree/view/stores/child-list.ts';
import { subscribeToVisibleRows } from '#app/tree/view/stores/visible-rows.ts';
import { trackChangedRows } from '#app/tree/view/stores/changed-rows.ts';

export type { NodeRowSummary } from '#app/znodes/contract/nodes.ts';

/** The number by which each stat column sorts. A column that is missing here cannot be declared as sortable. */
const STAT_SORT_VALUES = {
  size: (stat: Stat) => stat.dataLength,
  changed: (stat: Stat) => Number(stat.mtime),
};
export type StatColumnKey = keyof typeof STAT_SORT_VALUES;

const isStatColumnKey = (key: string): key is StatColumnKey => Object.hasOwn(STAT_SORT_VALUES, key);

const ORDER_BY_NAME: TableSortOrder = { key: 'name', reversed: false };

/**
 * The maximum number of children that can be sorted by size or modification time, because that requires reading every
 * child.
 */
export const MAX_CHILDREN_FOR_SORT_BY_STAT = MAX_ROWS_PER_CALL;

export interface ChildrenTable {
  /** The filtered and sorted names, or null until the children have been listed. */
  readonly names: ComputedRef<ChildNames | null>;
  /** The key is `name` or a `StatColumnKey`. A stat column starts with the largest or newest child. */
  readonly order: ShallowRef<TableSortOrder>;
  readonly filter: ShallowRef<string>;
  /** The total number of children. It is set even if there are too many to list automatically. */
  readonly count: ComputedRef<number>;
  /** Whether there are too many children to list automatically, and the user has not asked for them. */
  readonly isWide: ComputedRef<boolean>;
  readonly isStale: ComputedRef<boolean>;
  readonly staleResultAtMs: ComputedRef<number | undefined>;
  /** The approximate size of the list. */
  readonly listBytes: ComputedRef<number>;
  readonly isDelayed: ComputedRef<boolean>;
  /** Whether the list has changed, and has too many children to be listed again automatically. */
  readonly isOutdated: ComputedRef<boolean>;
  /** The index of the row with the keyboard cursor, or -1. It stays on its child when the rows move. */
  readonly active: ShallowRef<number>;
  /** The number of rows added (negative: removed) above the viewport. The view scrolls by this amount. */
  readonly shift: ShallowRef<{ readonly rows: number }>;
  readonly failure: ComputedRef<Failure | null>;
  /** The indexes of the first and last visible rows. The view sets them. */
  readonly visibleRange: ShallowRef<readonly [number, number]>;
  summaryOf(name: string): NodeRowSummary | undefined;
  /** Reads the first `MAX_ROWS_PER_CALL` of these children once, whether or not they are visible. */
  readonly readSummaries: (names: readonly string[]) => Promise<ReadonlyMap<string, NodeRowSummary>>;
  hasJustChanged(path: string): boolean;
  /**
   * Reloads the list of children.
   *
   * @param all If true, the children are listed even if there are too many to list automatically.
   */
  list(all?: boolean): Promise<void>;
}

/** Returns the names that match the filter. */
function* filterNames(filter: string, listed: ChildNames | null): TimeSlicedTask<ChildNames | null> {
  const query = unescapeDisplayText(filter.trim());
  if (query === '' || listed === null) return listed;
  const indices = yield* new NameMatchCache(query).findMatches(listed);
  return createChildNamesView(listed, indices.length, (at) => indices[at] as number);
}

/**
 * Sorts the children by name, size or modification time.
 *
 * @param found The names, already sorted by name.
 */
function sortChildren(
  found: ChildNames,
  { key, reversed }: TableSortOrder,
  summaryOf: ChildrenTable['summaryOf'],
): ChildNames {
  if (!isStatColumnKey(key)) return reversed ? reverseNames(found) : found;

  const getSortValue = (name: string): number => {
    const stat = summaryOf(name)?.stat;
    return stat == null ? -1 : STAT_SORT_VALUES[key](stat);
  };
  const ascending = [...found].sort((a, b) => getSortValue(a) - getSortValue(b));
  return reversed ? ascending : reverseNames(ascending);
}

function reverseNames(names: ChildNames): ChildNames {
  return createChildNamesView(names, names.length, (at) => names.length - 1 - at);
}

/**
 * Provides the names that match the filter, computed in time slices. The value is null until the first result is ready.
 */
function useFiltered(
  listed: Readonly<Ref<ChildNames | null>>,
  filter: Readonly<Ref<string>>,
): Readonly<Ref<ChildNames | null>> {
  const found = shallowRef<ChildNames | null>(null);
  const filtering = new LatestOnlyTaskRunner();
  watch([listed, filter], ([all, text]) => {
    void filtering.run(filterNames(text, all), (matches) => (found.value = matches));
  });
  onScopeDispose(() => filtering.stop());
  return found;
}

/** Keeps the cursor and the viewport on their children when other clients add, remove or reorder rows. */
function useRowAnchors({
  names,
  order,
  filter,
  visibleRange,
}: Pick<ChildrenTable, 'names' | 'order' | 'filter' | 'visibleRange'>): Pick<ChildrenTable, 'active' | 'shift'> {
  const active = shallowRef(-1);
  const shift = shallowRef({ rows: 0 });
  let applied = { order: order.value, filter: filter.value };
  watch(names, (now, before) => {
    const { key, reversed: descending } = order.value;
    const findNewIndex = (index: number): number => {
      const name = index < 0 ? undefined : before?.at(index);
      if (name === undefined || now === null) return -1;
      return key === 'name' ? findNameIndex(now, name, { ...NATURAL_NAME_ORDER, descending }) : [...now].indexOf(name);
    };
    active.value = findNewIndex(active.value);
    const isUserChange = applied.order !== order.value || applied.filter !== filter.value;
    applied = { order: order.value, filter: filter.value };
    const [first, last] = visibleRange.value;
    if (isUserChange || first === 0) return;
    // The median ignores a single row that has moved elsewhere because of its new size or time.
    const moves = Array.from({ length: last + 1 - first }, (_, offset) => first + offset)
      .flatMap((index) => (findNewIndex(index) === -1 ? [] : [findNewIndex(index) - index]))
      .sort((a, b) => a - b);
    const rows = moves[moves.length >> 1] ?? 0;
    if (rows !== 0) shift.value = { rows };
  });
  return { active, shift };
}

/** Returns the names from index `first` to index `last`, inclusive, without decoding the other names. */
export function getNamesInRange(names: ChildNames, first: number, last: number): string[] {
  const from = Math.max(0, first);
  return Array.from({ length: Math.min(last + 1, names.length) - from }, (_, at) => names.at(from + at) as string);
}

async function readSummaries(connectionId: string, path: string, names: readonly string[]) {
  const paths = names.slice(0, MAX_ROWS_PER_CALL).map((name) => joinPath(path, name));
  const summaries = await getBackend().call('node.summaries', { connectionId, paths });
  return new Map(summaries.map((summary, at) => [names[at] as string, summary]));
}

/**
 * Creates the children table of a znode. Call this in a component's setup. The table stops when the component is
 * unmounted.
 *
 * @param isShown Whether the table is visible.
 */
export function useChildrenTable(connectionId: string, path: string, isShown: () => boolean): ChildrenTable {
  const order = shallowRef(ORDER_BY_NAME);
  const filter = shallowRef('');
  const visibleRange = shallowRef<readonly [number, number]>([0, -1]);
  const workbench = useWorkbenchStore();
  const { subscription, refresh } = subscribeToChildList({
    connectionId,
    path,
    isShown,
    isShownAutomatically: () => workbench.isRestoredTab(connectionId, path),
    getOrder: () => NATURAL_NAME_ORDER,
    onValue({ count }) {
      if (count > MAX_CHILDREN_FOR_SORT_BY_STAT && order.value.key !== 'name') order.value = ORDER_BY_NAME;
    },
  });
  const children = subscription.value;
  const filtered = useFiltered(
    computed(() => children.value?.listed?.names ?? null),
    filter,
  );
  const summaryOf: ChildrenTable['summaryOf'] = (name) => rows.value.value?.get(joinPath(path, name));
  const names = computed(() => (filtered.value === null ? null : sortChildren(filtered.value, order.value, summaryOf)));
  const listRowPaths = (): string[] => {
    // Sorting by size or time needs the details of every child.
    const needed =
      order.value.key === 'name' ? getNamesInRange(names.value ?? [], ...visibleRange.value) : (filtered.value ?? []);
    return Array.from(needed, (name) => joinPath(path, name));
  };
  const rows = subscribeToVisibleRows('node.summaries', connectionId, isShown, listRowPaths, () => [subscription]);

  return {
    names,
    order,
    filter,
    visibleRange,
    summaryOf,
    readSummaries: (wanted) => readSummaries(connectionId, path, wanted),
    hasJustChanged: trackChangedRows(rows.value, () => children.value),
    ...useRowAnchors({ names, order, filter, visibleRange }),
    listBytes: computed(() => children.value?.bytes ?? 0),
    staleResultAtMs: computed(() =>
      children.value?.isOutdated === true ? children.value.listed?.atMs : getStaleResultAtMs([subscription, rows]),
    ),
    isDelayed: rows.isDelayed,
    isOutdated: computed(() => children.value?.isOutdated === true),
    count: computed(() => children.value?.count ?? 0),
    isWide: computed(() => children.value?.listed === null),
    isStale: computed(
      () => children.value?.isOutdated === true || [subscription, rows].some(({ status }) => status.value === 'stale'),
    ),
    failure: computed(() => subscription.failure.value ?? rows.failure.value),
    list: async (all) => void (await Promise.all([refresh(all), rows.refresh()])),
  };
}
