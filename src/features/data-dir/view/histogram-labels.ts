/** Computes the ticks and markers of the transaction histogram. Positions are fractions of its width, from 0 to 1. */

import type { TxnLogSummary, TxnHistogramBucket } from '../contract.ts';

export interface TimeRange {
  readonly sinceMs: number;
  readonly untilMs: number;
}

export interface TxnHistogramMarker {
  readonly kind: 'deleted' | 'election' | 'closed' | 'dense';
  readonly position: number;
  readonly count: number;
}

const MAX_TICKS = 7;
const TICK_STEPS_S = [1, 2, 5, 15, 30, 60, 120, 300, 900, 1_800, 3_600, 10_800, 21_600, 43_200, 86_400];
/**
 * The minimum distance between two markers, as a fraction of the histogram's width. It keeps their labels from
 * overlapping.
 */
const MIN_MARKER_DISTANCE = 0.16;
/** A bar is marked as a peak when its count is at least this many times the mean. */
const PEAK_FACTOR = 5;

/** Returns the position of a time within a range. The result is below 0 or above 1 for a time outside the range. */
export const toFractionOfTimeRange = (atMs: number, { sinceMs, untilMs }: TimeRange): number =>
  (atMs - sinceMs) / (untilMs - sinceMs);

/**
 * Returns tick positions at round local times.
 *
 * @param zoneMs The offset of local time from UTC.
 */
export function computeHistogramTicks({ sinceMs, untilMs }: TimeRange, zoneMs: number): number[] {
  const minStepS = (untilMs - sinceMs) / 1_000 / MAX_TICKS;
  const stepMs = 1_000 * (TICK_STEPS_S.find((step) => step >= minStepS) ?? Math.ceil(minStepS / 86_400) * 86_400);
  const firstMs = Math.ceil((sinceMs + zoneMs) / stepMs) * stepMs - zoneMs;
  return Array.from({ length: MAX_TICKS }, (_, at) => firstMs + at * stepMs).filter(
    (atMs) => toFractionOfTimeRange(atMs, { sinceMs, untilMs }) < 0.93,
  );
}

/**
 * Returns the markers to draw on the histogram. Markers for deletions are drawn below the axis, and all other markers
 * above it. If two markers are too close together, only the more important one is kept.
 */
export function computeHistogramMarkers(
  { deletions, electionsMs }: TxnLogSummary,
  bars: readonly TxnHistogramBucket[],
  range: TimeRange,
): TxnHistogramMarker[] {
  const findPeaks = (kind: TxnHistogramMarker['kind'], counts: readonly number[]): TxnHistogramMarker[] => {
    const threshold = PEAK_FACTOR * Math.max(1, counts.reduce((sum, count) => sum + count, 0) / counts.length);
    return counts
      .map((count, at) => ({ kind, count, position: (at + 0.5) / counts.length }))
      .filter(({ count }) => count >= threshold)
      .sort((a, b) => b.count - a.count)
      .slice(0, 2);
  };
  const candidates: TxnHistogramMarker[] = [
    ...deletions
      .filter(({ nodes }) => nodes > 1)
      .map(({ nodes, lastMs }) => ({
        kind: 'deleted' as const,
        count: nodes,
        position: toFractionOfTimeRange(lastMs, range),
      })),
    ...electionsMs.map((atMs) => ({
      kind: 'election' as const,
      count: 1,
      position: toFractionOfTimeRange(atMs, range),
    })),
    ...findPeaks(
      'closed',
      bars.map(({ closed }) => closed),
    ),
    ...findPeaks(
      'dense',
      bars.map(({ count, deleted }) => Math.max(0, count - deleted)),
    ),
  ];
  const marks: TxnHistogramMarker[] = [];
  for (const mark of candidates.filter(({ position }) => position >= 0 && position <= 1)) {
    if (
      !marks.some(
        ({ kind, position }) =>
          (kind === 'deleted') === (mark.kind === 'deleted') &&
          Math.abs(position - mark.position) < MIN_MARKER_DISTANCE,
      )
    )
      marks.push(mark);
  }
  return marks;
}
