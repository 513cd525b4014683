/**
 * A tree that starts from a snapshot, or empty, and advances by replaying the logs. Snapshots are fuzzy: they can
 * include some later changes, so the tree is exact only after the replay has passed those changes.
 */

import type { RebuiltTreeAccuracy } from '#app/sources/contract/sources.ts';
import { areBytesEqual } from '#core/base/bytes.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { DataTree } from '#server/tree/data-tree.ts';
import { ZkDatabase } from '#server/tree/zk-database.ts';
import type { Transaction } from '#server/txn/transaction.ts';
import { findSuspectLogInZxidRange, type SuspectTxnLog } from './suspect-logs.ts';
import { CONFIG_NODE_PATH, listPathsFromRoot } from '#core/model/znode-path.ts';
import { getZxidCounter, getZxidEpoch } from '#core/model/zxid.ts';
import { OpCode } from '#core/wire/op-code.ts';
import type { SnapshotFile } from './catalog.ts';
import { MAX_ZXID, type DataDir } from './data-dir.ts';
import type { TxnLogBlock } from './log/index-format.ts';
import type { IndexedTxnLog } from './log/indexed-log.ts';
import { listTxnOperations } from './log/txn-operations.ts';
import { isFollowedByLoss } from './lost-transactions.ts';
import type { DataDirReadOptions, TreeOmissions } from './ports.ts';
import { parseZxidFromFileName } from './data-file-names.ts';
import { MAX_UNDO_TXNS, UndoJournal } from './undo-journal.ts';

/**
 * The assumed upper limit on the time that a server needs to write a snapshot. Before 3.6, a snapshot does not record
 * when it was finished. It may therefore include the effect of any delete that happened within this time after it was
 * started.
 */
const MAX_SNAPSHOT_DURATION_MS = 10 * 60_000;

const CONFIG_PATH_BYTES = encodeUtf8(CONFIG_NODE_PATH);

const maxBigInt = (a: bigint, b: bigint): bigint => (a > b ? a : b);

/** The fields of a `ReplayedTree` that change with each transaction. */
interface ReplayPosition {
  readonly atMs: number;
  readonly firstMs: number | null;
  readonly lastDigest: bigint | null | undefined;
  readonly isExact: boolean;
}

/**
 * Returns the zxid from which a replay up to `target` records the transactions of one log for undoing. Earlier records
 * would be dropped from the journal anyway. The end of every log is recorded, because the replay may stop there.
 */
function findFirstZxidToRecord(blocks: readonly TxnLogBlock[], target: bigint): bigint {
  let remaining = BigInt(MAX_UNDO_TXNS);
  for (const { firstZxid, lastZxid } of blocks.toReversed()) {
    if (firstZxid > target) continue;
    remaining -= (lastZxid < target ? lastZxid : target) - firstZxid + 1n;
    if (remaining <= 0n) return firstZxid - remaining;
  }
  return 0n;
}

export class ReplayedTree {
  readonly database = new ZkDatabase({ extendedTypes: true, digestEnabled: true });
  /** The time of the last replayed transaction, or of the newest znode in the snapshot. */
  atMs = 0;
  /** The highest zxid whose effects are known to be in the snapshot. */
  horizon = 0n;
  /** The snapshot from which the tree was loaded. */
  snapshot: SnapshotFile | null = null;
  /** Whether the snapshot contained `/zookeeper/config`. ZooKeeper 3.4 has no such znode, but `tree` always does. */
  snapshotHasConfig = false;
  /** Set by a caller that has asked for a state which may lie beyond the last readable transaction. */
  endsEarly = false;
  /** Set for a state that a backup has stored as an export. */
  omissions: TreeOmissions | null = null;
  /** The zxid from which the logs are replayed. */
  #baseZxid = 0n;
  #partial = false;
  /** True if it is certain that the snapshot contains no change with a zxid above `horizon`. */
  #bounded = true;
  /**
   * Whether the tree may lack some changes. A snapshot's file name contains the zxid from which the logs must be
   * replayed. If the file was renamed, that zxid is lost, and the replay may start too late.
   */
  #mayLackChanges = false;
  #snapshotHasDigest = false;
  #firstMs: number | null = null;
  /** The digest in the last replayed transaction. It is null if that has none, and undefined before the first one. */
  #lastDigest: bigint | null | undefined;
  readonly #journal = new UndoJournal<ReplayPosition>(this.database);
  #rewoundFromZxid = 0n;
  /** The zxid after which the replay first skipped a damaged end of an epoch, or null. */
  #skippedAfterZxid: bigint | null = null;
  /**
   * Whether a closeSession without a list of znodes was replayed, as servers write it before 3.6. If a fuzzy snapshot
   * already lacks those znodes, the replay cannot notice that, and misses their parents' new pzxid.
   */
  #hasUnlistedDeletes = false;

