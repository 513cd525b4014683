/** Who holds a lock or leads by a node that outlives its client. Pure. */

import type { Confidence } from '../../../core/model/confidence.ts';
import { joinPath } from '../../../core/model/zpath.ts';
import type { Inhabitant } from './store.ts';

/** The locks and elections whose holder is persistent, each as certain as its recipe. */
export function heldForGood(inhabitants: readonly Inhabitant[]): { path: string; confidence: Confidence }[] {
  return inhabitants.flatMap((one) => {
    if (one.kind === 'election')
      return one.leader.ephemeral ? [] : [{ path: one.path, confidence: one.leader.confidence }];
    if (one.kind !== 'locks') return [];
    return one.locks
      .filter(({ holder }) => !holder.ephemeral)
      .map(({ name, holder }) => ({
        path: name === '' ? one.path : joinPath(one.path, name),
        confidence: holder.confidence,
      }));
  });
}
