/** Remembers recent values of each server across polls: its last report, its latency and its request rate. */

import type { ServerHistory, ServerStatus } from '../contract/cluster.ts';

export const MAX_LATENCY_SAMPLES = 40;
/** Polls that are closer together than this give no new sample, because a rate over so short a time is mostly noise. */
const MIN_SAMPLE_INTERVAL_MS = 900;

export interface TrackedServer {
  readonly history: ServerHistory;
  /** The report from which the next request rate is computed. Null after a poll without a report. */
  readonly rateBaseline: ServerStatus | null;
}

/** Adds one poll to the history. Servers that are no longer polled are forgotten. */
export function trackServers(previous: readonly TrackedServer[], servers: readonly ServerStatus[]): TrackedServer[] {
  return servers.map((status) => {
    const { history, rateBaseline } = previous.find((each) => each.history.server === status.server) ?? {
      history: { server: status.server, lastReport: null, latenciesMs: [], requestsPerSecond: null },
      rateBaseline: null,
    };
    if (status.reach !== 'up') return { history: { ...history, requestsPerSecond: null }, rateBaseline: null };
    if (rateBaseline !== null && Math.abs(status.atMs - rateBaseline.atMs) < MIN_SAMPLE_INTERVAL_MS)
      return { history: { ...history, lastReport: status }, rateBaseline };
    const latencyMs = status.recentLatencyMs ?? status.latencyMs?.avg ?? [];
    return {
      history: {
        server: status.server,
        lastReport: status,
        latenciesMs: history.latenciesMs.concat(latencyMs).slice(-MAX_LATENCY_SAMPLES),
        requestsPerSecond: computeRequestRate(rateBaseline, status),
      },
      rateBaseline: status,
    };
  });
}

/** Returns null if the server reset its counter or the clock was set back. */
function computeRequestRate(before: ServerStatus | null, now: ServerStatus): number | null {
  if (before?.received == null || now.received === null) return null;
  if (now.received < before.received || now.atMs <= before.atMs) return null;
  return ((now.received - before.received) * 1000) / (now.atMs - before.atMs);
}
