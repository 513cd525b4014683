/**
 * A znode tree flattened into numbered rows, in depth-first order, for virtual scrolling. A listing is the child list
 * of one node. Its status note, if any, is a row before the children. Without a filter, the cost of a change depends
 * on the number of expanded znodes, and not on the number of rows.
 */

import { isInSubtree, joinPath } from '#core/model/znode-path.ts';
import { runSlicedTaskWithoutPausing, type TimeSlicedTask } from '#app/shared/view/base/time-slicing.ts';
import {
  createChildListing,
  replaceChildNamesInListing,
  type ChildListing,
  type ChildListingStatusRow,
} from './listing.ts';
import { NameMatchCache } from '#app/shared/view/names/name-filter.ts';
import {
  findNameIndex,
  NATURAL_NAME_ORDER,
  isSameNameOrder,
  type NameSortOrder,
} from '#app/shared/view/names/name-order.ts';
import type { ChildNames } from '#app/shared/view/names/child-names.ts';
import { TreeRowList } from './row-list.ts';
import { sortNames } from '#app/shared/view/names/sort-names.ts';

/** Identifies a node in the tree by its parent's listing and its index in that listing. */
export interface TreeNodeRef {
  readonly listing: ChildListing;
  readonly index: number;
}

/** Maps each list of child names to a re-sorted copy of that list. */
type ReorderedNames = ReadonlyMap<ChildNames, ChildNames>;

/** The child index of a row that shows a status note, such as "empty", instead of a znode. */
export const STATUS_NOTE_ROW_INDEX = -1;

export class FlatTree {
  readonly roots: ChildListing = createChildListing(0, '', null, 0);
  #rows = new TreeRowList();
  readonly #listings = new Map<number, ChildListing>([[0, this.roots]]);
  #lastId = 0;
  #order: NameSortOrder;
  #matches = new NameMatchCache('');
  readonly #unfiltered = new Set<string>();

  constructor(order: NameSortOrder = NATURAL_NAME_ORDER) {
    this.#order = order;
    this.roots.expanded = true;
  }

  get rowCount(): number {
    return this.#rows.length;
  }

  /** An object whose identity changes whenever the rows do. */
  get rowsRevision(): object {
    return this.#rows;
  }

  get order(): NameSortOrder {
    return this.#order;
  }

  get query(): string {
    return this.#matches.query;
  }

