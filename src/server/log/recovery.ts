/**
 * Recovers the server state from its data directory: the newest valid snapshot, plus every transaction logged after it
 * (FileTxnSnapLog.restore, FileSnap.deserialize). If data is missing, recovery fails with an error instead of returning
 * an incomplete state.
 */

import { silentLogger, type Logger } from '../../core/base/logger.ts';
import { formatHexId } from '../../core/model/zxid.ts';
import type { DataDirStorage } from './storage.ts';
import type { SnapshotLoadTarget } from '../txn/snapshot-content.ts';
import {
  getCompressionExtension,
  selectLogsWithTxnsAfterZxid,
  selectTxnLogFiles,
  selectSnapshotFiles,
  type LogOrSnapshotFile,
} from './file-names.ts';
import type { SnapshotCodecs } from './compression.ts';
import type { LogCorruption } from './log-format.ts';
import { readLogFile } from './log-reader.ts';
import { TxnLogReplayer } from './log-replayer.ts';
import { hasSnapshotEndMarker, MIN_SNAPSHOT_BYTES } from './snapshot-format.ts';
import { readSnapshot } from './snapshot-reader.ts';
import { readFileChunks, awaitStorageRead, awaitRecoveryWrite } from './storage-access.ts';
import { StorageError } from './storage-error.ts';

export interface RecoveryOptions<T extends SnapshotLoadTarget> {
  /**
   * Creates the empty state into which a snapshot is loaded. If a snapshot turns out to be corrupt during loading, this
   * function is called again.
   */
  readonly newTarget: () => T;
  /** The codecs for reading compressed snapshots. */
  readonly codecs: SnapshotCodecs;
  /** The log storage, if it differs from the snapshot storage (dataLogDir). */
  readonly logs?: DataDirStorage;
  /** Whether to recover from the logs alone if there is no snapshot (snapshot.trust.empty). */
  readonly trustEmpty?: boolean;
  readonly logger?: Logger;
  /** Returns the monotonic time in milliseconds. If this function is omitted, the durations in the result are 0. */
  readonly nowMs?: () => number;
}

export interface RecoveryResult<T> {
  readonly target: T;
  /** The zxid of the last transaction, or 0 for an empty directory. */
  readonly zxid: bigint;
  /** The name of the snapshot that was loaded, or null if there was none. */
  readonly snapshot: string | null;
  readonly txnsReplayed: number;
  /** The time spent finding and loading the snapshot. `replayMs` is the time spent on the logs. */
  readonly snapshotMs: number;
  readonly replayMs: number;
  /** Whether the directory had no snapshot and no log. Such a server must write a snapshot before it serves clients. */
  readonly fresh: boolean;
}

/** Recovery tries at most this many snapshots, newest first (FileSnap.deserialize). */
const MAX_SNAPSHOTS_TO_TRY = 100;

interface BaseState<T> {
  readonly target: T;
  readonly zxid: bigint;
  readonly snapshot: string | null;
  /**
   * The newest snapshot file, if that file was corrupt and an older snapshot was loaded instead. The logs must then
   * reach the zxid in the corrupt file's name. Otherwise data has been lost.
   */
  readonly newer: LogOrSnapshotFile | null;
}

/**
 * Loads the newest valid snapshot and replays all later transactions. The recovered log is synced to disk, because a
 * killed process may have left transactions only in the page cache.
 *
 * A log file without any complete transaction is deleted, for two reasons. The next log file may need the same name.
 * Also, Apache's server cannot start if a log file has no header.
 *
 * @throws StorageError if snapshots or logs are corrupt, missing or inconsistent.
 */
