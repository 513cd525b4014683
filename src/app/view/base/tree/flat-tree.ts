/**
 * A znode tree flattened into numbered rows for virtual scrolling. The rows are the children of the expanded nodes in
 * depth-first order, and a listing's note row precedes its children. Without a filter, a change costs only the rows
 * that it adds or removes plus one memory move.
 */

import { isWithin, joinPath } from '../../../../core/model/zpath.ts';
import { atOnce, type Steps } from '../steps.ts';
import { carryOver, Mark, newListing, renameAll, UNKNOWN_COUNT, type Listing, type Note } from './listing.ts';
import { Matches } from './name-filter.ts';
import { findName, NATURAL, sameOrder, type NameOrder } from './name-order.ts';
import type { Names } from './names.ts';
import { RowList } from './row-list.ts';
import { sortNames } from './sort-names.ts';

/** Identifies a node in the tree by its parent's listing and its index in that listing. */
export interface Place {
  readonly listing: Listing;
  readonly index: number;
}

/** Maps the names of each listing to the same names in a new order. */
type Reordered = ReadonlyMap<Names, Names>;

/** The index that marks a row as a listing's note rather than a child. */
export const NOTE_ROW = -1;

export class FlatTree {
  readonly roots: Listing = newListing(0, '', null, 0);
  readonly #rows = new RowList();
  readonly #listings = new Map<number, Listing>([[0, this.roots]]);
  #lastId = 0;
  #order: NameOrder;
  #matches = new Matches('');

  constructor(order: NameOrder = NATURAL) {
    this.#order = order;
    this.roots.expanded = true;
  }

  get rowCount(): number {
    return this.#rows.length;
  }

  get order(): NameOrder {
    return this.#order;
  }

  get query(): string {
    return this.#matches.query;
  }

  /** Returns the node in a row. For a note row, the index is NOTE_ROW. */
  at(row: number): Place {
    return { listing: this.#listings.get(this.#rows.owner(row)) as Listing, index: this.#rows.index(row) };
  }

  pathOf({ listing, index }: Place): string {
    const name = listing.names.at(index) ?? '';
    return listing.depth === 0 ? name : joinPath(listing.path, name);
  }

  /** Returns the row of a node, or -1 if the node is not visible. */
  rowOf({ listing, index }: Place): number {
    return this.#rows.find(listing.id, index);
  }

  /**
   * Finds the node at a path, searching each root that contains the path. Returns null if the node has not been listed.
   */
  locate(path: string): Place | null {
    for (let root = 0; root < this.roots.names.length; root++) {
      const from = this.roots.names.at(root) as string;
      if (!isWithin(path, from)) continue;
      const found = this.#descend({ listing: this.roots, index: root }, path);
      if (found !== null) return found;
    }
    return null;
  }

  #descend(from: Place, path: string): Place | null {
    let place = from;
    for (;;) {
      const here = this.pathOf(place);
      if (here === path) return place;
      const listing = place.listing.open.get(place.index);
      if (listing === undefined) return null;
      const start = here === '/' ? 1 : here.length + 1;
      const slash = path.indexOf('/', start);
      const index = findName(listing.names, path.slice(start, slash === -1 ? undefined : slash), this.#order);
      if (index === -1) return null;
      place = { listing, index };
    }
  }

  /** Returns the listing of a node's children, whether or not the node is expanded. */
  listingOf({ listing, index }: Place): Listing | undefined {
    return listing.open.get(index);
  }

  isExpanded(place: Place): boolean {
    return this.listingOf(place)?.expanded ?? false;
  }

  /** Replaces the roots, in the given order. A root that remains keeps its loaded and expanded descendants. */
  setRoots(paths: readonly string[]): void {
    const kept = new Map<string, Listing>();
    for (const [index, listing] of this.roots.open) kept.set(this.roots.names.at(index) as string, listing);
    this.roots.names = paths;
    this.roots.counts = new Int32Array(paths.length).fill(UNKNOWN_COUNT);
    this.roots.marks = new Uint8Array(paths.length);
    this.roots.askedAtMs = new Float64Array(paths.length);
    this.roots.open.clear();
    paths.forEach((path, index) => {
      const listing = kept.get(path);
      if (listing === undefined) return;
      listing.index = index;
      this.roots.open.set(index, listing);
      kept.delete(path);
    });
    for (const listing of kept.values()) this.#forget(listing);
    this.rebuild();
  }

  /**
   * Sets the children of a node. The names can be in any order. A child that remains keeps its loaded and expanded
   * descendants. The children become visible only after `expand`.
   */
  setChildren(place: Place, names: Names, note: Note | null): Listing {
    const sorted = atOnce(sortNames(names, this.#order));
    let listing = this.listingOf(place);
    if (listing === undefined) {
      listing = newListing(++this.#lastId, this.pathOf(place), place.listing, place.index);
      this.#listings.set(listing.id, listing);
      place.listing.open.set(place.index, listing);
    }
    const target = listing;
    this.#change(target, () => {
      for (const lost of renameAll(target, sorted, this.#order)) this.#forget(lost);
      target.note = note;
    });
    return target;
  }

  /** Sets the note of a listing without changing its children. */
  setNote(listing: Listing, note: Note | null): void {
    this.#change(listing, () => {
      listing.note = note;
    });
  }

  /** Expands a node. Does nothing if its children have not been listed. */
  expand(place: Place): void {
    const listing = this.listingOf(place);
    if (listing === undefined || listing.expanded) return;
    this.#change(listing, () => {
      listing.expanded = true;
    });
  }

