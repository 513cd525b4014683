/**
 * Makes the creates and updates of a job that is not one transaction only because of a hard quota. A client cannot know
 * whether the server enforces it, so the job tries, and reverts its own writes at QuotaExceeded. Their results are held
 * back until then, so that the report and the undo history get only the writes that remain.
 */

import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import { formatWarningPaths } from '../../model/job-warnings.ts';
import type { NodeRecord } from '../record.ts';
import { isJobCancellation } from '../run.ts';
import type { AtomicWriteDeps } from './atomic-write.ts';
import { CreateBatcher } from './create-batcher.ts';
import type { JobWriteOutcome } from './perform-write.ts';
import { WritePipeline, type WritePipelineHooks } from './pipeline.ts';
import type { WriteStep } from './plan.ts';
import { revertWrite, type Reversal } from './revert-write.ts';

const MAX_NAMED_PATHS = 10;
/** A larger job would take too many round trips. Its creates may then exceed the quota together. */
const MAX_WRITES_WITH_SERIAL_CREATES = 200;

interface MadeWrite {
  readonly step: WriteStep;
  /** Null if the write cannot be reverted. */
  readonly reversal: Reversal | null;
}

/** @throws UsageError NothingWritten if a quota refuses a write, or PartlyUndone if other writes then remain. */
export async function writeWithinQuota(deps: AtomicWriteDeps, writes: readonly WriteStep[]): Promise<void> {
  const attempt = new QuotaAttempt(deps);
  try {
    await attempt.write(writes);
    await attempt.revertIfRefused();
  } finally {
    attempt.report();
  }
}

class QuotaAttempt {
  readonly #deps: AtomicWriteDeps;
  /** The state that each update replaces. */
  readonly #replaced = new Map<WriteStep, NodeRecord>();
  /** The writes that were no longer needed when their znode was read again. */
  readonly #superseded = new Set<WriteStep>();
  readonly #made: MadeWrite[] = [];
  readonly #reverted = new Set<WriteStep>();
  readonly #heldResults: { readonly step: WriteStep; readonly report: () => void }[] = [];
  /** The first znode that the quota has refused. */
  #refusedPath: string | undefined;

  constructor(deps: AtomicWriteDeps) {
    this.#deps = deps;
  }

