/**
 * Computes each server's replication lag and recent latency by comparing two consecutive polls. A single poll is not
 * enough for the lag, because the servers reply at different times. A single poll is not enough for the recent latency
 * either, because a server reports only the average over its whole uptime.
 */

import type { ServerStatus } from '../contract/cluster.ts';
import { getZxidEpoch } from '#core/model/zxid.ts';

/**
 * The minimum number of requests between two polls that is needed to compute a meaningful average latency. The count
 * includes the requests that the polls themselves send.
 */
const MIN_REQUESTS = 10;
/** The largest acceptable error in the recent latency. The error arises because the server rounds its average. */
const MAX_ROUNDING_ERROR_MS = 5;
/** Servers report the average latency with four decimals since 3.6, and as an integer before that. */
const LATENCY_PRECISION_MS = 0.0001;

/**
 * Fills in `lag` and `recentLatencyMs` for each server.
 *
 * @param previous The statuses from the previous poll. Empty for the first poll.
 */
export function addLagAndRecentLatency(
  current: readonly ServerStatus[],
  previous: readonly ServerStatus[],
): ServerStatus[] {
  const last = new Map(previous.map((status) => [status.server, status]));
  const getLag = (status: ServerStatus): number | null => {
    // A member that was found later was also queried later, so its higher zxid does not mean that this server lags.
    const repliedAtMs = status.atMs + (status.roundTripMs ?? 0);
    const comparable = current.filter(({ atMs }) => atMs <= repliedAtMs);
    // A follower's lag can be computed only if another server also reported a zxid. Otherwise the follower would be
    // compared with itself, and its lag would always be 0.
    const hasPeer =
      status.role === 'leader' ||
      status.role === 'standalone' ||
      (previous.length > 0 ? current : comparable).some(
        ({ server, zxid }) => server !== status.server && zxid !== null,
      );
    return hasPeer ? computeLag(status, getReferenceZxid(current, comparable, previous)) : null;
  };
  return current.map((status) => ({
    ...status,
    lag: status.product === 'keeper' ? status.lag : getLag(status),
    recentLatencyMs: computeRecentLatency(last.get(status.server), status),
  }));
}

/**
 * Returns whether a server may have restarted since the previous poll. A restarted server may have a new configuration,
 * so it may now allow four-letter commands that it refused before.
 */
export function mayHaveRestarted(
  { server, reach, received }: ServerStatus,
  previous: readonly ServerStatus[],
): boolean {
  const last = previous.find((status) => status.server === server);
  return reach === 'up' && last !== undefined && (last.reach !== 'up' || (received ?? 0) < (last.received ?? 0));
}

/**
 * Returns the zxid against which each server's lag is measured. Normally this is the highest zxid of the previous poll,
 * which all servers should have reached by now. For the first poll, or after an epoch change, it is the highest zxid
 * among the `comparable` servers of the current poll.
 */
function getReferenceZxid(
  current: readonly ServerStatus[],
  comparable: readonly ServerStatus[],
  previous: readonly ServerStatus[],
): bigint | null {
  const highest = findHighestZxid(current);
  const previousHighest = findHighestZxid(previous);
  return highest !== null && previousHighest !== null && getZxidEpoch(previousHighest) === getZxidEpoch(highest)
    ? previousHighest
    : findHighestZxid(comparable);
}

const findHighestZxid = (servers: readonly ServerStatus[]): bigint | null =>
  servers.reduce<bigint | null>((max, { zxid }) => (zxid !== null && (max === null || zxid > max) ? zxid : max), null);

/**
 * Returns the number of transactions by which a server is behind `referenceZxid`, or null if their epochs differ. The
 * leader's lag is always 0. If another server reports a higher zxid than the leader, that server merely replied later.
 */
function computeLag({ zxid, role }: ServerStatus, referenceZxid: bigint | null): number | null {
  if (zxid === null || referenceZxid === null || getZxidEpoch(zxid) !== getZxidEpoch(referenceZxid)) return null;
  return role === 'leader' || zxid > referenceZxid ? 0 : Number(referenceZxid - zxid);
}

/**
 * Returns the average latency in milliseconds of the requests between two polls. Returns null if there were too few
 * requests or the rounding error would be too large.
 */
function computeRecentLatency(previous: ServerStatus | undefined, current: ServerStatus): number | null {
  const first = previous?.latencyMs?.avg;
  const second = current.latencyMs?.avg;
  const sentBefore = previous?.sent;
  const sent = current.sent;
  // An unchanged average means that no new request was measured.
  if (first === undefined || second === undefined || sentBefore == null || sent === null || first === second)
    return null;
  const requests = sent - sentBefore;
  const roundedTo = Number.isInteger(first) && Number.isInteger(second) ? 1 : LATENCY_PRECISION_MS;
  if (requests < MIN_REQUESTS || (roundedTo * sent) / requests > MAX_ROUNDING_ERROR_MS) return null;
  return Math.max(0, (second * sent - first * sentBefore) / requests);
}
