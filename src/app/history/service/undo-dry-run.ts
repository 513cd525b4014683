/** Predicts the undo of every entry of an operation, as a job that writes nothing. A preview checks only the first. */

import type { JobHandle, JobResult } from '#core/transfer/api.ts';
import type { ValueDetails } from '#core/model/value-details.ts';
import { addServerPaths } from '#core/transfer/server-paths.ts';
import type { ValueComparer } from '#core/transfer/values/ports.ts';
import type { ZnodeSiblings } from '#core/values/znode-secrets.ts';
import { estimateEntryBytes } from './journal-entry.ts';
import { isUndoObstacle, isUndoWrite, UndoPredictor, type UndoPredictionInput, type UndoStep } from './predict-undo.ts';
import {
  ALL_OR_NOTHING,
  createDeniedOutcome,
  isCheckedAsWhole,
  isInTransaction,
  refuseWrites,
} from './refused-transaction.ts';
import { findDeniedSteps } from './undo-denials.ts';
import type { PlannedUndoEntry } from './undo-plan.ts';
import { isUncounted } from './undo-rules.ts';
import { UndoRun, type UndoJobDeps, type UndoRunRequest } from './undo-run.ts';
import type { PlannedUndo } from './undo-setup.ts';
import { toMultiOps } from './undo-transaction.ts';

/** The current values of a batch are in memory together, so a batch grows only while they are small. */
const BATCH_ENTRIES = { min: 100, max: 3_200 };
const MAX_BATCH_BYTES = 8 * 1024 * 1024;

/** An undo does not see the unchanged siblings of a znode, so any `value` may be that of a secret `name`. */
const SECRET_SIBLINGS: ZnodeSiblings = { names: ['password'], has: () => false };

interface UndoDryRunRequest extends UndoRunRequest {
  /** Adds the changed settings to the results, for `--patch`. */
  readonly compareValues?: ValueComparer | undefined;
}

export const createUndoDryRun = (request: UndoDryRunRequest, deps: UndoJobDeps): JobHandle =>
  new UndoDryRun(request, deps);

class UndoDryRun extends UndoRun<UndoDryRunRequest> {
  #batchEntries = BATCH_ENTRIES.min;

  run(): Promise<JobResult> {
    return this.runSteps(() => this.#predictAll());
  }

  async #predictAll(): Promise<void> {
    const undo = await this.plan();
    const input = await this.check(undo, this.request.earlierSide?.operationId);
    await (isCheckedAsWhole(undo) ? this.#predictTransaction(undo, input) : this.#predictInBatches(undo, input));
  }

  async #predictTransaction(undo: PlannedUndo, input: UndoPredictionInput): Promise<void> {
    const { endpoint } = this;
    const { allowsPartial } = this.request;
    const entries = await undo.plan.load(undo.isPending);
    const { steps, parents } = await endpoint.read((bulk) =>
      new UndoPredictor(input, !allowsPartial).predict(bulk, entries, endpoint.signal),
    );
    const denied = await this.#findDenied(undo, input, steps);

    const own = steps.filter(({ entry }) => isInTransaction(entry));
    const isIncomplete = own.some((step) => isUndoObstacle(step) || denied.has(step));
    if (isIncomplete && !allowsPartial) return this.#report(refuseWrites(steps, ALL_OR_NOTHING, denied), denied);

    const operations = toMultiOps(own, endpoint.juteMaxBuffer);
    const fit = typeof operations === 'string' ? operations : 'atomic';
    this.jobRun.atomicity = isIncomplete ? 'incomplete' : fit;
    for (const { path } of parents) this.reportCreatedParent(path);
    await this.#report(steps, denied);
  }

  async #predictInBatches(undo: PlannedUndo, input: UndoPredictionInput): Promise<void> {
    const predictor = new UndoPredictor(input);
    const { endpoint } = this;
    await this.#findLaterValues(undo, predictor);

    for await (const batch of this.#toBatches(undo.plan.read(undo.isPending))) {
      const { steps, parents } = await endpoint.read((bulk) => predictor.predict(bulk, batch, endpoint.signal));
      for (const { path } of parents) this.reportCreatedParent(path);
      await this.#report(steps, await this.#findDenied(undo, input, steps));

      const bytes = steps.reduce((sum, { current }) => sum + (current?.data?.length ?? 0), 0);
      const next = bytes > MAX_BATCH_BYTES / 2 ? BATCH_ENTRIES.min : this.#batchEntries * 2;
      this.#batchEntries = Math.min(next, BATCH_ENTRIES.max);
    }
  }

  /** The entry for a znode's ACL depends on that for its data, which may be in a later batch. */
  async #findLaterValues({ plan, isPending }: PlannedUndo, predictor: UndoPredictor): Promise<void> {
    if (plan.dataAndAclPaths.size === 0) return;
    const { endpoint } = this;
    for await (const batch of plan.read((index, { stage }) => stage === 'restoreContent' && isPending(index))) {
      const entries = batch.map(({ image }) => image).filter(({ path }) => plan.dataAndAclPaths.has(path));
      await endpoint.read((bulk) => predictor.findLaterValues(bulk, entries, endpoint.signal));
    }
  }

  #findDenied({ plan }: PlannedUndo, { temporaryAcls }: UndoPredictionInput, steps: readonly UndoStep[]) {
    const { endpoint } = this;
    const check = { plan, temporaryAcls, readIdentities: () => endpoint.readIdentities(), signal: endpoint.signal };
    return endpoint.read((bulk) => findDeniedSteps({ ...check, bulk }, steps));
  }

  async #report(steps: readonly UndoStep[], denied: ReadonlySet<UndoStep>): Promise<void> {
    for (const step of steps) {
      const { entry } = step;
      const outcome = denied.has(step) ? createDeniedOutcome(entry) : step.outcome;
      if (!isUncounted(entry, outcome)) this.reportEntry(entry, { ...outcome, ...(await this.#describe(step)) });
    }
  }

  async #describe(step: UndoStep): Promise<ValueDetails> {
    const { compareValues } = this.request;
    const { entry, current } = step;
    if (compareValues === undefined || entry.action === 'setAcl' || !isUndoWrite(step)) return {};

    const { path } = entry;
    const a = current && { ...current, changed: false };
    const b = entry.action === 'create' ? null : { ...entry, changed: false };
    const absolutePaths = addServerPaths([path], [(await this.endpoint.client()).chroot]);
    return this.jobRun.control.slicer.run(compareValues({ path, absolutePaths, a, b, siblings: SECRET_SIBLINGS }));
  }

  async *#toBatches(entries: AsyncIterable<readonly PlannedUndoEntry[]>): AsyncGenerator<readonly PlannedUndoEntry[]> {
    let batch: PlannedUndoEntry[] = [];
    let bytes = 0;
    for await (const loaded of entries)
      for (const entry of loaded) {
        bytes += estimateEntryBytes(entry.image);
        if (batch.push(entry) < this.#batchEntries && bytes < MAX_BATCH_BYTES) continue;
        await this.jobRun.step();
        yield batch;
        batch = [];
        bytes = 0;
      }
    if (batch.length > 0) yield batch;
  }
}
