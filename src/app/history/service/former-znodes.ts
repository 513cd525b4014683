/** Finds out which of the znodes that some source has seen no longer exist. */

import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { getRelativeParent, splitRelativePath, toAbsolutePath } from '#core/model/relative-path.ts';
import { MAX_LISTED_AUTHORS, type DeletedZnode } from '../contract/evidence.ts';
import type { FormerZnode, TimelineQuery } from './history-source.ts';

/**
 * It reads no stat below a missing znode, or below one whose children have not changed.
 *
 * @param listed The znodes that are already known to be missing.
 */
export async function findDeletedZnodes(
  { connection: { client }, path: root, signal }: TimelineQuery,
  candidates: readonly FormerZnode[],
  listed: readonly string[],
): Promise<DeletedZnode[]> {
  const missing = new Set<string | null>(listed);
  const stats = new Map<string, ReturnType<typeof getStatIfReadable>>();
  function readStat(path: string) {
    const stat = stats.get(path) ?? getStatIfReadable(client.bulk, toAbsolutePath(root, path), { signal });
    stats.set(path, stat);
    return stat;
  }

  async function isMissing({ path, parentPzxid }: FormerZnode): Promise<boolean> {
    const parent = getRelativeParent(path);
    if (missing.has(parent)) return true;
    if (parent !== null && parentPzxid !== undefined && (await readStat(parent))?.pzxid === parentPzxid) return false;
    return (await readStat(path)) === null;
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
