/**
 * Tracks whether a connection has never reached a server since it was opened, so that the main area can explain why.
 * Local ensembles are excluded, because they report their own failures.
 */

import { computed, onBeforeUnmount, ref, watch, type Ref } from 'vue';
import type { ConnectionState } from '../../../contract/connections.ts';
import { healthOf, useConnectionsStore } from '../../stores/connections.ts';
import { listLocalEnsembles } from '../../stores/local-servers.ts';

/** Most servers respond within this time. */
const SHOWN_AFTER_MS = 1_000;

export function useUnreached(connection: () => ConnectionState | undefined): Readonly<Ref<boolean>> {
  const connections = useConnectionsStore();
  const shown = ref<boolean>(false);
  const waits = computed(() => {
    const state = connection();
    if (state === undefined || state.source !== undefined || healthOf(state) !== 'waiting') return false;
    return (
      !connections.seen.has(state.connectionId) &&
      listLocalEnsembles().every(({ profileId }) => profileId !== state.profileId)
    );
  });
  let timer: ReturnType<typeof setTimeout> | undefined;
  watch(
    waits,
    (now) => {
      clearTimeout(timer);
      shown.value = false;
      if (now) timer = setTimeout(() => (shown.value = true), SHOWN_AFTER_MS);
    },
    { immediate: true },
  );
  onBeforeUnmount(() => clearTimeout(timer));
  return shown;
}
