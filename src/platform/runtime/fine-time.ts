/** The time of day in fractions of a millisecond, alike in all processes of a machine: packets between them take less than one. */

/** @returns a clock in ms since 1970. Making it takes 2 ms, in which it finds where the system's milliseconds begin. */
export function fineClock(): () => number {
  let offset = performance.timeOrigin;
  const now = (): number => {
    const before = performance.now();
    const wall = Date.now();
    const after = performance.now();
    offset = Math.min(Math.max(offset, wall - after), wall + 1 - before);
    return Math.round((offset + after) * 1_000) / 1_000;
  };
  for (const began = performance.now(); performance.now() < began + 2;) now();
  return now;
}
