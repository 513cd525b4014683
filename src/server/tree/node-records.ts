/**
 * Stores znodes as fixed-size records in large buffers, linked as a tree and indexed by (parent, name) in one hash
 * table. No per-znode objects exist, so a million znodes add no garbage collection cost. A znode gets an extension
 * record for its remaining fields only once it is modified or gains a child.
 */

import { crc32 } from '../../core/base/checksum.ts';
import { invariant } from '../../core/base/invariant.ts';
import { decodeUtf8 } from '../../core/base/text.ts';
import { JuteWriter } from '../../core/wire/jute/jute-writer.ts';
import { ByteHeap } from './byte-heap.ts';
import { ChildrenCache } from './children-cache.ts';
import { RecordSlab } from './record-slab.ts';

/** The index of a znode's record. It is reused after the znode is deleted. */
export type NodeId = number;

export const NONE: NodeId = -1;
export const ROOT: NodeId = 0;

/** Field offsets from this value upward belong to the extension record. */
const MORE = 64;

/** The byte offsets of a znode's fields. Extension fields are stored only once they differ from their defaults. */
export const Field = {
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

export type LongField = 0 | 8 | 64 | 72 | 80 | 88;
export type IntField = 16 | 96 | 100 | 104 | 108;

const PARENT = 20;
const NEXT = 24;
/** The previous sibling. The first child points to the last one. */
const PREV = 28;
const NAME = 32;
const NAME_BYTES = 36;
const DATA = 40;
/** The length of the data, or -1 for null data. */
const DATA_BYTES = 44;
/** The CRC-32 of the path and the data. */
const CONTENT = 48;
const HASH_NEXT = 52;
/** The id of the extension record plus one, or 0 if there is none. */
const MORE_ID = 56;
const NODE_BYTES = 60;
const FIRST = 112;
const MORE_BYTES = 52;

const CHUNK_SHIFT = 11;
const BUCKETS_MIN = 1024;
/** The parent value that marks a freed record. */
const GONE = -2;
const NO_CHILDREN = new Uint8Array(4);
const listWriter = new JuteWriter();

const digested = new Uint8Array(60);
const digestedView = new DataView(digested.buffer);

export class NodeRecords {
  readonly #heap = new ByteHeap();
  readonly #nodes = new RecordSlab(NODE_BYTES, CHUNK_SHIFT);
  readonly #more = new RecordSlab(MORE_BYTES, CHUNK_SHIFT);
  readonly #lists = new ChildrenCache();
  readonly #seed: number;
  #buckets = new Int32Array(BUCKETS_MIN).fill(NONE);
  #count = 0;

  /** @param seed The hash seed, which keeps clients from predicting collisions. */
  constructor(seed: number) {
    this.#seed = seed;
    this.#blank(NONE);
  }

  /** The number of znodes, counting the root once. */
  get count(): number {
    return this.#count;
  }

  /** The total size of all buffers. */
  get heldBytes(): number {
    return this.#nodes.heldBytes + this.#more.heldBytes + this.#buckets.byteLength + this.#heap.heldBytes;
  }

  long(id: NodeId, field: LongField): bigint {
    if (field < MORE) return this.#nodes.long(id, field);
    const more = this.#nodes.int(id, MORE_ID);
    if (more !== 0) return this.#more.long(more - 1, field - MORE);
    if (field === Field.owner) return 0n;
    return this.#nodes.long(id, field === Field.mtime ? Field.ctime : Field.czxid);
  }

  /** Set czxid and ctime first, because mzxid, pzxid and mtime default to their values. */
  setLong(id: NodeId, field: LongField, value: bigint): void {
    if (field < MORE) this.#nodes.setLong(id, field, value);
    else if (this.#nodes.int(id, MORE_ID) !== 0 || this.long(id, field) !== value)
      this.#more.setLong(this.#secondHalf(id), field - MORE, value);
  }

  int(id: NodeId, field: IntField): number {
    return field < MORE ? this.#nodes.int(id, field) : this.#moreInt(id, field);
  }

  setInt(id: NodeId, field: Exclude<IntField, 108>, value: number): void {
    if (field < MORE) this.#nodes.setInt(id, field, value);
    else if (this.#moreInt(id, field) !== value) this.#more.setInt(this.#secondHalf(id), field - MORE, value);
  }

  parent(id: NodeId): NodeId {
    return this.#nodes.int(id, PARENT);
  }

  firstChild(id: NodeId): NodeId {
    const more = this.#nodes.int(id, MORE_ID);
    return more === 0 ? NONE : this.#more.int(more - 1, FIRST - MORE);
  }

  /** Returns the next sibling in creation order, or NO_NODE. */
  nextSibling(id: NodeId): NodeId {
    return this.#nodes.int(id, NEXT);
  }

  /** Returns the next znode in a preorder walk of the subtree at `top`, or NO_NODE after the last one. */
  nextBelow(id: NodeId, top: NodeId): NodeId {
    const child = this.firstChild(id);
    if (child !== NONE) return child;
    for (let at = id; at !== top; at = this.parent(at)) {
      const next = this.nextSibling(at);
      if (next !== NONE) return next;
    }
    return NONE;
  }

  /** Returns the child whose name is bytes[from, to), or NO_NODE if there is none. */
  find(parent: NodeId, bytes: Uint8Array, from: number, to: number): NodeId {
    let id = this.#buckets[this.#bucket(parent, bytes, from, to)] as NodeId;
    while (id !== NONE) {
      if (this.#nodes.int(id, PARENT) === parent && this.#isNamed(id, bytes, from, to)) return id;
      id = this.#nodes.int(id, HASH_NEXT);
    }
    return NONE;
  }

  /** Adds a new child as the last sibling. Its fields are 0 and its data is null. The name must not exist yet. */
  add(parent: NodeId, bytes: Uint8Array, from: number, to: number): NodeId {
    if (this.#count >= this.#buckets.length) this.#rehash(this.#buckets.length * 2);
    const id = this.#blank(parent);
    this.#nodes.setInt(id, NAME, this.#heap.put(bytes, from, to));
    this.#nodes.setInt(id, NAME_BYTES, to - from);
    this.#chain(id, this.#bucket(parent, bytes, from, to));
    this.#linkLast(parent, id);
    this.#lists.forget(parent);
    return id;
  }

  /** Removes a znode that has no children. */
  remove(id: NodeId): void {
    invariant(this.firstChild(id) === NONE && id !== ROOT, `node ${id} cannot be taken out`);
    this.#unchain(id);
    this.#unlink(id);
    this.#lists.forget(this.parent(id));
    this.#heap.free(this.#nodes.int(id, NAME), this.#nodes.int(id, NAME_BYTES));
    this.#freeData(id);
    const more = this.#nodes.int(id, MORE_ID);
    if (more !== 0) this.#more.free(more - 1);
    this.#nodes.setInt(id, MORE_ID, 0);
    this.#nodes.setInt(id, PARENT, GONE);
    this.#count--;
    this.#nodes.free(id);
  }

  /** Returns whether the record is currently a child of `parent`. */
  isChildOf(id: NodeId, parent: NodeId): boolean {
    return this.#nodes.int(id, PARENT) === parent;
  }

  name(id: NodeId): string {
    const ref = this.#nodes.int(id, NAME);
    const at = this.#heap.offsetOf(ref);
    return decodeUtf8(this.#heap.chunkOf(ref), at, at + this.#nodes.int(id, NAME_BYTES));
  }

  /** Returns a view of the UTF-8 name, which is valid until the znode is removed. */
  nameBytes(id: NodeId): Uint8Array {
    return this.#heap.view(this.#nodes.int(id, NAME), this.#nodes.int(id, NAME_BYTES));
  }

  /** Returns the child names encoded as a Jute vector of strings. The caller must not modify the result. */
  encodedChildren(parent: NodeId): Uint8Array {
    const known = this.firstChild(parent) === NONE ? NO_CHILDREN : this.#lists.get(parent);
    if (known !== undefined) return known;
    listWriter.int(this.int(parent, Field.childCount));
    for (let id = this.firstChild(parent); id !== NONE; id = this.nextSibling(id))
      listWriter.buffer(this.nameBytes(id));
    const list = listWriter.take();
    this.#lists.keep(parent, list);
    return list;
  }

  /** Returns the length of the data, or -1 for null data. */
  dataLength(id: NodeId): number {
    return this.#nodes.int(id, DATA_BYTES);
  }

  /** Returns a copy of the data that later changes do not affect. */
  data(id: NodeId): Uint8Array | null {
    const length = this.dataLength(id);
    return length < 0 ? null : this.#heap.copy(this.#nodes.int(id, DATA), length);
  }

  /** Returns a view of the data, which is valid until the data is replaced or the znode is removed. */
  dataView(id: NodeId): Uint8Array | null {
    const length = this.dataLength(id);
    return length < 0 ? null : this.#heap.view(this.#nodes.int(id, DATA), length);
  }

  /** Stores a copy of the data. */
  setData(id: NodeId, data: Uint8Array | null): void {
    this.#freeData(id);
    this.#nodes.setInt(id, DATA, data === null ? 0 : this.#heap.put(data));
    this.#nodes.setInt(id, DATA_BYTES, data === null ? -1 : data.length);
  }

  /** Returns the checksum from `setContent` as an unsigned integer. */
  content(id: NodeId): number {
    return this.#nodes.int(id, CONTENT) >>> 0;
  }

  /** Stores the CRC-32 of the path and data, from which `digest` continues. */
  setContent(id: NodeId, checksum: number): void {
    this.#nodes.setInt(id, CONTENT, checksum | 0);
  }

  /** Computes the unsigned 32-bit digest from the content checksum and the current fields (DigestCalculator). */
  digest(id: NodeId): number {
    const nodes = this.#nodes;
    nodes.copyLong(id, Field.czxid, digestedView, 0);
    nodes.copyLong(id, Field.ctime, digestedView, 24);
    const half = nodes.int(id, MORE_ID);
    if (half === 0) {
      nodes.copyLong(id, Field.czxid, digestedView, 8);
      nodes.copyLong(id, Field.czxid, digestedView, 16);
      nodes.copyLong(id, Field.ctime, digestedView, 32);
      digested.fill(0, 40);
    } else {
      const more = this.#more;
      more.copyLong(half - 1, Field.mzxid - MORE, digestedView, 8);
      more.copyLong(half - 1, Field.pzxid - MORE, digestedView, 16);
      more.copyLong(half - 1, Field.mtime - MORE, digestedView, 32);
      digestedView.setInt32(40, more.int(half - 1, Field.version - MORE));
      digestedView.setInt32(44, more.int(half - 1, Field.cversion - MORE));
      digestedView.setInt32(48, more.int(half - 1, Field.aversion - MORE));
      more.copyLong(half - 1, Field.owner - MORE, digestedView, 52);
    }
    return crc32(digested, this.#nodes.int(id, CONTENT));
  }

  /** Reads an extension field. Returns 0 if the znode has no extension record. */
  #moreInt(id: NodeId, field: number): number {
    const more = this.#nodes.int(id, MORE_ID);
    return more === 0 ? 0 : this.#more.int(more - 1, field - MORE);
  }

  /** Returns the id of the znode's extension record, creating it with the default values if necessary. */
  #secondHalf(id: NodeId): number {
    const there = this.#nodes.int(id, MORE_ID);
    if (there !== 0) return there - 1;
    const more = this.#more.take();
    const czxid = this.#nodes.long(id, Field.czxid);
    this.#more.setLong(more, Field.mzxid - MORE, czxid);
    this.#more.setLong(more, Field.pzxid - MORE, czxid);
    this.#more.setLong(more, Field.mtime - MORE, this.#nodes.long(id, Field.ctime));
    this.#more.setInt(more, FIRST - MORE, NONE);
    this.#nodes.setInt(id, MORE_ID, more + 1);
    return more;
  }

  #blank(parent: NodeId): NodeId {
    const id = this.#nodes.take();
    this.#count++;
    this.#nodes.setInt(id, PARENT, parent);
    this.#nodes.setInt(id, NEXT, NONE);
    this.#nodes.setInt(id, PREV, NONE);
    this.#nodes.setInt(id, DATA_BYTES, -1);
    this.#nodes.setInt(id, HASH_NEXT, NONE);
    return id;
  }

  #freeData(id: NodeId): void {
    const length = this.dataLength(id);
    if (length > 0) this.#heap.free(this.#nodes.int(id, DATA), length);
  }

  #linkLast(parent: NodeId, id: NodeId): void {
    const more = this.#secondHalf(parent);
    const first = this.#more.int(more, FIRST - MORE);
    if (first === NONE) {
      this.#more.setInt(more, FIRST - MORE, id);
      this.#nodes.setInt(id, PREV, id);
    } else {
      const last = this.#nodes.int(first, PREV);
      this.#nodes.setInt(last, NEXT, id);
      this.#nodes.setInt(id, PREV, last);
      this.#nodes.setInt(first, PREV, id);
    }
    this.#more.setInt(more, Field.childCount - MORE, this.#more.int(more, Field.childCount - MORE) + 1);
  }

  #unlink(id: NodeId): void {
    const more = this.#secondHalf(this.parent(id));
    const next = this.nextSibling(id);
    const prev = this.#nodes.int(id, PREV);
    const first = this.#more.int(more, FIRST - MORE);
    if (first === id) this.#more.setInt(more, FIRST - MORE, next);
    else this.#nodes.setInt(prev, NEXT, next);
    if (next !== NONE) this.#nodes.setInt(next, PREV, prev);
    else if (first !== id) this.#nodes.setInt(first, PREV, prev);
    this.#more.setInt(more, Field.childCount - MORE, this.#more.int(more, Field.childCount - MORE) - 1);
  }

  /** Hashes the name with FNV-1a, seeded with the parent's id. The final mix spreads the low bits. */
  #bucket(parent: NodeId, bytes: Uint8Array, from: number, to: number): number {
    let hash = Math.imul(parent ^ this.#seed, 0x9e3779b1) ^ 0x811c9dc5;
    for (let i = from; i < to; i++) hash = Math.imul(hash ^ (bytes[i] as number), 0x01000193);
    hash ^= hash >>> 15;
    hash = Math.imul(hash, 0x2c1b3c6d);
    hash ^= hash >>> 13;
    return hash & (this.#buckets.length - 1);
  }

  #bucketOf(id: NodeId): number {
    const ref = this.#nodes.int(id, NAME);
    const at = this.#heap.offsetOf(ref);
    return this.#bucket(this.parent(id), this.#heap.chunkOf(ref), at, at + this.#nodes.int(id, NAME_BYTES));
  }

  #isNamed(id: NodeId, bytes: Uint8Array, from: number, to: number): boolean {
    const length = to - from;
    if (this.#nodes.int(id, NAME_BYTES) !== length) return false;
    const ref = this.#nodes.int(id, NAME);
    const chunk = this.#heap.chunkOf(ref);
    const at = this.#heap.offsetOf(ref);
    for (let i = length - 1; i >= 0; i--) if (chunk[at + i] !== bytes[from + i]) return false;
    return true;
  }

  #chain(id: NodeId, bucket: number): void {
    this.#nodes.setInt(id, HASH_NEXT, this.#buckets[bucket] as NodeId);
    this.#buckets[bucket] = id;
  }

  #unchain(id: NodeId): void {
    const bucket = this.#bucketOf(id);
    const next = this.#nodes.int(id, HASH_NEXT);
    let at = this.#buckets[bucket] as NodeId;
    if (at === id) {
      this.#buckets[bucket] = next;
      return;
    }
    while (this.#nodes.int(at, HASH_NEXT) !== id) at = this.#nodes.int(at, HASH_NEXT);
    this.#nodes.setInt(at, HASH_NEXT, next);
  }

  #rehash(size: number): void {
    this.#buckets = new Int32Array(size).fill(NONE);
    for (let id = 1; id < this.#nodes.top; id++) {
      if (this.#nodes.int(id, PARENT) !== GONE) this.#chain(id, this.#bucketOf(id));
    }
  }
}
