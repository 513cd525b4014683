/**
 * Matches znode paths against patterns. Each segment of a pattern is a literal name, a shell glob (`log-*`, `{a,b}`),
 * or a capture such as `{topic}`, which matches any name. One segment may be `**`, which matches any number of names.
 */

export type PathPatternCaptures = Readonly<Record<string, string>>;

/** Splits a path or a path pattern into its non-empty segments. */
export const splitPathSegments = (path: string): string[] => path.split('/').filter((segment) => segment !== '');
/** Returns `topic` for the segment `{topic}`, or undefined if the segment is not a capture. */
export const getPatternCaptureName = (segment: string): string | undefined => /^\{(\w+)\}$/.exec(segment)?.[1];
/** Returns whether a segment contains no glob or capture syntax. */
export const isLiteralPatternSegment = (segment: string): boolean => !/[*?[{]/.test(segment);

/** @param compileGlob Compiles the glob of one segment, which must match a whole name. */
export function createPathMatcher(compileGlob: (glob: string) => { test(name: string): boolean } | undefined) {
  const compiled = new Map<string, ReturnType<typeof compileGlob>>();
  const literalsByPattern = new Map<string, readonly string[]>();

  function matchSegment(segment: string, name: string, captures: PathPatternCaptures): PathPatternCaptures | null {
    const capture = getPatternCaptureName(segment);
    if (capture !== undefined) return { ...captures, [capture]: name };
    if (isLiteralPatternSegment(segment)) return segment === name ? captures : null;
    if (!compiled.has(segment)) compiled.set(segment, compileGlob(segment));
    return compiled.get(segment)?.test(name) ? captures : null;
  }

  /** Matches a path's segments against a pattern. Returns the captures, or null if they do not match. */
  function matchPathPattern(pattern: string, names: readonly string[]): PathPatternCaptures | null {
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
  function matchesBelowAnyRoot(pattern: string, path: string): boolean {
    const literals = literalsByPattern.get(pattern) ?? splitPathSegments(pattern).filter(isLiteralPatternSegment);
    literalsByPattern.set(pattern, literals);
    // An export tests every path against every pattern, and nearly all of them lack a literal name.
    if (literals.length === 0 || !literals.every((name) => path.includes(name))) return false;

    return splitPathSegments(path).some((_name, at, names) => matchPathPattern(pattern, names.slice(at)) !== null);
  }

  return { matchSegment, matchPathPattern, matchesBelowAnyRoot };
}
