/**
 * Filters znode names by a substring. A URL-encoded name, such as one that holds a slash or a colon, also matches by
 * its decoded text.
 */

import { decodedName } from '../../../../core/model/zpath.ts';
import { inParts, type Steps } from '../steps.ts';
import type { Names } from './names.ts';

/** Matches text that URL encoding leaves unchanged. */
const SAME_WHEN_ENCODED = /^[\w.~-]*$/;

/** @param query The text to find. Matching is case-sensitive only if the query contains upper-case letters. */
export function nameFilter(query: string): (name: string) => boolean {
  const fold: (name: string) => string = query === query.toLowerCase() ? (name) => name.toLowerCase() : (name) => name;
  if (SAME_WHEN_ENCODED.test(query)) return (name) => fold(name).includes(query);
  return (name) => {
    if (fold(name).includes(query)) return true;
    const decoded = name.includes('%') ? decodedName(name) : null;
    return decoded !== null && fold(decoded).includes(query);
  };
}

/** Caches the matches of one filter query. Each listing is scanned once, however often its rows are rebuilt. */
export class Matches {
  readonly query: string;
  readonly #fits: (name: string) => boolean;
  readonly #found = new WeakMap<Names, Int32Array>();

  constructor(query: string) {
    this.query = query;
    this.#fits = nameFilter(query);
  }

  /** Returns the indices of the matching names in ascending order. */
  *among(names: Names): Steps<Int32Array> {
    const known = this.#found.get(names);
    if (known !== undefined) return known;
    const indices = new Int32Array(names.length);
    let count = 0;
    yield* inParts(0, names.length, (from, to) => {
      for (let index = from; index < to; index++) if (this.#fits(names.at(index) as string)) indices[count++] = index;
    });
    const found = indices.slice(0, count);
    this.#found.set(names, found);
    return found;
  }
}
