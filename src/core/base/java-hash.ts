/**
 * Reproduces the iteration order of Java's HashSet, which is visible in some replies of Apache's server. Items are
 * ordered by hash bucket, and by insertion order within a bucket.
 */

const DEFAULT_CAPACITY = 16;
const LOAD_FACTOR = 0.75;

/** Computes the same value as Java's `String.hashCode`. */
export function javaStringHashCode(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(31, hash) + text.charCodeAt(i)) | 0;
  return hash;
}

/**
 * Returns the number of buckets in a Java HashMap after `count` items have been added one by one.
 *
 * @param from The initial number of buckets.
 */
export function computeHashMapCapacity(count: number, from = DEFAULT_CAPACITY): number {
  let capacity = from;
  while (count > capacity * LOAD_FACTOR) capacity *= 2;
  return capacity;
}

/**
 * Sorts items into the iteration order of a Java hash table.
 *
 * @param items The items in insertion order.
 * @param capacity The number of buckets, which must be a power of two.
 */
export function sortInJavaHashOrder<T>(items: readonly T[], hashOf: (item: T) => number, capacity: number): T[] {
  const bucketed = items.map((item) => {
    const hash = hashOf(item);
    return { item, bin: (hash ^ (hash >>> 16)) & (capacity - 1) };
  });
  return bucketed.sort((a, b) => a.bin - b.bin).map(({ item }) => item);
}

/**
 * Returns the iteration order of a Java HashSet that was cloned and then extended with `added`. Java 25 chooses the
 * number of buckets of a clone from its number of items. So a small clone has fewer buckets than the original set, and
 * can have a different order.
 *
 * @param cloned The items of the original set, in insertion order.
 */
export function sortLikeClonedHashSet(cloned: readonly string[], added: readonly string[] = []): string[] {
  let capacity = 1;
  while (capacity < Math.ceil(cloned.length / LOAD_FACTOR)) capacity *= 2;
  const original = sortInJavaHashOrder(cloned, javaStringHashCode, computeHashMapCapacity(cloned.length));
  return sortInJavaHashOrder(
    [...original, ...added],
    javaStringHashCode,
    computeHashMapCapacity(cloned.length + added.length, capacity),
  );
}
