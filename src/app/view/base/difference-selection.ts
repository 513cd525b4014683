/** Pure functions that turn the checked rows of a comparison tree into the list of znodes to write. */

import type { DifferenceTreeItem } from './difference-tree.ts';

/**
 * A difference with its action: `create` if the znode exists only on side B, `remove` if it exists only on side A, and
 * another value otherwise.
 */
export interface SelectableDifference extends DifferenceTreeItem {
  readonly action: string;
}

export interface SelectedDifferenceNode {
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
 * Returns the znodes to write to the target side. Ancestors that the target lacks are included, because a selected
 * znode cannot be created without them.
 *
 * @param items The displayed differences.
 * @param checked The paths of the checked rows. A checked branch covers the differences below it.
 * @param missing The action that marks a znode as missing from the target side.
 * @param isComplete Whether `items` holds every difference. If not, a checked branch covers its whole subtree,
 *   displayed or not.
 */
export function getDifferenceNodesToWrite(
  items: readonly SelectableDifference[],
  checked: ReadonlySet<string>,
  missing: 'create' | 'remove',
  isComplete: boolean,
): SelectedDifferenceNode[] {
  const absent = new Set(items.filter(({ action }) => action === missing).map(({ path }) => path));
  const selected = new Map<string, SelectedDifferenceNode>();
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
export function getNodesToWriteForDifference(
  items: readonly SelectableDifference[],
  item: SelectableDifference,
  missing: 'create' | 'remove',
): SelectedDifferenceNode[] {
  if (item.action === 'change') return [{ path: item.path, below: false }];
  return getDifferenceNodesToWrite(items, new Set([item.path]), missing, true);
}
