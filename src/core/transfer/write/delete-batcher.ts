/**
 * Combines the deletes of a job into multi requests. Each znode has the same checks and the same outcome as if it were
 * deleted alone: its stat is read just before the request, and the request carries its version.
 */

import { BATCHING_THRESHOLDS } from '../batching-thresholds.ts';
import type { JobController } from '../control.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import { DeleteQueue, DELETES_PER_WINDOW_SLOT, MAX_DELETES_PER_MULTI } from './delete-queue.ts';
import { deleteZnodes, readStatsBeforeDelete } from './delete-znodes.ts';
import {
  classifyDeleteError,
  classifyWriteError,
  hasOtherAclVersion,
  ZNODE_MODIFIED,
  ZNODE_RECREATED,
  performNodeWrite,
  toUnsentOutcome,
  WRITE_SUCCEEDED,
  WRITE_WITHDRAWN,
  type JobWriteOutcome,
} from './perform-write.ts';
import type { WriteBatcher, WriteStep } from './plan.ts';

const MAX_BATCH_BYTES = 64 * 1024;

interface QueuedDelete {
  readonly czxid: bigint | null;
  readonly path: string;
  readonly version: number;
  readonly aversion: number | undefined;
  readonly dataLength: number;
  readonly resolve: (outcome: JobWriteOutcome) => void;
}

export const getDeleteBatchLimits = (endpoint: TransferEnsembleConnection) => ({
  nodes: Math.min(MAX_DELETES_PER_MULTI, endpoint.scheduler.window * DELETES_PER_WINDOW_SLOT),
  requestBytes: Math.min(MAX_BATCH_BYTES, endpoint.juteMaxBuffer / 4),
  chroot: endpoint.ready?.chroot ?? '',
});

/** Only for plans that mix no other writes with their deletes, because those writes would overtake queued deletes. */
export class DeleteBatcher implements WriteBatcher {
  readonly #endpoint: TransferEnsembleConnection;
  readonly #control: JobController;
  readonly #queue: DeleteQueue<QueuedDelete>;
  #successes = 0;
  #requiredSuccesses = BATCHING_THRESHOLDS.deletesBeforeBatching;
  #unansweredSingles = 0;
  #hasSingleFailed = false;

  constructor(endpoint: TransferEnsembleConnection, control: JobController) {
    this.#endpoint = endpoint;
    this.#control = control;
    this.#queue = new DeleteQueue({
      session: endpoint,
      getLimits: () => getDeleteBatchLimits(endpoint),
      run: (batch) => this.#runBatch(batch),
    });
  }

  get hasRoom(): boolean {
    // A pause does not stop single deletes, so a wide window must not hold more of them than batching needs.
    const hasEnoughSingles =
      this.#successes < this.#requiredSuccesses && this.#successes + this.#unansweredSingles >= this.#requiredSuccesses;
    return this.#queue.hasRoom && (this.#hasSingleFailed || !hasEnoughSingles);
  }

  perform(step: WriteStep): Promise<JobWriteOutcome> {
    const { path, act, czxid, note } = step;
    if (act.kind !== 'remove') return performNodeWrite(this.#endpoint, path, act, czxid);
    if (this.#queue.isIdle && this.#successes < this.#requiredSuccesses) return this.#deleteSingle(step);
    const { version, aversion } = act;
    const { dataLength } = note;
    return new Promise((resolve) => this.#queue.add({ czxid, path, version, aversion, dataLength, resolve }));
  }

  async #deleteSingle({ path, act, czxid }: WriteStep): Promise<JobWriteOutcome> {
    this.#unansweredSingles++;
    const outcome = await performNodeWrite(this.#endpoint, path, act, czxid);
    this.#unansweredSingles--;
    this.#hasSingleFailed ||= outcome.kind !== 'done';
    if (this.#successes < this.#requiredSuccesses) this.#successes = outcome.kind === 'done' ? this.#successes + 1 : 0;
    return outcome;
  }

  async #runBatch(batch: readonly QueuedDelete[]): Promise<void> {
    await this.#control.waitWhilePaused();
    if (this.#control.cancelled) return batch.forEach(({ resolve }) => resolve(WRITE_WITHDRAWN));
    const outcomes = await this.#deleteBatch(batch);
    for (const [{ resolve }, outcome] of outcomes) if (outcome.kind !== 'withdrawn') resolve(outcome);
    const withdrawn = batch.filter((each) => outcomes.get(each)?.kind === 'withdrawn');
    const failure = [...outcomes.values()].find((each) => each.kind === 'again' || each.kind === 'ends');
    // After a pause, the czxids must be checked again.
    if (failure === undefined) return withdrawn.length === 0 ? undefined : this.#runBatch(withdrawn);
    // The queue may hold parents of the znodes that must be retried, so the pipeline must resend it in order.
    for (const { resolve } of [...withdrawn, ...this.#queue.takeWaiting()]) resolve(toUnsentOutcome(failure));
    // The batches that one lost connection takes with it count as one failure.
    if (this.#successes >= this.#requiredSuccesses) this.#requiredSuccesses *= 2;
    this.#successes = 0;
  }

  async #deleteBatch(batch: readonly QueuedDelete[]): Promise<Map<QueuedDelete, JobWriteOutcome>> {
    const endpoint = this.#endpoint;
    const outcomes = new Map<QueuedDelete, JobWriteOutcome>();
    const settle = (znodes: readonly QueuedDelete[], outcome: JobWriteOutcome): void =>
      znodes.forEach((znode) => outcomes.set(znode, outcome));
    // A version check cannot detect that a znode was deleted and recreated, but its czxid does.
    const select = async (znodes: readonly QueuedDelete[]): Promise<QueuedDelete[]> => {
      const known = znodes.filter(({ czxid }) => czxid !== null);
      try {
        const stats = await readStatsBeforeDelete(endpoint, known, 'sendImmediately');
        for (const [index, znode] of known.entries()) {
          const stat = stats[index];
          if (stat !== undefined && stat?.czxid !== znode.czxid)
            settle([znode], stat ? ZNODE_RECREATED : WRITE_SUCCEEDED);
          else if (hasOtherAclVersion(znode, stat)) settle([znode], ZNODE_MODIFIED);
        }
      } catch (error) {
        settle(znodes, toUnsentOutcome(classifyWriteError(error)));
      }
      return znodes.filter((znode) => !outcomes.has(znode));
    };
    await deleteZnodes(
      {
        send: (request) => endpoint.sendImmediately(request),
        scheduler: endpoint.scheduler,
        isWithdrawn: this.#control.createInterruptionCheck(),
        select,
        onDeleted: (znodes) => settle(znodes, WRITE_SUCCEEDED),
        onFailed: (znodes, error) => settle(znodes, classifyDeleteError(error)),
      },
      batch,
    );
    return outcomes;
  }
}
