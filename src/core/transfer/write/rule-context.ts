/** What the rules of an import or a copy know about their pass. */

import type { SessionIdentities } from '../../model/acl-rights.ts';
import type { LiveSubtreeRef, ReviewSelection, SelectedTransferZnode } from '../api.ts';
import type { RaiseHazardFn } from '../hazard-gate.ts';
import type { WriteOptions } from '../options.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';

/**
 * The purpose of a pass.
 * - write: a job that sends its writes, or a dry run that leaves permissions to the server.
 * - atomic: a job whose plan fits in one transaction.
 * - plan, preview: a command's check before it writes, and its `--dry-run`. Both predict forbidden writes.
 * - review: lists the writes for the user. Without `planning` it predicts nothing, because skipACL allows every write.
 * - reviewed: makes the writes that the user has selected.
 */
export type WriteMode =
  | { readonly kind: 'write' | 'atomic' | 'plan' | 'preview' | 'review' }
  | { readonly kind: 'reviewed'; readonly selection: ReviewSelection };

export interface RuleContext extends WriteOptions {
  /** The run of the job, or that of one of its plans. */
  readonly run: TransferJobRun;
  readonly opened: OpenedSubtree;
  readonly to: LiveSubtreeRef;
  /** The absolute path of the target, including the chroot. */
  readonly serverRoot: string;
  /** The selected znodes, or null for the whole subtree. */
  readonly only: readonly SelectedTransferZnode[] | null;
  readonly mode: WriteMode;
  readonly session: SessionIdentities;
  /** Whether the source has ACLs, and the job writes them. */
  readonly copiesAcls: boolean;
  readonly raise: RaiseHazardFn;
}

/** Whether the pass lists the writes for a review, or makes the selected ones. */
export const hasReview = ({ mode }: RuleContext): boolean => mode.kind === 'review' || mode.kind === 'reviewed';
