/**
 * Filters znode names by a substring. A URL-encoded name, such as one that holds a slash or a colon, also matches by
 * its decoded text.
 */

import { decodeUrlEncodedName } from '#core/model/znode-path.ts';
import { processIndexRangeInChunks, type TimeSlicedTask } from '../base/time-slicing.ts';
import type { ChildNames } from './child-names.ts';

/** Matches text that URL encoding leaves unchanged. */
const SAME_WHEN_ENCODED = /^[\w.~-]*$/;

const getCaseFolder = (query: string): ((name: string) => string) =>
  query === query.toLowerCase() ? (name) => name.toLowerCase() : (name) => name;

/** Splits a name into the text before, of and after its first match. Without a match, there is only one part. */
export function splitAtMatch(name: string, query: string): string[] {
  const folded = getCaseFolder(query)(name);
  // Lower-casing makes a few letters longer, which would shift the position.
  const at = query === '' || folded.length !== name.length ? -1 : folded.indexOf(query);
  return at < 0 ? [name] : [name.slice(0, at), name.slice(at, at + query.length), name.slice(at + query.length)];
}

/** @param query The text to find. Matching is case-sensitive only if the query contains upper-case letters. */
export function createNameFilter(query: string): (name: string) => boolean {
  const fold = getCaseFolder(query);
  if (SAME_WHEN_ENCODED.test(query)) return (name) => fold(name).includes(query);
  return (name) => {
    if (fold(name).includes(query)) return true;
    const decoded = name.includes('%') ? decodeUrlEncodedName(name) : null;
    return decoded !== null && fold(decoded).includes(query);
  };
}

/** Caches the matches of one filter query. Each listing is scanned once, however often its rows are rebuilt. */
export class NameMatchCache {
  readonly query: string;
  readonly #isMatch: (name: string) => boolean;
  readonly #cache = new WeakMap<ChildNames, Int32Array>();

  constructor(query: string) {
    this.query = query;
    this.#isMatch = createNameFilter(query);
  }

  /** Returns the indices of the matching names in ascending order. */
  *findMatches(names: ChildNames): TimeSlicedTask<Int32Array> {
    const cached = this.#cache.get(names);
    if (cached !== undefined) return cached;
    const indices = new Int32Array(names.length);
    let count = 0;
    yield* processIndexRangeInChunks(0, names.length, (from, to) => {
      for (let index = from; index < to; index++)
        if (this.#isMatch(names.at(index) as string)) indices[count++] = index;
    });
    const found = indices.slice(0, count);
    this.#cache.set(names, found);
    return found;
  }
}