  async write(writes: readonly WriteStep[]): Promise<void> {
    const { run, endpoint } = this.#deps;
    await this.#readReplacedValues(writes);

    const waitsForCreates = writes.length <= MAX_WRITES_WITH_SERIAL_CREATES;
    const pipeline = new WritePipeline(endpoint, this.#createHooks(), new CreateBatcher(endpoint));
    try {
      for (const step of writes) {
        if (this.#refusedPath !== undefined) break;
        if (!run.canStepImmediately()) await run.step();
        if (!pipeline.tryPush(step)) await pipeline.push(step);
        // The server checks a write against the committed usage (ZooKeeperServer.checkQuota), so concurrent ones can
        // exceed the quota together. It would then refuse even to shrink those values again.
        if (this.#grows(step) || (waitsForCreates && step.act.kind === 'create')) await pipeline.drain();
      }
      await pipeline.drain();
    } catch (error) {
      if (isJobCancellation(error, run.control)) await pipeline.drain().catch(() => undefined);
      await pipeline.waitForReplies();
      pipeline.abandon();
      throw error;
    }
  }

  async revertIfRefused(): Promise<void> {
    const path = this.#refusedPath;
    if (path === undefined) return;

    for (const group of this.#groupReversals()) await this.#revert(group);

    const paths = this.#made.filter(({ step }) => !this.#reverted.has(step)).map(({ step }) => step.path);
    if (paths.length > 0) {
      const named = formatWarningPaths({ count: paths.length, paths: paths.slice(0, MAX_NAMED_PATHS) });
      throw new UsageError('PartlyUndone', jobMessages.quotaPartlyUndone({ path, n: paths.length, paths: named }));
    }

    const n = this.#reverted.size;
    const message = n === 0 ? jobMessages.quotaExceeded({ path }) : jobMessages.quotaUndone({ path, n });
    throw new UsageError('NothingWritten', message);
  }

  /** The undo history drops a saved write that gets no outcome. */
  report(): void {
    // The pipeline reports a superseded write as made, which a refused job must not claim.
    const made = new Set(this.#made.map(({ step }) => step));
    const isForeign = (step: WriteStep): boolean => this.#superseded.has(step) && !made.has(step);

    for (const { step, report } of this.#heldResults)
      if (this.#refusedPath === undefined || !(this.#reverted.has(step) || isForeign(step))) report();
  }

  /** A step does not keep the old value, and the job may have no archive. */
  async #readReplacedValues(writes: readonly WriteStep[]): Promise<void> {
    const updates = writes.filter(({ act }) => act.kind === 'change');
    await this.#deps.endpoint.scheduler.map(updates, undefined, async (step) => {
      const { now } = await step.recheck(false);
      if (now !== null) this.#replaced.set(step, now);
    });
  }

  #createHooks(): WritePipelineHooks {
    const { hooks } = this.#deps;
    const hold = (step: WriteStep, report: () => void): void => void this.#heldResults.push({ step, report });
    return {
      ...hooks,
      onSettled: (step, note) => hold(step as WriteStep, () => hooks.onSettled(step, note)),
      onSuppressed: (step) => hold(step, () => hooks.onSuppressed(step)),
      onFinalOutcome: (step, outcome, maybeApplied) => {
        this.#noteOutcome(step, outcome, maybeApplied);
        hold(step, () => hooks.onFinalOutcome(step, outcome, maybeApplied));
      },
      onBeforeRetry: (rechecks) => {
        for (const { step, look } of rechecks) {
          if (look.now !== null) this.#replaced.set(step, look.now);
          if (look.outcome?.kind === 'done') this.#superseded.add(step);
        }
        return hooks.onBeforeRetry(rechecks);
      },
    };
  }

  #noteOutcome(step: WriteStep, outcome: JobWriteOutcome, maybeApplied: boolean): void {
    if (outcome.kind === 'refused' && outcome.reason === 'QuotaExceeded') {
      this.#refusedPath ??= step.path;
      return;
    }

    // Unless a reply was lost, another client has made a superseded write.
    if (!maybeApplied && this.#superseded.has(step)) return;
    if (maybeApplied || outcome.kind === 'done') this.#made.push({ step, reversal: this.#planReversal(step, outcome) });
  }

  #planReversal(step: WriteStep, outcome: JobWriteOutcome): Reversal | null {
    const { path, act } = step;
    if (outcome.kind !== 'done') return null;
    if (outcome.created !== undefined) return { kind: 'delete', path, czxid: outcome.created.czxid };

    const replaced = this.#replaced.get(step);
    if (act.kind !== 'change' || act.acl !== null || replaced?.stat == null) return null;
    return { kind: 'restore', path, stat: replaced.stat, data: replaced.data };
  }

  #grows(step: WriteStep): boolean {
    const { act } = step;
    return act.kind === 'change' && (act.data?.value?.length ?? 0) > (this.#replaced.get(step)?.data?.length ?? 0);
  }

  /** Deletes children before their parents, and frees the quota before it restores the values that need room. */
  #groupReversals(): MadeWrite[][] {
    const creates = this.#made.filter(({ reversal }) => reversal?.kind === 'delete');
    const levels = Map.groupBy(creates, ({ step }) => step.path.split('/').length);
    const deepestFirst = [...levels].sort(([a], [b]) => b - a).map(([, level]) => level);

    const updates = this.#made.filter(({ reversal }) => reversal?.kind === 'restore');
    const grown = updates.filter(({ step }) => this.#grows(step));
    return [...deepestFirst, grown, updates.filter(({ step }) => !this.#grows(step))];
  }

  /** If the connection stays down, the writes whose reversal has no reply remain in the undo history. */
  async #revert(group: readonly MadeWrite[]): Promise<void> {
    const { run, endpoint } = this.#deps;
    const errors: unknown[] = [];
    await endpoint.scheduler.map(group, undefined, async ({ step, reversal }) => {
      if (reversal === null || errors.length > 0) return;
      try {
        if (await revertWrite(endpoint, reversal)) this.#reverted.add(step);
      } catch (error) {
        errors.push(error);
        run.noteUnknownWrite({ action: reversal.kind === 'delete' ? 'remove' : 'change', path: step.path });
      }
    });
    if (errors.length > 0) throw errors[0];
  }
}
