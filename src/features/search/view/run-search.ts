/** Runs a search. The store loads at every start, so this code and the value decoders that it needs are separate. */

import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { findNearMiss } from '#core/filter/near-misses/find-near-miss.ts';
import { describeNearMiss } from '#core/filter/near-misses/near-miss.ts';
import { createFilterPreview } from '#core/filter/preview.ts';
import { listWrittenConditions } from '#core/filter/written-filter.ts';
import { usePathListsStore } from '#app/tree/view/stores/path-lists.ts';
import { useSearchStore, type SearchViewState } from './store.ts';

const MAX_RECENT_SEARCHES = 8;

/** Returns the recent searches with `filter` first. */
function addRecentSearch(searches: readonly string[], filter: string): string[] {
  return [filter, ...searches.filter((other) => other !== filter)].slice(0, MAX_RECENT_SEARCHES);
}

/** Scans a subtree, and appends the hits to the view's state as they arrive. */
async function collectHits(connectionId: string, search: SearchViewState, root: string, filter: string): Promise<void> {
  const zoneMinutes = -new Date().getTimezoneOffset();
  const clock = { nowMs: Date.now(), zoneMinutes };

  const miss = findNearMiss(filter, root, clock);
  search.nearMiss = miss && describeNearMiss(miss);
  search.filterPreview = createFilterPreview(filter, clock);

  const lists = usePathListsStore();
  const visitsAll = listWrittenConditions(filter).every(({ node }) => node.on !== 'below' || node.path === root);
  const options = { filter, zoneMinutes, withPreview: true };
  const result = await search.walk.run(
    root,
    (params, signal) => {
      const run = (withPaths: boolean) =>
        getBackend().call('search.run', { ...params, ...options, withPaths }, { signal });
      return visitsAll ? lists.record(connectionId, root, run) : run(false);
    },
    (hits) => {
      search.hits = search.hits.concat(hits);
    },
  );

  if (result?.filterPreview !== undefined) search.filterPreview = result.filterPreview;
  if (result?.paths === undefined) lists.of(connectionId)?.index.add(search.hits.map(({ path }) => path));
}

/**
 * Runs a search with the filter that the user has typed.
 *
 * @param root The path of the subtree to search, as given in the filter.
 */
export async function runSearch(connectionId: string, root: string): Promise<void> {
  const { search } = useSearchStore().of(connectionId);
  const filter = search.typed.trim();
  Object.assign(search, { ran: filter, hits: [] });
  const workspace = useWorkbenchStore().getWorkspace(connectionId);
  if (workspace !== undefined) workspace.searches = addRecentSearch(workspace.searches, filter);
  await collectHits(connectionId, search, root, filter);
}
