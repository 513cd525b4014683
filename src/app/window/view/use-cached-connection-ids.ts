/** Decides which connections keep their components while another connection is shown. */

import { computed, type ComputedRef } from 'vue';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';

const MAX_CACHED_CONNECTIONS = 8;

/**
 * Returns the IDs of the open connections that were shown last, in a stable order. Give each its own `KeepAlive`,
 * because a shared one cannot remove a single entry, and would retain the components of closed connections.
 */
export function useCachedConnectionIds(getShownId: () => string | null): ComputedRef<readonly string[]> {
  const connections = useConnectionsStore();
  const newestLast = computed<readonly string[]>((before = []) => {
    const shownId = getShownId();
    return [...before.filter((id) => id !== shownId), shownId ?? '']
      .filter((id) => connections.byId.has(id))
      .slice(-MAX_CACHED_CONNECTIONS);
  });
  return computed(() => newestLast.value.toSorted());
}
