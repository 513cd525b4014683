/** Pure functions that turn the checked rows of a comparison tree into the list of znodes to write. */

import type { DifferenceWithPath } from './difference-tree.ts';

/**
 * A difference between two compared trees, A and B. `action` is `create` if the znode exists only in B, `remove` if it
 * exists only in A, and another value if it exists in both.
 */
export interface DifferenceWithAction extends DifferenceWithPath {
  readonly action: string;
}

export interface ZnodeSelectedForWrite {
  /** The path relative to the root of the comparison. */
  readonly path: string;
  /** Whether the znode's descendants are included. */
  readonly below: boolean;
}

/** Returns whether a znode or one of its ancestors is checked. */
export function isPathChecked(checked: ReadonlySet<string>, path: string): boolean {
  return checked.has(path) || hasCheckedAncestor(checked, path);
}

export function hasCheckedAncestor(checked: ReadonlySet<string>, path: string): boolean {
  return getAncestorPaths(path).some((parent) => checked.has(parent));
}

/**
 * Returns the ancestors of a relative path, from the parent up to the root (the empty string). The root has no
 * ancestors.
 */
function getAncestorPaths(path: string): string[] {
  if (path === '') return [];
  const out: string[] = [];
  for (let at = path.lastIndexOf('/'); at > 0; at = path.lastIndexOf('/', at - 1)) out.push(path.slice(0, at));
  return [...out, ''];
}

/**
 * Returns the znodes to write to the target side of a comparison. Ancestors that the target lacks are included, because
 * a selected znode cannot be created without them.
 *
 * @param items The displayed differences.
 * @param checked The paths of the checked rows. Checking a row also selects the differences below it.
 * @param missing The value of `action` which means that the target lacks a znode.
 * @param isComplete Whether `items` holds every difference. If not, checking a row selects its whole subtree, including
 *   znodes that are not displayed.
 */
export function listZnodesToWriteForCheckedRows(
  items: readonly DifferenceWithAction[],
  checked: ReadonlySet<string>,
  missing: 'create' | 'remove',
  isComplete: boolean,
): ZnodeSelectedForWrite[] {
  const absent = new Set(items.filter(({ action }) => action === missing).map(({ path }) => path));
  const selected = new Map<string, ZnodeSelectedForWrite>();
  const select = (path: string, below: boolean): void => {
    for (const parent of getAncestorPaths(path)) {
      if (absent.has(parent) && !selected.has(parent)) selected.set(parent, { path: parent, below: false });
    }
    selected.set(path, { path, below });
  };
  if (isComplete) for (const { path } of items) if (isPathChecked(checked, path)) select(path, false);
  if (!isComplete) for (const path of checked) if (!hasCheckedAncestor(checked, path)) select(path, true);
  return [...selected.values()];
}

/**
 * Returns the znodes to write for one difference. A znode that exists on only one side is included with its
 * descendants.
 */
export function listZnodesToWriteForOneDifference(
  items: readonly DifferenceWithAction[],
  item: DifferenceWithAction,
  missing: 'create' | 'remove',
): ZnodeSelectedForWrite[] {
  if (item.action === 'change') return [{ path: item.path, below: false }];
  return listZnodesToWriteForCheckedRows(items, new Set([item.path]), missing, true);
}
