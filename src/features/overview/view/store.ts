/** Holds the detected usages of each connection, and polls them while the Overview is visible. */

import { defineStore } from 'pinia';
import type { Inhabitant } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { windowShown } from '../../../app/view/base/window-shown.ts';
import { backend, failureOf, isCancelled } from '../../../app/view/stores/backend.ts';
import { useConnectionState } from '../../../app/view/stores/connection-state.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';

export type { Inhabitant } from '../contract.ts';

export interface OverviewFacts {
  readonly inhabitants: readonly Inhabitant[] | null;
  readonly unreadable?: readonly string[];
  /** The wall-clock time of the last read in milliseconds, or 0 before the first read. */
  readonly atMs: number;
  readonly failure: Failure | null;
  /** The usages that changed between two polls, newest first. */
  readonly news: readonly News[];
}

export interface News {
  readonly atMs: number;
  readonly inhabitant: Inhabitant;
}

const NOTHING: OverviewFacts = { inhabitants: null, atMs: 0, failure: null, news: [] };
/** Local servers are polled often because they are used for experiments. Other servers may carry a real workload. */
const AGAIN_LOCAL_MS = 3_000;
/** The second poll comes early, because the demo clients start shortly after their servers. */
const SECOND_LOCAL_MS = 1_200;
const AGAIN_MS = 60_000;
const NEWS_MAX = 10;

/** Returns a server's connection count minus one, because the server also counts the connection that queries it. */
export const sessionsAt = ({ connections }: { readonly connections: number | null }): number =>
  Math.max(0, (connections ?? 0) - 1);

/**
 * Returns the total number of sessions on all reachable servers, or null if no server reports it. The Overview and the
 * sidebar both use this count.
 */
export function countConnectedSessions(
  servers: readonly { readonly reach: string; readonly connections: number | null }[],
): number | null {
  const reporting = servers.filter(({ reach, connections }) => reach === 'up' && connections !== null);
  return reporting.length === 0 ? null : reporting.reduce((sum, server) => sum + sessionsAt(server), 0);
}

/**
 * Adds the usages that differ from the previous poll to the list of changes. Each path appears once, so that a busy
 * queue cannot displace the other entries.
 */
export function newsAfter(
  { inhabitants: before, news }: OverviewFacts,
  after: readonly Inhabitant[],
  atMs: number,
): News[] {
  const known = new Map(before?.map((one) => [one.path, JSON.stringify(one)]));
  const fresh = after
    .filter((one) => known.has(one.path) && known.get(one.path) !== JSON.stringify(one))
    .map((inhabitant) => ({ atMs, inhabitant }));
  return [
    ...fresh,
    ...news.filter((old) => fresh.every(({ inhabitant }) => inhabitant.path !== old.inhabitant.path)),
  ].slice(0, NEWS_MAX);
}

export const useOverviewStore = defineStore('overview', () => {
  const connections = useConnectionsStore();
  const timers = new Map<string, ReturnType<typeof setTimeout>>();
  const { of, put } = useConnectionState(NOTHING, leave);

  function leave(connectionId: string): void {
    clearTimeout(timers.get(connectionId));
    timers.delete(connectionId);
  }

  async function refresh(connectionId: string): Promise<void> {
    if (connections.byId.get(connectionId)?.state !== 'connected') return;
    try {
      const { inhabitants, unreadable } = await backend().call('overview.inhabitants', { connectionId });
      const atMs = Date.now();
      put(connectionId, {
        inhabitants,
        unreadable,
        atMs,
        failure: null,
        news: newsAfter(of(connectionId), inhabitants, atMs),
      });
    } catch (thrown) {
      if (!isCancelled(thrown)) put(connectionId, { failure: failureOf(thrown) });
    }
  }

  /** Polls until `unsubscribe` is called. Polls are skipped while the window is hidden. */
  function look(connectionId: string): void {
    leave(connectionId);
    const isLocal = connections.byId.get(connectionId)?.environment === 'local';
    const again = (): void => {
      timers.set(connectionId, setTimeout(again, isLocal ? AGAIN_LOCAL_MS : AGAIN_MS));
      if (windowShown.value) void refresh(connectionId);
    };
    timers.set(connectionId, setTimeout(again, isLocal ? SECOND_LOCAL_MS : AGAIN_MS));
    void refresh(connectionId);
  }

  return { of, look, leave, refresh };
});
