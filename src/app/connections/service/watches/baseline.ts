/** Reads the values below a new recursive watch, so that the first change of each znode has an old value. */

import type { ZooKeeper } from '#core/client/api.ts';
import { isNoAuthError } from '#core/client/znode-existence.ts';
import { isKeeperError, ZooError } from '#core/model/errors.ts';
import { isWideParent } from '#core/model/read-cost.ts';
import type { Stat } from '#core/model/stat.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { MAX_BASELINE_ZNODES, type WatchBaseline } from '#app/watches/contract/watches.ts';
import type { WatchEventValues } from './event-values.ts';
import { listWatchedChildren } from './watch-reads.ts';

export const MAX_BASELINE_BYTES = 4 * 1024 * 1024;
/** A scan queues this many reads at a time, so that it can stop, and does not delay an emulated watch for long. */
export const SCAN_BATCH_ZNODES = 128;

export interface BaselineScan {
  readonly client: ZooKeeper;
  readonly values: WatchEventValues;
  readonly isActive: () => boolean;
  readonly onProgress: (baseline: WatchBaseline) => void;
}

/** Returns the part of a baseline that names its unreadable znodes. */
export function summarizeUnreadable(paths: ReadonlySet<string>): Pick<WatchBaseline, 'unreadable'> {
  const [firstPath] = paths;
  return firstPath === undefined ? {} : { unreadable: { count: paths.size, firstPath } };
}

/** Reads the descendants of a znode breadth first, up to the limits. The znode itself has already been read. */
export async function readSubtreeBaseline(scan: BaselineScan, root: string, rootStat: Stat): Promise<void> {
  const { client, values } = scan;
  const queue: string[] = [];
  const unreadable = new Set<string>();
  const totals = { found: 1, znodes: 1, bytes: rootStat.dataLength, isComplete: true };
  const takeBytes = (bytes: number): boolean => (totals.bytes += bytes) <= MAX_BASELINE_BYTES;

  async function read<T>(path: string, request: () => Promise<T>): Promise<T | null> {
    try {
      return await values.reads.run('scan', request);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      if (isNoAuthError(error)) unreadable.add(path);
      else if (!isKeeperError(error, 'NoNode')) totals.isComplete = false;
      return null;
    }
  }

  async function queueChildren(path: string, stat: Stat): Promise<void> {
    if (stat.numChildren === 0) return;
    if (isWideParent(stat.numChildren) || totals.found >= MAX_BASELINE_ZNODES) {
      totals.isComplete = false;
      return;
    }
    // The children count before they are listed, or every znode of a batch could request a long list.
    const reserved = Math.min(stat.numChildren, MAX_BASELINE_ZNODES - totals.found);
    totals.found += reserved;
    const onListed = (children: readonly string[]): void => {
      const room = MAX_BASELINE_ZNODES - totals.found + reserved;
      const accepted = children.slice(0, room).map((name) => joinPath(path, name));
      if (accepted.length < children.length) totals.isComplete = false;
      totals.found += accepted.length - reserved;
      values.known.onChildren(path, accepted, children.length);
      queue.push(...accepted);
    };
    await read(path, () => listWatchedChildren(client, values.reads, path, { stat }, onListed));
  }

  async function visit(path: string): Promise<void> {
    const stat = await read(path, () => values.readBaseline(client, path, takeBytes));
    if (stat === null) return;
    totals.znodes++;
    await queueChildren(path, stat);
  }

  await queueChildren(root, rootStat);
  while (queue.length > 0 && scan.isActive()) {
    await Promise.all(queue.splice(0, SCAN_BATCH_ZNODES).map(visit));
    scan.onProgress({ znodes: totals.znodes, state: 'reading', ...summarizeUnreadable(unreadable) });
  }
  scan.onProgress({
    znodes: totals.znodes,
    state: totals.isComplete && totals.bytes <= MAX_BASELINE_BYTES && queue.length === 0 ? 'complete' : 'incomplete',
    ...summarizeUnreadable(unreadable),
  });
}
