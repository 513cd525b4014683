/**
 * The table of one znode's children. Names are listed immediately, and stats and value previews are loaded only for the
 * visible rows. A child watch keeps the list up to date.
 */

import { computed, onScopeDispose, shallowRef, watch, type ComputedRef, type Ref, type ShallowRef } from 'vue';
import type { Brief } from '../../contract/nodes.ts';
import type { Failure } from '../../contract/shapes.ts';
import { readVisible } from '../../../core/model/visible-text.ts';
import { joinPath, nodeName, parentPath } from '../../../core/model/zpath.ts';
import { NewestWork, type Steps } from '../base/steps.ts';
import { Matches } from '../base/tree/name-filter.ts';
import { findName, NATURAL } from '../base/tree/name-order.ts';
import { namesAmong, type Names } from '../base/tree/names.ts';
import { sortVector } from '../base/tree/sort-names.ts';
import { useAppStore } from './app.ts';
import { backend, failureOf, isCancelled } from './backend.ts';

export type { Brief } from '../../contract/nodes.ts';

export const SORTINGS = ['name', 'size', 'changed'] as const;
export type Sorting = (typeof SORTINGS)[number];
export interface Order {
  readonly by: Sorting;
  readonly descending: boolean;
}

/** The number of children whose details are requested in one call. */
const AT_ONCE = 50;
/** A busy znode changes in bursts, so it is listed again at most this often. The first change is not held back. */
const RELIST_AFTER_MS = 1_000;
const GATHER_MS = 40;
/**
 * The maximum number of children that can be sorted by size or modification time, because that requires reading every
 * child.
 */
export const SORTED_MAX = 500;

export interface ChildrenTable {
  /** The filtered and sorted names, or null until the children have been listed. */
  readonly names: ComputedRef<Names | null>;
  readonly order: ShallowRef<Order>;
  readonly filter: ShallowRef<string>;
  /** The total number of children. It is set even if there are too many to list automatically. */
  readonly count: ShallowRef<number>;
  readonly isWide: ShallowRef<boolean>;
  readonly failure: ShallowRef<Failure | null>;
  briefOf(name: string): Brief | undefined;
  /** Loads the details of the given children, unless they are cached. Call this whenever the visible rows change. */
  show(names: Names): void;
  /**
   * Lists the children again.
   *
   * @param all Whether to list them even if there are very many.
   */
  list(all?: boolean): Promise<void>;
}

/** Returns the names that match the filter. */
function* leftBy(filter: string, listed: Names): Steps<Names> {
  const query = readVisible(filter.trim());
  if (query === '') return listed;
  const indices = yield* new Matches(query).among(listed);
  return namesAmong(listed, indices.length, (at) => indices[at] as number);
}

/** @param found The names, already sorted by name. */
function arranged(found: Names, { by, descending }: Order, briefOf: ChildrenTable['briefOf']): Names {
  const figure = (name: string): number => {
    const stat = briefOf(name)?.stat;
    if (stat == null) return -1;
    return by === 'size' ? stat.dataLength : Number(stat.mtime);
  };
  const rising = by === 'name' ? found : [...found].sort((a, b) => figure(a) - figure(b));
  return descending ? namesAmong(rising, rising.length, (at) => rising.length - 1 - at) : rising;
}

/**
 * Provides the names that match the filter, computed in time slices. The value is null until the first result is ready.
 */
function useFiltered(listed: Readonly<Ref<Names | null>>, filter: Readonly<Ref<string>>): Readonly<Ref<Names | null>> {
  const found = shallowRef<Names | null>(null);
  const filtering = new NewestWork();
  watch([listed, filter], ([all, text]) => {
    if (all !== null) void filtering.run(leftBy(text, all), (left) => (found.value = left));
  });
  onScopeDispose(() => filtering.stop());
  return found;
}

/**
 * Calls `relist` when children are created or deleted. Changes are coalesced, and are deferred while the table is
 * hidden.
 */
