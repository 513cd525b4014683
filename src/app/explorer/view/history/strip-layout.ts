/** Arranges the points of the time strip. The strip shows their order, so that a minute and a month are both readable. */

interface Point {
  readonly kind: string;
  readonly atMs: number;
  readonly untilMs?: number | undefined;
}

/** Points of different kinds share a stop only if no two of the same kind are left. */
const MIXED_KINDS_COST = 1_000;

/** Two points are near if their ages have a small ratio, so old points are grouped before recent ones. */
function measureDistance(earlier: Point, later: Point, nowMs: number): number {
  const toLogAge = ({ atMs }: Point): number => Math.log1p(Math.max(0, nowMs - atMs));
  return toLogAge(earlier) - toLogAge(later) + (earlier.kind === later.kind ? 0 : MIXED_KINDS_COST);
}

/** Divides the points into at most `maxGroups` groups of neighbours, oldest first, at the largest distances. */
export function groupPoints<Each extends Point>(points: readonly Each[], maxGroups: number, nowMs: number): Each[][] {
  const sorted = points.toSorted((a, b) => a.atMs - b.atMs);
  if (sorted.length === 0) return [];

  const starts = sorted
    .slice(1)
    .map((point, at) => ({ start: at + 1, distance: measureDistance(sorted[at] as Each, point, nowMs) }))
    .sort((a, b) => b.distance - a.distance)
    .slice(0, Math.max(0, maxGroups - 1))
    .map(({ start }) => start)
    .sort((a, b) => a - b);
  return [0, ...starts].map((start, at) => sorted.slice(start, starts[at]));
}

/** The line between two stops. Each share is a fraction of its length, from the left. */
export interface StripSegment {
  /** How much of it transaction logs cover. */
  readonly loggedShare: number;
  /** Where the chosen period begins: 0 if it has begun earlier, and 1 if it begins later. */
  readonly chosenShare: number;
}

/** A time within a segment stays this far from its ends, so that no stop hides its mark. */
const MARGIN_SHARE = 0.15;

function findShare(atMs: number, fromMs: number, toMs: number): number {
  if (atMs >= toMs) return 1;
  if (atMs <= fromMs) return 0;

  const share = Number.isFinite(fromMs) ? (atMs - fromMs) / (toMs - fromMs) : 0;
  return MARGIN_SHARE + share * (1 - 2 * MARGIN_SHARE);
}

/** Returns the segment before each group, and then the one that leads to the present. */
export function listSegments(
  groups: readonly (readonly Point[])[],
  chosenMs: number | null,
  nowMs: number,
): StripSegment[] {
  const logs = groups.flat().filter(({ kind }) => kind === 'logs');
  return [...groups, []].map((group, at) => {
    const fromMs = groups[at - 1]?.at(-1)?.atMs ?? -Infinity;
    const toMs = group[0]?.atMs ?? nowMs;
    const ends = logs.filter(({ atMs }) => atMs <= fromMs).map(({ atMs, untilMs = atMs }) => untilMs);
    return {
      loggedShare: ends.length === 0 ? 0 : findShare(Math.max(...ends), fromMs, toMs),
      chosenShare: chosenMs === null ? 1 : findShare(chosenMs, fromMs, toMs),
    };
  });
}
