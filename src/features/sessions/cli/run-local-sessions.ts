/** Runs `zooscope sessions` with `--follow`, `--failover`, `--expire` or `--disconnect`, which need a local ensemble. */

import { formatQuantity } from '#core/base/units.ts';
import { parseConnectString } from '#core/client/connect-string.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import type { SessionEvent } from '#core/model/session-timeline.ts';
import { isLoopback } from '#core/model/server-address.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { abandonOnCancel, cancellableSleep } from '#core/tasks/cancel.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { createSessionSockets } from '#platform/server/running-ensembles.ts';
import { usesTunnelOrProxy } from '#app/connections/contract/access.ts';
import { createSessionError, type CliEnsembleConnection } from '#app/ensemble/cli/ensemble-connection.ts';
import { EXIT_QUERY_FAILED, type QueryCommandDeps } from '#app/ensemble/cli/run-query.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { flushOutput } from '#app/shared/cli/output-gate.ts';
import { describeMissingZnode } from '#app/shared/cli/report-error.ts';
import { formatSessionEvent } from '../core/event-text.ts';
import type { Failover } from '#core/model/failover.ts';
import { sessionErrors } from '../core/messages.ts';
import { findRecordedEnsemble, findUnavailableEnsemble, type RecordedEnsemble } from '../service/recorded-ensemble.ts';
import type { LocalSessionsTask, SessionOrOwner, SessionsCommand } from './command.ts';
import { formatFailover } from './format-failover.ts';

const EXIT_OK = 0;
const POLL_INTERVAL_MS = 100;
/** A client needs a moment after its reconnect to set its watches again, and after an expiry to open a new session. */
const SETTLE_MS = 1_500;

const formatTime = (ms: number): string => new Date(ms).toISOString();

interface LocalSessionsOptions extends QueryCommandDeps {
  readonly command: SessionsCommand;
}

/** @returns The exit code. */
export async function runLocalSessionsTask(
  task: LocalSessionsTask,
  connection: CliEnsembleConnection,
  options: LocalSessionsOptions,
): Promise<number> {
  if ('of' in task && connection.profile?.readOnly === true)
    throw new UsageError(
      'ReadOnlyConnection',
      `the connection '${connection.profile.name}' is read-only. To allow changes, edit the connection in the app`,
    );

  try {
    const ensemble = await openRecordedEnsemble(task, connection, options);
    if (task.verb === 'follow') await follow(task.session, ensemble, connection, options);
    else if (task.verb === 'failover') await printFailover(ensemble, connection, options);
    else await disturb(task.verb, await findTargetSession(task.of, connection), ensemble, options);
    return EXIT_OK;
  } catch (error) {
    // These errors describe the ensemble's state, and not a mistake in the command line.
    if (!(error instanceof UsageError)) throw error;
    options.reportError(error);
    return EXIT_QUERY_FAILED;
  }
}

async function openRecordedEnsemble(
  task: LocalSessionsTask,
  connection: CliEnsembleConnection,
  { dataDirectory }: LocalSessionsOptions,
): Promise<RecordedEnsemble> {
  const { client, connect, isSessionEstablished } = connection;
  const deps = { sockets: createSessionSockets(dataDirectory), clock: nodeJsClock };
  const { servers } = parseConnectString(connect);
  if (!isSessionEstablished) {
    const mayBeLocal = !('of' in task) && connection.lacksLogin !== true && isDirectLoopback(connection);
    const unavailable = mayBeLocal ? await findUnavailableEnsemble(deps, servers) : null;
    if (unavailable === null) throw createSessionError(connection);
    return unavailable;
  }

  const ensemble = await findRecordedEnsemble(deps, { session: client.sessionId, servers });
  if (ensemble !== null) return ensemble;
  throw new UsageError(
    'NotLocal',
    `--${task.verb} needs a local ensemble on the embedded engine. ${connect} runs Apache ZooKeeper, or is not an ensemble that you started with the data folder ${dataDirectory}. Start one with "zooscope ensemble --engine embedded" or in the app`,
  );
}

/** Behind a tunnel or a proxy, a loopback address is another machine's. */
const isDirectLoopback = ({ connect, access }: CliEnsembleConnection): boolean =>
  access !== undefined &&
  !usesTunnelOrProxy(access) &&
  parseConnectString(connect).servers.every(({ host }) => isLoopback(host));

function isSettled({ atMs, clients }: Failover, nowMs: number): boolean {
  if (clients.some(({ outcome }) => outcome === 'waiting')) return false;
  return [atMs, ...clients.map(({ settledAtMs }) => settledAtMs ?? 0)].every((ms) => nowMs - ms >= SETTLE_MS);
}

