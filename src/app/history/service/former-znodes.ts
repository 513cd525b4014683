/** Finds out which of the znodes that some source has seen no longer exist. */

import { getStatIfReadable, isNoAuthError } from '#core/client/znode-existence.ts';
import { isKeeperError } from '#core/model/errors.ts';
import { getRelativeParent, splitRelativePath, toAbsolutePath } from '#core/model/relative-path.ts';
import { MAX_LISTED_AUTHORS, type DeletedZnode } from '../contract/evidence.ts';
import type { FormerZnode, TimelineQuery } from './history-source.ts';

/** A longer list may not fit into one reply. */
const MAX_LISTED_CHILDREN = 10_000;

function readOnce<T>(read: (path: string) => Promise<T>): (path: string) => Promise<T> {
  const results = new Map<string, Promise<T>>();
  return (path) => {
    const result = results.get(path) ?? read(path);
    results.set(path, result);
    return result;
  };
}

/**
 * The user has accepted the cost of the live subtree, and a drained queue was much larger. So it lists the children
 * of a parent once, and reads nothing below a missing znode, or below one whose children have not changed.
 *
 * @param listed The znodes that are already known to be missing.
 */
export async function findDeletedZnodes(
  { connection: { client }, path: root, signal }: TimelineQuery,
  candidates: readonly FormerZnode[],
  listed: readonly string[],
): Promise<DeletedZnode[]> {
  const missing = new Set<string | null>(listed);
  const readStat = readOnce((path) => getStatIfReadable(client.bulk, toAbsolutePath(root, path), { signal }));
  const readChildren = readOnce(async (path) => {
    try {
      return new Set((await client.bulk.getChildren(toAbsolutePath(root, path), { signal })).children);
    } catch (error) {
      if (isKeeperError(error, 'NoNode') || isNoAuthError(error)) return undefined;
      throw error;
    }
  });

  async function isMissing({ path, parentPzxid }: FormerZnode): Promise<boolean> {
    const parent = getRelativeParent(path);
    if (parent === null) return (await readStat(path)) === null;

    const stat = missing.has(parent) ? null : await readStat(parent);
    if (stat === null) return true;
    if (stat !== undefined && stat.pzxid === parentPzxid) return false;

    const isListable = stat !== undefined && stat.numChildren <= MAX_LISTED_CHILDREN;
    const children = isListable ? await readChildren(parent) : undefined;
    return children === undefined
      ? (await readStat(path)) === null
      : !children.has(path.slice(path.lastIndexOf('/') + 1));
  }

  // The source that has seen a znode last knows best when it was deleted.
  const sorted = candidates.filter(({ path }) => !missing.has(path)).sort((a, b) => a.seenMs - b.seenMs);
  const latest = new Map(sorted.map((znode) => [znode.path, znode]));
  const levels = Map.groupBy(latest.values(), ({ path }) => splitRelativePath(path).length);

  const deleted: DeletedZnode[] = [];
  for (const [, level] of [...levels].sort(([a], [b]) => a - b)) {
    const results = await client.scheduler.map(level, signal, isMissing);
    for (const { path, origin, seenMs, isEphemeral } of level.filter((_, at) => results[at])) {
      if (deleted.length === MAX_LISTED_AUTHORS) return deleted;
      missing.add(path);
      deleted.push({ path, origin, seenMs, isEphemeral });
    }
  }
  return deleted;
}
