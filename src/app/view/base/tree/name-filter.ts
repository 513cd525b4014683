/** Which names a filter leaves. Names that were URL-encoded, to hold a slash or a colon, are found by what they say, too. */

import { decodedName } from '../../../../core/model/zpath.ts';
import { inParts, type Steps } from '../steps.ts';
import type { Names } from './names.ts';

/** Text of these characters alone is the same in both forms. */
const SAME_WHEN_ENCODED = /^[\w.~-]*$/;

/** @param query capitals count when it has some */
export function nameFilter(query: string): (name: string) => boolean {
  const fold: (name: string) => string = query === query.toLowerCase() ? (name) => name.toLowerCase() : (name) => name;
  if (SAME_WHEN_ENCODED.test(query)) return (name) => fold(name).includes(query);
  return (name) => {
    if (fold(name).includes(query)) return true;
    const decoded = name.includes('%') ? decodedName(name) : null;
    return decoded !== null && fold(decoded).includes(query);
  };
}

/** What one filter leaves of listings. Each is gone through once, however often its rows are made anew. */
export class Matches {
  readonly query: string;
  readonly #fits: (name: string) => boolean;
  readonly #found = new WeakMap<Names, Int32Array>();

  constructor(query: string) {
    this.query = query;
    this.#fits = nameFilter(query);
  }

  /** The indices of the names that fit, rising. */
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
