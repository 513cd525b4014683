/**
 * Holds the recipes, such as locks and service registrations, that were detected for each connection. While the Locks
 * or Services view is visible, it polls the usual recipe paths and any paths that the user's searches have found. If a
 * search finds too many paths, polling pauses until the user clears the search.
 */

import { defineStore } from 'pinia';
import { onScopeDispose, shallowRef, watch, type ShallowRef } from 'vue';
import type { DetectedRecipe, RecipeReport } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { isInSubtree } from '../../../core/model/znode-path.ts';
import { randomId } from '../../../app/view/base/random-id.ts';
import { isWindowVisible } from '../../../app/view/base/window-visibility.ts';
import { getBackend, toUiFailure, isCallCancelledError } from '../../../app/view/stores/backend.ts';
import { usePerConnectionState } from '../../../app/view/stores/connection-state.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';

export type { DetectedRecipe, RecipeReport, RecipeParticipantDetails } from '../contract.ts';
export type { Finding } from '../../../app/contract/finding.ts';

export interface RecipeDetectionState {
  /** The latest report, or null before the first read. */
  readonly report: RecipeReport | null;
  readonly failure: Failure | null;
  /**
   * The path below which the user searched, if that search result is shown. Null if the view shows the result of
   * polling the usual recipe paths instead.
   */
  readonly searched: string | null;
  /** The paths that earlier searches found. They are polled together with the well-known paths. */
  readonly also: string[];
  /** The progress of the running search, or null if none is running. */
  readonly search: { readonly path: string; readonly nodes: number; readonly found: number } | null;
}

const EMPTY_STATE: RecipeDetectionState = { report: null, failure: null, searched: null, also: [], search: null };
const MAX_EXTRA_PATHS = 50;
/** The poll interval for local ensembles. It is shorter than for other servers, which may carry a real workload. */
const LOCAL_POLL_INTERVAL_MS = 3_000;
const POLL_INTERVAL_MS = 15_000;
/**
 * The poll interval is at least this value multiplied by the number of requests that the last poll sent. Large trees
 * are therefore polled less often.
 */
const POLL_DELAY_PER_REQUEST_MS = 100;
const LOCAL_POLL_DELAY_PER_REQUEST_MS = 20;

export const useCoordinationStore = defineStore('coordination', () => {
  const connections = useConnectionsStore();
  const { of, put: update } = usePerConnectionState(EMPTY_STATE, (connectionId) => {
    stopSearch(connectionId);
    poller.end(connectionId);
  });

  async function refresh(connectionId: string): Promise<void> {
    if (connections.byId.get(connectionId)?.state !== 'connected' || of(connectionId).searched !== null) return;
    try {
      const report = await getBackend().call('coordination.find', {
        connectionId,
        path: null,
        also: of(connectionId).also,
      });
      if (of(connectionId).searched === null) update(connectionId, { report, failure: null });
    } catch (thrown) {
      if (!isCallCancelledError(thrown)) update(connectionId, { failure: toUiFailure(thrown) });
    }
  }

  const poller = createPoller(refresh, (connectionId) => {
    const { report } = of(connectionId);
    const isLocal = connections.byId.get(connectionId)?.environment === 'local';
    return Math.max(
      isLocal ? LOCAL_POLL_INTERVAL_MS : POLL_INTERVAL_MS,
      (report?.requests ?? 0) * (isLocal ? LOCAL_POLL_DELAY_PER_REQUEST_MS : POLL_DELAY_PER_REQUEST_MS),
    );
  });

  /**
   * Returns the number of znodes that a search would visit, or null if the server cannot count them.
   *
   * @throws ApiError
   */
  const countNodes = async (connectionId: string, path: string): Promise<number | null> =>
    (await getBackend().call('tree.countNodes', { connectionId, path })).nodes;

  const { search, stopSearch } = createSubtreeSearches(of, update, refresh);

  /** Discards the search result and resumes polling the well-known paths. */
  function clearSearch(connectionId: string): void {
    update(connectionId, { searched: null });
    void refresh(connectionId);
  }

  return {
    of,
    update,
    subscribe: poller.subscribe,
    unsubscribe: poller.unsubscribe,
    refresh,
    countNodes,
    search,
    stopSearch,
    clearSearch,
  };
});

