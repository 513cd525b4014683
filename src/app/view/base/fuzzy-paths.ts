/** Fuzzy matching of paths, like the quick-open file search in code editors. */

import { decodeUrlEncodedName } from '../../../core/model/znode-path.ts';

function containsSubsequence(text: string, letters: string): boolean {
  let at = -1;
  for (const letter of letters) {
    at = text.indexOf(letter, at + 1);
    if (at < 0) return false;
  }
  return true;
}

/** Ranks how well a path matches a search term. Lower is better, and -1 means no match. */
function rankMatch(path: string, term: string): number {
  if (!containsSubsequence(path, term)) return -1;
  const name = path.slice(path.lastIndexOf('/') + 1);
  return [
    path.endsWith(`/${term}`),
    name.startsWith(term),
    name.includes(term),
    path.includes(term),
    containsSubsequence(name, term),
    true,
  ].indexOf(true);
}

/**
 * Returns the paths that contain the letters of each query term in order, best match first.
 *
 * @param paths The candidates, which may contain duplicates. Among equal matches, the earlier path comes first.
 */
export function fuzzyMatchPaths(paths: Iterable<string>, query: string, limit: number): string[] {
  const terms = query
    .toLowerCase()
    .split(/\s+/)
    .filter((term) => term !== '');
  const byRank: Set<string>[] = [];
  for (const path of paths) {
    const text = (decodeUrlEncodedName(path) ?? path).toLowerCase();
    const ranks = terms.map((term) => rankMatch(text, term));
    if (ranks.includes(-1)) continue;
    const sameRank = (byRank[ranks.reduce((sum, rank) => sum + rank, 0)] ??= new Set());
    if (sameRank.size < limit) sameRank.add(path);
  }
  return byRank.flatMap((sameRank) => [...sameRank]).slice(0, limit);
}
