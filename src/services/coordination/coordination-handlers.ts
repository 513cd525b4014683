/** Answers who holds what: at well-known paths, at one path as it is now, and below a path in a search of its own. */

import type { CancelSignal } from '../../base/signal.ts';
import type { CoordinationReport } from '../../contract/coordination.ts';
import type { Params } from '../../contract/contract.ts';
import { createThrottle } from '../../tasks/throttle.ts';
import { Endpoint } from '../../transfer/endpoint.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import type { HandlersOf, Tell } from '../context.ts';
import type { AskServer } from '../ports.ts';
import { askClients } from '../sessions/ask-clients.ts';
import { askingOf } from '../sessions/asking.ts';
import { ownedByDump } from '../sessions/client-book.ts';
import { findSessions } from '../sessions/find-sessions.ts';
import type { Sources } from '../sources/sources.ts';
import { endpointSourceOf, type SessionParts } from '../transfer/job-sessions.ts';
import { findAll, findKnown, readOne, searchAll, type About } from './finder.ts';
import { nodesOfSource } from './nodes.ts';

const PROGRESS_INTERVAL_MS = 250;

export interface CoordinationParts extends SessionParts {
  readonly askAdmin: AskServer;
  readonly connections: ConnectionsService;
  readonly sources: Sources;
  readonly tell: Tell;
}

type Names = 'coordination.find' | 'coordination.read' | 'coordination.search';

export function coordinationHandlers(parts: CoordinationParts): HandlersOf<Names> {
  const {
    ports: { clock },
    connections,
    sources,
    askServer,
    askAdmin,
  } = parts;
  const about = (connectionId: string, signal: CancelSignal): About => {
    const connection = connections.find(connectionId);
    return {
      signal,
      nowMs: sources.files.find(connectionId)?.dataDir?.shown.atMs ?? clock.wallMs(),
      // A file has no servers that could tell.
      findPlaces: (sessions, own) =>
        connection === undefined
          ? Promise.resolve({ at: new Map(), setting: null })
          : findSessions(askingOf(connection, askServer, clock, askAdmin), sessions, own),
    };
  };
  /** Of local servers alone, where a developer's own locks are wanted wherever they lie, and `dump` disturbs nobody. */
  async function ephemeralsOf(connectionId: string, signal: CancelSignal): Promise<string[]> {
    const connection = connections.find(connectionId);
    if (connection?.state().environment !== 'local') return [];
    const round = await askClients(askingOf(connection, askServer, clock), false, signal);
    return [...(ownedByDump(round, connection.state().chroot)?.ephemerals.values() ?? [])].flat();
  }
  return {
    async 'coordination.find'({ connectionId, path, also = [] }, { signal }) {
      const ephemerals = path === null ? await ephemeralsOf(connectionId, signal) : [];
      return findKnown(nodesOfSource(sources.get(connectionId), signal), path, about(connectionId, signal), {
        also,
        ephemerals,
      });
    },
    'coordination.read': ({ connectionId, path, watch }, { signal }) =>
      readOne(nodesOfSource(sources.get(connectionId), signal), path, watch, about(connectionId, signal)),
    'coordination.search': (params, { signal }) => {
      const connection = connections.find(params.connectionId);
      if (connection !== undefined) return search(parts, connection, params, about(params.connectionId, signal));
      // What is in memory costs nobody anything.
      return findAll(
        nodesOfSource(sources.get(params.connectionId), signal),
        params.path,
        about(params.connectionId, signal),
      );
    },
  };
}

/** In sessions of its own, so that browsing is not slowed. */
async function search(
  parts: CoordinationParts,
  connection: OpenConnection,
  { searchId, path, nodesPerSecondMax }: Params<'coordination.search'>,
  about: About,
): Promise<CoordinationReport> {
  const {
    ports: { clock },
    tell,
  } = parts;
  const endpoint = new Endpoint(await endpointSourceOf(parts, connection), clock, about.signal);
  const progress = { searchId, nodes: 0, found: 0 };
  const throttle = createThrottle(clock, PROGRESS_INTERVAL_MS, () => tell('coordination.progress', { ...progress }));
  const onProgress = (nodes: number, found: number): void => {
    Object.assign(progress, { nodes, found });
    throttle.request();
  };
  try {
    return await searchAll(endpoint, { path, nodesPerSecondMax, onProgress }, about);
  } finally {
    throttle.stop();
    await endpoint.close();
  }
}
