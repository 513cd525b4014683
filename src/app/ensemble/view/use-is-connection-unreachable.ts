/**
 * Detects a connection that has not reached any server since it was opened. The main area of the window then explains
 * the problem. Connections to local ensembles are excluded, because a local ensemble reports its own failures.
 */

import { computed, onBeforeUnmount, ref, watch, type Ref } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { getConnectionHealth, useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { listLocalEnsembles } from './stores/local-servers.ts';

/** How long to wait for the first successful connect before the UI shows "unreachable". Most servers respond sooner. */
const UNREACHABLE_DELAY_MS = 1_000;

export function useIsConnectionUnreachable(connection: () => ConnectionState | undefined): Readonly<Ref<boolean>> {
  const connections = useConnectionsStore();
  const isUnreachable = ref<boolean>(false);
  const isWaiting = computed(() => {
    const state = connection();
    if (state === undefined || state.source !== undefined || getConnectionHealth(state) !== 'waiting') return false;
    return (
      !connections.everConnected.has(state.connectionId) &&
      listLocalEnsembles().every(({ profileId }) => profileId !== state.profileId)
    );
  });
  let timer: ReturnType<typeof setTimeout> | undefined;
  watch(
    isWaiting,
    (waiting) => {
      clearTimeout(timer);
      isUnreachable.value = false;
      if (waiting) timer = setTimeout(() => (isUnreachable.value = true), UNREACHABLE_DELAY_MS);
    },
    { immediate: true },
  );
  onBeforeUnmount(() => clearTimeout(timer));
  return isUnreachable;
}
