/**
 * Stores znodes as fixed-size records in large buffers, so even a million znodes add no garbage collection cost. The
 * records are linked as a tree, and one hash table indexes them by (parent, name). A znode gets a second, extension
 * record for its other fields when it is modified or gains a child.
 */

import { crc32 } from '../../core/base/checksum.ts';
import { invariant } from '../../core/base/invariant.ts';
import { decodeUtf8 } from '../../core/base/utf8.ts';
import { JuteWriter } from '../../core/wire/jute/jute-writer.ts';
import { ByteBlockAllocator } from './byte-heap.ts';
import { ChildrenCache } from './children-cache.ts';
import { FixedSizeRecordAllocator } from './record-slab.ts';

/** The index of a znode's record. It is reused after the znode is deleted. */
export type NodeRecordId = number;

export const NO_NODE_ID: NodeRecordId = -1;
export const ROOT_NODE_ID: NodeRecordId = 0;

/** Field offsets from this value upward belong to the extension record. */
const EXT = 64;

/** The byte offsets of a znode's fields. Fields from EXT upward are stored only if they are not the default. */
export const NODE_RECORD_FIELD_OFFSETS = {
  czxid: 0,
  ctime: 8,
  aclSlot: 16,
  mzxid: 64,
  pzxid: 72,
  mtime: 80,
  owner: 88,
  version: 96,
  cversion: 100,
  aversion: 104,
  childCount: 108,
} as const;

export type NodeRecordInt64Offset = 0 | 8 | 64 | 72 | 80 | 88;
export type NodeRecordInt32Offset = 16 | 96 | 100 | 104 | 108;

const PARENT = 20;
const NEXT = 24;
/** The previous sibling. For the first child, it is the last child. */
const PREV = 28;
const NAME = 32;
const NAME_BYTES = 36;
const DATA = 40;
/** The length of the data, or -1 for null data. */
const DATA_BYTES = 44;
/** The CRC-32 of the path and the data. */
const CONTENT = 48;
const HASH_NEXT = 52;
/** The field that holds the extension record's id plus one. 0 means no extension record. */
const EXT_ID = 56;
const NODE_BYTES = 60;
const FIRST = 112;
const EXT_BYTES = 52;

const CHUNK_SHIFT = 11;
const MIN_BUCKETS = 1024;
/** A freed record has this value in its PARENT field. */
const FREED = -2;
const NO_CHILDREN = new Uint8Array(4);
const listWriter = new JuteWriter();

const digested = new Uint8Array(60);
const digestedView = new DataView(digested.buffer);

export class NodeRecordStore {
  readonly #heap = new ByteBlockAllocator();
  readonly #nodes = new FixedSizeRecordAllocator(NODE_BYTES, CHUNK_SHIFT);
  readonly #ext = new FixedSizeRecordAllocator(EXT_BYTES, CHUNK_SHIFT);
  readonly #lists = new ChildrenCache();
  readonly #seed: number;
  #buckets = new Int32Array(MIN_BUCKETS).fill(NO_NODE_ID);
  #count = 0;

  /** @param seed The hash seed, which keeps clients from predicting collisions. */
  constructor(seed: number) {
    this.#seed = seed;
    this.#allocate(NO_NODE_ID);
  }

  /** The number of znodes. The root counts as one. */
  get count(): number {
    return this.#count;
  }

  /** The total size of all buffers. */
  get heldBytes(): number {
    return this.#nodes.heldBytes + this.#ext.heldBytes + this.#buckets.byteLength + this.#heap.heldBytes;
  }

