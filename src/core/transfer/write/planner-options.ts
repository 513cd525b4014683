/** The settings and dependencies for planning the steps of a job, and for turning those into requests. */

import type { ZooKeeper } from '../../client/api.ts';
import type { UndoBeforeImageStore } from '../api.ts';
import type { JobResumeLog } from '../job-log.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import type { ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { ZnodeEntryPair } from '../walk/pairs.ts';
import type { CounterOptions } from './acl-rules.ts';
import type { AncestorAclTracker } from './ancestor-acls.ts';
import type { WriteRule } from './step.ts';
import type { NodeWriteStrategy } from './strategy.ts';
import type { WideningGuard } from './widening-guard.ts';

export interface StepPlannerOptions extends CounterOptions {
  /** The absolute path of the target, without the chroot. */
  readonly root: string;
  readonly client: Pick<ZooKeeper, 'chroot'>;
  readonly strategy: NodeWriteStrategy;
  readonly rules: readonly WriteRule[];
  /** Whether znodes are created with the source's ACLs. */
  readonly acls: boolean;
  readonly ancestors: AncestorAclTracker;
  readonly widening?: WideningGuard | undefined;
  readonly juteMaxBuffer: number;
  readonly log: JobResumeLog;
}

export interface WritePlannerOptions extends StepPlannerOptions {
  readonly isMoveSource?: boolean | undefined;
  readonly before: UndoBeforeImageStore | null;
  readonly tools: TransferPlatformUtils;
  readonly look: ReadTargetZnodeFn;
  readonly inspectAgain?: InspectPairFn | undefined;
}

/** Passes a pair through the job's stages before its write is retried. Returns null if that write needs none. */
export type InspectPairFn = (pair: ZnodeEntryPair) => Promise<ZnodeEntryPair | null>;

/** Reads the current state of a target znode. Its data is read only if `withData` is true. */
export type ReadTargetZnodeFn = (
  path: string,
  relative: string,
  withData: boolean,
) => Promise<ZnodeRecordOrSkippedEntry | null>;
