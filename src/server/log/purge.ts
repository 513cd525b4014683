/**
 * Removes old snapshots and the logs that no retained snapshot needs (Apache's PurgeTxnLog). The latest state must
 * remain recoverable from every retained snapshot.
 */

import { UsageError } from '../../core/model/errors.ts';
import type { DataDirStorage } from './storage.ts';
import {
  getCompressionExtension,
  selectLogsWithTxnsAfterZxid,
  selectTxnLogFiles,
  selectSnapshotFiles,
  type LogOrSnapshotFile,
} from './file-names.ts';
import { hasSnapshotEndMarker, MIN_SNAPSHOT_BYTES } from './snapshot-format.ts';

/** The minimum value of autopurge.snapRetainCount. */
export const MIN_SNAP_RETAIN_COUNT = 3;

/**
 * Removes old snapshots and logs. It keeps the newest `retainCount` complete snapshots, every file newer than the
 * oldest kept snapshot, and the log that covers that snapshot's zxid.
 *
 * @param logs The log storage, if it differs from the snapshot storage.
 * @returns The names of the removed files.
 * @throws UsageError if `retainCount` is less than 3.
 */
export async function purgeOldDataFiles(
  storage: DataDirStorage,
  retainCount: number,
  logs: DataDirStorage = storage,
): Promise<readonly string[]> {
  if (!Number.isInteger(retainCount) || retainCount < MIN_SNAP_RETAIN_COUNT) {
    throw new UsageError(
      'BadRetainCount',
      `the number of snapshots to retain must be at least ${MIN_SNAP_RETAIN_COUNT}, but is ${retainCount}`,
    );
  }
  const snapshots = selectSnapshotFiles(await storage.list());
  const oldestRetained = await findOldestRetained(storage, snapshots, retainCount);
  if (oldestRetained === null) return [];
  const allLogs = selectTxnLogFiles(await logs.list());
  const needed = new Set(selectLogsWithTxnsAfterZxid(allLogs, oldestRetained.zxid).map(({ name }) => name));
  const removed: string[] = [];
  for (const { name } of snapshots.filter(({ zxid }) => zxid < oldestRetained.zxid)) {
    await storage.remove(name);
    removed.push(name);
  }
  for (const { name, zxid } of allLogs) {
    if (zxid >= oldestRetained.zxid || needed.has(name)) continue;
    await logs.remove(name);
    removed.push(name);
  }
  return removed;
}

async function findOldestRetained(
  storage: DataDirStorage,
  snapshots: readonly LogOrSnapshotFile[],
  retainCount: number,
): Promise<LogOrSnapshotFile | null> {
  let oldest: LogOrSnapshotFile | null = null;
  let completeCount = 0;
  for (let i = snapshots.length - 1; i >= 0 && completeCount < retainCount; i--) {
    const snapshot = snapshots[i] as LogOrSnapshotFile;
    if (!(await isCompleteSnapshot(storage, snapshot.name))) continue;
    oldest = snapshot;
    completeCount++;
  }
  return oldest;
}

async function isCompleteSnapshot(storage: DataDirStorage, name: string): Promise<boolean> {
  if (getCompressionExtension(name) !== null) return (await storage.size(name)) >= MIN_SNAPSHOT_BYTES;
  return hasSnapshotEndMarker(await storage.readTail(name, MIN_SNAPSHOT_BYTES));
}
