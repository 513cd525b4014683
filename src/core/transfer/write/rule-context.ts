/** What the stages and the rules of an import or a copy know about their pass. */

import type { SessionIdentities } from '../../model/acl-rights.ts';
import type { JobSpec, ReviewSelection } from '../api.ts';
import type { RaiseHazardFn } from '../hazard-gate.ts';
import type { WriteOptions } from '../options.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';

type WriteSpec = Extract<JobSpec, { kind: 'write' }>;

export interface CopySides extends Pick<WriteSpec, 'from' | 'to' | 'mappings'> {
  /** The run of the job, or that of one of its plans. */
  readonly run: TransferJobRun;
}

export interface RuleContext extends CopySides, WriteOptions, Pick<WriteSpec, 'only' | 'review'> {
  readonly opened: OpenedSubtree;
  /** The absolute path of the target, including the chroot. */
  readonly serverRoot: string;
  /** The writes that were shown, if the pass may make no others. */
  readonly selection?: ReviewSelection | undefined;
  /** Set if the job's plan fits in one transaction. */
  readonly isTransaction?: boolean | undefined;
  readonly session: SessionIdentities;
  /** Whether the source has ACLs, and the job writes them. */
  readonly copiesAcls: boolean;
  readonly raise: RaiseHazardFn;
}
