/**
 * Stores the status of each open connection's servers. While a view shows this status, the backend polls all metrics
 * frequently. Otherwise it only checks, at a low rate, which servers are up. Polling stops while the window is hidden.
 */

import { defineStore } from 'pinia';
import { watch } from 'vue';
import type { AddressOverride } from '#app/connections/contract/access.ts';
import type { ClusterStatus, ServerReports } from '../../contract/cluster.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { isUserIdle } from '#app/shared/view/base/user-activity.ts';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { getBackend, toUiFailure, isCallCancelledError } from '#app/shared/view/stores/backend.ts';
import { onConnectionClosed, usePerConnectionState } from '#app/connections/view/stores/connection-state.ts';
import { getSourceCapabilities, useConnectionsStore } from '#app/connections/view/stores/connections.ts';

export { findServerOutliers, type ServerOutlierKind } from './cluster-outliers.ts';

export interface ClusterStatusLoadState {
  readonly status: ClusterStatus | null;
  /**
   * The time at which `status` was received, by the browser's clock. The backend's clock is not used, because the
   * backend may run on another machine.
   */
  readonly receivedAtMs: number;
  readonly busy: boolean;
  readonly failure: Failure | null;
  /** The server in the Cluster view's inspector. It is null or missing while the inspector is closed. */
  readonly selectedServer?: string | null;
}

/** A `summary`, such as the Overview, is polled less often while the user is idle. */
type ViewerKind = 'details' | 'summary';
type PollRate = 'fast' | 'idle' | 'slow';

function choosePollRate(viewers: readonly ViewerKind[]): PollRate {
  if (viewers.length === 0) return 'slow';
  return isUserIdle.value && !viewers.includes('details') ? 'idle' : 'fast';
}

/** A status older than this is hidden while the servers are queried again. */
const STALE_AFTER_MS = 15_000;
const EMPTY_STATE: ClusterStatusLoadState = { status: null, receivedAtMs: 0, busy: false, failure: null };

/**
 * Tells the backend how often to poll the servers of each open connection.
 *
 * @returns A function that updates the poll rates. Call it whenever a view subscribes or unsubscribes.
 */
function createPollingControl(
  getViewers: (connectionId: string) => readonly ViewerKind[],
  onError: (connectionId: string, error: unknown) => void,
): () => void {
  const connections = useConnectionsStore();
  /** For each connection, the poll rate that was last requested from the backend. */
  const pollRates = new Map<string, PollRate>();

  function syncPolling(): void {
    for (const state of connections.list) {
      const { connectionId } = state;
      if (!getSourceCapabilities(state).servers) continue;
      const rate = isWindowVisible.value ? choosePollRate(getViewers(connectionId)) : undefined;
      if (pollRates.get(connectionId) === rate) continue;
      if (rate === undefined) pollRates.delete(connectionId);
      else pollRates.set(connectionId, rate);
      void getBackend()
        .call('cluster.watch', {
          connectionId,
          on: rate !== undefined,
          slow: rate === 'slow',
          ...(rate === 'idle' && { idle: true }),
        })
        .catch((error: unknown) => {
          if (rate !== undefined && !isCallCancelledError(error)) onError(connectionId, error);
        });
    }
  }

  // The backend forgets the poll rates when the UI disconnects from it. Send them again after a reconnect.
  getBackend().onLinkState((link) => {
    if (link.kind !== 'open') return;
    pollRates.clear();
    syncPolling();
  });
  onConnectionClosed((connectionId) => pollRates.delete(connectionId));
  watch(
    [() => connections.list.map(({ connectionId }) => connectionId).join(), isWindowVisible, isUserIdle],
    syncPolling,
    {
      immediate: true,
    },
  );
  return syncPolling;
}

/**
 * Asks the servers for the addresses of members whose host names do not resolve on this machine.
 *
 * @throws ApiError if the call fails.
 */
const findMemberAddresses = (connectionId: string): Promise<readonly AddressOverride[]> =>
  getBackend().call('cluster.memberAddresses', { connectionId });

/**
 * Reads the `conf` and `mntr` output of one server.
 *
 * @throws ApiError if the call fails.
 */
const readServerReports = (connectionId: string, server: string, signal: AbortSignal): Promise<ServerReports> =>
  getBackend().call('cluster.serverReports', { connectionId, server }, { signal });

export const useClusterStore = defineStore('cluster', () => {
  const viewers = new Map<string, readonly ViewerKind[]>();
  const getViewers = (connectionId: string): readonly ViewerKind[] => viewers.get(connectionId) ?? [];
  const { byConnection, of, put } = usePerConnectionState(EMPTY_STATE, (connectionId) => viewers.delete(connectionId));

  getBackend().on('cluster.changed', (status) =>
    put(status.connectionId, { status, receivedAtMs: Date.now(), failure: null }),
  );

  const syncPolling = createPollingControl(getViewers, (connectionId, error) =>
    put(connectionId, { failure: toUiFailure(error) }),
  );

  /** Queries every server immediately, and then polls frequently until `unsubscribe` is called. */
  function subscribe(connectionId: string, kind: ViewerKind = 'details'): void {
    const others = getViewers(connectionId);
    viewers.set(connectionId, [...others, kind]);
    if (others.length > 0) return syncPolling();
    const { status, receivedAtMs } = of(connectionId);
    if (status !== null && Date.now() - receivedAtMs > STALE_AFTER_MS) put(connectionId, { status: null });
    syncPolling();
    void poll(connectionId);
  }

  /** Cancels one subscription that `subscribe` made. */
  function unsubscribe(connectionId: string, kind: ViewerKind = 'details'): void {
    const index = getViewers(connectionId).indexOf(kind);
    if (index < 0) return;
    viewers.set(connectionId, getViewers(connectionId).toSpliced(index, 1));
    syncPolling();
  }

  /** Queries every server for the user's Refresh, which also retries the four-letter commands that were refused. */
  const refresh = (connectionId: string): Promise<void> => poll(connectionId, { refresh: true });

  async function poll(connectionId: string, options: { refresh?: true } = {}): Promise<void> {
    if (of(connectionId).busy) return;
    put(connectionId, { busy: true });
    try {
      put(connectionId, {
        status: await getBackend().call('cluster.status', { connectionId, ...options }),
        receivedAtMs: Date.now(),
        busy: false,
        failure: null,
      });
    } catch (error) {
      put(connectionId, { busy: false, failure: isCallCancelledError(error) ? null : toUiFailure(error) });
    }
  }

  const selectServer = (connectionId: string, selectedServer: string | null): void =>
    put(connectionId, { selectedServer });

  return { byConnection, of, subscribe, unsubscribe, refresh, findMemberAddresses, readServerReports, selectServer };
});
