/** Reports steps as the job would, without making them. A dry run, a review and a plan only read the steps. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import { isUnwritable } from '../../model/skip-reasons.ts';
import { estimateUndoBytes } from '../../model/undo-size.ts';
import { prefetchBatches } from '../run.ts';
import { asNodeRecord, isSkippedEntry } from '../source.ts';
import { MAX_UNDOABLE_CREATES_PER_JOB } from './created-journal.ts';
import { DeferredStack, explainKeptParent, type DeferredEntry } from './deferred-actions.ts';
import { describeUnwritable, toUnwrittenResult } from './node-reports.ts';
import type { StepBatch } from './plan-steps.ts';
import { ResultReporter, type ResultDetails, type ResultReporterDeps } from './report-result.ts';
import { isRemoval, isReported, refuseWrite, type RemovalStep, type ReportedStep, type ZnodeStep } from './step.ts';

/** Sees each step in its final form. A deletion follows its subtree, because only that shows whether it is possible. */
export type StepReader = (step: ZnodeStep) => void;

export interface ShowOptions {
  readonly readers?: readonly StepReader[] | undefined;
  /** Returns what a znode's result says beyond its action, or null if the znode is only counted. */
  readonly describe?: ((step: ReportedStep) => ResultDetails | null) | undefined;
  /** Whether the job visits only selected znodes, so that one to delete may have children that it never sees. */
  readonly isSelection?: boolean | undefined;
}

interface ShownRemoval extends DeferredEntry {
  readonly step: RemovalStep;
}

/** @throws UsageError Exists at the same znode as the job, under the policy `stop`. */
export async function showSteps(
  batches: AsyncIterable<StepBatch>,
  deps: ResultReporterDeps & ShowOptions,
): Promise<void> {
  const { run } = deps;
  const presenter = new StepPresenter(deps);

  for await (const { steps, conflict } of prefetchBatches(batches)) {
    if (run.control.cancelled) await run.step();
    for (const step of steps) {
      if (isReported(step) && !run.canStepImmediately()) await run.step();
      presenter.add(step);
    }
    if (conflict !== null) throw conflict;
  }
  presenter.finish();
}

class StepPresenter {
  readonly #deps: ResultReporterDeps & ShowOptions;
  readonly #reporter: ResultReporter;
  readonly #removals = new DeferredStack<ShownRemoval>();

  constructor(deps: ResultReporterDeps & ShowOptions) {
    this.#deps = deps;
    this.#reporter = new ResultReporter(deps);
  }

  add(step: ZnodeStep): void {
    for (const removal of this.#removals.advanceTo(step)) this.#showRemoval(removal);
    if (!isRemoval(step)) return this.#show(step);

    // The job never lists the children of a znode that an archive names.
    const { source, target } = step;
    const mayMissChildren = asNodeRecord(source)?.write !== undefined || this.#deps.isSelection === true;
    const stat = isSkippedEntry(target) ? target.head?.stat : target.stat;
    const unvisitedChildren = mayMissChildren ? stat?.numChildren : undefined;
    this.#removals.push({ relative: step.path, step, blocked: false, unvisitedChildren });
  }

  finish(): void {
    for (const removal of this.#removals.takeAll()) this.#showRemoval(removal);
  }

  #showRemoval(removal: ShownRemoval): void {
    const kept = explainKeptParent(removal);
    if (kept === null) this.#show(removal.step);
    else this.#show(refuseWrite(removal.step, 'leave', kept), !removal.blocked);
  }

  /** @param isIntended Whether the znode is kept because the user has excluded a descendant. */
  #show(step: ZnodeStep, isIntended = false): void {
    const { run, root, readers = [], describe } = this.#deps;
    for (const read of readers) read(step);
    if (!isReported(step)) return;

    const result = toUnwrittenResult(step);
    const { note } = result;
    const leftOut = result.leftOut || isIntended;
    const details = result.silent || describe === undefined ? undefined : describe(step);
    this.#reporter.report({ ...result, leftOut, silent: result.silent || details === null }, note, details);

    if (isUnwritable(note, leftOut))
      run.hazards.raise('writeFails', toAbsolutePath(root, step.path), describeUnwritable(note));
    run.report.undoBytes += this.#estimateUndoBytes(step, note.dataLength);
    run.report.serverHeap.add(note);
  }

  #estimateUndoBytes({ action, differences, target }: ZnodeStep, dataLength: number): number {
    if (action === 'create') return this.#reporter.creates > MAX_UNDOABLE_CREATES_PER_JOB ? 0 : estimateUndoBytes(1);
    if (action === 'remove') return estimateUndoBytes(1, dataLength);
    // A change of both the data and the ACL has two entries, and each holds the data.
    return action === 'change' ? differences.length * estimateUndoBytes(1, asNodeRecord(target)?.data?.length) : 0;
  }
}
