/**
 * Computes each server's replication lag and recent latency by comparing two consecutive polls. One poll is not enough,
 * because servers reply at different times and report latency averaged over their whole uptime.
 */

import type { ServerStatus } from '../../contract/cluster.ts';
import { epochOf } from '../../../core/model/zxid.ts';

/** The minimum number of requests for a meaningful average. The poll's own requests are included in the count. */
const REQUESTS_MIN = 10;
/** The largest acceptable error in the computed average that results from the server's rounding. */
const ERROR_MS_MAX = 5;
/** Servers report the average latency with four decimals since 3.6, and as an integer before that. */
const ROUNDED_TO = 0.0001;

/**
 * Fills in `lag` and `recentLatencyMs` for each server.
 *
 * @param previous The statuses from the previous poll. Empty for the first poll.
 */
export function compareReadings(now: readonly ServerStatus[], before: readonly ServerStatus[]): ServerStatus[] {
  const last = new Map(before.map((status) => [status.server, status]));
  const reached = reachedBy(now, before);
  // A follower's lag is unknown if no other server reported a zxid. Compared only with itself, it would always be 0.
  const hasPeer = ({ server, role }: ServerStatus): boolean =>
    role === 'leader' || role === 'standalone' || now.some((other) => other.server !== server && other.zxid !== null);
  return now.map((status) => ({
    ...status,
    lag: status.product === 'keeper' ? status.lag : hasPeer(status) ? lagOf(status, reached) : null,
    recentLatencyMs: latencySince(last.get(status.server), status),
  }));
}

/**
 * Whether a server may have restarted since the previous poll. If so, it may now allow commands that it refused before.
 */
export function hasRestarted({ server, reach, received }: ServerStatus, before: readonly ServerStatus[]): boolean {
  const last = before.find((status) => status.server === server);
  return reach === 'up' && last !== undefined && (last.reach !== 'up' || (received ?? 0) < (last.received ?? 0));
}

/**
 * Returns the zxid that all servers should have reached, which is the highest zxid of the previous poll. For the first
 * poll or a new epoch, returns the highest zxid of the current poll.
 */
function reachedBy(now: readonly ServerStatus[], before: readonly ServerStatus[]): bigint | null {
  const highest = highestOf(now);
  const former = highestOf(before);
  return highest !== null && former !== null && epochOf(former) === epochOf(highest) ? former : highest;
}

const highestOf = (servers: readonly ServerStatus[]): bigint | null =>
  servers.reduce<bigint | null>((max, { zxid }) => (zxid !== null && (max === null || zxid > max) ? zxid : max), null);

/**
 * Returns the number of transactions that a server is behind, or null if the epochs differ. A leader never lags: a
 * higher zxid on another server only means that it replied later.
 */
function lagOf({ zxid, role }: ServerStatus, reached: bigint | null): number | null {
  if (zxid === null || reached === null || epochOf(zxid) !== epochOf(reached)) return null;
  return role === 'leader' || zxid > reached ? 0 : Number(reached - zxid);
}

/**
 * Returns the average latency in milliseconds of the requests between two polls. Returns null if there were too few
 * requests or the rounding error would be too large.
 */
function latencySince(before: ServerStatus | undefined, now: ServerStatus): number | null {
  const first = before?.latencyMs?.avg;
  const second = now.latencyMs?.avg;
  const sentBefore = before?.sent;
  const sent = now.sent;
  // An unchanged average means that no new request was measured.
  if (first === undefined || second === undefined || sentBefore == null || sent === null || first === second)
    return null;
  const requests = sent - sentBefore;
  const roundedTo = Number.isInteger(first) && Number.isInteger(second) ? 1 : ROUNDED_TO;
  if (requests < REQUESTS_MIN || (roundedTo * sent) / requests > ERROR_MS_MAX) return null;
  return Math.max(0, (second * sent - first * sentBefore) / requests);
}