  long(id: NodeRecordId, field: NodeRecordInt64Offset): bigint {
    if (field < EXT) return this.#nodes.long(id, field);
    const ext = this.#nodes.int(id, EXT_ID);
    if (ext !== 0) return this.#ext.long(ext - 1, field - EXT);
    if (field === NODE_RECORD_FIELD_OFFSETS.owner) return 0n;
    return this.#nodes.long(
      id,
      field === NODE_RECORD_FIELD_OFFSETS.mtime ? NODE_RECORD_FIELD_OFFSETS.ctime : NODE_RECORD_FIELD_OFFSETS.czxid,
    );
  }

  /** Sets a 64-bit field. Set czxid and ctime first, because mzxid, pzxid and mtime default to them. */
  setLong(id: NodeRecordId, field: NodeRecordInt64Offset, value: bigint): void {
    if (field < EXT) this.#nodes.setLong(id, field, value);
    else if (this.#nodes.int(id, EXT_ID) !== 0 || this.long(id, field) !== value)
      this.#ext.setLong(this.#ensureExt(id), field - EXT, value);
  }

  int(id: NodeRecordId, field: NodeRecordInt32Offset): number {
    return field < EXT ? this.#nodes.int(id, field) : this.#extInt(id, field);
  }

  setInt(id: NodeRecordId, field: Exclude<NodeRecordInt32Offset, 108>, value: number): void {
    if (field < EXT) this.#nodes.setInt(id, field, value);
    else if (this.#extInt(id, field) !== value) this.#ext.setInt(this.#ensureExt(id), field - EXT, value);
  }

  parent(id: NodeRecordId): NodeRecordId {
    return this.#nodes.int(id, PARENT);
  }

  firstChild(id: NodeRecordId): NodeRecordId {
    const ext = this.#nodes.int(id, EXT_ID);
    return ext === 0 ? NO_NODE_ID : this.#ext.int(ext - 1, FIRST - EXT);
  }

  /** Returns the next younger sibling, or NO_NODE_ID. */
  nextSibling(id: NodeRecordId): NodeRecordId {
    return this.#nodes.int(id, NEXT);
  }

  /** Returns the znode after `id` in a preorder walk of the subtree at `top`, or NO_NODE_ID at the end. */
  nextInSubtree(id: NodeRecordId, top: NodeRecordId): NodeRecordId {
    const child = this.firstChild(id);
    if (child !== NO_NODE_ID) return child;
    for (let at = id; at !== top; at = this.parent(at)) {
      const next = this.nextSibling(at);
      if (next !== NO_NODE_ID) return next;
    }
    return NO_NODE_ID;
  }

  /** Returns the child whose name is bytes[from, to), or NO_NODE_ID if none exists. */
  find(parent: NodeRecordId, bytes: Uint8Array, from: number, to: number): NodeRecordId {
    let id = this.#buckets[this.#bucket(parent, bytes, from, to)] as NodeRecordId;
    while (id !== NO_NODE_ID) {
      if (this.#nodes.int(id, PARENT) === parent && this.#isNamed(id, bytes, from, to)) return id;
      id = this.#nodes.int(id, HASH_NEXT);
    }
    return NO_NODE_ID;
  }

  /** Adds a new child as the last sibling. Its fields are 0 and its data is null. The name must not exist yet. */
  add(parent: NodeRecordId, bytes: Uint8Array, from: number, to: number): NodeRecordId {
    if (this.#count >= this.#buckets.length) this.#rehash(this.#buckets.length * 2);
    const id = this.#allocate(parent);
    this.#nodes.setInt(id, NAME, this.#heap.put(bytes, from, to));
    this.#nodes.setInt(id, NAME_BYTES, to - from);
    this.#chain(id, this.#bucket(parent, bytes, from, to));
    this.#linkLast(parent, id);
    this.#lists.invalidate(parent);
    return id;
  }

  /** Removes a znode that has no children. */
  remove(id: NodeRecordId): void {
    invariant(this.firstChild(id) === NO_NODE_ID && id !== ROOT_NODE_ID, `cannot remove znode ${id}`);

    this.#unchain(id);
    this.#unlink(id);
    this.#lists.invalidate(this.parent(id));

    this.#heap.free(this.#nodes.int(id, NAME), this.#nodes.int(id, NAME_BYTES));
    this.#freeData(id);
    const ext = this.#nodes.int(id, EXT_ID);
    if (ext !== 0) this.#ext.free(ext - 1);
    this.#nodes.setInt(id, EXT_ID, 0);

    this.#nodes.setInt(id, PARENT, FREED);
    this.#count--;
    this.#nodes.free(id);
  }

  /** Returns whether the record is currently a child of `parent`. */
  isChildOf(id: NodeRecordId, parent: NodeRecordId): boolean {
    return this.#nodes.int(id, PARENT) === parent;
  }

  name(id: NodeRecordId): string {
    const ref = this.#nodes.int(id, NAME);
    const at = this.#heap.offsetOf(ref);
    return decodeUtf8(this.#heap.chunkOf(ref), at, at + this.#nodes.int(id, NAME_BYTES));
  }

  /** Returns a view of the UTF-8 name, which is valid until the znode is removed. */
  nameBytes(id: NodeRecordId): Uint8Array {
    return this.#heap.view(this.#nodes.int(id, NAME), this.#nodes.int(id, NAME_BYTES));
  }

  /** Returns the child names encoded as a Jute vector of strings. The caller must not modify the result. */
  encodedChildren(parent: NodeRecordId): Uint8Array {
    const cached = this.firstChild(parent) === NO_NODE_ID ? NO_CHILDREN : this.#lists.get(parent);
    if (cached !== undefined) return cached;
    listWriter.int(this.int(parent, NODE_RECORD_FIELD_OFFSETS.childCount));
    for (let id = this.firstChild(parent); id !== NO_NODE_ID; id = this.nextSibling(id))
      listWriter.buffer(this.nameBytes(id));
    const list = listWriter.take();
    this.#lists.set(parent, list);
    return list;
  }

  /** Returns the length of the data, or -1 for null data. */
  dataLength(id: NodeRecordId): number {
    return this.#nodes.int(id, DATA_BYTES);
  }

  /** Returns a copy of the data that later changes do not affect. */
  data(id: NodeRecordId): Uint8Array | null {
    const length = this.dataLength(id);
    return length < 0 ? null : this.#heap.copy(this.#nodes.int(id, DATA), length);
  }

  /** Returns a view of the data, which is valid until the data is replaced or the znode is removed. */
  dataView(id: NodeRecordId): Uint8Array | null {
    const length = this.dataLength(id);
    return length < 0 ? null : this.#heap.view(this.#nodes.int(id, DATA), length);
  }

  /** Stores a copy of the data. */
  setData(id: NodeRecordId, data: Uint8Array | null): void {
    this.#freeData(id);
    this.#nodes.setInt(id, DATA, data === null ? 0 : this.#heap.put(data));
    this.#nodes.setInt(id, DATA_BYTES, data === null ? -1 : data.length);
  }

  /** Returns the CRC-32 of the znode's path and data as an unsigned integer. */
  content(id: NodeRecordId): number {
    return this.#nodes.int(id, CONTENT) >>> 0;
  }

  /** Stores the CRC-32 of the znode's path and data, which `digest` uses as its starting value. */
  setContent(id: NodeRecordId, checksum: number): void {
    this.#nodes.setInt(id, CONTENT, checksum | 0);
  }

  /** Computes the znode's unsigned 32-bit digest from its stat and its stored CRC-32 (DigestCalculator). */
  digest(id: NodeRecordId): number {
    const nodes = this.#nodes;
    nodes.copyLong(id, NODE_RECORD_FIELD_OFFSETS.czxid, digestedView, 0);
    nodes.copyLong(id, NODE_RECORD_FIELD_OFFSETS.ctime, digestedView, 24);
    const extId = nodes.int(id, EXT_ID);
    if (extId === 0) {
      nodes.copyLong(id, NODE_RECORD_FIELD_OFFSETS.czxid, digestedView, 8);
      nodes.copyLong(id, NODE_RECORD_FIELD_OFFSETS.czxid, digestedView, 16);
      nodes.copyLong(id, NODE_RECORD_FIELD_OFFSETS.ctime, digestedView, 32);
      digested.fill(0, 40);
    } else {
      const ext = this.#ext;
      ext.copyLong(extId - 1, NODE_RECORD_FIELD_OFFSETS.mzxid - EXT, digestedView, 8);
      ext.copyLong(extId - 1, NODE_RECORD_FIELD_OFFSETS.pzxid - EXT, digestedView, 16);
      ext.copyLong(extId - 1, NODE_RECORD_FIELD_OFFSETS.mtime - EXT, digestedView, 32);
      digestedView.setInt32(40, ext.int(extId - 1, NODE_RECORD_FIELD_OFFSETS.version - EXT));
      digestedView.setInt32(44, ext.int(extId - 1, NODE_RECORD_FIELD_OFFSETS.cversion - EXT));
      digestedView.setInt32(48, ext.int(extId - 1, NODE_RECORD_FIELD_OFFSETS.aversion - EXT));
      ext.copyLong(extId - 1, NODE_RECORD_FIELD_OFFSETS.owner - EXT, digestedView, 52);
    }
    return crc32(digested, this.#nodes.int(id, CONTENT));
  }

  /** Reads an extension field. Returns 0 if the znode has no extension record. */
  #extInt(id: NodeRecordId, field: number): number {
    const ext = this.#nodes.int(id, EXT_ID);
    return ext === 0 ? 0 : this.#ext.int(ext - 1, field - EXT);
  }

  /** Returns the id of the znode's extension record, creating it with the default values if necessary. */
  #ensureExt(id: NodeRecordId): number {
    const extId = this.#nodes.int(id, EXT_ID);
    if (extId !== 0) return extId - 1;
    const ext = this.#ext.allocate();
    const czxid = this.#nodes.long(id, NODE_RECORD_FIELD_OFFSETS.czxid);
    this.#ext.setLong(ext, NODE_RECORD_FIELD_OFFSETS.mzxid - EXT, czxid);
    this.#ext.setLong(ext, NODE_RECORD_FIELD_OFFSETS.pzxid - EXT, czxid);
    this.#ext.setLong(
      ext,
      NODE_RECORD_FIELD_OFFSETS.mtime - EXT,
      this.#nodes.long(id, NODE_RECORD_FIELD_OFFSETS.ctime),
    );
    this.#ext.setInt(ext, FIRST - EXT, NO_NODE_ID);
    this.#nodes.setInt(id, EXT_ID, ext + 1);
    return ext;
  }

  #allocate(parent: NodeRecordId): NodeRecordId {
    const id = this.#nodes.allocate();
    this.#count++;
    this.#nodes.setInt(id, PARENT, parent);
    this.#nodes.setInt(id, NEXT, NO_NODE_ID);
    this.#nodes.setInt(id, PREV, NO_NODE_ID);
    this.#nodes.setInt(id, DATA_BYTES, -1);
    this.#nodes.setInt(id, HASH_NEXT, NO_NODE_ID);
    return id;
  }

  #freeData(id: NodeRecordId): void {
    const length = this.dataLength(id);
    if (length > 0) this.#heap.free(this.#nodes.int(id, DATA), length);
  }

  #linkLast(parent: NodeRecordId, id: NodeRecordId): void {
    const ext = this.#ensureExt(parent);
    const first = this.#ext.int(ext, FIRST - EXT);
    if (first === NO_NODE_ID) {
      this.#ext.setInt(ext, FIRST - EXT, id);
      this.#nodes.setInt(id, PREV, id);
    } else {
      const last = this.#nodes.int(first, PREV);
      this.#nodes.setInt(last, NEXT, id);
      this.#nodes.setInt(id, PREV, last);
      this.#nodes.setInt(first, PREV, id);
    }
    this.#ext.setInt(
      ext,
      NODE_RECORD_FIELD_OFFSETS.childCount - EXT,
      this.#ext.int(ext, NODE_RECORD_FIELD_OFFSETS.childCount - EXT) + 1,
    );
  }

  #unlink(id: NodeRecordId): void {
    const ext = this.#ensureExt(this.parent(id));
    const next = this.nextSibling(id);
    const prev = this.#nodes.int(id, PREV);
    const first = this.#ext.int(ext, FIRST - EXT);
    if (first === id) this.#ext.setInt(ext, FIRST - EXT, next);
    else this.#nodes.setInt(prev, NEXT, next);
    if (next !== NO_NODE_ID) this.#nodes.setInt(next, PREV, prev);
    else if (first !== id) this.#nodes.setInt(first, PREV, prev);
    this.#ext.setInt(
      ext,
      NODE_RECORD_FIELD_OFFSETS.childCount - EXT,
      this.#ext.int(ext, NODE_RECORD_FIELD_OFFSETS.childCount - EXT) - 1,
    );
  }

  /** Returns the name's bucket: FNV-1a seeded with the parent's id, then mixed to improve the low bits. */
  #bucket(parent: NodeRecordId, bytes: Uint8Array, from: number, to: number): number {
    let hash = Math.imul(parent ^ this.#seed, 0x9e3779b1) ^ 0x811c9dc5;
    for (let i = from; i < to; i++) hash = Math.imul(hash ^ (bytes[i] as number), 0x01000193);
    hash ^= hash >>> 15;
    hash = Math.imul(hash, 0x2c1b3c6d);
    hash ^= hash >>> 13;
    return hash & (this.#buckets.length - 1);
  }

  #bucketOf(id: NodeRecordId): number {
    const ref = this.#nodes.int(id, NAME);
    const at = this.#heap.offsetOf(ref);
    return this.#bucket(this.parent(id), this.#heap.chunkOf(ref), at, at + this.#nodes.int(id, NAME_BYTES));
  }

  #isNamed(id: NodeRecordId, bytes: Uint8Array, from: number, to: number): boolean {
    const length = to - from;
    if (this.#nodes.int(id, NAME_BYTES) !== length) return false;
    const ref = this.#nodes.int(id, NAME);
    const chunk = this.#heap.chunkOf(ref);
    const at = this.#heap.offsetOf(ref);
    for (let i = length - 1; i >= 0; i--) if (chunk[at + i] !== bytes[from + i]) return false;
    return true;
  }

  #chain(id: NodeRecordId, bucket: number): void {
    this.#nodes.setInt(id, HASH_NEXT, this.#buckets[bucket] as NodeRecordId);
    this.#buckets[bucket] = id;
  }

  #unchain(id: NodeRecordId): void {
    const bucket = this.#bucketOf(id);
    const next = this.#nodes.int(id, HASH_NEXT);
    let at = this.#buckets[bucket] as NodeRecordId;
    if (at === id) {
      this.#buckets[bucket] = next;
      return;
    }
    while (this.#nodes.int(at, HASH_NEXT) !== id) at = this.#nodes.int(at, HASH_NEXT);
    this.#nodes.setInt(at, HASH_NEXT, next);
  }

  #rehash(size: number): void {
    this.#buckets = new Int32Array(size).fill(NO_NODE_ID);
    for (let id = 1; id < this.#nodes.top; id++) {
      if (this.#nodes.int(id, PARENT) !== FREED) this.#chain(id, this.#bucketOf(id));
    }
  }
}
