/**
 * Matches servers to ensemble members by the server id that `conf` reports. This works in two cases in which matching
 * by address fails: if the `server.N` lines have no client port, and if servers are reached through aliases or
 * forwarded ports.
 */

import type { ClusterMember } from '../../contract/cluster.ts';

/** Returns the id in a reply to `conf`, or null if it has none. */
export function parseServerId(conf: string): bigint | null {
  const id = /^serverId=(\d{1,19})$/m.exec(conf)?.[1];
  return id === undefined ? null : BigInt(id);
}

/**
 * Whether a server must be queried for its ID. That is needed if the server is not yet matched to an ensemble member,
 * and some member has no server yet. A standalone server is never queried.
 */
export function needsServerId(members: readonly ClusterMember[], server: string, role: string | null): boolean {
  if (role === null || role === 'standalone') return false;
  return members.some((member) => member.server === null) && members.every((member) => member.server !== server);
}

/**
 * For each ensemble member that has no known server address, finds the server that reports the member's ID. If several
 * servers report the same ID, that member stays unmatched.
 */
export function matchByServerId(
  members: readonly ClusterMember[],
  ids: ReadonlyMap<string, bigint | null>,
): ClusterMember[] {
  const unmatched = [...ids.keys()].filter((server) => members.every((member) => member.server !== server));
  return members.map((member) => {
    const [server, ...others] = unmatched.filter((each) => ids.get(each) === member.id);
    return member.server !== null || server === undefined || others.length > 0 ? member : { ...member, server };
  });
}
