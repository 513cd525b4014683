/**
 * Makes a job write exactly what a saved plan shows, or nothing. The job plans again, and that plan is compared with the
 * file. The writes are then tied to the job's own plan. The file only ever takes writes away from the job.
 */

import { parseHexId } from '../../model/zxid.ts';
import { asNodeRecord } from '../source.ts';
import type { ValueStage } from '../values/map-pairs.ts';
import { toMaskedZnode } from '../values/masked-znode.ts';
import type { SecretPathTest, ValueComparer } from '../values/ports.ts';
import { createChangeComparer } from '../values/value-comparers.ts';
import type { CopySides, RuleContext } from '../write/rule-context.ts';
import { isWrite, type ZnodeStep } from '../write/step.ts';
import { hasPlannedResult } from './compare-znodes.ts';
import { formatVersion, toPlannedPath } from './describe-writes.ts';
import { selectPlannedParts, withCommittedLineEndings } from './part-selector.ts';
import { PlanCheck } from './plan-check.ts';
import type { PlannedZnode, SavedPlan } from './plan.ts';
import { checkSides } from './sides.ts';

declare module '../api.ts' {
  interface SavedPlanFields {
    /** The plan that the job applies. */
    readonly savedPlan?: PlanFollower | undefined;
  }
}

export class PlanFollower {
  readonly compareValues: ValueComparer;
  /** Whether the review has given a new znode its parent's ACL instead of that of its source. */
  readonly hasInheritedAcls: boolean;
  readonly #plan: SavedPlan;
  readonly #isSecretPath: SecretPathTest;
  readonly #byPath: ReadonlyMap<string, PlannedZnode>;
  readonly #targetZxid: bigint | null;

  constructor(plan: SavedPlan, isSecretPath: SecretPathTest) {
    this.compareValues = createChangeComparer(isSecretPath);
    this.hasInheritedAcls = plan.znodes.some(({ action, keepsAcl }) => action === 'create' && keepsAcl === true);
    this.#plan = plan;
    this.#isSecretPath = isSecretPath;
    this.#byPath = new Map(plan.znodes.map((znode) => [znode.path, znode]));
    this.#targetZxid = parseHexId(plan.targetZxid ?? '');
  }

  /** @throws UsageError PlanMismatch */
  checkSides(sides: CopySides): Promise<void> {
    return checkSides(sides, this.#plan);
  }

  find(sides: CopySides, relative: string): PlannedZnode | undefined {
    return this.#byPath.get(toPlannedPath(sides, relative));
  }

  /** The stage leaves out what the plan has left out. In a dry run, it also finds the writes that are made already. */
  createStage(context: RuleContext): ValueStage {
    const isSecretPath = this.#isSecretPath;
    const find = (relative: string) => this.find(context, relative);
    // A plan of rc.10 has no zxid, and shows the line endings of its own checkout.
    const showsCommittedText = this.#targetZxid !== null;

    return function* (read) {
      const planned = find(read.path);
      if (planned === undefined) return;

      const isCommitted = planned.lineEndings === 'lf' || (showsCommittedText && !planned.onlyListedSettings);
      const change = isCommitted ? withCommittedLineEndings(read) : read;
      const { a: target } = change;
      const selected = yield* selectPlannedParts(planned, change, context.copiesAcls, isSecretPath);
      if (!context.run.options.dryRun || target === null || formatVersion(target) === planned.targetVersion)
        return selected;

      const znode = toMaskedZnode({ ...change, b: selected.source ?? change.b }, isSecretPath);
      return (yield* hasPlannedResult(planned, target, znode)) ? { ...selected, hasPlannedResult: true } : selected;
    };
  }

  /**
   * Whether the step shows that the files have changed since a plan that listed every write. A dry run follows such a
   * step, so that its check can refuse the job. A difference that the target has caused since is only skipped.
   */
  isOutdatedBy({ run, review }: RuleContext, step: ZnodeStep): boolean {
    const { action, differences, warnings = [] } = step;
    if (this.#targetZxid === null || !run.options.dryRun || !(isWrite(step) || action === 'fail')) return false;
    if (step.target === null) return true;

    const stat = asNodeRecord(step.target)?.stat;
    if (stat == null || stat.mzxid > this.#targetZxid) return false;
    // A checkout can have other line endings. A review also offers writes that the plan's options do not make.
    if (warnings.includes('lineEndings') || warnings.includes('erasesData')) return false;
    if (action === 'remove') return this.#plan.removeExtra || review === undefined;
    // The change of an ACL has no zxid.
    return stat.aversion === 0 || differences.includes('data');
  }

  createCheck(sides: CopySides): PlanCheck {
    return new PlanCheck(sides, this.#plan, (relative) => this.find(sides, relative));
  }
}
