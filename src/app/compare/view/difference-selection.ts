/** Pure functions that turn the checked rows of a comparison into the list of znodes to write. */

import { getRelativeParent } from '#core/model/relative-path.ts';
import { isInSubtree } from '#core/model/znode-path.ts';

export type ComparisonSideKey = 'a' | 'b';

/**
 * A difference between two compared trees, A and B. `action` is `create` if the znode exists only in B, `remove` if it
 * exists only in A, `change` if it exists in both, and another value if it could not be compared.
 */
export interface DifferenceWithAction {
  /** The path relative to the root of the comparison. It is empty for the root itself. */
  readonly path: string;
  readonly action: string;
  readonly cannotRestore?: true | undefined;
}

export interface ZnodeSelectedForWrite {
  /** The path relative to the root of the comparison. */
  readonly path: string;
  /** Whether the znode's descendants are included. */
  readonly below: boolean;
  /** The IDs of the only settings to copy. */
  readonly settings?: string[];
  /** Whether the target keeps its ACL. */
  readonly keepsAcl?: boolean;
}

/** The action with which a comparison reports a znode that exists only on the given side. */
export const ONLY_ON_SIDE_ACTIONS = { a: 'remove', b: 'create' } as const;

export const getOtherSide = (side: ComparisonSideKey): ComparisonSideKey => (side === 'a' ? 'b' : 'a');

export const canCheckDifference = ({ action, cannotRestore }: DifferenceWithAction): boolean =>
  cannotRestore !== true && (action === 'create' || action === 'change' || action === 'remove');

/**
 * Checks or unchecks rows. A znode that exists on one side only takes its listed descendants along, which the user can
 * then change one by one.
 */
export function setDifferencesChecked(
  items: readonly DifferenceWithAction[],
  checked: ReadonlySet<string>,
  rows: readonly DifferenceWithAction[],
  isChecked: boolean,
): Set<string> {
  const next = new Set(checked);
  const paths = new Set(rows.map(({ path }) => path));
  let subtree: string | null = null;
  // The items are in tree order, so the descendants of a znode follow it directly.
  for (const item of items) {
    if (subtree !== null && !isInSubtree(`/${item.path}`, `/${subtree}`)) subtree = null;
    if (!canCheckDifference(item) || (subtree === null && !paths.has(item.path))) continue;
    if (item.action !== 'change') subtree ??= item.path;
    if (isChecked) next.add(item.path);
    else next.delete(item.path);
  }
  return next;
}

/** Removes each create whose parent stays missing, and each deletion whose child stays. */
export function dropIncomplete(writes: readonly DifferenceWithAction[], selected: Set<string>): Set<string> {
  const actions = new Map(writes.map(({ path, action }) => [path, action]));
  for (const { path, action } of writes) {
    const parent = getRelativeParent(path);
    if (action === 'create' && parent !== null && actions.get(parent) === 'create' && !selected.has(parent))
      selected.delete(path);
  }
  for (const { path } of writes.toReversed()) {
    const parent = getRelativeParent(path);
    if (parent !== null && actions.get(parent) === 'remove' && !selected.has(path)) selected.delete(parent);
  }
  return selected;
}

/**
 * Selects or clears znodes, together with the ancestors and descendants that depend on them.
 *
 * @param writes What a write does to each znode, in tree order.
 */
export function setDifferencesSelected(
  writes: readonly DifferenceWithAction[],
  selected: ReadonlySet<string>,
  changed: readonly DifferenceWithAction[],
  isSelected: boolean,
): Set<string> {
  const next = setDifferencesChecked(writes, selected, changed, isSelected);
  const missing = new Set(writes.filter(({ action }) => action === 'create').map(({ path }) => path));
  for (const { path } of isSelected ? changed.filter(canCheckDifference) : [])
    for (let at = getRelativeParent(path); at !== null && missing.has(at) && !next.has(at); at = getRelativeParent(at))
      next.add(at);
  return dropIncomplete(writes, next);
}
