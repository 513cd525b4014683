/** The order in which the window lists znodes. Walks, files and commands use `compareInTraversalOrder` instead. */

/**
 * The maximum number of trailing digits that are compared as a number. A double holds this many digits exactly. Any
 * further digits are compared as text.
 */
export const MAX_SUFFIX_DIGITS = 15;
/** The length of the counter that the server appends to the name of a sequential znode. */
export const SEQUENCE_DIGITS = 10;

/** Returns the index at which a name's trailing number starts, or the length of the name if there is no such number. */
function findNumericSuffix(name: string): number {
  let at = name.length;
  const least = Math.max(0, name.length - MAX_SUFFIX_DIGITS);
  while (at > least) {
    const unit = name.charCodeAt(at - 1);
    if (unit < 48 || unit > 57) break;
    at--;
  }
  return at;
}

const parseSuffix = (name: string, start: number): number => (start === name.length ? -1 : Number(name.slice(start)));

export const compareCodeUnits = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** Returns the sequence number of a sequential znode, or -1 for any other name. */
function sequenceOf(name: string, start: number): number {
  return name.length - start === SEQUENCE_DIGITS ? Number(name.slice(start)) : -1;
}

export function compareNaturally(a: string, b: string): number {
  const startA = findNumericSuffix(a);
  const startB = findNumericSuffix(b);
  const inSequence = sequenceOf(a, startA) - sequenceOf(b, startB);
  if (inSequence !== 0) return inSequence;
  const shorter = Math.min(startA, startB);
  for (let i = 0; i < shorter; i++) {
    const result = a.charCodeAt(i) - b.charCodeAt(i);
    if (result !== 0) return result;
  }
  return startA - startB || parseSuffix(a, startA) - parseSuffix(b, startB) || compareCodeUnits(a, b);
}

function getNameAt(path: string, start: number): string {
  const end = path.indexOf('/', start);
  return path.slice(start, end < 0 ? undefined : end);
}

/** Compares two absolute or two relative paths as the tree lists them, so a znode's descendants follow it directly. */
export function comparePathsNaturally(a: string, b: string): number {
  const shorter = Math.min(a.length, b.length);
  let nameStart = 0;
  for (let at = 0; at < shorter && a[at] === b[at]; at++) if (a[at] === '/') nameStart = at + 1;

  return compareNaturally(getNameAt(a, nameStart), getNameAt(b, nameStart)) || a.length - b.length;
}
