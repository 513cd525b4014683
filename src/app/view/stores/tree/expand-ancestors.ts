/** Expands the ancestors of a path, from the root down. No other znode is listed. */

import { listPathsFromRoot } from '../../../../core/model/znode-path.ts';
import type { FlatTree, TreeNodeRef } from '../../base/tree/flat-tree.ts';

interface ExpandableTree {
  readonly model: FlatTree;
  expand(node: TreeNodeRef): Promise<void>;
  refresh(path: string): Promise<void>;
}

export async function expandAncestors(tree: ExpandableTree, path: string): Promise<void> {
  const { model } = tree;
  const lineage = listPathsFromRoot(path);
  for (const [at, next] of lineage.slice(1).entries()) {
    const ancestor = lineage[at] as string;
    const node = model.locate(ancestor);
    if (node === null) continue;
    if (!model.isExpanded(node)) await tree.expand(node);
    // The child may have been created after its parent was listed.
    else if (model.locate(next) === null && model.listingOf(node)?.note == null) await tree.refresh(ancestor);
  }
}
