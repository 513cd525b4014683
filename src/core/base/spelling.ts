/** Finds the words that a misspelled word may have been meant as. */

/**
 * Whether at most `maxEdits` edits turn `a` into `b`. An edit inserts, deletes or replaces a letter, or swaps two
 * adjacent letters.
 */
function isWithinEditDistance(maxEdits: number, a: string, b: string): boolean {
  if (a === b) return true;
  if (maxEdits === 0 || Math.abs(a.length - b.length) > maxEdits) return false;
  if (a[0] === b[0]) return isWithinEditDistance(maxEdits, a.slice(1), b.slice(1));
  const transposed = a[0] === b[1] && a[1] === b[0] && isWithinEditDistance(maxEdits - 1, a.slice(2), b.slice(2));
  return (
    transposed ||
    isWithinEditDistance(maxEdits - 1, a.slice(1), b) ||
    isWithinEditDistance(maxEdits - 1, a, b.slice(1)) ||
    isWithinEditDistance(maxEdits - 1, a.slice(1), b.slice(1))
  );
}

/** Returns the candidates whose spelling is similar to `word`, closest first. */
export function findSpellingSuggestions(word: string, candidates: readonly string[]): string[] {
  const near = (maxEdits: number): string[] =>
    candidates.filter((each) => isWithinEditDistance(maxEdits, word.toLowerCase(), each.toLowerCase()));
  return [...new Set(near(0).concat(word.length > 1 ? near(1) : [], word.length > 5 ? near(2) : []))];
}
