/**
 * The check that every filter must pass before it selects znodes for a write. Read-only uses do not call it, so that
 * stored filters still open.
 */

import type { FilterClock } from '../matcher.ts';
import { isWrittenCondition, listWrittenParts } from '../written-filter.ts';
import { locateNearMiss, type LocatedNearMiss } from './near-miss.ts';
import { checkNumber, checkTime } from './numbers.ts';
import { checkBareText, checkGroup } from './structure.ts';
import { checkText } from './texts.ts';

/**
 * Returns the first near miss in a filter, or null if it has none or is invalid.
 *
 * @param root The path below which the filter is applied.
 */
export function findNearMiss(filter: string, root: string, clock: FilterClock): LocatedNearMiss | null {
  const parts = listWrittenParts(filter);
  const conditions = parts.filter(isWrittenCondition);
  for (const [at, each] of conditions.entries()) {
    const miss =
      checkBareText(each, conditions[at - 1]) ?? checkTime(each, clock) ?? checkNumber(each) ?? checkText(each, root);
    if (miss !== null) return locateNearMiss(miss, each);
  }
  for (const group of parts) {
    const miss = checkGroup(group, parts);
    if (miss !== null) return { ...miss, typed: group.text };
  }
  return null;
}
