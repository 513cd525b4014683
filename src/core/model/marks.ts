/** Applies the marks of two subtrees to two other ones, which may be below or above them. */

import { ANY_ZNODES, type IgnoredField } from './ignored-fields.ts';
import { isInRelativeSubtree, toAbsolutePath, toRelativePath } from './relative-path.ts';
import { getZnodeName, isInSubtree } from './znode-path.ts';

/** The absolute paths of two subtrees. */
export type RootPair = readonly [string, string];

const join = (...parts: string[]): string => parts.filter((part) => part !== '').join('/');

/** Returns the relative path from which on both `roots` are within the marked subtrees, or null if there is none. */
function findScope(marked: RootPair, roots: RootPair): string | null {
  const findEntry = (side: 0 | 1): string | null => {
    if (isInSubtree(roots[side], marked[side])) return '';
    return isInSubtree(marked[side], roots[side]) ? toRelativePath(roots[side], marked[side]) : null;
  };

  const first = findEntry(0);
  const second = findEntry(1);
  if (first === null || second === null) return null;
  if (isInRelativeSubtree(first, second)) return first;
  return isInRelativeSubtree(second, first) ? second : null;
}

/** Returns what a mark of the subtrees `marked` means for the subtrees `roots`. Both pairs have the same order. */
export const rebaseMark = (mark: IgnoredField, marked: RootPair, roots: RootPair): IgnoredField[] =>
  rebaseZnode(mark.znode, marked, roots).map((znode) => ({ ...mark, znode }));

function rebaseZnode(znode: string | null, marked: RootPair, roots: RootPair): (string | null)[] {
  const scope = findScope(marked, roots);
  if (scope === null) return [];
  if (znode === null) return [scope === '' ? null : join(scope, ANY_ZNODES)];

  const sides = ([0, 1] as const).map((side) => ({ root: marked[side], top: toAbsolutePath(roots[side], scope) }));
  if (znode.startsWith(`${ANY_ZNODES}/`)) {
    const namesTop = sides.some(({ top }) => znode === join(ANY_ZNODES, getZnodeName(top)));
    return [join(scope, znode), ...(namesTop ? [scope] : [])];
  }

  const paths = sides.flatMap(({ root, top }) => {
    const path = toAbsolutePath(root, znode);
    return isInSubtree(path, top) ? join(scope, toRelativePath(top, path)) : [];
  });
  return [...new Set(paths)];
}

/** Moves a mark below the relative path `parent`. */
export const nestMark = (mark: IgnoredField, parent: string): IgnoredField => ({
  ...mark,
  znode: join(parent, mark.znode ?? ANY_ZNODES),
});
