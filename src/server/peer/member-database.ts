/**
 * Holds the state that an ensemble member keeps from one epoch to the next: the tree, the sessions, the log, the
 * snapshots, the most recent committed transactions and the epoch files. It does not track transactions that are logged
 * but not yet applied. The caller must do that.
 */

import { DEFAULT_LEARNER_SYNC_SETTINGS, type LearnerSyncSettings } from '../config/member-settings.ts';
import type { ServerSettings } from '../config/server-settings.ts';
import type { ServerPlatformDeps } from '../environment.ts';
import { openSyncRequestProcessor, type SyncRequestProcessor } from '../sync-request-processor.ts';
import { SnapshotCodecs } from '../log/compression.ts';
import { finishSnapshotInstall, installSnapshot } from '../log/install-snapshot.ts';
import { readLoggedTransactions } from '../log/read-committed.ts';
import { recoverFromDataDir } from '../log/recovery.ts';
import { selectSnapshotFiles } from '../log/file-names.ts';
import { truncateTxnHistoryIfRecoverable } from '../log/truncate-log.ts';
import { getZxidEpoch } from '../../core/model/zxid.ts';
import type { ServerStats } from '../processors/server-stats.ts';
import { CommittedLog } from '../replication/leader/committed-log.ts';
import { ZkDatabase } from '../tree/zk-database.ts';
import type { Transaction } from '../txn/transaction.ts';
import { wrapStorageToRecordEpochFirst } from './epoch-announcing-storage.ts';
import { EpochFiles } from './epoch-files.ts';

export interface MemberDatabaseEvents {
  onDurable(zxid: bigint): void;
  /** Called when the disk fails. No transaction may be acknowledged after that. */
  onFailure(error: unknown): void;
}

/**
 * A leader reads only a limited number of log bytes to synchronize one learner. If snapshotSizeFactor is not set, that
 * limit is never lower than this value.
 */
const MIN_LOG_SYNC_BYTES = 4 * 1024 * 1024;
const SNAPSHOT_SIZE_FACTOR = 0.33;

export class MemberDatabase {
  readonly epochs: EpochFiles;
  readonly #environment: ServerPlatformDeps;
  readonly #settings: ServerSettings;
  readonly #sync: LearnerSyncSettings;
  readonly #stats: ServerStats;
  readonly #events: MemberDatabaseEvents;
  #database: ZkDatabase;
  #syncProcessor: SyncRequestProcessor;
  #committed: CommittedLog;
  #logged: bigint;
  #failure: { readonly reason: unknown } | null = null;
  /**
   * The leader may use its log to synchronize learners only from this zxid on, because earlier log entries may never
   * have been committed.
   */
  #minLogSyncZxid: bigint;

  private constructor(
    environment: ServerPlatformDeps,
    settings: ServerSettings,
    sync: LearnerSyncSettings,
    stats: ServerStats,
    events: MemberDatabaseEvents,
    state: RecoveredState,
    epochs: EpochFiles,
  ) {
    this.#sync = sync;
    this.#environment = environment;
    this.#settings = settings;
    this.#stats = stats;
    this.#events = events;
    this.epochs = epochs;
    this.#database = state.database;
    this.#committed = state.committed;
    this.#logged = state.database.tree.lastZxid;
    this.#minLogSyncZxid = state.floor;
    this.#syncProcessor = this.#openSyncProcessor();
  }

  /**
   * Recovers the member's state from disk.
   *
   * @throws StorageError if recovery fails.
   */
  static async open(
    environment: ServerPlatformDeps,
    settings: ServerSettings,
    stats: ServerStats,
    events: MemberDatabaseEvents,
    sync: LearnerSyncSettings = DEFAULT_LEARNER_SYNC_SETTINGS,
  ): Promise<MemberDatabase> {
    await finishSnapshotInstall(environment.snapshots, environment.logs);
    const state = await recoverState(environment, settings, sync, stats);
    const epochs = await EpochFiles.open(environment.snapshots, state.database.tree.lastZxid);
    const stored = new MemberDatabase(environment, settings, sync, stats, events, state, epochs);
    if (state.fresh) await stored.#syncProcessor.writeInitialSnapshot();
    return stored;
  }

