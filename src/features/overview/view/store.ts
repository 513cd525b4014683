/**
 * Holds the usages, such as locks and queues, that were detected in the tree of each connection. The store refreshes
 * these usages periodically while the Overview is visible.
 */

import { defineStore } from 'pinia';
import { watch } from 'vue';
import type { DetectedUsage } from '../contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import type { IncompleteReasons } from '#core/model/completeness.ts';
import { isUserIdle } from '#app/shared/view/base/user-activity.ts';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { getBackend, toUiFailure, isCallCancelledError } from '#app/shared/view/stores/backend.ts';
import { usePerConnectionState } from '#app/connections/view/stores/connection-state.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { countServerSessions } from '../../sessions/view/session-text.ts';

export type { DetectedUsage } from '../contract.ts';

export interface OverviewState {
  readonly usages: readonly DetectedUsage[] | null;
  readonly unreadable?: readonly string[];
  readonly incomplete?: IncompleteReasons;
  /** The wall-clock time of the last read in milliseconds, or 0 before the first read. */
  readonly atMs: number;
  readonly failure: Failure | null;
}

const EMPTY_STATE: OverviewState = { usages: null, atMs: 0, failure: null };
/**
 * The poll interval for local servers. It is short because they are used for experiments, while other servers may carry
 * a real workload.
 */
const LOCAL_POLL_INTERVAL_MS = 3_000;
const LOCAL_IDLE_POLL_INTERVAL_MS = 12_000;
/** The second poll comes early, because the demo clients start shortly after their servers. */
const LOCAL_SECOND_POLL_DELAY_MS = 1_200;
const POLL_INTERVAL_MS = 60_000;

/**
 * Returns the total number of sessions on all reachable servers, or null if no server reports it. The Overview and the
 * rail both use this count.
 */
export function countConnectedSessions(
  servers: readonly { readonly reach: string; readonly connections: number | null }[],
): number | null {
  const reporting = servers.filter(({ reach, connections }) => reach === 'up' && connections !== null);
  return reporting.length === 0 ? null : reporting.reduce((sum, server) => sum + countServerSessions(server), 0);
}

export const useOverviewStore = defineStore('overview', () => {
  const connections = useConnectionsStore();
  const timers = new Map<string, ReturnType<typeof setTimeout>>();
  const { of, put: update } = usePerConnectionState(EMPTY_STATE, unsubscribe);

  const isLocalConnection = (connectionId: string): boolean =>
    connections.byId.get(connectionId)?.environment === 'local';

  function unsubscribe(connectionId: string): void {
    clearTimeout(timers.get(connectionId));
    timers.delete(connectionId);
  }

  async function refresh(connectionId: string): Promise<void> {
    if (!connections.liveSessions.has(connectionId)) return;
    try {
      const { usages, unreadable, incomplete } = await getBackend().call('overview.detectUsages', { connectionId });
      update(connectionId, { usages, unreadable, incomplete, atMs: Date.now(), failure: null });
    } catch (thrown) {
      if (!isCallCancelledError(thrown)) update(connectionId, { failure: toUiFailure(thrown) });
    }
  }

  /** Polls until `unsubscribe` is called. Polling pauses while the window is hidden. */
  function subscribe(connectionId: string): void {
    unsubscribe(connectionId);
    const isLocal = isLocalConnection(connectionId);
    const poll = (): void => {
      const localIntervalMs = isUserIdle.value ? LOCAL_IDLE_POLL_INTERVAL_MS : LOCAL_POLL_INTERVAL_MS;
      if (!isWindowVisible.value) return;
      timers.set(connectionId, setTimeout(poll, isLocal ? localIntervalMs : POLL_INTERVAL_MS));
      void refresh(connectionId);
    };
    timers.set(connectionId, setTimeout(poll, isLocal ? LOCAL_SECOND_POLL_DELAY_MS : POLL_INTERVAL_MS));
    void refresh(connectionId);
  }

  // Refresh immediately when the window is restored. Local servers are also queried when the user returns.
  watch([isWindowVisible, isUserIdle], ([isVisible, isIdle], [wasVisible]) => {
    if (!isVisible) return;
    for (const connectionId of [...timers.keys()])
      if (!wasVisible || (!isIdle && isLocalConnection(connectionId))) subscribe(connectionId);
  });

  return { of, subscribe, unsubscribe, refresh };
});
