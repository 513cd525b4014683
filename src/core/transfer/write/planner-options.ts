/** The settings and dependencies of the write planner, which decides which writes an import or a copy needs. */

import type { ZooKeeper } from '../../client/api.ts';
import type { UndoBeforeImageStore } from '../api.ts';
import type { JobResumeLog } from '../job-log.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import type { ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { CounterOptions } from './acl-rules.ts';
import type { AncestorAclTracker } from './ancestor-acls.ts';
import type { WriteRule } from './step.ts';
import type { NodeWriteStrategy } from './strategy.ts';
import type { WideningGuard } from './widening-guard.ts';

export interface WritePlannerOptions extends CounterOptions {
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
  readonly dryRun: boolean;
  /** Whether the job visits only selected znodes, so that one to delete may have children that it never sees. */
  readonly isSelection?: boolean | undefined;
  readonly isMoveSource?: boolean | undefined;
  readonly before: UndoBeforeImageStore | null;
  readonly tools: TransferPlatformUtils;
  readonly log: JobResumeLog;
  readonly look: ReadTargetZnodeFn;
}

/** Reads the current state of a target znode. Its data is read only if `withData` is true. */
export type ReadTargetZnodeFn = (
  path: string,
  relative: string,
  withData: boolean,
) => Promise<ZnodeRecordOrSkippedEntry | null>;
