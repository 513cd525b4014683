/** Limits a job to the znodes that a plan lists. */

import { isInRelativeSubtree } from '../../model/relative-path.ts';
import { getSkipRule } from '../../model/skip-reasons.ts';
import { isReported, skipZnode, type WriteRule, type ZnodeStep } from '../write/step.ts';

const UNLISTED_WRITES: Partial<Record<ZnodeStep['action'], string>> = {
  create: 'only the source has it',
  change: 'it differs from the source',
  remove: 'only the target has it',
};

/** Whether the step neither writes, nor makes the job incomplete. */
const isHarmless = ({ action, reason }: ZnodeStep): boolean =>
  action === 'same' || (action === 'leave' && (reason === 'exists' || getSkipRule(reason).expected === 'always'));

/** Reports each other znode that differs as skipped. */
export function limitToListed(isListed: (step: ZnodeStep) => boolean): WriteRule {
  let uncreated: string | null = null;

  return (step) => {
    if (!isReported(step)) return step;

    const { path, action } = step;
    const lacksParent = uncreated !== null && isInRelativeSubtree(path, uncreated);
    // The comparison with the plan names a conflict, together with the other differences.
    if (isListed(step) && !lacksParent) return { ...step, stops: false };
    // Without `want`, the planner does not even replace a temporary ACL.
    if (isHarmless(step)) return { ...step, want: null };

    if (action === 'create' && !lacksParent) uncreated = path;
    const message = isListed(step) ? 'the plan does not list its missing parent' : UNLISTED_WRITES[action];
    return skipZnode(step, 'notInPlan', message ?? step.message, false);
  };
}
