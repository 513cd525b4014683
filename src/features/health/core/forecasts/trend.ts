/**
 * Estimates from a series of observations when a growing quantity reaches its limit. The estimate is conservative: only
 * growth that continues through the whole measured period counts, so a burst does not look like a trend.
 */

import { MS_PER_DAY, MS_PER_MINUTE, MS_PER_SECOND } from '#core/base/units.ts';

/** No trend is reported for a shorter period. */
const MIN_PERIOD_MS = 30 * MS_PER_SECOND;
/** A date can cause a warning only if the growth was measured for at least this long. */
const MIN_RELIABLE_PERIOD_MS = 5 * MS_PER_MINUTE;
/** A date can cause a warning only if it is at most this many measured periods away. */
const MAX_RELIABLE_EXTRAPOLATION = 10;
/** Growth has stopped if the quantity has not changed during this share of the period. */
const STOPPED_SHARE = 0.1;
/** If less than this share of a period's growth is steady, bursts dominate the period, and it shows no trend. */
const MIN_STEADY_SHARE = 0.1;
/** A limit that is further away than this gets no date. */
export const MAX_FORECAST_MS = 3650 * MS_PER_DAY;

export interface GrowthObservation {
  readonly atMs: number;
  readonly value: number;
  /** Set if the value was estimated from a sample. Such an observation cannot prove that there was no growth. */
  readonly isEstimate?: true;
}

export interface SteadyGrowth {
  readonly trend: 'growing';
  readonly ratePerSecond: number;
  readonly periodMs: number;
  readonly remainingMs: number;
  /** Whether the period is long enough, compared with the remaining time, to justify a warning. */
  readonly isReliable: boolean;
}

export type GrowthTrend = SteadyGrowth | { readonly trend: 'flat' | 'unknown'; readonly periodMs: number };

const getRatePerMs = (from: GrowthObservation, to: GrowthObservation): number =>
  (to.value - from.value) / (to.atMs - from.atMs);

const findNearest = (points: readonly GrowthObservation[], atMs: number): GrowthObservation | undefined =>
  points.reduce<GrowthObservation | undefined>(
    (best, each) => (best === undefined || Math.abs(each.atMs - atMs) < Math.abs(best.atMs - atMs) ? each : best),
    undefined,
  );

/**
 * Splits the period from `start` to `now` into up to three parts, and returns the lowest of their rates. Returns zero
 * if the growth has stopped, or if no observation lies in between to show that it was steady.
 */
function getSteadyRatePerMs(
  past: readonly GrowthObservation[],
  start: GrowthObservation,
  now: GrowthObservation,
): number {
  const periodMs = now.atMs - start.atMs;
  const inner = past.filter(({ atMs }) => atMs > start.atMs);
  if (inner.some(({ atMs, value }) => value === now.value && now.atMs - atMs > periodMs * STOPPED_SHARE)) return 0;
  const splits = [1, 2].flatMap((third) => findNearest(inner, start.atMs + (periodMs * third) / 3) ?? []);
  if (splits.length === 0) return 0;
  const bounds = [start, ...new Set(splits), now];
  return Math.min(...bounds.slice(1).map((end, index) => getRatePerMs(bounds[index] ?? start, end)));
}

/** Returns the starts of the whole period, its second half, its last quarter and so on. */
function listPeriodStarts(past: readonly GrowthObservation[], nowMs: number): GrowthObservation[] {
  const starts = new Set<GrowthObservation | undefined>();
  for (let periodMs = nowMs - (past[0]?.atMs ?? nowMs); periodMs >= MIN_PERIOD_MS; periodMs /= 2)
    starts.add(findNearest(past, nowMs - periodMs));
  return [...starts].filter((start) => start !== undefined).filter(({ atMs }) => nowMs - atMs >= MIN_PERIOD_MS);
}

/**
 * Estimates the trend of a quantity.
 *
 * @param observations Earlier observations, in any order.
 */
export function estimateGrowthTrend(
  observations: readonly GrowthObservation[],
  now: GrowthObservation,
  limit: number,
): GrowthTrend {
  const past = observations.filter(({ atMs }) => atMs < now.atMs).sort((a, b) => a.atMs - b.atMs);
  const toGrowth = (start: GrowthObservation, ratePerMs: number): SteadyGrowth => {
    const periodMs = now.atMs - start.atMs;
    const remainingMs = Math.max(0, Math.round((limit - now.value) / ratePerMs));
    const isReliable = periodMs >= MIN_RELIABLE_PERIOD_MS && remainingMs <= periodMs * MAX_RELIABLE_EXTRAPOLATION;
    return { trend: 'growing', ratePerSecond: ratePerMs * MS_PER_SECOND, periodMs, remainingMs, isReliable };
  };

  // Shorter periods are tried too, because the growth may have begun long after the znode was created.
  const starts = listPeriodStarts(past, now.atMs);
  const growing = starts.flatMap((start) => {
    const ratePerMs = getSteadyRatePerMs(past, start, now);
    return ratePerMs > Math.max(0, getRatePerMs(start, now) * MIN_STEADY_SHARE) ? [toGrowth(start, ratePerMs)] : [];
  });
  const [earliest] = growing.filter(({ isReliable }) => isReliable).sort((a, b) => a.remainingMs - b.remainingMs);
  const steady = earliest ?? growing[0];
  if (steady !== undefined) return steady;

  const flatSince = past.find(({ value, isEstimate }) => value >= now.value && isEstimate !== true);
  if (flatSince !== undefined && now.atMs - flatSince.atMs >= MIN_PERIOD_MS)
    return { trend: 'flat', periodMs: now.atMs - flatSince.atMs };

  // A short sample misses slow growth. The average is good enough if it puts the limit out of reach.
  const [first] = starts;
  const average = first !== undefined && now.value > first.value ? toGrowth(first, getRatePerMs(first, now)) : null;
  if (average !== null && average.remainingMs > MAX_FORECAST_MS) return average;
  return { trend: 'unknown', periodMs: now.atMs - (past[0]?.atMs ?? now.atMs) };
}
