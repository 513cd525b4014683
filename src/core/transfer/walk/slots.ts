/**
 * The read-ahead window of a walk, as a linked list in traversal order. A slot is a znode that is being read. A cursor
 * marks the position at which the remaining children of a listed znode are inserted.
 */

import { isAtOrBelow } from '../order.ts';
import type { LeftNode } from '../source.ts';
import type { Head } from './node-reader.ts';
import type { Names } from './name-list.ts';

/** Tracks the children of a listed znode. `nextIndex` is the first child that has no slot yet. */
export class Marker {
  readonly isSlot = false;
  readonly slot: Slot;
  readonly names: Names;
  /** The memory that the names occupy. */
  readonly bytes: number;
  nextIndex: number;
  prev: Entry | null = null;
  next: Entry | null = null;

  constructor(slot: Slot, names: Names, bytes: number, nextIndex: number) {
    this.slot = slot;
    this.names = names;
    this.bytes = bytes;
    this.nextIndex = nextIndex;
  }
}

export type Part = 'none' | 'asked' | 'have';

/** A znode that the walk is reading. */
export class Slot {
  readonly isSlot = true;
  /** The path relative to the root of the walk. */
  readonly relative: string;
  readonly path: string;
  /** The child list that contains this znode, or null for the root. `index` is the znode's position in that list. */
  readonly from: Marker | null;
  readonly index: number;
  /** Whether the znode precedes the resume point. It is then only traversed, and not emitted. */
  readonly silent: boolean;
  headPart: Part = 'none';
  dataPart: Part = 'none';
  namesPart: Part = 'none';
  head: Head | null = null;
  data: Uint8Array | null = null;
  left: LeftNode | null = null;
  /** Whether read-ahead memory is reserved for the znode's data. */
  wantsData = false;
  /** The number of children that the server listed. */
  listed = 0;
  /** The cursor over this znode's children, which follows it in the list. Null until the children are listed. */
  marker: Marker | null = null;
  changed = false;
  /** How often the znode was read again because it changed between two replies. */
  retries = 0;
  /** Whether the slot was removed from the list. Late replies for it are ignored. */
  dropped = false;
  prev: Entry | null = null;
  next: Entry | null = null;

  constructor(relative: string, path: string, from: Marker | null, index: number, silent: boolean) {
    this.relative = relative;
    this.path = path;
    this.from = from;
    this.index = index;
    this.silent = silent;
  }

  /** Whether everything needed for the znode's record has been read. */
  get isWhole(): boolean {
    return this.left !== null || (this.headPart === 'have' && this.dataPart === 'have' && this.namesPart === 'have');
  }

  /** The bytes of data that the slot holds or has reserved. */
  get dataBytes(): number {
    return this.wantsData ? (this.head?.stat.dataLength ?? 0) : 0;
  }
}

/** Returns the index of the first child to visit in a walk that resumes after the relative path `after`. */
export function findResumeIndex(after: string | null, slot: Slot, names: Names): number {
  if (after === null || after === slot.relative || !isAtOrBelow(after, slot.relative)) return 0;
  const rest = slot.relative === '' ? after : after.slice(slot.relative.length + 1);
  const slash = rest.indexOf('/');
  return names.firstFrom(slash < 0 ? rest : rest.slice(0, slash));
}

export type Entry = Slot | Marker;

export class SlotList {
  #first: Entry | null = null;
  #last: Entry | null = null;
  /** The number of slots in the list, excluding cursors. */
  count = 0;

  get first(): Entry | null {
    return this.#first;
  }

  get last(): Entry | null {
    return this.#last;
  }

  /** Inserts an entry after `before`, or at the front if `before` is null. */
  insertBehind(entry: Entry, before: Entry | null): void {
    const after = before === null ? this.#first : before.next;
    entry.prev = before;
    entry.next = after;
    if (before === null) this.#first = entry;
    else before.next = entry;
    if (after === null) this.#last = entry;
    else after.prev = entry;
    if (entry.isSlot) this.count++;
  }

  remove(entry: Entry): void {
    if (entry.prev === null) this.#first = entry.next;
    else entry.prev.next = entry.next;
    if (entry.next === null) this.#last = entry.prev;
    else entry.next.prev = entry.prev;
    entry.prev = null;
    entry.next = null;
    if (entry.isSlot) {
      entry.dropped = true;
      this.count--;
    }
  }
}