  get database(): ZkDatabase {
    return this.#database;
  }

  get committed(): CommittedLog {
    return this.#committed;
  }

  /** The zxid of the last transaction that was queued for the log. */
  get lastLogged(): bigint {
    return this.#logged;
  }

  append(txn: Transaction): void {
    const { zxid } = txn.header;
    if (getZxidEpoch(zxid) !== getZxidEpoch(this.#logged)) this.#syncProcessor.roll();
    this.#logged = zxid;
    this.#syncProcessor.append(txn);
  }

  /**
   * Resolves when all appended transactions are on disk.
   *
   * @throws The disk error if a write has failed. The appended transactions must then not be acknowledged.
   */
  async waitUntilDurable(): Promise<void> {
    await this.#syncProcessor.waitUntilDurable();
    if (this.#failure !== null) throw this.#failure.reason;
  }

  /**
   * Applies a transaction while the server is not serving clients. The transaction is either committed, or was still
   * pending when its epoch ended.
   */
  apply(txn: Transaction): void {
    this.#database.replay(txn);
    this.#committed.add(txn);
    this.#environment.recorder?.onApplied(txn, false);
  }

  /** Sets the last zxid to the first zxid of the leader's new epoch. No transaction has that zxid. */
  beginEpoch(zxid: bigint): void {
    this.#logged = zxid;
    this.#database.tree.lastZxid = zxid;
  }

  /**
   * Reads committed transactions from disk, starting with the newest one at or before `from`. The result is empty if
   * the log does not go back that far.
   */
  async readLog(from: bigint): Promise<readonly Transaction[]> {
    if (from < this.#minLogSyncZxid) return [];
    const txns = await readLoggedTransactions(this.#environment.logs, from, await this.#maxLogSyncBytes());
    const first = txns[0]?.header.zxid ?? 0n;
    // After a SNAP sync, the log has a gap before the snapshot that was installed. Transactions from before that gap
    // must not be used.
    return first < this.#minLogSyncZxid ? [] : txns;
  }

  /**
   * Removes all transactions after the given zxid.
   *
   * @returns False if the remaining history would have a gap. Nothing is changed then, and a SNAP sync is required.
   * @throws StorageError if the files cannot be read or changed.
   */
  async truncate(zxid: bigint): Promise<boolean> {
    const { snapshots, logs, gzip } = this.#environment;
    await this.#syncProcessor.close();
    const done = await truncateTxnHistoryIfRecoverable(snapshots, logs, zxid, new SnapshotCodecs(gzip));
    if (done) this.#replaceState(await recoverState(this.#environment, this.#settings, this.#sync, this.#stats));
    else this.#syncProcessor = this.#openSyncProcessor();
    return done;
  }

  /**
   * Replaces the whole state with a snapshot from the leader.
   *
   * @throws StorageError if the snapshot cannot be written.
   */
  async install(database: ZkDatabase): Promise<void> {
    const { snapshots, logs } = this.#environment;
    await this.#syncProcessor.close();
    await installSnapshot(snapshots, logs, database.snapshot());
    this.#replaceState({
      database,
      committed: new CommittedLog(this.#sync.commitLogCount),
      floor: database.tree.lastZxid,
      fresh: false,
    });
  }

  /** Creates an empty database that can receive a snapshot from the leader. */
  newDatabase(): ZkDatabase {
    return newDatabase(this.#environment, this.#settings);
  }

  /**
   * Takes a snapshot now and returns its file name and zxid.
   *
   * @throws StorageError if the snapshot cannot be written.
   */
  takeAdminSnapshot(): ReturnType<SyncRequestProcessor['takeAdminSnapshot']> {
    return this.#syncProcessor.takeAdminSnapshot();
  }

  close(): Promise<void> {
    return this.#syncProcessor.close();
  }

  #replaceState(state: RecoveredState): void {
    this.#environment.recorder?.onTreeReplaced();
    this.#database = state.database;
    this.#committed = state.committed;
    this.#logged = state.database.tree.lastZxid;
    this.#minLogSyncZxid = state.floor;
    this.#syncProcessor = this.#openSyncProcessor();
  }

  #openSyncProcessor(): SyncRequestProcessor {
    const state = { database: this.#database, stats: this.#stats };
    // Give the wrapped log storage only to the sync processor. Other code checks `logs === snapshots` to detect that
    // both use one directory, and that check would fail with a wrapper.
    const logs = wrapStorageToRecordEpochFirst(this.#environment.logs, (epoch) => this.epochs.announce(epoch));
    return openSyncRequestProcessor({ ...this.#environment, logs }, this.#settings, state, {
      onDurable: (zxid) => this.#events.onDurable(zxid),
      onFailure: (error) => {
        this.#failure ??= { reason: error };
        this.#events.onFailure(error);
      },
    });
  }

  /**
   * Returns how many bytes of the log may be read for a DIFF sync. The default is a third of the size of the newest
   * snapshot, but at least 4 MiB.
   */
  async #maxLogSyncBytes(): Promise<number> {
    const { snapshotSizeFactor } = this.#sync;
    const { snapshots } = this.#environment;
    const newest = selectSnapshotFiles(await snapshots.list()).at(-1);
    const bytes = newest === undefined ? 0 : await snapshots.size(newest.name);
    return snapshotSizeFactor === null
      ? Math.max(MIN_LOG_SYNC_BYTES, bytes * SNAPSHOT_SIZE_FACTOR)
      : bytes * snapshotSizeFactor;
  }
}

interface RecoveredState {
  readonly database: ZkDatabase;
  readonly committed: CommittedLog;
  readonly floor: bigint;
  readonly fresh: boolean;
}

async function recoverState(
  environment: ServerPlatformDeps,
  settings: ServerSettings,
  { commitLogCount }: LearnerSyncSettings,
  stats: ServerStats,
): Promise<RecoveredState> {
  const { snapshots, logs, logger, gzip, clock } = environment;

  let committed = new CommittedLog(commitLogCount);
  let done = false;
  const newTarget = (): ZkDatabase => {
    committed = new CommittedLog(commitLogCount);
    return newDatabase(environment, settings, (txn) => {
      if (!done) committed.add(txn);
    });
  };

  const codecs = new SnapshotCodecs(gzip);
  const { trustEmptySnapshot: trustEmpty } = settings;
  const recovered = await recoverFromDataDir(snapshots, {
    newTarget,
    codecs,
    logs,
    trustEmpty,
    logger,
    nowMs: () => clock.monotonicMs(),
  });
  const { target, snapshot, fresh } = recovered;

  done = true;
  stats.recordRecovery(recovered);
  const floor = snapshot === null ? 0n : (selectSnapshotFiles([snapshot])[0]?.zxid ?? 0n);
  return { database: target, committed, floor, fresh };
}

function newDatabase(
  { random }: ServerPlatformDeps,
  settings: ServerSettings,
  onReplay?: (txn: Transaction) => void,
): ZkDatabase {
  const { extendedTypes, digestEnabled } = settings;
  const options = { extendedTypes, digestEnabled, hashSeed: random.uint32() };
  return onReplay === undefined ? new ZkDatabase(options) : new ReplayObservingDatabase(options, onReplay);
}

/**
 * A database that calls `onReplay` for every transaction that it replays. The caller keeps the most recent transactions
 * to synchronize learners.
 */
class ReplayObservingDatabase extends ZkDatabase {
  readonly #onReplay: (txn: Transaction) => void;

  constructor(options: ConstructorParameters<typeof ZkDatabase>[0], onReplay: (txn: Transaction) => void) {
    super(options);
    this.#onReplay = onReplay;
  }

  override replay(txn: Transaction): void {
    super.replay(txn);
    this.#onReplay(txn);
  }
}
