/**
 * The order of siblings. `natural` splits the number off the end of a name and compares text first, then the number by
 * its value (`n-9` before `n-10`); sequential nodes come behind the others, in the order in which they were made, whatever
 * stands before their number. `codeUnit` compares UTF-16 code units. All are total orders: equal only when the same.
 * Never a collator: it takes seconds where this takes milliseconds.
 */

import type { Names } from './names.ts';

export interface NameOrder {
  readonly by: 'natural' | 'codeUnit';
  /** `b` before `C`. */
  readonly ignoreCase: boolean;
  readonly descending: boolean;
}

export const NATURAL: NameOrder = { by: 'natural', ignoreCase: false, descending: false };

export const sameOrder = (a: NameOrder, b: NameOrder): boolean =>
  a.by === b.by && a.ignoreCase === b.ignoreCase && a.descending === b.descending;

/** More digits than a double holds exactly are left to the text part. */
export const DIGITS_MAX = 15;
/** Of the number that a server puts behind the name of a sequential node. */
export const SEQUENCE_DIGITS = 10;

/** Where the number at the end of a name begins; the name's length when it ends with none. */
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

/** The number of a sequential node, or -1. */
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

/** Negative when `a` stands before `b`. */
export function compareNames(a: string, b: string, { by, ignoreCase, descending }: NameOrder): number {
  if (a === b) return 0;
  const compare = by === 'codeUnit' ? byUnit : naturally;
  const way = (ignoreCase ? compare(a.toLowerCase(), b.toLowerCase()) : compare(a, b)) || byUnit(a, b);
  return descending ? -way : way;
}

/** Where a name stands in names sorted so, or -1. */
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
