/**
 * Records the znodes that each replayed transaction is about to change, so that the newest transactions can be undone
 * without loading a snapshot. A transaction cannot be undone from the log alone, because it holds only the new state.
 */

import { equalAcls } from '#core/model/acl.ts';
import { getQuotaStatsPath, QUOTA_ROOT } from '#core/model/quota-nodes.ts';
import { getParentPath, isInSubtree, joinPath } from '#core/model/znode-path.ts';
import { OpCode } from '#core/wire/op-code.ts';
import type { DataTree } from '#server/tree/data-tree.ts';
import { NODE_RECORD_FIELD_OFFSETS as FIELDS } from '#server/tree/node-records.ts';
import type { NodeWithData } from '#server/tree/tree-reader.ts';
import type { ZkDatabase } from '#server/tree/zk-database.ts';
import type { Transaction } from '#server/txn/transaction.ts';
import { listTxnOperations, type TxnOperation } from './log/txn-operations.ts';

export const MAX_UNDO_TXNS = 10_000;
const MAX_UNDO_BYTES = 64 * 1024 * 1024;
/** The estimated memory for one recorded znode, without its path and data. */
const NODE_OVERHEAD_BYTES = 500;

/** The previous state of znodes, by path. A znode that did not exist is undefined. */
type NodeImages = ReadonlyMap<string, NodeWithData | undefined>;

export interface UndoRecord<Position> {
  /** The zxid of the tree before the transaction. */
  readonly zxid: bigint;
  /** The caller's own state before the transaction. */
  readonly position: Position;
  /**
   * Whether a fuzzy snapshot may already have contained a change of this transaction that leaves no zxid in the tree.
   * Deletes and ACL changes are such changes.
   */
  readonly mayBeInSnapshot: boolean;
  readonly nodes: NodeImages;
  readonly sessionId: bigint;
  /** The session's previous timeout, or undefined if the session did not exist. */
  readonly timeoutMs: number | undefined;
  readonly bytes: number;
}

/** Reads every znode that the operations can change. Returns null if that set is not known in advance. */
function readNodeImages(tree: DataTree, operations: readonly Omit<TxnOperation, 'body'>[]): NodeImages | null {
  const paths = new Set<string>();
  const deleted = new Set<string>();
  for (const { kind, path } of operations) {
    if (path === null) continue;
    // A change of a quota decides which statistics the following operations update.
    if (operations.length > 1 && isInSubtree(path, QUOTA_ROOT)) return null;
    paths.add(path);
    if (kind === 'delete' || kind === 'closeSession') deleted.add(path);
    if (kind === 'create' || deleted.has(path)) paths.add(getParentPath(path) ?? '/');
    const quotaRoot = tree.findQuotaRoot(path);
    if (quotaRoot !== undefined) paths.add(getQuotaStatsPath(quotaRoot));
  }
  const images = new Map<string, NodeWithData | undefined>();
  for (const path of paths) images.set(path, tree.node(path));
  for (const path of deleted) {
    // During the replay over a fuzzy snapshot, a delete can remove a whole subtree.
    const childCount = images.get(path)?.childCount ?? 0;
    if (childCount > deleted.size) return null;
    if (childCount > 0 && tree.children(path)?.some((name) => !deleted.has(joinPath(path, name)))) return null;
  }
  return images;
}

function mayBeInSnapshot({ kind, path, body }: TxnOperation, nodes: NodeImages): boolean {
  if (path === null) return false;
  if (body.type === OpCode.setAcl) return nodes.get(path)?.aversion !== body.version - 1;
  return (kind === 'delete' || kind === 'closeSession') && nodes.get(path) === undefined;
}

