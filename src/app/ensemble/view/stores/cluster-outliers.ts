/** Finds the metrics in which a server differs markedly from the other servers of the same poll. */

import type { ServerStatus } from '../../contract/cluster.ts';

export type ServerOutlierKind = 'lag' | 'epoch' | 'latency' | 'roundTrip' | 'outstanding' | 'version' | 'nodes';

/**
 * The smallest lag, in transactions, that is flagged. A smaller lag can result from querying the servers at slightly
 * different times.
 */
const MIN_LAG = 100;
/** The smallest number of outstanding requests that is flagged. A healthy server has fewer. */
const MIN_OUTSTANDING = 10;
/** A latency below this value is never reported as an outlier. */
const MIN_LATENCY_MS = 20;
const MIN_ROUND_TRIP_MS = 20;
/** A metric is an outlier if it exceeds the median by this factor. */
const MEDIAN_FACTOR = 4;
/**
 * A server's znode count may differ from the leader's by this fraction without being flagged, because some transactions
 * may still be in flight.
 */
const NODE_COUNT_TOLERANCE = 0.01;
const MIN_NODE_COUNT_DIFFERENCE = 20;

/** Returns the metrics in which one server is an outlier. */
export function findServerOutliers(server: ServerStatus, all: readonly ServerStatus[]): ReadonlySet<ServerOutlierKind> {
  const found = new Set<ServerOutlierKind>();
  const up = all.filter(({ reach }) => reach === 'up');
  const leader = up.find(({ role }) => role === 'leader');

  if ((server.lag ?? 0) >= MIN_LAG) found.add('lag');

  // Do not compare epochs while the leader's epoch has no transactions yet. Until then, even an up-to-date follower
  // reports a zxid from the previous epoch.
  const isNewEpoch = leader?.counter === 0;
  if (leader?.epoch != null && server.epoch !== null && server.epoch !== leader.epoch && !isNewEpoch)
    found.add('epoch');

  if ((server.outstanding ?? 0) >= MIN_OUTSTANDING) found.add('outstanding');

  // If a server has no recent traffic, the median uses its average latency since startup. Such a server is never
  // flagged as slow.
  if (
    isOutlier(
      server.recentLatencyMs,
      up.map(({ recentLatencyMs, latencyMs }) => recentLatencyMs ?? latencyMs?.avg),
      MIN_LATENCY_MS,
    )
  )
    found.add('latency');
  if (
    isOutlier(
      server.roundTripMs,
      up.map(({ roundTripMs }) => roundTripMs),
      MIN_ROUND_TRIP_MS,
    )
  )
    found.add('roundTrip');

  if (differsInVersion(server, up)) found.add('version');
  if (leader?.nodeCount != null && server.nodeCount !== null) {
    const allowed = Math.max(MIN_NODE_COUNT_DIFFERENCE, leader.nodeCount * NODE_COUNT_TOLERANCE);
    if (Math.abs(server.nodeCount - leader.nodeCount) > allowed) found.add('nodes');
  }
  return found;
}

type MetricValue = number | null | undefined;

function isOutlier(value: MetricValue, all: readonly MetricValue[], min: number): boolean {
  if (value == null || value < min) return false;
  const others = all.filter((other): other is number => other != null).sort((a, b) => a - b);
  // With values from fewer than three servers, the median is meaningless.
  if (others.length < 3) return false;
  return value > MEDIAN_FACTOR * (others[Math.floor((others.length - 1) / 2)] as number);
}

/**
 * Returns whether a server runs a different version than the majority. Without a majority version, no server is
 * flagged.
 */
function differsInVersion(server: ServerStatus, up: readonly ServerStatus[]): boolean {
  if (server.version === null) return false;
  const known = up.filter(({ version }) => version !== null);
  const same = known.filter(({ version }) => version === server.version).length;
  const most = Math.max(...known.map(({ version }) => known.filter((other) => other.version === version).length));
  return most * 2 > known.length && same < most;
}
