/** Loads the leader elections that health monitoring has recorded for a connection. */

import { defineStore } from 'pinia';
import { computed, watch, type ComputedRef } from 'vue';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { usePerConnectionState } from '#app/connections/view/stores/connection-state.ts';
import type { LeaderElection } from '../contract.ts';
import { findLatestLeader, keepUnobservedElections, listElectionRows, type ElectionRow } from '../core/elections.ts';
import { useHealthStore } from './store.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';

const useElectionsStore = defineStore('elections', () => {
  const { of, put } = usePerConnectionState<{
    readonly elections: readonly LeaderElection[];
    readonly rows: readonly ElectionRow[];
  }>({ elections: [], rows: [] });
  async function load(connectionId: string): Promise<void> {
    put(connectionId, { elections: await getBackend().call('health.elections', { connectionId }) });
  }
  return { of, put, load };
});

/** Returns the elections, newest first. While the view is on screen, they are reloaded after each new one. */
export function useLeaderElections(connectionId: string): ComputedRef<readonly LeaderElection[]> {
  const store = useElectionsStore();
  const healthStore = useHealthStore();
  const onScreen = useIsOnScreen();
  watch(
    [onScreen, () => healthStore.of(connectionId)],
    ([isShown, health], [wasShown]) => {
      const isCurrent = wasShown && health?.lastElectionAtMs === store.of(connectionId).elections[0]?.atMs;
      // After a failure the previous list stays, and the next sample causes another attempt.
      if (isShown && !isCurrent && !isViewer()) store.load(connectionId).catch(() => undefined);
    },
    { immediate: true },
  );
  return computed(() => store.of(connectionId).elections);
}

/** Returns the recorded elections, together with those of the leaders that were only seen in office. */
export function useElectionRows(connectionId: string): ComputedRef<readonly ElectionRow[]> {
  const store = useElectionsStore();
  const cluster = useClusterStore();
  watch(
    [useLeaderElections(connectionId), () => cluster.of(connectionId).status],
    ([elections, status]) => {
      if (status === null) return;
      const rows = listElectionRows(elections, findLatestLeader(status));
      store.put(connectionId, { rows: keepUnobservedElections(rows, store.of(connectionId).rows) });
    },
    { immediate: true },
  );
  return computed(() => store.of(connectionId).rows);
}
