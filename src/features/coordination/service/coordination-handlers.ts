/**
 * The handlers of `coordination.*`. They find locks and other recipes at well-known paths, read the recipe at one path,
 * or scan a whole subtree.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { CoordinationReport } from '../contract.ts';
import type { Params } from '../../../app/contract/contract.ts';
import { createThrottle } from '../../../core/tasks/throttle.ts';
import { Endpoint } from '../../../core/transfer/endpoint.ts';
import type { ConnectionsService } from '../../../app/service/connections/connections-service.ts';
import type { OpenConnection } from '../../../app/service/connections/open-connection.ts';
import type { HandlersOf, Tell } from '../../../app/service/context.ts';
import { loadLenses, type LensFolder } from '../../lenses/service/shelf.ts';
import type { AskServer } from '../../../app/service/ports.ts';
import { askingOf } from '../../../app/service/server-queries/asking.ts';
import { listEphemeralPaths } from '../../sessions/service/client-book.ts';
import { findSessions } from '../../sessions/service/find-sessions.ts';
import type { Sources } from '../../../app/service/sources/sources.ts';
import { endpointSourceOf, type SessionParts } from '../../../app/service/jobs/job-sessions.ts';
import { findAll, findKnown, readOne, searchAll, type About } from './finder.ts';
import { nodesOfSource, type Nodes } from '../../../app/service/scan/nodes.ts';

const PROGRESS_INTERVAL_MS = 250;

export interface CoordinationParts extends SessionParts {
  readonly lensFolder: LensFolder | undefined;
  readonly askAdmin: AskServer;
  readonly connections: ConnectionsService;
  readonly sources: Sources;
  readonly tell: Tell;
}

type Names = 'coordination.find' | 'coordination.read' | 'coordination.search';

export function coordinationHandlers(parts: CoordinationParts): HandlersOf<Names> {
  const {
    ports: { clock },
    lensFolder,
    connections,
    sources,
    askServer,
    askAdmin,
  } = parts;
  const about = async (connectionId: string, signal: CancelSignal): Promise<About> => {
    const connection = connections.find(connectionId);
    return {
      signal,
      lenses: (await loadLenses(lensFolder)).lenses,
      nowMs: sources.files.find(connectionId)?.pointInTime?.atMs ?? clock.wallMs(),
      // An opened file has no servers, so the sessions' addresses cannot be looked up.
      findPlaces: (sessions, own) =>
        connection === undefined
          ? Promise.resolve({ at: new Map(), setting: null })
          : findSessions(askingOf(connection, askServer, clock, askAdmin), sessions, own),
    };
  };
  const openNodes = (connectionId: string, signal: CancelSignal): Nodes => {
    const connection = connections.find(connectionId);
    const nodes = nodesOfSource(sources.get(connectionId), signal);
    return connection === undefined ? nodes : { ...nodes, getTraits: () => connection.client.capabilities };
  };
  return {
    async 'coordination.find'({ connectionId, path, also = [] }, { signal }) {
      const connection = connections.find(connectionId);
      const listEphemerals = async (): Promise<string[] | null> =>
        connection === undefined
          ? null
          : listEphemeralPaths(askingOf(connection, askServer, clock, askAdmin), connection.state().chroot, signal);
      return findKnown(openNodes(connectionId, signal), path, await about(connectionId, signal), {
        also,
        listEphemerals,
      });
    },
    'coordination.read': async ({ connectionId, path, watch }, { signal }) =>
      readOne(openNodes(connectionId, signal), path, watch, await about(connectionId, signal)),
    async 'coordination.search'(params, { signal }) {
      const connection = connections.find(params.connectionId);
      const context = await about(params.connectionId, signal);
      if (connection !== undefined) return search(parts, connection, params, context);
      // A file's tree is already in memory, so the scan needs no rate limit or separate session.
      return findAll(openNodes(params.connectionId, signal), params.path, context);
    },
  };
}

/** Scans a subtree for recipes. It uses dedicated sessions, so that browsing is not slowed down. */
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
