/**
 * Lets the caller of an import or a copy take part in its passes. `--patch`, `--ignore-field` and saved plans work this
 * way, so that other jobs load no parser.
 */

import type { JobNodeResult, LiveSubtreeRef, SubtreeRef } from '../api.ts';
import type { TransferJobRun } from '../run.ts';
import type { PairStage } from '../walk/pairs.ts';
import type { WriteRule } from './step.ts';

export interface ExtendedJob {
  /** The run of the job, or that of one of its plans. */
  readonly run: TransferJobRun;
  readonly from: SubtreeRef;
  readonly to: LiveSubtreeRef;
  readonly copiesAcls: boolean;
  /** Whether the job makes only the writes that the user has selected in a review. */
  readonly isReviewed: boolean;
}

export interface WritePassHooks {
  /** Sees the pairs before the strategy does, and may replace their sources. */
  readonly stage?: PairStage;
  /** These rules decide which writes belong to the job. The later guards raise no hazard for a write that they drop. */
  readonly limits?: readonly WriteRule[];
  /** These rules are among the guards, and see the ACL of a new znode. */
  readonly guards?: readonly WriteRule[];
  /** Sees each reported result, and may add details to it. */
  inspectResult?(item: JobNodeResult): JobNodeResult;
  /** Called after a complete pass. It may throw to end the job. */
  finish?(): Promise<void>;
}

export interface WriteExtension {
  /** Called once, before the first pass. It may throw to end the job. */
  prepare?(job: ExtendedJob): Promise<void>;
  beginPass(job: ExtendedJob): WritePassHooks;
}

declare module '../api.ts' {
  interface WriteExtensionFields {
    /** A command with extensions always plans before it writes. */
    readonly extensions?: readonly WriteExtension[] | undefined;
  }
}
