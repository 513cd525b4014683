/** Servers that are up and will not take a session back. */

import type { ServerStatus } from '../../../contract/cluster.ts';
import type { ConnectionState } from '../../../contract/connections.ts';

/**
 * Whether every server that has answered since the connection was lost is behind what its session has seen, as after a
 * restart without their data. Such a server hangs up without a word (ZooKeeperServer.processConnectRequest).
 */
export function areBehind(
  { state, sinceMs, lastZxid }: Pick<ConnectionState, 'state' | 'sinceMs' | 'lastZxid'>,
  servers: readonly Pick<ServerStatus, 'zxid' | 'atMs'>[],
): boolean {
  const zxids = servers.flatMap(({ zxid, atMs }) => (zxid !== null && atMs > sinceMs ? [zxid] : []));
  return state === 'connecting' && zxids.length > 0 && zxids.every((zxid) => zxid < lastZxid);
}
