/**
 * Indexes the file position and the Stat of each znode in an export, which is all that the tree view needs. Znodes must
 * be added in traversal order. Memory use depends on the number of znodes, and never on the size of their data.
 */

import type { Stat } from '../../model/stat.ts';
import { isAtOrBelow, namesOf } from '../order.ts';
import type { Kind, NodeRecord } from '../record.ts';
import { KINDS } from '../record.ts';

/** The 64-bit and 32-bit Stat fields are stored in two typed arrays, with one row per znode. */
const LONG = ['czxid', 'mzxid', 'ctime', 'mtime', 'ephemeralOwner', 'pzxid'] as const;
const SHORT = ['version', 'cversion', 'aversion', 'dataLength', 'numChildren'] as const;
/**
 * Each 32-bit row has an extra flags column. Bit 0 is set if the file has a Stat, and the higher bits hold the index of
 * the znode's kind.
 */
const SHORT_WIDTH = SHORT.length + 1;

const FIRST_CAPACITY = 1024;

/** The information about a znode that is available without reading the file. */
export interface IndexedNode {
  readonly place: number;
  /** `dataLength` and `numChildren` are always set. The other fields are 0 if `hasStat` is false. */
  readonly stat: Stat;
  readonly hasStat: boolean;
  readonly kind: Kind;
  /** The number of children in the file. `stat.numChildren` counts those that the znode had at export time. */
  readonly childCount: number;
}

export class NodeIndex {
  readonly #names: string[] = [];
  #longs = new BigInt64Array(FIRST_CAPACITY * LONG.length);
  #shorts = new Int32Array(FIRST_CAPACITY * SHORT_WIDTH);
  /** For each znode, the index after its last descendant. */
  #ends = new Uint32Array(FIRST_CAPACITY);
  #childCounts = new Uint32Array(FIRST_CAPACITY);
  /** For each znode, its position in the file. */
  #positions = new Float64Array(FIRST_CAPACITY);
  /** The stack of znodes that may be ancestors of the next one, starting with the root. */
  #above: { readonly place: number; readonly path: string }[] = [];
  /**
   * Caches the children of the most recently queried parent, because the tree view looks up siblings one after another.
   */
  #siblings: { readonly parent: number; readonly places: Uint32Array } | null = null;

  get size(): number {
    return this.#names.length;
  }

  /**
   * Adds the next znode.
   *
   * @param position The znode's position in its file.
   */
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

  /** Completes the index after the last znode has been added. */
  end(): void {
    while (this.#above.length > 0) this.#close(this.#names.length);
  }

  /** Looks up a znode by its relative path. Returns null if there is none. */
  find(path: string): IndexedNode | null {
    let place = 0;
    for (const name of namesOf(path)) {
      const next = this.#childNamed(place, name);
      if (next === null) return null;
      place = next;
    }
    return place < this.size ? this.#at(place) : null;
  }

  /** Returns the sorted names of a znode's children. */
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

  /** Closes the innermost open znode, because it has no more descendants. */
  #close(end: number): void {
    const { place } = this.#above.pop() as { place: number };
    this.#ends[place] = end;
    const at = place * SHORT_WIDTH;
    // If the file has no Stat for the znode, use the number of children that the file contains.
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

  /** Finds a child by binary search. Siblings are sorted by UTF-16 code units. */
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
