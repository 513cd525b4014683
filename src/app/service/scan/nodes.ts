/**
 * Reads nodes within a bound, and remembers what could not be read. In: a source, or a session of a search. Must hold:
 * what is asked is counted; a node wider than LISTED_MAX is counted and not listed.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ServerTraits } from '../../../core/model/capabilities.ts';
import { KeeperError } from '../../../core/model/errors.ts';
import type { Stat } from '../../../core/model/stat.ts';
import type { Endpoint } from '../../../core/transfer/endpoint.ts';
import { NameList } from '../../../core/transfer/walk/name-list.ts';
import type { Source } from '../sources/source.ts';
import { findStat } from '../../../core/client/presence.ts';

/** More children than this are counted and not listed. */
export const LISTED_MAX = 20_000;
const UNREADABLE_SHOWN = 100;

/** One request each. */
export interface Nodes {
  /** True for an export that has no ephemeral znodes. */
  readonly lacksEphemerals?: boolean;
  /** The server's traits, which are known after the first request. Absent for a file. */
  readonly getTraits?: () => ServerTraits;
  stat(path: string): Promise<Stat | null>;
  names(path: string, watch: boolean): Promise<NameList>;
  read(path: string): Promise<{ readonly stat: Stat; readonly data: Uint8Array | null }>;
}

export const nodesOfSource = (source: Source, signal: CancelSignal): Nodes => ({
  lacksEphemerals: source.lacksEphemerals === true,
  stat: async (path) => (await source.stat(path, signal))?.stat ?? null,
  async names(path, watch) {
    const listed = await source.children(path, { wideAbove: null, watch }, signal);
    return listed.kind === 'listed' ? new NameList(listed.names, listed.count) : new NameList(new Uint8Array(4), 0);
  },
  read: (path) => source.read(path, false, signal),
});

export const nodesOfEndpoint = (endpoint: Endpoint): Nodes => ({
  getTraits: () => endpoint.capabilities,
  stat: async (path) => (await endpoint.read('read', (client) => findStat(client, path))).stat,
  async names(path) {
    const { names, count } = await endpoint.read('bulk', (client) => client.getChildrenRaw(path));
    return new NameList(names, count);
  },
  read: (path) => endpoint.read('read', (client) => client.getData(path)),
});

export interface Listed {
  readonly stat: Stat;
  /** Null: there are more than LISTED_MAX. */
  readonly names: readonly string[] | null;
}

export class NodeReader {
  readonly nodes: Nodes;
  readonly #requestsMax: number;
  readonly #onRequest: (() => void) | undefined;
  readonly unreadable: string[] = [];
  unreadableTotal = 0;
  requests = 0;

  constructor(nodes: Nodes, requestsMax: number, onRequest?: () => void) {
    this.#onRequest = onRequest;
    this.nodes = nodes;
    this.#requestsMax = requestsMax;
  }

  /** Whether it may ask no more. */
  get isSpent(): boolean {
    return this.requests >= this.#requestsMax;
  }

  get remaining(): number {
    return Math.max(0, this.#requestsMax - this.requests);
  }

  /** How many children a znode has ever had, or null if the server's `cversion` does not show it. */
  countCreatedChildren({ cversion, numChildren }: Stat): number | null {
    // ZooKeeper counts creations, and reports twice that number minus the existing children (DataNode.copyStat).
    return this.nodes.getTraits?.().cversionCountsChildren === false ? null : (cversion + numChildren) >>> 1;
  }

  /** A reader with its own budget and its own list of unreadable znodes. Its requests count for this reader too. */
  fork(requestsMax: number): NodeReader {
    return new NodeReader(this.nodes, requestsMax, () => this.countRequest());
  }

  /** Counts a request. A caller that uses `nodes` directly calls this for each of its requests. */
  countRequest(): void {
    this.requests++;
    this.#onRequest?.();
  }

  /** Null where there is no such node, it may not be read, or the bound is reached. */
  async list(path: string, watch = false, listedMax = LISTED_MAX): Promise<Listed | null> {
    const stat = await this.#ask(path, () => this.nodes.stat(path));
    if (stat === null) return null;
    if (stat.numChildren > listedMax) return { stat, names: null };
    if (stat.numChildren === 0 && !watch) return { stat, names: [] };
    const list = await this.#ask(path, () => this.nodes.names(path, watch));
    return list && { stat, names: Array.from({ length: list.count }, (_, index) => list.at(index)) };
  }

  /** Null as in `list`. */
  read(path: string): Promise<{ readonly stat: Stat; readonly data: Uint8Array | null } | null> {
    return this.#ask(path, () => this.nodes.read(path));
  }

  async #ask<T>(path: string, work: () => Promise<T>): Promise<T | null> {
    if (this.isSpent) return null;
    this.countRequest();
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof KeeperError)) throw error;
      if (error.code === 'NoAuth') this.note(path);
      return null;
    }
  }

  /** It may not be read by this session. */
  note(path: string): void {
    if (this.unreadable.includes(path)) return;
    this.unreadableTotal++;
    if (this.unreadable.length < UNREADABLE_SHOWN) this.unreadable.push(path);
  }
}
