/** Finds locks and elections that are held by a persistent znode, which outlives its client. */

import type { Confidence } from '../../../core/model/confidence.ts';
import { joinPath } from '../../../core/model/zpath.ts';
import type { Inhabitant } from './store.ts';

/** Returns the locks and elections whose holder znode is persistent, each with the confidence of its detection. */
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
