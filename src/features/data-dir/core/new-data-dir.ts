/**
 * Converts a tree into a data directory from which a server can start. The directory has a single snapshot, which is
 * not fuzzy.
 */

import { encodeUtf8 } from '../../../core/base/utf8.ts';
import { formatSnapshotFileName } from '../../../server/log/file-names.ts';
import { serializeSnapshotFile } from '../../../server/log/snapshot-writer.ts';
import type { ByteChunks } from '../../../server/log/stream-codec.ts';
import { getZxidEpoch } from '../../../core/model/zxid.ts';
import type { DataDir } from './data-dir.ts';
import { throwIfPartialTree } from './point-in-time.ts';
import type { ReplayedTree } from './replayed-tree.ts';
import type { DataDirContentByPath } from './ports.ts';

/**
 * Returns the files of a new data directory whose snapshot contains the tree in `replayed`. The caller must not use
 * `replayed` afterwards.
 *
 * @throws UsageError NoSuchMoment if the tree is incomplete.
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

/** Like `createDataDirFiles`, but adds the files of an ensemble member: `myid` and consistent epoch files. */
export async function createRepairedDataDirFiles(dir: DataDir, replayed: ReplayedTree): Promise<DataDirContentByPath> {
  const files = createDataDirFiles(replayed);
  const [myid, current, accepted] = await Promise.all(
    ['myid', 'currentEpoch', 'acceptedEpoch'].map(async (name) => (await dir.readSmallFile(name))?.trim()),
  );
  if (myid != null) files.set('myid', [encodeUtf8(`${myid}\n`)]);
  if (current == null && accepted == null) return files;
  // Set currentEpoch to the epoch of the rebuilt tree. With a higher value, this server would win elections against
  // members that have newer data.
  const epoch = getZxidEpoch(replayed.zxid);
  files.set('version-2/currentEpoch', [encodeUtf8(String(epoch))]);
  files.set('version-2/acceptedEpoch', [
    encodeUtf8(String(Math.max(epoch, Number(current) || 0, Number(accepted) || 0))),
  ]);
  return files;
}
