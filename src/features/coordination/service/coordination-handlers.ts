/**
 * The handlers of `coordination.*`. They find locks and other recipes at well-known paths, read the recipe at one path,
 * or scan a whole subtree.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { createReadAccount } from '#core/client/read-policy.ts';
import type { RecipeReport } from '../contract.ts';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import { createThrottle } from '#core/tasks/throttle.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import type { ConnectionsService } from '#app/connections/service/connections-service.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '#app/shared/service/context.ts';
import type { TaskManager } from '#app/shared/service/shell/tasks.ts';
import { loadLenses, type CustomLensFolder } from '../../lenses/service/lens-registry.ts';
import type { MonitoringCommandSender } from '#app/shared/service/ports.ts';
import { createServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import type { ZnodeTreeSource } from '#app/shared/service/znodes/node-source.ts';
import { isKeeperError } from '#core/model/errors.ts';
import { WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { isEphemeralStat } from '#core/model/stat.ts';
import { SessionQueryCache } from '../../sessions/service/session-query-cache.ts';
import type { NodeSourceRegistry } from '#app/sources/service/source-registry.ts';
import { createJobSessionProvider, type JobSessionDeps } from '#app/connections/service/job-sessions.ts';
import {
  findAllRecipesInMemory,
  findRecipesWithinRequestLimit,
  readRecipeAtPath,
  scanForAllRecipes,
  type RecipeSearchContext,
  type RecipeSearchHints,
} from './recipe-finder.ts';
import { createNodeSourceReadOperations, type NodeReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';

const PROGRESS_INTERVAL_MS = 250;
const POLICY = { setsWatches: true, isBulk: true, priority: 'background' } as const;
/** Limits the rate of four-letter commands. Without multiRead, polling needs most of a connection's request budget. */
const PAUSE_PER_COMMAND_MS = { withMultiRead: 500, withoutMultiRead: 2_000 };

export interface CoordinationDeps extends JobSessionDeps {
  readonly lensFolder: CustomLensFolder | undefined;
  readonly askAdmin: MonitoringCommandSender;
  readonly connections: ConnectionsService;
  readonly sources: NodeSourceRegistry;
  readonly tasks: TaskManager;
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
  const caches = new WeakMap<ActiveEnsembleConnection, SessionQueryCache>();
  async function createContext(
    { connectionId, subscription, sessionsMaxAgeMs = 0 }: Omit<CommandParams<'coordination.read'>, 'path'>,
    signal: CancelSignal,
  ): Promise<RecipeSearchContext & RecipeSearchHints> {
    const { lenses } = await loadLenses(lensFolder);
    const context = { signal, lenses, nowMs: sources.files.find(connectionId)?.pointInTime?.atMs ?? clock.wallMs() };
    const connection = connections.find(connectionId);
    // A file has no servers that could report its sessions.
    if (connection === undefined)
      return { ...context, findSessionLocations: () => Promise.resolve({ at: new Map(), setting: null }) };
    const cache = caches.get(connection) ?? new SessionQueryCache();
    caches.set(connection, cache);
    const hasMultiRead = connection.client.capabilities.features.multiRead === 'yes';
    const pauseMs = PAUSE_PER_COMMAND_MS[hasMultiRead ? 'withMultiRead' : 'withoutMultiRead'];
    const getMaxAgeMs = (commands: number): number =>
      subscription?.readsAll === false ? Math.max(sessionsMaxAgeMs, commands * pauseMs) : 0;
    const queries = {
      ...createServerQueryDeps(connection, askServer, clock, askAdmin, createReadAccount('report')),
      getMaxAgeMs,
    };
    return {
      ...context,
      findSessionLocations: (sessions) => cache.lookUpSessions(queries, sessions),
      listEphemerals: () => cache.listEphemerals(queries, connection.state().chroot),
    };
  }
  return {
    'coordination.find': (params, call) =>
      sources.readSubscribed(params, call, { ...POLICY, purpose: 'report' }, async (source) => {
        const { path, also = [], subscription } = params;
        const context = await createContext(params, call.signal);
        const nodes = openNodes(source, call.signal);
        return findRecipesWithinRequestLimit(subscription ? watchEmptyParents(nodes) : nodes, path, context, {
          ...context,
          also,
        });
      }),
    'coordination.read': (params, call) =>
      sources.readSubscribed(params, call, POLICY, async (source) => {
        const isSubscribed = params.subscription !== undefined;
        const context = await createContext(params, call.signal);
        // The user has selected this recipe, so a repeated call is either complete or fails.
        const nodes = { ...openNodes(source, call.signal), isAutomatic: false };
        const report = await readRecipeAtPath(nodes, params.path, isSubscribed, context);
        // This throws for a missing or unreadable lock, which would otherwise appear to be free.
        if (report === null && isSubscribed)
          await source.children(params.path, { wideAbove: WIDE_PARENT_CHILDREN }, call.signal);
        return report;
      }),
    'coordination.search': (params, call) =>
      deps.tasks.run({ title: null, connectionId: params.connectionId, signal: call.signal }, async ({ signal }) => {
        const connection = connections.find(params.connectionId);
        const context = await createContext(params, signal);
        if (connection !== undefined) return search(deps, connection, params, context);
        // A file's tree is already in memory, so the scan needs no rate limit or separate session.
        return findAllRecipesInMemory(openNodes(sources.get(params.connectionId), signal), params.path, context);
      }),
  };
}

const openNodes = (source: ZnodeTreeSource, signal: CancelSignal): NodeReadOperations => ({
  ...createNodeSourceReadOperations(source, signal),
  ...(source.getTraits && { getTraits: source.getTraits }),
});

/** Also lists each znode that may be a free lock or an empty service, so that a watch reports its first child. */
const watchEmptyParents = (nodes: NodeReadOperations): NodeReadOperations => ({
  ...nodes,
  async stat(path) {
    const stat = await nodes.stat(path);
    if (stat?.numChildren === 0 && !isEphemeralStat(stat) && (stat.cversion > 0 || stat.dataLength === 0))
      await nodes.names(path, stat).catch((error: unknown) => {
        if (!isKeeperError(error, 'NoNode', 'NoAuth')) throw error;
      });
    return stat;
  },
});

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
