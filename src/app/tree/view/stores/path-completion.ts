/**
 * Provides child names for path completion. Names come from the tree if it has already listed them. Otherwise they are
 * fetched and cached for a few seconds. A znode with very many children is not listed.
 */

import { defineStore } from 'pinia';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { defineExtensionPoint } from '#app/shared/view/base/extension-point.ts';
import { runTimeSlicedTask } from '#app/shared/view/base/time-slicing.ts';
import { NATURAL_NAME_ORDER } from '#app/shared/view/names/name-order.ts';
import type { ChildNames } from '#app/shared/view/names/child-names.ts';
import { sortJuteNameVector } from '#app/shared/view/names/sort-names.ts';
import { getBackend, toUiFailure } from '#app/shared/view/stores/backend.ts';
import { fuzzyMatchPaths } from '../path-field/fuzzy-paths.ts';
import { coversTree, usePathListsStore } from './path-lists.ts';
import { useTreeStore } from './tree.ts';
import { useBookmarksStore } from '#app/workbench/view/stores/bookmarks.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

const CACHE_TTL_MS = 10_000;
const MAX_CACHE_ENTRIES = 50;
/**
 * The maximum number of tree paths that are searched for suggestions. Matching more would take longer than the time
 * between two keystrokes.
 */
const MAX_KNOWN_PATHS = 120_000;

export type ChildNamesResult =
  | { readonly kind: 'names'; readonly names: ChildNames }
  | { readonly kind: 'wide'; readonly count: number }
  | { readonly kind: 'failed'; readonly failure: Failure };

export interface KnownPathMatches {
  readonly paths: readonly string[];
  /** The number of further paths that contain the query's fragments. */
  readonly more: number;
}

/**
 * Provides extra paths to suggest, after the favourites and recent znodes. A provider must not send requests to the
 * server.
 */
export const pathSuggestionProviders = defineExtensionPoint<(connectionId: string) => readonly string[]>();

export const usePathCompletionStore = defineStore('paths', () => {
  const tree = useTreeStore();
  const cache = new Map<string, { readonly atMs: number; readonly found: ChildNamesResult }>();

  async function fetchNames(connectionId: string, path: string, signal: AbortSignal): Promise<ChildNamesResult> {
    try {
      const reply = await getBackend().call(
        'tree.children',
        { connectionId, path, wideAbove: WIDE_PARENT_CHILDREN, optionalFor: 'completion' },
        { signal },
      );
      if (reply.kind === 'wide') return { kind: 'wide', count: reply.count };
      return { kind: 'names', names: await runTimeSlicedTask(sortJuteNameVector(reply.names, NATURAL_NAME_ORDER)) };
    } catch (error) {
      return { kind: 'failed', failure: toUiFailure(error) };
    }
  }

  /** Returns the names of a znode's children. Never throws: a cancelled call gives a failure of kind `cancelled`. */
  async function getChildNames(connectionId: string, path: string, signal: AbortSignal): Promise<ChildNamesResult> {
    const listed = tree.of(connectionId).getChildList(path)?.listed;
    if (listed) return { kind: 'names', names: listed.names };
    const key = `${connectionId}\n${path}`;
    const known = cache.get(key);
    if (known !== undefined && performance.now() - known.atMs < CACHE_TTL_MS) return known.found;
    const found = await fetchNames(connectionId, path, signal);
    if (found.kind === 'failed') return found;
    cache.delete(key);
    cache.set(key, { atMs: performance.now(), found });
    if (cache.size > MAX_CACHE_ENTRIES) cache.delete(cache.keys().next().value as string);
    return found;
  }

  /**
   * Yields the paths that are known without asking the server. Favourites, recent znodes and search results come first.
   * The child lists loaded in the tree follow, shortest list first.
   *
   * @param isInList Whether the list of paths has the search results and the tree, in a more recent state.
   */
  function* listKnownPaths(connectionId: string, isInList: boolean): Generator<string> {
    yield* useBookmarksStore().of(connectionId).favourites;
    yield* useWorkbenchStore().getWorkspace(connectionId)?.recent ?? [];
    if (isInList) return;
    for (const listPaths of pathSuggestionProviders.items) yield* listPaths(connectionId);
    let remaining = MAX_KNOWN_PATHS;
    for (const { path, names } of [...tree.of(connectionId).model.listings()]
      .filter(({ parent }) => parent !== null)
      .sort((a, b) => a.names.length - b.names.length)) {
      for (const name of names) {
        if (remaining-- === 0) return;
        yield joinPath(path, name);
      }
    }
  }

  /** Returns the known paths that match a fuzzy query best. It sends no request. */
  function findKnownPaths(
    connectionId: string,
    query: string,
    limit: number,
    { skipsAutomaticList = false } = {},
  ): KnownPathMatches {
    const stored = usePathListsStore().of(connectionId);
    const list = skipsAutomaticList && stored?.isAutomatic === true ? undefined : stored;
    const containing = new Set<string>();
    let containingInList = 0;

    const known = listKnownPaths(connectionId, coversTree(list) && list?.index.isTruncated === false);
    const candidates = [
      ...fuzzyMatchPaths(known, query, limit, (path) => containing.add(path)),
      ...(list?.index.match(query, limit, () => containingInList++) ?? []),
    ];

    const outsideList = list?.index.listMissing([...containing]).length ?? containing.size;
    return {
      paths: fuzzyMatchPaths(candidates, query, limit),
      more: Math.max(0, containingInList + outsideList - limit),
    };
  }

  return { getChildNames, findKnownPaths };
});
