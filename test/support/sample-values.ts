/** Sample data for the tests and benchmarks of compressed values. */

import { randomIntBelow, createSeededRandom, type Random } from '../../src/core/base/random.ts';

/** Returns single-line JSON that resembles the state of a search cluster, with about 110 bytes per replica. */
export function createClusterStateJson(replicas: number): string {
  const random = createSeededRandom(replicas);
  return JSON.stringify({
    timeout: 30,
    replicas: Array.from({ length: replicas }, (_, at) => ({
      core: `orders_shard${at >> 1}_replica${at}`,
      node: `10.0.${randomIntBelow(random, 4)}.${randomIntBelow(random, 250)}:8983`,
      state: randomIntBelow(random, 9) === 0 ? 'down' : 'active',
      leader: at % 2 === 0,
      docs: randomIntBelow(random, 1e6),
    })),
  });
}

/** Returns random bytes from an alphabet of random size, with sequences that repeat at short and long distances. */
export function createRepetitiveBytes(random: Random, size: number): Uint8Array {
  const bytes = new Uint8Array(size);
  const alphabet = 1 << randomIntBelow(random, 9);
  const longest = 4 << randomIntBelow(random, 9);
  for (let at = 0; at < size;) {
    const distance = randomIntBelow(random, 2) * randomIntBelow(random, Math.min(at, 1 << randomIntBelow(random, 18)));
    for (const end = Math.min(size, at + 1 + randomIntBelow(random, longest)); at < end; at++) {
      bytes[at] = distance === 0 ? randomIntBelow(random, 1 + randomIntBelow(random, alphabet)) : bytes[at - distance]!;
    }
  }
  return bytes;
}
