/** The child listing of one znode: the names of its children, and the cached information about each child. */

import { findNameIndex, type NameSortOrder } from './name-order.ts';
import type { ChildNames } from './child-names.ts';

/**
 * A status row that the tree shows under a znode instead of its children. The exception is `stale`, which is shown
 * above the children.
 */
export type ChildListingStatusRow =
  | { readonly kind: 'empty' }
  | { readonly kind: 'denied' }
  | { readonly kind: 'gone' }
  | { readonly kind: 'failed'; readonly why: string }
  /** The node has too many children to list automatically. */
  | { readonly kind: 'wide'; readonly count: number }
  /** The children have changed since they were listed, and there are too many to reload automatically. */
  | { readonly kind: 'stale' };

/** The bit flags that are cached for each child. */
export const TreeNodeFlag = { known: 1, ephemeral: 2, locked: 4, gone: 8 } as const;

export const UNKNOWN_CHILD_COUNT = -1;

export interface ChildListing {
  readonly id: number;
  readonly path: string;
  readonly parent: ChildListing | null;
  /** The index of this node in its parent's `names`. */
  index: number;
  /** The tree depth of the rows for this znode's children. The tree's root rows have depth 0. */
  readonly depth: number;
  /** The names of the children, in display order. */
  names: ChildNames;
  note: ChildListingStatusRow | null;
  /** The child count of each child, by index. An entry is UNKNOWN_CHILD_COUNT until it has been fetched. */
  counts: Int32Array;
  marks: Uint8Array;
  /** The time at which each child's information was requested, in milliseconds from a monotonic clock. */
  requestedAtMs: Float64Array;
  /**
   * The child listings that have been loaded for this znode's children, by child index. A listing is visible only if
   * its `expanded` flag is set.
   */
  readonly open: Map<number, ChildListing>;
  expanded: boolean;
  /** The number of rows below this node when it is expanded, not counting its own row. */
  rows: number;
}

/** Creates an empty listing. */
export function createChildListing(id: number, path: string, parent: ChildListing | null, index: number): ChildListing {
  return {
    id,
    path,
    parent,
    index,
    depth: parent === null ? 0 : parent.depth + 1,
    names: [],
    note: null,
    counts: new Int32Array(0),
    marks: new Uint8Array(0),
    requestedAtMs: new Float64Array(0),
    open: new Map(),
    expanded: false,
    rows: 0,
  };
}

/**
 * Replaces the names in a listing, and keeps the cached information of the children that remain. A child that was
 * flagged as deleted and is listed again loses its cached information.
 *
 * @param order The sort order of the new names.
 * @returns The listings of the children that no longer exist.
 */
export function replaceChildNamesInListing(
  listing: ChildListing,
  names: ChildNames,
  order: NameSortOrder,
): ChildListing[] {
  const { marks, counts } = listing;
  for (let i = 0; i < marks.length; i++) {
    if (((marks[i] as number) & TreeNodeFlag.gone) === 0) continue;
    marks[i] = 0;
    counts[i] = UNKNOWN_CHILD_COUNT;
  }
  return replaceChildNamesKeepingDeletedFlags(listing, names, order);
}

/**
 * Works like `replaceChildNamesInListing`, except that children flagged as deleted stay flagged. It looks up only the
 * names that have cached information, so it is fast even for a znode with many children.
 */
export function replaceChildNamesKeepingDeletedFlags(
  listing: ChildListing,
  names: ChildNames,
  order: NameSortOrder,
): ChildListing[] {
  const old = { ...listing, open: [...listing.open.values()] };
  let shift = 0;
  const findNewIndex = (from: number): number => {
    const name = old.names.at(from) as string;
    // A name has usually moved by the same number of positions as the name before it, so try that index before
    // searching.
    const to = from + shift >= 0 && names.at(from + shift) === name ? from + shift : findNameIndex(names, name, order);
    if (to !== -1) shift = to - from;
    return to;
  };
  listing.names = names;
  listing.counts = new Int32Array(names.length).fill(UNKNOWN_CHILD_COUNT);
  listing.marks = new Uint8Array(names.length);
  listing.requestedAtMs = new Float64Array(names.length);
  for (let from = 0; from < old.marks.length; from++) {
    const to = old.marks[from] === 0 && old.counts[from] === UNKNOWN_CHILD_COUNT ? -1 : findNewIndex(from);
    if (to === -1) continue;
    listing.counts[to] = old.counts[from] as number;
    listing.marks[to] = old.marks[from] as number;
    listing.requestedAtMs[to] = old.requestedAtMs[from] as number;
  }
  listing.open.clear();
  for (const child of old.open) {
    child.index = findNewIndex(child.index);
    if (child.index !== -1) listing.open.set(child.index, child);
  }
  return old.open.filter(({ index }) => index === -1);
}
