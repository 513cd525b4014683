/**
 * The znode tree that every server in an ensemble replicates (Apache's DataTree). Applying a transaction returns the
 * result for the reply and the changes for watches, in the order in which Apache triggers them.
 */

import { invariant } from '../../core/base/invariant.ts';
import { CONTAINER_EPHEMERAL_OWNER, encodeTtlOwner } from '../../core/model/create-mode.ts';
import { ErrorCode } from '../../core/model/error-code.ts';
import type { Stat } from '../../core/model/stat.ts';
import { CONFIG_NODE_PATH } from '../../core/model/znode-path.ts';
import { OpCode } from '../../core/wire/op-code.ts';
import type { Transaction, TxnBody, TxnHeader } from '../txn/transaction.ts';
import type {
  AppliedTxn,
  TxnApplyResult,
  NodeSummary,
  NodeWithData,
  ZnodeFieldsForReadReply,
  MutableTree,
} from './tree-reader.ts';
import type { TreeChange } from './tree-change.ts';
import { NODE_RECORD_FIELD_OFFSETS, NO_NODE_ID, ROOT_NODE_ID, type NodeRecordId } from './node-records.ts';
import { TreeState, type TreeTransactionContext } from './tree-state.ts';

export interface DataTreeOptions {
  /** Whether TTL znodes are enabled (zookeeper.extendedTypesEnabled). */
  readonly extendedTypes: boolean;
  /** The value of zookeeper.digest.enabled. If it is false, `digest` stays 0. */
  readonly digestEnabled: boolean;
  /** A 32-bit seed for hashing znode names. A random seed keeps clients from predicting collisions. */
  readonly hashSeed?: number;
}

type CreateBody = Extract<TxnBody, { readonly type: OpCode<'create' | 'create2' | 'createContainer' | 'createTtl'> }>;

const REPLAY_RESULT: TxnApplyResult = { type: OpCode.error, err: 0 };

export class DataTree implements MutableTree {
  /** The internal state, which is exposed only for the snapshot loader and the tree scan. */
  readonly state: TreeState;
  /**
   * The zxid of the last applied transaction or of the loaded snapshot. A new leader sets it to the first zxid of its
   * epoch, whose counter is 0.
   */
  lastZxid = 0n;

  constructor(options: DataTreeOptions) {
    const { extendedTypes, digestEnabled, hashSeed = 0 } = options;
    this.state = new TreeState({ extendedTypes, digestEnabled, hashSeed });
  }

  get digest(): bigint {
    return this.state.digest.value;
  }

  /** The number of znodes as Apache counts them, with the root counted twice (as "" and as "/"). */
  get nodeCount(): number {
    return this.state.store.count + 1;
  }

  get dataBytes(): number {
    return this.state.dataBytes;
  }

  get ephemeralCount(): number {
    return this.state.owners.ephemeralCount;
  }

  /** The number of distinct ACLs in use. */
  get aclCount(): number {
    return this.state.acls.size;
  }

  /** The size of the buffers that store the znodes outside the JavaScript heap. */
  get heldBytes(): number {
    return this.state.store.heldBytes;
  }

  has(path: string): boolean {
    return this.state.find(path) !== NO_NODE_ID;
  }

  node(path: string): NodeWithData | undefined {
    const id = this.state.find(path);
    if (id === NO_NODE_ID) return undefined;
    const { store } = this.state;
    return {
      data: store.data(id),
      acl: this.state.acl(id),
      czxid: store.long(id, NODE_RECORD_FIELD_OFFSETS.czxid),
      mzxid: store.long(id, NODE_RECORD_FIELD_OFFSETS.mzxid),
      pzxid: store.long(id, NODE_RECORD_FIELD_OFFSETS.pzxid),
      ctime: store.long(id, NODE_RECORD_FIELD_OFFSETS.ctime),
      mtime: store.long(id, NODE_RECORD_FIELD_OFFSETS.mtime),
      version: store.int(id, NODE_RECORD_FIELD_OFFSETS.version),
      cversion: store.int(id, NODE_RECORD_FIELD_OFFSETS.cversion),
      aversion: store.int(id, NODE_RECORD_FIELD_OFFSETS.aversion),
      ephemeralOwner: store.long(id, NODE_RECORD_FIELD_OFFSETS.owner),
      childCount: store.int(id, NODE_RECORD_FIELD_OFFSETS.childCount),
    };
  }

