/**
 * Bloom filters over the paths and sessions in each block of a log. A search skips the blocks that cannot contain a
 * match.
 */

/** The number of Bloom filter bytes per key. It gives a false positive rate of about 1 in 1,000. */
const BYTES_PER_KEY = 2;
const PROBES = 6;
const FNV_OFFSET = 0x811c_9dc5;
const FNV_PRIME = 0x0100_0193;
const SLASH = 0x2f;

/**
 * The kinds of key in a Bloom filter.
 * - `value`: the data of this znode was set.
 * - `node`: this znode changed in another way.
 * - `below`: a descendant of this znode changed.
 * - `acted`: this session has a transaction.
 * - `introduced`: this session was opened or closed, or created an ephemeral znode.
 */
export const BloomFilterKeyKind = { value: 1, node: 2, below: 3, acted: 4, introduced: 5 } as const;

/**
 * Combines a hash and a key kind into a Bloom filter key. The key has 30 bits, so that JavaScript engines can store it
 * as a small integer without allocating memory.
 */
const mixKey = (hash: number, role: number): number =>
  Math.imul(hash ^ (hash >>> 15) ^ (role << 24), 0x85eb_ca6b) >>> 2;

/**
 * Returns the Bloom filter key of a znode path.
 *
 * @param ancestorKeys If given, the keys of all ancestors except the root are added to this set.
 */
export function toPathBloomKey(path: string, role: number, ancestorKeys?: Set<number>): number {
  let hash = FNV_OFFSET;
  for (let at = 0; at < path.length; at++) {
    const unit = path.charCodeAt(at);
    if (unit === SLASH && at > 0) ancestorKeys?.add(mixKey(hash, BloomFilterKeyKind.below));
    hash = Math.imul(hash ^ unit, FNV_PRIME);
  }
  return mixKey(hash, role);
}

export const toSessionBloomKey = (session: bigint, role: number): number => toPathBloomKey(session.toString(16), role);

const getBitIndex = (key: number, probe: number, filter: Uint8Array): number =>
  ((key + Math.imul(probe, mixKey(key, 0) | 1)) >>> 1) % (filter.length * 8);

export function createBloomFilter(keys: ReadonlySet<number>): Uint8Array {
  const filter = new Uint8Array(keys.size * BYTES_PER_KEY + 7);
  for (const key of keys) {
    for (let probe = 0; probe < PROBES; probe++) {
      const bit = getBitIndex(key, probe, filter);
      filter[bit >> 3] = (filter[bit >> 3] ?? 0) | (1 << (bit & 7));
    }
  }
  return filter;
}

/** Whether the filter may contain the key. False positives are possible, but false negatives are not. */
export function bloomMayContain(filter: Uint8Array, key: number): boolean {
  for (let probe = 0; probe < PROBES; probe++) {
    const bit = getBitIndex(key, probe, filter);
    if (((filter[bit >> 3] ?? 0) & (1 << (bit & 7))) === 0) return false;
  }
  return true;
}
