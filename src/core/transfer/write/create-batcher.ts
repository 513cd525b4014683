/**
 * Combines the creates of small znodes into multi requests, because the overhead of a request costs a server more than
 * the create itself. Each znode gets the same outcome as if it were created alone.
 */

import { Op } from '../../client/op.ts';
import { BATCHING_THRESHOLDS } from '../batching-thresholds.ts';
import { isRetryableError, type TransferEnsembleConnection } from '../endpoint.ts';
import type { WriteBatcher, WriteStep } from './plan.ts';
import {
  buildNewZnodeStat,
  createOutcomeForNewZnode,
  classifyWriteError,
  performNodeWrite,
  computeWriteRequestBytes,
  type NodeWriteOperation,
  type JobWriteOutcome,
} from './perform-write.ts';

export const MAX_CREATES_PER_MULTI = 32;
/** A leader keeps two extra copies of each of its last 500 multis, so batching can add 1,000 times this to its heap. */
const MAX_BATCH_BYTES = 8 * 1024;

interface BatchedCreate {
  readonly path: string;
  readonly act: Extract<NodeWriteOperation, { kind: 'create' }>;
  readonly resolve: (outcome: JobWriteOutcome | Promise<JobWriteOutcome>) => void;
}

export class CreateBatcher implements WriteBatcher {
  /** The scheduler already bounds the batched creates. */
  readonly hasRoom = true;
  readonly #endpoint: TransferEnsembleConnection;
  readonly #maxBytes: number;
  #batch: BatchedCreate[] = [];
  #bytes = 0;
  #singleSuccesses = 0;
  #requiredSuccesses = BATCHING_THRESHOLDS.createsBeforeBatching;

  constructor(endpoint: TransferEnsembleConnection) {
    this.#endpoint = endpoint;
    this.#maxBytes = Math.min(MAX_BATCH_BYTES, endpoint.requestBytesMax / 4);
  }

  /**
   * Executes a write step. If the step is a create whose order does not matter (`free`), it may wait until the next
   * microtask, so that it can be batched with other creates. The promise never rejects.
   */
  perform({ path, act, czxid, free }: Pick<WriteStep, 'path' | 'act' | 'czxid' | 'free'>): Promise<JobWriteOutcome> {
    if (!free || act.kind !== 'create' || act.want.kind !== 'persistent')
      return performNodeWrite(this.#endpoint, path, act, czxid);
    if (this.#singleSuccesses < this.#requiredSuccesses) return this.#createSingle(path, act);
    const bytes = computeWriteRequestBytes(path, act);
    if (bytes > this.#maxBytes / 2) return this.#createSingle(path, act);
    if (this.#batch.length === MAX_CREATES_PER_MULTI || this.#bytes + bytes > this.#maxBytes) void this.#send();
    if (this.#batch.length === 0) void Promise.resolve().then(() => this.#send());
    this.#bytes += bytes;
    return new Promise((resolve) => this.#batch.push({ path, act, resolve }));
  }

  async #createSingle(path: string, act: NodeWriteOperation): Promise<JobWriteOutcome> {
    const outcome = await performNodeWrite(this.#endpoint, path, act, null);
    this.#singleSuccesses = outcome.kind === 'done' ? this.#singleSuccesses + 1 : 0;
    return outcome;
  }

  async #send(): Promise<void> {
    const batch = this.#batch;
    this.#batch = [];
    this.#bytes = 0;
    const outcome = batch.length > 1 ? await this.#createInMulti(batch) : null;
    for (const { path, act, resolve } of batch) resolve(outcome ?? this.#createSingle(path, act));
  }

  /**
   * Sends a batch as one multi. Returns the outcome of all its creates, or null if each create must be retried
   * separately.
   */
  async #createInMulti(batch: readonly BatchedCreate[]): Promise<JobWriteOutcome | null> {
    try {
      const ops = batch.map(({ path, act }) => Op.create(path, act.want.data, { acl: act.acl }));
      const { reply } = await this.#endpoint.sendImmediately((client) => client.multi(ops));
      // A multi returns no stats, but its zxid is the czxid of every znode that it creates.
      return createOutcomeForNewZnode(buildNewZnodeStat(reply.zxid));
    } catch (error) {
      if (this.#singleSuccesses >= this.#requiredSuccesses) this.#requiredSuccesses *= 2;
      this.#singleSuccesses = 0;
      return isRetryableError(error) ? classifyWriteError(error) : null;
    }
  }
}
