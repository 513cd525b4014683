/** The input of one pass over the source and the target of an import or a copy, and the state that its parts share. */

import type { JobOptions, SelectedTransferZnode } from '../api.ts';
import type { SequenceCounterCopier } from '../counters/counter-copier.ts';
import type { JobCheckpoint } from '../job-log.ts';
import type { WriteOptions } from '../options.ts';
import type { TransferJobRun } from '../run.ts';
import type { DeniedWritePredictor } from '../write/denied-writes.ts';
import type { WritePassHooks } from '../write/extensions.ts';
import type { PartialCopies } from '../write/partial-copies.ts';
import type { DifferenceRecorder, PlannedDifferences } from '../write/planned-differences.ts';
import type { PrivateValueIndex } from '../write/private-values.ts';
import type { ReviewedValues } from '../write/reviewed-values.ts';
import type { RuleContext } from '../write/rule-context.ts';
import type { WriteRule } from '../write/step.ts';
import type { ValueChecks } from '../write/value-guards.ts';
import type { WideningGuard } from '../write/widening-guard.ts';

export interface WriteSubtreeOptions extends WriteOptions, Pick<RuleContext, 'to' | 'only' | 'mode'> {
  /** The part of the target in which extra znodes are deleted. The default is `only`. */
  readonly removalScope?: readonly SelectedTransferZnode[];
  readonly from: JobCheckpoint | null;
  readonly counters: SequenceCounterCopier;
  readonly privateValues: PrivateValueIndex | null;
  readonly partialCopies?: PartialCopies | undefined;
  readonly valueChecks: ValueChecks | null;
  readonly reviewedValues?: ReviewedValues | undefined;
  /** Begins a pass of each `WriteExtension`. */
  readonly beginPass: (run: TransferJobRun) => readonly WritePassHooks[];
  /** Set if the pass must not widen access. See `WideningGuard`. */
  readonly readSourceParentLimit?: ((path: string) => Promise<number>) | undefined;
  /** Creates the rule of a move, or that of an import with the policy `unchanged`. */
  readonly createJobRule?: (() => WriteRule | undefined) | undefined;
  /** Called before the pass that writes, which follows the plan and its questions. */
  readonly beforeWrites?: (() => Promise<void>) | undefined;
  /** Set for a plan that lists its differences. */
  readonly recorder?: DifferenceRecorder | undefined;
  /** Limits the pass to those differences. The plan has then also predicted the sequence counters. */
  readonly differences?: PlannedDifferences | undefined;
}

export interface CopyPass extends WriteSubtreeOptions, RuleContext {
  readonly hooks: readonly WritePassHooks[];
  readonly widening: WideningGuard | undefined;
  /** It is undefined if the pass leaves permissions to the server. */
  readonly predictor: DeniedWritePredictor | undefined;
}

/** Returns undefined if the pass predicts no forbidden writes. The console's review is also the plan of its job. */
export function getPlanning({ run, mode: { kind } }: RuleContext): JobOptions['planning'] {
  if (kind === 'review') return run.options.planning;
  return kind === 'plan' || kind === 'preview' ? kind : undefined;
}
