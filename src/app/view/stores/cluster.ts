/**
 * The status of each open connection's servers. While a view shows the status, all metrics are polled frequently.
 * Otherwise only liveness is polled, at a low rate. Polling stops while the window is hidden.
 */

import { defineStore } from 'pinia';
import { watch } from 'vue';
import type { KnownAddress } from '../../contract/access.ts';
import type { ClusterStatus } from '../../contract/cluster.ts';
import type { Failure } from '../../contract/shapes.ts';
import { windowShown } from '../base/window-shown.ts';
import { backend, failureOf, isCancelled } from './backend.ts';
import { onConnectionClosed, useConnectionState } from './connection-state.ts';
import { abilitiesOf, useConnectionsStore } from './connections.ts';

export { outliersOf, type Outlier } from './cluster-outliers.ts';

export interface ClusterView {
  readonly status: ClusterStatus | null;
  /**
   * The time at which `status` was received. It uses this page's clock, because the host may run on another machine.
   */
  readonly cameMs: number;
  readonly busy: boolean;
  readonly failure: Failure | null;
}

/** A status older than this is hidden while the servers are queried again. */
const OLD_AFTER_MS = 15_000;
const NOTHING: ClusterView = { status: null, cameMs: 0, busy: false, failure: null };

/**
 * Tells the host how often to poll the servers of each open connection.
 *
 * @returns A function to call whenever a connection gains its first viewer or loses its last one.
 */
function createAsking(
  isLookedAt: (connectionId: string) => boolean,
  failed: (connectionId: string, thrown: unknown) => void,
): () => void {
  const connections = useConnectionsStore();
  /** The poll rate that was last sent to the host, by connection. */
  const asked = new Map<string, 'often' | 'seldom'>();

  function keepAsking(): void {
    for (const state of connections.list) {
      const { connectionId } = state;
      if (!abilitiesOf(state).servers) continue;
      const wanted = !windowShown.value ? undefined : isLookedAt(connectionId) ? 'often' : 'seldom';
      if (asked.get(connectionId) === wanted) continue;
      if (wanted === undefined) asked.delete(connectionId);
      else asked.set(connectionId, wanted);
      void backend()
        .call('cluster.watch', { connectionId, on: wanted !== undefined, seldom: wanted === 'seldom' })
        .catch((thrown: unknown) => {
          if (wanted !== undefined && !isCancelled(thrown)) failed(connectionId, thrown);
        });
    }
  }

  // The host forgets the poll rates when the link is lost, so send them again.
  backend().onLinkState((link) => {
    if (link.kind !== 'open') return;
    asked.clear();
    keepAsking();
  });
  onConnectionClosed((connectionId) => asked.delete(connectionId));
  watch([() => connections.list.map(({ connectionId }) => connectionId).join(), windowShown], keepAsking, {
    immediate: true,
  });
  return keepAsking;
}

export const useClusterStore = defineStore('cluster', () => {
  const viewers = new Map<string, number>();
  const { byConnection, of, put } = useConnectionState(NOTHING, (connectionId) => viewers.delete(connectionId));

  backend().on('cluster.changed', (status) => put(status.connectionId, { status, cameMs: Date.now(), failure: null }));

  const keepAsking = createAsking(
    (connectionId) => viewers.has(connectionId),
    (connectionId, thrown) => put(connectionId, { failure: failureOf(thrown) }),
  );

  /** Queries every server immediately, and then polls frequently until `unsubscribe` is called. */
  function look(connectionId: string): void {
    const count = viewers.get(connectionId) ?? 0;
    viewers.set(connectionId, count + 1);
    if (count > 0) return;
    const { status, cameMs } = of(connectionId);
    if (status !== null && Date.now() - cameMs > OLD_AFTER_MS) put(connectionId, { status: null });
    keepAsking();
    void refresh(connectionId);
  }

  /** Ends one `subscribe` call. */
  function leave(connectionId: string): void {
    const count = viewers.get(connectionId) ?? 0;
    if (count > 1) viewers.set(connectionId, count - 1);
    else if (viewers.delete(connectionId)) keepAsking();
  }

  /** Queries every server once, immediately. */
  async function refresh(connectionId: string): Promise<void> {
    if (of(connectionId).busy) return;
    put(connectionId, { busy: true });
    try {
      put(connectionId, {
        status: await backend().call('cluster.status', { connectionId }),
        cameMs: Date.now(),
        busy: false,
        failure: null,
      });
    } catch (thrown) {
      put(connectionId, { busy: false, failure: isCancelled(thrown) ? null : failureOf(thrown) });
    }
  }

  /**
   * Asks the servers for the addresses of members whose host names do not resolve on this machine.
   *
   * @throws ApiError if the call fails.
   */
  const places = (connectionId: string): Promise<readonly KnownAddress[]> =>
    backend().call('cluster.places', { connectionId });

  return { byConnection, of, look, leave, refresh, places };
});
