/** Which node is next when others go. */

import type { FlatTree } from '../../base/tree/flat-tree.ts';
import { isWithin, parentPath } from '../../../../core/model/zpath.ts';

/**
 * The next sibling of a node that is about to go, by the order of the tree; else its parent.
 *
 * @param path one of those that go, or a node below one
 * @param going all that go, none of them the root
 */
export function nextAfter(model: FlatTree, path: string, going: readonly string[]): string {
  const top = going.find((each) => isWithin(path, each)) ?? path;
  const parent = parentPath(top) ?? '/';
  const place = model.locate(top);
  // The siblings of a root of its own are not in the tree.
  if (place === null || place.listing.depth === 0) return parent;
  const gone = new Set(going);
  const { listing } = place;
  for (let index = place.index + 1; index < listing.names.length; index++) {
    const sibling = model.pathOf({ listing, index });
    if (!gone.has(sibling)) return sibling;
  }
  return parent;
}
