/**
 * Detects diverged replicas by comparing the znode counts of servers at the same zxid. It needs only `srvr`, so it also
 * works without digests, which were added in 3.6. Equal counts do not prove that the data is equal.
 */

import type { ServerStatus } from '../contract/cluster.ts';
import type { Confidence } from '#core/model/confidence.ts';

/** The znode count and zxid that one server reported in `srvr`. */
export type ServerNodeCount = Pick<
  ServerStatus,
  'server' | 'reach' | 'product' | 'role' | 'zxid' | 'nodeCount' | 'version'
>;

export type NodeCountComparison =
  | { readonly kind: 'equal' | 'incomparable' }
  | { readonly kind: 'different'; readonly servers: readonly ServerNodeCount[]; readonly confidence: Confidence };

/** Groups the servers by zxid. Servers in one group should have the same znode count. */
function groupByZxid(servers: readonly ServerNodeCount[]): ServerNodeCount[][] {
  // If there are two leaders, the servers may belong to different ensembles, so their counts cannot be compared.
  if (servers.filter(({ role }) => role === 'leader').length > 1) return [];
  const groups = new Map<string, ServerNodeCount[]>();
  for (const status of servers) {
    const { product, role, zxid, nodeCount, version } = status;
    if (product === 'keeper' || role === null || role === 'standalone' || zxid === null || nodeCount === null) continue;
    // Group 3.4 servers separately. They have no /zookeeper/config, so during a rolling upgrade they count one znode
    // fewer than the other servers.
    const key = `${zxid} ${version?.startsWith('3.4.')}`;
    groups.set(key, [...(groups.get(key) ?? []), status]);
  }
  return [...groups.values()];
}

const hasDifferentCounts = (group: readonly ServerNodeCount[]): boolean =>
  new Set(group.map(({ nodeCount }) => nodeCount)).size > 1;

function formatDifferences(group: readonly ServerNodeCount[]): string {
  const base = group[0]?.nodeCount ?? 0;
  return group.map(({ server, nodeCount }) => `${server} ${(nodeCount ?? 0) - base}`).join();
}

/**
 * Compares the znode counts of servers that report the same zxid. `srvr` does not read the zxid and the count
 * atomically, so one poll can show a false difference. A difference is therefore reported only if two consecutive polls
 * show it. It is `confirmed` if the zxid is the same in both polls.
 */
export function compareNodeCounts(
  now: readonly ServerNodeCount[],
  previous: readonly ServerNodeCount[],
): NodeCountComparison {
  const groups = groupByZxid(now);
  const servers = groups.find(hasDifferentCounts);
  if (servers === undefined) {
    const [first = []] = groups;
    const comparedAll = first.length > 1 && first.length === now.filter(({ reach }) => reach === 'up').length;
    return { kind: comparedAll ? 'equal' : 'incomparable' };
  }
  const earlier = groupByZxid(previous).find((group) => formatDifferences(group) === formatDifferences(servers));
  if (earlier === undefined) return { kind: 'incomparable' };
  return { kind: 'different', servers, confidence: earlier[0]?.zxid === servers[0]?.zxid ? 'confirmed' : 'inferred' };
}
