/**
 * Replaces the local snapshots and logs with a snapshot from the leader (Learner.syncWithLeader, SNAP). The new
 * snapshot is first written under a temporary name. If the server crashes after that, the next startup completes the
 * installation. So after a crash at any point, the server has either the old history or the new history, never a mix.
 */

import { serializeSnapshotFile } from './snapshot-writer.ts';
import { formatSnapshotFileName } from './file-names.ts';
import { removeTxnHistoryAfter } from './truncate-log.ts';
import type { SnapshotSource } from '../txn/snapshot-content.ts';
import type { DataDirStorage } from './storage.ts';

const STAGED_SNAPSHOT_PATTERN = /^received-(snapshot\.([0-9a-f]{1,16}))$/;

/**
 * Writes a received snapshot to disk, and removes all snapshots and logged transactions that are newer. Also releases
 * `source`.
 */
export async function installSnapshot(
  snapshots: DataDirStorage,
  logs: DataDirStorage,
  source: SnapshotSource,
): Promise<void> {
  const { zxid } = source;
  await snapshots.writeAtomically(`received-${formatSnapshotFileName(zxid)}`, serializeSnapshotFile(source));
  await finishSnapshotInstall(snapshots, logs);
}

/** Completes an interrupted snapshot installation. Call it before reading the data directory. */
export async function finishSnapshotInstall(snapshots: DataDirStorage, logs: DataDirStorage): Promise<void> {
  for (const stagedName of await snapshots.list()) {
    const [, name, hex] = STAGED_SNAPSHOT_PATTERN.exec(stagedName) ?? [];
    if (name === undefined || hex === undefined) continue;
    await removeTxnHistoryAfter(snapshots, logs, BigInt(`0x${hex}`));
    await snapshots.writeAtomically(name, snapshots.stream(stagedName));
    await snapshots.remove(stagedName);
  }
}
