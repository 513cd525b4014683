/**
 * Stable keys for tree rows. A znode's key is its path. A note's key is the path plus a suffix that no valid path can
 * contain.
 */

import { NOTE_ROW, type FlatTree, type Place } from '../../base/tree/flat-tree.ts';

const OF_NOTE = '//note';

export function keyOf(model: FlatTree, place: Place): string {
  return place.index === NOTE_ROW ? place.listing.path + OF_NOTE : model.pathOf(place);
}

/** Returns the path of a row's znode. For a note row, this is the znode that the note belongs to. */
export const pathOfKey = (key: string): string => (key.endsWith(OF_NOTE) ? key.slice(0, -OF_NOTE.length) : key);

/** Returns the index of the row with a key, or -1 if that row is not shown. */
export function rowOf(model: FlatTree, key: string): number {
  const path = pathOfKey(key);
  const place = model.locate(path);
  if (place === null) return -1;
  if (path === key) return model.rowOf(place);
  const listing = model.listingOf(place);
  return listing === undefined ? -1 : model.rowOf({ listing, index: NOTE_ROW });
}
