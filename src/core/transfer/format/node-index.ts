/**
 * Where each node of an export is, and what its Stat says, without its data: what a tree on screen needs of it.
 * In: nodes in the one order (../order.ts). Out: nodes by path, and the children of one. Must hold: what it takes grows
 * with the number of nodes and never with their data.
 */

import type { Stat } from '../../model/stat.ts';
import { isAtOrBelow, namesOf } from '../order.ts';
import type { Kind, NodeRecord } from '../record.ts';
import { KINDS } from '../record.ts';

/** The 64-bit fields of a Stat, and the others: a row of numbers for each node. */
const LONG = ['czxid', 'mzxid', 'ctime', 'mtime', 'ephemeralOwner', 'pzxid'] as const;
const SHORT = ['version', 'cversion', 'aversion', 'dataLength', 'numChildren'] as const;
/** Behind the short ones: 1 where the file tells the Stat, and twice the place of the kind. */
const SHORT_WIDTH = SHORT.length + 1;

const FIRST_CAPACITY = 1024;

/** What is known of a node without reading it. */
export interface IndexedNode {
  readonly place: number;
  /** Its data's length and its number of children always; the rest is 0 where `hasStat` is false. */
  readonly stat: Stat;
  readonly hasStat: boolean;
  readonly kind: Kind;
  /** Those that are in the file; the Stat counts those that the node had. */
  readonly childCount: number;
}

export class NodeIndex {
  readonly #names: string[] = [];
  #longs = new BigInt64Array(FIRST_CAPACITY * LONG.length);
  #shorts = new Int32Array(FIRST_CAPACITY * SHORT_WIDTH);
  /** Behind the last node below each. */
  #ends = new Uint32Array(FIRST_CAPACITY);
  #childCounts = new Uint32Array(FIRST_CAPACITY);
  /** Where each stands in the file. */
  #positions = new Float64Array(FIRST_CAPACITY);
  /** The nodes that the next one may be below, from the root on. */
  #above: { readonly place: number; readonly path: string }[] = [];
  /** The children of the parent that was asked for last: rows on screen are siblings. */
  #siblings: { readonly parent: number; readonly places: Uint32Array } | null = null;

  get size(): number {
    return this.#names.length;
  }

  /** Adds the next node. @param position where it stands in its file */
  add(record: NodeRecord, position: number): void {
    const place = this.#names.length;
    if (place === this.#ends.length) this.#grow();
    const { path } = record;
    while (this.#above.length > 0 && !isAtOrBelow(path, (this.#above.at(-1) as { path: string }).path))
      this.#close(place);
    const parent = this.#above.at(-1);
    if (parent !== undefined) this.#childCounts[parent.place] = (this.#childCounts[parent.place] as number) + 1;
    this.#above.push({ place, path });
    this.#names.push(path.slice(path.lastIndexOf('/') + 1));
    this.#positions[place] = position;
    this.#keepStat(place, record);
  }

  /** No more nodes. */
  end(): void {
    while (this.#above.length > 0) this.#close(this.#names.length);
  }

  /** A node by its relative path; null when there is none. */
  find(path: string): IndexedNode | null {
    let place = 0;
    for (const name of namesOf(path)) {
      const next = this.#childNamed(place, name);
      if (next === null) return null;
      place = next;
    }
    return place < this.size ? this.#at(place) : null;
  }

  /** The names of a node's children, in order. */
  childNames({ place }: IndexedNode): string[] {
    return Array.from(this.#children(place), (child) => this.#names[child] as string);
  }

  positionOf({ place }: IndexedNode): number {
    return this.#positions[place] as number;
  }

  #at(place: number): IndexedNode {
    const long = (i: number): bigint => this.#longs[place * LONG.length + i] as bigint;
    const short = (i: number): number => this.#shorts[place * SHORT_WIDTH + i] as number;
    const marks = short(SHORT.length);
    return {
      place,
      stat: {
        czxid: long(0),
        mzxid: long(1),
        ctime: long(2),
        mtime: long(3),
        ephemeralOwner: long(4),
        pzxid: long(5),
        version: short(0),
        cversion: short(1),
        aversion: short(2),
        dataLength: short(3),
        numChildren: short(4),
      },
      hasStat: (marks & 1) === 1,
      kind: KINDS[marks >> 1] as Kind,
      childCount: this.#childCounts[place] as number,
    };
  }

  #keepStat(place: number, { stat, data, kind }: NodeRecord): void {
    this.#shorts[place * SHORT_WIDTH + SHORT.length] = (stat === null ? 0 : 1) + 2 * KINDS.indexOf(kind);
    if (stat === null) {
      this.#shorts[place * SHORT_WIDTH + SHORT.indexOf('dataLength')] = data?.length ?? 0;
      return;
    }
    LONG.forEach((field, i) => (this.#longs[place * LONG.length + i] = stat[field]));
    SHORT.forEach((field, i) => (this.#shorts[place * SHORT_WIDTH + i] = stat[field]));
  }

  /** The last node that is open has nothing more below it. */
  #close(end: number): void {
    const { place } = this.#above.pop() as { place: number };
    this.#ends[place] = end;
    const at = place * SHORT_WIDTH;
    // Where the file does not tell how many there were, those that it has are what is known.
    if (((this.#shorts[at + SHORT.length] as number) & 1) === 0)
      this.#shorts[at + SHORT.indexOf('numChildren')] = this.#childCounts[place] as number;
  }

  #children(parent: number): Uint32Array {
    if (this.#siblings?.parent === parent) return this.#siblings.places;
    const places = new Uint32Array(this.#childCounts[parent] as number);
    for (let child = parent + 1, i = 0; i < places.length; child = this.#ends[child] as number) places[i++] = child;
    this.#siblings = { parent, places };
    return places;
  }

  /** Siblings are in the order of their code units. */
  #childNamed(parent: number, name: string): number | null {
    const places = this.#children(parent);
    let low = 0;
    let high = places.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#names[places[middle] as number] as string) < name) low = middle + 1;
      else high = middle;
    }
    const found = places[low];
    return found !== undefined && this.#names[found] === name ? found : null;
  }

  #grow(): void {
    const capacity = this.#ends.length * 2;
    const grown = <A extends BigInt64Array | Int32Array | Uint32Array | Float64Array>(to: A, from: A): A => {
      (to as Int32Array).set(from as Int32Array);
      return to;
    };
    this.#longs = grown(new BigInt64Array(capacity * LONG.length), this.#longs);
    this.#shorts = grown(new Int32Array(capacity * SHORT_WIDTH), this.#shorts);
    this.#ends = grown(new Uint32Array(capacity), this.#ends);
    this.#childCounts = grown(new Uint32Array(capacity), this.#childCounts);
    this.#positions = grown(new Float64Array(capacity), this.#positions);
  }
}