export async function recoverFromDataDir<T extends SnapshotLoadTarget>(
  storage: DataDirStorage,
  options: RecoveryOptions<T>,
): Promise<RecoveryResult<T>> {
  const { nowMs = () => 0 } = options;
  const startedMs = nowMs();
  const logStorage = options.logs ?? storage;
  const logger = options.logger ?? silentLogger;

  const names = await awaitStorageRead(null, storage.list());
  const logNames = logStorage === storage ? names : await awaitStorageRead(null, logStorage.list());
  if (logStorage !== storage) checkFileLocations(names, logNames);

  const snapshots = selectSnapshotFiles(names).reverse();
  const logs = selectTxnLogFiles(logNames);
  const base = await loadNewestValidSnapshot(storage, snapshots, logs, options, logger);
  const snapshotMs = nowMs() - startedMs;
  if (base === null) {
    return {
      target: options.newTarget(),
      zxid: 0n,
      snapshot: null,
      txnsReplayed: 0,
      snapshotMs,
      replayMs: 0,
      fresh: true,
    };
  }

  const replay = new TxnLogReplayer(base.target, base.zxid, base.snapshot !== null);
  for (const { name } of selectLogsWithTxnsAfterZxid(logs, base.zxid)) {
    replay.finishFile(name, await readLogFile(logStorage, name, (entry) => replay.replayEntry(name, entry)));
  }
  const corruption = replay.finish(base.snapshot);
  if (base.newer !== null && base.newer.zxid > replay.zxid) throw logBehindSnapshotError(base.newer, replay.zxid);

  if (corruption !== null) await truncateTornWrite(logStorage, corruption, logger);
  if (replay.newestNonEmptyLog !== null) {
    const { name, end, lastBatchOffset } = replay.newestNonEmptyLog;
    await awaitRecoveryWrite(name, logStorage.truncate(name, end, lastBatchOffset));
  }
  for (const name of replay.emptyLogs) {
    logger.log('warn', 'deleting a transaction log that contains no complete transaction', { file: name });
    await awaitRecoveryWrite(name, logStorage.remove(name));
  }

  logger.log('info', 'loaded the snapshot and transaction logs', {
    snapshot: base.snapshot,
    txns: replay.count,
    zxid: formatHexId(replay.zxid),
  });
  return {
    target: base.target,
    zxid: replay.zxid,
    snapshot: base.snapshot,
    txnsReplayed: replay.count,
    snapshotMs,
    replayMs: nowMs() - startedMs - snapshotMs,
    fresh: false,
  };
}

/**
 * Throws if dataDir contains a log or dataLogDir contains a snapshot (FileTxnSnapLog.checkLogDir, checkSnapDir).
 * Recovery would otherwise silently ignore such a file.
 */
function checkFileLocations(names: readonly string[], logNames: readonly string[]): void {
  const [log] = selectTxnLogFiles(names);
  const [snapshot] = selectSnapshotFiles(logNames);
  if (log !== undefined) {
    throw new StorageError(
      'Misplaced',
      `the snapshot directory (dataDir) has log files, such as ${log.name}. Move all transaction logs to dataLogDir, or remove the dataLogDir setting`,
      log.name,
    );
  }
  if (snapshot !== undefined) {
    throw new StorageError(
      'Misplaced',
      `the log directory (dataLogDir) has snapshot files, such as ${snapshot.name}. Move the snapshots to dataDir, or correct the two settings`,
      snapshot.name,
    );
  }
}

/**
 * Cuts an incomplete write off the end of a log, so that this server or Apache's server finds a clean log at the next
 * start. The removed bytes may contain complete transactions that were never acknowledged. In that case, the bytes are
 * first saved to a separate file.
 */
async function truncateTornWrite(storage: DataDirStorage, corruption: LogCorruption, logger: Logger): Promise<void> {
  const { file, offset, what, entriesAfter } = corruption;
  if (entriesAfter > 0) {
    await awaitRecoveryWrite(
      file,
      storage.writeAtomically(`torn-end-of-${file}-at-${offset}`, readFileChunks(storage, file, offset)),
    );
  }
  logger.log(
    'warn',
    'truncating an incomplete transaction at the end of the log. The transaction was never acknowledged',
    {
      file,
      offset,
      what,
      entriesAfter,
    },
  );
  await awaitRecoveryWrite(file, storage.truncate(file, offset));
}

