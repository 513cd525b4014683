/**
 * Makes a job write exactly what a saved plan shows, or nothing. The job plans again, and that plan is compared with the
 * file. The writes are then tied to the job's own plan. The file only ever takes writes away from the job.
 */

import { mapPairs } from '../values/map-pairs.ts';
import type { SecretPathTest } from '../values/ports.ts';
import type { PairStage } from '../walk/pairs.ts';
import type { ExtendedJob, WriteExtension, WritePassHooks } from '../write/extensions.ts';
import { toPlannedPath } from './describe-writes.ts';
import { limitToListed } from './limit-writes.ts';
import { PartSelector } from './part-selector.ts';
import { PinnedWrites } from './pinned-writes.ts';
import { PlanCheck } from './plan-check.ts';
import type { PlannedZnode, SavedPlan } from './plan.ts';
import { checkSides } from './sides.ts';

export class PlanFollower implements WriteExtension {
  readonly #plan: SavedPlan;
  readonly #isSecretPath: SecretPathTest;
  readonly #byPath: ReadonlyMap<string, PlannedZnode>;
  readonly #pinned = new PinnedWrites();

  constructor(plan: SavedPlan, isSecretPath: SecretPathTest) {
    this.#plan = plan;
    this.#isSecretPath = isSecretPath;
    this.#byPath = new Map(plan.znodes.map((znode) => [znode.path, znode]));
  }

  prepare(job: ExtendedJob): Promise<void> {
    return checkSides(job, this.#plan);
  }

  beginPass(job: ExtendedJob): WritePassHooks {
    const find = (relative: string) => this.#byPath.get(toPlannedPath(job, relative));
    const isListed = (relative: string): boolean => find(relative) !== undefined;
    const check = job.run.options.dryRun ? new PlanCheck(job, this.#plan, this.#isSecretPath) : null;
    const parts = new PartSelector(job, this.#isSecretPath);

    const stage: PairStage = (pairs) =>
      mapPairs(job, pairs, function* follow(change) {
        const planned = find(change.path);
        if (planned === undefined) return;

        const source = yield* parts.select(planned, change);
        if (check !== null) yield* check.observe(planned, { ...change, b: source ?? change.b });
        return source;
      });
    // The window's job is tied to its own review.
    if (job.isReviewed) return { stage };

    const { tools } = job.run.deps;
    const pins = check === null ? this.#pinned.enforce(tools, isListed) : this.#pinned.record(tools, isListed);
    return {
      stage,
      limits: [limitToListed(isListed), parts.guardExposure, pins.limit],
      guards: check === null ? [pins.guard] : [pins.guard, check.describer.noteNewAcl],
      inspectResult(item) {
        const planned = find(item.path);
        if (planned !== undefined) check?.addResult(planned, item);
        return item;
      },
      finish: async () => check?.finish(),
    };
  }
}
