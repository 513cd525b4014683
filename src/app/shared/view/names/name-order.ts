/**
 * The sort orders for sibling znodes. `natural` compares the text first and then the trailing number by value, so `n-9`
 * precedes `n-10`. It puts sequential znodes last, in creation order, whatever their prefix. `codeUnit` compares UTF-16
 * code units.
 *
 * Both are total orders: only identical names compare as equal. Intl.Collator is not used, because it takes seconds
 * where this code takes milliseconds.
 */

import type { ChildNames } from './child-names.ts';

export interface NameSortOrder {
  readonly by: 'natural' | 'codeUnit';
  /** Whether case is ignored, so that `b` precedes `C`. */
  readonly ignoreCase: boolean;
  readonly descending: boolean;
}

export const NATURAL_NAME_ORDER: NameSortOrder = { by: 'natural', ignoreCase: false, descending: false };

export const isSameNameOrder = (a: NameSortOrder, b: NameSortOrder): boolean =>
  a.by === b.by && a.ignoreCase === b.ignoreCase && a.descending === b.descending;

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

const compareCodeUnits = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** Returns the sequence number of a sequential znode, or -1 for any other name. */
function sequenceOf(name: string, start: number): number {
  return name.length - start === SEQUENCE_DIGITS ? Number(name.slice(start)) : -1;
}

function compareNaturally(a: string, b: string): number {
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

/** Compares two names. The result is negative if `a` sorts before `b`. */
export function compareNames(a: string, b: string, { by, ignoreCase, descending }: NameSortOrder): number {
  if (a === b) return 0;
  const compare = by === 'codeUnit' ? compareCodeUnits : compareNaturally;
  const result = (ignoreCase ? compare(a.toLowerCase(), b.toLowerCase()) : compare(a, b)) || compareCodeUnits(a, b);
  return descending ? -result : result;
}

/** Finds a name by binary search in a list that is sorted by `order`. Returns -1 if the name is absent. */
export function findNameIndex(sorted: ChildNames, name: string, order: NameSortOrder): number {
  let low = 0;
  let high = sorted.length - 1;
  while (low <= high) {
    const middle = (low + high) >>> 1;
    const result = compareNames(sorted.at(middle) as string, name, order);
    if (result === 0) return middle;
    if (result < 0) low = middle + 1;
    else high = middle - 1;
  }
  return -1;
}