  /**
   * Loads a tree from a snapshot. Returns null if the snapshot is damaged. Throws the same errors as
   * `DataDir.readSnapshot`.
   */
  static async fromSnapshot(
    dir: DataDir,
    snapshot: SnapshotFile,
    readOptions: DataDirReadOptions,
  ): Promise<ReplayedTree | null> {
    const replayed = new ReplayedTree();
    const { database } = replayed;
    let newest = snapshot.zxid;
    let mtime = 0n;
    const problem = await dir.readSnapshot(
      snapshot,
      {
        addSession: (session) => database.addSession(session),
        addAcl: (acl) => database.addAcl(acl),
        addNode(node) {
          database.addNode(node);
          // The mzxid of /zookeeper/config is the version of the configuration file, which outlasts a wipe.
          if (areBytesEqual(node.path, CONFIG_PATH_BYTES)) replayed.snapshotHasConfig = true;
          else newest = maxBigInt(newest, maxBigInt(node.mzxid, node.pzxid));
          mtime = maxBigInt(mtime, node.mtime);
        },
        finish(zxid, digest) {
          database.finish(zxid, null);
          replayed.horizon = maxBigInt(newest, digest?.zxid ?? 0n);
          // Check whether it is known where the snapshot's changes end. A digest records the last zxid. A snapshot
          // whose zxid has the counter 0 was taken at the start of an epoch, when no writes were in progress.
          replayed.#bounded = digest !== null || getZxidCounter(zxid) === 0;
          replayed.#snapshotHasDigest = digest !== null;
          const isRenamed = parseZxidFromFileName(snapshot.file.name, 'snapshot') === null;
          replayed.#mayLackChanges = isRenamed && digest?.digest !== database.tree.digest && digest?.zxid !== 0n;
        },
      },
      readOptions,
    );
    database.setFuzzy(true);
    replayed.atMs = Number(mtime);
    replayed.snapshot = snapshot;
    replayed.#baseZxid = snapshot.zxid;
    return problem === null ? replayed : null;
  }

  /**
   * Creates an empty tree, for replaying logs when there is no snapshot. The result is complete only if the logs start
   * at the ensemble's first transaction. That can be the case with ZooKeeper 3.4, which may run without a snapshot.
   */
  static createEmptyBefore(firstZxid: bigint): ReplayedTree {
    const replayed = new ReplayedTree();
    replayed.tree.lastZxid = firstZxid - 1n;
    replayed.#baseZxid = firstZxid - 1n;
    replayed.#partial = getZxidCounter(firstZxid) !== 1 || getZxidEpoch(firstZxid) > 1;
    return replayed;
  }

  get tree(): DataTree {
    return this.database.tree;
  }

  get zxid(): bigint {
    return this.tree.lastZxid;
  }

  /** The highest zxid from which `rewind` has moved this tree back, or 0. */
  get rewoundFromZxid(): bigint {
    return this.#rewoundFromZxid;
  }

  /** The last zxid before the transactions that this tree lacks, or null if it lacks none. */
  get lastGoodZxid(): bigint | null {
    const skippedAfter = this.#skippedAfterZxid;
    const isVerified = this.#lastDigest === this.tree.digest;
    if (skippedAfter !== null && skippedAfter < this.zxid && !isVerified) return skippedAfter;
    return this.endsEarly ? this.zxid : null;
  }

  /** Whether the tree lacks the transactions before its first log, or after a gap or a damaged entry. */
  get lacksTransactions(): boolean {
    return this.#partial || this.lastGoodZxid !== null;
  }

  /** What a job must know about this tree, in the fields of its `JobSessionProvider`. */
  get jobSourceInfo() {
    const { children: omittedChildren, ephemerals: omittedEphemerals } = this.omissions ?? {};
    return { asOfMs: this.atMs, lacksTransactions: this.lacksTransactions, omittedChildren, omittedEphemerals };
  }

  get nodes(): number {
    return this.tree.allChildrenNumber('/') + 1;
  }

  /** Whether the files contain tree digests. Servers write digests since 3.6, unless digests are disabled. */
  get hasDigests(): boolean {
    return this.#lastDigest === undefined ? this.#snapshotHasDigest : this.#lastDigest !== null;
  }

  get hasDigestMismatch(): boolean {
    return this.#lastDigest != null && this.#lastDigest !== this.tree.digest;
  }

