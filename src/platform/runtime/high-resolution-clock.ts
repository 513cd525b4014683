/**
 * A wall clock with sub-millisecond resolution that agrees across all processes of a machine. It is needed because
 * packets between local processes take less than a millisecond.
 */

/**
 * Returns a clock that gives milliseconds since the Unix epoch. Creating it blocks for 2 ms, to calibrate against the
 * millisecond ticks of the system clock.
 */
export function createHighResolutionWallClock(): () => number {
  let offset = performance.timeOrigin;
  const now = (): number => {
    const before = performance.now();
    const wall = Date.now();
    const after = performance.now();
    offset = Math.min(Math.max(offset, wall - after), wall + 1 - before);
    return Math.round((offset + after) * 1_000) / 1_000;
  };
  for (const startMs = performance.now(); performance.now() < startMs + 2;) now();
  return now;
}
