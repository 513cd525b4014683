/**
 * Holds the detected recipes of each connection, and polls them while the Locks or Services view is visible. Paths that
 * a subtree search found are added to the poll. If there are too many, polling pauses until the user clears the search.
 */

import { defineStore } from 'pinia';
import { onScopeDispose, shallowRef, watch, type ShallowRef } from 'vue';
import type { Coordination, CoordinationReport } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { isWithin } from '../../../core/model/zpath.ts';
import { randomId } from '../../../app/view/base/random-id.ts';
import { windowShown } from '../../../app/view/base/window-shown.ts';
import { backend, failureOf, isCancelled } from '../../../app/view/stores/backend.ts';
import { useConnectionState } from '../../../app/view/stores/connection-state.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';

export type { Coordination, CoordinationReport, Participant } from '../contract.ts';
export type { Finding } from '../../../app/contract/finding.ts';

export interface CoordinationFacts {
  /** The latest report, or null before the first read. */
  readonly report: CoordinationReport | null;
  readonly failure: Failure | null;
  /** The root of the subtree search whose result is shown, or null while the well-known paths are polled. */
  readonly searched: string | null;
  /** The paths that earlier searches found. They are polled together with the well-known paths. */
  readonly also: string[];
  /** The progress of the running search, or null if none is running. */
  readonly search: { readonly path: string; readonly nodes: number; readonly found: number } | null;
}

const NOTHING: CoordinationFacts = { report: null, failure: null, searched: null, also: [], search: null };
const ALSO_MAX = 50;
/** Local servers are polled often because they are used for experiments. Other servers may carry a real workload. */
const AGAIN_LOCAL_MS = 3_000;
const AGAIN_MS = 15_000;
/** The poll interval is at least this long for each request of the last poll, so large trees are polled less often. */
const REST_MS = 100;
const REST_LOCAL_MS = 20;

export const useCoordinationStore = defineStore('coordination', () => {
  const connections = useConnectionsStore();
  const { of, put } = useConnectionState(NOTHING, (connectionId) => {
    stopSearch(connectionId);
    rounds.end(connectionId);
  });

  async function refresh(connectionId: string): Promise<void> {
    if (connections.byId.get(connectionId)?.state !== 'connected' || of(connectionId).searched !== null) return;
    try {
      const report = await backend().call('coordination.find', {
        connectionId,
        path: null,
        also: of(connectionId).also,
      });
      if (of(connectionId).searched === null) put(connectionId, { report, failure: null });
    } catch (thrown) {
      if (!isCancelled(thrown)) put(connectionId, { failure: failureOf(thrown) });
    }
  }

  const rounds = createRounds(refresh, (connectionId) => {
    const { report } = of(connectionId);
    const isLocal = connections.byId.get(connectionId)?.environment === 'local';
    return Math.max(isLocal ? AGAIN_LOCAL_MS : AGAIN_MS, (report?.requests ?? 0) * (isLocal ? REST_LOCAL_MS : REST_MS));
  });

  /**
   * Returns the number of znodes that a search would visit, or null if the server cannot count them.
   *
   * @throws ApiError
   */
  const costOf = async (connectionId: string, path: string): Promise<number | null> =>
    (await backend().call('tree.countNodes', { connectionId, path })).nodes;

  const { search, stopSearch } = createSubtreeSearches(of, put, refresh);

  /** Discards the search result and resumes polling the well-known paths. */
  function leaveSearch(connectionId: string): void {
    put(connectionId, { searched: null });
    void refresh(connectionId);
  }

  return { of, put, look: rounds.look, leave: rounds.leave, refresh, costOf, search, stopSearch, leaveSearch };
});

/** Runs at most one subtree search per connection, and stores its progress and result through `update`. */
function createSubtreeSearches(
  of: (connectionId: string) => CoordinationFacts,
  put: (connectionId: string, part: Partial<CoordinationFacts>) => void,
  refresh: (connectionId: string) => Promise<void>,
) {
  const searches = new Map<string, { readonly searchId: string; readonly abort: AbortController }>();

  backend().on('coordination.progress', ({ searchId, nodes, found }) => {
    for (const [connectionId, each] of searches) {
      const { search } = of(connectionId);
      if (each.searchId === searchId && search !== null) put(connectionId, { search: { ...search, nodes, found } });
    }
  });

  /** Scans the whole subtree at `path` for recipes. */
  async function search(connectionId: string, path: string, nodesPerSecondMax: number | null): Promise<void> {
    searches.get(connectionId)?.abort.abort();
    const own = { searchId: randomId(), abort: new AbortController() };
    searches.set(connectionId, own);
    put(connectionId, { search: { path, nodes: 0, found: 0 }, failure: null });
    try {
      const report = await backend().call(
        'coordination.search',
        { connectionId, path, searchId: own.searchId, nodesPerSecondMax },
        { signal: own.abort.signal },
      );
      put(connectionId, afterSearch(of(connectionId), path, report));
      await refresh(connectionId);
    } catch (thrown) {
      if (!isCancelled(thrown)) put(connectionId, { failure: failureOf(thrown) });
    }
    if (searches.get(connectionId) !== own) return;
    searches.delete(connectionId);
    put(connectionId, { search: null });
  }

  const stopSearch = (connectionId: string): void => searches.get(connectionId)?.abort.abort();

  return { search, stopSearch };
}