/** An interrupted command, or one whose ensemble has stopped, prints the report as it is. */
async function printFailover(
  ensemble: RecordedEnsemble,
  { client }: CliEnsembleConnection,
  { command, stdout, stderr, signal }: LocalSessionsOptions,
): Promise<void> {
  await client.close();
  const startMs = nodeJsClock.wallMs();
  for (let hasNotified = false; ; await cancellableSleep(nodeJsClock, POLL_INTERVAL_MS)) {
    // A read waits for a paused server, so its result can be as old as its start.
    const readAtMs = nodeJsClock.wallMs();
    const [failover] = await ensemble.listFailovers();
    if (failover === undefined) throw new UsageError('NoFailover', sessionErrors.noFailover());

    if (isSettled(failover, readAtMs) || signal.aborted || (await ensemble.hasStopped()))
      return stdout(command.at.json ? toJsonOutputLine({ ...failover }) : formatFailover(failover));
    if (!hasNotified && readAtMs - startMs > 2 * SETTLE_MS) {
      hasNotified = true;
      stderr('zooscope: waiting until each session has reconnected or ended. Press Ctrl-C for the report so far\n');
    }
  }
}

async function findTargetSession(target: SessionOrOwner, { client }: CliEnsembleConnection): Promise<bigint> {
  if ('session' in target) return target.session;
  const { stat } = await client.exists(target.path);
  if (stat === null) throw new UsageError('NoNode', describeMissingZnode(target.path).message);
  if (stat.ephemeralOwner !== 0n) return stat.ephemeralOwner;
  throw new UsageError(
    'UnknownSession',
    `znode ${escapeForDisplay(target.path)} is not ephemeral, so no session owns it. Specify an ephemeral znode or a session ID`,
  );
}

async function disturb(
  verb: 'expire' | 'disconnect',
  session: bigint,
  ensemble: RecordedEnsemble,
  { command, stdout, signal }: LocalSessionsOptions,
): Promise<void> {
  const print = (fields: Record<string, unknown>, text: string): void =>
    stdout(command.at.json ? toJsonOutputLine({ session, ...fields }) : `${text}\n`);

  if (verb === 'disconnect') {
    const server = await abandonOnCancel(ensemble.disconnect(session), signal);
    print({ server }, `disconnected session ${formatHexId(session)} from server ${server}`);
    return;
  }
  const { reason, zxid, ephemerals, omitted } = await abandonOnCancel(ensemble.expire(session), signal);
  const deleted = formatQuantity(ephemerals.length + omitted, 'ephemeral znode');
  const lines = [
    `expired session ${formatHexId(session)}, and deleted ${deleted}`,
    ...ephemerals.map((path) => `  ${escapeForDisplay(path)}`),
  ];
  print({ reason, zxid, ephemerals, omitted }, lines.join('\n'));
}

/** Prints the timeline until the command is interrupted, its reader has gone, or no further events can come. */
async function follow(
  session: bigint | null,
  ensemble: RecordedEnsemble,
  { client }: CliEnsembleConnection,
  { command, stdout, stderr, signal }: LocalSessionsOptions,
): Promise<void> {
  // The command's own session has served its purpose, and would only disturb the test that is being watched.
  const ownSession = client.sessionId;
  await client.close();
  if (session !== null && (await ensemble.findSession(session)) === undefined)
    throw new UsageError('UnknownSession', sessionErrors.unknownSession({ session: formatHexId(session) }));

  let isOutputClosed = false;
  process.stdout.once('error', () => (isOutputClosed = true));
  const format = (event: SessionEvent): string =>
    command.at.json ? toJsonOutputLine({ ...event }) : `${formatSessionEvent(event, session === null, formatTime)}\n`;
  let cursor: string | null = null;
  const printUntilNow = async (): Promise<void> => {
    const untilMs = nodeJsClock.wallMs();
    for (let isBehind = true; isBehind && !isOutputClosed;) {
      const page = await ensemble.readTimeline(session, cursor);
      cursor = page.cursor;
      isBehind = page.hasMore && (page.events.at(-1)?.atMs ?? 0) <= untilMs;
      const events = page.events.filter((event) => event.session !== ownSession);
      if (events.length > 0) stdout(events.map(format).join(''));
      // A slow reader delays the next page. The servers keep recording, and mark what they have had to drop.
      await flushOutput(process.stdout);
    }
  };

  for (;;) {
    // The check comes first, so that the last read includes everything that happened before the end.
    const isLast = signal.aborted || (session !== null && (await ensemble.hasEnded(session)));
    await printUntilNow();
    if (isLast || isOutputClosed) return;
    if (await ensemble.hasStopped()) return stderr('zooscope: the ensemble has stopped\n');
    await cancellableSleep(nodeJsClock, POLL_INTERVAL_MS);
  }
}
