/**
 * Sends four-letter commands and AdminServer commands to the servers of one ensemble. No AdminServer commands are sent
 * to a server on the local machine unless the user names the port, because any other program may use the default port.
 */

import type { Clock } from '#core/base/clock.ts';
import { createReadAccount } from '#core/client/read-policy.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import { isLoopback } from '#core/model/server-address.ts';
import { ignoreZooErrorUnlessCancelled } from '#core/tasks/cancel.ts';
import type { EnsembleModel } from '../ensemble-model.ts';
import { isNotServingReply } from '../parse-srvr.ts';
import {
  getRefusedCommands,
  sendUnlessRefused,
  SERVER_QUERY_TIMEOUT_MS,
  type FourLetterDeps,
} from '../refused-commands.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { MonitoringCommandSender } from '#app/shared/service/ports.ts';
import { parseAdminClientPort, parseAdminServerReply } from './parse-admin.ts';
import { withRequestLogging } from './request-logging.ts';

/** The default port of Apache's AdminServer. */
const ADMIN_PORT = 8080;
/**
 * After an AdminServer was unavailable, the app waits this long before it tries again. The wait is long because a
 * failed attempt can be slow: if a firewall drops the packets, it lasts until the timeout.
 */
const NO_ADMIN_SERVER_TTL_MS = 600_000;

export interface ServerQueryDeps extends FourLetterDeps {
  readonly clock: Clock;
  /** The servers of the connection string. */
  readonly servers: readonly ServerAddress[];
  /** What is known about the members' addresses. Without it, each caller starts from `servers`. */
  readonly model?: EnsembleModel | undefined;
  /** Sends a command to the AdminServer at the given address. */
  readonly askAdmin: MonitoringCommandSender;
  /** The AdminServer ports that the user has named: one for all servers, or one for each in the order of `servers`. */
  readonly adminPorts?: readonly number[] | undefined;
  /** Returns the ensemble's dynamic configuration, or an empty string if it is missing or unreadable. */
  readonly config: () => Promise<string>;
}

const adminRetryAtMs = new WeakMap<ActiveEnsembleConnection, number>();

/** Returns the commands that a connection's servers have refused, without the AdminServers that are due for a retry. */
function getRefusals(connection: ActiveEnsembleConnection, nowMs: number): ServerQueryDeps['refused'] {
  if (nowMs >= (adminRetryAtMs.get(connection) ?? nowMs)) {
    for (const commands of connection.refusedCommands.values()) commands.delete('admin');
    adminRetryAtMs.set(connection, nowMs + NO_ADMIN_SERVER_TTL_MS);
  }
  return connection.refusedCommands;
}

const rejectAdminQuery: MonitoringCommandSender = ({ host }) =>
  Promise.reject(new ConnectionLostError(`AdminServer queries are disabled for ${host}`, false));

/**
 * Creates the functions that query the servers of an open connection. Every query appears in the connection's request
 * log. AdminServers are queried only if `sendAdminCommand` is passed.
 */
export function createServerQueryDeps(
  connection: ActiveEnsembleConnection,
  askServer: MonitoringCommandSender,
  clock: Clock,
  sendAdminCommand = rejectAdminQuery,
  account = createReadAccount('interactive'),
): ServerQueryDeps {
  return {
    clock,
    refused: getRefusals(connection, clock.monotonicMs()),
    servers: connection.servers,
    model: connection.ensembleModel,
    ask: withRequestLogging(askServer, connection, clock, account),
    askAdmin:
      sendAdminCommand === rejectAdminQuery
        ? rejectAdminQuery
        : withRequestLogging(sendAdminCommand, connection, clock, account),
    config: () => connection.config(),
  };
}

/** Returns a context whose servers are the members that have been located so far, without load balancers. */
export const withLocatedServers = (context: ServerQueryDeps): ServerQueryDeps => ({
  ...context,
  servers: context.model?.listServers(context.servers) ?? context.servers,
});

