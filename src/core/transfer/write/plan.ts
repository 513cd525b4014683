/**
 * Defines the steps of a write plan. A step reports a result, marks a checkpoint or writes a znode. Steps are completed
 * in the order of the plan.
 */

import type { JobNodeResult } from '../api.ts';
import type { ZnodeFindings } from '../findings.ts';
import type { DeferredNodeAction } from '../job-log.ts';
import type { NodeDifference, NodeRecord } from '../record.ts';
import type { AclRollback } from './acl-rollback.ts';
import type { VersionedAclWrite, NodeWriteOperation, JobWriteOutcome } from './perform-write.ts';

/** What a job reports about one znode. */
export type NodeWriteReport = Omit<JobNodeResult, 'path'>;

/** A step for a znode that needs no request. */
export interface NoRequestPlanStep {
  readonly kind: 'note';
  readonly relative: string;
  readonly note: NodeWriteReport;
  /** Whether the znode was skipped by a fixed rule, for example because it is ephemeral. */
  readonly leftOut: boolean;
  /** If true, the znode is included in the job's counts, but no result is reported for it. */
  readonly silent: boolean;
}

/** A position from which an interrupted job can resume. */
export interface ResumeCheckpointStep {
  readonly kind: 'mark';
  readonly at: string;
  readonly postponed: readonly DeferredNodeAction[];
}

/**
 * The result of reading a znode again after a conflict or a lost reply. Either `outcome` is the step's final result, or
 * `act` is the write that must be sent next.
 */
export interface ZnodeRereadResult {
  readonly outcome: JobWriteOutcome | null;
  readonly act: NodeWriteOperation | null;
  readonly note: NodeWriteReport;
  /** The znode's current state if a write will change the znode, or else null. */
  readonly now: NodeRecord | null;
  /**
   * The differences in the znode that abort the whole job if the conflict policy is `stop`. Null if the job continues.
   */
  readonly stops: readonly NodeDifference[] | null;
  /** Set if the znode has only the data or only the ACL of the change. */
  readonly half?: { readonly rollback: AclRollback | null };
}

export interface WriteStep {
  readonly kind: 'write';
  readonly relative: string;
  readonly path: string;
  act: NodeWriteOperation;
  note: NodeWriteReport;
  /** The rules need them again for a retry. */
  readonly findings: ZnodeFindings;
  /**
   * The expected czxid, which proves that the znode has not been deleted and recreated. Null if the job created the
   * znode or cannot read its stat.
   */
  czxid: bigint | null;
  /** The size of the data that the step holds in memory. */
  readonly bytes: number;
  /** Whether the plan has a second step for the same znode. The second step runs only if this step succeeds. */
  readonly leads: boolean;
  /** Set if this step writes a temporary ACL. It holds the final ACL, which a later step writes. */
  readonly finalAcl?: VersionedAclWrite | undefined;
  /** The sequence counter that the znode must reach first, because this step's ACL prevents advancing it. */
  readonly counter?: number | undefined;
  /** Whether this is the second step for a znode. The first step has already added the znode to the job's counts. */
  readonly second: boolean;
  /**
   * Whether this create may be delayed, so that it can be batched with others. A delay is safe only if no later step
   * revokes the permission to create the znode.
   */
  free: boolean;
  /**
   * The znode's state key (see `getZnodeVersionKey`) at the time when the znode was saved in the undo journal. Null if it
   * was not saved.
   */
  imaged: string | null;
  /**
   * Reads the znode again after a conflicting write or an unknown outcome.
   *
   * @param lost Whether any reply for this step was lost, so that the write may have been applied.
   */
  recheck(lost: boolean): Promise<ZnodeRereadResult>;
}

/** Sends the first attempts of write steps, and may combine several steps into one request. */
export interface WriteBatcher {
  /** Whether the batcher accepts another step. If not, it has room again after one of its steps has finished. */
  readonly hasRoom: boolean;
  /** The promise never rejects. */
  perform(step: WriteStep): Promise<JobWriteOutcome>;
}

export type WritePlanStep = NoRequestPlanStep | ResumeCheckpointStep | WriteStep;