/** Overwrites every field of an existing znode, and updates the digest and the indexes that depend on them. */
function overwriteNode({ state }: DataTree, path: string, node: NodeWithData): void {
  const { store, owners } = state;
  const id = state.find(path);
  if (!equalAcls(state.acl(id), node.acl)) state.setAcl(path, node.acl, node.aversion);
  if (state.digest.enabled && !state.path.isSystem(state.path.length)) state.digest.replace(store.digest(id), 0);
  const owner = store.long(id, FIELDS.owner);
  if (owner !== node.ephemeralOwner) {
    owners.remove(id, owner);
    owners.add(id, node.ephemeralOwner);
    store.setLong(id, FIELDS.owner, node.ephemeralOwner);
  }
  for (const field of ['czxid', 'ctime', 'mzxid', 'pzxid', 'mtime'] as const)
    store.setLong(id, FIELDS[field], node[field]);
  for (const field of ['version', 'cversion', 'aversion'] as const) store.setInt(id, FIELDS[field], node[field]);
  state.addToSize(0, (node.data?.length ?? 0) - Math.max(store.dataLength(id), 0));
  store.setData(id, node.data);
  state.startDigest(id, node.data);
}

function restoreNodes(tree: DataTree, nodes: NodeImages): void {
  const context = { zxid: 0n, timeMs: 0n, changes: null };
  const parentsFirst = [...nodes].sort(([a], [b]) => a.length - b.length);
  for (const [path, node] of parentsFirst.toReversed())
    if (node === undefined && tree.has(path)) tree.state.delete(path, context);
  for (const [path, node] of parentsFirst)
    if (node !== undefined && !tree.has(path))
      tree.state.create({ path, data: null, acl: node.acl, owner: node.ephemeralOwner, parentCVersion: -1 }, context);
  // The fields are restored last, because creating and deleting also changes parents and quota statistics.
  for (const [path, node] of parentsFirst) if (node !== undefined) overwriteNode(tree, path, node);
}

export class UndoJournal<Position> {
  readonly #database: ZkDatabase;
  /** The records of the newest transactions, oldest first and without gaps. */
  #records: UndoRecord<Position>[] = [];
  #bytes = 0;

  constructor(database: ZkDatabase) {
    this.#database = database;
  }

  /** Call either this method or `clear` before each transaction is applied. */
  record({ header: { sessionId }, body }: Transaction, position: Position): void {
    const { tree, sessions } = this.#database;
    const operations = listTxnOperations(body);
    const ephemerals = body.type === OpCode.closeSession ? tree.ephemeralsOf(sessionId) : [];
    const nodes = readNodeImages(tree, [
      ...operations,
      ...ephemerals.map((path) => ({ kind: 'delete' as const, path })),
    ]);
    if (nodes === null) {
      this.clear();
      return;
    }
    let bytes = 0;
    for (const [path, node] of nodes) bytes += NODE_OVERHEAD_BYTES + path.length + (node?.data?.length ?? 0);
    this.#records.push({
      zxid: tree.lastZxid,
      position,
      mayBeInSnapshot: operations.some((operation) => mayBeInSnapshot(operation, nodes)),
      nodes,
      sessionId,
      timeoutMs: sessions.getTimeoutMs(sessionId),
      bytes,
    });
    this.#bytes += bytes;
    while (this.#records.length > MAX_UNDO_TXNS || this.#bytes > MAX_UNDO_BYTES)
      this.#bytes -= this.#records.shift()?.bytes ?? 0;
  }

  clear(): void {
    if (this.#records.length > 0) this.#records = [];
    this.#bytes = 0;
  }

  /** Returns the records that lead back to a zxid, oldest first. The list is empty if the journal lacks that zxid. */
  listRecordsSince(zxid: bigint): readonly UndoRecord<Position>[] {
    const first = this.#records.findLastIndex((record) => record.zxid === zxid);
    return first < 0 ? [] : this.#records.slice(first);
  }

  /** Undoes the newest `count` transactions. */
  undo(count: number): void {
    const { tree, sessions } = this.#database;
    const undone = this.#records.splice(this.#records.length - count).reverse();
    for (const { zxid, nodes, sessionId, timeoutMs, bytes } of undone) {
      restoreNodes(tree, nodes);
      if (timeoutMs === undefined) sessions.remove(sessionId);
      else sessions.add(sessionId, timeoutMs);
      tree.lastZxid = zxid;
      this.#bytes -= bytes;
    }
  }
}
