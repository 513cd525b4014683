/**
 * Tracks the znode count and data size of each subtree that has a quota. As in Apache's server, each server updates
 * these numbers locally while it applies transactions. An update changes only the data of the quota's `zookeeper_stats`
 * znode (DataTree.updateQuotaStat, updateQuotaForPath, setupQuota).
 */

import { NO_NODE_ID, type NodeRecordId, type NodeRecordStore } from './node-records.ts';
import {
  parseQuotaStatsPath,
  parseQuotaLimitsPath,
  adjustQuotaStats,
  QUOTA_ROOT,
  encodeQuotaStats,
  getQuotaStatsPath,
} from '../../core/model/quota-nodes.ts';
import { QuotaRootPaths } from './quota-paths.ts';

export interface ZnodeLookupForQuotas {
  readonly store: NodeRecordStore;
  find(path: string): NodeRecordId;
  pathOf(id: NodeRecordId): string;
}

export class QuotaTracker {
  readonly #nodes: ZnodeLookupForQuotas;
  readonly #paths = new QuotaRootPaths();

  constructor(nodes: ZnodeLookupForQuotas) {
    this.#nodes = nodes;
  }

  /** Returns the path itself or its closest ancestor that has a quota. */
  findQuotaRoot(path: string): string | undefined {
    return this.#paths.findQuotaRoot(path);
  }

  /**
   * Updates the quotas after a znode was created.
   *
   * @param bytes The data size of the new znode.
   */
  onCreated(path: string, bytes: number): void {
    const limited = parseQuotaLimitsPath(path);
    if (limited !== null) this.#paths.add(limited);
    const counted = parseQuotaStatsPath(path);
    if (counted !== null) this.#recount(counted);
    this.updateUsage(path, bytes, 1);
  }

  /**
   * Updates the quotas after a znode was deleted.
   *
   * @param bytes The data size of the deleted znode.
   */
  onDeleted(path: string, bytes: number): void {
    const limited = parseQuotaLimitsPath(path);
    if (limited !== null) this.#paths.delete(limited);
    this.updateUsage(path, -bytes, -1);
  }

  /** Adds to the byte and znode counts of the quota that covers the path. Negative values subtract. */
  updateUsage(path: string, bytes: number, count: number): void {
    const quotaRoot = this.#paths.findQuotaRoot(path);
    if (quotaRoot === undefined) return;
    const { store } = this.#nodes;
    const stats = this.#nodes.find(getQuotaStatsPath(quotaRoot));
    if (stats !== NO_NODE_ID) store.setData(stats, adjustQuotaStats(store.dataView(stats), bytes, count));
  }

  /**
   * Finds every quota by its `zookeeper_limits` znode, and recounts the quota's usage. Call this method after loading a
   * snapshot.
   */
  rebuild(): void {
    this.#paths.clear();
    const { store } = this.#nodes;
    const subtreeRoot = this.#nodes.find(QUOTA_ROOT);
    // Use a loop instead of recursion. Clients can create a very deep tree, and recursion could then overflow the stack
    // every time the server starts (compare CVE-2026-115448).
    for (let id = subtreeRoot; id !== NO_NODE_ID; id = store.nextInSubtree(id, subtreeRoot)) {
      const limited = store.firstChild(id) === NO_NODE_ID ? parseQuotaLimitsPath(this.#nodes.pathOf(id)) : null;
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
    const stats = this.#nodes.find(getQuotaStatsPath(path));
    if (stats === NO_NODE_ID) return;
    const subtreeRoot = this.#nodes.find(path);
    let count = 0;
    let bytes = 0;
    for (let id = subtreeRoot; id !== NO_NODE_ID; id = store.nextInSubtree(id, subtreeRoot)) {
      count++;
      bytes += Math.max(store.dataLength(id), 0);
    }
    store.setData(stats, encodeQuotaStats(bytes, count));
  }
}
