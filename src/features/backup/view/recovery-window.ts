/** Decides which points of an archive can be selected, and where the timeline draws them. */

import { isPointReached } from '#core/filter/parse-time.ts';
import type { SnapshotSummary, ArchiveOverview, ArchivePoint } from '../contract.ts';
import { FOLLOWER_LAG_MS } from '../core/run-status.ts';

type Ranges = ArchiveOverview['ranges'];

/** Returns the recovery point that is closest to a time, or null if the archive has none. */
export function findNearestPoint(ranges: Ranges, atMs: number): ArchivePoint | null {
  if (ranges.some(({ from, to }) => from.atMs < atMs && atMs < to.atMs)) return { atMs, zxid: null };
  return ranges
    .flatMap(({ from, to }) => [from, to])
    .reduce<ArchivePoint | null>(
      (best, point) => (best === null || Math.abs(point.atMs - atMs) <= Math.abs(best.atMs - atMs) ? point : best),
      null,
    );
}

/**
 * Returns the point that restores the state at a time, or null if the time is outside the recovery window. The
 * point is never listed with a later time, because the user may be looking for the state before a mistake.
 */
export function findPointAtTime(overview: ArchiveOverview, atMs: number): ArchivePoint | null {
  const { ranges, contents } = overview;
  const range = ranges.findLast(({ from }) => isPointReached(from.atMs, atMs));
  if (range === undefined) return null;
  if (atMs < range.from.atMs) return range.from;
  if (atMs < range.to.atMs) return { atMs, zxid: null };
  const coveredMs = getCoveredUntilMs(overview);
  const isFollowed = overview.isBeingWritten && overview.lastError === null && coveredMs === overview.syncedMs;
  const validUntilMs = range === ranges.at(-1) ? coveredMs + (isFollowed ? FOLLOWER_LAG_MS : 0) : range.to.atMs;
  return contents !== 'logs' || atMs <= validUntilMs ? range.to : null;
}

/** Whether a time is well after the newest transaction, so that the source server may have been down. */
export const isAfterLastTransaction = ({ ranges, contents }: ArchiveOverview, atMs: number): boolean =>
  contents === 'logs' && atMs > (ranges.at(-1)?.to.atMs ?? Infinity) + FOLLOWER_LAG_MS;

/** Returns the time until which the latest point is known to have been the state of the source. */
export function getCoveredUntilMs({ ranges, gaps, syncedMs }: ArchiveOverview): number {
  const latestMs = ranges.at(-1)?.to.atMs ?? 0;
  return gaps.some(({ toMs }) => toMs > latestMs) ? latestMs : Math.max(latestMs, syncedMs ?? 0);
}

/** Returns a zxid as a point with an estimated time, or null if it is outside the recovery window. */
export function findPointAtZxid(ranges: Ranges, zxid: bigint): ArchivePoint | null {
  for (const { from, to } of ranges) {
    if (from.zxid === null || to.zxid === null || zxid < from.zxid || zxid > to.zxid) continue;
    const share = to.zxid === from.zxid ? 0 : Number(zxid - from.zxid) / Number(to.zxid - from.zxid);
    return { zxid, atMs: Math.round(from.atMs + share * (to.atMs - from.atMs)) };
  }
  return null;
}

/** Moves a time by a distance, and jumps over a gap in the direction of the move. */
export function stepToPoint(ranges: Ranges, fromMs: number, distanceMs: number): ArchivePoint | undefined {
  const atMs = Math.round(fromMs + distanceMs);
  if (ranges.some(({ from, to }) => from.atMs < atMs && atMs < to.atMs)) return { atMs, zxid: null };
  return distanceMs > 0
    ? (ranges.find(({ from }) => from.atMs >= atMs)?.from ?? ranges.at(-1)?.to)
    : (ranges.findLast(({ to }) => to.atMs <= atMs)?.to ?? ranges[0]?.from);
}

const isAfter = (point: ArchivePoint, other: ArchivePoint): boolean =>
  point.zxid === null || other.zxid === null ? point.atMs > other.atMs : point.zxid > other.zxid;

export const isProvisional = ({ provisionalAfter }: ArchiveOverview, point: ArchivePoint): boolean =>
  provisionalAfter !== null && isAfter(point, provisionalAfter);

/** Returns the snapshot from which a point is restored. */
export const findBaseSnapshot = ({ snapshots }: ArchiveOverview, point: ArchivePoint): SnapshotSummary | undefined =>
  snapshots.findLast((snapshot) => snapshot.isUsable && !isAfter(snapshot, point));

/** Formats a local time so that `parseTimeInput` reads it back. */
export const formatTimeInput = (atMs: number): string =>
  new Date(atMs - new Date(atMs).getTimezoneOffset() * 60_000).toISOString().slice(0, 19).replace('T', ' ');

/** Formats the local time zone, as in `UTC+5:30`. */
export function formatTimeZone(atMs: number): string {
  const minutes = -new Date(atMs).getTimezoneOffset();
  const rest = Math.abs(minutes) % 60;
  if (minutes === 0) return 'UTC';
  return `UTC${minutes < 0 ? '−' : '+'}${Math.floor(Math.abs(minutes) / 60)}${rest === 0 ? '' : `:${rest}`}`;
}
