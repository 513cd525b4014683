/**
 * A linked list of the znodes that a tree walk reads in advance, in traversal order. It has two kinds of entries. A
 * slot (`PrefetchedZnode`) is a znode that is being read. A `ChildListCursor` marks where the remaining children of a
 * znode will be inserted.
 */

import { isInRelativeSubtree } from '../../model/relative-path.ts';
import type { SkippedNodeEntry } from '../source.ts';
import type { NodeMetadataResult } from './node-reader.ts';
import type { SortedChildNames } from './name-list.ts';

/**
 * Iterates over the children of a znode. `nextIndex` is the index of the first child that has not been added to the
 * prefetch list yet.
 */
export class ChildListCursor {
  readonly isSlot = false;
  readonly slot: PrefetchedZnode;
  readonly names: SortedChildNames;
  nextIndex: number;
  prev: PrefetchListEntry | null = null;
  next: PrefetchListEntry | null = null;

  constructor(slot: PrefetchedZnode, names: SortedChildNames, nextIndex: number) {
    this.slot = slot;
    this.names = names;
    this.nextIndex = nextIndex;
  }
}

export type PrefetchRequestState = 'none' | 'requested' | 'have';

/** A znode that the tree walk is reading in advance, with the replies that have arrived for it so far. */
export class PrefetchedZnode {
  readonly isSlot = true;
  /** The path relative to the root of the walk. */
  readonly relative: string;
  readonly path: string;
  /** The child list that contains this znode, or null for the root. `index` is the znode's position in that list. */
  readonly from: ChildListCursor | null;
  readonly index: number;
  /**
   * Whether an earlier run already processed this znode. A resumed walk passes through such a znode but does not emit
   * it.
   */
  readonly silent: boolean;
  headPart: PrefetchRequestState = 'none';
  dataPart: PrefetchRequestState = 'none';
  namesPart: PrefetchRequestState = 'none';
  head: NodeMetadataResult | null = null;
  data: Uint8Array | null = null;
  left: SkippedNodeEntry | null = null;
  /** Whether the walk has reserved part of its memory budget for this znode's data. */
  wantsData = false;
  /** The number of children that the server listed. */
  listed = 0;
  /**
   * The cursor over this znode's children, or null until they are listed. In the linked list, the cursor comes after
   * this znode.
   */
  cursor: ChildListCursor | null = null;
  changed = false;
  /** Whether an attempt to read or list the znode without its stat has failed. */
  needsStat = false;
  /** How often the znode was read again because it changed between two replies. */
  retries = 0;
  /** Whether this znode was removed from the list. Replies that arrive for it afterwards are ignored. */
  dropped = false;
  prev: PrefetchListEntry | null = null;
  next: PrefetchListEntry | null = null;

  constructor(relative: string, path: string, from: ChildListCursor | null, index: number, silent: boolean) {
    this.relative = relative;
    this.path = path;
    this.from = from;
    this.index = index;
    this.silent = silent;
  }

  /** Whether everything needed for the znode's record has been read. */
  get isComplete(): boolean {
    return this.left !== null || (this.headPart === 'have' && this.dataPart === 'have' && this.namesPart === 'have');
  }

  /** The bytes of the walk's memory budget that this znode's data uses or has reserved. */
  get dataBytes(): number {
    return this.wantsData ? (this.head?.stat.dataLength ?? 0) : 0;
  }
}

/** Returns the index of the first child to visit in a walk that resumes after the relative path `after`. */
export function findResumeChildIndex(after: string | null, slot: PrefetchedZnode, names: SortedChildNames): number {
  if (after === null || after === slot.relative || !isInRelativeSubtree(after, slot.relative)) return 0;
  const rest = slot.relative === '' ? after : after.slice(slot.relative.length + 1);
  const slash = rest.indexOf('/');
  return names.firstFrom(slash < 0 ? rest : rest.slice(0, slash));
}

export type PrefetchListEntry = PrefetchedZnode | ChildListCursor;

export class PrefetchList {
  #first: PrefetchListEntry | null = null;
  #last: PrefetchListEntry | null = null;
  /** The number of znodes in the list. `ChildListCursor` entries are not counted. */
  count = 0;

  get first(): PrefetchListEntry | null {
    return this.#first;
  }

  get last(): PrefetchListEntry | null {
    return this.#last;
  }

  /** Inserts `entry` directly behind the entry `before`. If `before` is null, `entry` becomes the first in the list. */
  insertAfter(entry: PrefetchListEntry, before: PrefetchListEntry | null): void {
    const after = before === null ? this.#first : before.next;
    entry.prev = before;
    entry.next = after;
    if (before === null) this.#first = entry;
    else before.next = entry;
    if (after === null) this.#last = entry;
    else after.prev = entry;
    if (entry.isSlot) this.count++;
  }

  /** Removes the entry that is needed last, so that the walk reads it again later. Returns null if none can be spared. */
  evictLast(): PrefetchListEntry | null {
    let cursor = this.#last;
    if (cursor === null || cursor.isSlot) return null;
    // The list ends with the child cursors of nested parents. Find the innermost cursor, which owns the last slot.
    while (cursor.prev !== null && !cursor.prev.isSlot && cursor.prev.prev !== cursor.prev.slot) cursor = cursor.prev;
    const last = cursor.prev;
    if (last === null || last === this.#first || (last.isSlot && last.from !== cursor)) return null;
    // Go back to this child's index, not back by one, as filtered children were skipped.
    if (last.isSlot) cursor.nextIndex = last.index;
    else {
      last.slot.namesPart = 'none';
      last.slot.cursor = null;
    }
    this.remove(last);
    return last;
  }

  /** Removes the descendants of a skipped znode, because no znode may appear without its parent. */
  removeDescendants(slot: PrefetchedZnode, onRemoved: (descendant: PrefetchedZnode) => void): void {
    const { cursor } = slot;
    if (cursor === null) return;
    slot.cursor = null;
    for (let entry = slot.next; entry !== null;) {
      const { next } = entry;
      if (entry.isSlot) onRemoved(entry);
      this.remove(entry);
      entry = entry === cursor ? null : next;
    }
  }

  remove(entry: PrefetchListEntry): void {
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
