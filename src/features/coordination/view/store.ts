/**
 * Holds the recipes, such as locks and service registrations, that were detected for each connection. While the Locks
 * or Services view is visible, it follows the usual recipe paths and any paths that the user's searches have found. If a
 * search finds too many paths, its result is frozen until the user clears the search.
 */

import { defineStore } from 'pinia';
import { effectScope, onScopeDispose, shallowReactive } from 'vue';
import type { RecipeReport } from '../contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { estimateListBytes, MAX_AUTOMATIC_RESULT_BYTES } from '#core/model/read-cost.ts';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { usePerConnectionRequest, usePerConnectionState } from '#app/connections/view/stores/connection-state.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { ZnodeSubscription } from '#app/subscriptions/view/znode-subscription.ts';
import { subscribeToRecipes } from './recipe-subscriptions.ts';

export type { DetectedRecipe, RecipeReport, RecipeParticipantDetails } from '../contract.ts';
export type { Finding } from '#app/shared/contract/finding.ts';

export interface RecipeDetectionState {
  /** The latest report, or null before the first read. */
  readonly report: RecipeReport | null;
  readonly failure: Failure | null;
  /** The failure of the last search. It is separate, so that a live update does not erase it. */
  readonly searchFailure: Failure | null;
  /**
   * The path below which the user searched, if that search result is shown. Null if the view shows the result of
   * following the usual recipe paths instead.
   */
  readonly searched: string | null;
  /** The paths that earlier searches found. They are followed together with the well-known paths. */
  readonly also: string[];
  /** The progress of the running search, or null if none is running. */
  readonly search: { readonly path: string; readonly nodes: number; readonly found: number } | null;
}

const EMPTY_STATE: RecipeDetectionState = {
  report: null,
  failure: null,
  searchFailure: null,
  searched: null,
  also: [],
  search: null,
};
const MAX_EXTRA_PATHS = 50;

export const useCoordinationStore = defineStore('coordination', () => {
  const connections = useConnectionsStore();
  const { of, put: update } = usePerConnectionState(EMPTY_STATE, (connectionId) => {
    stopSearch(connectionId);
    subscriptions.get(connectionId)?.stop();
    subscriptions.delete(connectionId);
  });
  const subscriptions = new Map<string, ZnodeSubscription<RecipeReport>>();
  const views = shallowReactive(new Set<{ readonly connectionId: string; readonly isShown: () => boolean }>());

  function getSubscription(connectionId: string): ZnodeSubscription<RecipeReport> {
    const isFollowing = (): boolean => of(connectionId).searched === null;
    const subscribe = () =>
      subscribeToRecipes(
        {
          connectionId,
          isShown: () =>
            isFollowing() && [...views].some((view) => view.connectionId === connectionId && view.isShown()),
          onValue: (report) => isFollowing() && update(connectionId, { report, failure: null }),
          onFailure: (failure) => update(connectionId, { failure }),
        },
        () => of(connectionId).also,
      );
    // Locks and Services share the subscription, so it must outlive the view that first uses it.
    const subscription =
      subscriptions.get(connectionId) ?? (effectScope(true).run(subscribe) as ZnodeSubscription<RecipeReport>);
    subscriptions.set(connectionId, subscription);
    return subscription;
  }

  /** Follows the server while `isShown` returns true, until the current effect scope ends. */
  function use(connectionId: string, isShown: () => boolean): ZnodeSubscription<RecipeReport> {
    const view = { connectionId, isShown };
    views.add(view);
    onScopeDispose(() => views.delete(view));
    return getSubscription(connectionId);
  }

  async function refresh(connectionId: string): Promise<void> {
    if (connections.liveSessions.has(connectionId) && of(connectionId).searched === null)
      await getSubscription(connectionId).refresh();
  }

  /**
   * Returns the number of znodes that a search would visit, or null if the server cannot count them.
   *
   * @throws ApiError
   */
  const countNodes = async (connectionId: string, path: string): Promise<number | null> =>
    (await getBackend().call('tree.countNodes', { connectionId, path })).nodes;

  const { search, stopSearch } = createSubtreeSearches(of, update, refresh);

  /** Discards the search result and follows the well-known paths again. */
  function clearSearch(connectionId: string): void {
    update(connectionId, { searched: null });
    void refresh(connectionId);
  }

  return { of, use, refresh, countNodes, search, stopSearch, clearSearch };
});

/** Runs at most one subtree search per connection, and stores its progress and result through `update`. */
function createSubtreeSearches(
  of: (connectionId: string) => RecipeDetectionState,
  update: (connectionId: string, patch: Partial<RecipeDetectionState>) => void,
  refresh: (connectionId: string) => Promise<void>,
) {
  const getRequest = usePerConnectionRequest<unknown>();
  const searchIds = new Map<string, string>();

  getBackend().on('coordination.progress', ({ searchId, nodes, found }) => {
    for (const [connectionId, id] of searchIds) {
      const { search } = of(connectionId);
      if (id === searchId && search !== null) update(connectionId, { search: { ...search, nodes, found } });
    }
  });

  /** Scans the whole subtree at `path` for recipes. */
  async function search(connectionId: string, path: string, nodesPerSecondMax: number | null): Promise<void> {
    const { load, failure } = getRequest(connectionId);
    const searchId = randomId();
    searchIds.set(connectionId, searchId);
    update(connectionId, { search: { path, nodes: 0, found: 0 }, searchFailure: null });
    await load(async (signal) => {
      const params = { connectionId, path, searchId, nodesPerSecondMax };
      const report = await getBackend().call('coordination.search', params, { signal });
      update(connectionId, { ...mergeSearchResult(of(connectionId), path, report), failure: null });
      await refresh(connectionId);
    });
    if (searchIds.get(connectionId) !== searchId) return;
    searchIds.delete(connectionId);
    update(connectionId, { search: null, searchFailure: failure.value });
  }

  return { search, stopSearch: (connectionId: string): void => getRequest(connectionId).cancel() };
}

/** Chooses the message for an empty list of locks or services. Only a complete result may say that there are none. */
export function getEmptyRecipeListReason({ search, report }: RecipeDetectionState): 'reading' | 'none' | 'noneRead' {
  if (search !== null) return 'reading';
  return report?.incomplete.length === 0 ? 'none' : 'noneRead';
}

function mergeSearchResult(
  before: RecipeDetectionState,
  path: string,
  report: RecipeReport,
): Partial<RecipeDetectionState> {
  const extraPaths = [...new Set([...before.also, ...report.found.map((recipe) => recipe.path)])];
  // Following the result would drop a recipe whose list is too long for an automatic read.
  const hasLongList = report.found.some(
    ({ holdersTotal, waitingTotal }) => estimateListBytes(holdersTotal + waitingTotal) > MAX_AUTOMATIC_RESULT_BYTES,
  );
  return report.found.length === 0 || hasLongList || extraPaths.length > MAX_EXTRA_PATHS
    ? { report, searched: path }
    : { report, searched: null, also: extraPaths };
}
