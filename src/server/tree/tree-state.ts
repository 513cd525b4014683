/**
 * Holds the znode tree and all data derived from it: ACL references, ephemeral owners, quota usage, the digest and
 * sizes. Changes are applied without validation, and are recorded for triggering watches. When a log is replayed over a
 * fuzzy snapshot, a change may already be present. That case is handled as in Apache's DataTree.
 */

import { crc32 } from '../../core/base/checksum.ts';
import { READ_ACL, type Acl } from '../../core/model/acl.ts';
import { ErrorCode } from '../../core/model/error-code.ts';
import { CONFIG_NODE_PATH } from '../../core/model/znode-path.ts';
import { AclCache, OPEN_ACL_CACHE_INDEX } from './acl-cache.ts';
import type { TreeChange } from './tree-change.ts';
import { TreeDigestSum } from './digest-sum.ts';
import {
  NODE_RECORD_FIELD_OFFSETS,
  NodeRecordStore,
  NO_NODE_ID,
  ROOT_NODE_ID,
  type NodeRecordId,
} from './node-records.ts';
import { EphemeralOwnerIndex } from './owner-index.ts';
import { Utf8PathBuffer } from './path-buffer.ts';
import { QuotaTracker } from './quota-tracker.ts';

export interface TreeStateOptions {
  readonly extendedTypes: boolean;
  readonly digestEnabled: boolean;
  readonly hashSeed: number;
}

/** The fully resolved arguments for creating a znode. */
export interface NodeCreateParams {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  /** The stored owner: a session id, the container marker, a TTL marker with the time to live, or 0. */
  readonly owner: bigint;
  /** The parent's new cversion, or -1 to increment its current value. */
  readonly parentCVersion: number;
}

/**
 * The transaction that a change belongs to. `changes` collects the changes for watches, and is null during log replay.
 */
export interface TreeTransactionContext {
  readonly zxid: bigint;
  readonly timeMs: bigint;
  readonly changes: TreeChange[] | null;
}

const SLASH = 0x2f;
const NO_DATA = new Uint8Array(0);
/** The system znodes, in the order in which they appear in Apache's snapshots. */
const SYSTEM_PATHS = ['/zookeeper', CONFIG_NODE_PATH, '/zookeeper/quota'];
/** Marks a znode that has no digest, because it is excluded or digests are disabled. */
const UNDIGESTED = -1;

export class TreeState {
  readonly acls = new AclCache();
  readonly owners: EphemeralOwnerIndex;
  readonly quotas: QuotaTracker;
  readonly digest: TreeDigestSum;
  /** A reusable buffer that holds the path of the most recent lookup. */
  readonly path = new Utf8PathBuffer();
  /**
   * Listeners that are called just before a znode's ACL is replaced, with the znode's id and the key of its old ACL.
   * Each tree scan that is in progress adds a listener.
   */
  readonly aclListeners = new Set<(id: NodeRecordId, oldKey: bigint) => void>();
  readonly #hashSeed: number;
  #store: NodeRecordStore;
  #dataBytes = 0;

  constructor(options: TreeStateOptions) {
    this.#hashSeed = options.hashSeed;
    this.owners = new EphemeralOwnerIndex(options.extendedTypes);
    this.digest = new TreeDigestSum(options.digestEnabled);
    this.#store = new NodeRecordStore(options.hashSeed);
    this.quotas = new QuotaTracker(this);
    this.#store.setInt(ROOT_NODE_ID, NODE_RECORD_FIELD_OFFSETS.aclSlot, OPEN_ACL_CACHE_INDEX);
    this.#store.setData(ROOT_NODE_ID, NO_DATA);
    this.path.set('/');
    this.startDigest(ROOT_NODE_ID, NO_DATA);
    this.addToSize(1, 0);
    this.addSystemNodes();
  }

  get store(): NodeRecordStore {
    return this.#store;
  }

  /** The total length of all paths plus the size of all data, like Apache's approximate_data_size. */
  get dataBytes(): number {
    return this.#dataBytes;
  }

  addToSize(pathLength: number, bytes: number): void {
    this.#dataBytes += pathLength + bytes;
  }

  /** Returns the id of the znode at the path, or NO_NODE_ID if the znode does not exist or the path is invalid. */
  find(path: string): NodeRecordId {
    this.path.set(path);
    return this.locate(this.path.length);
  }

  /** Returns the znode whose path is the first `end` bytes of `this.path`. */
  locate(end: number): NodeRecordId {
    const { bytes } = this.path;
    if (end > 0 && bytes[0] !== SLASH) return NO_NODE_ID;
    let id: NodeRecordId = ROOT_NODE_ID;
    for (let from = 1; from <= end && id !== NO_NODE_ID;) {
      let to = from;
      while (to < end && bytes[to] !== SLASH) to++;
      id = this.#store.find(id, bytes, from, to);
      from = to + 1;
    }
    return id;
  }

