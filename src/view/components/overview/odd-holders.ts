/** Who holds a lock or leads by a node that outlives its client. Pure. */

import { joinPath } from '../../../model/zpath.ts';
import type { Inhabitant } from '../../stores/overview.ts';

/** @returns the paths of those locks and elections */
export function heldForGood(inhabitants: readonly Inhabitant[]): string[] {
  return inhabitants.flatMap((one) => {
    if (one.kind === 'election') return one.leader.ephemeral ? [] : [one.path];
    if (one.kind !== 'locks') return [];
    return one.locks
      .filter(({ holder }) => !holder.ephemeral)
      .map(({ name }) => (name === '' ? one.path : joinPath(one.path, name)));
  });
}
