/** Runs `zooscope sessions` or `zooscope who`. */

import { join } from 'node:path';
import { formatCount } from '#core/base/units.ts';
import { describeIncompleteReasons } from '#core/model/completeness.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createLogFolderOnDisk } from '#platform/transfer/log-folder.ts';
import { EnsembleSessionCollector } from '../service/client-registry.ts';
import { SessionHistory } from '../service/session-history.ts';
import type { SessionsCommand, SessionsOrWhoArguments } from './command.ts';
import {
  createSessionError,
  connectEnsembleAndCheckLogin,
  type CliEnsembleConnection,
} from '#app/ensemble/cli/ensemble-connection.ts';
import { toTransferEndpoint } from '#app/ensemble/cli/session-endpoint.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import {
  EXIT_QUERY_FAILED,
  runQueryCommand,
  type QueryCommandDeps,
  type MessagePrinter,
} from '#app/ensemble/cli/run-query.ts';
import {
  formatSessionLastSeen,
  formatNodeOwnerAndWatchers,
  formatSessionTableNotes,
  formatSessionsTable,
  formatSessionDetails,
  formatTopWatchers,
  formatWatchListCost,
} from './format-sessions.ts';
import { runLocalSessionsTask } from './run-local-sessions.ts';
import type { ErrorReporter } from '#app/shared/cli/report-error.ts';

const EXIT_OK = 0;
const PROGRESS_INTERVAL_MS = 5_000;

export interface RunSessionsCommandOptions extends QueryCommandDeps {
  readonly command: SessionsCommand;
}

/** Runs `zooscope sessions` or `zooscope who` and returns the exit code. */
export function runSessionsCommand(options: RunSessionsCommandOptions): Promise<number> {
  const { task, at } = options.command;
  const path = pathOf(task);
  return runQueryCommand(options, {
    path,
    readsNodes: path !== null,
    open: () => connectEnsembleAndCheckLogin(at, options),
    answer: (ensemble, printMessage) =>
      task.verb === 'sessions' || task.verb === 'who'
        ? queryAndPrint(task, ensemble, options, printMessage)
        : runLocalSessionsTask(task, ensemble, options),
  });
}

type Report = Awaited<ReturnType<EnsembleSessionCollector['list']>>;
const pathOf = (task: SessionsCommand['task']): string | null =>
  'of' in task && 'path' in task.of ? task.of.path : null;

function queryAndPrint(
  task: SessionsOrWhoArguments,
  ensemble: CliEnsembleConnection,
  options: RunSessionsCommandOptions,
  printMessage: MessagePrinter,
): Promise<number> {
  const sessionHistory = new SessionHistory({
    folder: createLogFolderOnDisk(join(options.dataDirectory, 'sessions')),
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    logger: options.logger,
  });
  const registry = new EnsembleSessionCollector({
    serverQueries: () => ensemble.serverQueries,
    client: () => ensemble.client,
    // The CLI reads the session history but does not add to it. Only the app records sessions.
    memory: {
      recordConnected: () => Promise.resolve(),
      find: (session, servers) => sessionHistory.find(session, servers),
    },
  });
  if (task.verb === 'sessions') return printSessions(task, registry, ensemble, options, printMessage);
  return 'path' in task.of
    ? printNodeOwner(task.of.path, task.watches, registry, ensemble, options)
    : printSession(task.of, task.watches, registry, ensemble, options);
}

/**
 * Returns whether the ensemble is unreachable: no session could be opened, and no server replied to a four-letter
 * command. Both are checked, because four-letter commands work without a session.
 */
const isUnreachable = ({ isSessionEstablished }: CliEnsembleConnection, { servers }: Report): boolean =>
  !isSessionEstablished && servers.every(({ connections }) => connections === null);

interface SessionListRequest {
  readonly watches: boolean;
  readonly forceDump?: boolean;
  readonly deepScan?: boolean;
  /** The address of the only client that matters. */
  readonly address?: string;
}

