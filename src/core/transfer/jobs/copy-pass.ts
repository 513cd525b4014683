/** What an import or a copy has prepared for all its passes, and what the parts of one pass share. */

import type { JobSpec, SelectedTransferZnode } from '../api.ts';
import type { CopySourceWatch } from '../consistent/copy-source-watch.ts';
import type { SequenceCounterCopier } from '../counters/counter-copier.ts';
import type { FreshCopies } from '../counters/fresh-copies.ts';
import type { ExclusionCheck } from '../exclusion-check.ts';
import type { JobCheckpoint } from '../job-log.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { DecideStrayFilesFn } from '../stray-files.ts';
import type { ListItemIndex } from '../values/list-items.ts';
import type { ValueStage } from '../values/map-pairs.ts';
import type { DeniedWritePredictor } from '../write/denied-writes.ts';
import type { ParentAclDefault } from '../write/new-acls.ts';
import type { DifferenceRecorder, PlannedDifferences } from '../write/planned-differences.ts';
import type { PrivateValueIndex } from '../write/private-values.ts';
import type { RuleContext } from '../write/rule-context.ts';
import type { StepReader } from '../write/show-steps.ts';
import type { WriteRule } from '../write/step.ts';
import type { ValueChecks } from '../write/value-guards.ts';
import type { WideningGuard } from '../write/widening-guard.ts';

export interface CopySpec extends Omit<Extract<JobSpec, { kind: 'write' }>, 'kind'> {
  readonly kind: 'write' | 'move';
  readonly watch?: CopySourceWatch | null;
  /** The members from here on are for a move. */
  readonly copies?: FreshCopies;
  /** Creates the rule of a move, or that of an import with the policy `unchanged`. */
  readonly createJobRule?: (() => WriteRule | undefined) | undefined;
  /** Called before the pass that writes, which follows the plan and its questions. */
  readonly beforeWrites?: (() => Promise<void>) | undefined;
  /** Reads the steps of a dry run. */
  readonly reader?: StepReader;
}

export interface PreparedCopy extends CopySpec {
  readonly opened: OpenedSubtree;
  readonly checkpoint: JobCheckpoint | null;
  /** Set if the job reads everything, and can therefore tell that an exclusion matches nothing. */
  readonly exclusions: ExclusionCheck | null;
  readonly decideStrayFiles: DecideStrayFilesFn | null;
  /** That of a file is empty. */
  readonly chroots: { readonly from: string; readonly to: string };
  /** The size of the target, if the server had to count it. */
  readonly targetNodes: number | null;
  readonly copiesAcls: boolean;
  readonly counters: SequenceCounterCopier;
  readonly privateValues: PrivateValueIndex | null;
  readonly valueChecks: ValueChecks | null;
  readonly selectParts: ValueStage | undefined;
  /** Set if marks or ignored fields may apply. */
  readonly items: ListItemIndex | undefined;
  readonly parentAclDefault: ParentAclDefault | undefined;
}

export interface PassOptions extends PreparedCopy, Pick<RuleContext, 'selection' | 'isTransaction'> {
  /** They read the steps of a pass that writes nothing. */
  readonly readers?: readonly StepReader[];
  /** Set if the pass looks only at the values, and leaves ACLs that widen access or forbid a write to a later one. */
  readonly ignoresAccess?: true;
  /** Set for a plan that lists its differences. */
  readonly differenceRecorder?: DifferenceRecorder | undefined;
  /** Limits the pass to those differences. The plan has then also predicted the sequence counters. */
  readonly differences?: PlannedDifferences | undefined;
}

export interface CopyPass extends PassOptions, RuleContext {
  /** The part of the target in which extra znodes are deleted. The default is `only`. */
  readonly removalScope?: readonly SelectedTransferZnode[];
  /** Set if a saved plan, or the review that is saved as one, has only some of the znodes. */
  readonly isListed: ((path: string) => boolean) | undefined;
  readonly widening: WideningGuard | undefined;
  /** It is undefined if the pass leaves permissions to the server. */
  readonly predictor: DeniedWritePredictor | undefined;
}

/** Whether the job makes the writes that the user has selected in a review. */
export const isReviewed = ({ review }: Pick<CopySpec, 'review'>): boolean => typeof review === 'object';
