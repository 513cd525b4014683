/** Pure functions that turn the checked rows of a comparison into the list of znodes to write. */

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
}

export interface ZnodeSelectedForWrite {
  /** The path relative to the root of the comparison. */
  readonly path: string;
  /** Whether the znode's descendants are included. */
  readonly below: boolean;
  /** The IDs of the only settings to copy. */
  readonly settings?: string[];
  /** How many of these settings the source lacks, so that copying removes them. */
  readonly removedSettings?: number;
  /** Whether the target keeps its ACL. */
  readonly keepsAcl?: boolean;
}

/** The action with which a comparison reports a znode that exists only on the given side. */
export const ONLY_ON_SIDE_ACTIONS = { a: 'remove', b: 'create' } as const;

export const getOtherSide = (side: ComparisonSideKey): ComparisonSideKey => (side === 'a' ? 'b' : 'a');

export const canCheckDifference = ({ action }: DifferenceWithAction): boolean =>
  action === 'create' || action === 'change' || action === 'remove';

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

/**
 * Returns the checked znodes, and their ancestors that the side `to` lacks. No descendant is implied.
 *
 * @param items All loaded differences.
 */
export function planDifferenceCopy(
  items: readonly DifferenceWithAction[],
  checkedRows: readonly DifferenceWithAction[],
  to: ComparisonSideKey,
): ZnodeSelectedForWrite[] {
  const missingAction = ONLY_ON_SIDE_ACTIONS[getOtherSide(to)];
  const missing = new Set(items.filter(({ action }) => action === missingAction).map(({ path }) => path));
  const paths = new Set<string>();
  const add = (path: string): void => {
    const parent = path === '' ? null : path.slice(0, Math.max(0, path.lastIndexOf('/')));
    if (parent !== null && missing.has(parent) && !paths.has(parent)) add(parent);
    paths.add(path);
  };
  for (const { path } of checkedRows) add(path);
  return [...paths].map((path) => ({ path, below: false }));
}
