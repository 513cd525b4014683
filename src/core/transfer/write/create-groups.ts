/**
 * Batches the creation of small znodes into multis, because the request overhead costs a server more than the create
 * itself. Each znode gets the same outcome as if it were created alone. A batch occupies slots in the request window in
 * proportion to its size.
 */

import { Op } from '../../client/op.ts';
import { isPassing, type Endpoint } from '../endpoint.ts';
import type { WriteStep } from './plan.ts';
import { buildCreatedStat, createdAs, outcomeOf, perform, requestBytes, type Act, type Outcome } from './step.ts';

export const GROUP_NODES_MAX = 32;
const GROUP_BYTES_MAX = 16 * 1024;
/**
 * In a multi, this many creates cost Apache's server no more than a single one. With four, other clients see higher
 * latency.
 */
const NODES_PER_PLACE = 2;
/**
 * Batching starts after this many consecutive single creates have succeeded. The threshold doubles whenever a batch
 * fails.
 */
export const ALONE_FIRST = 1_000;

interface Member {
  readonly path: string;
  readonly act: Extract<Act, { kind: 'create' }>;
  /** The time at which this create took a slot in the request window. Null if it shares another create's slot. */
  readonly startMs: number | null;
  readonly resolve: (outcome: Outcome | Promise<Outcome>) => void;
}

export class CreateGroups {
  readonly #endpoint: Endpoint;
  readonly #bytesMax: number;
  #members: Member[] = [];
  #bytes = 0;
  #madeAlone = 0;
  #aloneFirst = ALONE_FIRST;

  constructor(endpoint: Endpoint) {
    this.#endpoint = endpoint;
    this.#bytesMax = Math.min(GROUP_BYTES_MAX, endpoint.requestBytesMax / 4);
  }

  /**
   * Executes a write step. If the step is `free`, it may be delayed until the next microtask and batched with others.
   * Never rejects.
   */
  perform({ path, act, czxid, free }: WriteStep): Promise<Outcome> {
    if (!free || act.kind !== 'create' || act.want.kind !== 'persistent')
      return perform(this.#endpoint, path, act, czxid);
    if (this.#madeAlone < this.#aloneFirst) return this.#alone(path, act);
    const bytes = requestBytes(path, act);
    if (bytes > this.#bytesMax / NODES_PER_PLACE) return this.#alone(path, act);
    if (this.#members.length === GROUP_NODES_MAX || this.#bytes + bytes > this.#bytesMax) void this.#send();
    if (this.#members.length === 0) void Promise.resolve().then(() => this.#send());
    this.#bytes += bytes;
    const startMs = this.#members.length % NODES_PER_PLACE === 0 ? this.#endpoint.pace.started() : null;
    return new Promise((resolve) => this.#members.push({ path, act, startMs, resolve }));
  }

  async #alone(path: string, act: Act): Promise<Outcome> {
    const outcome = await perform(this.#endpoint, path, act, null);
    this.#madeAlone = outcome.kind === 'done' ? this.#madeAlone + 1 : 0;
    return outcome;
  }

  async #send(): Promise<void> {
    const members = this.#members;
    this.#members = [];
    this.#bytes = 0;
    const outcome = members.length > 1 ? await this.#together(members) : null;
    const { pace } = this.#endpoint;
    const kind = outcome?.kind === 'done' ? 'write' : null;
    for (const { startMs } of members) if (startMs !== null) pace.ended(kind, startMs);
    for (const { path, act, resolve } of members) {
      while (outcome === null && !pace.hasRoom) await pace.room();
      resolve(outcome ?? this.#alone(path, act));
    }
  }

  /** @returns The outcome of all creates, or null if the multi failed and each create must be retried separately. */
  async #together(members: readonly Member[]): Promise<Outcome | null> {
    try {
      const ops = members.map(({ path, act }) => Op.create(path, act.want.data, { acl: act.acl }));
      const { reply } = await this.#endpoint.now('bulk', (client) => client.multi(ops));
      // A multi returns no stats, but its zxid is the czxid of every znode that it creates.
      return createdAs(buildCreatedStat(reply.zxid));
    } catch (error) {
      if (this.#madeAlone >= this.#aloneFirst) this.#aloneFirst *= 2;
      this.#madeAlone = 0;
      return isPassing(error) ? outcomeOf(error) : null;
    }
  }
}
