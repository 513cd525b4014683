/** What each connection is used for: read while somebody looks at its overview. */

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
  /** When they were read, wall clock, ms; 0: never. */
  readonly atMs: number;
  readonly failure: Failure | null;
  /** What was another thing in the reading before, newest first. */
  readonly news: readonly News[];
}

export interface News {
  readonly atMs: number;
  readonly inhabitant: Inhabitant;
}

const NOTHING: OverviewFacts = { inhabitants: null, atMs: 0, failure: null, news: [] };
/** Of local servers, where one tries things out; others are somebody's at work. */
const AGAIN_LOCAL_MS = 3_000;
/** The clients of a sample tree come a moment after its servers. */
const SECOND_LOCAL_MS = 1_200;
const AGAIN_MS = 60_000;
const NEWS_MAX = 10;

/** Among its connections a server counts the one by which it is asked. */
export const sessionsAt = ({ connections }: { readonly connections: number | null }): number =>
  Math.max(0, (connections ?? 0) - 1);

/** The sessions on all servers that are up, or null if none reports its connections. The Overview and the sidebar share it. */
export function countConnectedSessions(
  servers: readonly { readonly reach: string; readonly connections: number | null }[],
): number | null {
  const reporting = servers.filter(({ reach, connections }) => reach === 'up' && connections !== null);
  return reporting.length === 0 ? null : reporting.reduce((sum, server) => sum + sessionsAt(server), 0);
}

/** The news, with what a reading tells otherwise than the one before. Each path once: a busy queue pushes nothing else out. */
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

  /** Keeps it current until `leave`, while the window can be seen. */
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
