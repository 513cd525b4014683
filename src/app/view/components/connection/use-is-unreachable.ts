/**
 * Tracks whether a connection has never reached a server since it was opened, so that the main area can explain why.
 * Local ensembles are excluded, because they report their own failures.
 */

import { computed, onBeforeUnmount, ref, watch, type Ref } from 'vue';
import type { ConnectionState } from '../../../contract/connections.ts';
import { getConnectionHealth, useConnectionsStore } from '../../stores/connections.ts';
import { listLocalEnsembles } from '../../stores/local-servers.ts';

/** How long a connection may wait before it is shown as unreachable. Most servers respond within this time. */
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
