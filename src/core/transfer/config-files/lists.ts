/** Spring takes a whole list from one source (IndexedElementsBinder), so a list replaces every item of an earlier one. */

import type { ConfigKey } from './keys.ts';

const INDEX = /\[(\d+)\]/g;

/** Returns the names of the properties that replace a list. Spring also binds a single value, such as `a,b` or null, as one. */
export function findListNames(keys: readonly ConfigKey[]): string[] {
  const indexes = new Map<string, Set<number>>();
  for (const { names, isInNumberedMap } of keys) {
    if (isInNumberedMap) continue;
    const name = names.join('.');
    if (!indexes.has(name)) indexes.set(name, new Set());
    for (const { 1: digits, index } of name.matchAll(INDEX)) {
      const list = name.slice(0, index);
      indexes.set(list, (indexes.get(list) ?? new Set<number>()).add(Number(digits)));
    }
  }
  // Numbers with gaps, as in `errors[404]`, are the keys of a map.
  return [...indexes].flatMap(([name, used]) => ([...used].every((index) => index < used.size) ? name : []));
}

/** Returns the name of the outermost of these lists that has the property in one of its items. */
export const findEnclosingList = (name: string, lists: ReadonlySet<string>): string | undefined =>
  [...name.matchAll(INDEX)].map(({ index }) => name.slice(0, index)).find((list) => lists.has(list));

/** Concatenates the keys of documents, without those that a later list replaces. */
export function mergeDocuments(documents: readonly (readonly ConfigKey[])[]): ConfigKey[] {
  const later = new Set<string>();
  const isKept = (name: string): boolean => !later.has(name) && findEnclosingList(name, later) === undefined;
  const merged = documents.toReversed().map((keys) => {
    const kept = keys.filter(({ names }) => isKept(names.join('.')));
    for (const name of findListNames(keys)) later.add(name);
    return kept;
  });
  return merged.toReversed().flat();
}
