/** Compares the deletions of an import or a copy with the size of its target. */

import { isMostOfTarget } from '../../model/mass-deletion.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import type { TransferJobRun } from '../run.ts';
import type { PreparedCopy } from './copy-pass.ts';

/** Records the number of the target's descendants. A plan also notes if the job would delete most of them. */
export function recordTargetSize(run: TransferJobRun, { to, removeExtra, targetNodes }: PreparedCopy): void {
  const deleted = run.report.counts.remove;
  if (!removeExtra || deleted === 0) return;

  const total = (targetNodes ?? countComparedZnodes(run)) - 1;
  run.targetNodes = total;
  if (!run.options.dryRun || !isMostOfTarget({ deleted, total })) return;

  const paths = run.report.firstDeleted.map((path) => toAbsolutePath(to.path, path));
  run.hazards.add([{ kind: 'deletesMost', count: deleted, paths, total }]);
}

/** Counts the target's znodes, without those that no job deletes, such as ephemeral and excluded ones. */
function countComparedZnodes({ report: { counts, leftOut } }: TransferJobRun): number {
  const { hasChildren = 0, writesFailed = 0, aclHidden = 0, notInPlan = 0 } = leftOut;
  const skippedByRule =
    Object.values(leftOut).reduce((sum, nodes) => sum + nodes, 0) - hasChildren - writesFailed - aclHidden - notInPlan;
  return counts.same + counts.change + counts.remove + counts.leave - skippedByRule;
}
