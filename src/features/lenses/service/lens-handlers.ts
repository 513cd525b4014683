/**
 * Handles the `lenses.*` calls. These calls detect products such as Kafka in a znode tree, report the state of each
 * product, and explain individual znodes.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { DecisiveZnode, DetectedProduct, lensesCommands } from '../contract.ts';
import { explainZnodeWithLenses } from '../core/explain.ts';
import { findEnclosingProducts, findProductsBelow, findProductsAtDefaultPaths } from '../core/detect-products.ts';
import type { Lens } from '../core/kit/lens.ts';
import { matchesBelowAnyRoot, splitPathSegments } from '../core/kit/patterns.ts';
import { LENS_READ_BUDGETS, LensReader, toRevision, type LensZnodeSource } from '../core/kit/reader.ts';
import { readLensReport } from '../core/read-report.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { isKeeperError, KeeperError } from '#core/model/errors.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { createThrottle } from '#core/tasks/throttle.ts';
import type { ConnectionsService } from '#app/connections/service/connections-service.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '#app/shared/service/context.ts';
import { createNodeSourceReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import type { ZnodeTreeSource } from '#app/shared/service/znodes/node-source.ts';
import type { MonitoringCommandSender, PlatformAdapters } from '#app/shared/service/ports.ts';
import { createServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import type { NodeSourceRegistry } from '#app/sources/service/source-registry.ts';
import { SessionQueryCache } from '../../sessions/service/session-query-cache.ts';
import { createLensSourceForLiveEnsemble, createLensSourceForOpenedFile } from './lens-source.ts';
import { loadLenses, type CustomLensFolder, type LensRegistry } from './lens-registry.ts';

const PROGRESS_INTERVAL_MS = 250;
const POLICY = { setsWatches: true, watchesStats: true, isBulk: true, priority: 'background' } as const;

export interface LensHandlerDeps {
  readonly ports: Pick<PlatformAdapters, 'clock'>;
  readonly lensFolder: CustomLensFolder | undefined;
  readonly askServer: MonitoringCommandSender;
  readonly askAdmin: MonitoringCommandSender;
  readonly connections: ConnectionsService;
  readonly sources: NodeSourceRegistry;
  readonly emit: ServiceEventEmitFn;
}

/**
 * Creates the handlers of the `lenses.*` calls. All requests use the connection's own session, and so appear in its
 * request log.
 */
export function createLensHandlers(deps: LensHandlerDeps): CommandHandlersFor<keyof typeof lensesCommands> {
  const { ports, lensFolder, sources, emit } = deps;
  const openSource = createSourceOpener(deps);
  /**
   * The result of the most recent load of the lens folder. This cache avoids reading the folder each time the user
   * opens a znode.
   */
  let registry: Promise<LensRegistry> | undefined;
  const reload = (): Promise<LensRegistry> => (registry = loadLenses(lensFolder));

  return {
    async 'lenses.find'({ connectionId, below }, { signal }) {
      const { lenses, own } = await reload();
      const budget = below === null ? LENS_READ_BUDGETS.glance : LENS_READ_BUDGETS.search;
      const reader = new LensReader(await openSource({ connectionId }, signal), budget);
      const products = await (below === null
        ? findProductsAtDefaultPaths(reader, lenses)
        : findProductsBelow(reader, lenses, below));
      return { products, own, requests: reader.requests, incomplete: reader.incomplete };
    },

    async 'lenses.listSecretPatterns'() {
      const { lenses } = await (registry ?? reload());
      return Object.fromEntries(lenses.map((lens) => [lens.id, listSecretPatterns(lens)]));
    },

    'lenses.read': (params, call) =>
      sources.readSubscribed(params, call, POLICY, async (source) => {
        const { connectionId, lens: id, root, all, subscription } = params;
        const lens = (await reload()).lenses.find((each) => each.id === id);
        if (lens === undefined) return null;
        let product: DetectedProduct | null = null;
        const progress = createThrottle(ports.clock, PROGRESS_INTERVAL_MS, () =>
          emit('lenses.progress', { connectionId, lens: id, root, requests: reader.requests, product }),
        );
        const reader: LensReader = new LensReader(
          await openSource(params, call.signal, source),
          all ? LENS_READ_BUDGETS.all : LENS_READ_BUDGETS.first,
          subscription === undefined ? () => progress.request() : undefined,
        );
        const report = await readLensReport(reader, lens, root, {
          onDetected: (detected) => (product = detected),
        }).finally(() => progress.stop());
        // An unreadable product must not appear to be gone.
        const [deniedPath] = reader.denied;
        if (report === null && deniedPath !== undefined) throw new KeeperError(ErrorCode.NoAuth, deniedPath);
        return report;
      }),

    'lenses.readRevisions': (params, call) =>
      sources.readSubscribed(params, call, POLICY, (source) =>
        Promise.all(params.paths.map((path) => readRevision(source, path, call.signal))),
      ),

    async 'lenses.explain'({ connectionId, path, known }, { signal }) {
      const { lenses } = await (registry ?? reload());
      const reader = new LensReader(await openSource({ connectionId }, signal), LENS_READ_BUDGETS.glance);
      const explanation = await explainZnodeWithLenses(reader, lenses, known, path);
      if (explanation !== null || known.some(({ root }) => root !== '/' && isInSubtree(path, root))) return explanation;
      const hinted = lenses.filter((lens) => isTypicalPath(lens, path));
      return explainZnodeWithLenses(reader, lenses, await findEnclosingProducts(reader, hinted, path), path);
    },
  };
}