function useChanges(
  connectionId: string,
  path: string,
  onScreen: Readonly<Ref<boolean>>,
  relist: () => void,
  reread: (name: string) => void,
): void {
  let stale = false;
  let relistedAtMs = -Infinity;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const soon = (): void => {
    if (!stale || !onScreen.value || timer !== undefined) return;
    timer = setTimeout(
      () => {
        timer = undefined;
        if (!onScreen.value) return;
        stale = false;
        relistedAtMs = performance.now();
        relist();
      },
      Math.max(GATHER_MS, relistedAtMs + RELIST_AFTER_MS - performance.now()),
    );
  };
  const stop = backend().on('tree.stale', (change) => {
    if (change.connectionId !== connectionId) return;
    if (parentPath(change.path) === path) reread(nodeName(change.path));
    if (change.path !== path || change.what !== 'children') return;
    stale = true;
    soon();
  });
  watch(onScreen, soon);
  onScopeDispose(() => {
    stop();
    clearTimeout(timer);
  });
}

/** Caches the stat and value preview of each child. An invalidated entry stays visible until it is loaded again. */
function createBriefCache(connectionId: string, path: string, onError: (thrown: unknown) => void) {
  const briefs = shallowRef<ReadonlyMap<string, Brief>>(new Map());
  const requested = new Set<string>();

  async function load(wanted: Names): Promise<void> {
    const fresh = [...wanted].filter((name) => !requested.has(name));
    for (const name of fresh) requested.add(name);
    for (let at = 0; at < fresh.length; at += AT_ONCE) {
      const some = fresh.slice(at, at + AT_ONCE);
      try {
        const found = await backend().call('node.briefs', {
          connectionId,
          paths: some.map((name) => joinPath(path, name)),
        });
        briefs.value = new Map([...briefs.value, ...some.map((name, index) => [name, found[index] as Brief] as const)]);
      } catch (thrown) {
        for (const name of some) requested.delete(name);
        if (!isCancelled(thrown)) onError(thrown);
        return;
      }
    }
  }

  return {
    load,
    get: (name: string): Brief | undefined => briefs.value.get(name),
    /** Reloads one child after a watch on it has fired. Both the tree and the child's own tab set such watches. */
    reload: (name: string): void => {
      if (requested.delete(name)) void load([name]);
    },
    invalidateAll: (): void => requested.clear(),
    /** Invalidates the entries of children that are no longer in the sorted list. */
    invalidateMissing: (sorted: Names): void => {
      for (const name of requested) if (findName(sorted, name, NATURAL) === -1) requested.delete(name);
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
  const listed = shallowRef<Names | null>(null);
  const order = shallowRef<Order>({ by: 'name', descending: false });
  const filter = shallowRef('');
  const count = shallowRef(0);
  const isWide = shallowRef(false);
  const failure = shallowRef<Failure | null>(null);
  const briefs = createBriefCache(connectionId, path, (thrown) => (failure.value = failureOf(thrown)));
  const sorting = new NewestWork();
  onScopeDispose(() => sorting.stop());
  const filtered = useFiltered(listed, filter);
  const briefOf = briefs.get;
  const names = computed(() => (filtered.value === null ? null : arranged(filtered.value, order.value, briefOf)));

  /**
   * @param reloadBriefs Whether to reload the cached details too. Otherwise only the details of new children are
   *   loaded.
   */
  async function read(all: boolean, anew: boolean): Promise<void> {
    try {
      const wideAbove = all ? null : app.settings.wideNodeChildren;
      const found = await backend().call('tree.children', {
        connectionId,
        path,
        wideAbove,
        watch: app.settings.liveRefresh,
      });
      count.value = found.count;
      isWide.value = found.kind === 'wide';
      if (found.count > SORTED_MAX && order.value.by !== 'name') order.value = { by: 'name', descending: false };
      failure.value = null;
      if (found.kind !== 'listed') return;
      if (anew) briefs.invalidateAll();
      await sorting.run(sortVector(found.names, NATURAL), (sorted) => {
        listed.value = sorted;
        briefs.invalidateMissing(sorted);
        // Sorting by size or time needs the details of every child. When sorting by name, the view requests only the
        // visible rows.
        if (order.value.by !== 'name') void briefs.load(sorted);
      });
    } catch (thrown) {
      if (!isCancelled(thrown)) failure.value = failureOf(thrown);
    }
  }

  useChanges(connectionId, path, isShown, () => void read(false, false), briefs.reload);
  // The children's own data and children are not watched, so reload their details when the table becomes visible again.
  watch(isShown, (shown) => {
    if (shown && listed.value !== null) void read(isWide.value, true);
  });
  const list = (all = false): Promise<void> => read(all, true);
  void list();
  return { names, order, filter, count, isWide, failure, list, briefOf, show: (shown) => void briefs.load(shown) };
}
