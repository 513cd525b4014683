/** Expands the ancestors of a path, from the root down. No other znode is listed. */

import { pathLineage } from '../../../../core/model/zpath.ts';
import type { FlatTree, Place } from '../../base/tree/flat-tree.ts';

interface Tree {
  readonly model: FlatTree;
  expand(place: Place): Promise<void>;
  refresh(path: string): Promise<void>;
}

export async function openWay(tree: Tree, path: string): Promise<void> {
  const { model } = tree;
  const lineage = pathLineage(path);
  for (const [at, next] of lineage.slice(1).entries()) {
    const ancestor = lineage[at] as string;
    const place = model.locate(ancestor);
    if (place === null) continue;
    if (!model.isExpanded(place)) await tree.expand(place);
    // The child may have been created after its parent was listed.
    else if (model.locate(next) === null && model.listingOf(place)?.note == null) await tree.refresh(ancestor);
  }
}
