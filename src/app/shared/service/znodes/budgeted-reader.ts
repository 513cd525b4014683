/**
 * Reads znodes within a request budget, and records the paths that were unreadable. Every request is counted against
 * the budget.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ServerTraits } from '#core/model/capabilities.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { mapReads, type ReadTaskScheduler } from '#core/client/map-reads.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { RawChildNameList } from '#core/transfer/walk/name-list.ts';
import type { ZnodeTreeSource } from './node-source.ts';
import { getStatWithAclFallback } from '#core/client/znode-existence.ts';

/** If a znode has more children than this, only their number is reported. */
export const MAX_LISTED_CHILDREN = 20_000;
const MAX_UNREADABLE_PATHS = 100;
const ESTIMATED_NAME_BYTES = 64;

const estimateListBytes = (count: number | undefined): number | undefined => count && count * ESTIMATED_NAME_BYTES;

/** The basic reads on a connection or file. Each method sends one request. */
export interface NodeReadOperations {
  /** True for an export that has no ephemeral znodes. */
  readonly lacksEphemerals?: boolean;
  /**
   * Returns how the server behaves, such as what its `cversion` counts. That is known only after the first request.
   * This field is undefined for a file.
   */
  readonly getTraits?: () => ServerTraits;
  /** The scheduler for which the reads wait. It is undefined for a file. */
  readonly scheduler?: ReadTaskScheduler | undefined;
  stat(path: string): Promise<Stat | null>;
  /** @param count The expected number of children. */
  names(path: string, count?: number): Promise<RawChildNameList>;
  /** @param bytes The expected size of the value. More reads of a known size run concurrently. */
  read(path: string, bytes?: number): Promise<{ readonly stat: Stat; readonly data: Uint8Array | null }>;
}

export const createNodeSourceReadOperations = (source: ZnodeTreeSource, signal: CancelSignal): NodeReadOperations => ({
  lacksEphemerals: source.lacksEphemerals === true,
  scheduler: source.scheduler,
  stat: async (path) => (await source.stat(path, signal))?.stat ?? null,
  async names(path) {
    const listed = await source.children(path, { wideAbove: null }, signal);
    return listed.kind === 'listed'
      ? new RawChildNameList(listed.names, listed.count)
      : new RawChildNameList(new Uint8Array(4), 0);
  },
  read: (path) => source.read(path, signal),
});

export const createEndpointReadOperations = (endpoint: TransferEnsembleConnection): NodeReadOperations => ({
  getTraits: () => endpoint.capabilities,
  // The endpoint has another scheduler after each new session.
  scheduler: { map: (items, signal, task) => endpoint.scheduler.map(items, signal, task) },
  stat: async (path) => (await endpoint.read((client) => getStatWithAclFallback(client, path))).stat,
  async names(path, expectedCount) {
    const replyBytes = estimateListBytes(expectedCount);
    const { names, count } = await endpoint.read((client) => client.getChildrenRaw(path, { replyBytes }));
    return new RawChildNameList(names, count);
  },
  read: (path, replyBytes) => endpoint.read((client) => client.getData(path, { replyBytes })),
});

export interface NodeChildListing {
  readonly stat: Stat;
  /** The child names, or null if there are too many to list. */
  readonly names: readonly string[] | null;
}

export class BudgetedNodeReader {
  readonly nodes: NodeReadOperations;
  readonly #maxRequests: number;
  readonly #onRequest: (() => void) | undefined;
  readonly unreadable: string[] = [];
  unreadableTotal = 0;
  requests = 0;

  constructor(nodes: NodeReadOperations, maxRequests: number, onRequest?: () => void) {
    this.#onRequest = onRequest;
    this.nodes = nodes;
    this.#maxRequests = maxRequests;
  }

  /** Whether the request budget is used up. */
  get isBudgetSpent(): boolean {
    return this.requests >= this.#maxRequests;
  }

  get remaining(): number {
    return Math.max(0, this.#maxRequests - this.requests);
  }

  /**
   * Returns how many children were ever created under a znode, or null if this server's `cversion` does not reveal it.
   */
  countCreatedChildren({ cversion, numChildren }: Stat): number | null {
    // ZooKeeper reports `cversion` as 2 * (children ever created) - numChildren (DataNode.copyStat).
    return this.nodes.getTraits?.().cversionCountsChildren === false ? null : (cversion + numChildren) >>> 1;
  }

  /**
   * Creates a reader with its own budget and its own list of unreadable znodes. Its requests also count against this
   * reader's budget.
   */
  fork(maxRequests: number): BudgetedNodeReader {
    return new BudgetedNodeReader(this.nodes, maxRequests, () => this.countRequest());
  }

  /**
   * Counts one request against the budget. A caller that bypasses this reader and uses `nodes` directly must call this
   * method for each request.
   */
  countRequest(): void {
    this.requests++;
    this.#onRequest?.();
  }

  /**
   * Runs tasks concurrently. If the budget runs out, the first tasks are complete.
   *
   * @param requestsPerItem The number of requests that a task usually sends.
   */
  map<T, R>(
    items: readonly T[],
    signal: CancelSignal | undefined,
    task: (item: T) => Promise<R>,
    requestsPerItem = 1,
  ): Promise<R[]> {
    const countAffordable = (): number => this.remaining / requestsPerItem;
    return mapReads(items, { scheduler: this.nodes.scheduler, signal, countAffordable }, task);
  }

  /**
   * Returns a znode's stat and child names, or null if it is missing or unreadable, or the budget is spent.
   *
   * @param listsEmpty Whether to list a znode without children too, so that a subscription sets a child watch on it.
   */
  async list(path: string, listsEmpty = false, maxChildren = MAX_LISTED_CHILDREN): Promise<NodeChildListing | null> {
    const stat = await this.#sendRequest(path, () => this.nodes.stat(path));
    if (stat === null) return null;
    if (stat.numChildren > maxChildren) return { stat, names: null };
    if (stat.numChildren === 0 && !listsEmpty) return { stat, names: [] };
    const list = await this.#sendRequest(path, () => this.nodes.names(path, stat.numChildren));
    return list && { stat, names: Array.from({ length: list.count }, (_, index) => list.at(index)) };
  }

  /** Returns a znode's stat and value, or null if it is missing or unreadable, or the budget is spent. */
  read(path: string): Promise<{ readonly stat: Stat; readonly data: Uint8Array | null } | null> {
    return this.#sendRequest(path, () => this.nodes.read(path));
  }

  async #sendRequest<T>(path: string, work: () => Promise<T>): Promise<T | null> {
    if (this.isBudgetSpent) return null;
    this.countRequest();
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof KeeperError)) throw error;
      if (error.code === 'NoAuth') this.recordUnreadable(path);
      return null;
    }
  }

  /** Records that the session has no permission to read `path`. */
  recordUnreadable(path: string): void {
    if (this.unreadable.includes(path)) return;
    this.unreadableTotal++;
    if (this.unreadable.length < MAX_UNREADABLE_PATHS) this.unreadable.push(path);
  }
}
