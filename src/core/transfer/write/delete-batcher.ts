/**
 * Combines the deletes of a job into multi requests. Each znode has the same checks and the same outcome as if it were
 * deleted alone: its czxid is read just before the request, and the request carries its version. Only one batch is in
 * flight at a time, so children are deleted before their parents even if a batch must be repeated with single requests.
 */

import { getErrorText } from '../../base/keyed-message.ts';
import { Op } from '../../client/op.ts';
import { ConnectionLostError } from '../../model/errors.ts';
import { mapWithConcurrency } from '../../tasks/pool.ts';
import { BATCHING_THRESHOLDS } from '../batching-thresholds.ts';
import { isRetryableError, type TransferEnsembleConnection } from '../endpoint.ts';
import { tryReadSmallStats } from '../walk/stat-batcher.ts';
import { getStatIfReadable } from '../../client/znode-existence.ts';
import { classifyWriteError, performNodeWrite, WRITE_SUCCEEDED, type JobWriteOutcome } from './perform-write.ts';
import type { WriteBatcher, WriteStep } from './plan.ts';

const MAX_DELETES_PER_BATCH = 256;
const MAX_BATCH_BYTES = 64 * 1024;
/** The size of one delete in a multi, without its path. */
const DELETE_OVERHEAD_BYTES = 17;
/** A batch has at most this many deletes for each request that the concurrency limit allows. */
const DELETES_PER_WINDOW_SLOT = 4;

interface QueuedDelete {
  readonly step: WriteStep;
  readonly path: string;
  readonly version: number;
  readonly dataLength: number;
  readonly resolve: (outcome: JobWriteOutcome) => void;
}

/** Only for plans that mix no other writes with their deletes, because those writes would overtake queued deletes. */
export class DeleteBatcher implements WriteBatcher {
  readonly #endpoint: TransferEnsembleConnection;
  readonly #queue: QueuedDelete[] = [];
  #isDraining = false;
  #successes = 0;
  #requiredSuccesses = BATCHING_THRESHOLDS.deletesBeforeBatching;

  constructor(endpoint: TransferEnsembleConnection) {
    this.#endpoint = endpoint;
  }

  /** The queue holds one batch, which limits how many znodes are still deleted after a job is paused or cancelled. */
  get hasRoom(): boolean {
    return this.#queue.length < this.#maxBatchNodes;
  }

  get #maxBatchNodes(): number {
    return Math.min(MAX_DELETES_PER_BATCH, this.#endpoint.pace.window * DELETES_PER_WINDOW_SLOT);
  }

  perform(step: WriteStep): Promise<JobWriteOutcome> {
    const { path, act, czxid, note } = step;
    if (act.kind !== 'remove') return performNodeWrite(this.#endpoint, path, act, czxid);
    if (!this.#isDraining && this.#successes < this.#requiredSuccesses) return this.#deleteSingle(step);
    if (!this.#isDraining) void Promise.resolve().then(() => this.#drain());
    this.#isDraining = true;
    const { version } = act;
    return new Promise((resolve) => this.#queue.push({ step, path, version, dataLength: note.dataLength, resolve }));
  }

  async #deleteSingle({ path, act, czxid }: WriteStep): Promise<JobWriteOutcome> {
    const outcome = await performNodeWrite(this.#endpoint, path, act, czxid);
    if (this.#successes < this.#requiredSuccesses) this.#successes = outcome.kind === 'done' ? this.#successes + 1 : 0;
    return outcome;
  }

  async #drain(): Promise<void> {
    while (this.#queue.length > 0) {
      const batch = this.#takeBatch();
      const outcome = batch.length > 1 ? await this.#deleteInMulti(batch) : null;
      const outcomes =
        outcome === null
          ? await mapWithConcurrency(batch, this.#endpoint.pace.window, undefined, ({ step }) =>
              this.#deleteSingle(step),
            )
          : batch.map(() => outcome);
      batch.forEach(({ resolve }, index) => resolve(outcomes[index] as JobWriteOutcome));
      const failure = outcomes.find((each) => each.kind === 'again' || each.kind === 'ends');
      if (failure === undefined) continue;
      // The queue may hold parents of the znodes that must be retried, so the pipeline must resend it in order.
      for (const { resolve } of this.#queue.splice(0)) resolve(toUnsentOutcome(failure));
      this.#requiredSuccesses *= 2;
      this.#successes = 0;
    }
    this.#isDraining = false;
  }

  #takeBatch(): QueuedDelete[] {
    const chrootLength = this.#endpoint.ready?.chroot.length ?? 0;
    let room = Math.min(MAX_BATCH_BYTES, this.#endpoint.requestBytesMax / 4);
    let count = 0;
    for (const { path } of this.#queue) {
      room -= (chrootLength + path.length) * 3 + DELETE_OVERHEAD_BYTES;
      if (count > 0 && (room < 0 || count === this.#maxBatchNodes)) break;
      count++;
    }
    return this.#queue.splice(0, count);
  }

  /** Returns the outcome of all deletes in the batch, or null if none was applied and each must be sent separately. */
  async #deleteInMulti(batch: readonly QueuedDelete[]): Promise<JobWriteOutcome | null> {
    try {
      if (!(await this.#areSameZnodes(batch))) return null;
    } catch (error) {
      return isRetryableError(error) ? toUnsentOutcome(classifyWriteError(error)) : null;
    }
    try {
      const ops = batch.map(({ path, version }) => Op.delete(path, version));
      await this.#endpoint.sendImmediately('bulk', (client) => client.multi(ops));
      return WRITE_SUCCEEDED;
    } catch (error) {
      const outcome = classifyWriteError(error);
      return outcome.kind === 'refused' ? null : outcome;
    }
  }

  /** A version check cannot detect that a znode was deleted and recreated, but its czxid does. */
  async #areSameZnodes(batch: readonly QueuedDelete[]): Promise<boolean> {
    const endpoint = this.#endpoint;
    const found = await tryReadSmallStats(endpoint, batch);
    const unconfirmed = batch.filter(
      ({ path, step }) => step.czxid !== null && found.get(path)?.stat.czxid !== step.czxid,
    );
    const results = await mapWithConcurrency(unconfirmed, endpoint.pace.window, undefined, async ({ path, step }) => {
      const stat = await endpoint.sendImmediately('read', (client) => getStatIfReadable(client, path));
      return stat === undefined || stat?.czxid === step.czxid;
    });
    return results.every((isSame) => isSame);
  }
}

/** Converts a failure to the outcome of a delete that was not sent, which is therefore safe to retry. */
function toUnsentOutcome(failure: JobWriteOutcome): JobWriteOutcome {
  if (failure.kind !== 'again') return failure;
  return { kind: 'again', error: new ConnectionLostError(getErrorText(failure.error), false) };
}
