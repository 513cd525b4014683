/** Lets the owner of a local server list its watches, and expire or disconnect its sessions. */

import type { WatchKind } from '../core/model/session-timeline.ts';
import type { ClientRequestHandler } from './clients/client-request-handler.ts';
import type { ClientConnectionRegistry } from './clients/connection-registry.ts';
import type { SessionControl } from './clients/recording/session-recorder.ts';
import type { ServerSessionStore } from './processors/sessions.ts';
import type { ZkDatabase } from './tree/zk-database.ts';
import type { ListedWatch, ServerWatchRegistry } from './watches/server-watches.ts';

export interface SessionControlDeps {
  readonly database: ZkDatabase;
  readonly sessions: ServerSessionStore;
  readonly connections: ClientConnectionRegistry;
  readonly watches: ServerWatchRegistry;
  readonly requests: ClientRequestHandler;
  /** This is true on a leader and on a standalone server. */
  readonly expiresGlobalSessions: boolean;
  readonly leaderEpoch: number | null;
}

export function createSessionControl(deps: SessionControlDeps): SessionControl {
  const { database, sessions, connections, watches, requests, expiresGlobalSessions } = deps;

  function toWatchKind({ kind, path }: ListedWatch): WatchKind {
    if (kind === 'child') return 'children';
    if (kind === 'recursive') return 'persistentRecursive';
    if (kind === 'persistent') return kind;
    // The server keeps one table for both kinds. Only `exists` can watch a znode that is missing.
    return database.tree.summary(path) === undefined ? 'exists' : 'data';
  }

  function findWatches(of: Parameters<SessionControl['listWatches']>[0]): Iterable<ListedWatch> {
    if ('path' in of) return watches.listByPath(of.path);
    const connection = connections.findBySession(of.session);
    return connection === undefined ? [] : watches.listByConnection(connection.key);
  }

  return {
    leaderEpoch: deps.leaderEpoch,
    listGlobalSessions: () => Array.from(database.sessions.entries(), ([session]) => session),
    canExpire: (session) =>
      sessions.local?.has(session) === true || (expiresGlobalSessions && database.sessions.has(session)),
    // This is the call that the expiry timer makes.
    expire: (session) => requests.expire(session),
    disconnect(session) {
      const connection = connections.findBySession(session);
      if (connection === undefined || connection.ended) return false;
      connection.destroy('forced');
      return true;
    },
    *listWatches(of) {
      for (const watch of findWatches(of)) {
        const connection = connections.get(watch.connection);
        if (connection?.ended === false)
          yield { session: connection.sessionId, kind: toWatchKind(watch), path: watch.path };
      }
    },
    *listConnectionWatches(connection) {
      for (const watch of watches.listByConnection(connection)) yield { kind: toWatchKind(watch), path: watch.path };
    },
  };
}
