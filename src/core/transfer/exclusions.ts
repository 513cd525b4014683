/**
 * Excludes subtrees from a job. The root of each excluded subtree appears in the stream of znodes as a skipped entry.
 * The planner never writes or deletes a skipped znode, its descendants or its ancestors, so none of them is "extra".
 */

import { invariant } from '../base/invariant.ts';
import { createGlobPattern, decodeUnicodeEscapesInGlob, type TextPattern } from '../filter/text-pattern.ts';
import { getRelativeParent } from '../model/relative-path.ts';
import type { ZnodeRecordOrSkippedEntry } from './source.ts';

/** Tests a path that is relative to the job's root. It must also accept the descendants of each accepted path. */
export type ExclusionMatcher = (relative: string) => boolean;

/** A character that a shell interprets inside double quotes becomes a wildcard. */
export const escapeGlob = (path: string): string =>
  path.replace(/[[\]{}*?]|(["$`!\\])/g, (character, isSpecial) => (isSpecial ? '?' : `\\${character}`));

function compilePattern(pattern: string, ignoreCase = false): TextPattern | null {
  // The descendants of a match are excluded anyway, and a final `**` would also match its parent's trailing slash.
  const glob = decodeUnicodeEscapesInGlob(pattern).replace(/\/+$/, '').replace(/\*\*$/, '*');
  // Paths are matched with a trailing slash, so this one glob covers a znode and its descendants.
  return createGlobPattern(`${glob}/**`, ignoreCase, true);
}

export const isValidExcludePattern = (pattern: string): boolean =>
  /[^/]/.test(pattern) && compilePattern(pattern) !== null;

/**
 * Adds the relative form of each pattern that starts with one of the job's roots. Users also type a znode's full path,
 * and a job would otherwise delete the znode that they meant to protect.
 */
export function addRelativePatterns(patterns: readonly string[], roots: readonly string[]): string[] {
  const relative = patterns.flatMap((pattern) =>
    roots.filter((root) => pattern.startsWith(`${root}/`)).map((root) => pattern.slice(root.length)),
  );
  return [...new Set([...patterns, ...relative.filter(isValidExcludePattern)])];
}

/** Validates stored patterns. Without valid ones, an export is merely partial, which is the safe assumption. */
export const isExcludePatternList = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((each) => typeof each === 'string' && isValidExcludePattern(each));

/**
 * Compiles the path globs of the filter language. A leading slash anchors a pattern at the root of the subtree, and
 * other patterns match at any depth. The root itself is never excluded.
 */
export function createExclusionMatcher(patterns: readonly string[], ignoreCase = false): ExclusionMatcher {
  const globs = patterns.map((pattern) => {
    const glob = compilePattern(pattern, ignoreCase);
    invariant(glob !== null, 'an exclude pattern was not validated');
    return glob;
  });
  return (relative) => relative !== '' && globs.some((glob) => glob.find(`/${relative}/`) !== null);
}

interface UnmatchedPattern {
  readonly matches: ExclusionMatcher;
  /** Tests the other spellings of the pattern, until the job has checked for near misses. */
  nearlyMatches: ExclusionMatcher | null;
  nearMiss?: string;
}

/** The exclusions of a job. They apply to all its subtrees, so add them before the job reads any of those. */
export class JobExclusions {
  readonly #matchers: ExclusionMatcher[] = [];
  readonly #patterns: ExclusionMatcher | null;
  readonly #spellers: ((relative: string) => string[])[] = [];
  /** The user's patterns that have not matched a znode yet. `watchExclusions` adds them. */
  readonly unmatched = new Map<string, UnmatchedPattern>();

  constructor(patterns: readonly string[] = []) {
    this.#patterns = patterns.length > 0 ? createExclusionMatcher(patterns) : null;
  }

  add(matcher: ExclusionMatcher): void {
    this.#matchers.push(matcher);
  }

  /** Makes the user's patterns also exclude a path if they match one of its other spellings. */
  addSpellings(listSpellings: (relative: string) => string[]): void {
    this.#spellers.push(listSpellings);
  }

  /** Every walk calls this for each znode, and most jobs exclude nothing. */
  readonly has: ExclusionMatcher = (relative) =>
    relative !== '' && (this.#patterns !== null || this.#matchers.length > 0) && this.#match(relative);

  #match(relative: string): boolean {
    const spellings = this.#patterns === null ? [] : [relative, ...this.#spellers.flatMap((list) => list(relative))];
    const matchesAny = (matches: ExclusionMatcher | null) =>
      matches !== null && spellings.some((each) => matches(each));
    const isExcluded = matchesAny(this.#patterns) || this.#matchers.some((matches) => matches(relative));
    for (const [pattern, state] of this.unmatched) {
      if (isExcluded && matchesAny(state.matches)) this.unmatched.delete(pattern);
      if (!isExcluded && matchesAny(state.nearlyMatches)) state.nearMiss ??= relative;
    }
    return isExcluded;
  }

  /** Replaces each excluded subtree of a file with one skipped entry. A live walk does that itself, without reading. */
  async *mark(
    batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
  ): AsyncGenerator<readonly ZnodeRecordOrSkippedEntry[]> {
    for await (const batch of batches) {
      const isEmpty = this.#patterns === null && this.#matchers.length === 0;
      const marked = isEmpty ? batch : batch.flatMap((entry) => this.#markEntry(entry));
      if (marked.length > 0) yield marked;
    }
  }

  #markEntry(entry: ZnodeRecordOrSkippedEntry): ZnodeRecordOrSkippedEntry[] {
    const { path, kind } = entry;
    if (!this.has(path)) return [entry];
    return this.has(getRelativeParent(path) ?? '') ? [] : [{ path, left: 'excluded', kind, message: null }];
  }
}