/**
 * Loads the newest snapshot that is not corrupt.
 *
 * @param snapshots The snapshots, newest first.
 * @returns The loaded state, or null if the directory holds no data.
 */
async function loadNewestValidSnapshot<T extends SnapshotLoadTarget>(
  storage: DataDirStorage,
  snapshots: readonly LogOrSnapshotFile[],
  logs: readonly LogOrSnapshotFile[],
  options: RecoveryOptions<T>,
  logger: Logger,
): Promise<BaseState<T> | null> {
  const failures: StorageError[] = [];
  for (const { name, zxid } of snapshots.slice(0, MAX_SNAPSHOTS_TO_TRY)) {
    try {
      await assertSnapshotComplete(storage, name);
      const target = options.newTarget();
      await readSnapshot(name, zxid, options.codecs.decompress(name, readFileChunks(storage, name)), target);
      return { target, zxid, snapshot: name, newer: failures.length === 0 ? null : (snapshots[0] ?? null) };
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      logger.log('warn', 'skipping an invalid snapshot', { file: name, reason: error.message });
      failures.push(error);
    }
  }
  // If the server's very first start was interrupted, there is only an incomplete snapshot with zxid 0, and no log.
  // Treat that directory as empty.
  const firstStart = logs.length === 0 && snapshots.every(({ zxid }) => zxid === 0n);
  const [failure] = failures;
  if (failure !== undefined && !(firstStart && failure.code === 'SnapshotCorrupt'))
    throw noUsableSnapshotError(failure, failures.length);
  if (logs.length === 0) return null;
  if (options.trustEmpty !== true) throw snapshotMissingError(logs);
  logger.log(
    'warn',
    'no snapshot found. Starting from the transaction logs only, because snapshot.trust.empty is true',
    { first: logs[0]?.name },
  );
  return { target: options.newTarget(), zxid: 0n, snapshot: null, newer: null };
}

/**
 * Throws if an uncompressed snapshot lacks its end marker. This check is much cheaper than loading the snapshot and
 * then finding that it is incomplete.
 */
async function assertSnapshotComplete(storage: DataDirStorage, name: string): Promise<void> {
  if (getCompressionExtension(name) !== null) return;
  if (!hasSnapshotEndMarker(await awaitStorageRead(name, storage.readTail(name, MIN_SNAPSHOT_BYTES)))) {
    throw new StorageError('SnapshotCorrupt', `${name} is incomplete`, name);
  }
}

function noUsableSnapshotError(first: StorageError, count: number): StorageError {
  const rest = count === 1 ? '' : ` (older invalid snapshots: ${count - 1})`;
  return new StorageError(
    first.code,
    `no valid snapshot found: ${first.message}${rest}. Restore a valid snapshot. In an ensemble, you can instead ` +
      'empty this server’s version-2 directory so that it resyncs from the leader.',
    first.file,
    first.offset,
  );
}

/**
 * Creates the error for missing transactions: the newest snapshot is unusable, and the logs end before that snapshot's
 * zxid. In this situation, Apache's server would start anyway, without those transactions.
 */
function logBehindSnapshotError({ name, zxid }: LogOrSnapshotFile, end: bigint): StorageError {
  return new StorageError(
    'LogGap',
    `${name} is invalid, and the remaining data ends at ${formatHexId(end)}, so the transactions up to ${formatHexId(zxid)} are ` +
      'missing. Restore a valid copy of the snapshot, or the transaction logs before it. To start without those transactions, ' +
      'move the snapshot elsewhere. Do this only if other ensemble members have the transactions, or if you accept losing them.',
    name,
  );
}

function snapshotMissingError(logs: readonly LogOrSnapshotFile[]): StorageError {
  return new StorageError(
    'SnapshotMissing',
    `no snapshot found, but there are log entries (starting with ${logs[0]?.name}), so earlier data may be missing. ` +
      'Restore the snapshots. In an ensemble, you can instead empty this server’s version-2 directory so that it resyncs from the ' +
      'leader. After an upgrade from 3.4, start the server once with snapshot.trust.empty=true, but only if the logs start with the very first transaction.',
  );
}
