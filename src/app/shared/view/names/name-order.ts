/**
 * The sort orders for sibling znodes. `natural` compares the text first and then the trailing number by value, so `n-9`
 * precedes `n-10`. It puts sequential znodes last, in creation order, whatever their prefix. `codeUnit` compares UTF-16
 * code units.
 *
 * Both are total orders: only identical names compare as equal. Intl.Collator is not used, because it takes seconds
 * where this code takes milliseconds.
 */

import { compareCodeUnits, compareNaturally } from '#core/model/natural-order.ts';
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
