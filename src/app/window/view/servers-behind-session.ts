/** Detects servers that are running but refuse to resume a session. */

import type { ServerStatus } from '../../ensemble/contract/cluster.ts';
import type { ConnectionState } from '../../connections/contract/connections.ts';

/**
 * Returns true if the session has seen a higher zxid than every server that has reported its status since the
 * disconnection. This happens, for example, when the servers restart without their data. Such a server refuses the
 * session by closing the connection without a reply (ZooKeeperServer.processConnectRequest).
 */
export function areServerZxidsOlderThanSession(
  { state, sinceMs, lastZxid }: Pick<ConnectionState, 'state' | 'sinceMs' | 'lastZxid'>,
  servers: readonly Pick<ServerStatus, 'zxid' | 'atMs'>[],
): boolean {
  const zxids = servers.flatMap(({ zxid, atMs }) => (zxid !== null && atMs > sinceMs ? [zxid] : []));
  return state === 'connecting' && zxids.length > 0 && zxids.every((zxid) => zxid < lastZxid);
}
