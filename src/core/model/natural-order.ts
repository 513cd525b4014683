/** The order in which the window lists znodes. Walks, files and commands use `compareInTraversalOrder` instead. */

/**
 * The maximum number of trailing digits that are compared as a number. A double holds this many digits exactly. Any
 * further digits are compared as text.
 */
export const MAX_SUFFIX_DIGITS = 15;
/** The length of the counter that the server appends to the name of a sequential znode. */
export const SEQUENCE_DIGITS = 10;

const ZERO = 0x30;
const NINE = 0x39;

/** Returns the index at which a name's trailing number starts, or `end` if there is no such number. */
function findNumericSuffix(text: string, end: number): number {
  let at = end;
  const least = Math.max(0, end - MAX_SUFFIX_DIGITS);
  while (at > least) {
    const unit = text.charCodeAt(at - 1);
    if (unit < ZERO || unit > NINE) break;
    at--;
  }
  return at;
}

/** Returns -1 if there are no digits. */
function parseDigits(text: string, start: number, end: number): number {
  let value = 0;
  for (let at = start; at < end; at++) value = value * 10 + text.charCodeAt(at) - ZERO;
  return start === end ? -1 : value;
}

export const compareCodeUnits = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/**
 * Compares the names that end at `endA` and `endB`. The texts must be equal before `from`. It copies no text, because a
 * job sorts up to 200,000 paths at once.
 */
function compareNamesAt(a: string, endA: number, b: string, endB: number, from: number): number {
  const startA = findNumericSuffix(a, endA);
  const startB = findNumericSuffix(b, endB);
  const numberA = parseDigits(a, startA, endA);
  const numberB = parseDigits(b, startB, endB);
  const sequenceA = endA - startA === SEQUENCE_DIGITS ? numberA : -1;
  const sequenceB = endB - startB === SEQUENCE_DIGITS ? numberB : -1;
  if (sequenceA !== sequenceB) return sequenceA - sequenceB;

  const shorter = Math.min(startA, startB);
  for (let at = from; at < shorter; at++) {
    const result = a.charCodeAt(at) - b.charCodeAt(at);
    if (result !== 0) return result;
  }
  return startA - startB || numberA - numberB || compareCodeUnits(a.slice(startA, endA), b.slice(startB, endB));
}

export const compareNaturally = (a: string, b: string): number => compareNamesAt(a, a.length, b, b.length, 0);

function findNameEnd(path: string, from: number): number {
  const end = path.indexOf('/', from);
  return end < 0 ? path.length : end;
}

/** Compares two absolute or two relative paths as the tree lists them, so a znode's descendants follow it directly. */
export function comparePathsNaturally(a: string, b: string): number {
  const shorter = Math.min(a.length, b.length);
  let at = 0;
  while (at < shorter && a.charCodeAt(at) === b.charCodeAt(at)) at++;

  return compareNamesAt(a, findNameEnd(a, at), b, findNameEnd(b, at), at) || a.length - b.length;
}
