/**
 * Expands the tree rows of all ancestors of a path, starting at the root. It requests the children of only those
 * ancestors, and of all of them concurrently.
 */

import { listPathsFromRoot } from '#core/model/znode-path.ts';
import type { FlatTree, TreeNodeRef } from '../rows/flat-tree.ts';

interface ExpandableTree {
  readonly model: FlatTree;
  expand(node: TreeNodeRef): Promise<void>;
  expandAfter(path: string, after: Promise<unknown>): Promise<void>;
  refresh(path: string): Promise<void>;
}

export async function expandAncestors(tree: ExpandableTree, path: string): Promise<void> {
  const { model } = tree;
  const lineage = listPathsFromRoot(path);
  let previous: Promise<unknown> = Promise.resolve();
  for (const [at, next] of lineage.slice(1).entries()) {
    const ancestor = lineage[at] as string;
    const node = model.locate(ancestor);
    if (node === null) previous = tree.expandAfter(ancestor, previous);
    else if (!model.isExpanded(node)) previous = Promise.all([previous, tree.expand(node)]);
    // If the next znode on the path is missing from an expanded parent, reload the parent's children. That znode may
    // have been created after they were loaded.
    else if (model.locate(next) === null && model.listingOf(node)?.note?.kind !== 'wide')
      previous = Promise.all([previous, tree.refresh(ancestor)]);
  }
  await previous;
}
