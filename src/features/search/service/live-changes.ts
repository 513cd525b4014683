/** Finds the changes of a subtree that its stats alone reveal. */

import { recordUnreadablePath, scanSubtree, type ScanContext } from '#app/shared/service/znodes/scan-source.ts';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import type { Stat } from '#core/model/stat.ts';
import { isSkippedEntry } from '#core/transfer/source.ts';
import { MAX_SEARCH_HITS, type LiveChange } from '../contract.ts';

function classify({ ctime, mtime }: Stat, sinceMs: number): LiveChange['change'] {
  if (ctime >= sinceMs) return 'created';
  return mtime >= sinceMs ? 'modified' : null;
}

/** A creation adds one to both numbers, and a deletion separates them. The root starts with a child of its own. */
const hasEverLostChild = (path: string, { cversion, numChildren }: Stat): boolean =>
  path === '/' || cversion !== numChildren;

/**
 * A stat has the zxid of the last change of its children, but no time. That change is known to be old only if it is no
 * newer than some zxid whose time is known to be old.
 */
export async function listLiveChanges(context: ScanContext, root: string, sinceMs: number): Promise<LiveChange[]> {
  const { counts } = context;
  const changes: LiveChange[] = [];
  const parents: LiveChange[] = [];
  let lastOldZxid = 0n;

  function add(znode: LiveChange): void {
    if (++counts.found <= MAX_SEARCH_HITS) changes.push(znode);
  }

  await scanSubtree(context, root, { acl: false, data: false, within: null }, (path, entry) => {
    if (isSkippedEntry(entry)) recordUnreadablePath(counts, path);
    const stat = isSkippedEntry(entry) ? entry.head?.stat : entry.stat;
    if (!stat) return;

    const znode = { path, stat, change: classify(stat, sinceMs), mayHaveLostChildren: false };
    if (znode.change !== null) add(znode);
    if (znode.change === 'created') return;

    const oldZxid = znode.change === null ? stat.mzxid : stat.czxid;
    if (oldZxid > lastOldZxid) lastOldZxid = oldZxid;
    if (stat.pzxid > lastOldZxid && hasEverLostChild(path, stat)) parents.push(znode);
  });

  for (const parent of parents.filter(({ stat }) => stat.pzxid > lastOldZxid)) {
    parent.mayHaveLostChildren = true;
    if (parent.change === null) add(parent);
  }
  return changes.sort((a, b) => comparePathsNaturally(a.path, b.path));
}
