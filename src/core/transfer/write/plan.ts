/** Defines the steps of a write plan: reports, checkpoints and writes. They are settled in plan order. */

import type { JobWarningKind } from '../../model/job-warnings.ts';
import type { JobNodeAction, JobNodeReason } from '../api.ts';
import type { DeferredNodeAction } from '../job-log.ts';
import type { NodeDifference, NodeKind, NodeRecord } from '../record.ts';
import type { VersionedAclWrite, NodeWriteOperation, JobWriteOutcome } from './perform-write.ts';

/** What a job reports about one znode. */
export interface NodeWriteReport {
  readonly action: JobNodeAction;
  readonly differences: readonly NodeDifference[];
  readonly reason: JobNodeReason | null;
  readonly message: string | null;
  readonly kind: NodeKind;
  readonly dataLength: number;
  /** Whether the znode exists in the target. */
  readonly exists: boolean;
  readonly warnings?: JobWarningKind[] | undefined;
}

/** A step for a znode that needs no request. */
export interface ReportOnlyStep {
  readonly kind: 'note';
  readonly relative: string;
  readonly note: NodeWriteReport;
  /** Whether the znode was skipped by a fixed rule, for example because it is ephemeral. */
  readonly leftOut: boolean;
  /** Whether the znode is only counted, without emitting a result. */
  readonly silent: boolean;
}

/** A position from which an interrupted job can resume. */
export interface CheckpointStep {
  readonly kind: 'mark';
  readonly at: string;
  readonly postponed: readonly DeferredNodeAction[];
}

/**
 * The result of reading a znode again after a conflict or a lost reply. Either `outcome` settles the step, or `act`
 * must be sent.
 */
export interface WriteRecheckResult {
  readonly outcome: JobWriteOutcome | null;
  readonly act: NodeWriteOperation | null;
  readonly note: NodeWriteReport;
  /** The znode's current state, if it is about to be changed. */
  readonly now: NodeRecord | null;
  /** The differences that end the whole job under the policy `stop`. Null if the job continues. */
  readonly stops: readonly NodeDifference[] | null;
}

export interface WriteStep {
  readonly kind: 'write';
  readonly relative: string;
  readonly path: string;
  act: NodeWriteOperation;
  note: NodeWriteReport;
  /** The czxid that the znode must have. Null if the job created the znode or cannot read its stat. */
  czxid: bigint | null;
  /** The size of the data that the step holds in memory. */
  readonly bytes: number;
  /** Whether a follow-up step for the same znode exists. The follow-up runs only if this step succeeds. */
  readonly leads: boolean;
  /** If this step writes a temporary ACL, the ACL that replaces it later. */
  readonly finalAcl?: VersionedAclWrite | undefined;
  /** Whether this is a follow-up step for a znode that an earlier step has already counted. */
  readonly second: boolean;
  /**
   * Whether this create may be delayed for batching. That is safe only if no later step needs the znode or revokes the
   * permission to create it.
   */
  free: boolean;
  /** The znode's state (see `getNodeStateKey`) when its before-image was saved, or null if none was saved. */
  imaged: string | null;
  /**
   * Reads the znode again after a conflicting write or an unknown outcome.
   *
   * @param lost Whether any reply for this step was lost, so that the write may have been applied.
   */
  recheck(lost: boolean): Promise<WriteRecheckResult>;
}

export type WritePlanStep = ReportOnlyStep | CheckpointStep | WriteStep;
