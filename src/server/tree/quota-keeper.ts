/**
 * Keeps the counts of quota'd subtrees, as every Apache server does on its own while it applies transactions: the
 * stats nodes' data changes, and nothing else (DataTree.updateQuotaStat, updateQuotaForPath, setupQuota).
 */

import { NONE, type NodeId, type NodeRecords } from './node-records.ts';
import { countedPath, limitedPath, movedQuota, QUOTA_ROOT, quotaStats, statsPath } from '../../core/model/quota-nodes.ts';
import { QuotaPaths } from './quota-paths.ts';

export interface QuotaNodes {
  readonly store: NodeRecords;
  find(path: string): NodeId;
  pathOf(id: NodeId): string;
}

export class QuotaKeeper {
  readonly #nodes: QuotaNodes;
  readonly #paths = new QuotaPaths();

  constructor(nodes: QuotaNodes) {
    this.#nodes = nodes;
  }

  /** The deepest path at or above this one that has a quota. */
  above(path: string): string | undefined {
    return this.#paths.above(path);
  }

  /** @param bytes the new node's data */
  created(path: string, bytes: number): void {
    const limited = limitedPath(path);
    if (limited !== null) this.#paths.add(limited);
    const counted = countedPath(path);
    if (counted !== null) this.#recount(counted);
    this.moved(path, bytes, 1);
  }

  /** @param bytes the node's data */
  deleted(path: string, bytes: number): void {
    const limited = limitedPath(path);
    if (limited !== null) this.#paths.delete(limited);
    this.moved(path, -bytes, -1);
  }

  /** Bytes and nodes that came (or went, negative) at a path. */
  moved(path: string, bytes: number, count: number): void {
    const above = this.#paths.above(path);
    if (above === undefined) return;
    const { store } = this.#nodes;
    const stats = this.#nodes.find(statsPath(above));
    if (stats !== NONE) store.setData(stats, movedQuota(store.dataView(stats), bytes, count));
  }

  /** Finds every limits node and counts anew, after a snapshot was loaded. */
  findAll(): void {
    this.#paths.clear();
    const { store } = this.#nodes;
    const top = this.#nodes.find(QUOTA_ROOT);
    // Clients control the depth, so recursion could overflow the stack at every start (compare CVE-2026-115448).
    for (let id = top; id !== NONE; id = store.nextBelow(id, top)) {
      const limited = store.firstChild(id) === NONE ? limitedPath(this.#nodes.pathOf(id)) : null;
      if (limited === null) continue;
      this.#recount(limited);
      this.#paths.add(limited);
    }
  }

  clear(): void {
    this.#paths.clear();
  }

  #recount(path: string): void {
    const { store } = this.#nodes;
    const stats = this.#nodes.find(statsPath(path));
    if (stats === NONE) return;
    const top = this.#nodes.find(path);
    let count = 0;
    let bytes = 0;
    for (let id = top; id !== NONE; id = store.nextBelow(id, top)) {
      count++;
      bytes += Math.max(store.dataLength(id), 0);
    }
    store.setData(stats, quotaStats(bytes, count));
  }
}
