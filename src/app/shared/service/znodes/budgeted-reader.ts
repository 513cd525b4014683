/**
 * Reads znodes within a request budget, and records the paths that were unreadable. The stat that gives the size of a
 * value is not counted against the budget.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { getErrorText } from '#core/base/keyed-message.ts';
import { ReadWithheldError } from '#core/client/read-policy.ts';
import { reportLimit, type IncompleteReason } from '#core/model/completeness.ts';
import { isAutomaticPurpose, MAX_AUTOMATIC_RESULT_BYTES, WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import type { ServerTraits } from '#core/model/capabilities.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { mapReads, type ReadTaskScheduler } from '#core/client/map-reads.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { RawChildNameList } from '#core/transfer/walk/name-list.ts';
import type { ZnodeTreeSource } from './node-source.ts';
import { getStatWithAclFallback } from '#core/client/znode-existence.ts';

const MAX_UNREADABLE_PATHS = 100;
/** An automatic scan looks for names and addresses, which a larger value does not hold. */
const MAX_SCANNED_VALUE_BYTES = 64_000;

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
  /** Whether the user did not ask for the reads, so that a scan skips and names what is large. */
  readonly isAutomatic?: boolean;
  /** Here and in `read`, `stat` gives the size of the reply. */
  names(path: string, stat: Stat): Promise<RawChildNameList>;
  read(path: string, stat: Stat): Promise<{ readonly stat: Stat; readonly data: Uint8Array | null }>;
}

export const createNodeSourceReadOperations = (source: ZnodeTreeSource, signal: CancelSignal): NodeReadOperations => ({
  lacksEphemerals: source.lacksEphemerals === true,
  scheduler: source.scheduler,
  isAutomatic: source.purpose !== undefined && isAutomaticPurpose(source.purpose),
  stat: async (path) => (await source.stat(path, signal))?.stat ?? null,
  async names(path, stat) {
    const listed = await source.children(path, { wideAbove: null, stat }, signal);
    return listed.kind === 'listed'
      ? new RawChildNameList(listed.names, listed.count)
      : new RawChildNameList(new Uint8Array(4), 0);
  },
  read: (path, stat) => source.read(path, signal, false, stat),
});

export const createEndpointReadOperations = (endpoint: TransferEnsembleConnection): NodeReadOperations => ({
  getTraits: () => endpoint.capabilities,
  // The endpoint has another scheduler after each new session.
  scheduler: { map: (items, signal, task) => endpoint.scheduler.map(items, signal, task) },
  stat: async (path) => (await endpoint.read((client) => getStatWithAclFallback(client, path))).stat,
  async names(path, stat) {
    const { names, count } = await endpoint.read((client) => client.bulk.getChildrenRaw(path, { stat }));
    return new RawChildNameList(names, count);
  },
  read: (path, stat) => endpoint.read((client) => client.bulk.getData(path, { stat })),
});

export interface NodeChildListing {
  readonly stat: Stat;
  /** The child names, or null if there are too many to list. */
  readonly names: readonly string[] | null;
}

export class BudgetedNodeReader {
  readonly nodes: NodeReadOperations;
  readonly #maxRequests: number;
  readonly #parent: BudgetedNodeReader | undefined;
  #spent = 0;
  /** The size of the names and values that this reader and its forks have read, and the lists not yet counted. */
  readonly #received: { bytes: number; readonly pendingLists: Set<Promise<unknown>> };
  readonly unreadable: string[] = [];
  /** What an automatic scan has left out because of its size. Forks share this list. */
  readonly skipped: IncompleteReason[];
  unreadableTotal = 0;
  requests = 0;

  constructor(nodes: NodeReadOperations, maxRequests: number, parent?: BudgetedNodeReader) {
    this.#parent = parent;
    this.#received = parent === undefined ? { bytes: 0, pendingLists: new Set() } : parent.#received;
    this.skipped = parent?.skipped ?? [];
    this.nodes = nodes;
    this.#maxRequests = maxRequests;
  }

  /** Whether the request budget is used up. */
  get isBudgetSpent(): boolean {
    return this.remaining === 0;
  }

  get remaining(): number {
    return Math.max(0, this.#maxRequests - this.#spent);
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
    return new BudgetedNodeReader(this.nodes, maxRequests, this);
  }

  /**
   * Counts one request against the budget. A caller that bypasses this reader and uses `nodes` directly must call this
   * method for each request.
   */
  countRequest(isBudgeted = true): void {
    this.requests++;
    if (isBudgeted) this.#spent++;
    this.#parent?.countRequest(isBudgeted);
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
  async list(path: string, listsEmpty = false, maxChildren = WIDE_PARENT_CHILDREN): Promise<NodeChildListing | null> {
    const stat = await this.#sendRequest(path, () => this.nodes.stat(path));
    if (stat === null) return null;
    if (stat.numChildren > maxChildren) return { stat, names: null };
    if (stat.numChildren === 0 && !listsEmpty) return { stat, names: [] };
    const names = await this.#sendRequest(path, () => {
      const pending = this.#readNames(path, stat);
      this.#received.pendingLists.add(pending);
      return pending.finally(() => this.#received.pendingLists.delete(pending));
    });
    return names && { stat, names };
  }

  async #readNames(path: string, stat: Stat): Promise<string[]> {
    const list = await this.nodes.names(path, stat);
    const names = Array.from({ length: list.count }, (_, index) => list.at(index));
    for (const name of names) this.#received.bytes += name.length;
    return names;
  }

  /** Returns a znode's stat and value, or null if it is missing or unreadable, or the budget is spent. */
  read(path: string): Promise<{ readonly stat: Stat; readonly data: Uint8Array | null } | null> {
    return this.#sendRequest(path, async () => {
      const stat = await this.nodes.stat(path);
      if (stat === null) return null;
      if (this.nodes.isAutomatic === true && stat.dataLength > MAX_SCANNED_VALUE_BYTES) {
        this.skipped.push(...reportLimit(true, 'bytes', MAX_SCANNED_VALUE_BYTES, path));
        return { stat, data: null };
      }
      this.countRequest(false);
      this.#received.bytes += stat.dataLength;
      return this.nodes.read(path, stat);
    });
  }

  async #sendRequest<T>(path: string, work: () => Promise<T>): Promise<T | null> {
    if (this.isBudgetSpent) return null;
    this.countRequest();
    try {
      return await work();
    } catch (error) {
      // The scan's own lists may have spent the budget. A refusal can arrive before their replies do.
      if (error instanceof ReadWithheldError) await Promise.allSettled(this.#received.pendingLists);
      // If the budget is only spent for now, the whole call fails, so that the view keeps its earlier result.
      if (
        this.nodes.isAutomatic === true &&
        error instanceof ReadWithheldError &&
        (error.rule !== 'budget' || this.#received.bytes + error.bytes > MAX_AUTOMATIC_RESULT_BYTES)
      ) {
        this.skipped.push({ kind: 'withheld', cause: getErrorText(error), path });
        return null;
      }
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