  summary(path: string): NodeSummary | undefined {
    const id = this.state.find(path);
    if (id === NO_NODE_ID) return undefined;
    const { store } = this.state;
    return {
      path,
      dataBytes: Math.max(store.dataLength(id), 0),
      content: store.content(id),
      acl: this.state.acl(id),
      czxid: store.long(id, NODE_RECORD_FIELD_OFFSETS.czxid),
      mzxid: store.long(id, NODE_RECORD_FIELD_OFFSETS.mzxid),
      pzxid: store.long(id, NODE_RECORD_FIELD_OFFSETS.pzxid),
      ctime: store.long(id, NODE_RECORD_FIELD_OFFSETS.ctime),
      mtime: store.long(id, NODE_RECORD_FIELD_OFFSETS.mtime),
      version: store.int(id, NODE_RECORD_FIELD_OFFSETS.version),
      cversion: store.int(id, NODE_RECORD_FIELD_OFFSETS.cversion),
      aversion: store.int(id, NODE_RECORD_FIELD_OFFSETS.aversion),
      ephemeralOwner: store.long(id, NODE_RECORD_FIELD_OFFSETS.owner),
      childCount: store.int(id, NODE_RECORD_FIELD_OFFSETS.childCount),
      digest: -1,
    };
  }

  stat(path: string): Stat | undefined {
    const id = this.state.find(path);
    return id === NO_NODE_ID ? undefined : this.#stat(id);
  }

  getNodeForReply(path: string): ZnodeFieldsForReadReply | undefined {
    const id = this.state.find(path);
    return id === NO_NODE_ID
      ? undefined
      : { path, data: this.state.store.dataView(id), acl: this.state.acl(id), stat: this.#stat(id) };
  }

  encodedChildren(path: string): Uint8Array {
    return this.state.store.encodedChildren(this.state.find(path));
  }

  /** Returns the child names in the order in which this process added them. */
  children(path: string): readonly string[] | undefined {
    const { store } = this.state;
    const parent = this.state.find(path);
    if (parent === NO_NODE_ID) return undefined;
    const names: string[] = [];
    for (let id = store.firstChild(parent); id !== NO_NODE_ID; id = store.nextSibling(id)) names.push(store.name(id));
    return names;
  }

  allChildrenNumber(path: string): number {
    const { store } = this.state;
    const subtreeRoot = this.state.find(path);
    if (subtreeRoot === NO_NODE_ID) return 0;
    if (subtreeRoot === ROOT_NODE_ID) return store.count - 1;
    let count = -1;
    for (let id = subtreeRoot; id !== NO_NODE_ID; id = store.nextInSubtree(id, subtreeRoot)) count++;
    return count;
  }

  ephemeralsOf(sessionId: bigint): readonly string[] {
    return Array.from(this.state.owners.getSessionNodes(sessionId) ?? [], (id) => this.state.pathOf(id));
  }

  sessionsWithEphemerals(): readonly bigint[] {
    return this.state.owners.sessions();
  }

  containers(): Iterable<string> {
    return this.#paths(this.state.owners.containers);
  }

  ttlNodes(): Iterable<string> {
    return this.#paths(this.state.owners.ttlNodes);
  }

  /** Returns the path itself or its closest ancestor that has a quota (Quotas, PathTrie). */
  findQuotaRoot(path: string): string | undefined {
    return this.state.quotas.findQuotaRoot(path);
  }

  apply(txn: Transaction): AppliedTxn {
    const changes: TreeChange[] = [];
    const context: TreeTransactionContext = { zxid: txn.header.zxid, timeMs: txn.header.timeMs, changes };
    const result = this.#apply(txn.header, txn.body, context);
    this.#advanceZxid(txn.header.zxid);
    return { result, changes };
  }

  /**
   * Sets the data of /zookeeper/config. Each member does this locally, without a transaction
   * (ZKDatabase.initConfigInZKDatabase).
   *
   * @param version The version of the configuration.
   * @param timeMs The current wall-clock time.
   */
  setConfig(text: Uint8Array, version: bigint, timeMs: bigint): void {
    this.state.setData(CONFIG_NODE_PATH, text, -1, { zxid: version, timeMs, changes: null });
  }

  /** Applies a transaction during log replay, without building a result or collecting changes. */
  replay(txn: Transaction): void {
    this.#apply(txn.header, txn.body, { zxid: txn.header.zxid, timeMs: txn.header.timeMs, changes: null });
    this.#advanceZxid(txn.header.zxid);
  }

  #advanceZxid(zxid: bigint): void {
    if (zxid > this.lastZxid) this.lastZxid = zxid;
  }

