/**
 * Matches znode paths against patterns. Each segment of a pattern is a literal name, a shell glob (`log-*`, `{a,b}`),
 * or a capture such as `{topic}`, which matches any name. One segment may be `**`, which matches any number of names.
 */

import { glob } from '../../../../core/filter/text-pattern.ts';
import { joinPath } from '../../../../core/model/zpath.ts';
import type { Tree } from './tree.ts';

export type Captures = Readonly<Record<string, string>>;

export interface Match {
  readonly path: string;
  readonly captures: Captures;
}

const compiled = new Map<string, ReturnType<typeof glob>>();

/** Splits a path or a path pattern into its non-empty segments. */
export const partsOf = (path: string): string[] => path.split('/').filter((part) => part !== '');
/** Returns `topic` for the segment `{topic}`, or undefined if the segment is not a capture. */
export const captureOf = (part: string): string | undefined => /^\{(\w+)\}$/.exec(part)?.[1];
/** Returns whether a segment contains no glob or capture syntax. */
export const isLiteral = (part: string): boolean => !/[*?[{]/.test(part);

function take(part: string, name: string, captures: Captures): Captures | null {
  const capture = captureOf(part);
  if (capture !== undefined) return { ...captures, [capture]: name };
  if (isLiteral(part)) return part === name ? captures : null;
  if (!compiled.has(part)) compiled.set(part, glob(part, false, false));
  return compiled.get(part)?.find(name) ? captures : null;
}

/** Matches a path's segments against a pattern. Returns the captures, or null if they do not match. */
export function matchPath(pattern: string, names: readonly string[]): Captures | null {
  const parts = partsOf(pattern);
  const gap = parts.indexOf('**');
  if (gap >= 0) parts.splice(gap, 1, ...names.slice(parts.length - 1).map(() => '*'));
  if (parts.length !== names.length) return null;
  return parts.reduce<Captures | null>((captures, part, at) => captures && take(part, names[at] ?? '', captures), {});
}

/**
 * Finds the znodes that match a pattern, which must not contain `**`.
 *
 * @param maxPerLevel The maximum number of matches that are kept at each depth.
 */
export async function expand(tree: Tree, pattern: string, most = Infinity): Promise<Match[]> {
  let level: Match[] = [{ path: tree.root, captures: {} }];
  for (const part of partsOf(pattern)) {
    const below = await tree.each(level, async (parent) => {
      const listed = await tree.names(parent.path);
      // A child can be readable even if its parent is unreadable or has too many children to list.
      const names = listed ?? (isLiteral(part) && (await tree.stat(joinPath(parent.path, part))) ? [part] : []);
      return names.flatMap((name) => {
        const captures = take(part, name, parent.captures);
        return captures === null ? [] : [{ path: joinPath(parent.path, name), captures }];
      });
    });
    level = below.flat().slice(0, most);
  }
  return level;
}
