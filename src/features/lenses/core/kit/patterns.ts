/**
 * Patterns of paths. A part is a name, a pattern of the shell (`log-*`, `{a,b}`), or `{topic}`, which takes any name and
 * remembers it. One part may be `**`, any number of names.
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

/** The parts of a pattern, or the names of a path. */
export const partsOf = (path: string): string[] => path.split('/').filter((part) => part !== '');
/** `topic` of `{topic}`. */
export const captureOf = (part: string): string | undefined => /^\{(\w+)\}$/.exec(part)?.[1];
/** Whether it stands for itself alone. */
export const isLiteral = (part: string): boolean => !/[*?[{]/.test(part);

function take(part: string, name: string, captures: Captures): Captures | null {
  const capture = captureOf(part);
  if (capture !== undefined) return { ...captures, [capture]: name };
  if (isLiteral(part)) return part === name ? captures : null;
  if (!compiled.has(part)) compiled.set(part, glob(part, false, false));
  return compiled.get(part)?.find(name) ? captures : null;
}

/** Null where the names do not fit. */
export function matchPath(pattern: string, names: readonly string[]): Captures | null {
  const parts = partsOf(pattern);
  const gap = parts.indexOf('**');
  if (gap >= 0) parts.splice(gap, 1, ...names.slice(parts.length - 1).map(() => '*'));
  if (parts.length !== names.length) return null;
  return parts.reduce<Captures | null>((captures, part, at) => captures && take(part, names[at] ?? '', captures), {});
}

/** The nodes that fit a pattern without `**`. @param most on each level */
export async function expand(tree: Tree, pattern: string, most = Infinity): Promise<Match[]> {
  let level: Match[] = [{ path: tree.root, captures: {} }];
  for (const part of partsOf(pattern)) {
    const below = await tree.each(level, async (parent) => {
      const listed = await tree.names(parent.path);
      // A parent may be closed, or too wide, and its child open.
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
