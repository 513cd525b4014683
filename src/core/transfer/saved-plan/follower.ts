/**
 * Makes a job write exactly what a saved plan shows, or nothing. The job plans again, and that plan is compared with the
 * file. The writes are then tied to the job's own plan. The file only ever takes writes away from the job.
 */

import type { ValueStage } from '../values/map-pairs.ts';
import { toMaskedZnode } from '../values/masked-znode.ts';
import type { SecretPathTest, ValueComparer } from '../values/ports.ts';
import { createChangeComparer } from '../values/value-comparers.ts';
import type { CopySides, RuleContext } from '../write/rule-context.ts';
import { hasPlannedResult } from './compare-znodes.ts';
import { formatVersion, toPlannedPath } from './describe-writes.ts';
import { selectPlannedParts } from './part-selector.ts';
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
  readonly #plan: SavedPlan;
  readonly #isSecretPath: SecretPathTest;
  readonly #byPath: ReadonlyMap<string, PlannedZnode>;

  constructor(plan: SavedPlan, isSecretPath: SecretPathTest) {
    this.compareValues = createChangeComparer(isSecretPath);
    this.#plan = plan;
    this.#isSecretPath = isSecretPath;
    this.#byPath = new Map(plan.znodes.map((znode) => [znode.path, znode]));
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

    return function* (change) {
      const { path, a: target } = change;
      const planned = find(path);
      if (planned === undefined || target === null) return;

      const selected = yield* selectPlannedParts(planned, change, context.copiesAcls, isSecretPath);
      if (!context.run.options.dryRun || formatVersion(target) === planned.targetVersion) return selected;

      const znode = toMaskedZnode({ ...change, b: selected.source ?? change.b }, isSecretPath);
      return (yield* hasPlannedResult(planned, target, znode)) ? { ...selected, hasPlannedResult: true } : selected;
    };
  }

  createCheck(sides: CopySides): PlanCheck {
    return new PlanCheck(sides, this.#plan, (relative) => this.find(sides, relative));
  }
}