/** Runs at most one subtree search per connection, and stores its progress and result through `update`. */
function createSubtreeSearches(
  of: (connectionId: string) => RecipeDetectionState,
  update: (connectionId: string, patch: Partial<RecipeDetectionState>) => void,
  refresh: (connectionId: string) => Promise<void>,
) {
  const searches = new Map<string, { readonly searchId: string; readonly abort: AbortController }>();

  getBackend().on('coordination.progress', ({ searchId, nodes, found }) => {
    for (const [connectionId, each] of searches) {
      const { search } = of(connectionId);
      if (each.searchId === searchId && search !== null) update(connectionId, { search: { ...search, nodes, found } });
    }
  });

  /** Scans the whole subtree at `path` for recipes. */
  async function search(connectionId: string, path: string, nodesPerSecondMax: number | null): Promise<void> {
    searches.get(connectionId)?.abort.abort();
    const entry = { searchId: randomId(), abort: new AbortController() };
    searches.set(connectionId, entry);
    update(connectionId, { search: { path, nodes: 0, found: 0 }, failure: null });
    try {
      const report = await getBackend().call(
        'coordination.search',
        { connectionId, path, searchId: entry.searchId, nodesPerSecondMax },
        { signal: entry.abort.signal },
      );
      update(connectionId, mergeSearchResult(of(connectionId), path, report));
      await refresh(connectionId);
    } catch (thrown) {
      if (!isCallCancelledError(thrown)) update(connectionId, { failure: toUiFailure(thrown) });
    }
    if (searches.get(connectionId) !== entry) return;
    searches.delete(connectionId);
    update(connectionId, { search: null });
  }

  const stopSearch = (connectionId: string): void => searches.get(connectionId)?.abort.abort();

  return { search, stopSearch };
}

/**
 * Chooses the message for an empty list of locks or services. Returns `reading` during a search. Returns `none` if the
 * whole tree or the searched subtree was examined, and `noneUsual` if only the usual paths were examined.
 */
export function getEmptyRecipeListReason({
  search,
  searched,
  report,
}: RecipeDetectionState): 'reading' | 'none' | 'noneUsual' {
  if (search !== null) return 'reading';
  return searched !== null || report?.coverage === 'tree' ? 'none' : 'noneUsual';
}

function mergeSearchResult(
  before: RecipeDetectionState,
  path: string,
  report: RecipeReport,
): Partial<RecipeDetectionState> {
  const extraPaths = [...new Set([...before.also, ...report.found.map((recipe) => recipe.path)])];
  return report.found.length === 0 || extraPaths.length > MAX_EXTRA_PATHS
    ? { report, searched: path }
    : { report, searched: null, also: extraPaths };
}

/**
 * Updates a lock's row in the table as soon as the lock has a new holder. If the row still showed the old holder, the
 * user might force-release the lock a second time.
 */
function updateTableRow(connectionId: string, current: DetectedRecipe): void {
  const store = useCoordinationStore();
  const { report } = store.of(connectionId);
  if (report !== null)
    store.update(connectionId, {
      report: { ...report, found: report.found.map((recipe) => (recipe.path === current.path ? current : recipe)) },
    });
  if (report?.findings.some(({ paths }) => paths.some((path) => isInSubtree(path, current.path))) === true)
    void store.refresh(connectionId);
}

interface Poller {
  /** Starts polling. Polling continues until `unsubscribe` has been called as many times as `subscribe`. */
  readonly subscribe: (connectionId: string) => void;
  readonly unsubscribe: (connectionId: string) => void;
  readonly end: (connectionId: string) => void;
}