  /**
   * Whether this tree is an exact, approximate or partial copy of the server's tree. Since 3.6, each transaction
   * contains the digest of the resulting tree, which allows an exact check.
   */
  get precision(): RebuiltTreeAccuracy {
    if (this.#partial) return 'partial';
    if (this.zxid < this.horizon) return 'about';
    if (this.#lastDigest != null) return this.#lastDigest === this.tree.digest ? 'exact' : 'about';
    if (this.#mayLackChanges) return 'about';
    return this.#bounded || this.atMs - (this.#firstMs ?? this.atMs) > MAX_SNAPSHOT_DURATION_MS ? 'exact' : 'about';
  }

  /** Records outside knowledge that the snapshot contains no change after the zxid to which it will be replayed. */
  markBounded(): void {
    this.#bounded = true;
  }

  /**
   * Checks whether any log that was replayed into this tree may come from another server or ensemble. Returns the first
   * such log.
   */
  findSuspectSource({ suspectLogs }: DataDir): SuspectTxnLog | undefined {
    return findSuspectLogInZxidRange(suspectLogs, this.#baseZxid + 1n, this.zxid);
  }

  /**
   * Replays the logs up to `zxid`, or up to the first gap before it.
   *
   * @param onBeforeApply Called with each transaction before it is applied.
   */
  async advance(
    dir: DataDir,
    zxid: bigint,
    readOptions: DataDirReadOptions,
    onBeforeApply?: (txn: Transaction) => void,
  ): Promise<void> {
    let currentLog: IndexedTxnLog | null = null;
    let firstZxidToRecord = 0n;
    for await (const [block, log] of dir.blocks(this.zxid, zxid, false, readOptions)) {
      if (!dir.hasNoGapBetween(this.zxid, block.firstZxid)) return;
      if (block.firstZxid > this.zxid + 1n && (await isFollowedByLoss(dir, this.zxid, readOptions)))
        this.#skippedAfterZxid ??= this.zxid;
      if (log !== currentLog)
        firstZxidToRecord = findFirstZxidToRecord((await log.index(readOptions.signal)).blocks, zxid);
      currentLog = log;
      for (const txn of await log.read(block)) {
        if (txn.header.zxid < this.zxid || txn.header.zxid > zxid) continue;
        if (txn.header.zxid > this.zxid) {
          onBeforeApply?.(txn);
          if (this.#partial) this.#createMissingNodes(txn);
          if (this.#partial || txn.header.zxid < firstZxidToRecord) this.#journal.clear();
          else this.#journal.record(txn, this.#getPosition());
          this.database.replay(txn);
          this.#hasUnlistedDeletes ||= txn.body.type === OpCode.closeSession && txn.body.paths === null;
        }
        this.#lastDigest = txn.digest;
        this.atMs = Number(txn.header.timeMs);
        this.#firstMs ??= this.atMs;
      }
    }
    // Check whether the replay has passed every change that the fuzzy snapshot could contain. This is certain in two
    // cases. In the first, the replay has reached the zxid of a later snapshot, and a server writes only one snapshot
    // at a time. In the second, the replay has reached the end of the logs.
    const base = this.snapshot?.zxid ?? 0n;
    this.#bounded ||=
      this.#hasLaterSnapshotUpTo(dir, this.zxid) ||
      (this.zxid > base && (await dir.blocks(this.zxid + 1n, MAX_ZXID, false, readOptions).next()).done === true);
  }

  /**
   * Moves the tree back to an earlier zxid by undoing the newest transactions.
   *
   * @returns False, with the tree unchanged, if the journal does not reach that zxid or the result might not be exact.
   *   An older snapshot may then give an exact tree.
   */
  rewind(dir: DataDir, zxid: bigint): boolean {
    const records = this.#journal.listRecordsSince(zxid);
    const position = records[0]?.position;
    if (position === undefined) return false;
    if (!position.isExact) {
      // Without digests, the end of a fuzzy snapshot's changes is unknown during the replay. The earlier tree is still
      // exact if the current one is, and the snapshot contained none of the transactions between them.
      if (position.lastDigest != null || this.#mayLackChanges || zxid < this.horizon) return false;
      const isAfterSnapshot =
        this.#hasLaterSnapshotUpTo(dir, zxid) ||
        (this.precision === 'exact' &&
          !this.#hasUnlistedDeletes &&
          !records.some(({ mayBeInSnapshot }) => mayBeInSnapshot));
      if (!isAfterSnapshot) return false;
    }
    this.#rewoundFromZxid = maxBigInt(this.#rewoundFromZxid, this.zxid);
    this.#journal.undo(records.length);
    this.atMs = position.atMs;
    this.#firstMs = position.firstMs;
    this.#lastDigest = position.lastDigest;
    this.#bounded = true;
    return true;
  }

  #getPosition(): ReplayPosition {
    return {
      atMs: this.atMs,
      firstMs: this.#firstMs,
      lastDigest: this.#lastDigest,
      isExact: this.precision === 'exact',
    };
  }

  #hasLaterSnapshotUpTo({ snapshots }: DataDir, zxid: bigint): boolean {
    return snapshots.some((next) => next.zxid > (this.snapshot?.zxid ?? 0n) && next.zxid <= zxid);
  }

  /** Creates empty placeholders for the znodes that must have existed for this transaction to succeed. */
  #createMissingNodes({ body }: Transaction): void {
    for (const { kind, path } of listTxnOperations(body)) {
      const lineage = path === null ? [] : listPathsFromRoot(path);
      for (const missing of (kind === 'create' ? lineage.slice(0, -1) : lineage).filter(
        (each) => !this.tree.has(each),
      )) {
        this.tree.state.create(
          { path: missing, data: null, acl: [], owner: 0n, parentCVersion: -1 },
          { zxid: 0n, timeMs: 0n, changes: null },
        );
      }
    }
  }
}
