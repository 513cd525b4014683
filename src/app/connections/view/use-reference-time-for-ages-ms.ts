/**
 * Provides the time from which ages such as "5 minutes ago" are computed. For a live ensemble, this is the current
 * time. For an opened data directory, it is the selected point in time.
 */

import { computed, type ComputedRef } from 'vue';
import { useConnectionsStore } from './stores/connections.ts';
import { useCurrentTimeMs } from '../../shared/view/components/base/use-current-time-ms.ts';

export function useReferenceTimeForAgesMs(connectionId: string): ComputedRef<number> {
  const connections = useConnectionsStore();
  const nowMs = useCurrentTimeMs();
  return computed(() => {
    const source = connections.byId.get(connectionId)?.source;
    return (source?.dataDir && source.atMs) ?? nowMs.value;
  });
}
