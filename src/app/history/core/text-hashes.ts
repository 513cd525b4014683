/** Remembers very many texts in eight bytes each. Two different texts share a hash with a probability of 2^-53. */

/** Returns a 53-bit hash, from two multiplicative 32-bit hashes. It is not cryptographic. */
export function hashText(text: string): number {
  let high = 0x811c9dc5;
  let low = 0x2545f491;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    high = Math.imul(high ^ code, 0x9e3779b1);
    high ^= high >>> 15;
    low = Math.imul(low ^ code, 0x85ebca6b);
    low ^= low >>> 13;
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

export class SortedHashes {
  readonly #hashes: Float64Array;

  constructor(hashes: ArrayLike<number>) {
    this.#hashes = new Float64Array(hashes).sort();
  }

  has(hash: number): boolean {
    let start = 0;
    let end = this.#hashes.length;
    while (start < end) {
      const middle = (start + end) >>> 1;
      if ((this.#hashes[middle] ?? Infinity) < hash) start = middle + 1;
      else end = middle;
    }
    return this.#hashes[start] === hash;
  }

  listRepeated(): Set<number> {
    return new Set(this.#hashes.filter((hash, at) => hash === this.#hashes[at - 1]));
  }
}
