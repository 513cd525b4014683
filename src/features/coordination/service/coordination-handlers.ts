/**
 * The handlers of `coordination.*`. They find locks and other recipes at well-known paths, read the recipe at one path,
 * or scan a whole subtree.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { RecipeReport } from '../contract.ts';
import type { CommandParams } from '../../../app/contract/contract.ts';
import { createThrottle } from '../../../core/tasks/throttle.ts';
import { TransferEnsembleConnection } from '../../../core/transfer/endpoint.ts';
import type { ConnectionsService } from '../../../app/service/connections/connections-service.ts';
import type { ActiveEnsembleConnection } from '../../../app/service/connections/open-connection.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '../../../app/service/context.ts';
import { loadLenses, type CustomLensFolder } from '../../lenses/service/lens-registry.ts';
import type { MonitoringCommandSender } from '../../../app/service/ports.ts';
import { createServerQueryDeps } from '../../../app/service/server-queries/server-queries.ts';
import { listEphemeralPaths } from '../../sessions/service/client-registry.ts';
import { lookUpSessions } from '../../sessions/service/find-sessions.ts';
import type { NodeSourceRegistry } from '../../../app/service/sources/source-registry.ts';
import { createJobSessionProvider, type JobSessionDeps } from '../../../app/service/jobs/job-sessions.ts';
import {
  findAllRecipesInMemory,
  findRecipesWithinRequestLimit,
  readRecipeAtPath,
  scanForAllRecipes,
  type RecipeSearchContext,
} from './recipe-finder.ts';
import { createNodeSourceReadOperations, type NodeReadOperations } from '../../../app/service/scan/budgeted-reader.ts';

const PROGRESS_INTERVAL_MS = 250;

export interface CoordinationDeps extends JobSessionDeps {
  readonly lensFolder: CustomLensFolder | undefined;
  readonly askAdmin: MonitoringCommandSender;
  readonly connections: ConnectionsService;
  readonly sources: NodeSourceRegistry;
  readonly emit: ServiceEventEmitFn;
}

type CallName = 'coordination.find' | 'coordination.read' | 'coordination.search';

export function createCoordinationHandlers(deps: CoordinationDeps): CommandHandlersFor<CallName> {
  const {
    ports: { clock },
    lensFolder,
    connections,
    sources,
    askServer,
    askAdmin,
  } = deps;
  const createContext = async (connectionId: string, signal: CancelSignal): Promise<RecipeSearchContext> => {
    const connection = connections.find(connectionId);
    return {
      signal,
      lenses: (await loadLenses(lensFolder)).lenses,
      nowMs: sources.files.find(connectionId)?.pointInTime?.atMs ?? clock.wallMs(),
      // `connection` is undefined if the znodes come from a file. There are then no servers to ask for the client
      // address of a session.
      findSessionLocations: (sessions, lookupSignal) =>
        connection === undefined
          ? Promise.resolve({ at: new Map(), setting: null })
          : lookUpSessions(createServerQueryDeps(connection, askServer, clock, askAdmin), sessions, lookupSignal),
    };
  };
  const openNodes = (connectionId: string, signal: CancelSignal): NodeReadOperations => {
    const connection = connections.find(connectionId);
    const nodes = createNodeSourceReadOperations(sources.get(connectionId), signal);
    return connection === undefined ? nodes : { ...nodes, getTraits: () => connection.client.capabilities };
  };
  return {
    async 'coordination.find'({ connectionId, path, also = [] }, { signal }) {
      const connection = connections.find(connectionId);
      const listEphemerals = async (): Promise<string[] | null> =>
        connection === undefined
          ? null
          : listEphemeralPaths(
              createServerQueryDeps(connection, askServer, clock, askAdmin),
              connection.state().chroot,
              signal,
            );
      return findRecipesWithinRequestLimit(
        openNodes(connectionId, signal),
        path,
        await createContext(connectionId, signal),
        {
          also,
          listEphemerals,
        },
      );
    },
    'coordination.read': async ({ connectionId, path, watch }, { signal }) =>
      readRecipeAtPath(openNodes(connectionId, signal), path, watch, await createContext(connectionId, signal)),
    async 'coordination.search'(params, { signal }) {
      const connection = connections.find(params.connectionId);
      const context = await createContext(params.connectionId, signal);
      if (connection !== undefined) return search(deps, connection, params, context);
      // A file's tree is already in memory, so the scan needs no rate limit or separate session.
      return findAllRecipesInMemory(openNodes(params.connectionId, signal), params.path, context);
    },
  };
}

/** Scans a subtree for recipes. It uses dedicated sessions, so that browsing is not slowed down. */
async function search(
  deps: CoordinationDeps,
  connection: ActiveEnsembleConnection,
  { searchId, path, nodesPerSecondMax }: CommandParams<'coordination.search'>,
  searchContext: RecipeSearchContext,
): Promise<RecipeReport> {
  const {
    ports: { clock },
    emit,
  } = deps;
  const endpoint = new TransferEnsembleConnection(
    await createJobSessionProvider(deps, connection),
    clock,
    searchContext.signal,
  );
  const progress = { searchId, nodes: 0, found: 0 };
  const throttle = createThrottle(clock, PROGRESS_INTERVAL_MS, () => emit('coordination.progress', { ...progress }));
  const onProgress = (nodes: number, found: number): void => {
    Object.assign(progress, { nodes, found });
    throttle.request();
  };
  try {
    return await scanForAllRecipes(endpoint, { path, nodesPerSecondMax, onProgress }, searchContext);
  } finally {
    throttle.stop();
    await endpoint.close();
  }
}
