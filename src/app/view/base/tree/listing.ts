/** One listed node: its children's names, and what is known of each child. */

import { findName, type NameOrder } from './name-order.ts';
import type { Names } from './names.ts';

/** A row that stands under a node instead of children, or above them (stale). */
export type Note =
  | { readonly kind: 'empty' }
  | { readonly kind: 'denied' }
  | { readonly kind: 'gone' }
  | { readonly kind: 'failed'; readonly why: string }
  /** More children than are listed unasked. */
  | { readonly kind: 'wide'; readonly count: number }
  /** Changed since it was listed; too wide to be listed again by itself. */
  | { readonly kind: 'stale' };

/** What is known of a child. */
export const Mark = { known: 1, ephemeral: 2, locked: 4, gone: 8 } as const;

export const UNKNOWN_COUNT = -1;

export interface Listing {
  readonly id: number;
  readonly path: string;
  readonly parent: Listing | null;
  /** Which of the parent's names it is. */
  index: number;
  /** Of its rows; the roots have 0. */
  readonly depth: number;
  /** Sorted. */
  names: Names;
  note: Note | null;
  /** Children's children, by index: known means `counts[i]` is not UNKNOWN_COUNT. */
  counts: Int32Array;
  marks: Uint8Array;
  /** When each child was asked about, by a clock that only goes on, ms. */
  askedAtMs: Float64Array;
  /** Children that were listed; each is shown when `expanded`. */
  readonly open: Map<number, Listing>;
  expanded: boolean;
  /** Rows that it takes when it is expanded, without its own. */
  rows: number;
}

/** A listing without names yet. */
export function newListing(id: number, path: string, parent: Listing | null, index: number): Listing {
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
    askedAtMs: new Float64Array(0),
    open: new Map(),
    expanded: false,
    rows: 0,
  };
}

/**
 * Gives a listing new names, and carries over what is known of those that stay. One that was gone is there again.
 *
 * @param order of the new names
 * @returns the listings of children that are gone
 */
export function renameAll(listing: Listing, names: Names, order: NameOrder): Listing[] {
  const { marks, counts } = listing;
  for (let i = 0; i < marks.length; i++) {
    if (((marks[i] as number) & Mark.gone) === 0) continue;
    marks[i] = 0;
    counts[i] = UNKNOWN_COUNT;
  }
  return carryOver(listing, names, order);
}

/** The same, where what was gone stays so. Only the names of which something is known are looked for: few, of a wide node. */
export function carryOver(listing: Listing, names: Names, order: NameOrder): Listing[] {
  const old = { ...listing, open: [...listing.open.values()] };
  let shift = 0;
  const placeOf = (from: number): number => {
    const name = old.names.at(from) as string;
    // Most have moved as far as the one before.
    const to = from + shift >= 0 && names.at(from + shift) === name ? from + shift : findName(names, name, order);
    if (to !== -1) shift = to - from;
    return to;
  };
  listing.names = names;
  listing.counts = new Int32Array(names.length).fill(UNKNOWN_COUNT);
  listing.marks = new Uint8Array(names.length);
  listing.askedAtMs = new Float64Array(names.length);
  for (let from = 0; from < old.marks.length; from++) {
    const to = old.marks[from] === 0 && old.counts[from] === UNKNOWN_COUNT ? -1 : placeOf(from);
    if (to === -1) continue;
    listing.counts[to] = old.counts[from] as number;
    listing.marks[to] = old.marks[from] as number;
    listing.askedAtMs[to] = old.askedAtMs[from] as number;
  }
  listing.open.clear();
  for (const child of old.open) {
    child.index = placeOf(child.index);
    if (child.index !== -1) listing.open.set(child.index, child);
  }
  return old.open.filter(({ index }) => index === -1);
}
