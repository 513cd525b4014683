/**
 * Stores the names of a znode's children in traversal order. A znode may have a million children, so long lists stay in
 * their wire format and each name is decoded on demand.
 */

import { decodeUtf8, encodeUtf8 } from '../../base/utf8.ts';

export interface SortedChildNames {
  readonly count: number;
  /** The size of the names in a reply. */
  readonly bytes: number;
  /** Returns the name at an index from 0 to `count - 1`. */
  at(index: number): string;
  /** Returns the index of the first name that is not less than `name`, or `count` if there is none. */
  firstFrom(name: string): number;
}

const LENGTH_BYTES = 4;

/** Sorts a short list of names that are already decoded. */
export function sortChildNames(names: readonly string[]): SortedChildNames {
  // Valid znode names contain no UTF-16 surrogates, so JavaScript's string order is the same as the order of the UTF-8
  // bytes.
  const sorted = [...names].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  return {
    count: sorted.length,
    get bytes() {
      return sorted.length * LENGTH_BYTES + encodeUtf8(sorted.join('')).length;
    },
    at: (index) => sorted[index] as string,
    firstFrom: (name) => {
      const index = sorted.findIndex((each) => each >= name);
      return index < 0 ? sorted.length : index;
    },
  };
}

const FIRST_NAME_OFFSET = 8;
/** A range of up to this many names is sorted completely instead of being partitioned. */
const MAX_NAMES_SORTED_TOGETHER = 64;
/** Only unusually bad pivots need this many partitions. The rest of the range is then sorted completely. */
const MAX_PARTITIONS = 48;

/**
 * Sorts the names incrementally, as they are read. Sorting a million names in one step would block the event loop, and
 * with it the heartbeats of every session, for seconds.
 */
export class RawChildNameList implements SortedChildNames {
  readonly #bytes: Uint8Array;
  /** The offset of each name. The four bytes before a name hold its length. */
  readonly #starts: Uint32Array;
  /** Holds 1 at each index whose name is in its final position. No other name can move past such a name. */
  readonly #isPlaced: Uint8Array;
  /** The length of the prefix that all names share, which comparisons skip. */
  readonly #prefixBytes: number;

  /** @param bytes A jute vector: a count, followed by the length and UTF-8 bytes of each name. */
  constructor(bytes: Uint8Array, count: number) {
    const starts = new Uint32Array(count);
    let prefixBytes = bytes.length;
    for (let i = 0, start = FIRST_NAME_OFFSET; i < count; i++) {
      const length = readInt32(bytes, start - 4);
      const limit = Math.min(prefixBytes, length);
      prefixBytes = 0;
      while (prefixBytes < limit && bytes[start + prefixBytes] === bytes[FIRST_NAME_OFFSET + prefixBytes])
        prefixBytes++;
      starts[i] = start;
      start += length + 4;
    }
    this.#bytes = bytes;
    this.#starts = starts;
    this.#isPlaced = new Uint8Array(count);
    this.#prefixBytes = prefixBytes;
  }

  get count(): number {
    return this.#starts.length;
  }

  get bytes(): number {
    return this.#bytes.length - LENGTH_BYTES;
  }

  at(index: number): string {
    if (this.#isPlaced[index] === 0) this.#place(index);
    const start = this.#starts[index] as number;
    return decodeUtf8(this.#bytes, start, start + readInt32(this.#bytes, start - 4));
  }

  firstFrom(name: string): number {
    let low = 0;
    let high = this.count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.at(middle) < name) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Moves the name that belongs at an index there, by quickselect within the unsorted range around that index. */
  #place(index: number): void {
    const isPlaced = this.#isPlaced;
    let from = isPlaced.lastIndexOf(1, index) + 1;
    let to = isPlaced.indexOf(1, index);
    if (to === -1) to = this.count;
    for (let round = 0; to - from > MAX_NAMES_SORTED_TOGETHER && round < MAX_PARTITIONS; round++) {
      const pivot = this.#partition(from, to);
      isPlaced[pivot] = 1;
      if (pivot === index) return;
      if (pivot < index) from = pivot + 1;
      else to = pivot;
    }
    this.#starts.subarray(from, to).sort((a, b) => compareNames(this.#bytes, a, b, this.#prefixBytes));
    isPlaced.fill(1, from, to);
  }

  /** Moves the names of a range that are less than a pivot before that pivot, and returns the pivot's index. */
  #partition(from: number, to: number): number {
    const bytes = this.#bytes;
    const starts = this.#starts;
    const prefixBytes = this.#prefixBytes;
    const [, median = from] = [1, 2, 3]
      .map((quarter) => from + Math.floor(((to - from) * quarter) / 4))
      .sort((a, b) => compareNames(bytes, starts[a] as number, starts[b] as number, prefixBytes));
    const pivot = starts[median] as number;
    starts[median] = starts[from] as number;
    let lastLess = from;
    for (let i = from + 1; i < to; i++) {
      const start = starts[i] as number;
      if (compareNames(bytes, start, pivot, prefixBytes) >= 0) continue;
      starts[i] = starts[++lastLess] as number;
      starts[lastLess] = start;
    }
    starts[from] = starts[lastLess] as number;
    starts[lastLess] = pivot;
    return lastLess;
  }
}

function readInt32(bytes: Uint8Array, at: number): number {
  return (
    ((bytes[at] as number) << 24) |
    ((bytes[at + 1] as number) << 16) |
    ((bytes[at + 2] as number) << 8) |
    (bytes[at + 3] as number)
  );
}

function compareNames(bytes: Uint8Array, a: number, b: number, prefixBytes: number): number {
  const lengthA = readInt32(bytes, a - 4);
  const lengthB = readInt32(bytes, b - 4);
  const shorter = Math.min(lengthA, lengthB);
  for (let i = prefixBytes; i < shorter; i++) {
    const difference = (bytes[a + i] as number) - (bytes[b + i] as number);
    if (difference !== 0) return difference;
  }
  return lengthA - lengthB;
}
