/** Builds a tree from the ACLs and znodes of a snapshot (DataTree.deserialize). */

import { WireError } from '../../core/model/errors.ts';
import type { SnapshotAcl, SnapshotNode } from '../txn/snapshot-content.ts';
import { NODE_RECORD_FIELD_OFFSETS, NO_NODE_ID, ROOT_NODE_ID, type NodeRecordId } from './node-records.ts';
import type { TreeState } from './tree-state.ts';

export class SnapshotTreeLoader {
  readonly #state: TreeState;
  #started = false;
  #hasRoot = false;

  constructor(state: TreeState) {
    this.#state = state;
  }

  addAcl(acl: SnapshotAcl): void {
    this.#begin();
    this.#state.acls.load(acl);
  }

  /**
   * Adds a znode from the snapshot to the tree.
   *
   * @throws WireError if the znode is a duplicate or its parent has not been loaded.
   */
  addNode(node: SnapshotNode): void {
    this.#begin();
    const { path, store } = this.#state;
    path.setBytes(node.path);
    const id = path.length === 0 ? this.#root() : this.#child();

    store.setLong(id, NODE_RECORD_FIELD_OFFSETS.czxid, node.czxid);
    store.setLong(id, NODE_RECORD_FIELD_OFFSETS.ctime, node.ctime);
    store.setLong(id, NODE_RECORD_FIELD_OFFSETS.mzxid, node.mzxid);
    store.setLong(id, NODE_RECORD_FIELD_OFFSETS.pzxid, node.pzxid);
    store.setLong(id, NODE_RECORD_FIELD_OFFSETS.mtime, node.mtime);
    store.setInt(id, NODE_RECORD_FIELD_OFFSETS.version, node.version);
    store.setInt(id, NODE_RECORD_FIELD_OFFSETS.cversion, node.cversion);
    store.setInt(id, NODE_RECORD_FIELD_OFFSETS.aversion, node.aversion);
    store.setLong(id, NODE_RECORD_FIELD_OFFSETS.owner, node.ephemeralOwner);
    store.setInt(id, NODE_RECORD_FIELD_OFFSETS.aclSlot, this.#state.acls.acquireByKey(node.aclKey));

    store.setData(id, node.data);
    this.#state.startDigest(id, node.data);
    if (id !== ROOT_NODE_ID) this.#state.owners.add(id, node.ephemeralOwner);

    const bytes = node.data === null ? 0 : node.data.length;
    // After loading, Apache counts the root's data twice, because the root is stored as both "" and "/".
    this.#state.addToSize(id === ROOT_NODE_ID ? 1 : path.utf16Length(), id === ROOT_NODE_ID ? 2 * bytes : bytes);
  }

  /**
   * Completes the tree after the last znode.
   *
   * @throws WireError if the snapshot had no root.
   */
  finish(): void {
    if (!this.#hasRoot) throw new WireError('the snapshot has no root znode');
    this.#state.acls.purgeUnused();
    this.#state.addSystemNodes();
    this.#state.quotas.rebuild();
  }

  #begin(): void {
    if (!this.#started) this.#state.clear();
    this.#started = true;
  }

  #root(): NodeRecordId {
    if (this.#hasRoot) throw new WireError('the snapshot has two root znodes');
    this.#hasRoot = true;
    return ROOT_NODE_ID;
  }

  #child(): NodeRecordId {
    const { path, store } = this.#state;
    const slash = path.lastSlash();
    const parent = slash < 0 || !this.#hasRoot ? NO_NODE_ID : this.#state.locate(slash);
    if (parent === NO_NODE_ID || slash === path.length - 1) throw new WireError('a znode appears before its parent');
    if (store.find(parent, path.bytes, slash + 1, path.length) !== NO_NODE_ID)
      throw new WireError('a znode appears twice');
    return store.add(parent, path.bytes, slash + 1, path.length);
  }
}
