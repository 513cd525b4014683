/**
 * The server's persistent state: the tree and the sessions. It is loaded from a snapshot, updated by transactions, and
 * verified against the digests in those transactions (Apache's ZKDatabase and DataTree.compareDigest).
 */

import { TREE_DIGEST_VERSION } from '../txn/tree-digest.ts';
import type {
  SnapshotAcl,
  SnapshotNode,
  SnapshotSession,
  SnapshotSource,
  SnapshotLoadTarget,
  ZxidDigest,
} from '../txn/snapshot-content.ts';
import type { Transaction } from '../txn/transaction.ts';
import type { AppliedTxn } from './tree-reader.ts';
import { DataTree, type DataTreeOptions } from './data-tree.ts';
import { SessionTable } from './session-table.ts';
import { SnapshotTreeLoader } from './tree-loader.ts';
import { FuzzySnapshotTreeWalk } from './tree-scan.ts';

const DIGEST_HISTORY_INTERVAL = 128n;
const MAX_DIGEST_HISTORY = 1024;

export class ZkDatabase implements SnapshotLoadTarget {
  readonly tree: DataTree;
  readonly sessions = new SessionTable();
  readonly #loader: SnapshotTreeLoader;
  readonly #history: ZxidDigest[] = [];
  readonly #digestEnabled: boolean;
  /**
   * The digest that is stored in the loaded snapshot. The tree may be inconsistent until the log has been replayed up
   * to the zxid of this digest. Until then, digests are not compared.
   */
  #expected: ZxidDigest | null = null;
  /**
   * Whether the tree comes from a fuzzy snapshot, so that it may already contain changes from transactions that have
   * not been replayed yet.
   */
  #isFuzzy = false;
  #mismatches = 0;
  #firstMismatch: bigint | null = null;

  constructor(options: DataTreeOptions) {
    this.tree = new DataTree(options);
    this.#digestEnabled = options.digestEnabled;
    this.#loader = new SnapshotTreeLoader(this.tree.state);
  }

  /** The number of transactions and snapshots whose digest did not match the tree. */
  get digestMismatches(): number {
    return this.#mismatches;
  }

  /** The zxid of the first digest mismatch, or null if there was none. */
  get firstMismatch(): bigint | null {
    return this.#firstMismatch;
  }

  /** The digests after every 128th transaction, oldest first, for the `hash` command. At most 1024 are kept. */
  get digestHistory(): readonly ZxidDigest[] {
    return this.#history;
  }

  /**
   * The digest stored in the loaded snapshot. It becomes null once the log has been replayed up to the digest's zxid.
   */
  get awaitedDigest(): ZxidDigest | null {
    return this.#expected;
  }

  /**
   * Suspends or resumes digest checks. A snapshot from the leader is fuzzy, which means that it may already contain
   * changes from later transactions. The tree's digest does not match until those have been replayed.
   *
   * @param isFuzzy Pass false once all transactions that may be in the snapshot have been replayed.
   */
  setFuzzy(isFuzzy: boolean): void {
    this.#isFuzzy = isFuzzy;
  }

  /**
   * Returns the `ephemeralOwner` values that match no known session. For example, if TTL support is disabled, the
   * `ephemeralOwner` of a TTL znode is such a value.
   */
  ownersWithoutSession(): readonly bigint[] {
    return this.tree.sessionsWithEphemerals().filter((owner) => !this.sessions.has(owner));
  }

  /** Applies a transaction to the sessions and the tree, and verifies the digest. */
  apply(txn: Transaction): AppliedTxn {
    this.sessions.apply(txn);
    const applied = this.tree.apply(txn);
    this.#compareDigest(txn);
    return applied;
  }

  replay(txn: Transaction): void {
    this.sessions.apply(txn);
    this.tree.replay(txn);
    this.#compareDigest(txn);
  }

  /**
   * Starts a fuzzy snapshot, which can be written while the tree keeps changing. The caller must call `release()` on
   * the result. Until then, the snapshot keeps recording ACL changes.
   */
  snapshot(): SnapshotSource {
    const { tree } = this;
    const zxid = tree.lastZxid;
    const scan = new FuzzySnapshotTreeWalk(tree.state, zxid);
    return {
      zxid,
      sessions: Array.from(this.sessions.entries(), ([id, timeoutMs]) => ({ id, timeoutMs })),
      acls: scan.acls,
      nodes: () => scan.nodes(),
      digest: () => (this.#digestEnabled ? this.#currentDigest() : null),
      lastZxid: () => tree.lastZxid,
      release: () => scan.release(),
    };
  }

  addSession(session: SnapshotSession): void {
    this.sessions.add(session.id, session.timeoutMs);
  }

  addAcl(acl: SnapshotAcl): void {
    this.#loader.addAcl(acl);
  }

  addNode(node: SnapshotNode): void {
    this.#loader.addNode(node);
  }

  finish(zxid: bigint, digest: ZxidDigest | null): void {
    this.#loader.finish();
    this.tree.lastZxid = zxid;
    // Ignore the snapshot's digest if its zxid is lower than the snapshot's zxid. Such a digest is from the previous
    // epoch, and means that the tree did not change while the snapshot was written.
    this.#expected = this.#digestEnabled && digest !== null && digest.zxid >= zxid && digest.zxid > 0n ? digest : null;
    this.#checkSnapshotDigest(zxid);
  }

  /**
   * Returns the digest to store in a snapshot. Before the first transaction it is 0, which means unknown in Apache's
   * format.
   */
  #currentDigest(): ZxidDigest {
    const zxid = this.tree.lastZxid;
    return { zxid, digestVersion: TREE_DIGEST_VERSION, digest: zxid === 0n ? 0n : this.tree.digest };
  }

  #compareDigest(txn: Transaction): void {
    if (!this.#digestEnabled || this.#isFuzzy) return;
    const { zxid } = txn.header;
    if (this.#expected !== null) {
      this.#checkSnapshotDigest(zxid);
      return;
    }
    const digest = this.tree.digest;
    if (txn.digest !== null && txn.digest !== digest) this.#recordMismatch(zxid);
    if (zxid % DIGEST_HISTORY_INTERVAL !== 0n) return;
    this.#history.push({ zxid, digestVersion: TREE_DIGEST_VERSION, digest });
    if (this.#history.length > MAX_DIGEST_HISTORY) this.#history.shift();
  }

  #checkSnapshotDigest(zxid: bigint): void {
    const expected = this.#expected;
    if (expected === null || zxid < expected.zxid) return;
    this.#expected = null;
    const comparable = zxid === expected.zxid && expected.digestVersion === TREE_DIGEST_VERSION;
    if (comparable && expected.digest !== this.tree.digest) this.#recordMismatch(zxid);
  }

  #recordMismatch(zxid: bigint): void {
    this.#mismatches++;
    this.#firstMismatch ??= zxid;
  }
}
