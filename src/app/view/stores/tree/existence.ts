/** Whether there are nodes, asked of the server beside the tree. */

import { isWithin, pathLineage } from '../../../../core/model/zpath.ts';
import { backend } from '../backend.ts';

/** False for each path where no node is; without an answer there may be one. */
export async function mayExist(connectionId: string, paths: readonly string[]): Promise<readonly boolean[]> {
  if (paths.length === 0) return [];
  const stats = await backend()
    .call('tree.stats', { connectionId, paths: [...paths] })
    .catch(() => []);
  return paths.map((_path, i) => stats[i]?.error !== 'NoNode');
}

/**
 * The node that a person means: a path may be given as others write it, with the chroot in front.
 *
 * @param chroot of the connection, or the root of an export; empty for none
 */
export async function pathMeant(connectionId: string, chroot: string, path: string): Promise<string> {
  if (chroot.length < 2 || !isWithin(path, chroot)) return path;
  const inside = path.slice(chroot.length) || '/';
  const [asGiven = true, without = false] = await mayExist(connectionId, [path, inside]);
  return !asGiven && without ? inside : path;
}

/** The lowest node above a path; null where not even the root is there. */
export async function nearestAbove(connectionId: string, path: string): Promise<string | null> {
  const above = pathLineage(path).slice(0, -1);
  const there = await mayExist(connectionId, above);
  return above.findLast((_ancestor, i) => there[i]) ?? null;
}