const listSecretPatterns = ({ nodes }: Lens): string[] =>
  nodes.filter(([, , value]) => value === 'secret').map(([pattern]) => pattern);

/** Whether a path justifies the reads that detect the lens's product around it. */
const isTypicalPath = (lens: Lens, path: string): boolean =>
  splitPathSegments(path).some((name) => lens.markerNames.includes(name)) ||
  listSecretPatterns(lens).some((pattern) => matchesBelowAnyRoot(pattern, path));

/** Lists the children, because only that sets a watch that reports a new or deleted child. */
async function readRevision(source: ZnodeTreeSource, path: string, signal: CancelSignal): Promise<DecisiveZnode> {
  try {
    const { stat } = await source.children(path, { wideAbove: LENS_READ_BUDGETS.first.children }, signal);
    return { path, revision: toRevision(stat) };
  } catch (error) {
    if (!isKeeperError(error, 'NoNode', 'NoAuth')) throw error;
    return { path, revision: error.code === 'NoNode' ? toRevision(null) : 'denied' };
  }
}

type SourceParams = Pick<CommandParams<'lenses.read'>, 'connectionId' | 'subscription' | 'sessionsMaxAgeMs'>;

function createSourceOpener({ ports, askServer, askAdmin, connections, sources }: LensHandlerDeps) {
  const caches = new WeakMap<ActiveEnsembleConnection, SessionQueryCache>();
  return async (
    { connectionId, subscription, sessionsMaxAgeMs = 0 }: SourceParams,
    signal: CancelSignal,
    source = sources.getBulk(connectionId),
  ): Promise<LensZnodeSource> => {
    const connection = connections.find(connectionId);
    const isPartial = sources.files.find(connectionId)?.pointInTime?.isPartial === true;
    if (connection === undefined) return { ...(await createLensSourceForOpenedFile(source, signal)), isPartial };
    const cache = caches.get(connection) ?? new SessionQueryCache();
    caches.set(connection, cache);
    const queries = createServerQueryDeps(connection, askServer, ports.clock, askAdmin);
    const nodes = createNodeSourceReadOperations(source, signal);
    const watchChildren = async (path: string): Promise<void> => {
      await nodes.names(path, 0).catch((error: unknown) => {
        if (!isKeeperError(error, 'NoNode', 'NoAuth')) throw error;
      });
    };
    return {
      ...createLensSourceForLiveEnsemble(nodes, queries, signal),
      ...(subscription && { watchChildren }),
      owners: async (sessions) =>
        (await cache.lookUpSessions({ ...queries, getMaxAgeMs: () => sessionsMaxAgeMs }, sessions)).at,
    };
  };
}
