/**
 * Matches servers with members by the id that `conf` reports. This works where addresses do not: for members whose
 * `server.` lines have no client port, and for servers behind aliases or forwarded ports.
 */

import type { ClusterMember } from '../../contract/cluster.ts';

/** Returns the id in a reply to `conf`, or null if it has none. */
export function parseServerId(conf: string): bigint | null {
  const id = /^serverId=(\d{1,19})$/m.exec(conf)?.[1];
  return id === undefined ? null : BigInt(id);
}

/**
 * Whether a server must be asked for its ID. That is the case if it matches no member yet and some member is still
 * unmatched. A standalone server is never asked.
 */
export function needsServerId(members: readonly ClusterMember[], server: string, role: string | null): boolean {
  if (role === null || role === 'standalone') return false;
  return members.some((member) => member.server === null) && members.every((member) => member.server !== server);
}

/** Assigns a server to each unmatched member by its server ID. An ID that several servers report is ignored. */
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
