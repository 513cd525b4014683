/**
 * The contents of a snapshot (FileSnap, DataTree.serialize). These interfaces decouple the tree from the snapshot file
 * format and from replication, which sends the same data over the network.
 */

import type { Acl } from '../../core/model/acl.ts';
import type { Transaction } from './transaction.ts';

export interface SnapshotSession {
  readonly id: bigint;
  readonly timeoutMs: number;
}

export interface SnapshotAcl {
  /** The id by which znodes refer to this ACL. It is never -1, which stands for the open ACL. */
  readonly key: bigint;
  readonly acl: readonly Acl[];
}

/** One znode in a snapshot: its StatPersisted, its data and the key of its ACL. */
export interface SnapshotNode {
  /** The UTF-8 path, which is empty for the root. It is valid only until the next znode is read. */
  readonly path: Uint8Array;
  /** The data, which is valid only until the next znode is read. */
  readonly data: Uint8Array | null;
  readonly aclKey: bigint;
  readonly czxid: bigint;
  readonly mzxid: bigint;
  readonly ctime: bigint;
  readonly mtime: bigint;
  readonly version: number;
  readonly cversion: number;
  readonly aversion: number;
  readonly ephemeralOwner: bigint;
  readonly pzxid: bigint;
}

/** The digest of the tree after the transaction with this zxid. */
export interface ZxidDigest {
  readonly zxid: bigint;
  readonly digestVersion: number;
  readonly digest: bigint;
}

/**
 * Provides the contents of a fuzzy snapshot: sessions, ACLs, and then znodes with parents first. Concurrent changes may
 * or may not be included. Replaying the transactions after `zxid` yields the exact state.
 */
export interface SnapshotSource {
  /** The last transaction that is guaranteed to be included. It appears in the snapshot's file name. */
  readonly zxid: bigint;
  readonly sessions: readonly SnapshotSession[];
  readonly acls: readonly SnapshotAcl[];
  nodes(): IterableIterator<SnapshotNode>;
  /** Returns the tree digest, or null if digests are disabled. Call it after reading the last znode. */
  digest(): ZxidDigest | null;
  /** Returns the highest zxid whose changes the snapshot may contain. Call this method after reading the last znode. */
  lastZxid(): bigint;
  /** Releases the source. Call it once, after writing has finished or been aborted. */
  release(): void;
}

/**
 * Receives the contents of a snapshot. The receiver starts empty, loads the snapshot, and then replays the transactions
 * that follow it.
 */
export interface SnapshotLoadTarget {
  addSession(session: SnapshotSession): void;
  addAcl(acl: SnapshotAcl): void;
  /**
   * Adds a znode.
   *
   * @throws WireError if the znode's parent has not been added yet.
   */
  addNode(node: SnapshotNode): void;
  /** Completes the load. `digest` is the snapshot's own digest, which is verified when its zxid is reached. */
  finish(zxid: bigint, digest: ZxidDigest | null): void;
  replay(txn: Transaction): void;
  /**
   * The snapshot's digest, as long as it has not been verified. The field becomes null once the log has been replayed
   * up to the digest's zxid. Until then, the loaded tree may be inconsistent.
   */
  readonly awaitedDigest: ZxidDigest | null;
}
