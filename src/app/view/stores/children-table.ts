/**
 * The table of one znode's children. Names are listed immediately, and stats and value previews are loaded only for the
 * visible rows. A child watch keeps the list up to date.
 */

import { computed, onScopeDispose, shallowRef, watch, type ComputedRef, type Ref, type ShallowRef } from 'vue';
import type { NodeRowSummary } from '../../contract/nodes.ts';
import type { Failure } from '../../contract/shapes.ts';
import { unescapeDisplayText } from '../../../core/model/display-escape.ts';
import { joinPath, getZnodeName, getParentPath } from '../../../core/model/znode-path.ts';
import { LatestOnlyTaskRunner, type TimeSlicedTask } from '../base/time-slicing.ts';
import { NameMatchCache } from '../base/tree/name-filter.ts';
import { findNameIndex, NATURAL_NAME_ORDER } from '../base/tree/name-order.ts';
import { createChildNamesView, type ChildNames } from '../base/tree/child-names.ts';
import { sortJuteNameVector } from '../base/tree/sort-names.ts';
import { useAppStore } from './app.ts';
import { getBackend, toUiFailure, isCallCancelledError } from './backend.ts';

export type { NodeRowSummary } from '../../contract/nodes.ts';

export const CHILDREN_SORT_KEYS = ['name', 'size', 'changed'] as const;
export type ChildrenSortKey = (typeof CHILDREN_SORT_KEYS)[number];
export interface ChildrenSortOrder {
  readonly by: ChildrenSortKey;
  readonly descending: boolean;
}

/** The number of children whose details are requested in one call. */
const BATCH_SIZE = 50;
/**
 * The minimum time between two requests for the child list. It limits the requests when children change many times in a
 * row. The first change is shown without this wait.
 */
const MIN_RELIST_INTERVAL_MS = 1_000;
const DEBOUNCE_MS = 40;
/**
 * The maximum number of children that can be sorted by size or modification time, because that requires reading every
 * child.
 */
export const MAX_CHILDREN_FOR_SORT_BY_STAT = 500;

export interface ChildrenTable {
  /** The filtered and sorted names, or null until the children have been listed. */
  readonly names: ComputedRef<ChildNames | null>;
  readonly order: ShallowRef<ChildrenSortOrder>;
  readonly filter: ShallowRef<string>;
  /** The total number of children. It is set even if there are too many to list automatically. */
  readonly count: ShallowRef<number>;
  readonly isWide: ShallowRef<boolean>;
  readonly failure: ShallowRef<Failure | null>;
  summaryOf(name: string): NodeRowSummary | undefined;
  /** Loads the details of the given children, unless they are cached. Call this whenever the visible rows change. */
  loadSummaries(names: ChildNames): void;
  /**
   * Reloads the list of children.
   *
   * @param all If true, the children are listed even if there are too many to list automatically.
   */
  list(all?: boolean): Promise<void>;
}

/** Returns the names that match the filter. */
function* filterNames(filter: string, listed: ChildNames): TimeSlicedTask<ChildNames> {
  const query = unescapeDisplayText(filter.trim());
  if (query === '') return listed;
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
  { by, descending }: ChildrenSortOrder,
  summaryOf: ChildrenTable['summaryOf'],
): ChildNames {
  const getSortValue = (name: string): number => {
    const stat = summaryOf(name)?.stat;
    if (stat == null) return -1;
    return by === 'size' ? stat.dataLength : Number(stat.mtime);
  };
  const ascending = by === 'name' ? found : [...found].sort((a, b) => getSortValue(a) - getSortValue(b));
  return descending ? createChildNamesView(ascending, ascending.length, (at) => ascending.length - 1 - at) : ascending;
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
    if (all !== null) void filtering.run(filterNames(text, all), (matches) => (found.value = matches));
  });
  onScopeDispose(() => filtering.stop());
  return found;
}

/**
 * Calls `relist` when children are created or deleted. Changes are coalesced, and are deferred while the table is
 * hidden.
 */
function useChildrenChanges(
  connectionId: string,
  path: string,
  onScreen: Readonly<Ref<boolean>>,
  relist: () => void,
  reread: (name: string) => void,
): void {
  let stale = false;
  let relistedAtMs = -Infinity;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const scheduleRelist = (): void => {
    if (!stale || !onScreen.value || timer !== undefined) return;
    timer = setTimeout(
      () => {
        timer = undefined;
        if (!onScreen.value) return;
        stale = false;
        relistedAtMs = performance.now();
        relist();
      },
      Math.max(DEBOUNCE_MS, relistedAtMs + MIN_RELIST_INTERVAL_MS - performance.now()),
    );
  };
  const stop = getBackend().on('tree.stale', (change) => {
    if (change.connectionId !== connectionId) return;
    if (getParentPath(change.path) === path) reread(getZnodeName(change.path));
    if (change.path !== path || change.what !== 'children') return;
    stale = true;
    scheduleRelist();
  });
  watch(onScreen, scheduleRelist);
  onScopeDispose(() => {
    stop();
    clearTimeout(timer);
  });
}

