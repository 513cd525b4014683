/**
 * Wraps a member's log storage so that a new epoch is recorded on disk before the first log file of that epoch is
 * created.
 */

import { getZxidEpoch } from '../../core/model/zxid.ts';
import { selectTxnLogFiles } from '../log/file-names.ts';
import type { DataDirStorage } from '../log/storage.ts';

/**
 * Wraps log storage so that a log file's epoch is recorded on disk before the file is created.
 *
 * @param announce Records the epoch. See `EpochFiles.announce`.
 */
export function wrapStorageToRecordEpochFirst(
  storage: DataDirStorage,
  announce: (epoch: number) => Promise<void>,
): DataDirStorage {
  return {
    list: () => storage.list(),
    read: (name) => storage.read(name),
    readTail: (name, bytes) => storage.readTail(name, bytes),
    stream: (name, from) => storage.stream(name, from),
    writeAtomically: (name, parts) => storage.writeAtomically(name, parts),
    truncate: (name, bytes, rewriteFrom) => storage.truncate(name, bytes, rewriteFrom),
    remove: (name) => storage.remove(name),
    size: (name) => storage.size(name),
    async create(name, initialBytes) {
      const [log] = selectTxnLogFiles([name]);
      if (log !== undefined) await announce(getZxidEpoch(log.zxid));
      return storage.create(name, initialBytes);
    },
  };
}
