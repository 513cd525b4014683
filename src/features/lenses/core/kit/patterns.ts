/**
 * Matches znode paths against patterns. Each segment of a pattern is a literal name, a shell glob (`log-*`, `{a,b}`),
 * or a capture such as `{topic}`, which matches any name. One segment may be `**`, which matches any number of names.
 */

import { createGlobPattern } from '#core/filter/text-pattern.ts';
import { joinPath } from '#core/model/znode-path.ts';
import type { LensTree } from './tree.ts';

export type PathPatternCaptures = Readonly<Record<string, string>>;

export interface PathPatternMatch {
  readonly path: string;
  readonly captures: PathPatternCaptures;
}

const compiled = new Map<string, ReturnType<typeof createGlobPattern>>();

/** Splits a path or a path pattern into its non-empty segments. */
export const splitPathSegments = (path: string): string[] => path.split('/').filter((segment) => segment !== '');
/** Returns `topic` for the segment `{topic}`, or undefined if the segment is not a capture. */
export const getPatternCaptureName = (segment: string): string | undefined => /^\{(\w+)\}$/.exec(segment)?.[1];
/** Returns whether a segment contains no glob or capture syntax. */
export const isLiteralPatternSegment = (segment: string): boolean => !/[*?[{]/.test(segment);

function matchSegment(segment: string, name: string, captures: PathPatternCaptures): PathPatternCaptures | null {
  const capture = getPatternCaptureName(segment);
  if (capture !== undefined) return { ...captures, [capture]: name };
  if (isLiteralPatternSegment(segment)) return segment === name ? captures : null;
  if (!compiled.has(segment)) compiled.set(segment, createGlobPattern(segment, false, false));
  return compiled.get(segment)?.find(name) ? captures : null;
}

/** Matches a path's segments against a pattern. Returns the captures, or null if they do not match. */
export function matchPathPattern(pattern: string, names: readonly string[]): PathPatternCaptures | null {
  const segments = splitPathSegments(pattern);
  const wildcardIndex = segments.indexOf('**');
  if (wildcardIndex >= 0) segments.splice(wildcardIndex, 1, ...names.slice(segments.length - 1).map(() => '*'));
  if (segments.length !== names.length) return null;
  return segments.reduce<PathPatternCaptures | null>(
    (captures, segment, index) => captures && matchSegment(segment, names[index] ?? '', captures),
    {},
  );
}

/** Whether a path matches a pattern below any of its ancestors. A pattern without a literal name never does. */
export function matchesBelowAnyRoot(pattern: string, path: string): boolean {
  if (!splitPathSegments(pattern).some(isLiteralPatternSegment)) return false;
  return splitPathSegments(path).some((_name, at, names) => matchPathPattern(pattern, names.slice(at)) !== null);
}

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
