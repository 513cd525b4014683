/** Fuzzy matching of paths, like the quick-open file search in code editors. */

import { decodedName } from '../../../core/model/zpath.ts';

function hasInOrder(text: string, letters: string): boolean {
  let at = -1;
  for (const letter of letters) {
    at = text.indexOf(letter, at + 1);
    if (at < 0) return false;
  }
  return true;
}

/** Ranks how well a path matches a search term. Lower is better, and -1 means no match. */
function rankOf(path: string, word: string): number {
  if (!hasInOrder(path, word)) return -1;
  const name = path.slice(path.lastIndexOf('/') + 1);
  return [
    path.endsWith(`/${word}`),
    name.startsWith(word),
    name.includes(word),
    path.includes(word),
    hasInOrder(name, word),
    true,
  ].indexOf(true);
}

/**
 * Returns the paths that contain the letters of each query term in order, best match first.
 *
 * @param paths The candidates, which may contain duplicates. Among equal matches, the earlier path comes first.
 */
export function fuzzyPaths(paths: Iterable<string>, typed: string, most: number): string[] {
  const words = typed
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
  const byRank: Set<string>[] = [];
  for (const path of paths) {
    const text = (decodedName(path) ?? path).toLowerCase();
    const ranks = words.map((word) => rankOf(text, word));
    if (ranks.includes(-1)) continue;
    const alike = (byRank[ranks.reduce((sum, rank) => sum + rank, 0)] ??= new Set());
    if (alike.size < most) alike.add(path);
  }
  return byRank.flatMap((alike) => [...alike]).slice(0, most);
}
