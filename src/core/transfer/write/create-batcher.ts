/**
 * Combines the creates of small znodes into multi requests, because the overhead of a request costs a server more than
 * the create itself. Each znode gets the same outcome as if it were created alone.
 *
 * A create is sent after that of its parent, but without waiting for the reply. A failed multi therefore also fails
 * the descendants of its znodes that are already in flight. The server has refused all of these, so each is sent again
 * alone, once the outcome of its parent is known.
 */

import { Op } from '../../client/op.ts';
import { getParentPath } from '../../model/znode-path.ts';
import { BATCHING_THRESHOLDS } from '../batching-thresholds.ts';
import { isRetryableError, type TransferEnsembleConnection } from '../endpoint.ts';
import type { WriteBatcher, WriteStep } from './plan.ts';
import {
  buildNewZnodeStat,
  createOutcomeForNewZnode,
  classifyWriteError,
  performNodeWrite,
  computeWriteRequestBytes,
  PARENT_MISSING,
  toUnsentOutcome,
  WRITE_WITHDRAWN,
  type NodeWriteOperation,
  type JobWriteOutcome,
} from './perform-write.ts';

export const MAX_CREATES_PER_MULTI = 32;
/** A leader keeps two extra copies of each of its last 500 multis, so batching can add 1,000 times this to its heap. */
const MAX_BATCH_BYTES = 8 * 1024;

type BatchableStep = Pick<WriteStep, 'path' | 'act' | 'czxid' | 'free'> & Partial<Pick<WriteStep, 'second'>>;

interface PendingCreate {
  readonly path: string;
  readonly act: Extract<NodeWriteOperation, { kind: 'create' }>;
  /** The outcome of the parent's create, unless that had already finished when this one began. */
  readonly parent: Promise<JobWriteOutcome> | undefined;
  readonly finish: (outcome: JobWriteOutcome) => void;
}

/** Returns the outcome for a write that must not be sent, because an earlier one will be retried or has ended the job. */
function findInterruption(earlier: readonly JobWriteOutcome[]): JobWriteOutcome | undefined {
  if (earlier.some(({ kind }) => kind === 'ends' || kind === 'withdrawn')) return WRITE_WITHDRAWN;
  const retried = earlier.find((outcome) => outcome.kind === 'again' && isRetryableError(outcome.error));
  return retried && toUnsentOutcome(retried);
}

export class CreateBatcher implements WriteBatcher {
  readonly #endpoint: TransferEnsembleConnection;
  readonly #maxBytes: number;
  /** The outcomes of the unfinished creates, by path. */
  readonly #outcomes = new Map<string, Promise<JobWriteOutcome>>();
  #batch: PendingCreate[] = [];
  #bytes = 0;
  /** Set from a failure until all creates have finished. It resolves when the last repeated create has its turn. */
  #resending: Promise<void> | null = null;
  /** The number of creates that were sent alone since the last failure. */
  #singles = 0;
  #requiredSingles = BATCHING_THRESHOLDS.createsBeforeBatching;

  constructor(endpoint: TransferEnsembleConnection) {
    this.#endpoint = endpoint;
    this.#maxBytes = Math.min(MAX_BATCH_BYTES, endpoint.juteMaxBuffer / 4);
  }

  /** The scheduler already bounds the batched creates, but those that are sent again go first. */
  get hasRoom(): boolean {
    return this.#resending === null;
  }

  /**
   * Executes a write step. A `free` create may wait until the next microtask, so that it can be batched with other
   * creates. The promise never rejects.
   */
  perform({ path, act, czxid, free, second }: BatchableStep): Promise<JobWriteOutcome> {
    if (act.kind === 'create') return this.#create(path, act, free);
    if (second !== true || this.#resending === null) return performNodeWrite(this.#endpoint, path, act, czxid);
    // A final ACL may forbid creating children, so it must not overtake those that are sent again.
    return Promise.all(this.#outcomes.values()).then(
      (outcomes) => findInterruption(outcomes) ?? performNodeWrite(this.#endpoint, path, act, czxid),
    );
  }

  #create(path: string, act: PendingCreate['act'], isFree: boolean): Promise<JobWriteOutcome> {
    const parentPath = getParentPath(path) ?? '';
    const parent = this.#outcomes.get(parentPath);
    const promise = new Promise<JobWriteOutcome>((resolve) => {
      const finish = (outcome: JobWriteOutcome): void => {
        this.#outcomes.delete(path);
        if (this.#outcomes.size === 0) this.#resending = null;
        resolve(outcome);
      };
      const create = { path, act, parent, finish };
      const mayBatch = isFree && act.want.kind === 'persistent' && this.#singles >= this.#requiredSingles;
      const bytes = mayBatch ? computeWriteRequestBytes(path, act) : Infinity;
      if (bytes <= this.#maxBytes / 2) return this.#addToBatch(create, bytes);
      if (this.#batch.some((each) => each.path === parentPath)) void this.#sendBatch();
      void this.#sendAlone(create);
    });
    this.#outcomes.set(path, promise);
    return promise;
  }

  #addToBatch(create: PendingCreate, bytes: number): void {
    if (this.#bytes + bytes > this.#maxBytes) void this.#sendBatch();
    if (this.#batch.length === 0) void Promise.resolve().then(() => this.#sendBatch());
    this.#bytes += bytes;
    if (this.#batch.push(create) === MAX_CREATES_PER_MULTI) void this.#sendBatch();
  }

  async #sendAlone(create: PendingCreate): Promise<void> {
    this.#singles++;
    const outcome = await performNodeWrite(this.#endpoint, create.path, create.act, null);
    if (outcome.kind !== 'done') this.#singles = 0;
    if (outcome === PARENT_MISSING && create.parent !== undefined) await this.#resend(create);
    else create.finish(outcome);
  }

  async #sendBatch(): Promise<void> {
    const batch = this.#batch;
    this.#batch = [];
    this.#bytes = 0;
    if (batch.length <= 1) return batch[0] && this.#sendAlone(batch[0]);
    const outcome = await this.#createInMulti(batch);
    for (const create of batch)
      if (outcome === null) void this.#resend(create);
      else create.finish(outcome);
  }

  /** Repeats a create that the server has refused, possibly only because of another znode. */
  async #resend(create: PendingCreate): Promise<void> {
    this.#resending ??= Promise.resolve();
    const interruption = create.parent && findInterruption([await create.parent]);
    if (interruption) return create.finish(interruption);
    await (this.#resending = this.#resending.then(() => this.#endpoint.scheduler.waitForRoom()));
    await this.#sendAlone({ ...create, parent: undefined });
  }

  /**
   * Sends a batch as one multi. Returns the outcome of all its creates, or null if each create must be retried
   * separately.
   */
  async #createInMulti(batch: readonly PendingCreate[]): Promise<JobWriteOutcome | null> {
    try {
      const ops = batch.map(({ path, act }) => Op.create(path, act.want.data, { acl: act.acl }));
      const { reply } = await this.#endpoint.sendImmediately((client) => client.multi(ops));
      // A multi returns no stats, but its zxid is the czxid of every znode that it creates.
      return createOutcomeForNewZnode(buildNewZnodeStat(reply.zxid));
    } catch (error) {
      if (this.#singles >= this.#requiredSingles) this.#requiredSingles *= 2;
      this.#singles = 0;
      return isRetryableError(error) ? classifyWriteError(error) : null;
    }
  }
}
