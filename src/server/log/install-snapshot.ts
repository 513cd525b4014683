/**
 * Replaces the local history with a snapshot from the leader (Learner.syncWithLeader, SNAP). After a crash at any
 * point, the directory holds either the old history or the new one, never a mix. To achieve that, the snapshot is first
 * written under a staging name, and the next startup completes the installation.
 */

import { snapshotChunks } from './snapshot-writer.ts';
import { snapshotName } from './file-names.ts';
import { removeAfter } from './truncate-log.ts';
import type { SnapshotSource } from '../txn/snapshot-content.ts';
import type { Storage } from './storage.ts';

const ASIDE = /^received-(snapshot\.([0-9a-f]{1,16}))$/;

/** Writes the snapshot, removes any newer history, and releases the source. */
export async function installSnapshot(snapshots: Storage, logs: Storage, source: SnapshotSource): Promise<void> {
  const { zxid } = source;
  await snapshots.writeWhole(`received-${snapshotName(zxid)}`, snapshotChunks(source));
  await finishInstall(snapshots, logs);
}

/** Completes an interrupted snapshot installation. Call it before reading the data directory. */
export async function finishInstall(snapshots: Storage, logs: Storage): Promise<void> {
  for (const aside of await snapshots.list()) {
    const [, name, hex] = ASIDE.exec(aside) ?? [];
    if (name === undefined || hex === undefined) continue;
    await removeAfter(snapshots, logs, BigInt(`0x${hex}`));
    await snapshots.writeWhole(name, snapshots.stream(aside));
    await snapshots.remove(aside);
  }
}
