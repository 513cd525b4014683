/**
 * Stores the status of each open connection's servers. While a view shows this status, the backend polls all metrics
 * frequently. Otherwise it only checks, at a low rate, which servers are up. Polling stops while the window is hidden.
 */

import { defineStore } from 'pinia';
import { watch } from 'vue';
import type { AddressOverride } from '../../contract/access.ts';
import type { ClusterStatus, ServerReports } from '../../contract/cluster.ts';
import type { Failure } from '../../contract/shapes.ts';
import { isWindowVisible } from '../base/window-visibility.ts';
import { getBackend, toUiFailure, isCallCancelledError } from './backend.ts';
import { onConnectionClosed, usePerConnectionState } from './connection-state.ts';
import { getSourceCapabilities, useConnectionsStore } from './connections.ts';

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
  /** The server in the Cluster view's inspector. Null if the user closed it, and missing before the first choice. */
  readonly selectedServer?: string | null;
}

/** A status older than this is hidden while the servers are queried again. */
const STALE_AFTER_MS = 15_000;
const EMPTY_STATE: ClusterStatusLoadState = { status: null, receivedAtMs: 0, busy: false, failure: null };

/**
 * Tells the backend how often to poll the servers of each open connection.
 *
 * @returns A function that updates the poll rates. Call it when the first view subscribes to a connection's status, and
 *   when the last view unsubscribes.
 */
function createPollingControl(
  hasViewers: (connectionId: string) => boolean,
  onError: (connectionId: string, error: unknown) => void,
): () => void {
  const connections = useConnectionsStore();
  /** For each connection, the poll rate that was last requested from the backend. */
  const pollRates = new Map<string, 'often' | 'seldom'>();

  function syncPolling(): void {
    for (const state of connections.list) {
      const { connectionId } = state;
      if (!getSourceCapabilities(state).servers) continue;
      const rate = !isWindowVisible.value ? undefined : hasViewers(connectionId) ? 'often' : 'seldom';
      if (pollRates.get(connectionId) === rate) continue;
      if (rate === undefined) pollRates.delete(connectionId);
      else pollRates.set(connectionId, rate);
      void getBackend()
        .call('cluster.watch', { connectionId, on: rate !== undefined, seldom: rate === 'seldom' })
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
  watch([() => connections.list.map(({ connectionId }) => connectionId).join(), isWindowVisible], syncPolling, {
    immediate: true,
  });
  return syncPolling;
}

export const useClusterStore = defineStore('cluster', () => {
  const viewers = new Map<string, number>();
  const { byConnection, of, put } = usePerConnectionState(EMPTY_STATE, (connectionId) => viewers.delete(connectionId));

  getBackend().on('cluster.changed', (status) =>
    put(status.connectionId, { status, receivedAtMs: Date.now(), failure: null }),
  );

  const syncPolling = createPollingControl(
    (connectionId) => viewers.has(connectionId),
    (connectionId, error) => put(connectionId, { failure: toUiFailure(error) }),
  );

  /** Queries every server immediately, and then polls frequently until `unsubscribe` is called. */
  function subscribe(connectionId: string): void {
    const count = viewers.get(connectionId) ?? 0;
    viewers.set(connectionId, count + 1);
    if (count > 0) return;
    const { status, receivedAtMs } = of(connectionId);
    if (status !== null && Date.now() - receivedAtMs > STALE_AFTER_MS) put(connectionId, { status: null });
    syncPolling();
    void refresh(connectionId);
  }

  /** Cancels one subscription that `subscribe` made. */
  function unsubscribe(connectionId: string): void {
    const count = viewers.get(connectionId) ?? 0;
    if (count > 1) viewers.set(connectionId, count - 1);
    else if (viewers.delete(connectionId)) syncPolling();
  }

  /** Queries every server once, immediately. */
  async function refresh(connectionId: string): Promise<void> {
    if (of(connectionId).busy) return;
    put(connectionId, { busy: true });
    try {
      put(connectionId, {
        status: await getBackend().call('cluster.status', { connectionId }),
        receivedAtMs: Date.now(),
        busy: false,
        failure: null,
      });
    } catch (error) {
      put(connectionId, { busy: false, failure: isCallCancelledError(error) ? null : toUiFailure(error) });
    }
  }

  /**
   * Asks the servers for the addresses of members whose host names do not resolve on this machine.
   *
   * @throws ApiError if the call fails.
   */
  const findMemberAddresses = (connectionId: string): Promise<readonly AddressOverride[]> =>
    getBackend().call('cluster.places', { connectionId });

  /**
   * Reads the `conf` and `mntr` output of one server.
   *
   * @throws ApiError if the call fails.
   */
  const readServerReports = (connectionId: string, server: string, signal: AbortSignal): Promise<ServerReports> =>
    getBackend().call('cluster.serverReports', { connectionId, server }, { signal });

  const selectServer = (connectionId: string, selectedServer: string | null): void =>
    put(connectionId, { selectedServer });

  return { byConnection, of, subscribe, unsubscribe, refresh, findMemberAddresses, readServerReports, selectServer };
});
