/** The snapshots and logs of one server, in order. Nothing is read before it is asked for. */

import { decodeUtf8 } from '../base/text.ts';
import { SnapshotCodecs } from '../ensemble/log/compression.ts';
import { logsOf, snapshotsOf } from '../ensemble/log/file-names.ts';
import { follows } from '../ensemble/log/log-format.ts';
import { readSnapshot } from '../ensemble/log/snapshot-reader.ts';
import { StorageError } from '../ensemble/log/storage-error.ts';
import type { SnapshotNode, SnapshotTarget } from '../ensemble/txn/snapshot-content.ts';
import { counterOf } from '../model/zxid.ts';
import { throwIfCancelled } from '../tasks/cancel.ts';
import type { LogBlock } from './log/index-format.ts';
import { IndexedLog, readRange } from './log/indexed-log.ts';
import type { DataFile, DataFiles, ReadWatch } from './ports.ts';

export interface SnapshotFile {
  readonly file: DataFile;
  readonly zxid: bigint;
}

/** Above every zxid. */
export const ZXID_MAX = (1n << 63n) - 1n;
const NODES_BETWEEN_NEWS = 4_096;

export class DataDir {
  readonly files: DataFiles;
  /** Oldest first. */
  readonly snapshots: readonly SnapshotFile[];
  readonly logs: readonly IndexedLog[];

  constructor(files: DataFiles) {
    this.files = files;
    const byName = new Map(files.files.map((file) => [file.name, file]));
    const names = [...byName.keys()];
    this.snapshots = snapshotsOf(names).map(({ name, zxid }) => ({ file: byName.get(name) as DataFile, zxid }));
    this.logs = logsOf(names).map(({ name, zxid }) => new IndexedLog(byName.get(name) as DataFile, zxid));
  }

  /** The blocks that reach into a range of zxids. @throws as IndexedLog.index */
  async *blocks(
    firstZxid: bigint,
    lastZxid: bigint,
    back: boolean,
    { signal, onPart }: ReadWatch,
  ): AsyncGenerator<readonly [LogBlock, IndexedLog]> {
    const start = Math.max(
      0,
      this.logs.findLastIndex(({ zxid }) => zxid <= firstZxid),
    );
    const logs = this.logs.slice(start).filter(({ zxid }) => zxid <= lastZxid);
    for (const [done, log] of (back ? logs.reverse() : logs).entries()) {
      onPart?.(done / logs.length);
      const blocks = (await log.index(signal)).blocks.filter(
        (block) => block.lastZxid >= firstZxid && block.firstZxid <= lastZxid,
      );
      for (const block of back ? blocks.reverse() : blocks) {
        throwIfCancelled(signal);
        yield [block, log];
      }
    }
  }

  /** Whether nothing is missing between two transactions. Between epochs only a snapshot's name can show that something is. */
  adjoins(before: bigint, after: bigint): boolean {
    if (after <= before + 1n) return true;
    return (
      follows(before, after) &&
      !this.snapshots.some(({ zxid }) => zxid > before && zxid < after && counterOf(zxid) !== 0)
    );
  }

  /** Streams a snapshot into a target. @returns what is wrong with it; null when it is sound @throws UsageError FileFailed; CancelledError */
  async readSnapshot(
    { file, zxid }: SnapshotFile,
    target: Partial<SnapshotTarget>,
    { signal, onNodes }: ReadWatch,
  ): Promise<string | null> {
    let nodes = 0;
    const ignore = (): void => undefined;
    const addNode = (node: SnapshotNode): void => {
      target.addNode?.(node);
      if (++nodes % NODES_BETWEEN_NEWS !== 0) return;
      throwIfCancelled(signal);
      onNodes?.(nodes);
    };
    try {
      const chunks = new SnapshotCodecs(this.files.gzip).unpack(file.name, file.chunks());
      await readSnapshot(file.name, zxid, chunks, {
        addSession: ignore,
        addAcl: ignore,
        finish: ignore,
        replay: ignore,
        awaitedDigest: null,
        ...target,
        addNode,
      });
      return null;
    } catch (error) {
      if (error instanceof StorageError) return error.message;
      throw error;
    }
  }

  /** What `myid`, `currentEpoch` or `acceptedEpoch` says; null where there is no such file. */
  async note(name: string): Promise<string | null> {
    const file = this.files.files.find((each) => each.name === name);
    return file === undefined ? null : decodeUtf8(await readRange(file, 0, 64)).trim();
  }
}
