/** Keeps the visible rows in place when rows are added or removed above them. */

import type { FlatTree } from '../../base/tree/flat-tree.ts';
import { joinPath } from '../../../../core/model/zpath.ts';

/** The number of rows, starting at the top of the viewport, that can serve as an anchor. */
const ANCHORS_MAX = 60;

/**
 * Applies a change to the tree, and returns the number of rows by which the top of the viewport has moved.
 *
 * @param topRow The first visible row.
 * @returns 0 if the row did not move, or if none of the anchor rows still exists.
 */
export function rowsMoved(model: FlatTree, topRow: number, change: () => void): number {
  const anchors: { readonly path: string; readonly row: number }[] = [];
  for (let row = topRow; topRow > 0 && row < model.rowCount && anchors.length < ANCHORS_MAX; row++) {
    const { listing, index } = model.at(row);
    const name = listing.names.at(index);
    if (name !== undefined) anchors.push({ path: listing.depth === 0 ? name : joinPath(listing.path, name), row });
  }
  change();
  for (const { path, row } of anchors) {
    const place = model.locate(path);
    const now = place === null ? -1 : model.rowOf(place);
    if (now !== -1) return now - row;
  }
  return 0;
}
