/** Lists the client connections of one server, and determines whether that list is complete. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import type { ConnectionListGap, SessionsServer } from '../contract.ts';
import type { SrvrReport } from '../../../app/service/cluster/parse-srvr.ts';
import { askAdmin, askWord, type Asking } from '../../../app/service/server-queries/asking.ts';
import { connectionsOf } from '../../../app/service/server-queries/parse-admin.ts';
import { hasUnreadableConsLine, parseCons, type ClientConnection } from '../../../app/service/server-queries/parse-cons.ts';

export interface ConnectionList {
  readonly toldBy: SessionsServer['toldBy'];
  readonly clients: readonly ClientConnection[];
  /** Why the server may have more connections than `clients`. Null if the list is complete. */
  readonly gap: ConnectionListGap | null;
}

export const NO_CONNECTION_LIST: ConnectionList = { toldBy: null, clients: [], gap: 'noList' };

/**
 * Lists a server's connections with `cons`, or with the AdminServer if `cons` is unavailable or incomplete.
 *
 * @param report The server's reply to `srvr` from just before this call.
 * @throws CancelledError if `signal` aborts.
 */
export async function listConnections(
  asking: Asking,
  server: ServerAddress,
  report: SrvrReport | null,
  signal: CancelSignal | undefined,
): Promise<ConnectionList> {
  const list = await listWithCons(asking, server, report, signal);
  if (list.gap === null) return list;
  const fields = await askAdmin(asking, server, 'connections', signal);
  if (fields === null || !Array.isArray(fields['connections'])) return list;
  return { toldBy: 'adminServer', clients: connectionsOf(fields), gap: null };
}

async function listWithCons(
  asking: Asking,
  server: ServerAddress,
  report: SrvrReport | null,
  signal: CancelSignal | undefined,
): Promise<ConnectionList> {
  const reply = await askWord(asking, server, 'cons', signal);
  if (reply === null) return NO_CONNECTION_LIST;
  const isKeeper = report?.product === 'keeper';
  // Keeper does not list the connection that sent `cons`, so its reply is empty when it has no clients.
  const clients = isKeeper && report.connections === 0 && reply.trim() === '' ? [] : parseCons(reply);
  if (clients === null) return NO_CONNECTION_LIST;
  if (hasUnreadableConsLine(reply)) return { toldBy: 'cons', clients, gap: 'noList' };
  // ZooKeeper lists only the port that was queried (ConsCommand). Keeper lists all its ports.
  const isComplete =
    isKeeper ||
    accountsForAllConnections(clients, report) ||
    hasOneClientPort(await askWord(asking, server, 'conf', signal));
  return { toldBy: 'cons', clients, gap: isComplete ? null : 'otherPort' };
}

/**
 * Returns whether `cons` has listed as many connections as `srvr` counts. `srvr` counts both client ports, including
 * its own connection (ZooKeeperServer.getNumAliveConnections). Other sessionless connections are ignored, so that they
 * cannot hide a client on the other port.
 */
function accountsForAllConnections(clients: readonly ClientConnection[], report: SrvrReport | null): boolean {
  const sessions = clients.filter(({ session }) => session !== null).length;
  return report?.connections != null && sessions + 1 >= report.connections;
}

/** `conf` prints -1 for a port that is not open. ZooKeeper 3.4 has no secure port. */
function hasOneClientPort(conf: string | null): boolean {
  return [...(conf ?? '').matchAll(/^(?:clientPort|secureClientPort)=\d+\s*$/gm)].length === 1;
}
