/**
 * The sort orders for sibling znodes. `natural` compares the text first and then the trailing number by value, so `n-9`
 * precedes `n-10`. It puts sequential znodes last, in creation order, whatever their prefix. `codeUnit` compares UTF-16
 * code units.
 *
 * Both are total orders: only identical names compare as equal. Intl.Collator is not used, because it takes seconds
 * where this code takes milliseconds.
 */

import type { Names } from './names.ts';

export interface NameOrder {
  readonly by: 'natural' | 'codeUnit';
  /** Whether case is ignored, so that `b` precedes `C`. */
  readonly ignoreCase: boolean;
  readonly descending: boolean;
}

export const NATURAL: NameOrder = { by: 'natural', ignoreCase: false, descending: false };

export const sameOrder = (a: NameOrder, b: NameOrder): boolean =>
  a.by === b.by && a.ignoreCase === b.ignoreCase && a.descending === b.descending;

/** The number of digits that a double holds exactly. Any further digits are compared as text. */
export const DIGITS_MAX = 15;
/** The length of the counter that the server appends to the name of a sequential znode. */
export const SEQUENCE_DIGITS = 10;

/** Returns the index at which a name's trailing number starts, or the length of the name if there is no such number. */
function numberStart(name: string): number {
  let at = name.length;
  const least = Math.max(0, name.length - DIGITS_MAX);
  while (at > least) {
    const unit = name.charCodeAt(at - 1);
    if (unit < 48 || unit > 57) break;
    at--;
  }
  return at;
}

const valueFrom = (name: string, start: number): number => (start === name.length ? -1 : Number(name.slice(start)));

const byUnit = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** Returns the sequence number of a sequential znode, or -1 for any other name. */
function sequenceOf(name: string, start: number): number {
  return name.length - start === SEQUENCE_DIGITS ? Number(name.slice(start)) : -1;
}

function naturally(a: string, b: string): number {
  const startA = numberStart(a);
  const startB = numberStart(b);
  const inSequence = sequenceOf(a, startA) - sequenceOf(b, startB);
  if (inSequence !== 0) return inSequence;
  const shorter = Math.min(startA, startB);
  for (let i = 0; i < shorter; i++) {
    const way = a.charCodeAt(i) - b.charCodeAt(i);
    if (way !== 0) return way;
  }
  return startA - startB || valueFrom(a, startA) - valueFrom(b, startB) || byUnit(a, b);
}

/** Compares two names. The result is negative if `a` sorts before `b`. */
export function compareNames(a: string, b: string, { by, ignoreCase, descending }: NameOrder): number {
  if (a === b) return 0;
  const compare = by === 'codeUnit' ? byUnit : naturally;
  const way = (ignoreCase ? compare(a.toLowerCase(), b.toLowerCase()) : compare(a, b)) || byUnit(a, b);
  return descending ? -way : way;
}

/** Finds a name by binary search in a list that is sorted by `order`. Returns -1 if the name is absent. */
export function findName(sorted: Names, name: string, order: NameOrder): number {
  let low = 0;
  let high = sorted.length - 1;
  while (low <= high) {
    const middle = (low + high) >>> 1;
    const way = compareNames(sorted.at(middle) as string, name, order);
    if (way === 0) return middle;
    if (way < 0) low = middle + 1;
    else high = middle - 1;
  }
  return -1;
}
