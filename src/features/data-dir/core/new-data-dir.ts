/**
 * Converts a tree into a data directory from which a server can start. The directory has a single snapshot, which is
 * not fuzzy.
 */

import { EMPTY_BYTES } from '#core/base/bytes.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { formatSnapshotFileName } from '#server/log/file-names.ts';
import { serializeSnapshotFile } from '#server/log/snapshot-writer.ts';
import type { ByteChunks } from '#server/log/stream-codec.ts';
import { UsageError } from '#core/model/errors.ts';
import { dataDirErrors } from '../contract/errors.ts';
import { CONFIG_NODE_PATH } from '#core/model/znode-path.ts';
import { getZxidEpoch, makeZxid } from '#core/model/zxid.ts';
import type { DataDir } from './data-dir.ts';
import { throwIfPartialTree } from './point-in-time.ts';
import type { ReplayedTree } from './replayed-tree.ts';
import type { DataDirContentByPath } from './ports.ts';

/**
 * Empties `/zookeeper/config`. An ensemble fills it again from its own configuration. A standalone server does not, and
 * Curator would follow the old addresses to the original servers.
 */
export function resetConfigZnode({ tree, snapshotHasConfig }: ReplayedTree): void {
  const context = { zxid: 0n, timeMs: 0n, changes: null };
  if (snapshotHasConfig) tree.state.setData(CONFIG_NODE_PATH, EMPTY_BYTES, 0, context);
  else tree.state.delete(CONFIG_NODE_PATH, context);
}

/**
 * Returns the files of a new data directory whose snapshot contains the tree in `replayed`. The caller must not use
 * `replayed` afterwards.
 *
 * @throws UsageError BadPointInTime if the tree is incomplete.
 */
export function createDataDirFiles(replayed: ReplayedTree): Map<string, ByteChunks> {
  throwIfPartialTree(replayed);
  // A fuzzy snapshot can contain znodes with zxids above the last replayed transaction. Raise `lastZxid`, so that a
  // server started from these files does not assign those zxids again.
  if (replayed.horizon > replayed.zxid) replayed.tree.lastZxid = replayed.horizon;
  const source = replayed.database.snapshot();
  // Omit the digest if the original files had none, because the server may have digests disabled. Such a ZooKeeper 3.9
  // server would misread the digest as the last zxid, and reject the snapshot.
  const chunks = serializeSnapshotFile(replayed.hasDigests ? source : { ...source, digest: () => null });
  return new Map([[`version-2/${formatSnapshotFileName(replayed.zxid)}`, chunks]]);
}

/**
 * Like `createDataDirFiles`, but the server starts at a higher epoch.
 *
 * A server refuses a client that has seen a higher zxid than its own, and it takes its zxid from the snapshot's name.
 * The snapshot is therefore named after the first zxid of the new epoch. Epoch files alone would not be enough: a
 * standalone server ignores them, and a follower keeps its old zxid until the first write.
 *
 * @param highestEpoch The highest epoch that the original servers are known to have reached.
 * @throws UsageError BadOptions if `epoch` is not above `highestEpoch`, or BadPointInTime if the tree is incomplete.
 */
export function createDataDirFilesAtEpoch(
  replayed: ReplayedTree,
  epoch: number,
  highestEpoch: number,
): Map<string, ByteChunks> {
  throwIfEpochTooLow(epoch, Math.max(highestEpoch, getZxidEpoch(replayed.zxid), getZxidEpoch(replayed.horizon)));
  replayed.tree.lastZxid = makeZxid(epoch, 0);
  return createDataDirFiles(replayed)
    .set('version-2/currentEpoch', [encodeUtf8(String(epoch))])
    .set('version-2/acceptedEpoch', [encodeUtf8(String(epoch))]);
}

/** @throws UsageError BadOptions if a server that starts at `epoch` could assign a zxid for the second time. */
export function throwIfEpochTooLow(epoch: number, highest: number): void {
  if (epoch <= highest) throw new UsageError('BadOptions', dataDirErrors.epochTooLow({ epoch, highest }));
}

/**
 * Like `createDataDirFiles`, but adds the files of an ensemble member: `myid` and consistent epoch files.
 *
 * @param raisedEpoch The epoch at which the copy starts. By default, it keeps the epoch of the tree.
 */
export async function createRepairedDataDirFiles(
  dir: DataDir,
  replayed: ReplayedTree,
  raisedEpoch?: number,
): Promise<DataDirContentByPath> {
  const [myid, current, accepted] = await Promise.all(
    ['myid', 'currentEpoch', 'acceptedEpoch'].map(async (name) => (await dir.readSmallFile(name))?.trim()),
  );
  const recordedEpoch = Math.max(Number(current) || 0, Number(accepted) || 0);
  const fileEpochs = [dir.snapshots.at(-1), dir.logs.at(-1)].map((file) => getZxidEpoch(file?.zxid ?? 0n));
  const files =
    raisedEpoch === undefined
      ? createDataDirFiles(replayed)
      : createDataDirFilesAtEpoch(replayed, raisedEpoch, Math.max(recordedEpoch, ...fileEpochs));
  if (myid != null) files.set('myid', [encodeUtf8(`${myid}\n`)]);
  if (raisedEpoch !== undefined || (current == null && accepted == null)) return files;
  // Set currentEpoch to the epoch of the rebuilt tree. With a higher value, this server would win elections against
  // members that have newer data.
  const epoch = getZxidEpoch(replayed.zxid);
  files.set('version-2/currentEpoch', [encodeUtf8(String(epoch))]);
  files.set('version-2/acceptedEpoch', [encodeUtf8(String(Math.max(epoch, recordedEpoch)))]);
  return files;
}
