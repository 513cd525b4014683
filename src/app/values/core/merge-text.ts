/** Merges two edits of the same text, line by line. */

import { diff3Merge } from 'node-diff3';

/** The merge blocks the window, and its time can grow with the square of the line count. */
export const MAX_MERGE_LINES = 5_000;

/** diff3 reports changes to adjacent lines as a conflict, but settings are usually adjacent. */
function mergeInPlace(base: string[], mine: string[], theirs: string[]): string[] | null {
  if (mine.length !== base.length || theirs.length !== base.length) return null;
  const overlaps = base.some((line, at) => new Set([line, mine[at], theirs[at]]).size === 3);
  return overlaps ? null : mine.map((line, at) => (line === base[at] ? (theirs[at] ?? line) : line));
}

/** Returns null if both sides have changed the same lines, or if a text is too long. */
export function mergeText(base: string, mine: string, theirs: string): string | null {
  const sides = [mine.split('\n'), base.split('\n'), theirs.split('\n')] as const;
  if (sides.some((lines) => lines.length > MAX_MERGE_LINES)) return null;
  const regions = diff3Merge(...sides).map(({ ok, conflict }) =>
    conflict === undefined ? ok : mergeInPlace(conflict.o, conflict.a, conflict.b),
  );
  return regions.includes(null) ? null : regions.flat().join('\n');
}
