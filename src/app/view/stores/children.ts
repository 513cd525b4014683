/**
 * The children of one node as a table: names at once, what they hold for the rows on screen. Kept current by the watch
 * that the listing leaves.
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

/** As many are asked about in one call. */
const AT_ONCE = 50;
/** Changes of a busy node come in storms: it is listed again this often at most, and the first time at once. */
const RELIST_AFTER_MS = 1_000;
const GATHER_MS = 40;
/** So many can be sorted by what only the nodes themselves tell: each is read for it. */
export const SORTED_MAX = 500;

export interface ChildrenTable {
  /** Names in order; null until they are listed. */
  readonly names: ComputedRef<Names | null>;
  readonly order: ShallowRef<Order>;
  readonly filter: ShallowRef<string>;
  /** How many there are in all, also when they are too many to be listed unasked. */
  readonly count: ShallowRef<number>;
  readonly isWide: ShallowRef<boolean>;
  readonly failure: ShallowRef<Failure | null>;
  briefOf(name: string): Brief | undefined;
  /** Asks what these hold, unless that is known: those on screen, whenever they are others. */
  show(names: Names): void;
  /** @param all also when there are very many */
  list(all?: boolean): Promise<void>;
}

/** Those that a filter leaves. */
function* leftBy(filter: string, listed: Names): Steps<Names> {
  const query = readVisible(filter.trim());
  if (query === '') return listed;
  const indices = yield* new Matches(query).among(listed);
  return namesAmong(listed, indices.length, (at) => indices[at] as number);
}

/** @param found in the order of their names */
function arranged(found: Names, { by, descending }: Order, briefOf: ChildrenTable['briefOf']): Names {
  const figure = (name: string): number => {
    const stat = briefOf(name)?.stat;
    if (stat == null) return -1;
    return by === 'size' ? stat.dataLength : Number(stat.mtime);
  };
  const rising = by === 'name' ? found : [...found].sort((a, b) => figure(a) - figure(b));
  return descending ? namesAmong(rising, rising.length, (at) => rising.length - 1 - at) : rising;
}

/** The names that the filter leaves, found between frames; null until there are some. */
function useFiltered(listed: Readonly<Ref<Names | null>>, filter: Readonly<Ref<string>>): Readonly<Ref<Names | null>> {
  const found = shallowRef<Names | null>(null);
  const filtering = new NewestWork();
  watch([listed, filter], ([all, text]) => {
    if (all !== null) void filtering.run(leftBy(text, all), (left) => (found.value = left));
  });
  onScopeDispose(() => filtering.stop());
  return found;
}

/** Has children listed again that came or went: once for many changes, and not while nobody looks. */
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
    /** Called when a watch on a child fires. The tree sets such a watch, and so does the child's own tab. */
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

/** To be called in the setup of a component, with which it ends. @param isShown whether that is on screen */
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

  /** @param anew what is known of them is read again, too; else only what has come since */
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
        // In an order of their own all are needed; else those on screen are asked for by whoever shows them.
        if (order.value.by !== 'name') void briefs.load(sorted);
      });
    } catch (thrown) {
      if (!isCancelled(thrown)) failure.value = failureOf(thrown);
    }
  }

  useChanges(connectionId, path, isShown, () => void read(false, false), briefs.reload);
  // Nobody watches what a child has below it: whoever comes back sees it as it is.
  watch(isShown, (shown) => {
    if (shown && listed.value !== null) void read(isWide.value, true);
  });
  const list = (all = false): Promise<void> => read(all, true);
  void list();
  return { names, order, filter, count, isWide, failure, list, briefOf, show: (shown) => void briefs.load(shown) };
}
