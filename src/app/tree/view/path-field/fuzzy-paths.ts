/** Fuzzy matching of paths, like the quick-open file search in code editors. */

import { decodeUrlEncodedName } from '#core/model/znode-path.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';

/** How well a fragment of the query matches a path. Lower is better. */
const RANK = { equal: 0, start: 1, inside: 2, ancestor: 3, scatteredInName: 6, scattered: 7 } as const;
const SLASH = '/';

const splitTerms = (query: string): string[] => query.toLowerCase().match(/\S+/g) ?? [];
/** Returns the parts of a query between its spaces and slashes. */
export const splitFragments = (query: string): string[] => query.toLowerCase().match(/[^\s/]+/g) ?? [];
export const toSearchText = (stored: string): string => (decodeUrlEncodedName(stored) ?? stored).toLowerCase();

/** A URL with its parameters has the scattered letters of almost any word, so only its label counts for those. */
export const toScatteredText = (stored: string, searchText: string): string =>
  stored.includes('%') ? formatZnodeLabel(stored).toLowerCase() : searchText;

/** Whether a path contains each term of a query as it was typed, with its slashes. */
const containsQueryTerms = (path: string, query: string): boolean =>
  splitTerms(query).every((term) => toSearchText(path).includes(term));

/** Whether a path contains each fragment of a query, and not only its scattered letters. */
export function containsFragments(path: string, query: string): boolean {
  const names = path.split(SLASH).map(toSearchText);
  return splitFragments(query).every((fragment) => names.some((name) => name.includes(fragment)));
}

/** Continues to find the letters of a term in order, and returns how many of them have been found. */
function countLetters(text: string, term: string, found: number): number {
  let count = found;
  for (let at = -1; count < term.length; count++) {
    at = text.indexOf(term[count] as string, at + 1);
    if (at < 0) break;
  }
  return count;
}

function rankInName(text: string, fragment: string): number {
  const at = text.indexOf(fragment);
  if (at !== 0) return at < 0 ? RANK.scattered : RANK.inside;
  return text.length === fragment.length ? RANK.equal : RANK.start;
}

/**
 * Ranks paths name by name, so that a walk of a tree examines each name once. A path matches if it has the letters of
 * each term in order. Its rank depends on where the fragments between the query's spaces and slashes are.
 */
export class PathRanker {
  /** A path has at least this rank if, and only if, it has a fragment only as scattered letters. */
  readonly scatteredRank: number;
  readonly #terms: readonly string[];
  readonly #fragments: readonly string[];
  /** For each depth, the number of letters found of each term, and then the ancestors' best rank for each fragment. */
  readonly #levels: number[][];

  constructor(query: string) {
    this.#terms = splitTerms(query);
    this.#fragments = splitFragments(query);
    this.scatteredRank = RANK.scattered * (this.#fragments.length + 1);
    this.#levels = [[...this.#terms.map(() => 0), ...this.#fragments.map(() => RANK.scattered)]];
  }

  /** Makes a name the parent of the names at the next depth. */
  enter(depth: number, text: string, scattered: string): void {
    const terms = this.#terms;
    const fragments = this.#fragments;
    const above = this.#levels[depth] as number[];
    const level = (this.#levels[depth + 1] ??= [...above]);
    for (let at = 0; at < terms.length; at++) level[at] = this.#countLetters(above, at, text, scattered);
    for (let at = 0; at < fragments.length; at++)
      level[terms.length + at] = Math.min(
        above[terms.length + at] as number,
        RANK.ancestor + rankInName(text, fragments[at] as string),
      );
  }

  /** Returns the rank of the path that ends with a name, or -1 if it does not match. */
  rank(depth: number, text: string, scattered: string): number {
    const terms = this.#terms;
    const fragments = this.#fragments;
    const above = this.#levels[depth] as number[];
    for (let at = 0; at < terms.length; at++)
      if (this.#countLetters(above, at, text, scattered) < (terms[at] as string).length) return -1;

    let sum = 0;
    let isScattered = false;
    for (let at = 0; at < fragments.length; at++) {
      const fragment = fragments[at] as string;
      let rank = Math.min(rankInName(text, fragment), above[terms.length + at] as number);
      isScattered ||= rank === RANK.scattered;
      if (rank === RANK.scattered && countLetters(scattered, fragment, 0) === fragment.length)
        rank = RANK.scatteredInName;
      // The last fragment usually belongs to the wanted name itself.
      sum += at === fragments.length - 1 ? 2 * rank : rank;
    }
    return isScattered ? this.scatteredRank + sum : sum;
  }

  #countLetters(above: readonly number[], at: number, text: string, scattered: string): number {
    const term = this.#terms[at] as string;
    const found = above[at] as number;
    if (found === term.length || (scattered !== text && text.includes(term))) return term.length;
    return countLetters(scattered, term, term[found] === SLASH ? found + 1 : found);
  }
}

/**
 * Returns the paths that contain the letters of each query term in order, best match first.
 *
 * @param paths The candidates, which may contain duplicates. Among equal matches, the earlier path comes first.
 * @param onContaining Receives each match that contains the query's fragments, also beyond the limit.
 */
export function fuzzyMatchPaths(
  paths: Iterable<string>,
  query: string,
  limit: number,
  onContaining?: (path: string) => void,
): string[] {
  const ranker = new PathRanker(query);
  const hasSlash = query.includes(SLASH);
  const byRank: Set<string>[] = [];
  let parent = '';
  let depth = 0;
  for (const path of paths) {
    const slash = path.lastIndexOf(SLASH);
    if (slash !== parent.length || !path.startsWith(parent)) {
      parent = path.slice(0, slash);
      depth = 0;
      for (const name of parent.split(SLASH).slice(1)) {
        const text = toSearchText(name);
        ranker.enter(depth++, text, toScatteredText(name, text));
      }
    }
    const name = path.slice(slash + 1);
    const text = toSearchText(name);
    const rank = ranker.rank(depth, text, toScatteredText(name, text));
    if (rank < 0) continue;
    if (rank < ranker.scatteredRank) onContaining?.(path);
    const sameRank = (byRank[2 * rank + Number(hasSlash && !containsQueryTerms(path, query))] ??= new Set());
    if (sameRank.size < limit) sameRank.add(path);
  }
  return byRank.flatMap((sameRank) => [...sameRank]).slice(0, limit);
}

/** Returns the last places at which a text has the letters of a fragment in order, or none if it lacks one. */
function findScatteredLetters(text: string, fragment: string): number[] {
  const found: number[] = [];
  let end = text.length;
  for (const letter of Array.from(fragment).toReversed()) {
    end = text.slice(0, end).lastIndexOf(letter);
    if (end < 0) return [];
    found.push(...listOffsets(end, letter.length));
  }
  return found;
}

const listOffsets = (start: number, length: number): number[] => Array.from({ length }, (_, at) => start + at);

/** Returns the offsets of the characters to highlight in the label of a match. */
export function findMatchedOffsets(label: string, query: string): Set<number> {
  const text = label.toLowerCase();
  const offsets = splitFragments(query).flatMap((fragment) => {
    const start = text.lastIndexOf(fragment);
    return start < 0 ? findScatteredLetters(text, fragment) : listOffsets(start, fragment.length);
  });
  return new Set(offsets);
}
