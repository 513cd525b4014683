/** Adds the changed settings or lines to the results of a dry run, for `--patch`. */

import type { ValueDetails } from '../../model/value-details.ts';
import type { JobNodeResult } from '../api.ts';
import type { WriteExtension } from '../write/extensions.ts';
import { changesData, mapPairs } from './map-pairs.ts';
import type { ValueComparer } from './ports.ts';

/** A write that an ACL forbids counts too. */
export function writesData({ action, plannedAction = action, differences }: JobNodeResult): boolean {
  return plannedAction === 'change' ? differences.includes('data') : ['create', 'remove'].includes(plannedAction);
}

export const createPatchExtension = (compareValues: ValueComparer): WriteExtension => ({
  beginPass(job) {
    const unreported = new Map<string, ValueDetails>();
    return {
      stage: (pairs) =>
        mapPairs(job, pairs, function* describe(change) {
          if (changesData(change)) unreported.set(change.path, yield* compareValues(change));
        }),
      inspectResult(item) {
        const details = unreported.get(item.path);
        unreported.delete(item.path);
        return writesData(item) ? { ...item, ...details } : item;
      },
    };
  },
});
