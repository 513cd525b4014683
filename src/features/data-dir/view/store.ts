/**
 * Holds the state of each open data directory: the range of its logs, the current point in time, and the restore
 * target.
 */

import { defineStore } from 'pinia';
import { computed, effectScope, onScopeDispose, proxyRefs, shallowReactive, watch, type EffectScope } from 'vue';
import type { ConnectionState } from '#app/connections/contract/connections.ts';
import type { CommandName, CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import type {
  TxnSearchFilter,
  TxnLogSummary,
  PointInTimeRequest,
  LoggedSessionDetails,
  RestoreRequest,
} from '../contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getBackend, isCallCancelledError } from '#app/shared/view/stores/backend.ts';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { pointInTimeChangedListeners } from '#app/sources/view/stores/source-events.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';

export { TXN_CHANGE_KINDS } from '../contract.ts';

type DataDirCallName = Extract<CommandName, `dataDir.${string}`>;

export interface DataDirQueryState<T> {
  /** The latest result. It is retained while the next request is in flight. */
  readonly value: T | null;
  readonly failure: Failure | null;
  readonly busy: boolean;
}

/**
 * Runs a query on an open data directory. The query runs again whenever its parameters change or the directory is
 * reopened. If `getParams` returns null, the query is cancelled. The updates stop when the current Vue effect scope
 * ends.
 */
export function useDataDirQuery<N extends DataDirCallName>(
  name: N,
  getParams: () => CommandParams<N> | null,
): DataDirQueryState<CommandResult<N>> {
  const connections = useConnectionsStore();
  const { result, failure, busy, load, clear } = useRequest<CommandResult<N>>();
  const currentParams = computed(getParams);
  const openedMs = computed(
    () => connections.byId.get(currentParams.value?.connectionId ?? '')?.source?.dataDir?.openedMs,
  );
  watch(
    [currentParams, openedMs],
    () => {
      const params = openedMs.value === undefined ? null : currentParams.value;
      if (params === null) clear();
      else void load((signal) => getBackend().call(name, params, { signal }));
    },
    { immediate: true },
  );
  return proxyRefs({ value: result, failure, busy });
}

export interface DataDirViewState {
  readonly summary: DataDirQueryState<TxnLogSummary>;
  /** The fraction of the logs that has been scanned, from 0 to 1. */
  part: number;
  /** Aborts the running seek to another point in time. It is null if no seek is running. */
  moving: AbortController | null;
  /** The saved connection that the user selected as the restore target. */
  targetProfileId: string | null;
  /** The query that the Changes view should run. */
  sought: TxnSearchFilter;
  /** Returns the details of a session, or undefined until they are loaded. */
  readonly session: (session: bigint) => LoggedSessionDetails | undefined;
}

/**
 * Caches session details. Each session is queried once, and the queries run one at a time because a table can list
 * hundreds of sessions.
 */
function createSessionCache(connectionId: string): DataDirViewState['session'] {
  const cached = shallowReactive(new Map<bigint, LoggedSessionDetails>());
  const queried = new Set<bigint>();
  let queue: Promise<unknown> = Promise.resolve();
  watch(
    () => useConnectionsStore().byId.get(connectionId)?.sinceMs,
    () => {
      queried.clear();
      cached.clear();
    },
  );
  return (session) => {
    // If the query fails, the UI shows only the session ID.
    if (!queried.has(session))
      queue = queue
        .then(async () => cached.set(session, await getBackend().call('dataDir.session', { connectionId, session })))
        .catch(() => undefined);
    queried.add(session);
    return cached.get(session);
  };
}

/**
 * Updates all views after the user selects another point in time. Data that is cheap to read is reloaded, and the
 * results of full-tree scans are discarded.
 */
function refreshViewsAfterSeek(connectionId: string): void {
  for (const listener of pointInTimeChangedListeners.items) listener(connectionId);
}

function createViewState(connectionId: string): DataDirViewState {
  const connections = useConnectionsStore();
  const state = shallowReactive<DataDirViewState>({
    summary: useDataDirQuery('dataDir.summary', () => ({ connectionId })),
    session: createSessionCache(connectionId),
    part: 0,
    moving: null,
    targetProfileId: null,
    sought: {},
  });
  onScopeDispose(
    getBackend().on('dataDir.progress', (event) => {
      if (event.connectionId === connectionId) state.part = event.part;
    }),
  );
  watch(
    () => connections.byId.get(connectionId)?.lastZxid,
    (zxid) => {
      if (zxid !== undefined) refreshViewsAfterSeek(connectionId);
    },
  );
  return state;
}

/**
 * Starts a local server with the tree at the current point in time, and opens a connection to it.
 *
 * @throws ApiError
 */
const startLocalServer = async (connectionId: string): Promise<void> =>
  useWorkbenchStore().openProfile((await getBackend().call('dataDir.startLocal', { connectionId })).profileId);

/**
 * Writes a repaired copy of the data directory to `folder`.
 *
 * @throws ApiError
 */
const repair = (connectionId: string, folder: string): Promise<null> =>
  getBackend().call('dataDir.repair', { connectionId, folder });

/** The review of a subtree also lists the znodes that were created since, and never preselects them. */
function openRestoreReview(request: RestoreRequest, work: Extract<ReviewableJobSpec, { kind: 'write' }>): void {
  useReviewsStore().open({ work: request.what === 'node' && request.below ? { ...work, removeExtra: true } : work });
}

export const useDataDirStore = defineStore('dataDir', () => {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const states = new Map<string, { readonly state: DataDirViewState; readonly scope: EffectScope }>();
  onConnectionClosed((connectionId) => {
    states.get(connectionId)?.state.moving?.abort();
    states.get(connectionId)?.scope.stop();
    states.delete(connectionId);
  });

  function of(connectionId: string): DataDirViewState {
    const cached = states.get(connectionId);
    if (cached !== undefined) return cached.state;
    const scope = effectScope(true);
    const state = scope.run(() => createViewState(connectionId)) as DataDirViewState;
    states.set(connectionId, { state, scope });
    return state;
  }

  /** Moves to another point in time, and cancels any seek that is still running. A failure is shown as a toast. */
  async function seek(connectionId: string, request: PointInTimeRequest): Promise<boolean> {
    const state = of(connectionId);
    const abort = new AbortController();
    const toasts = useToastsStore();
    const { t } = useText();
    state.moving?.abort();
    state.moving = abort;
    try {
      const hasMoved = await getBackend().call(
        'dataDir.move',
        { connectionId, target: request },
        { signal: abort.signal },
      );
      if (!hasMoved) toasts.show(t('dataDir.time.noStep'), 'info', undefined, connectionId);
      return hasMoved;
    } catch (thrown) {
      if (!isCallCancelledError(thrown)) toasts.showError(t('dataDir.time.failed'), thrown, connectionId);
      return false;
    } finally {
      if (state.moving === abort) state.moving = null;
    }
  }

  /**
   * Returns the id of the saved connection to restore into. The user's selection comes first. Otherwise, if exactly one
   * ensemble is open, that ensemble is used. If none is open and exactly one connection is saved, that connection is
   * used.
   */
  function targetProfileId(connectionId: string): string | null {
    const open = connections.list.filter(({ source }) => source === undefined).map(({ profileId }) => profileId);
    const ids = open.length > 0 ? open : useProfilesStore().profiles.map(({ id }) => id);
    return of(connectionId).targetProfileId ?? (ids.length === 1 ? (ids[0] ?? null) : null);
  }

  const getTargetConnection = (connectionId: string): ConnectionState | undefined =>
    connections.list.find(({ profileId }) => profileId === targetProfileId(connectionId));

  /**
   * Opens the preview of a restore job. Nothing is written yet.
   *
   * @throws ApiError
   */
  async function previewRestore(connectionId: string, request: RestoreRequest, signal: AbortSignal): Promise<void> {
    const targetId =
      getTargetConnection(connectionId)?.connectionId ??
      (await connections.open(targetProfileId(connectionId) ?? '')).connectionId;
    const ready = await getBackend().call('dataDir.planRestore', { connectionId, targetId, request }, { signal });
    openRestoreReview(request, ready);
  }

  function showChanges(connectionId: string, query: TxnSearchFilter): void {
    of(connectionId).sought = query;
    workbench.openView(connectionId, 'changes', true);
  }

  return { of, seek, targetProfileId, getTargetConnection, previewRestore, showChanges, startLocalServer, repair };
});
