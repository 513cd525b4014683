/**
 * Small new nodes, several in one multi: a server spends more on a request than on the node that it makes. Must hold:
 * each node comes to what it would have come to alone, and a group takes places in the pace for all its work.
 */

import { Op } from '../../client/op.ts';
import { isPassing, type Endpoint } from '../endpoint.ts';
import type { WriteStep } from './plan.ts';
import { buildCreatedStat, createdAs, outcomeOf, perform, requestBytes, type Act, type Outcome } from './step.ts';

export const GROUP_NODES_MAX = 32;
const GROUP_BYTES_MAX = 16 * 1024;
/** In a group, so many nodes cost Apache's server no more than one does alone. With four, other clients wait longer. */
const NODES_PER_PLACE = 2;
/** So many are made alone first, one after the other with success; twice as many again after a group has failed. */
export const ALONE_FIRST = 1_000;

interface Member {
  readonly path: string;
  readonly act: Extract<Act, { kind: 'create' }>;
  /** Since when it holds a place in the pace; null: it shares another's. */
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

  /** As `perform`; a step that is `free` may go at the end of this turn, with others. Never rejects. */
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

  /** @returns what became of them all; null: none was made, and each is to get an answer of its own */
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