  /** Returns the node in a row. For a status note, the index is STATUS_NOTE_ROW_INDEX. */
  at(row: number): TreeNodeRef {
    return { listing: this.#listings.get(this.#rows.owner(row)) as ChildListing, index: this.#rows.index(row) };
  }

  pathOf({ listing, index }: TreeNodeRef): string {
    const name = listing.names.at(index) ?? '';
    return listing.depth === 0 ? name : joinPath(listing.path, name);
  }

  /** Returns the row of a node, or -1 if the node is not visible. */
  rowOf({ listing, index }: TreeNodeRef): number {
    return this.#rows.find(listing.id, index);
  }

  /**
   * Finds the node at a path, searching each root that contains the path. Returns null if the node has not been listed.
   */
  locate(path: string): TreeNodeRef | null {
    return this.locateAll(path)[0] ?? null;
  }

  /** Finds every node at a path. A znode below an extra root can also be listed below `/`. */
  locateAll(path: string): TreeNodeRef[] {
    return [...this.roots.names].flatMap((root, index) =>
      isInSubtree(path, root) ? (this.#descend({ listing: this.roots, index }, path) ?? []) : [],
    );
  }

  #descend(from: TreeNodeRef, path: string): TreeNodeRef | null {
    let node = from;
    for (;;) {
      const here = this.pathOf(node);
      if (here === path) return node;
      const listing = node.listing.open.get(node.index);
      if (listing === undefined) return null;
      const start = here === '/' ? 1 : here.length + 1;
      const slash = path.indexOf('/', start);
      const index = findNameIndex(listing.names, path.slice(start, slash === -1 ? undefined : slash), this.#order);
      if (index === -1) return null;
      node = { listing, index };
    }
  }

  /** Returns the loaded child list of a node, whether or not the node is expanded. */
  listingOf({ listing, index }: TreeNodeRef): ChildListing | undefined {
    return listing.open.get(index);
  }

  isExpanded(node: TreeNodeRef): boolean {
    return this.listingOf(node)?.expanded ?? false;
  }

  /** Replaces the roots, in the given order. A root that remains keeps its loaded and expanded descendants. */
  setRoots(paths: readonly string[]): void {
    const previous = new Map<string, ChildListing>();
    for (const [index, listing] of this.roots.open) previous.set(this.roots.names.at(index) as string, listing);
    this.roots.names = paths;
    this.roots.open.clear();
    paths.forEach((path, index) => {
      const listing = previous.get(path);
      if (listing === undefined) return;
      listing.index = index;
      this.roots.open.set(index, listing);
      previous.delete(path);
    });
    for (const listing of previous.values()) this.#removeListing(listing);
    this.rebuild();
  }

  /**
   * Sets the children of a node. The names can be in any order. A child that remains keeps its loaded and expanded
   * descendants. The children become visible only after `expand`.
   */
  setChildren(node: TreeNodeRef, names: ChildNames, note: ChildListingStatusRow | null): ChildListing {
    const sorted = runSlicedTaskWithoutPausing(sortNames(names, this.#order));
    let listing = this.listingOf(node);
    if (listing === undefined) {
      listing = createChildListing(++this.#lastId, this.pathOf(node), node.listing, node.index);
      this.#listings.set(listing.id, listing);
      node.listing.open.set(node.index, listing);
    }
    const target = listing;
    this.#change(target, () => {
      for (const removed of replaceChildNamesInListing(target, sorted, this.#order)) this.#removeListing(removed);
      target.note = note;
    });
    return target;
  }

  /** Sets the status note, such as "empty", of a node's child list. The children are unchanged. */
  setNote(listing: ChildListing, note: ChildListingStatusRow | null): void {
    this.#change(listing, () => {
      listing.note = note;
    });
  }

  /** Expands a node. Does nothing if its children have not been listed. */
  expand(node: TreeNodeRef): void {
    const listing = this.listingOf(node);
    if (listing === undefined || listing.expanded) return;
    this.#change(listing, () => {
      listing.expanded = true;
    });
  }

  collapse(node: TreeNodeRef): void {
    const listing = this.listingOf(node);
    if (listing === undefined || !listing.expanded) return;
    this.#change(listing, () => {
      listing.expanded = false;
    });
  }

  /** Collapses every node and discards all loaded child lists. */
  collapseAll(): void {
    for (const listing of this.roots.open.values()) this.#removeListing(listing);
    this.roots.open.clear();
    this.rebuild();
  }

  /** Does the slow sorting for `setOrder` in advance, without changing the tree. */
  *prepareOrder(order: NameSortOrder): TimeSlicedTask<ReorderedNames> {
    const reordered = new Map<ChildNames, ChildNames>();
    for (const { names } of this.listings()) {
      reordered.set(names, yield* sortNames(names, order));
      yield;
    }
    return reordered;
  }

  /** Re-sorts every child list. Lists that `prepared` does not contain are sorted synchronously. */
  setOrder(order: NameSortOrder, prepared: ReorderedNames = new Map()): void {
    if (isSameNameOrder(order, this.#order)) return;
    this.#order = order;
    for (const listing of this.listings())
      replaceChildNamesInListing(
        listing,
        prepared.get(listing.names) ?? runSlicedTaskWithoutPausing(sortNames(listing.names, order)),
        order,
      );
    this.rebuild();
  }

  /** Does the slow matching for `setQuery` in advance, without changing the tree. */
  *prepareQuery(query: string): TimeSlicedTask<NameMatchCache> {
    const matches = new NameMatchCache(query);
    for (const listing of query === '' ? [] : this.listings()) {
      if (listing.expanded) yield* matches.findMatches(listing.names);
      yield;
    }
    return matches;
  }

  /** Filters the tree to the names that contain `query`, and their ancestors. An empty query shows all names. */
  setQuery(query: string, prepared = new NameMatchCache(query)): void {
    if (query === this.query) return;
    this.#matches = prepared;
    this.#unfiltered.clear();
    this.rebuild();
  }

  /** Makes a matching node show all its descendants once it is expanded, until the filter changes. */
  exemptFromFilter(path: string): void {
    if (this.query !== '') this.#unfiltered.add(path);
  }

  /** Returns the paths of up to `max` expanded nodes, parents before children. */
  expandedPaths(max: number): string[] {
    const out: string[] = [];
    const queue = [this.roots];
    for (let at = 0; at < queue.length && out.length < max; at++) {
      const listing = queue[at] as ChildListing;
      if (listing !== this.roots) out.push(listing.path);
      for (const child of listing.open.values()) if (child.expanded) queue.push(child);
    }
    return out;
  }

  /** Yields every loaded child list, visible or not. The list of roots is excluded. */
  *listings(): Generator<ChildListing> {
    for (const listing of this.#listings.values()) if (listing !== this.roots) yield listing;
  }

  /** Rebuilds all rows from scratch. */
  rebuild(): void {
    this.#rows = new TreeRowList();
    const { roots } = this;
    if (this.query === '') {
      roots.rows = countRows(roots);
      this.#fill(roots);
      return;
    }
    this.#fillMatching(roots);
  }

  /** Applies a change to one node's child list, and updates the rows if those children are visible. */
  #change(listing: ChildListing, change: () => void): void {
    const row = this.query === '' && this.#isVisible(listing) ? this.#rowOfOwner(listing) : -1;
    if (row === -1) {
      change();
      listing.rows = countRows(listing);
      if (this.query === '') addToAncestors(listing, null);
      else this.rebuild();
      return;
    }

    const before = listing.expanded ? listing.rows : 0;
    change();
    listing.rows = countRows(listing);
    const after = listing.expanded ? listing.rows : 0;

    const previous = this.#rows;
    this.#rows = new TreeRowList();
    this.#rows.pushRows(previous, 0, row + 1);
    if (listing.expanded) this.#fill(listing);
    this.#rows.pushRows(previous, row + 1 + before, previous.length);
    addToAncestors(listing, after - before);
  }

  /** Returns whether the parent node of a child list is visible in the tree. */
  #isVisible(listing: ChildListing): boolean {
    for (let at = listing.parent; at !== null; at = at.parent) if (!at.expanded) return false;
    return true;
  }

  #rowOfOwner(listing: ChildListing): number {
    return listing.parent === null ? -1 : this.#rows.find(listing.parent.id, listing.index);
  }

  /** Appends the rows of an expanded listing. */
  #fill(listing: ChildListing): void {
    if (listing.note !== null) this.#rows.push(listing.id, STATUS_NOTE_ROW_INDEX);
    let from = 0;
    for (const index of getExpandedIndices(listing)) {
      this.#rows.push(listing.id, from, index + 1 - from);
      this.#fill(listing.open.get(index) as ChildListing);
      from = index + 1;
    }
    this.#rows.push(listing.id, from, listing.names.length - from);
  }

  /** Appends the rows of a listing that match the filter. Returns whether any row was added. */
  #fillMatching(listing: ChildListing): boolean {
    const before = this.#rows.length;
    const found = runSlicedTaskWithoutPausing(this.#matches.findMatches(listing.names));
    let next = 0;
    const addBefore = (end: number): void => {
      for (; next < found.length && (found[next] as number) < end; next++)
        this.#rows.push(listing.id, found[next] as number);
    };
    for (const index of getExpandedIndices(listing)) {
      addBefore(index);
      const isMatch = found[next] === index;
      if (isMatch) next++;
      this.#rows.push(listing.id, index);
      const children = listing.open.get(index) as ChildListing;
      if (isMatch && this.#unfiltered.has(children.path)) this.#fill(children);
      else if (!this.#fillMatching(children) && !isMatch) this.#rows.pop();
    }
    addBefore(listing.names.length);
    return this.#rows.length > before;
  }

  #removeListing(listing: ChildListing): void {
    this.#listings.delete(listing.id);
    for (const child of listing.open.values()) this.#removeListing(child);
  }
}

function getExpandedIndices(listing: ChildListing): number[] {
  const out: number[] = [];
  for (const [index, child] of listing.open) if (child.expanded) out.push(index);
  return out.sort((a, b) => a - b);
}

/** Recomputes and returns the number of rows of a child list, including rows of expanded descendants. */
function countRows(listing: ChildListing): number {
  let rows = listing.names.length + (listing.note === null ? 0 : 1);
  for (const child of listing.open.values()) if (child.expanded) rows += countRows(child);
  listing.rows = rows;
  return rows;
}

/**
 * Updates the row counts of a listing's ancestors.
 *
 * @param delta The change in the number of rows, or null to recount.
 */
function addToAncestors(listing: ChildListing, delta: number | null): void {
  for (let at = listing.parent; at !== null; at = at.parent) at.rows = delta === null ? countRows(at) : at.rows + delta;
}
