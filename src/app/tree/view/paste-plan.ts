/** Decides whether znodes can be pasted or dropped into a parent, and which copy or move jobs that takes. */

import { getParentPath, getZnodeName, joinPath, listPathsFromRoot } from '#core/model/znode-path.ts';
import type { PasteSource } from '#app/shared/view/base/znode-clipboard.ts';

interface ZnodeLocation {
  readonly connectionId: string;
  readonly path: string;
}

/** One job. With `only`, it transfers those children of `path`, and `to` is their new parent. */
export interface PasteStep extends ZnodeLocation {
  readonly kind: PasteSource['kind'];
  readonly only?: readonly string[];
  readonly to: ZnodeLocation;
}

export const isInAnySubtree = (path: string, roots: ReadonlySet<string>): boolean =>
  listPathsFromRoot(path).some((ancestor) => roots.has(ancestor));

/** Leaves out the root znode, which has no name, and each znode whose ancestor is selected too. */
export function findSubtreeRoots(selected: Iterable<string>): ReadonlySet<string> {
  const paths = new Set([...selected].filter((path) => path !== '/').sort());
  return new Set([...paths].filter((path) => !isInAnySubtree(getParentPath(path) ?? '/', paths)));
}

export function findPastePathProblem(
  { kind, connectionId, paths }: PasteSource,
  parent: ZnodeLocation,
): 'intoItself' | 'alreadyThere' | 'equalNames' | null {
  if (connectionId === parent.connectionId) {
    if (isInAnySubtree(parent.path, paths)) return 'intoItself';
    if (kind === 'move' && [...paths].every((path) => getParentPath(path) === parent.path)) return 'alreadyThere';
  }
  return new Set([...paths].map(getZnodeName)).size < paths.size ? 'equalNames' : null;
}

/**
 * Returns one job for the znodes of each source parent. A copy within its own parent needs a new name, so it is listed
 * in `duplicates` instead.
 */
export function planPaste(
  { kind, connectionId, paths }: PasteSource,
  parent: ZnodeLocation,
): { readonly steps: PasteStep[]; readonly duplicates: string[] } {
  const namesByParent = new Map<string, [string, ...string[]]>();
  const duplicates: string[] = [];
  for (const path of paths) {
    const from = getParentPath(path) ?? '/';
    const names = namesByParent.get(from);
    if (connectionId === parent.connectionId && from === parent.path) duplicates.push(path);
    else if (names === undefined) namesByParent.set(from, [getZnodeName(path)]);
    else names.push(getZnodeName(path));
  }
  const steps = [...namesByParent].map(([path, only]): PasteStep =>
    only.length > 1
      ? { kind, connectionId, path, only, to: parent }
      : { kind, connectionId, path: joinPath(path, only[0]), to: { ...parent, path: joinPath(parent.path, only[0]) } },
  );
  return { steps, duplicates: kind === 'copy' ? duplicates : [] };
}
