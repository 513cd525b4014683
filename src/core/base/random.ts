/** The source of randomness, which the host injects. Tests and simulations use a seeded source. */

export interface Random {
  /** Returns a random integer n with 0 <= n < 2^32. */
  uint32(): number;
}

/**
 * Returns a random integer n with 0 <= n < bound.
 *
 * @param bound An integer from 1 to 2^32.
 */
export function randomIntBelow(random: Random, bound: number): number {
  return Math.floor((random.uint32() / 0x1_0000_0000) * bound);
}

/** Returns a copy of the list in random order (Fisher-Yates shuffle). */
export function createShuffledCopy<T>(random: Random, items: readonly T[]): T[] {
  const out = [...items];
  for (let i = out.length - 1; i > 0; i--) {
    const j = randomIntBelow(random, i + 1);
    const swap = out[i] as T;
    out[i] = out[j] as T;
    out[j] = swap;
  }
  return out;
}

/**
 * Creates a deterministic generator (splitmix32). The same seed produces the same numbers on every machine.
 *
 * @param seed Any integer.
 */
export function createSeededRandom(seed: number): Random {
  let state = seed | 0;
  return {
    uint32() {
      state = (state + 0x9e3779b9) | 0;
      let z = state ^ (state >>> 16);
      z = Math.imul(z, 0x21f0aaad);
      z ^= z >>> 15;
      z = Math.imul(z, 0x735a2d97);
      z ^= z >>> 15;
      return z >>> 0;
    },
  };
}