/** Caches the stat and value preview of each child. An invalidated entry stays visible until it is loaded again. */
function createSummaryCache(connectionId: string, path: string, onError: (error: unknown) => void) {
  const summaries = shallowRef<ReadonlyMap<string, NodeRowSummary>>(new Map());
  const requested = new Set<string>();

  async function load(wanted: ChildNames): Promise<void> {
    const missing = [...wanted].filter((name) => !requested.has(name));
    for (const name of missing) requested.add(name);
    for (let at = 0; at < missing.length; at += BATCH_SIZE) {
      const batch = missing.slice(at, at + BATCH_SIZE);
      try {
        const found = await getBackend().call('node.summaries', {
          connectionId,
          paths: batch.map((name) => joinPath(path, name)),
        });
        summaries.value = new Map([
          ...summaries.value,
          ...batch.map((name, index) => [name, found[index] as NodeRowSummary] as const),
        ]);
      } catch (error) {
        for (const name of batch) requested.delete(name);
        if (!isCallCancelledError(error)) onError(error);
        return;
      }
    }
  }

  return {
    load,
    get: (name: string): NodeRowSummary | undefined => summaries.value.get(name),
    /**
     * Reloads the stat and value preview of one child after a watch on it has fired. This table sets no such watch, but
     * the tree and the child's own tab do.
     */
    reload: (name: string): void => {
      if (requested.delete(name)) void load([name]);
    },
    invalidateAll: (): void => requested.clear(),
    /**
     * Marks the cached details of a child as outdated if the child is not in `sorted`, the current list of children.
     */
    invalidateMissing: (sorted: ChildNames): void => {
      for (const name of requested) if (findNameIndex(sorted, name, NATURAL_NAME_ORDER) === -1) requested.delete(name);
    },
  };
}

/**
 * Creates the children table of a znode. Call this in a component's setup. The table stops when the component is
 * unmounted.
 *
 * @param isShown Whether the table is visible.
 */
export function useChildrenTable(connectionId: string, path: string, isShown: Readonly<Ref<boolean>>): ChildrenTable {
  const app = useAppStore();
  const listed = shallowRef<ChildNames | null>(null);
  const order = shallowRef<ChildrenSortOrder>({ by: 'name', descending: false });
  const filter = shallowRef('');
  const count = shallowRef(0);
  const isWide = shallowRef(false);
  const failure = shallowRef<Failure | null>(null);
  const summaries = createSummaryCache(connectionId, path, (error) => (failure.value = toUiFailure(error)));
  const sorting = new LatestOnlyTaskRunner();
  onScopeDispose(() => sorting.stop());
  const filtered = useFiltered(listed, filter);
  const summaryOf = summaries.get;
  const names = computed(() => (filtered.value === null ? null : sortChildren(filtered.value, order.value, summaryOf)));

  /**
   * Lists the children and sorts them.
   *
   * @param reloadSummaries Whether to reload the cached details too. Otherwise only the details of new children are
   *   loaded.
   */
  async function read(all: boolean, reloadSummaries: boolean): Promise<void> {
    try {
      const wideAbove = all ? null : app.settings.wideNodeChildren;
      const found = await getBackend().call('tree.children', {
        connectionId,
        path,
        wideAbove,
        watch: app.settings.liveRefresh,
      });
      count.value = found.count;
      isWide.value = found.kind === 'wide';
      if (found.count > MAX_CHILDREN_FOR_SORT_BY_STAT && order.value.by !== 'name')
        order.value = { by: 'name', descending: false };
      failure.value = null;
      if (found.kind !== 'listed') return;
      if (reloadSummaries) summaries.invalidateAll();
      await sorting.run(sortJuteNameVector(found.names, NATURAL_NAME_ORDER), (sorted) => {
        listed.value = sorted;
        summaries.invalidateMissing(sorted);
        // Sorting by size or time needs the details of every child. When sorting by name, the view requests only the
        // visible rows.
        if (order.value.by !== 'name') void summaries.load(sorted);
      });
    } catch (error) {
      if (!isCallCancelledError(error)) failure.value = toUiFailure(error);
    }
  }

  useChildrenChanges(connectionId, path, isShown, () => void read(false, false), summaries.reload);
  // No watch reports changes to a child's data or child count, so reload these details when the table becomes visible
  // again.
  watch(isShown, (shown) => {
    if (shown && listed.value !== null) void read(false, true);
  });
  const list = (all = false): Promise<void> => read(all, true);
  void list();
  return {
    names,
    order,
    filter,
    count,
    isWide,
    failure,
    list,
    summaryOf,
    loadSummaries: (shown) => void summaries.load(shown),
  };
}
