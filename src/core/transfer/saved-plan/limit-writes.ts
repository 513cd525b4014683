/** Limits a job to the znodes that a plan lists. */

import { isInRelativeSubtree } from '../../model/relative-path.ts';
import { getSkipRule } from '../../model/skip-reasons.ts';
import type { NodeWriteDecision } from '../write/decide.ts';
import { skipZnode, type NodeWriteStrategy } from '../write/strategy.ts';

const UNLISTED_WRITES: Partial<Record<NodeWriteDecision['action'], string>> = {
  create: 'only the source has it',
  change: 'it differs from the source',
  remove: 'only the target has it',
};

/** Whether the decision neither writes, nor makes the job incomplete. */
const isHarmless = ({ action, reason }: NodeWriteDecision): boolean =>
  action === 'same' || (action === 'leave' && (reason === 'exists' || getSkipRule(reason).expected === 'always'));

/** Reports each other znode that differs as skipped. */
export function limitToListed(strategy: NodeWriteStrategy, isListed: (path: string) => boolean): NodeWriteStrategy {
  let uncreated: string | null = null;
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      if (choice === null) return null;

      const { decision } = choice;
      const lacksParent = uncreated !== null && isInRelativeSubtree(path, uncreated);
      // The comparison with the plan names a conflict, together with the other differences.
      if (isListed(path) && !lacksParent) return { ...choice, decision: { ...decision, stops: false } };
      // Without `want`, the planner does not even replace a temporary ACL.
      if (isHarmless(decision)) return { decision, want: null };

      if (decision.action === 'create' && !lacksParent) uncreated = path;
      const message = isListed(path) ? 'the plan does not list its missing parent' : UNLISTED_WRITES[decision.action];
      return skipZnode('notInPlan', message ?? decision.message, false);
    },
  };
}
