/** Fuzzy matching of paths, like the quick-open file search in code editors. */

import { decodeUrlEncodedName } from '#core/model/znode-path.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';

function containsSubsequence(text: string, letters: string): boolean {
  let at = -1;
  for (const letter of letters) {
    at = text.indexOf(letter, at + 1);
    if (at < 0) return false;
  }
  return true;
}

const splitTerms = (query: string): string[] => query.toLowerCase().match(/\S+/g) ?? [];
const toSearchText = (path: string): string => (decodeUrlEncodedName(path) ?? path).toLowerCase();

/** Whether a path contains each term of a query as it was typed, and not only as scattered letters. */
export const containsQueryTerms = (path: string, query: string): boolean =>
  splitTerms(query).every((term) => toSearchText(path).includes(term));

/** Ranks how well a path matches a search term. Lower is better, and -1 means no match. */
function rankMatch(stored: string, path: string, term: string): number {
  if (!containsSubsequence(path, term)) return -1;
  // A URL with its parameters has the scattered letters of almost any word, so only its label counts for those.
  if (
    stored.includes('%') &&
    !path.includes(term) &&
    !containsSubsequence(formatZnodeLabel(stored).toLowerCase(), term)
  )
    return -1;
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
  const terms = splitTerms(query);
  const byRank: Set<string>[] = [];
  for (const path of paths) {
    const text = toSearchText(path);
    const ranks = terms.map((term) => rankMatch(path, text, term));
    if (ranks.includes(-1)) continue;
    const sameRank = (byRank[ranks.reduce((sum, rank) => sum + rank, 0)] ??= new Set());
    if (sameRank.size < limit) sameRank.add(path);
  }
  return byRank.flatMap((sameRank) => [...sameRank]).slice(0, limit);
}
