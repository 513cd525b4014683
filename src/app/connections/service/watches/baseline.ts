/** Reads the values below a new recursive watch, so that the first change of each znode has an old value. */

import type { ZooKeeper } from '#core/client/api.ts';
import { MAX_UNSIZED_READS } from '#core/client/request-scheduler.ts';
import { isKeeperError, ZooError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { MAX_BASELINE_ZNODES, type WatchBaseline } from '#app/watches/contract/watches.ts';
import type { WatchEventValues } from './event-values.ts';

export const MAX_BASELINE_BYTES = 4 * 1024 * 1024;
/** The children of a wider znode are not listed, because the reply could be many megabytes. */
export const MAX_LISTED_CHILDREN = 10_000;
const FIRST_BATCH_ZNODES = 8;

/** Counts the bytes of a scan. Its batches grow while the values are small, so that it exceeds its limit only a little. */
export class ScanByteBudget {
  #remainingBytes: number;
  #batchZnodes = FIRST_BATCH_ZNODES / 2;
  #largestInBatch = 0;

  constructor(maxBytes: number) {
    this.#remainingBytes = maxBytes;
  }

  get isSpent(): boolean {
    return this.#remainingBytes <= 0;
  }

  spend(bytes: number): void {
    this.#remainingBytes -= bytes;
    this.#largestInBatch = Math.max(this.#largestInBatch, bytes);
  }

  /** Removes the next batch from the queue. */
  takeBatch(queue: string[]): string[] {
    const fitting = Math.ceil(this.#remainingBytes / this.#largestInBatch);
    this.#largestInBatch = 0;
    const batch = queue.splice(0, Math.min(fitting, 2 * this.#batchZnodes, MAX_UNSIZED_READS));
    this.#batchZnodes = Math.max(this.#batchZnodes, batch.length);
    return batch;
  }
}

export interface BaselineScan {
  readonly client: ZooKeeper;
  readonly values: WatchEventValues;
  readonly isActive: () => boolean;
  readonly onProgress: (baseline: WatchBaseline) => void;
}

/** Reads the descendants of a znode breadth first, up to the limits. The znode itself has already been read. */
export async function readSubtreeBaseline(scan: BaselineScan, root: string, rootStat: Stat): Promise<void> {
  const { client, values } = scan;
  const queue: string[] = [];
  const totals = { found: 1, znodes: 1, isComplete: true };
  const budget = new ScanByteBudget(MAX_BASELINE_BYTES);
  budget.spend(rootStat.dataLength);

  async function read<T>(request: () => Promise<T>): Promise<T | null> {
    try {
      return await values.reads.run('scan', request);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      if (!isKeeperError(error, 'NoNode')) totals.isComplete = false;
      return null;
    }
  }

  async function queueChildren(path: string, { numChildren }: Stat): Promise<void> {
    if (numChildren === 0) return;
    if (numChildren > MAX_LISTED_CHILDREN || totals.found >= MAX_BASELINE_ZNODES) {
      totals.isComplete = false;
      return;
    }
    await read(async () => {
      const { children, stat } = await client.bulk.getChildren(path);
      const accepted = children.slice(0, MAX_BASELINE_ZNODES - totals.found).map((name) => joinPath(path, name));
      if (accepted.length < children.length) totals.isComplete = false;
      totals.found += accepted.length;
      values.known.onChildren(path, accepted, stat);
      queue.push(...accepted);
    });
  }

  async function visit(path: string): Promise<void> {
    const stat = await read(() => values.readBaseline(client, path));
    if (stat === null) return;
    totals.znodes++;
    budget.spend(stat.dataLength);
    await queueChildren(path, stat);
  }

  await queueChildren(root, rootStat);
  while (queue.length > 0 && !budget.isSpent && scan.isActive()) {
    await Promise.all(budget.takeBatch(queue).map(visit));
    scan.onProgress({ znodes: totals.znodes, state: 'reading' });
  }
  scan.onProgress({
    znodes: totals.znodes,
    state: totals.isComplete && queue.length === 0 ? 'complete' : 'incomplete',
  });
}
