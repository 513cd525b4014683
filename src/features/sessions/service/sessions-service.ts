/**
 * Provides information about the ZooKeeper clients of each ensemble that the app is connected to. Each open connection
 * has its own registry of those clients. The registry is discarded when the connection closes.
 */

import { createReadAccount, type ReadAccount } from '#core/client/read-policy.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { createThrottle } from '#core/tasks/throttle.ts';
import { TransferEnsembleConnection, type JobSessionProvider } from '#core/transfer/endpoint.ts';
import { createJobSessionProvider, type JobSessionDeps } from '#app/connections/service/job-sessions.ts';
import type { TaskManager } from '#app/shared/service/shell/tasks.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { ConnectionsService } from '#app/connections/service/connections-service.ts';
import type { OwnSessions } from '#app/connections/service/own-sessions.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '#app/shared/service/context.ts';
import type { MonitoringCommandSender } from '#app/shared/service/ports.ts';
import { createServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import type { SessionsReport } from '../contract.ts';
import { EnsembleSessionCollector, type SessionListOptions } from './client-registry.ts';
import type { SessionHistory } from './session-history.ts';

const PROGRESS_INTERVAL_MS = 250;

export interface SessionsDeps extends JobSessionDeps {
  readonly sessionHistory: SessionHistory;
  readonly ownSessions: Pick<OwnSessions, 'has'>;
  readonly askAdmin: MonitoringCommandSender;
  readonly connections: ConnectionsService;
  readonly tasks: TaskManager;
  readonly emit: ServiceEventEmitFn;
}

interface ConnectionSessions {
  readonly connection: ActiveEnsembleConnection;
  readonly collector: EnsembleSessionCollector;
  readonly account: ReadAccount;
  latest?: { readonly report: SessionsReport; readonly bytes: number };
}

/** A poll that the budget cannot pay for gets the previous report, whose time the view shows. */
async function listWithinBudget(
  state: ConnectionSessions,
  options: SessionListOptions,
  signal: CancelSignal,
): Promise<SessionsReport> {
  const { connection, collector, account, latest } = state;
  const isPoll = options.rescan === undefined;
  if (isPoll && latest !== undefined && connection.client.readPolicy.getWaitMs(account, latest.bytes) > 0)
    return { ...latest.report, isScanDue: false };
  const bytesBefore = account.bytes;
  const report = { connectionId: connection.id, ...(await collector.list(options, signal)) };
  state.latest = { report, bytes: account.bytes - bytesBefore };
  return report;
}

const markOwnSessions = (report: SessionsReport, own: SessionsDeps['ownSessions']): SessionsReport => ({
  ...report,
  sessions: report.sessions.map((each) => (own.has(each.session) ? { ...each, isZooscope: true } : each)),
});

/** A scan that the view starts by itself is small, and runs in the connection's own session. */
const toAutomaticSessions = (connection: ActiveEnsembleConnection): JobSessionProvider => ({
  name: connection.profile.name,
  juteMaxBuffer: connection.profile.juteMaxBuffer,
  identities: [],
  open: () => Promise.resolve(connection.client.forPurpose(createReadAccount('report'))),
  close: () => Promise.resolve(),
});

/** Creates the handlers of the `sessions.*` calls. */
export function createSessionHandlers(
  deps: SessionsDeps,
): CommandHandlersFor<
  'sessions.list' | 'sessions.scan' | 'sessions.watches' | 'sessions.paths' | 'sessions.remembered' | 'sessions.who'
> {
  const {
    ports: { clock },
    sessionHistory,
    askServer,
    askAdmin,
    connections,
  } = deps;
  const states = new Map<string, ConnectionSessions>();
  connections.onClosed((connectionId) => void states.delete(connectionId));
  const getState = (connectionId: string): ConnectionSessions => {
    const connection = connections.get(connectionId);
    const known = states.get(connectionId);
    if (known !== undefined) return known;
    const account = createReadAccount('report');
    const collector = new EnsembleSessionCollector({
      serverQueries: (payer) => createServerQueryDeps(connection, askServer, clock, askAdmin, payer),
      client: () => connection.client,
      account,
      memory: sessionHistory,
    });
    const state = { connection, collector, account };
    states.set(connectionId, state);
    return state;
  };
  const getRegistry = (connectionId: string): EnsembleSessionCollector => getState(connectionId).collector;
  return {
    'sessions.list': async ({ connectionId, ...options }, { signal }) =>
      markOwnSessions(await listWithinBudget(getState(connectionId), options, signal), deps.ownSessions),
    'sessions.scan': ({ connectionId, isConfirmed }, call) =>
      deps.tasks.run({ title: null, connectionId, signal: call.signal }, async ({ signal }) => {
        const connection = connections.get(connectionId);
        const sessions = isConfirmed
          ? await createJobSessionProvider(deps, connection)
          : toAutomaticSessions(connection);
        const endpoint = new TransferEnsembleConnection(sessions, clock, signal);
        const progress = { connectionId, nodes: 0 };
        const throttle = createThrottle(clock, PROGRESS_INTERVAL_MS, () =>
          deps.emit('sessions.progress', { ...progress }),
        );
        try {
          await getRegistry(connectionId).findAllOwners(endpoint, isConfirmed, (nodes) => {
            progress.nodes = nodes;
            throttle.request();
          });
          return null;
        } finally {
          throttle.stop();
          await endpoint.close();
        }
      }),
    'sessions.watches': ({ connectionId }, { signal }) => getRegistry(connectionId).listWatches(signal),
    'sessions.paths': ({ connectionId, session }) => getRegistry(connectionId).getSessionPaths(session),
    'sessions.remembered': ({ connectionId, session }) => getRegistry(connectionId).findLastSeen(session),
    'sessions.who': ({ connectionId, path, watchers }, { signal }) =>
      getRegistry(connectionId).getOwnerAndWatchers(path, watchers, signal),
  };
}
