/** Lets the new rows of a list take over the DOM elements of those that have left it. */

export type RowKey = string | number;

/**
 * Returns the Vue key for each ID. An ID that remains keeps its key. New IDs get the free keys in their earlier order,
 * so that no element has to move when all rows are replaced.
 */
export function recycleKeys(ids: readonly RowKey[], previous: ReadonlyMap<RowKey, number>): Map<RowKey, number> {
  const remaining = new Set(ids);
  const freeKeys = [...previous].flatMap(([id, key]) => (remaining.has(id) ? [] : [key]));
  let highestKey = Math.max(0, ...previous.values());
  return new Map(ids.map((id) => [id, previous.get(id) ?? freeKeys.shift() ?? ++highestKey]));
}