/** Selects the message for an empty list. `none` is used only if every znode in the scope was examined. */
export function whyNone({ search, searched, report }: CoordinationFacts): 'reading' | 'none' | 'noneUsual' {
  if (search !== null) return 'reading';
  return searched !== null || report?.coverage === 'tree' ? 'none' : 'noneUsual';
}

function afterSearch(before: CoordinationFacts, path: string, report: CoordinationReport): Partial<CoordinationFacts> {
  const also = [...new Set([...before.also, ...report.found.map((one) => one.path)])];
  return report.found.length === 0 || also.length > ALSO_MAX
    ? { report, searched: path }
    : { report, searched: null, also };
}

/**
 * Updates a lock's table row as soon as its holder changes. With a stale row, the user might break the lock a second
 * time.
 */
function showInTable(connectionId: string, now: Coordination): void {
  const store = useCoordinationStore();
  const { report } = store.of(connectionId);
  if (report !== null)
    store.put(connectionId, {
      report: { ...report, found: report.found.map((one) => (one.path === now.path ? now : one)) },
    });
  if (report?.findings.some(({ paths }) => paths.some((path) => isWithin(path, now.path))) === true)
    void store.refresh(connectionId);
}

interface Rounds {
  /** Starts polling. Polling continues until `unsubscribe` has been called as many times as `subscribe`. */
  readonly look: (connectionId: string) => void;
  readonly leave: (connectionId: string) => void;
  readonly end: (connectionId: string) => void;
}

/**
 * Polls while at least one view is subscribed and the window is visible.
 *
 * @param getIntervalMs Returns the delay between the end of one poll and the start of the next.
 */
function createRounds(
  refresh: (connectionId: string) => Promise<void>,
  restMsOf: (connectionId: string) => number,
): Rounds {
  const looking = new Map<string, { views: number; timer: ReturnType<typeof setTimeout> | undefined }>();
  async function round(connectionId: string): Promise<void> {
    const own = looking.get(connectionId);
    if (own === undefined) return;
    if (windowShown.value) await refresh(connectionId);
    if (looking.get(connectionId) === own)
      own.timer = setTimeout(() => void round(connectionId), restMsOf(connectionId));
  }
  const end = (connectionId: string): void => {
    clearTimeout(looking.get(connectionId)?.timer);
    looking.delete(connectionId);
  };
  return {
    look(connectionId) {
      const present = looking.get(connectionId);
      if (present !== undefined) {
        present.views++;
        return;
      }
      looking.set(connectionId, { views: 1, timer: undefined });
      void round(connectionId);
    },
    leave(connectionId) {
      const present = looking.get(connectionId);
      if (present !== undefined && --present.views === 0) end(connectionId);
    },
    end,
  };
}

/**
 * A busy lock changes in bursts, so reloads are throttled. The delay grows with the number of requests that the last
 * read needed.
 */
const REREAD_AFTER_MS = 250;
const REREAD_REST_MS = 10;

/**
 * Returns one lock with all its waiters. Watches on its znodes keep it up to date while the calling component is
 * mounted.
 *
 * @param getListedLock Returns the lock's row in the table; its path must not change. A disconnect changes no znode and
 *   fires no watch, so it is detected from this row.
 */
export function useOneLock(connectionId: string, listedOf: () => Coordination): ShallowRef<Coordination | null> {
  const { path } = listedOf();
  const one = shallowRef<Coordination | null>(null);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let busy = false;
  let stale = false;
  let requests = 0;
  async function read(): Promise<void> {
    busy = true;
    stale = false;
    try {
      const report = await backend().call('coordination.read', { connectionId, path, watch: true });
      one.value = report?.found[0] ?? { ...listedOf(), holders: [], holdersTotal: 0, waiting: [], waitingTotal: 0 };
      requests = report?.requests ?? 0;
      if (one.value.holders[0]?.node !== listedOf().holders[0]?.node) showInTable(connectionId, one.value);
    } catch {
      // The main view reports the failure. This panel keeps the last result.
    }
    busy = false;
    if (stale) readSoon();
  }
  function readSoon(): void {
    stale = true;
    if (busy) return;
    busy = true;
    timer = setTimeout(() => void read(), Math.max(REREAD_AFTER_MS, requests * REREAD_REST_MS));
  }
  const stop = backend().on('tree.stale', (change) => {
    // Semaphores and queues store their znodes below their own path or in a sibling of it.
    if (change.connectionId === connectionId && (isWithin(change.path, path) || change.path === `${path}-__lock__`))
      readSoon();
  });
  watch(
    () =>
      [...listedOf().holders, ...listedOf().waiting]
        .map(({ node, session, address }) => `${node} ${session} ${address}`)
        .join(),
    readSoon,
  );
  onScopeDispose(() => {
    stop();
    stale = false;
    clearTimeout(timer);
  });
  void read();
  return one;
}
