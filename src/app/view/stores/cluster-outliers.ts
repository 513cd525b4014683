/** Finds the metrics in which a server differs markedly from the other servers of the same poll. */

import type { ServerStatus } from '../../contract/cluster.ts';

export type Outlier = 'lag' | 'epoch' | 'latency' | 'roundTrip' | 'outstanding' | 'version' | 'nodes';

/** A lag of fewer transactions can result from the servers being queried at slightly different times. */
const LAG_MIN = 100;
/** A healthy server has fewer outstanding requests than this. */
const OUTSTANDING_MIN = 10;
/** A latency below this value is never reported as an outlier. */
const LATENCY_MS_MIN = 20;
const ROUND_TRIP_MS_MIN = 20;
/** A metric is an outlier if it exceeds the median by this factor. */
const FACTOR = 4;
/** The fraction by which a server's znode count may differ from the leader's while transactions are in flight. */
const NODES_SHARE = 0.01;
const NODES_MIN = 20;

/** Returns the metrics in which one server is an outlier. */
export function outliersOf(server: ServerStatus, all: readonly ServerStatus[]): ReadonlySet<Outlier> {
  const found = new Set<Outlier>();
  const up = all.filter(({ reach }) => reach === 'up');
  const leader = up.find(({ role }) => role === 'leader');
  if ((server.lag ?? 0) >= LAG_MIN) found.add('lag');
  // A serving follower has the leader's whole history, but its zxid stays in the previous epoch until the first
  // transaction of the new one.
  const epochBegins = leader?.counter === 0;
  if (leader?.epoch != null && server.epoch !== null && server.epoch !== leader.epoch && !epochBegins)
    found.add('epoch');
  if ((server.outstanding ?? 0) >= OUTSTANDING_MIN) found.add('outstanding');
  // A server without recent traffic contributes its lifetime average to the median, but is never flagged as slow
  // itself.
  if (
    standsOut(
      server.recentLatencyMs,
      up.map(({ recentLatencyMs, latencyMs }) => recentLatencyMs ?? latencyMs?.avg),
      LATENCY_MS_MIN,
    )
  )
    found.add('latency');
  if (
    standsOut(
      server.roundTripMs,
      up.map(({ roundTripMs }) => roundTripMs),
      ROUND_TRIP_MS_MIN,
    )
  )
    found.add('roundTrip');
  if (differsInVersion(server, up)) found.add('version');
  if (leader?.nodeCount != null && server.nodeCount !== null) {
    const allowed = Math.max(NODES_MIN, leader.nodeCount * NODES_SHARE);
    if (Math.abs(server.nodeCount - leader.nodeCount) > allowed) found.add('nodes');
  }
  return found;
}

type Figure = number | null | undefined;

function standsOut(value: Figure, all: readonly Figure[], min: number): boolean {
  if (value == null || value < min) return false;
  const others = all.filter((other): other is number => other != null).sort((a, b) => a - b);
  // A median of fewer than three servers is meaningless.
  if (others.length < 3) return false;
  return value > FACTOR * (others[Math.floor((others.length - 1) / 2)] as number);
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
