/**
 * Handles the `lenses.*` calls. These calls detect products such as Kafka in a znode tree, report the state of each
 * product, and explain individual znodes.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { createReadAccount, type ReadAccount } from '#core/client/read-policy.ts';
import type { DecisiveZnode, DetectedProduct, LensReadOutcome, lensesCommands } from '../contract.ts';
import { explainZnodeWithLenses } from '../core/explain.ts';
import { findEnclosingProducts, findProductsBelow, findProductsAtDefaultPaths } from '../core/detect-products.ts';
import type { Lens } from '../core/kit/lens.ts';
import { matchesBelowAnyRoot, splitPathSegments } from '../core/kit/patterns.ts';
import {
  LENS_READ_BUDGETS,
  LensReader,
  toRevision,
  type LensReadBudget,
  type LensZnodeSource,
} from '../core/kit/reader.ts';
import { readLensReport } from '../core/read-report.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { isKeeperError, KeeperError } from '#core/model/errors.ts';
import { estimateListBytes, LARGE_REPLY_BYTES, MAX_AUTOMATIC_RESULT_BYTES } from '#core/model/read-cost.ts';
import type { Stat } from '#core/model/stat.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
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
import { ReportAdmission } from './report-admission.ts';

const PROGRESS_INTERVAL_MS = 250;
const POLICY = {
  setsWatches: true,
  watchesStats: true,
  isBulk: true,
  priority: 'background',
  purpose: 'report',
} as const;
/** With long names, a longer list would not fit into a report's bytes. Skipping it keeps the rest of the report live. */
export const MAX_AUTOMATIC_CHILDREN = 1_000 * Math.floor(MAX_AUTOMATIC_RESULT_BYTES / estimateListBytes(1_000));
/** A longer list is not read again after each change. Polling its parent's stat finds the change instead. */
const MAX_WATCHED_CHILDREN = Math.floor(LARGE_REPLY_BYTES / estimateListBytes(1));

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
  const { lensFolder, sources } = deps;
  const openSource = createSourceOpener(deps);
  /**
   * The result of the most recent load of the lens folder. This cache avoids reading the folder each time the user
   * opens a znode.
   */
  let registry: Promise<LensRegistry> | undefined;
  const reload = (): Promise<LensRegistry> => (registry = loadLenses(lensFolder));
  const readReport = createReportReader(deps, openSource, reload);

  return {
    async 'lenses.find'({ connectionId, below }, { signal }) {
      const { lenses, own } = await reload();
      const budget = below === null ? LENS_READ_BUDGETS.glance : LENS_READ_BUDGETS.search;
      const source = sources.getBulk(connectionId, below === null ? 'detection' : 'job');
      const reader = new LensReader(await openSource({ connectionId }, signal, source), budget);
      const products = await (below === null
        ? findProductsAtDefaultPaths(reader, lenses)
        : findProductsBelow(reader, lenses, below));
      return { products, own, requests: reader.requests, incomplete: reader.incomplete };
    },

    async 'lenses.listSecretPatterns'() {
      const { lenses } = await (registry ?? reload());
      return Object.fromEntries(lenses.map((lens) => [lens.id, listSecretPatterns(lens)]));
    },

    'lenses.read': createReadHandler(deps, readReport),

    'lenses.readRevisions': (params, call) =>
      sources.readSubscribed(params, call, POLICY, (source) =>
        Promise.all(params.paths.map((path) => readRevision(source, path, call.signal))),
      ),

    async 'lenses.explain'({ connectionId, path, known }, { signal }) {
      const { lenses } = await (registry ?? reload());
      const source = await openSource({ connectionId }, signal, sources.getBulk(connectionId, 'detection'));
      // The open znode comes first, so a large value is not read a second time after each change.
      const valueReader = new LensReader(source, { ...LENS_READ_BUDGETS.glance, bytes: LARGE_REPLY_BYTES });
      const explanation = await explainZnodeWithLenses(valueReader, lenses, known, path);
      if (explanation !== null || known.some(({ root }) => root !== '/' && isInSubtree(path, root))) return explanation;
      const hinted = lenses.filter((lens) => isTypicalPath(lens, path));
      const reader = new LensReader(source, LENS_READ_BUDGETS.glance);
      const found = await explainZnodeWithLenses(
        valueReader,
        lenses,
        await findEnclosingProducts(reader, hinted, path),
        path,
      );
      // Null would say that the znode is not a secret.
      if (found === null && reader.refusal !== null) throw reader.refusal;
      return found;
    },
  };
}

