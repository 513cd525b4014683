/** The settings and dependencies of the write planner, which decides which writes an import or a copy needs. */

import type { ZooKeeper } from '../../client/api.ts';
import type { SessionIdentities } from '../../model/acl-rights.ts';
import type { Acl } from '../../model/acl.ts';
import type { UndoBeforeImageStore } from '../api.ts';
import type { JobResumeLog } from '../job-log.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import type { ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { AncestorAclTracker } from './ancestor-acls.ts';
import type { NodeWriteStrategy } from './strategy.ts';
import type { WideningGuard } from './widening-guard.ts';

export interface WritePlannerOptions {
  /** The absolute path of the target, without the chroot. */
  readonly root: string;
  readonly client: Pick<ZooKeeper, 'chroot'>;
  readonly strategy: NodeWriteStrategy;
  /** Whether znodes are created with the source's ACLs. */
  readonly acls: boolean;
  /** Whether new znodes get `world:anyone:cdrwa` instead of their parent's ACL (see JobOptions.openAcl). */
  readonly openAcl: boolean;
  /** See `JobOptions.newAcl`. */
  readonly newAcl?: readonly Acl[] | undefined;
  /** Set if the dry run saves a plan. The ACL of a new znode is then planned as this login sees it, even if masked. */
  readonly isForOtherLogin?: boolean;
  readonly keepsCounters: boolean;
  /** Whether the job keeps the counters in use on the znodes that it creates. */
  readonly keepsCreatedCounters: boolean;
  readonly maxCounterSteps?: number | undefined;
  readonly session: SessionIdentities;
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
