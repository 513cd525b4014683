/** Finds the lines in which two texts differ, which are the lines outside their longest common subsequence. */

import { diffArrays, type ArrayChange } from 'diff';

/** If the product of the two texts' line counts is at most this limit, the diff is always exact. */
const MAX_EXACT_PAIRS = 250_000;
/**
 * The limits for comparing larger texts. The Myers diff algorithm takes up to lines × edits steps, so both the edits
 * and the steps are capped.
 */
const MAX_EDITS = 1_000;
const MAX_STEPS = 20_000_000;

/** The zero-based numbers of the changed lines in the old and the new text, in ascending order. */
export interface ChangedLines {
  readonly before: ReadonlySet<number>;
  readonly after: ReadonlySet<number>;
  /** False if the comparison reached a limit, so that unchanged lines may be included. */
  readonly isExact: boolean;
}

/**
 * Finds the lines that differ between two texts. If large texts differ too much, all lines between their common prefix
 * and suffix count as changed.
 */
export function findChangedLines(
  before: readonly string[],
  after: readonly string[],
  maxEdits = Infinity,
): ChangedLines {
  let start = 0;
  while (start < before.length && start < after.length && before[start] === after[start]) start++;
  let beforeEnd = before.length;
  let afterEnd = after.length;
  while (beforeEnd > start && afterEnd > start && before[beforeEnd - 1] === after[afterEnd - 1]) {
    beforeEnd--;
    afterEnd--;
  }
  const exact = diffWithinLimits(before.slice(start, beforeEnd), after.slice(start, afterEnd), maxEdits);
  const changes = exact ?? [
    { added: false, removed: true, count: beforeEnd - start },
    { added: true, removed: false, count: afterEnd - start },
  ];
  const removals = changes.filter(({ added }) => !added);
  const additions = changes.filter(({ removed }) => !removed);
  return {
    before: collectLineNumbers(removals, start),
    after: collectLineNumbers(additions, start),
    isExact: exact !== undefined,
  };
}

type Change = Pick<ArrayChange<string>, 'added' | 'removed' | 'count'>;

function diffWithinLimits(before: string[], after: string[], maxEdits: number): readonly Change[] | undefined {
  const lines = before.length + after.length;
  const isSmall = before.length * after.length <= MAX_EXACT_PAIRS;
  const maxEditLength = Math.min(maxEdits, isSmall ? lines : Math.min(MAX_EDITS, Math.floor(MAX_STEPS / lines)));
  return diffArrays(before, after, { maxEditLength });
}

/**
 * Returns the line numbers of the changed lines in one text.
 *
 * @param changes Consecutive groups of changed or unchanged lines. The first group begins at line `start`.
 */
function collectLineNumbers(changes: readonly Change[], start: number): Set<number> {
  const numbers = new Set<number>();
  let line = start;
  for (const { added, removed, count } of changes) {
    if (added || removed) for (let offset = 0; offset < count; offset++) numbers.add(line + offset);
    line += count;
  }
  return numbers;
}
