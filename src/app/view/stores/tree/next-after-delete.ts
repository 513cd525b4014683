/** Chooses the znode to select after a deletion. */

import type { FlatTree } from '../../base/tree/flat-tree.ts';
import { isInSubtree, parentPath } from '../../../../core/model/znode-path.ts';

/**
 * Returns the next remaining sibling of a znode that is about to be deleted, in tree order, or its parent if there is
 * none.
 *
 * @param path A znode that will be deleted, or a descendant of one.
 * @param deletedPaths The roots of all subtrees that will be deleted. `/` must not be among them.
 */
export function findNextPathAfterDelete(model: FlatTree, path: string, deletedPaths: readonly string[]): string {
  const top = deletedPaths.find((each) => isInSubtree(path, each)) ?? path;
  const parent = parentPath(top) ?? '/';
  const node = model.locate(top);
  // The tree does not list the siblings of an extra root.
  if (node === null || node.listing.depth === 0) return parent;
  const deleted = new Set(deletedPaths);
  const { listing } = node;
  for (let index = node.index + 1; index < listing.names.length; index++) {
    const sibling = model.pathOf({ listing, index });
    if (!deleted.has(sibling)) return sibling;
  }
  return parent;
}
