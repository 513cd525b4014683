/** What the write pipeline knows about a step that has not been settled yet. */

import { isRetryableError } from '../endpoint.ts';
import type { AclRollback } from './acl-rollback.ts';
import type { JobWriteOutcome } from './perform-write.ts';
import type { WritePlanStep } from './plan.ts';

export interface PendingStep {
  readonly step: WritePlanStep;
  sent: boolean;
  outcome: JobWriteOutcome | null;
  rereads: number;
  /** Whether a reply for this step was lost. */
  lost: boolean;
  /** Whether the step's data or its ACL has been written, but not both. */
  partial?: boolean;
  /** What to restore if the step's ACL has been set, and its data is finally refused. */
  rollback?: AclRollback | null;
  /**
   * Counts connection losses: `losses` the recent ones while this step was in flight, `blamed` those that it may have
   * caused, and `lossesAlone` those while it was the only request.
   */
  losses: number;
  blamed: number;
  lossesAlone: number;
  alone: boolean;
}

export function mayBeApplied({ lost, partial = false, outcome }: PendingStep): boolean {
  return lost || partial || isLostReply(outcome);
}

export const isLostReply = (outcome: JobWriteOutcome | null): boolean =>
  outcome?.kind === 'again' && isRetryableError(outcome.error) && !outcome.error.retrySafe;

/**
 * Marks the first unapplied request as the suspected cause of a connection loss.
 *
 * @param alone Whether that request will now be sent alone.
 */
export function markSuspect(first: PendingStep | undefined, alone: boolean): void {
  if (first === undefined) return;
  if (first.losses > 0) {
    first.blamed++;
    if (first.alone) first.lossesAlone++;
  }
  first.losses = 0;
  first.alone = alone;
}
