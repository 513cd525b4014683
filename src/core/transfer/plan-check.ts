/** Defines how a job without a review shows its whole effect before the first write. */

import type { JobWarning } from '../model/job-warnings.ts';
import type { JobCounts, JobNodeResult } from './api.ts';

export interface WritePlanSummary {
  readonly counts: JobCounts;
  readonly warnings: readonly JobWarning[];
  /** See `JobResult.targetNodes`. */
  readonly targetNodes: number | undefined;
}

/** The job is planned like a dry run, and skips each znode that would be harmed by an ACL that nobody has stated. */
export interface WritePlanCheck {
  /** Whether the user has accepted such ACLs in advance. */
  readonly acceptsAcls: boolean;
  /** Whether `confirm` asks the user. The plan then includes those znodes, with warnings. */
  readonly asks: boolean;
  /** Receives the planned results. */
  onItems(items: readonly JobNodeResult[]): void;
  /**
   * Returns whether the user has accepted those ACLs, or throws to end the job. It is absent if the job continues an
   * interrupted run.
   */
  readonly confirm?: ((plan: WritePlanSummary) => Promise<boolean>) | undefined;
}
