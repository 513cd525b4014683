/**
 * Maintains the usage of subtrees that have a quota. As in Apache's server, each server does this locally while it
 * applies transactions, and changes only the data of the stats znodes (DataTree.updateQuotaStat, updateQuotaForPath,
 * setupQuota).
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

  /** Returns the path itself or its closest ancestor that has a quota. */
  above(path: string): string | undefined {
    return this.#paths.above(path);
  }

  /** @param bytes The data size of the new znode. */
  created(path: string, bytes: number): void {
    const limited = limitedPath(path);
    if (limited !== null) this.#paths.add(limited);
    const counted = countedPath(path);
    if (counted !== null) this.#recount(counted);
    this.moved(path, bytes, 1);
  }

  /** @param bytes The data size of the deleted znode. */
  deleted(path: string, bytes: number): void {
    const limited = limitedPath(path);
    if (limited !== null) this.#paths.delete(limited);
    this.moved(path, -bytes, -1);
  }

  /** Adds to the byte and znode counts of the quota that covers the path. Negative values subtract. */
  moved(path: string, bytes: number, count: number): void {
    const above = this.#paths.above(path);
    if (above === undefined) return;
    const { store } = this.#nodes;
    const stats = this.#nodes.find(statsPath(above));
    if (stats !== NONE) store.setData(stats, movedQuota(store.dataView(stats), bytes, count));
  }

  /** Finds all limits znodes and recounts their usage. Call it after loading a snapshot. */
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
