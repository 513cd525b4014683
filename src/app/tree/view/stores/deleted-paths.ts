/** Removes deleted znodes from what Go to path offers. Every list may be outdated, so only the server's reply counts. */

import { getParentPath, isInSubtree, listPathsFromRoot } from '#core/model/znode-path.ts';
import { useHistoryStore } from '#app/history/view/stores/history.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { checkWhichZnodesMayExist } from './existence.ts';
import { coversTree, usePathListsStore } from './path-lists.ts';
import { useTreeStore } from './tree.ts';

const listRecent = (connectionId: string): readonly string[] =>
  useWorkbenchStore().getWorkspace(connectionId)?.recent ?? [];

async function forgetMissing(connectionId: string, paths: readonly string[]): Promise<void> {
  const mayExist = await checkWhichZnodesMayExist(connectionId, paths);
  const missing = paths.filter((_path, at) => mayExist[at] === false);
  if (missing.length === 0) return;

  usePathListsStore().of(connectionId)?.index.remove(missing);
  useWorkbenchStore().forgetRecentPaths(connectionId, missing);
}

/** Checks a path that the user has chosen, if the field has offered it. */
export async function forgetIfMissing(connectionId: string, path: string): Promise<void> {
  const isListed = usePathListsStore().of(connectionId)?.index.has(path) === true;
  if (isListed || listRecent(connectionId).includes(path)) await forgetMissing(connectionId, [path]);
}

/** Whether a child list in the tree lacks the znode or one of its ancestors. */
function isMissingInTree(connectionId: string, path: string): boolean {
  const tree = useTreeStore().of(connectionId);
  const firstAbsent = listPathsFromRoot(path).find((each) => tree.model.locate(each) === null);
  return firstAbsent !== undefined && tree.getChildList(getParentPath(firstAbsent) ?? '')?.listed != null;
}

/** Checks the recent znodes that the tree or the list of paths lacks, or that the last write may have deleted. */
export function forgetDeletedRecentPaths(connectionId: string): Promise<void> {
  const recent = listRecent(connectionId);
  const list = usePathListsStore().of(connectionId);
  const unlisted = new Set(coversTree(list) ? list?.index.listMissing(recent) : []);
  const write = useHistoryStore().newest;
  const mayHaveDeleted = (path: string): boolean =>
    (write?.kind === 'delete' || write?.renamedTo !== undefined) && isInSubtree(path, write.path);

  const suspects = recent.filter(
    (path) => unlisted.has(path) || isMissingInTree(connectionId, path) || mayHaveDeleted(path),
  );
  return forgetMissing(connectionId, suspects);
}
