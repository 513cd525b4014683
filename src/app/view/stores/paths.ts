/**
 * Provides child names for path completion. Names come from the tree if it has already listed them. Otherwise they are
 * fetched and cached for a few seconds. A znode with very many children is not listed.
 */

import { defineStore } from 'pinia';
import type { Failure } from '../../contract/shapes.ts';
import { joinPath } from '../../../core/model/zpath.ts';
import { defineExtensionPoint } from '../base/extension-point.ts';
import { betweenFrames } from '../base/steps.ts';
import { NATURAL } from '../base/tree/name-order.ts';
import type { Names } from '../base/tree/names.ts';
import { sortVector } from '../base/tree/sort-names.ts';
import { backend, failureOf } from './backend.ts';
import { useTreeStore } from './tree.ts';
import { useWorkbenchStore } from './workbench.ts';

const KEPT_MS = 10_000;
const KEPT_MAX = 50;
/** Matching more paths than this would take longer than the time between two keystrokes. */
const KNOWN_MAX = 120_000;
/** A znode with more children than this gets no suggestions, because they would not be useful. */
const WIDE_ABOVE = 20_000;

export type PathNames =
  | { readonly kind: 'names'; readonly names: Names }
  | { readonly kind: 'wide'; readonly count: number }
  | { readonly kind: 'failed'; readonly failure: Failure };

/** More paths to suggest, after favourites and recent nodes. A source must not ask the server. */
export const knownPathSources = defineExtensionPoint<(connectionId: string) => readonly string[]>();

export const usePathsStore = defineStore('paths', () => {
  const tree = useTreeStore();
  const kept = new Map<string, { readonly atMs: number; readonly found: PathNames }>();

  async function fetchNames(connectionId: string, path: string, signal: AbortSignal): Promise<PathNames> {
    try {
      const answer = await backend().call(
        'tree.children',
        { connectionId, path, wideAbove: WIDE_ABOVE, watch: false },
        { signal },
      );
      if (answer.kind === 'wide') return { kind: 'wide', count: answer.count };
      return { kind: 'names', names: await betweenFrames(sortVector(answer.names, NATURAL)) };
    } catch (thrown) {
      return { kind: 'failed', failure: failureOf(thrown) };
    }
  }

  /** Returns the names of a znode's children. Never throws: a cancelled call gives a failure of kind `cancelled`. */
  async function namesOf(connectionId: string, path: string, signal: AbortSignal): Promise<PathNames> {
    const { model } = tree.of(connectionId);
    const place = model.locate(path);
    const listing = place === null ? undefined : model.listingOf(place);
    if (listing !== undefined && listing.names.length > 0) return { kind: 'names', names: listing.names };
    const key = `${connectionId}\n${path}`;
    const known = kept.get(key);
    if (known !== undefined && performance.now() - known.atMs < KEPT_MS) return known.found;
    const found = await fetchNames(connectionId, path, signal);
    if (found.kind === 'failed') return found;
    kept.delete(key);
    kept.set(key, { atMs: performance.now(), found });
    if (kept.size > KEPT_MAX) kept.delete(kept.keys().next().value as string);
    return found;
  }

  /**
   * Yields the paths that are known without a request: favourites, recent znodes, search hits, and then the tree's
   * listings, smallest first.
   */
  function* known(connectionId: string): Generator<string> {
    const desk = useWorkbenchStore().desk(connectionId);
    yield* [
      ...(desk?.favourites ?? []),
      ...(desk?.recent ?? []),
      ...knownPathSources.items.flatMap((listPaths) => listPaths(connectionId)),
    ];
    let room = KNOWN_MAX;
    for (const { path, names } of [...tree.of(connectionId).model.listings()]
      .filter(({ parent }) => parent !== null)
      .sort((a, b) => a.names.length - b.names.length)) {
      for (const name of names) {
        if (room-- === 0) return;
        yield joinPath(path, name);
      }
    }
  }

  return { namesOf, known };
});
