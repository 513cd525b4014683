/**
 * Wraps a member's log storage so that a new epoch is recorded on disk before the first log file of that epoch is
 * created.
 */

import { epochOf } from '../../core/model/zxid.ts';
import { logsOf } from '../log/file-names.ts';
import type { Storage } from '../log/storage.ts';

/** @param announce Records the epoch on disk. See `EpochFiles.announce`. */
export function announcing(storage: Storage, announce: (epoch: number) => Promise<void>): Storage {
  return {
    list: () => storage.list(),
    read: (name) => storage.read(name),
    readTail: (name, bytes) => storage.readTail(name, bytes),
    stream: (name, from) => storage.stream(name, from),
    writeWhole: (name, parts) => storage.writeWhole(name, parts),
    truncate: (name, bytes, doubtful) => storage.truncate(name, bytes, doubtful),
    remove: (name) => storage.remove(name),
    size: (name) => storage.size(name),
    async create(name, first) {
      const [log] = logsOf([name]);
      if (log !== undefined) await announce(epochOf(log.zxid));
      return storage.create(name, first);
    },
  };
}