  pathOf(id: NodeRecordId): string {
    if (id === ROOT_NODE_ID) return '/';
    let path = '';
    for (let at = id; at !== ROOT_NODE_ID; at = this.#store.parent(at)) path = `/${this.#store.name(at)}${path}`;
    return path;
  }

  acl(id: NodeRecordId): readonly Acl[] {
    return this.acls.acl(this.#store.int(id, NODE_RECORD_FIELD_OFFSETS.aclSlot));
  }

  /**
   * Creates a znode (DataTree.createNode).
   *
   * @returns The znode's id, or a negative error code: NoNode if the parent is missing, NodeExists if the znode exists.
   */
  create(creation: NodeCreateParams, context: TreeTransactionContext): number {
    const { path } = this;
    path.set(creation.path);
    const slash = path.lastSlash();
    const parent = slash < 0 ? NO_NODE_ID : this.locate(slash);
    if (parent === NO_NODE_ID) return ErrorCode.NoNode;

    const store = this.#store;
    const slot = this.acls.acquire(creation.acl);
    const existing = store.find(parent, path.bytes, slash + 1, path.length);
    this.#raiseCVersion(parent, slash, creation.parentCVersion, context.zxid);
    if (existing !== NO_NODE_ID) {
      this.#replaceAcl(existing, slot);
      return ErrorCode.NodeExists;
    }

    const id = this.#insertNode(parent, slash, slot, creation, context);
    const bytes = creation.data === null ? 0 : creation.data.length;
    this.addToSize(creation.path.length, bytes);
    this.quotas.onCreated(creation.path, bytes);
    this.#recordChange(context, 'created', creation.path, bytes, this.acls.acl(slot), parent);
    return id;
  }

  /**
   * Deletes a znode (DataTree.deleteNode). As in Apache's server, the parent's pzxid is updated even if the znode is
   * missing.
   *
   * @returns 0, or the error code NoNode.
   */
  delete(nodePath: string, context: TreeTransactionContext): number {
    const { path } = this;
    path.set(nodePath);
    const slash = path.lastSlash();
    const parent = slash < 0 ? NO_NODE_ID : this.locate(slash);
    if (parent === NO_NODE_ID) return ErrorCode.NoNode;

    const store = this.#store;
    if (context.zxid > store.long(parent, NODE_RECORD_FIELD_OFFSETS.pzxid)) {
      const before = this.#digestOf(parent, slash);
      store.setLong(parent, NODE_RECORD_FIELD_OFFSETS.pzxid, context.zxid);
      this.#updateDigest(before, parent);
    }

    const id = store.find(parent, path.bytes, slash + 1, path.length);
    if (id === NO_NODE_ID) return ErrorCode.NoNode;
    const acl = this.acl(id);
    // A znode that is being deleted can have children only during log replay. The fuzzy snapshot may contain a newer
    // znode with the same path, and that znode may have children.
    if (store.firstChild(id) !== NO_NODE_ID) this.#deleteDescendants(id, { ...context, changes: null });

    path.set(nodePath);
    const before = this.#digestOf(id, path.length);
    if (before !== UNDIGESTED) this.digest.replace(before, 0);

    const bytes = Math.max(store.dataLength(id), 0);
    this.owners.remove(id, store.long(id, NODE_RECORD_FIELD_OFFSETS.owner));
    this.acls.release(store.int(id, NODE_RECORD_FIELD_OFFSETS.aclSlot));
    store.remove(id);

    this.addToSize(-nodePath.length, -bytes);
    this.quotas.onDeleted(nodePath, bytes);
    this.#recordChange(context, 'deleted', nodePath, 0, acl, parent);
    return 0;
  }

  /** Replaces a znode's data (DataTree.setData). Returns the znode's id, or the error code NoNode. */
  setData(nodePath: string, data: Uint8Array | null, version: number, context: TreeTransactionContext): number {
    const id = this.find(nodePath);
    if (id === NO_NODE_ID) return ErrorCode.NoNode;

    const store = this.#store;
    const before = this.#digestOf(id, this.path.length);
    const sizeDelta = (data === null ? 0 : data.length) - Math.max(store.dataLength(id), 0);

    store.setData(id, data);
    store.setLong(id, NODE_RECORD_FIELD_OFFSETS.mtime, context.timeMs);
    store.setLong(id, NODE_RECORD_FIELD_OFFSETS.mzxid, context.zxid);
    store.setInt(id, NODE_RECORD_FIELD_OFFSETS.version, version);
    if (before !== UNDIGESTED) {
      this.digest.replace(before, 0);
      this.startDigest(id, data);
    }

    this.addToSize(0, sizeDelta);
    this.quotas.updateUsage(nodePath, sizeDelta, 0);
    this.#recordChange(context, 'data', nodePath, data?.length ?? 0, this.acl(id), ROOT_NODE_ID);
    return id;
  }

  /** Replaces a znode's ACL (DataTree.setACL). Returns the znode's id, or the error code NoNode. */
  setAcl(nodePath: string, acl: readonly Acl[], version: number): number {
    const id = this.find(nodePath);
    if (id === NO_NODE_ID) return ErrorCode.NoNode;
    const before = this.#digestOf(id, this.path.length);
    this.#store.setInt(id, NODE_RECORD_FIELD_OFFSETS.aversion, version);
    this.#replaceAcl(id, this.acls.acquire(acl));
    this.#updateDigest(before, id);
    return id;
  }

  /** Adds a znode to the tree digest, using its current fields. Its path must be in `this.path`. */
  startDigest(id: NodeRecordId, data: Uint8Array | null): void {
    if (!this.digest.enabled || this.path.isSystem(this.path.length)) return;
    const pathChecksum = crc32(this.path.bytes, 0, 0, this.path.length);
    this.#store.setContent(id, data === null ? pathChecksum : crc32(data, pathChecksum));
    this.digest.replace(0, this.#store.digest(id));
  }

  /** Creates any missing system znodes (DataTree's constructor and addConfigNode). */
  addSystemNodes(): void {
    const initialContext: TreeTransactionContext = { zxid: 0n, timeMs: 0n, changes: null };
    for (const path of SYSTEM_PATHS) {
      if (this.find(path) !== NO_NODE_ID) continue;
      const slash = this.path.lastSlash();
      const creation: NodeCreateParams = { path, data: NO_DATA, acl: [], owner: 0n, parentCVersion: 0 };
      this.#insertNode(this.locate(slash), slash, OPEN_ACL_CACHE_INDEX, creation, initialContext);
      this.addToSize(path.length, 0);
      if (path === CONFIG_NODE_PATH) this.setAcl(path, READ_ACL, -1);
    }
  }

  /** Removes all data, including the system znodes. */
  clear(): void {
    this.#store = new NodeRecordStore(this.#hashSeed);
    this.owners.clear();
    this.quotas.clear();
    this.digest.clear();
    this.acls.clear();
    this.#dataBytes = 0;
  }

  /**
   * Deletes all descendants of a znode, deepest first. Recursion is avoided, because clients can create a tree that is
   * deep enough to overflow the stack.
   */
  #deleteDescendants(top: NodeRecordId, context: TreeTransactionContext): void {
    const store = this.#store;
    const descendants: NodeRecordId[] = [];
    for (let id = store.firstChild(top); id !== NO_NODE_ID; id = store.nextInSubtree(id, top)) descendants.push(id);
    for (const id of descendants.reverse()) this.delete(this.pathOf(id), context);
  }

  /** Inserts the znode whose path is in `this.path` under the given parent. */
  #insertNode(
    parent: NodeRecordId,
    slash: number,
    slot: number,
    creation: NodeCreateParams,
    context: TreeTransactionContext,
  ): NodeRecordId {
    const store = this.#store;
    const id = store.add(parent, this.path.bytes, slash + 1, this.path.length);
    // mzxid and pzxid default to czxid, and mtime defaults to ctime, so they are not set here.
    store.setLong(id, NODE_RECORD_FIELD_OFFSETS.czxid, context.zxid);
    store.setLong(id, NODE_RECORD_FIELD_OFFSETS.ctime, context.timeMs);
    store.setLong(id, NODE_RECORD_FIELD_OFFSETS.owner, creation.owner);
    store.setInt(id, NODE_RECORD_FIELD_OFFSETS.aclSlot, slot);
    store.setData(id, creation.data);
    this.startDigest(id, creation.data);
    this.owners.add(id, creation.owner);
    return id;
  }

  #raiseCVersion(parent: NodeRecordId, slash: number, cversion: number, zxid: bigint): void {
    const store = this.#store;
    const current = store.int(parent, NODE_RECORD_FIELD_OFFSETS.cversion);
    const next = cversion === -1 ? (current + 1) | 0 : cversion;
    if (next <= current) return;
    const before = this.#digestOf(parent, slash);
    store.setInt(parent, NODE_RECORD_FIELD_OFFSETS.cversion, next);
    store.setLong(parent, NODE_RECORD_FIELD_OFFSETS.pzxid, zxid);
    this.#updateDigest(before, parent);
  }

  #replaceAcl(id: NodeRecordId, slot: number): void {
    const old = this.#store.int(id, NODE_RECORD_FIELD_OFFSETS.aclSlot);
    for (const listener of this.aclListeners) listener(id, this.acls.key(old));
    this.acls.release(old);
    this.#store.setInt(id, NODE_RECORD_FIELD_OFFSETS.aclSlot, slot);
  }

  /** Returns the digest of the znode whose path is the first `end` bytes of `this.path`. */
  #digestOf(id: NodeRecordId, end: number): number {
    return this.digest.enabled && !this.path.isSystem(end) ? this.#store.digest(id) : UNDIGESTED;
  }

  #updateDigest(before: number, id: NodeRecordId): void {
    if (before !== UNDIGESTED) this.digest.replace(before, this.#store.digest(id));
  }

  #recordChange(
    context: TreeTransactionContext,
    kind: TreeChange['kind'],
    path: string,
    dataBytes: number,
    acl: readonly Acl[],
    parent: NodeRecordId,
  ): void {
    context.changes?.push({ kind, path, zxid: context.zxid, dataBytes, acl, parentAcl: this.acl(parent) });
  }
}
