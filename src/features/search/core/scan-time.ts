/** Estimates how long a scan takes that reads the stat of every znode. */

import { MAX_WINDOW_REQUESTS } from '#core/client/send-window.ts';

/** The round trips for opening a session, reaching the leaves and growing the scheduler's window. */
const STARTUP_ROUND_TRIPS = 15;

/** The scan is as slow as its rate limit or as the link, which carries one window of requests per round trip. */
export function estimateScanMs(nodes: number, nodesPerSecondMax: number, roundTripMs: number): number {
  const limitedMs = (nodes * 1_000) / nodesPerSecondMax;
  return STARTUP_ROUND_TRIPS * roundTripMs + Math.max(limitedMs, (nodes / MAX_WINDOW_REQUESTS) * roundTripMs);
}
