/** The snapshots and logs of one server, in order. Logs are indexed only when they are needed. */

import { decodeUtf8 } from '../../../core/base/text.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import type { SkippedFile } from '../contract.ts';
import { follows } from '../../../server/log/log-format.ts';
import { readSnapshot } from '../../../server/log/snapshot-reader.ts';
import { StorageError } from '../../../server/log/storage-error.ts';
import type { SnapshotNode, SnapshotTarget } from '../../../server/txn/snapshot-content.ts';
import type { SuspectLog } from './suspect-logs.ts';
import { counterOf } from '../../../core/model/zxid.ts';
import { throwIfCancelled } from '../../../core/tasks/cancel.ts';
import { DISCARDING_TARGET, identifyFiles, unpackSnapshot, type Catalog, type SnapshotFile } from './catalog.ts';
import type { LogBlock } from './log/index-format.ts';
import { readRange, type IndexedLog } from './log/indexed-log.ts';
import type { DataFiles, ReadWatch } from './ports.ts';

/** Above every zxid. */
export const ZXID_MAX = (1n << 63n) - 1n;
const NODES_BETWEEN_NEWS = 4_096;

export class DataDir implements Catalog {
  readonly files: DataFiles;
  /** Oldest first. */
  readonly snapshots: readonly SnapshotFile[];
  readonly logs: readonly IndexedLog[];
  readonly unusedLogs: readonly IndexedLog[];
  readonly skipped: readonly SkippedFile[];
  readonly suspectLogs: readonly SuspectLog[];

  private constructor(files: DataFiles, catalog: Catalog) {
    this.files = files;
    this.snapshots = catalog.snapshots;
    this.logs = catalog.logs;
    this.unusedLogs = catalog.unusedLogs;
    this.skipped = catalog.skipped;
    this.suspectLogs = catalog.suspectLogs;
  }

  /** Identifies the files by their content. If that fails, it closes them. @throws UsageError FileFailed; CancelledError */
  static async open(files: DataFiles, signal: CancelSignal): Promise<DataDir> {
    try {
      return new DataDir(files, await identifyFiles(files, signal));
    } catch (error) {
      await files.close();
      throw error;
    }
  }

  /** The same files, with every log read again instead of trusting its stored index. */
  withoutIndexes(): DataDir {
    const { snapshots, skipped, suspectLogs } = this;
    const logs = this.logs.map((log) => log.withoutIndex());
    const unusedLogs = this.unusedLogs.map((log) => log.withoutIndex());
    return new DataDir(this.files, { snapshots, logs, unusedLogs, skipped, suspectLogs });
  }

  /** The logs that may hold a zxid or later ones. A log without transactions says nothing about its predecessor's end. */
  logsFrom(zxid: bigint): IndexedLog[] {
    return this.logs.slice(
      Math.max(
        0,
        this.logs.findLastIndex((log) => log.hasTransactions && log.zxid <= zxid),
      ),
    );
  }

  /** The blocks that reach into a range of zxids. @throws as IndexedLog.index */
  async *blocks(
    firstZxid: bigint,
    lastZxid: bigint,
    back: boolean,
    { signal, onPart }: ReadWatch,
  ): AsyncGenerator<readonly [LogBlock, IndexedLog]> {
    const logs = this.logsFrom(firstZxid).filter(({ zxid }) => zxid <= lastZxid);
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
    const addNode = (node: SnapshotNode): void => {
      target.addNode?.(node);
      if (++nodes % NODES_BETWEEN_NEWS !== 0) return;
      throwIfCancelled(signal);
      onNodes?.(nodes);
    };
    try {
      const chunks = unpackSnapshot(this.files, file);
      await readSnapshot(file.name, zxid, chunks, { ...DISCARDING_TARGET, ...target, addNode });
      return null;
    } catch (error) {
      if (error instanceof StorageError) return error.message;
      throw error;
    }
  }

  /** The text of `myid` or of an epoch file; null if there is no such file. */
  async readSmallFile(name: string): Promise<string | null> {
    const file = this.files.files.find((each) => each.name === name);
    return file === undefined ? null : decodeUtf8(await readRange(file, 0, 64));
  }
}