  collapse(place: Place): void {
    const listing = this.listingOf(place);
    if (listing === undefined || !listing.expanded) return;
    this.#change(listing, () => {
      listing.expanded = false;
    });
  }

  /** Collapses every node and discards all listings. */
  collapseAll(): void {
    for (const listing of this.roots.open.values()) this.#forget(listing);
    this.roots.open.clear();
    this.rebuild();
  }

  /**
   * Records the flags and the child count of a node.
   *
   * @param count The number of children, or UNKNOWN_COUNT to keep the current count.
   * @param atMs The time of the request, from a monotonic clock.
   */
  know({ listing, index }: Place, marks: number, count: number, atMs: number): void {
    listing.marks[index] = marks | Mark.known;
    listing.askedAtMs[index] = atMs;
    if (count !== UNKNOWN_COUNT) listing.counts[index] = count;
  }

  /** Marks a node's flags and child count as stale. The old values are shown until they are fetched again. */
  unknow({ listing, index }: Place): void {
    listing.marks[index] = (listing.marks[index] ?? 0) & ~Mark.known;
  }

  /** Discards a child count that turned out to be wrong. No count is shown until it is fetched again. */
  miscounted(place: Place): void {
    this.unknow(place);
    place.listing.counts[place.index] = UNKNOWN_COUNT;
  }

  /** Marks the flags and child counts of all children in a listing as stale. */
  unknowAll({ marks }: Listing): void {
    for (let i = 0; i < marks.length; i++) marks[i] = (marks[i] as number) & ~Mark.known;
  }

  /** Marks the deleted children in a listing as stale, because they may have been recreated. */
  unknowGone({ marks }: Listing): void {
    for (let i = 0; i < marks.length; i++)
      if (((marks[i] as number) & Mark.gone) !== 0) marks[i] = (marks[i] as number) & ~Mark.known;
  }

  /** Does the slow sorting for `setOrder` in advance, without changing the tree. */
  *prepareOrder(order: NameOrder): Steps<Reordered> {
    const reordered = new Map<Names, Names>();
    for (const { names } of this.listings()) {
      reordered.set(names, yield* sortNames(names, order));
      yield;
    }
    return reordered;
  }

  /** Re-sorts every listing. A listing that is missing from `prepared` is sorted synchronously. */
  setOrder(order: NameOrder, prepared: Reordered = new Map()): void {
    if (sameOrder(order, this.#order)) return;
    this.#order = order;
    for (const listing of this.listings())
      carryOver(listing, prepared.get(listing.names) ?? atOnce(sortNames(listing.names, order)), order);
    this.rebuild();
  }

  /** Does the slow matching for `setQuery` in advance, without changing the tree. */
  *prepareQuery(query: string): Steps<Matches> {
    const matches = new Matches(query);
    for (const listing of query === '' ? [] : this.listings()) {
      if (listing.expanded) yield* matches.among(listing.names);
      yield;
    }
    return matches;
  }

  /** Filters the tree to the names that contain `query`, and their ancestors. An empty query shows all names. */
  setQuery(query: string, prepared = new Matches(query)): void {
    if (query === this.query) return;
    this.#matches = prepared;
    this.rebuild();
  }

  /** Returns the paths of up to `max` expanded nodes, parents before children. */
  expandedPaths(max: number): string[] {
    const out: string[] = [];
    const queue = [this.roots];
    for (let at = 0; at < queue.length && out.length < max; at++) {
      const listing = queue[at] as Listing;
      if (listing !== this.roots) out.push(listing.path);
      for (const child of listing.open.values()) if (child.expanded) queue.push(child);
    }
    return out;
  }

  /** Yields every listing, visible or not, except the one that holds the roots. */
  *listings(): Generator<Listing> {
    for (const listing of this.#listings.values()) if (listing !== this.roots) yield listing;
  }

  /** Rebuilds all rows from scratch. */
  rebuild(): void {
    this.#rows.clear();
    const { roots } = this;
    if (this.query === '') {
      roots.rows = countRows(roots);
      this.#rows.open(0, roots.rows);
      this.#fill(roots, 0);
      return;
    }
    this.#fillMatching(roots);
  }

  /** Applies a change to one listing, and updates the rows if the listing is visible. */
  #change(listing: Listing, change: () => void): void {
    const row = this.query === '' && this.#isShown(listing) ? this.#rowOfOwner(listing) : -1;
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
    this.#rows.remove(row + 1, before);
    this.#rows.open(row + 1, after);
    if (listing.expanded) this.#fill(listing, row + 1);
    addToAncestors(listing, after - before);
  }

  /** Returns whether the node that owns a listing has a row. */
  #isShown(listing: Listing): boolean {
    for (let at = listing.parent; at !== null; at = at.parent) if (!at.expanded) return false;
    return true;
  }

  #rowOfOwner(listing: Listing): number {
    return listing.parent === null ? -1 : this.#rows.find(listing.parent.id, listing.index);
  }

  /** Writes the rows of an expanded listing, beginning at `start`. Returns the row after the last one written. */
  #fill(listing: Listing, start: number): number {
    let row = start;
    if (listing.note !== null) this.#rows.set(row++, listing.id, NOTE_ROW);
    let from = 0;
    for (const index of expandedIndices(listing)) {
      this.#rows.setRange(row, listing.id, from, index + 1);
      row = this.#fill(listing.open.get(index) as Listing, row + index + 1 - from);
      from = index + 1;
    }
    this.#rows.setRange(row, listing.id, from, listing.names.length);
    return row + listing.names.length - from;
  }

  /** Appends the rows of a listing that match the filter. Returns whether any row was added. */
  #fillMatching(listing: Listing): boolean {
    const before = this.#rows.length;
    const found = atOnce(this.#matches.among(listing.names));
    let next = 0;
    const addBefore = (end: number): void => {
      for (; next < found.length && (found[next] as number) < end; next++)
        this.#rows.push(listing.id, found[next] as number);
    };
    for (const index of expandedIndices(listing)) {
      addBefore(index);
      const fits = found[next] === index;
      if (fits) next++;
      this.#rows.push(listing.id, index);
      if (!this.#fillMatching(listing.open.get(index) as Listing) && !fits) this.#rows.pop();
    }
    addBefore(listing.names.length);
    return this.#rows.length > before;
  }

  #forget(listing: Listing): void {
    this.#listings.delete(listing.id);
    for (const child of listing.open.values()) this.#forget(child);
  }
}

function expandedIndices(listing: Listing): number[] {
  const out: number[] = [];
  for (const [index, child] of listing.open) if (child.expanded) out.push(index);
  return out.sort((a, b) => a - b);
}

/** Recomputes and returns the number of rows below a listing, including those of its expanded children. */
function countRows(listing: Listing): number {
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
function addToAncestors(listing: Listing, delta: number | null): void {
  for (let at = listing.parent; at !== null; at = at.parent) at.rows = delta === null ? countRows(at) : at.rows + delta;
}
