/**
 * Stores the names of a znode's children in traversal order. A znode may have a million children, so long lists stay in
 * their wire format and each name is decoded on demand.
 */

import { decodeUtf8 } from '../../base/utf8.ts';

export interface SortedChildNames {
  readonly count: number;
  /** Returns the name at an index from 0 to `count - 1`. */
  at(index: number): string;
  /** Returns the index of the first name that is not less than `name`, or `count` if there is none. */
  firstFrom(name: string): number;
}

/** Sorts a short list of names that are already decoded. */
export function sortChildNames(names: readonly string[]): SortedChildNames {
  // Valid znode names contain no UTF-16 surrogates, so JavaScript's string order is the same as the order of the UTF-8
  // bytes.
  const sorted = [...names].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  return {
    count: sorted.length,
    at: (index) => sorted[index] as string,
    firstFrom: (name) => {
      const index = sorted.findIndex((each) => each >= name);
      return index < 0 ? sorted.length : index;
    },
  };
}

export class RawChildNameList implements SortedChildNames {
  readonly #bytes: Uint8Array;
  /** The offset of each name, in sorted order. The four bytes before a name hold its length. */
  readonly #starts: Uint32Array;

  /** @param bytes A jute vector: a count, followed by the length and UTF-8 bytes of each name. */
  constructor(bytes: Uint8Array, count: number) {
    this.#bytes = bytes;
    const starts = new Uint32Array(count);
    let at = 4;
    for (let i = 0; i < count; i++) {
      starts[i] = at + 4;
      at += 4 + readInt32(bytes, at);
    }
    this.#starts = starts.sort((a, b) => compareNames(bytes, a, b));
  }

  get count(): number {
    return this.#starts.length;
  }

  at(index: number): string {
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
}

function readInt32(bytes: Uint8Array, at: number): number {
  return (
    ((bytes[at] as number) << 24) |
    ((bytes[at + 1] as number) << 16) |
    ((bytes[at + 2] as number) << 8) |
    (bytes[at + 3] as number)
  );
}

function compareNames(bytes: Uint8Array, a: number, b: number): number {
  const lengthA = readInt32(bytes, a - 4);
  const lengthB = readInt32(bytes, b - 4);
  const shorter = Math.min(lengthA, lengthB);
  for (let i = 0; i < shorter; i++) {
    const difference = (bytes[a + i] as number) - (bytes[b + i] as number);
    if (difference !== 0) return difference;
  }
  return lengthA - lengthB;
}
