/**
 * Holds the client sessions of each connection's ensemble. They are polled while the Sessions view is visible, and the
 * last result is retained.
 */

import { defineStore } from 'pinia';
import type { IncompleteReasons } from '#core/model/completeness.ts';
import type { CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import { MAX_APPLICATION_PATHS, type SessionsReport } from '../contract.ts';
import { applicationPathProviders } from './extensions.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { getBackend, toUiFailure, isCallCancelledError } from '#app/shared/view/stores/backend.ts';
import { usePerConnectionRequest, usePerConnectionState } from '#app/connections/view/stores/connection-state.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

export type { ClientSession, SessionsReport } from '../contract.ts';

export interface SessionsViewState {
  readonly report: SessionsReport | null;
  /** The failure of the last poll. Each action has its own failure, so that a poll does not erase it. */
  readonly failure: Failure | null;
  readonly scanFailure: Failure | null;
  readonly watchesFailure: Failure | null;
  /** Why the last listing of the watches lacks some servers. */
  readonly watchesIncomplete: IncompleteReasons;
  /** The number of znodes that the running scan has read, or null if none is running. */
  readonly scannedNodes: number | null;
  /** The request that the user started and is waiting for, or null. */
  readonly busy: 'list' | 'watches' | null;
  readonly selected: bigint | null;
  /** The time at which the selected session's timeline opens, or null for its newest event. */
  readonly selectedAtMs: number | null;
  /** The ephemeral znodes and the watches of the selected session. */
  readonly paths: CommandResult<'sessions.paths'> | null;
  /**
   * The server and time at which the selected session was last seen. It is set only if the session is no longer in the
   * session list.
   */
  readonly last: CommandResult<'sessions.remembered'>;
}

type RefreshOptions = Omit<CommandParams<'sessions.list'>, 'connectionId'>;

const EMPTY_STATE: SessionsViewState = {
  report: null,
  failure: null,
  scanFailure: null,
  watchesFailure: null,
  watchesIncomplete: [],
  scannedNodes: null,
  busy: null,
  selected: null,
  selectedAtMs: null,
  paths: null,
  last: null,
};
const POLL_INTERVAL_MS = 10_000;

/** Fetches a session's znodes and watches, or its last known location if the report no longer lists it. */
async function fetchSessionDetails(
  connectionId: string,
  session: bigint,
  report: SessionsReport | null,
): Promise<Pick<SessionsViewState, 'paths' | 'last'>> {
  const params = { connectionId, session };
  if (report?.sessions.some((each) => each.session === session) === true)
    return { paths: await getBackend().call('sessions.paths', params), last: null };
  return { paths: null, last: await getBackend().call('sessions.remembered', params) };
}

const fetchWatches = (connectionId: string): Promise<Partial<SessionsViewState>> =>
  getBackend()
    .call('sessions.watches', { connectionId })
    .then(
      ({ incomplete }) => ({ watchesIncomplete: incomplete }),
      (thrown: unknown) => ({ watchesFailure: toUiFailure(thrown) }),
    );

/**
 * Creates a poller that calls `refresh` periodically for each connection, between `start` and `stop`. It skips a
 * refresh while the window is hidden.
 */
function createPoller(refresh: (connectionId: string) => Promise<void>) {
  const timers = new Map<string, ReturnType<typeof setInterval>>();
  const stop = (connectionId: string): void => clearInterval(timers.get(connectionId));

  function start(connectionId: string): void {
    stop(connectionId);
    timers.set(
      connectionId,
      setInterval(() => isWindowVisible.value && void refresh(connectionId), POLL_INTERVAL_MS),
    );
    void refresh(connectionId);
  }

  return { start, stop };
}

/** Runs at most one scan for the owners of ephemeral znodes per connection, and stores its progress through `update`. */
function createOwnerScans(
  of: (connectionId: string) => SessionsViewState,
  update: (connectionId: string, patch: Partial<SessionsViewState>) => void,
  onEnd: (connectionId: string) => Promise<void>,
) {
  const getRequest = usePerConnectionRequest<unknown>();
  getBackend().on('sessions.progress', ({ connectionId, nodes }) => {
    if (getRequest(connectionId).busy.value) update(connectionId, { scannedNodes: nodes });
  });

  async function scan(connectionId: string, isConfirmed: boolean): Promise<void> {
    if (of(connectionId).scannedNodes !== null) return;
    const { load, failure } = getRequest(connectionId);
    update(connectionId, { scannedNodes: 0, scanFailure: null });
    await load((signal) => getBackend().call('sessions.scan', { connectionId, isConfirmed }, { signal }));
    update(connectionId, { scanFailure: failure.value });
    await onEnd(connectionId);
    update(connectionId, { scannedNodes: null });
  }

  return { scan, stopScan: (connectionId: string): void => getRequest(connectionId).cancel() };
}

export const useSessionsStore = defineStore('sessions', () => {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const inFlight = new Set<string>();

  const { start: subscribe, stop: unsubscribe } = createPoller(refresh);
  const state = usePerConnectionState(EMPTY_STATE, unsubscribe);
  const { of } = state;
  const update = (connectionId: string, patch: Partial<SessionsViewState>): void => {
    if (connections.byId.has(connectionId)) state.put(connectionId, patch);
  };

  /**
   * Reloads the sessions. A poll is skipped while another request is in flight. A manual refresh always runs, and shows
   * a busy indicator.
   */
  async function refresh(connectionId: string, options: RefreshOptions = {}): Promise<void> {
    const isManual = Object.keys(options).length > 0;
    if (inFlight.has(connectionId) && !isManual) return;
    inFlight.add(connectionId);
    if (isManual) update(connectionId, { busy: of(connectionId).busy ?? 'list' });
    const applicationPaths = applicationPathProviders.items
      .flatMap((list) => list(connectionId))
      .slice(0, MAX_APPLICATION_PATHS);
    try {
      update(connectionId, {
        report: await getBackend().call('sessions.list', { connectionId, applicationPaths, ...options }),
        failure: null,
      });
      await loadSelectedSession(connectionId);
    } catch (thrown) {
      if (!isCallCancelledError(thrown)) update(connectionId, { failure: toUiFailure(thrown) });
    } finally {
      inFlight.delete(connectionId);
      if (isManual) update(connectionId, { busy: null });
    }
  }

  async function loadSelectedSession(connectionId: string): Promise<void> {
    const { selected, report } = of(connectionId);
    if (selected === null) return;
    const patch = await fetchSessionDetails(connectionId, selected, report);
    if (of(connectionId).selected === selected) update(connectionId, patch);
  }

  async function select(connectionId: string, session: bigint | null, atMs: number | null = null): Promise<void> {
    update(connectionId, { selected: session, selectedAtMs: atMs, paths: null, last: null });
    await loadSelectedSession(connectionId).catch((thrown: unknown) =>
      update(connectionId, { failure: toUiFailure(thrown) }),
    );
  }

  /** Opens the Sessions view with one session selected, for example the owner of an ephemeral znode. */
  const show = (connectionId: string, session: bigint, atMs: number | null = null): void => {
    void select(connectionId, session, atMs);
    workbench.openView(connectionId, 'sessions');
  };

  /** Lists all watches. This can put noticeable load on the servers. */
  async function listWatches(connectionId: string): Promise<void> {
    update(connectionId, { busy: 'watches', watchesFailure: null, watchesIncomplete: [] });
    update(connectionId, await fetchWatches(connectionId));
    await reload(connectionId);
  }

  /** Shows the result of an action, even if a poll is in flight. */
  const reload = (connectionId: string): Promise<void> => refresh(connectionId, { rescan: false });

  return { of, subscribe, unsubscribe, refresh, select, show, listWatches, ...createOwnerScans(of, update, reload) };
});
