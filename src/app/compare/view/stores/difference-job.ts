/** Turns selected differences of a comparison into a write job. */

import type { TransferJobSpec } from '#app/jobs/contract/jobs.ts';
import type { ZnodeSelectedForWrite } from '../difference-selection.ts';

/**
 * Builds a job that resolves differences between two compared trees. The job changes the given znodes in the tree `to`
 * so that they match the other tree.
 *
 * @returns Null if there is no comparison, or if the tree `to` is a file.
 */
export function buildJobToResolveDifferences(
  comparison: Extract<TransferJobSpec, { kind: 'compare' }> | null,
  to: 'a' | 'b',
  only: ZnodeSelectedForWrite[],
): Extract<TransferJobSpec, { kind: 'write' }> | null {
  const target = comparison?.[to];
  if (comparison === null || target?.kind !== 'live') return null;
  return {
    kind: 'write',
    from: to === 'a' ? comparison.b : comparison.a,
    connectionId: target.connectionId,
    path: target.path,
    policy: 'overwrite',
    removeExtra: comparison.past?.isPartial !== true,
    only,
    ...(comparison.exclude && { exclude: comparison.exclude }),
    ...(comparison.counters === true && only.some(({ keepsAcl }) => !keepsAcl) && { keepCounters: true }),
    acl: comparison.acl,
    ephemerals: false,
  };
}
