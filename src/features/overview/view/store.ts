/**
 * Holds the usages, such as locks and queues, that were detected in the tree of each connection. The store refreshes
 * these usages periodically while the Overview is visible.
 */

import { defineStore } from 'pinia';
import type { DetectedUsage } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { isWindowVisible } from '../../../app/view/base/window-visibility.ts';
import { getBackend, toUiFailure, isCallCancelledError } from '../../../app/view/stores/backend.ts';
import { usePerConnectionState } from '../../../app/view/stores/connection-state.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';

export type { DetectedUsage } from '../contract.ts';

export interface OverviewState {
  readonly inhabitants: readonly DetectedUsage[] | null;
  readonly unreadable?: readonly string[];
  /** The wall-clock time of the last read in milliseconds, or 0 before the first read. */
  readonly atMs: number;
  readonly failure: Failure | null;
  /** The detected usages (products or recipes found in the tree) that changed between two polls, newest first. */
  readonly news: readonly DetectedUsageChange[];
}

export interface DetectedUsageChange {
  readonly atMs: number;
  readonly inhabitant: DetectedUsage;
}

const EMPTY_STATE: OverviewState = { inhabitants: null, atMs: 0, failure: null, news: [] };
/**
 * The poll interval for local servers. It is short because they are used for experiments, while other servers may carry
 * a real workload.
 */
const LOCAL_POLL_INTERVAL_MS = 3_000;
/** The second poll comes early, because the demo clients start shortly after their servers. */
const LOCAL_SECOND_POLL_DELAY_MS = 1_200;
const POLL_INTERVAL_MS = 60_000;
const MAX_USAGE_CHANGES = 10;

/**
 * Returns the number of client sessions on a server. It is the connection count minus one, because the server also
 * counts the connection of the status query.
 */
export const countServerSessions = ({ connections }: { readonly connections: number | null }): number =>
  Math.max(0, (connections ?? 0) - 1);

/**
 * Returns the total number of sessions on all reachable servers, or null if no server reports it. The Overview and the
 * sidebar both use this count.
 */
export function countConnectedSessions(
  servers: readonly { readonly reach: string; readonly connections: number | null }[],
): number | null {
  const reporting = servers.filter(({ reach, connections }) => reach === 'up' && connections !== null);
  return reporting.length === 0 ? null : reporting.reduce((sum, server) => sum + countServerSessions(server), 0);
}

/**
 * Adds each detected usage (a product or recipe found in the tree) that changed since the previous poll to the list of
 * changes. The list holds only one entry per path, so that a path that changes often cannot displace the other entries.
 */
export function mergeUsageChanges(
  { inhabitants: before, news }: OverviewState,
  after: readonly DetectedUsage[],
  atMs: number,
): DetectedUsageChange[] {
  const previousByPath = new Map(before?.map((usage) => [usage.path, JSON.stringify(usage)]));
  const newChanges = after
    .filter((usage) => previousByPath.has(usage.path) && previousByPath.get(usage.path) !== JSON.stringify(usage))
    .map((inhabitant) => ({ atMs, inhabitant }));
  return [
    ...newChanges,
    ...news.filter((old) => newChanges.every(({ inhabitant }) => inhabitant.path !== old.inhabitant.path)),
  ].slice(0, MAX_USAGE_CHANGES);
}

export const useOverviewStore = defineStore('overview', () => {
  const connections = useConnectionsStore();
  const timers = new Map<string, ReturnType<typeof setTimeout>>();
  const { of, put: update } = usePerConnectionState(EMPTY_STATE, unsubscribe);

  function unsubscribe(connectionId: string): void {
    clearTimeout(timers.get(connectionId));
    timers.delete(connectionId);
  }

  async function refresh(connectionId: string): Promise<void> {
    if (connections.byId.get(connectionId)?.state !== 'connected') return;
    try {
      const { inhabitants, unreadable } = await getBackend().call('overview.inhabitants', { connectionId });
      const atMs = Date.now();
      update(connectionId, {
        inhabitants,
        unreadable,
        atMs,
        failure: null,
        news: mergeUsageChanges(of(connectionId), inhabitants, atMs),
      });
    } catch (thrown) {
      if (!isCallCancelledError(thrown)) update(connectionId, { failure: toUiFailure(thrown) });
    }
  }

  /** Polls until `unsubscribe` is called. Polls are skipped while the window is hidden. */
  function subscribe(connectionId: string): void {
    unsubscribe(connectionId);
    const isLocal = connections.byId.get(connectionId)?.environment === 'local';
    const poll = (): void => {
      timers.set(connectionId, setTimeout(poll, isLocal ? LOCAL_POLL_INTERVAL_MS : POLL_INTERVAL_MS));
      if (isWindowVisible.value) void refresh(connectionId);
    };
    timers.set(connectionId, setTimeout(poll, isLocal ? LOCAL_SECOND_POLL_DELAY_MS : POLL_INTERVAL_MS));
    void refresh(connectionId);
  }

  return { of, subscribe, unsubscribe, refresh };
});
