/** Which names a filter leaves. Names that were URL-encoded, to hold a slash or a colon, are found by what they say, too. */

import { decodedName } from '../../../model/zpath.ts';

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
