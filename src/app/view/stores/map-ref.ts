/** Updates a read-only Map in a `shallowRef`. Each update replaces the Map, because a shallow ref detects nothing else. */

import type { ShallowRef } from 'vue';

/** An existing key keeps its position in the iteration order. */
export function setEntry<K, V>(map: ShallowRef<ReadonlyMap<K, V>>, key: NoInfer<K>, value: NoInfer<V>): void {
  map.value = new Map(map.value).set(key, value);
}

/** Replaces the Map even if it does not have the key. */
export function deleteEntry<K, V>(map: ShallowRef<ReadonlyMap<K, V>>, key: NoInfer<K>): void {
  const next = new Map(map.value);
  next.delete(key);
  map.value = next;
}
