/** Finds the words that a misspelled word may have been meant as. */

/**
 * Returns the number of insertions, deletions, substitutions and swaps of adjacent characters that turn one string into
 * the other.
 */
function measureEditDistance(from: string, to: string): number {
  let beforeLast: number[] = [];
  let last = Array.from({ length: to.length + 1 }, (_, index) => index);
  for (let row = 1; row <= from.length; row++) {
    const current = [row];
    for (let column = 1; column <= to.length; column++) {
      const same = from[row - 1] === to[column - 1];
      const swapped = row > 1 && column > 1 && from[row - 1] === to[column - 2] && from[row - 2] === to[column - 1];
      current[column] = Math.min(
        (last[column] ?? 0) + 1,
        (current[column - 1] ?? 0) + 1,
        (last[column - 1] ?? 0) + (same ? 0 : 1),
        swapped ? (beforeLast[column - 2] ?? 0) + 1 : Infinity,
      );
    }
    beforeLast = last;
    last = current;
  }
  return last[to.length] ?? 0;
}

/** Whether at most `maxEdits` edits turn one string into the other. */
export const isWithinEditDistance = (maxEdits: number, a: string, b: string): boolean =>
  Math.abs(a.length - b.length) <= maxEdits && measureEditDistance(a, b) <= maxEdits;

/** Returns the candidates whose spelling is similar to `word`, closest first. */
export function findSpellingSuggestions(word: string, candidates: readonly string[]): string[] {
  const near = (maxEdits: number): string[] =>
    candidates.filter((each) => isWithinEditDistance(maxEdits, word.toLowerCase(), each.toLowerCase()));
  return [...new Set(near(0).concat(word.length > 1 ? near(1) : [], word.length > 5 ? near(2) : []))];
}
