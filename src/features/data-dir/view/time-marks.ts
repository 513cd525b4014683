/** Computes the ticks and markers of the transaction histogram. Positions are fractions of its width, from 0 to 1. */

import type { LogSummary, TimeBar } from '../contract.ts';

export interface TimeRange {
  readonly sinceMs: number;
  readonly untilMs: number;
}

export interface TimeMark {
  readonly kind: 'deleted' | 'election' | 'closed' | 'dense';
  readonly place: number;
  readonly count: number;
}

const TICKS_MAX = 7;
const STEPS_S = [1, 2, 5, 15, 30, 60, 120, 300, 900, 1_800, 3_600, 10_800, 21_600, 43_200, 86_400];
/** The minimum distance between two markers, so that their labels do not overlap. */
const APART = 0.16;
/** A bar is marked as a peak when its count is at least this many times the mean. */
const OUTSTANDING = 5;

/** Returns the position of a time within a range. The result is below 0 or above 1 for a time outside the range. */
export const placeOfTime = (atMs: number, { sinceMs, untilMs }: TimeRange): number =>
  (atMs - sinceMs) / (untilMs - sinceMs);

/**
 * Returns tick positions at round local times.
 *
 * @param zoneMs The offset of local time from UTC.
 */
export function timeTicks({ sinceMs, untilMs }: TimeRange, zoneMs: number): number[] {
  const leastS = (untilMs - sinceMs) / 1_000 / TICKS_MAX;
  const stepMs = 1_000 * (STEPS_S.find((step) => step >= leastS) ?? Math.ceil(leastS / 86_400) * 86_400);
  const firstMs = Math.ceil((sinceMs + zoneMs) / stepMs) * stepMs - zoneMs;
  return Array.from({ length: TICKS_MAX }, (_, at) => firstMs + at * stepMs).filter(
    (atMs) => placeOfTime(atMs, { sinceMs, untilMs }) < 0.93,
  );
}

/**
 * Returns the markers to draw. Deletions go below the axis, and all others above it. Of two markers that are too close,
 * the more important one is used.
 */
export function timeMarks(
  { deletions, electionsMs }: LogSummary,
  bars: readonly TimeBar[],
  range: TimeRange,
): TimeMark[] {
  const peaks = (kind: TimeMark['kind'], counts: readonly number[]): TimeMark[] => {
    const least = OUTSTANDING * Math.max(1, counts.reduce((sum, count) => sum + count, 0) / counts.length);
    return counts
      .map((count, at) => ({ kind, count, place: (at + 0.5) / counts.length }))
      .filter(({ count }) => count >= least)
      .sort((a, b) => b.count - a.count)
      .slice(0, 2);
  };
  const wanted: TimeMark[] = [
    ...deletions
      .filter(({ nodes }) => nodes > 1)
      .map(({ nodes, lastMs }) => ({ kind: 'deleted' as const, count: nodes, place: placeOfTime(lastMs, range) })),
    ...electionsMs.map((atMs) => ({ kind: 'election' as const, count: 1, place: placeOfTime(atMs, range) })),
    ...peaks(
      'closed',
      bars.map(({ closed }) => closed),
    ),
    ...peaks(
      'dense',
      bars.map(({ count, deleted }) => Math.max(0, count - deleted)),
    ),
  ];
  const marks: TimeMark[] = [];
  for (const mark of wanted.filter(({ place }) => place >= 0 && place <= 1)) {
    if (
      !marks.some(
        ({ kind, place }) => (kind === 'deleted') === (mark.kind === 'deleted') && Math.abs(place - mark.place) < APART,
      )
    )
      marks.push(mark);
  }
  return marks;
}