/** Lists the sessions, and then their watches if the request asks for them. */
export async function listSessions(
  registry: EnsembleSessionCollector,
  ensemble: CliEnsembleConnection,
  request: SessionListRequest,
  options: RunSessionsCommandOptions,
): Promise<Report> {
  const report = await listSessionsWithOwners(registry, ensemble, request, options);
  if (!request.watches || isUnreachable(ensemble, report)) return report;
  options.stderr(formatWatchListCost(report));
  const { incomplete } = await registry.listWatches(options.signal);
  if (incomplete.length > 0) options.stderr(`watches are missing: ${describeIncompleteReasons(incomplete).text}\n`);
  return { ...report, sessions: await registry.getSessionsWithWatches() };
}

/** If the servers do not list the ephemeral znodes, a tree that is not too large is scanned. */
async function listSessionsWithOwners(
  registry: EnsembleSessionCollector,
  ensemble: CliEnsembleConnection,
  { forceDump = false, deepScan = false, address }: SessionListRequest,
  { stderr, signal }: RunSessionsCommandOptions,
): Promise<Report> {
  const report = await registry.list({ forceDump }, signal);
  // A scan reveals no addresses, so it cannot find a client that no server lists.
  if (address !== undefined && listSessionsAt(address, report).length === 0)
    return { ...report, scannedPaths: [], incomplete: [] };
  const isConfirmed = deepScan && report.nodesBy === 'reading';
  if (!report.isScanDue && !isConfirmed) return report;
  const total = report.nodeCount === null ? '' : ` of about ${formatCount(report.nodeCount)}`;
  let lastProgressMs = nodeJsClock.monotonicMs();
  await registry.findAllOwners(toTransferEndpoint(ensemble, signal), isConfirmed, (nodes) => {
    if (nodeJsClock.monotonicMs() - lastProgressMs < PROGRESS_INTERVAL_MS) return;
    lastProgressMs = nodeJsClock.monotonicMs();
    stderr(`scanning for ephemeral znodes: ${formatCount(nodes)}${total} znodes read\n`);
  });
  return registry.list({}, signal);
}

async function printSessions(
  task: SessionsOrWhoArguments & { verb: 'sessions' },
  registry: EnsembleSessionCollector,
  ensemble: CliEnsembleConnection,
  options: RunSessionsCommandOptions,
  printMessage: MessagePrinter,
): Promise<number> {
  const { command, stdout, stderr, reportError } = options;
  const report = await listSessions(registry, ensemble, task, options);
  if (isUnreachable(ensemble, report)) {
    reportError(createSessionError(ensemble));
    return EXIT_QUERY_FAILED;
  }
  if (!ensemble.isSessionEstablished)
    printMessage(
      `cannot read znodes, because no session could be established: ${ensemble.describeFailure() ?? 'the connection timed out'}`,
    );
  if (command.at.json)
    for (const session of report.sessions)
      stdout(toJsonOutputLine({ ...session, watchedSubtrees: registry.getWatches(session)?.subtrees }));
  else if (report.sessions.length > 0) stdout(formatSessionsTable(report));
  stderr(formatTopWatchers(report.sessions, (session) => registry.getWatches(session)));
  stderr(formatSessionTableNotes(report));
  return EXIT_OK;
}

async function printNodeOwner(
  path: string,
  watches: boolean,
  registry: EnsembleSessionCollector,
  ensemble: CliEnsembleConnection,
  { command, stdout, reportError, signal }: RunSessionsCommandOptions,
): Promise<number> {
  if (!ensemble.isSessionEstablished) {
    reportError(createSessionError(ensemble));
    return EXIT_QUERY_FAILED;
  }
  const nodeClients = await registry.getOwnerAndWatchers(path, watches, signal);
  const ownedNodes = nodeClients.owner === null ? [] : registry.getSessionPaths(nodeClients.owner.session).nodes;
  const nodes = ownedNodes.length === 0 ? (nodeClients.owner?.nodes ?? []) : ownedNodes;
  if (command.at.json)
    stdout(
      toJsonOutputLine({
        path,
        kind: nodeClients.owner === null ? 'persistent' : 'ephemeral',
        owner: nodeClients.owner === null ? null : { ...nodeClients.owner, nodes },
        watchers: nodeClients.watchers,
        listsAllWatchers: nodeClients.listsAllWatchers,
        gap: nodeClients.gap,
        setting: nodeClients.setting,
      }),
    );
  else stdout(formatNodeOwnerAndWatchers(nodeClients, nodes, ensemble.serverQueries.clock.wallMs()));
  return EXIT_OK;
}

