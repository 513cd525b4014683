/** What a command costs the server and its other clients, and when one cost is worse than another. */

import type { Exchange } from '../support/traffic-meter.ts';

const KIB = 1_024;
const TOLERATED_FACTOR = 1.25;
/** Timing decides whether a few large replies are outstanding together. */
const OVERLAPPING_REPLIES = 2;

/** The largest increase of each cost that counts as noise. */
const NOISE = {
  requests: 5,
  bytes: 16 * KIB,
  largestReply: 16 * KIB,
  outstanding: 256 * KIB,
  counts: 0,
  writes: 2,
  events: 0,
};

export type CostName = keyof typeof NOISE;
export type Costs = Readonly<Record<CostName, number>>;

export const COST_NAMES = Object.keys(NOISE) as CostName[];
const BYTE_COSTS: readonly CostName[] = ['bytes', 'largestReply', 'outstanding'];

/** The number of pings depends on the time, and the server sends notifications by itself. */
export const isRequest = ({ operation }: Exchange): boolean => operation !== 'ping' && operation !== 'notification';

export const isWrite = ({ operation }: Exchange): boolean => /^(create|delete|setData|setAcl|multi$)/.test(operation);

/** The server knows the count of `/`. For any other path, it scans all its znodes. */
const isScanningCount = ({ operation, paths }: Exchange): boolean =>
  operation === 'getAllChildrenNumber' && paths[0] !== '/';

/** Returns the most reply bytes that had been requested, but had not yet arrived, at any one time. */
function getPeakOutstandingBytes(requests: readonly Exchange[]): number {
  const changes = requests.flatMap(({ sentAt, repliedAt = Infinity, replyBytes }) => [
    { at: sentAt, bytes: replyBytes },
    { at: repliedAt, bytes: -replyBytes },
  ]);
  changes.sort((a, b) => a.at - b.at);

  let outstanding = 0;
  let peak = 0;
  for (const { bytes } of changes) {
    outstanding += bytes;
    peak = Math.max(peak, outstanding);
  }
  return peak;
}

/** @param events The number of events that another client's recursive watch received. */
export function measureCosts(exchanges: readonly Exchange[], events: number): Costs {
  const requests = exchanges.filter(isRequest);
  return {
    requests: requests.length,
    bytes: exchanges.reduce((sum, { replyBytes }) => sum + replyBytes, 0),
    largestReply: requests.reduce((largest, { replyBytes }) => Math.max(largest, replyBytes), 0),
    outstanding: getPeakOutstandingBytes(requests),
    counts: requests.filter(isScanningCount).length,
    writes: requests.filter(isWrite).length,
    events,
  };
}

export function isWorse(name: CostName, base: Costs, candidate: Costs): boolean {
  const noise = NOISE[name] + (name === 'outstanding' ? OVERLAPPING_REPLIES * base.largestReply : 0);
  return candidate[name] > base[name] * TOLERATED_FACTOR && candidate[name] - base[name] > noise;
}

/** Returns the highest or the lowest value of each cost. */
export function combineCosts(runs: readonly Costs[], choose: (...values: number[]) => number): Costs {
  const entries = COST_NAMES.map((name) => [name, choose(...runs.map((costs) => costs[name]))]);
  return Object.fromEntries(entries) as Costs;
}

export function formatCost(name: CostName, value: number): string {
  if (!BYTE_COSTS.includes(name)) return String(value);
  if (value < 1e3) return `${value} B`;
  return value < 1e6 ? `${Math.round(value / 1e3)} kB` : `${(value / 1e6).toFixed(2)} MB`;
}
