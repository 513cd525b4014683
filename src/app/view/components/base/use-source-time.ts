/**
 * Provides the reference time for computing ages: the current time, or the point in time that an opened data directory
 * shows.
 */

import { computed, type ComputedRef } from 'vue';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useSeconds } from './use-seconds.ts';

export function useSourceTime(connectionId: string): ComputedRef<number> {
  const connections = useConnectionsStore();
  const nowMs = useSeconds();
  return computed(() => {
    const source = connections.byId.get(connectionId)?.source;
    return (source?.dataDir && source.atMs) ?? nowMs.value;
  });
}