  #apply(header: TxnHeader, body: TxnBody, context: TreeTransactionContext): TxnApplyResult {
    switch (body.type) {
      case OpCode.create:
      case OpCode.create2:
      case OpCode.createContainer:
      case OpCode.createTtl:
        return this.#create(header, body, context);
      case OpCode.delete:
      case OpCode.deleteContainer: {
        const err = this.state.delete(body.path, context);
        return err === 0 ? { type: body.type, err: 0 } : { type: OpCode.error, err };
      }
      case OpCode.setData:
      case OpCode.reconfig: {
        const id = this.state.setData(body.path, body.data, body.version, context);
        return this.#toUpdateResult(body.type, body.path, id, body.data, context);
      }
      case OpCode.setAcl: {
        const id = this.state.setAcl(body.path, body.acl, body.version);
        return this.#toUpdateResult(7, body.path, id, null, context);
      }
      case OpCode.check:
      case OpCode.createSession:
        return { type: body.type, err: 0 };
      case OpCode.closeSession:
        this.#closeSession(header.sessionId, body.paths, context);
        return { type: OpCode.closeSession, err: 0 };
      case OpCode.error:
        return { type: OpCode.error, err: body.err };
      case OpCode.multi:
        return this.#multi(header, body.parts, context);
    }
  }

  #create(header: TxnHeader, body: CreateBody, context: TreeTransactionContext): TxnApplyResult {
    const { path, data, acl, parentCVersion } = body;
    const owner = getStoredEphemeralOwner(header, body);
    const id = this.state.create({ path, data, acl, owner, parentCVersion }, context);
    if (id < 0) return { type: OpCode.error, err: id };
    if (context.changes === null) return REPLAY_RESULT;
    return { type: body.type, err: 0, path, stat: this.#stat(id) };
  }

  #toUpdateResult(
    type: OpCode<'setData' | 'reconfig' | 'setAcl'>,
    path: string,
    id: number,
    data: Uint8Array | null,
    context: TreeTransactionContext,
  ): TxnApplyResult {
    if (id < 0) return { type: OpCode.error, err: id };
    if (context.changes === null) return REPLAY_RESULT;
    return { type, err: 0, path, stat: this.#stat(id), data };
  }

  /**
   * Applies a multi (DataTree.processTxn). If one of its operations has failed, nothing is applied, and the result of
   * every operation is an error result. The operations before the failed one get the code 0, and those after it get
   * RuntimeInconsistency.
   */
  #multi(header: TxnHeader, parts: readonly TxnBody[], context: TreeTransactionContext): TxnApplyResult {
    if (!parts.some((part) => part.type === OpCode.error)) {
      return { type: OpCode.multi, err: 0, parts: parts.map((part) => this.#apply(header, part, context)) };
    }
    let failed = false;
    const results = parts.map((part): TxnApplyResult => {
      if (part.type === OpCode.error) {
        failed = true;
        return { type: OpCode.error, err: part.err };
      }
      return { type: OpCode.error, err: failed ? ErrorCode.RuntimeInconsistency : 0 };
    });
    return { type: OpCode.multi, err: 0, parts: results };
  }

  /**
   * Deletes the listed paths in order, and then any ephemeral znodes that the session still owns
   * (DataTree.killSession).
   */
  #closeSession(sessionId: bigint, paths: readonly string[] | null, context: TreeTransactionContext): void {
    for (const path of paths ?? []) this.state.delete(path, context);
    for (const path of this.ephemeralsOf(sessionId)) this.state.delete(path, context);
  }

  #stat(id: NodeRecordId): Stat {
    const { store } = this.state;
    const numChildren = store.int(id, NODE_RECORD_FIELD_OFFSETS.childCount);
    return {
      czxid: store.long(id, NODE_RECORD_FIELD_OFFSETS.czxid),
      mzxid: store.long(id, NODE_RECORD_FIELD_OFFSETS.mzxid),
      ctime: store.long(id, NODE_RECORD_FIELD_OFFSETS.ctime),
      mtime: store.long(id, NODE_RECORD_FIELD_OFFSETS.mtime),
      version: store.int(id, NODE_RECORD_FIELD_OFFSETS.version),
      cversion: (store.int(id, NODE_RECORD_FIELD_OFFSETS.cversion) * 2 - numChildren) | 0,
      aversion: store.int(id, NODE_RECORD_FIELD_OFFSETS.aversion),
      ephemeralOwner: this.state.owners.toClientVisibleOwner(store.long(id, NODE_RECORD_FIELD_OFFSETS.owner)),
      dataLength: Math.max(store.dataLength(id), 0),
      numChildren,
      pzxid: store.long(id, NODE_RECORD_FIELD_OFFSETS.pzxid),
    };
  }

  *#paths(ids: Iterable<NodeRecordId>): IterableIterator<string> {
    for (const id of [...ids]) {
      invariant(id !== ROOT_NODE_ID, 'the root znode has an ephemeral owner');
      yield this.state.pathOf(id);
    }
  }
}

/** Returns the `ephemeralOwner` that a create transaction stores. */
export function getStoredEphemeralOwner(header: TxnHeader, body: CreateBody): bigint {
  if (body.type === OpCode.createContainer) return CONTAINER_EPHEMERAL_OWNER;
  if (body.type === OpCode.createTtl) return encodeTtlOwner(body.ttlMs);
  return body.ephemeral ? header.sessionId : 0n;
}
