/** The child listing of one znode: the names of its children, and the listings below it. */

import { findNameIndex, type NameSortOrder } from '#app/shared/view/names/name-order.ts';
import type { ChildNames } from '#app/shared/view/names/child-names.ts';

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
  | { readonly kind: 'wide'; readonly count: number; readonly bytes: number }
  /** The children have changed since they were listed, and are not reloaded automatically. A large list has `bytes`. */
  | { readonly kind: 'stale'; readonly bytes?: number };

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
    open: new Map(),
    expanded: false,
    rows: 0,
  };
}

/**
 * Replaces the names in a listing, and keeps the listings of the children that remain.
 *
 * @param order The sort order of the new names.
 * @returns The listings of the children that no longer exist.
 */
export function replaceChildNamesInListing(
  listing: ChildListing,
  names: ChildNames,
  order: NameSortOrder,
): ChildListing[] {
  const children = [...listing.open.values()];
  listing.open.clear();
  for (const child of children) {
    child.index = findNameIndex(names, listing.names.at(child.index) as string, order);
    if (child.index !== -1) listing.open.set(child.index, child);
  }
  listing.names = names;
  return children.filter(({ index }) => index === -1);
}
