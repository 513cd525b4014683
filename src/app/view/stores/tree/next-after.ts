/** Chooses the znode to select after a deletion. */

import type { FlatTree } from '../../base/tree/flat-tree.ts';
import { isWithin, parentPath } from '../../../../core/model/zpath.ts';

/**
 * Returns the next remaining sibling of a znode that is about to be deleted, in tree order, or its parent if there is
 * none.
 *
 * @param path A znode that will be deleted, or a descendant of one.
 * @param deletedPaths The roots of all subtrees that will be deleted. `/` must not be among them.
 */
export function nextAfter(model: FlatTree, path: string, going: readonly string[]): string {
  const top = going.find((each) => isWithin(path, each)) ?? path;
  const parent = parentPath(top) ?? '/';
  const place = model.locate(top);
  // The tree does not list the siblings of an extra root.
  if (place === null || place.listing.depth === 0) return parent;
  const gone = new Set(going);
  const { listing } = place;
  for (let index = place.index + 1; index < listing.names.length; index++) {
    const sibling = model.pathOf({ listing, index });
    if (!gone.has(sibling)) return sibling;
  }
  return parent;
}