/**
 * Polls while at least one view is subscribed and the window is visible.
 *
 * @param getIntervalMs Returns the delay between the end of one poll and the start of the next.
 */
function createPoller(
  refresh: (connectionId: string) => Promise<void>,
  getIntervalMs: (connectionId: string) => number,
): Poller {
  const subscriptions = new Map<string, { views: number; timer: ReturnType<typeof setTimeout> | undefined }>();
  async function poll(connectionId: string): Promise<void> {
    const entry = subscriptions.get(connectionId);
    if (entry === undefined) return;
    if (isWindowVisible.value) await refresh(connectionId);
    if (subscriptions.get(connectionId) === entry)
      entry.timer = setTimeout(() => void poll(connectionId), getIntervalMs(connectionId));
  }
  const end = (connectionId: string): void => {
    clearTimeout(subscriptions.get(connectionId)?.timer);
    subscriptions.delete(connectionId);
  };
  return {
    subscribe(connectionId) {
      const existing = subscriptions.get(connectionId);
      if (existing !== undefined) {
        existing.views++;
        return;
      }
      subscriptions.set(connectionId, { views: 1, timer: undefined });
      void poll(connectionId);
    },
    unsubscribe(connectionId) {
      const existing = subscriptions.get(connectionId);
      if (existing !== undefined && --existing.views === 0) end(connectionId);
    },
    end,
  };
}

/**
 * The minimum delay before a watched lock is read again. A busy lock changes many times in quick succession, so the
 * reads are throttled. The delay is longer if the previous read needed many requests.
 */
const MIN_RELOAD_DELAY_MS = 250;
const RELOAD_DELAY_PER_REQUEST_MS = 10;

/**
 * Returns one lock with all its waiters. Watches keep the result up to date while the calling component is mounted.
 *
 * @param getListedLock Returns the lock's row in the table of locks. The row must always have the same path. It is
 *   needed to detect that a client has disconnected, because a disconnect triggers no watch.
 */
export function useWatchedLock(
  connectionId: string,
  getListedLock: () => DetectedRecipe,
): ShallowRef<DetectedRecipe | null> {
  const { path } = getListedLock();
  const recipe = shallowRef<DetectedRecipe | null>(null);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let busy = false;
  let stale = false;
  let requests = 0;
  async function read(): Promise<void> {
    busy = true;
    stale = false;
    try {
      const report = await getBackend().call('coordination.read', { connectionId, path, watch: true });
      recipe.value = report?.found[0] ?? {
        ...getListedLock(),
        holders: [],
        holdersTotal: 0,
        waiting: [],
        waitingTotal: 0,
      };
      requests = report?.requests ?? 0;
      if (recipe.value.holders[0]?.node !== getListedLock().holders[0]?.node)
        updateTableRow(connectionId, recipe.value);
    } catch {
      // Ignore the error, because the main view already reports it. Keep showing the last result for this lock.
    }
    busy = false;
    if (stale) scheduleRead();
  }
  function scheduleRead(): void {
    stale = true;
    if (busy) return;
    busy = true;
    timer = setTimeout(() => void read(), Math.max(MIN_RELOAD_DELAY_MS, requests * RELOAD_DELAY_PER_REQUEST_MS));
  }
  const unsubscribe = getBackend().on('tree.stale', (change) => {
    // Reload if a znode of this recipe has changed. Semaphores and queues can keep their znodes anywhere below the
    // recipe's path, or in the sibling znode `<path>-__lock__`.
    if (change.connectionId === connectionId && (isInSubtree(change.path, path) || change.path === `${path}-__lock__`))
      scheduleRead();
  });
  watch(
    () =>
      [...getListedLock().holders, ...getListedLock().waiting]
        .map(({ node, session, address }) => `${node} ${session} ${address}`)
        .join(),
    scheduleRead,
  );
  onScopeDispose(() => {
    unsubscribe();
    stale = false;
    clearTimeout(timer);
  });
  void read();
  return recipe;
}
