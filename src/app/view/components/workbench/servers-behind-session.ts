/** Detects servers that are running but refuse to resume a session. */

import type { ServerStatus } from '../../../contract/cluster.ts';
import type { ConnectionState } from '../../../contract/connections.ts';

/**
 * Returns true if the servers have older data than the session has seen, for example after a restart without data. This
 * means that every server that has responded since the disconnection has a lower zxid than the session. Such a server
 * closes the connection without a reply (ZooKeeperServer.processConnectRequest).
 */
export function areServersBehindSession(
  { state, sinceMs, lastZxid }: Pick<ConnectionState, 'state' | 'sinceMs' | 'lastZxid'>,
  servers: readonly Pick<ServerStatus, 'zxid' | 'atMs'>[],
): boolean {
  const zxids = servers.flatMap(({ zxid, atMs }) => (zxid !== null && atMs > sinceMs ? [zxid] : []));
  return state === 'connecting' && zxids.length > 0 && zxids.every((zxid) => zxid < lastZxid);
}
