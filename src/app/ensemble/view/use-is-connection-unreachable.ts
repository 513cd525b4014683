/**
 * Detects a connection that has not reached any server since it was opened. The main area of the window then explains
 * the problem. Connections to local ensembles are excluded, because a local ensemble reports its own failures.
 */

import type { Ref } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { getConnectionHealth, useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { listLocalEnsembles } from './stores/local-servers.ts';
import { useHasLasted } from '../../shared/view/base/use-has-lasted.ts';

/** How long to wait for the first successful connect before the UI shows "unreachable". Most servers respond sooner. */
const UNREACHABLE_DELAY_MS = 1_000;

export function useIsConnectionUnreachable(connection: () => ConnectionState | undefined): Readonly<Ref<boolean>> {
  const connections = useConnectionsStore();
  return useHasLasted(() => {
    const state = connection();
    if (state === undefined || state.source !== undefined || getConnectionHealth(state) !== 'waiting') return false;
    return (
      !connections.everConnected.has(state.connectionId) &&
      listLocalEnsembles().every(({ profileId }) => profileId !== state.profileId)
    );
  }, UNREACHABLE_DELAY_MS);
}
