/** Keeps the visible rows in place when rows are added or removed above them. */

import type { FlatTree } from '../../base/tree/flat-tree.ts';
import { joinPath } from '../../../../core/model/znode-path.ts';

/** The number of rows, starting at the top of the viewport, that can serve as an anchor. */
const MAX_ANCHORS = 60;

/**
 * Applies a change to the tree, and returns the number of rows by which the top of the viewport has moved.
 *
 * @param topRow The first visible row.
 * @returns 0 if the row did not move, or if none of the anchor rows still exists.
 */
export function measureRowShift(model: FlatTree, topRow: number, change: () => void): number {
  const anchors: { readonly path: string; readonly row: number }[] = [];
  for (let row = topRow; topRow > 0 && row < model.rowCount && anchors.length < MAX_ANCHORS; row++) {
    const { listing, index } = model.at(row);
    const name = listing.names.at(index);
    if (name !== undefined) anchors.push({ path: listing.depth === 0 ? name : joinPath(listing.path, name), row });
  }
  change();
  for (const { path, row } of anchors) {
    const node = model.locate(path);
    const newRow = node === null ? -1 : model.rowOf(node);
    if (newRow !== -1) return newRow - row;
  }
  return 0;
}