function listSessionsAt(address: string, { sessions }: Report): bigint[] {
  // Captures and servers abbreviate IPv6 addresses differently.
  const normalize = (text: string): string => (URL.canParse(`zk://${text}`) ? new URL(`zk://${text}`).host : text);
  const wanted = normalize(address);
  return sessions.filter((each) => normalize(each.address ?? '') === wanted).map(({ session }) => session);
}

/** Returns the session of a client address. Prints the reason and returns null unless there is exactly one. */
export function findSessionAt(address: string, report: Report, reportError: ErrorReporter): bigint | null {
  const ids = listSessionsAt(address, report);
  if (ids.length === 1) return ids[0] ?? null;
  const explanation =
    report.gap === null && report.more === 0
      ? 'The client may have reconnected from another port. Run zooscope sessions to list the clients'
      : 'The client may still be connected, because not all connections could be listed';
  // A client can use the same local port for its connections to different servers.
  reportError({
    code: ids.length === 0 ? 'NoSession' : 'AmbiguousSession',
    message:
      ids.length === 0
        ? `no server lists a session from ${address}. ${explanation}`
        : `several sessions are connected from ${address}. Specify one of them: ${ids.map((id) => formatHexId(id)).join(', ')}`,
  });
  return null;
}

async function printSession(
  target: { readonly session: bigint } | { readonly address: string },
  watches: boolean,
  registry: EnsembleSessionCollector,
  ensemble: CliEnsembleConnection,
  options: RunSessionsCommandOptions,
): Promise<number> {
  const { command, stdout, stderr, reportError } = options;
  const report = await listSessions(registry, ensemble, { ...target, watches }, options);
  if (isUnreachable(ensemble, report)) {
    reportError(createSessionError(ensemble));
    return EXIT_QUERY_FAILED;
  }

  const session = 'session' in target ? target.session : findSessionAt(target.address, report, reportError);
  if (session === null) {
    stderr(formatSessionTableNotes(report));
    return EXIT_QUERY_FAILED;
  }

  const found = report.sessions.find((each) => each.session === session);
  const last = found === undefined ? await registry.findLastSeen(session) : null;
  if (last !== null) {
    const connected = report.gap === null && report.more === 0 ? false : null;
    stdout(
      command.at.json
        ? toJsonOutputLine({ session, connected, last })
        : `session ${formatHexId(session)} was connected from ${formatSessionLastSeen(last)}\n`,
    );
    if (connected === null) stderr(formatSessionTableNotes(report));
    return EXIT_OK;
  }
  if (found === undefined) {
    reportError({
      code: 'NoSession',
      message: report.listsAllSessions
        ? `session ${formatHexId(session)} not found. The session has expired or was closed`
        : `no server lists session ${formatHexId(session)}. The session may still exist, because the servers' lists may be incomplete`,
    });
    stderr(formatSessionTableNotes(report));
    return EXIT_QUERY_FAILED;
  }

  const { nodes, watched, watchedSubtrees } = registry.getSessionPaths(session);
  stdout(
    command.at.json
      ? toJsonOutputLine({ ...found, nodes, watched, watchedSubtrees })
      : formatSessionDetails(found, nodes, watched, report.atMs),
  );
  stderr(formatTopWatchers([found], (each) => registry.getWatches(each)));
  return EXIT_OK;
}
