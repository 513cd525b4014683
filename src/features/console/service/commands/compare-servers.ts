/** Implements the check of `chkzk`: the servers must have one leader, and be close to its zxid and znode count. */

import { getZxidCounter } from '#core/model/zxid.ts';
import { compareNodeCounts, type ServerNodeCount } from '#app/ensemble/core/divergence.ts';
import type { SrvrReport } from '#app/ensemble/service/parse-srvr.ts';

/**
 * The parsed `srvr` reply of one server. Only `server` is set if the server did not reply or is not serving requests.
 */
export type SrvrReplyWithAddress = { readonly server: string } & Partial<SrvrReport>;

/**
 * The largest zxid difference from the leader that is still healthy. The servers are queried at slightly different
 * times, so writes can cause a small difference.
 */
const MAX_ZXID_DISTANCE = 200n;
const MAX_NODE_COUNT_DISTANCE = 100;

export function areServersInSyncWithLeader(reports: readonly SrvrReplyWithAddress[]): boolean {
  const leaders = reports.filter(({ role }) => role === 'leader' || role === 'standalone');
  const { zxid: leaderZxid = null, nodeCount: leaderCount = null, product } = leaders[0] ?? {};
  if (leaders.length !== 1 || leaderZxid === null) return false;
  // Until the first transaction of a new epoch, followers still report a zxid of the old epoch. Skip the zxid
  // comparison in that case. This does not apply to ClickHouse Keeper, whose zxids have no epoch.
  const isUnusedEpoch = product !== 'keeper' && getZxidCounter(leaderZxid) === 0;
  return reports.every(({ zxid = null, nodeCount = null }) => {
    if (zxid === null || Math.abs((nodeCount ?? 0) - (leaderCount ?? 0)) > MAX_NODE_COUNT_DISTANCE) return false;
    return isUnusedEpoch || (zxid > leaderZxid ? zxid - leaderZxid : leaderZxid - zxid) <= MAX_ZXID_DISTANCE;
  });
}

function toNodeCountSample(report: SrvrReplyWithAddress): ServerNodeCount {
  const { server, product = 'zookeeper', role = null, zxid = null, nodeCount = null, version = null } = report;
  return { server, reach: 'up', product, role, zxid, nodeCount, version };
}

/**
 * Returns whether servers with the same zxid report different znode counts. A difference must be confirmed by a second
 * read. Health monitoring uses the same rule.
 */
export async function haveServersDiverged(
  reports: readonly SrvrReplyWithAddress[],
  readAgain: () => Promise<readonly SrvrReplyWithAddress[]>,
): Promise<boolean> {
  const first = reports.map(toNodeCountSample);
  if (compareNodeCounts(first, first).kind !== 'different') return false;
  return compareNodeCounts((await readAgain()).map(toNodeCountSample), first).kind === 'different';
}
