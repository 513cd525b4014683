/**
 * Executes the writes of a planned import or copy as one multi. Unlike a review, such a job has a policy, so it reads its
 * znodes again after a conflict. It falls back to single writes if the multi keeps failing, or would bypass a hard quota.
 */

import { getMaxMultiBytes, type Atomicity } from '../../model/atomicity.ts';
import { HazardRefusal } from '../../model/hazard-refusal.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import { isUnwritable } from '../../model/skip-reasons.ts';
import { writeWithinQuota } from './atomic-quota.ts';
import {
  abandonWrites,
  applyRecheck,
  explainRejection,
  NOT_WRITTEN,
  sendMulti,
  settleApplied,
  toMultiOp,
  type AtomicWriteDeps,
  type MultiState,
} from './atomic-write.ts';
import { createConflictError } from './decide.ts';
import { KEPT_EXTRA_ZNODE } from './extra-znodes.ts';
import { describeUnwritable } from './node-reports.ts';
import { computeWriteRequestBytes } from './perform-write.ts';
import type { NodeWriteReport, WritePlanStep, WriteStep } from './plan.ts';

const MAX_CONFLICTS = 3;

const isEphemeral = ({ reason }: NodeWriteReport): boolean => reason === 'ephemeral' || reason === 'kindDiffers';

/** Makes writes one by one, and resolves when all have their outcome. */
type WriteInStepsFn = (steps: readonly WriteStep[]) => Promise<void>;

/**
 * Sets `run.atomicity` if the writes are made in steps after all.
 *
 * @throws UsageError NothingWritten if the server rejects the multi, Exists for the policy `stop`, or an error of
 *   `writeWithinQuota`.
 * @throws HazardRefusal if a write has become impossible since the plan.
 */
export async function writePlanAtomically(
  deps: AtomicWriteDeps,
  plan: AsyncIterable<readonly WritePlanStep[]>,
  writeInSteps: WriteInStepsFn,
): Promise<void> {
  const transaction = new PlannedTransaction(deps);
  const outcome = await transaction.attempt(plan).catch((error: unknown) => {
    transaction.abandon();
    throw error;
  });

  deps.run.atomicity = outcome;
  if (outcome !== 'atomic') await transaction.writeInSteps(writeInSteps);
}

class PlannedTransaction {
  readonly #deps: AtomicWriteDeps;
  readonly #state: MultiState = { mayBeApplied: false };
  /** The writes that have no outcome yet. */
  #writes: WriteStep[] = [];
  #isIncomplete = false;

  constructor(deps: AtomicWriteDeps) {
    this.#deps = deps;
  }

  /** Returns `atomic` if the multi was applied, and otherwise why the writes must be made in steps. */
  async attempt(plan: AsyncIterable<readonly WritePlanStep[]>): Promise<Atomicity> {
    const deps = this.#deps;
    await this.#collect(plan);

    for (let conflicts = 1; ; conflicts++) {
      if (this.#isIncomplete) return 'incomplete';
      if (this.#writes.some((step) => toMultiOp(step) === null)) return 'acl';
      if (await this.#isTooLarge()) return 'size';
      if (deps.run.atomicity === 'quota') return 'quota';

      const result = await sendMulti(deps, this.#writes, this.#state);
      if (result.kind === 'applied') {
        settleApplied(deps, this.#writes.splice(0), result.outcomes);
        return 'atomic';
      }
      if (result.kind === 'rejected' && !this.#keepsGoing) throw explainRejection(deps, this.#writes, result.error);
      if (result.kind !== 'conflict') return 'rejected';
      if (conflicts === MAX_CONFLICTS) return 'conflicts';

      await this.#recheck();
    }
  }

  abandon(): void {
    abandonWrites(this.#deps, this.#writes.splice(0), this.#state);
  }

  /** Deletes the extra znodes last, and only if all other writes have succeeded. */
  async writeInSteps(write: WriteInStepsFn): Promise<void> {
    const { run, hooks } = this.#deps;
    const others = this.#writes.filter(({ act }) => act.kind !== 'remove');
    this.#writes = this.#writes.filter(({ act }) => act.kind === 'remove');
    try {
      await run.log.recordTransaction(false);
      await (run.atomicity === 'quota' ? writeWithinQuota(this.#deps, others) : write(others));
    } catch (error) {
      this.abandon();
      throw error;
    }

    if (!this.#isIncomplete && run.report.counts.fail === 0) return write(this.#writes);
    for (const step of this.#writes) {
      hooks.onFinalOutcome(step, NOT_WRITTEN, false);
      const note = { ...step.note, action: 'leave', ...KEPT_EXTRA_ZNODE } as const;
      hooks.onSettled({ kind: 'note', relative: step.relative, note, leftOut: true, silent: false }, note);
    }
  }

  get #keepsGoing(): boolean {
    return this.#deps.run.hazards.accepts('writeFails');
  }

  /** The plan has measured the source's ACLs, but a new znode may inherit a longer one. */
  async #isTooLarge(): Promise<boolean> {
    const { endpoint } = this.#deps;
    const { chroot } = await endpoint.client();
    const bytes = this.#writes.reduce((sum, { path, act }) => sum + computeWriteRequestBytes(chroot + path, act), 0);
    return bytes > getMaxMultiBytes(endpoint.juteMaxBuffer);
  }

  async #collect(plan: AsyncIterable<readonly WritePlanStep[]>): Promise<void> {
    const { run, hooks, root } = this.#deps;
    for await (const steps of plan) {
      // The whole batch is in the undo history already, so `abandon` must know all of its writes.
      this.#writes.push(...steps.filter((step) => step.kind === 'write'));

      for (const step of steps.filter((each) => each.kind === 'note')) {
        hooks.onSettled(step, step.note);
        this.#checkSkipped(toAbsolutePath(root, step.relative), step.note, isUnwritable(step.note, step.leftOut));
      }
      await run.step();
    }
  }

  /** The plan had no conflict and no impossible write, so another client has caused this one. */
  #checkSkipped(path: string, report: NodeWriteReport, isImpossible: boolean): void {
    if (report.action === 'fail' && report.reason === 'exists') throw createConflictError(path, report.differences);
    const breaksSavedPlan = this.#deps.isStrict && report.reason === 'changed';
    if (!isImpossible && !breaksSavedPlan) return;

    if (!this.#keepsGoing)
      throw new HazardRefusal([{ kind: 'writeFails', count: 1, paths: [path], details: [describeUnwritable(report)] }]);
    this.#isIncomplete = true;
  }

  /** Reads all znodes again, and applies the job's policy to those that another client has changed. */
  async #recheck(): Promise<void> {
    const { endpoint, hooks } = this.#deps;
    const checks = await endpoint.scheduler.map(this.#writes, undefined, async (step) => ({
      step,
      look: await step.recheck(false),
    }));
    await hooks.onBeforeRetry(checks);

    const conflict = checks.find(({ look }) => look.stops !== null);
    if (conflict !== undefined) throw createConflictError(conflict.step.path, conflict.look.stops ?? []);

    this.#writes = checks.filter(({ look }) => look.outcome === null).map(({ step }) => step);
    const settled = checks.flatMap(({ step, look }) => applyRecheck(hooks, step, look));
    for (const { path, report } of settled)
      this.#checkSkipped(path, report, isUnwritable(report) || isEphemeral(report));
  }
}
