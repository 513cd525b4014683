/**
 * The servers of each open connection, asked for themselves: often and for every figure while somebody looks at them,
 * else now and then for who is up, and not at all while nobody can see the window.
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
  /** When that came, by the clock of this page: the host may run elsewhere. */
  readonly cameMs: number;
  readonly busy: boolean;
  readonly failure: Failure | null;
}

/** What nobody kept current for so long is not shown while the servers are asked anew. */
const OLD_AFTER_MS = 15_000;
const NOTHING: ClusterView = { status: null, cameMs: 0, busy: false, failure: null };

/**
 * Has the host ask the servers of every open connection, as often as somebody looks at them.
 *
 * @returns to be called when somebody begins or ends to look
 */
function createAsking(
  isLookedAt: (connectionId: string) => boolean,
  failed: (connectionId: string, thrown: unknown) => void,
): () => void {
  const connections = useConnectionsStore();
  /** What the host was told last, by connection. */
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

  // A host that was lost has forgotten who looks.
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

  /** Asks every server once, and then often until `leave`. */
  function look(connectionId: string): void {
    const count = viewers.get(connectionId) ?? 0;
    viewers.set(connectionId, count + 1);
    if (count > 0) return;
    const { status, cameMs } = of(connectionId);
    if (status !== null && Date.now() - cameMs > OLD_AFTER_MS) put(connectionId, { status: null });
    keepAsking();
    void refresh(connectionId);
  }

  /** Answers one `look`. */
  function leave(connectionId: string): void {
    const count = viewers.get(connectionId) ?? 0;
    if (count > 1) viewers.set(connectionId, count - 1);
    else if (viewers.delete(connectionId)) keepAsking();
  }

  /** Asks every server once, now. */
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

  /** Where the members are whose names are not known here, as far as the servers tell. @throws ApiError */
  const places = (connectionId: string): Promise<readonly KnownAddress[]> =>
    backend().call('cluster.places', { connectionId });

  return { byConnection, of, look, leave, refresh, places };
});
