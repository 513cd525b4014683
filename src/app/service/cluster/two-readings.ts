/**
 * What only two readings of the same servers tell: how far one is behind, and how quick it has been since. Servers answer
 * at different moments, and their averages are those of their whole lives. Pure.
 */

import type { ServerStatus } from '../../contract/cluster.ts';
import { epochOf } from '../../../core/model/zxid.ts';

/** Fewer requests say nothing; the questions of a round are among them. */
const REQUESTS_MIN = 10;
/** By how much a mean may be off because averages are rounded, ms. */
const ERROR_MS_MAX = 5;
/** Averages have four decimals since 3.6, and none before. */
const ROUNDED_TO = 0.0001;

/** @param before the round before this one; empty for a first one */
export function compareReadings(now: readonly ServerStatus[], before: readonly ServerStatus[]): ServerStatus[] {
  const last = new Map(before.map((status) => [status.server, status]));
  const reached = reachedBy(now, before);
  // A follower that is compared only with itself would never lag.
  const hasPeer = ({ server, role }: ServerStatus): boolean =>
    role === 'leader' || role === 'standalone' || now.some((other) => other.server !== server && other.zxid !== null);
  return now.map((status) => ({
    ...status,
    lag: status.product === 'keeper' ? status.lag : hasPeer(status) ? lagOf(status, reached) : null,
    recentLatencyMs: latencySince(last.get(status.server), status),
  }));
}

/** Whether a server may have started anew since the round before, and so allow what it refused. */
export function hasRestarted({ server, reach, received }: ServerStatus, before: readonly ServerStatus[]): boolean {
  const last = before.find((status) => status.server === server);
  return reach === 'up' && last !== undefined && (last.reach !== 'up' || (received ?? 0) < (last.received ?? 0));
}

/** Where everybody should be: where somebody was a round ago. In a first round, or a new epoch, where somebody is. */
function reachedBy(now: readonly ServerStatus[], before: readonly ServerStatus[]): bigint | null {
  const highest = highestOf(now);
  const former = highestOf(before);
  return highest !== null && former !== null && epochOf(former) === epochOf(highest) ? former : highest;
}

const highestOf = (servers: readonly ServerStatus[]): bigint | null =>
  servers.reduce<bigint | null>((max, { zxid }) => (zxid !== null && (max === null || zxid > max) ? zxid : max), null);

/** Nobody is ahead of a leader: others only answered later. Across epochs counters do not compare. */
function lagOf({ zxid, role }: ServerStatus, reached: bigint | null): number | null {
  if (zxid === null || reached === null || epochOf(zxid) !== epochOf(reached)) return null;
  return role === 'leader' || zxid > reached ? 0 : Number(reached - zxid);
}

/** The mean of the requests between two readings, ms; null where there were too few, or it cannot be told exactly enough. */
function latencySince(before: ServerStatus | undefined, now: ServerStatus): number | null {
  const first = before?.latencyMs?.avg;
  const second = now.latencyMs?.avg;
  const sentBefore = before?.sent;
  const sent = now.sent;
  // An average that stands still: nothing was measured.
  if (first === undefined || second === undefined || sentBefore == null || sent === null || first === second)
    return null;
  const requests = sent - sentBefore;
  const roundedTo = Number.isInteger(first) && Number.isInteger(second) ? 1 : ROUNDED_TO;
  if (requests < REQUESTS_MIN || (roundedTo * sent) / requests > ERROR_MS_MAX) return null;
  return Math.max(0, (second * sent - first * sentBefore) / requests);
}
