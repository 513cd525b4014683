/**
 * Walks the tree in preorder to produce a fuzzy snapshot, while transactions keep changing the tree. Znodes created
 * after the walk started are skipped, because replaying the transaction log adds them. A modified znode is reported in
 * its current state, but always with an ACL that existed when the walk started.
 */

import { invariant } from '../../core/base/invariant.ts';
import type { SnapshotAcl, SnapshotNode } from '../txn/snapshot-content.ts';
import { NODE_RECORD_FIELD_OFFSETS, NO_NODE_ID, ROOT_NODE_ID, type NodeRecordId } from './node-records.ts';
import { Utf8PathBuffer } from './path-buffer.ts';
import type { TreeState } from './tree-state.ts';

interface Level {
  readonly parent: NodeRecordId;
  /** The length in bytes of the parent's path. */
  readonly pathLength: number;
  readonly children: Int32Array;
  next: number;
}

type ScannedNode = { -readonly [K in keyof SnapshotNode]: SnapshotNode[K] };

export class FuzzySnapshotTreeWalk {
  readonly acls: readonly SnapshotAcl[];
  readonly #state: TreeState;
  readonly #zxid: bigint;
  readonly #lastKey: bigint;
  /** For each znode whose ACL was replaced during the walk, the key of its original ACL in the ACL cache. */
  readonly #oldKeys = new Map<NodeRecordId, bigint>();
  readonly #path = new Utf8PathBuffer();
  readonly #onAcl = (id: NodeRecordId, oldKey: bigint): void => {
    if (oldKey <= this.#lastKey && !this.#oldKeys.has(id)) this.#oldKeys.set(id, oldKey);
  };

  /** @param zxid The tree's last zxid at the start of the walk. */
  constructor(state: TreeState, zxid: bigint) {
    this.#state = state;
    this.#zxid = zxid;
    this.#lastKey = state.acls.lastKey;
    this.acls = state.acls.all();
    state.aclListeners.add(this.#onAcl);
  }

  /** Ends the scan and stops tracking ACL changes. */
  release(): void {
    this.#state.aclListeners.delete(this.#onAcl);
  }

  /** Yields every znode. The same object is reused for each one. */
  *nodes(): IterableIterator<SnapshotNode> {
    const { store } = this.#state;
    const node = createEmptyNode();
    this.#path.set('/');
    yield this.#fill(node, ROOT_NODE_ID);
    const levels = [this.#level(ROOT_NODE_ID)];
    while (levels.length > 0) {
      const level = levels[levels.length - 1] as Level;
      if (level.next === level.children.length) {
        levels.pop();
        continue;
      }
      const id = level.children[level.next++] as NodeRecordId;
      // Skip a znode that was deleted during the walk. Its id may have been reused for a new znode, which the czxid
      // check also skips.
      if (!store.isChildOf(id, level.parent) || store.long(id, NODE_RECORD_FIELD_OFFSETS.czxid) > this.#zxid) continue;
      this.#path.length = level.pathLength;
      this.#path.push(store.nameBytes(id));
      const childLevel = store.firstChild(id) === NO_NODE_ID ? null : this.#level(id);
      yield this.#fill(node, id);
      if (childLevel !== null) levels.push(childLevel);
    }
  }

  #level(parent: NodeRecordId): Level {
    const { store } = this.#state;
    const children = new Int32Array(store.int(parent, NODE_RECORD_FIELD_OFFSETS.childCount));
    let at = 0;
    for (let id = store.firstChild(parent); id !== NO_NODE_ID; id = store.nextSibling(id)) children[at++] = id;
    return { parent, pathLength: this.#path.length, children, next: 0 };
  }

  #fill(node: ScannedNode, id: NodeRecordId): SnapshotNode {
    const { store, acls } = this.#state;
    const key = acls.key(store.int(id, NODE_RECORD_FIELD_OFFSETS.aclSlot));

    node.path = this.#path.bytes.subarray(0, this.#path.length);
    node.data = store.dataView(id);
    node.aclKey = key <= this.#lastKey ? key : this.#oldKey(id);

    node.czxid = store.long(id, NODE_RECORD_FIELD_OFFSETS.czxid);
    node.mzxid = store.long(id, NODE_RECORD_FIELD_OFFSETS.mzxid);
    node.pzxid = store.long(id, NODE_RECORD_FIELD_OFFSETS.pzxid);
    node.ctime = store.long(id, NODE_RECORD_FIELD_OFFSETS.ctime);
    node.mtime = store.long(id, NODE_RECORD_FIELD_OFFSETS.mtime);
    node.version = store.int(id, NODE_RECORD_FIELD_OFFSETS.version);
    node.cversion = store.int(id, NODE_RECORD_FIELD_OFFSETS.cversion);
    node.aversion = store.int(id, NODE_RECORD_FIELD_OFFSETS.aversion);
    node.ephemeralOwner = store.long(id, NODE_RECORD_FIELD_OFFSETS.owner);
    return node;
  }

  /**
   * Returns the key of the ACL that a znode had when the scan started. The snapshot contains only the ACLs that existed
   * at that time. A newer ACL is set again when the transaction log is replayed.
   */
  #oldKey(id: NodeRecordId): bigint {
    const key = this.#oldKeys.get(id);
    invariant(key !== undefined, `znode ${id} refers to an unknown ACL`);
    return key;
  }
}

function createEmptyNode(): ScannedNode {
  return {
    path: new Uint8Array(0),
    data: null,
    aclKey: 0n,
    czxid: 0n,
    mzxid: 0n,
    ctime: 0n,
    mtime: 0n,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: 0n,
    pzxid: 0n,
  };
}