function createReadHandler(
  { connections, sources }: LensHandlerDeps,
  readReport: ReturnType<typeof createReportReader>,
): CommandHandlersFor<'lenses.read'>['lenses.read'] {
  const admissions = new WeakMap<ActiveEnsembleConnection, ReportAdmission>();
  return async (params, call): Promise<LensReadOutcome> => {
    const { connectionId, lens, root, all, subscription, isPaced = false } = params;
    const limits = LENS_READ_BUDGETS[all ? 'all' : 'first'];
    const connection = connections.find(connectionId);
    if (connection === undefined) {
      const { report } = await readReport(params, sources.get(connectionId), limits, call.signal);
      return { report, withheld: null };
    }
    const admission = admissions.get(connection) ?? new ReportAdmission(connection.client.readPolicy);
    admissions.set(connection, admission);
    const cost = admission.getCost(lens + root);
    const read = async (source: ZnodeTreeSource, maxPrice: number, job?: ReadAccount): Promise<LensReadOutcome> => {
      const children = all ? limits.children : MAX_AUTOMATIC_CHILDREN;
      const { report, reader } = await readReport(params, source, { ...limits, children, maxPrice }, call.signal, job);
      // A subscription keeps what it has read, and continues when the budget allows.
      if (subscription !== undefined && reader.refusal !== null) throw reader.refusal;
      const withheld = admission.settle(cost, reader.price);
      const isUseful =
        !reader.price.isExceeded || (withheld?.retryAfterMs === null && report?.product.certain === true);
      return isUseful ? { report, withheld } : { withheld };
    };
    if (all) {
      const job = createReadAccount('job');
      return read(sources.getBulk(connectionId, job), Infinity, job);
    }
    const withheld = admission.checkLoss(cost) ?? (subscription ? null : admission.checkBudget(cost, isPaced));
    if (withheld !== null) return { withheld };
    if (subscription !== undefined)
      return sources.readSubscribed(params, call, POLICY, (source) => read(source, MAX_AUTOMATIC_RESULT_BYTES));
    cost.runningReads++;
    return read(sources.getBulk(connectionId, cost.account), admission.availableBytes).finally(
      () => cost.runningReads--,
    );
  };
}

const createReportReader =
  (
    { ports, emit }: LensHandlerDeps,
    openSource: ReturnType<typeof createSourceOpener>,
    reload: () => Promise<LensRegistry>,
  ) =>
  async (
    params: CommandParams<'lenses.read'>,
    source: ZnodeTreeSource,
    budget: LensReadBudget,
    signal: CancelSignal,
    job?: ReadAccount,
  ) => {
    const { connectionId, lens: id, root, subscription } = params;
    const lens = (await reload()).lenses.find((each) => each.id === id);
    let product: DetectedProduct | null = null;
    const progress = createThrottle(ports.clock, PROGRESS_INTERVAL_MS, () =>
      emit('lenses.progress', {
        connectionId,
        lens: id,
        root,
        requests: reader.requests,
        bytes: job?.bytes ?? reader.bytes,
        product,
      }),
    );
    const pending = createCancelSource(signal);
    const reader: LensReader = new LensReader(await openSource(params, pending.signal, source), budget);
    if (subscription === undefined) reader.onReply = () => progress.request();
    try {
      const report = lens
        ? await readLensReport(reader, lens, root, { onDetected: (found) => (product = found) })
        : null;
      // An unreadable product must not appear to be gone.
      const [deniedPath] = reader.denied;
      if (report === null && deniedPath !== undefined) throw new KeeperError(ErrorCode.NoAuth, deniedPath);
      return { report, reader };
    } catch (error) {
      // After a lost connection, the reads that are still queued would go to the next server.
      pending.cancel();
      throw error;
    } finally {
      pending.release();
      progress.stop();
    }
  };

const listSecretPatterns = ({ nodes }: Lens): string[] =>
  nodes.filter(([, , value]) => value === 'secret').map(([pattern]) => pattern);

/** Whether a path justifies the reads that detect the lens's product around it. */
const isTypicalPath = (lens: Lens, path: string): boolean =>
  splitPathSegments(path).some((name) => lens.markerNames.includes(name)) ||
  listSecretPatterns(lens).some((pattern) => matchesBelowAnyRoot(pattern, path));

/** Lists the children, because only that sets a watch that reports a new or deleted child. */
async function readRevision(source: ZnodeTreeSource, path: string, signal: CancelSignal): Promise<DecisiveZnode> {
  try {
    const { stat } = await source.children(path, { wideAbove: MAX_WATCHED_CHILDREN }, signal);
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
    source: ZnodeTreeSource,
  ): Promise<LensZnodeSource> => {
    const connection = connections.find(connectionId);
    const isPartial = sources.files.find(connectionId)?.pointInTime?.isPartial === true;
    if (connection === undefined) return { ...(await createLensSourceForOpenedFile(source, signal)), isPartial };
    const cache = caches.get(connection) ?? new SessionQueryCache();
    caches.set(connection, cache);
    const queries = createServerQueryDeps(connection, askServer, ports.clock, askAdmin, createReadAccount('report'));
    const nodes = createNodeSourceReadOperations(source, signal);
    const watchChildren = async (path: string, stat: Stat): Promise<void> => {
      await nodes.names(path, stat).catch((error: unknown) => {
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
