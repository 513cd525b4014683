/**
 * Provides the reference time for computing ages: the current time, or the point in time that an opened data directory
 * shows.
 */

import { computed, type ComputedRef } from 'vue';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useCurrentTimeMs } from './use-current-time.ts';

export function useAgeReferenceTimeMs(connectionId: string): ComputedRef<number> {
  const connections = useConnectionsStore();
  const nowMs = useCurrentTimeMs();
  return computed(() => {
    const source = connections.byId.get(connectionId)?.source;
    return (source?.dataDir && source.atMs) ?? nowMs.value;
  });
}
