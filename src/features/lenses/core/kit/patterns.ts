/** Matches znode paths against the patterns of path-matcher.ts in linear time, and finds the matching znodes. */

import { createGlobPattern } from '#core/filter/text-pattern.ts';
import { joinPath } from '#core/model/znode-path.ts';
import {
  createPathMatcher,
  isLiteralPatternSegment,
  splitPathSegments,
  type PathPatternCaptures,
} from './path-matcher.ts';
import type { LensTree } from './tree.ts';

export interface PathPatternMatch {
  readonly path: string;
  readonly captures: PathPatternCaptures;
}

export const { matchSegment, matchPathPattern, matchesBelowAnyRoot } = createPathMatcher(
  (glob) => createGlobPattern(glob, false, false)?.expression,
);

/**
 * Finds the znodes that match a pattern, which must not contain `**`.
 *
 * @param maxPerLevel The maximum number of matches that are kept at each depth.
 * @param onSkipped Called with the path of each further match.
 */
export async function expandPathPattern(
  tree: LensTree,
  pattern: string,
  maxPerLevel = Infinity,
  onSkipped?: (path: string) => void,
): Promise<PathPatternMatch[]> {
  let level: PathPatternMatch[] = [{ path: tree.root, captures: {} }];
  for (const segment of splitPathSegments(pattern)) {
    const childMatches = await tree.mapConcurrently(level, async (parent) => {
      const listed = await tree.listChildren(parent.path);
      // The listing fails if the parent is unreadable or has too many children. A child may still be readable, so look
      // up a literal segment directly.
      const names =
        listed ??
        (isLiteralPatternSegment(segment) && (await tree.stat(joinPath(parent.path, segment))) ? [segment] : []);
      return names.flatMap((name) => {
        const captures = matchSegment(segment, name, parent.captures);
        return captures === null ? [] : [{ path: joinPath(parent.path, name), captures }];
      });
    });
    level = childMatches.flat();
    for (const { path } of level.splice(maxPerLevel)) onSkipped?.(path);
  }
  return level;
}
