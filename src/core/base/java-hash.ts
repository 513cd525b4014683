/**
 * Reproduces the iteration order of Java's HashSet, which is visible in some replies of Apache's server. Items are
 * ordered by hash bucket, and by insertion order within a bucket.
 */

const FIRST_BINS = 16;
const LOAD = 0.75;

/** Computes the same value as Java's `String.hashCode`. */
export function javaHashOfText(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(31, hash) + text.charCodeAt(i)) | 0;
  return hash;
}

/**
 * Returns the number of buckets in a Java HashMap after `count` items have been added one by one.
 *
 * @param from The initial number of buckets.
 */
export function binsOfHashMap(count: number, from = FIRST_BINS): number {
  let bins = from;
  while (count > bins * LOAD) bins *= 2;
  return bins;
}

/**
 * Sorts items into the iteration order of a Java hash table.
 *
 * @param items The items in insertion order.
 * @param capacity The number of buckets, which must be a power of two.
 */
export function inHashOrder<T>(items: readonly T[], hashOf: (item: T) => number, bins: number): T[] {
  const placed = items.map((item) => {
    const hash = hashOf(item);
    return { item, bin: (hash ^ (hash >>> 16)) & (bins - 1) };
  });
  return placed.sort((a, b) => a.bin - b.bin).map(({ item }) => item);
}

/**
 * Returns the iteration order of a HashSet that was cloned and then extended with `added`. Java sizes a clone's table
 * for its contents, so a clone with few items has fewer buckets than the original.
 *
 * @param cloned The items of the original set, in insertion order.
 */
export function inOrderOfClone(cloned: readonly string[], more: readonly string[] = []): string[] {
  let bins = 1;
  while (bins < Math.floor(cloned.length / LOAD + 1)) bins *= 2;
  const original = inHashOrder(cloned, javaHashOfText, binsOfHashMap(cloned.length));
  return inHashOrder([...original, ...more], javaHashOfText, binsOfHashMap(cloned.length + more.length, bins));
}
