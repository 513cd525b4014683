/** Pure functions that turn the checked rows of a comparison tree into the list of znodes to write. */

import type { Difference } from './difference-tree.ts';

/**
 * A difference with its action: `create` if the znode exists only on side B, `remove` if it exists only on side A, and
 * another value otherwise.
 */
export interface ChoosableDifference extends Difference {
  readonly action: string;
}

export interface ChosenNode {
  /** The path relative to the root of the comparison. */
  readonly path: string;
  /** Whether the znode's descendants are included. */
  readonly below: boolean;
}

/** Returns whether a znode or one of its ancestors is checked. */
export function isTicked(ticked: ReadonlySet<string>, path: string): boolean {
  return ticked.has(path) || hasTickAbove(ticked, path);
}

export function hasTickAbove(ticked: ReadonlySet<string>, path: string): boolean {
  return parentsOf(path).some((parent) => ticked.has(parent));
}

/**
 * Returns the ancestors of a relative path, from the parent up to the root (the empty string). The root has no
 * ancestors.
 */
function parentsOf(path: string): string[] {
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
export function chosenNodes(
  items: readonly ChoosableDifference[],
  ticked: ReadonlySet<string>,
  missing: 'create' | 'remove',
  all: boolean,
): ChosenNode[] {
  const absent = new Set(items.filter(({ action }) => action === missing).map(({ path }) => path));
  const chosen = new Map<string, ChosenNode>();
  const take = (path: string, below: boolean): void => {
    for (const parent of parentsOf(path)) {
      if (absent.has(parent) && !chosen.has(parent)) chosen.set(parent, { path: parent, below: false });
    }
    chosen.set(path, { path, below });
  };
  if (all) for (const { path } of items) if (isTicked(ticked, path)) take(path, false);
  if (!all) for (const path of ticked) if (!hasTickAbove(ticked, path)) take(path, true);
  return [...chosen.values()];
}

/**
 * Returns the znodes to write for one difference. A znode that exists on only one side is included with its
 * descendants.
 */
export function nodesOfDifference(
  items: readonly ChoosableDifference[],
  item: ChoosableDifference,
  missing: 'create' | 'remove',
): ChosenNode[] {
  if (item.action === 'change') return [{ path: item.path, below: false }];
  return chosenNodes(items, new Set([item.path]), missing, true);
}
