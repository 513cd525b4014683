/** Gives ordered access to the snapshots and logs of one server. Logs are indexed only when they are needed. */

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

/** An upper bound for all zxids. */
export const ZXID_MAX = (1n << 63n) - 1n;
const NODES_BETWEEN_NEWS = 4_096;

export class DataDir implements Catalog {
  readonly files: DataFiles;
  /** The snapshots, oldest first. */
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

  /**
   * Identifies the files by their content, and closes them if that fails.
   *
   * @throws UsageError FileFailed if a file cannot be read.
   * @throws CancelledError if the signal is cancelled.
   */
  static async open(files: DataFiles, signal: CancelSignal): Promise<DataDir> {
    try {
      return new DataDir(files, await identifyFiles(files, signal));
    } catch (error) {
      await files.close();
      throw error;
    }
  }

  /** Returns a copy that reads every log again instead of trusting its stored index. */
  withoutIndexes(): DataDir {
    const { snapshots, skipped, suspectLogs } = this;
    const logs = this.logs.map((log) => log.withoutIndex());
    const unusedLogs = this.unusedLogs.map((log) => log.withoutIndex());
    return new DataDir(this.files, { snapshots, logs, unusedLogs, skipped, suspectLogs });
  }

  /**
   * Returns the logs that may contain `zxid` or later transactions. An empty log is no starting point, because it does
   * not show where the previous log ends.
   */
  logsFrom(zxid: bigint): IndexedLog[] {
    return this.logs.slice(
      Math.max(
        0,
        this.logs.findLastIndex((log) => log.hasTransactions && log.zxid <= zxid),
      ),
    );
  }

  /** Yields the log blocks that overlap a range of zxids. Throws the same errors as `IndexedLog.index`. */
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

  /**
   * Whether no transaction is missing between two zxids. At an epoch change, only a snapshot named after a zxid in
   * between can reveal a gap.
   */
  adjoins(before: bigint, after: bigint): boolean {
    if (after <= before + 1n) return true;
    return (
      follows(before, after) &&
      !this.snapshots.some(({ zxid }) => zxid > before && zxid < after && counterOf(zxid) !== 0)
    );
  }

  /**
   * Streams a snapshot into a target.
   *
   * @returns A description of the damage, or null if the snapshot is valid.
   * @throws UsageError FileFailed if the file cannot be read.
   * @throws CancelledError if the signal is cancelled.
   */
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

  /** Reads `myid` or an epoch file as text. Returns null if the file does not exist. */
  async readSmallFile(name: string): Promise<string | null> {
    const file = this.files.files.find((each) => each.name === name);
    return file === undefined ? null : decodeUtf8(await readRange(file, 0, 64));
  }
}
