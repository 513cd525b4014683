/**
 * Replaces the local history with a snapshot from the leader (Learner.syncWithLeader, SNAP). After a crash at any
 * point, the directory holds either the old history or the new one, never a mix. To achieve that, the snapshot is first
 * written under a staging name, and the next startup completes the installation.
 */

import { serializeSnapshotFile } from './snapshot-writer.ts';
import { formatSnapshotFileName } from './file-names.ts';
import { removeHistoryAfter } from './truncate-log.ts';
import type { SnapshotSource } from '../txn/snapshot-content.ts';
import type { DataDirStorage } from './storage.ts';

const STAGED_SNAPSHOT_PATTERN = /^received-(snapshot\.([0-9a-f]{1,16}))$/;

/** Writes the snapshot, removes any newer history, and releases the source. */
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
    await removeHistoryAfter(snapshots, logs, BigInt(`0x${hex}`));
    await snapshots.writeAtomically(name, snapshots.stream(stagedName));
    await snapshots.remove(stagedName);
  }
}
