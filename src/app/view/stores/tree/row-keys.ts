/** Rows by a name that stays with them: the path of a node, or for a note the path and a word that no path can hold. */

import { NOTE_ROW, type FlatTree, type Place } from '../../base/tree/flat-tree.ts';

const OF_NOTE = '//note';

export function keyOf(model: FlatTree, place: Place): string {
  return place.index === NOTE_ROW ? place.listing.path + OF_NOTE : model.pathOf(place);
}

/** The path of the node that a key is of, or under which its note stands. */
export const pathOfKey = (key: string): string => (key.endsWith(OF_NOTE) ? key.slice(0, -OF_NOTE.length) : key);

/** The row of a key, or -1. */
export function rowOf(model: FlatTree, key: string): number {
  const path = pathOfKey(key);
  const place = model.locate(path);
  if (place === null) return -1;
  if (path === key) return model.rowOf(place);
  const listing = model.listingOf(place);
  return listing === undefined ? -1 : model.rowOf({ listing, index: NOTE_ROW });
}