/**
 * Sends a four-letter command, unless the server has refused it before.
 *
 * @returns The reply, or null if the server refuses the command, is unreachable, or is not serving requests.
 * @throws CancelledError if `signal` aborts.
 */
export async function queryFourLetterCommand(
  context: ServerQueryDeps,
  server: ServerAddress,
  command: string,
  signal: CancelSignal | undefined,
): Promise<string | null> {
  const text = await sendUnlessRefused(context, server, command, signal).catch(ignoreZooErrorUnlessCancelled);
  return text === null || isNotServingReply(text) ? null : text;
}

/**
 * Sends an AdminServer command.
 *
 * @param send Replaces `askAdmin`, for a caller that streams the reply.
 * @returns The fields of the reply, or null if the AdminServer is unavailable.
 * @throws CancelledError if `signal` aborts.
 */
export async function queryAdminServer(
  context: ServerQueryDeps,
  server: ServerAddress,
  command: string,
  signal: CancelSignal | undefined,
  send = context.askAdmin,
): Promise<ReturnType<typeof parseAdminServerReply>> {
  const refused = getRefusedCommands(context, server);
  const port = findAdminPort(context, server);
  if (context.askAdmin === rejectAdminQuery || refused.has('admin') || port === undefined) return null;
  const text = await send({ host: server.host, port }, command, { timeoutMs: SERVER_QUERY_TIMEOUT_MS, signal }).catch(
    ignoreZooErrorUnlessCancelled,
  );
  const fields = text === null ? null : parseAdminServerReply(text);
  if (fields === null) refused.add('admin');
  return fields;
}

/** The refusal caches of the servers whose AdminServer has been verified. Discarding a cache repeats the check. */
const verifiedAdminServers = new WeakSet<Set<string>>();

/**
 * Sends an AdminServer command. The client port is verified first, because the AdminServer on that host may belong to
 * another ZooKeeper server.
 *
 * @throws CancelledError if `signal` aborts.
 */
export async function queryVerifiedAdminServer(
  context: ServerQueryDeps,
  server: ServerAddress,
  command: string,
  signal: CancelSignal | undefined,
): ReturnType<typeof queryAdminServer> {
  const refused = getRefusedCommands(context, server);
  if (!verifiedAdminServers.has(refused)) {
    const fields = await queryAdminServer(context, server, 'configuration', signal);
    if (fields === null || parseAdminClientPort(fields) !== server.port) refused.add('admin');
    else verifiedAdminServers.add(refused);
  }
  const fields = await queryAdminServer(context, server, command, signal);
  // A failed query marks the AdminServer as unavailable. If it has replied before, it was probably just busy, so
  // remove that mark.
  if (verifiedAdminServers.has(refused)) refused.delete('admin');
  return fields;
}

/**
 * Reads from the AdminServer the metrics that `mntr` would have returned, without the prefix `zk_`.
 *
 * @throws CancelledError if `signal` aborts.
 */
export async function queryAdminServerMetrics(
  context: ServerQueryDeps,
  server: ServerAddress,
  signal: CancelSignal | undefined,
): Promise<Map<string, string> | null> {
  const fields = await queryVerifiedAdminServer(context, server, 'monitor', signal);
  if (fields === null) return null;
  return new Map(
    Object.entries(fields).flatMap(([name, value]) =>
      name !== 'command' && (typeof value === 'number' || typeof value === 'string') ? [[name, String(value)]] : [],
    ),
  );
}

/** Returns the port of a server's AdminServer, or undefined if the default port may belong to another process. */
export function findAdminPort({ servers, adminPorts }: ServerQueryDeps, server: ServerAddress): number | undefined {
  if (adminPorts !== undefined)
    return adminPorts[servers.findIndex((each) => formatServer(each) === formatServer(server))] ?? adminPorts[0];
  const isOnlyServerOnHost = servers.filter(({ host }) => host === server.host).length === 1;
  return isOnlyServerOnHost && !isLoopback(server.host) ? ADMIN_PORT : undefined;
}
