/** Lists the client connections of one server, and determines whether that list is complete. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import type { IncompleteConnectionListReason, ServerConnectionSummary } from '../contract.ts';
import type { SrvrReport } from '#app/ensemble/service/parse-srvr.ts';
import {
  queryAdminServer,
  queryFourLetterCommand,
  type ServerQueryDeps,
} from '#app/ensemble/service/queries/server-queries.ts';
import { parseAdminConnectionsReply } from '#app/ensemble/service/queries/parse-admin.ts';
import {
  hasUnreadableConsLine,
  parseCons,
  type ParsedConsConnection,
} from '#app/ensemble/service/queries/parse-cons.ts';

export interface ClientConnectionList {
  readonly listSource: ServerConnectionSummary['listSource'];
  readonly clients: readonly ParsedConsConnection[];
  /** The reason why `clients` may be missing some of the server's connections. Null if the list is complete. */
  readonly gap: IncompleteConnectionListReason | null;
}

export const UNAVAILABLE_CONNECTION_LIST: ClientConnectionList = { listSource: null, clients: [], gap: 'noList' };

/**
 * Lists a server's connections with `cons`, or with the AdminServer if `cons` is unavailable or incomplete.
 *
 * @param report The server's reply to `srvr` from just before this call.
 * @throws CancelledError if `signal` aborts.
 */
export async function listClientConnections(
  context: ServerQueryDeps,
  server: ServerAddress,
  report: SrvrReport | null,
  signal: CancelSignal | undefined,
): Promise<ClientConnectionList> {
  const list = await listWithCons(context, server, report, signal);
  if (list.gap === null) return list;
  const fields = await queryAdminServer(context, server, 'connections', signal);
  if (fields === null || !Array.isArray(fields['connections'])) return list;
  return { listSource: 'adminServer', clients: parseAdminConnectionsReply(fields), gap: null };
}

async function listWithCons(
  context: ServerQueryDeps,
  server: ServerAddress,
  report: SrvrReport | null,
  signal: CancelSignal | undefined,
): Promise<ClientConnectionList> {
  const reply = await queryFourLetterCommand(context, server, 'cons', signal);
  if (reply === null) return UNAVAILABLE_CONNECTION_LIST;
  const isKeeper = report?.product === 'keeper';
  // ClickHouse Keeper does not list the connection that sent `cons`, so its reply is empty when it has no clients.
  const clients = isKeeper && report.connections === 0 && reply.trim() === '' ? [] : parseCons(reply);
  if (clients === null) return UNAVAILABLE_CONNECTION_LIST;
  if (hasUnreadableConsLine(reply)) return { listSource: 'cons', clients, gap: 'noList' };
  // ZooKeeper lists only the connections on the port that was queried (ConsCommand). ClickHouse Keeper lists those on
  // all ports.
  const isComplete =
    isKeeper ||
    accountsForAllConnections(clients, report) ||
    hasOneClientPort(await queryFourLetterCommand(context, server, 'conf', signal));
  return { listSource: 'cons', clients, gap: isComplete ? null : 'otherPort' };
}

/**
 * Returns whether the `cons` reply lists as many connections as `srvr` counts. `srvr` counts the connections on both
 * client ports, including the connection that sent `srvr` (ZooKeeperServer.getNumAliveConnections).
 *
 * From `cons`, only connections with a session are counted. Otherwise a connection without a session could make the
 * counts match although a client on the other port is missing.
 */
function accountsForAllConnections(clients: readonly ParsedConsConnection[], report: SrvrReport | null): boolean {
  const sessions = clients.filter(({ session }) => session !== null).length;
  return report?.connections != null && sessions + 1 >= report.connections;
}

/**
 * Returns whether the reply to `conf` shows exactly one open client port. A port that is not open is printed as -1, and
 * ZooKeeper 3.4 has no secure port.
 */
function hasOneClientPort(conf: string | null): boolean {
  return [...(conf ?? '').matchAll(/^(?:clientPort|secureClientPort)=\d+\s*$/gm)].length === 1;
}
