/** Decides which rows of a comparison are checked together, and what copying them writes. */

import type { SelectionState } from '../../shared/view/components/patterns/use-row-selection.ts';
import { listLeaves, type CompareRow } from './compare-rows.ts';
import {
  canCheckDifference,
  getOtherSide,
  planDifferenceCopy,
  setDifferencesChecked,
  type ComparisonSideKey,
  type DifferenceWithAction,
  type ZnodeSelectedForWrite,
} from './difference-selection.ts';

/** Formatting is copied with the whole value, which would overwrite the settings that are expected to differ. */
const canCheck = ({ kind, item, holdsExpected }: CompareRow): boolean =>
  canCheckDifference(item) && !(kind === 'formatting' && holdsExpected);

export const isInSelectAll = ({ isExpected, holdsExpected }: CompareRow): boolean => !isExpected && !holdsExpected;

/** Returns the rows for which a checkbox stands. That of a znode omits the expected parts, unless it has no others. */
function listTargets(row: CompareRow): readonly CompareRow[] {
  const leaves = listLeaves(row).filter(canCheck);
  const unexpected = leaves.filter(isInSelectAll);
  return unexpected.length > 0 ? unexpected : leaves;
}

/** Returns undefined if the row has no checkbox. */
export function getRowCheckState(row: CompareRow, checked: ReadonlySet<string>): SelectionState | undefined {
  const targets = listTargets(row);
  if (targets.length === 0) return undefined;
  if (targets.every(({ id }) => checked.has(id))) return 'all';
  return row.parts.some(({ id }) => checked.has(id)) ? 'some' : 'none';
}

/** Returns the checked rows that count as one difference each. Rows that a filter hides are never copied. */
export function listCheckedLeaves(shown: readonly CompareRow[], checked: ReadonlySet<string>): CompareRow[] {
  const hasWholeValue = ({ item, parts }: CompareRow): boolean =>
    parts.filter(({ kind, id }) => kind === 'setting' && checked.has(id)).length === item.settings?.length;

  return shown
    .filter(({ kind }) => kind === 'znode')
    .flatMap((znode) =>
      listLeaves(znode).filter(
        (row) => checked.has(row.id) && canCheck(row) && (row.kind !== 'formatting' || hasWholeValue(znode)),
      ),
    );
}

/** Checks or unchecks rows. Several rows at once, as in a range or Select all, check nothing that is expected. */
export function setRowsChecked(
  shown: readonly CompareRow[],
  checked: ReadonlySet<string>,
  changed: readonly CompareRow[],
  isChecked: boolean,
): Set<string> {
  const znodes = new Map(shown.filter(({ kind }) => kind === 'znode').map((row) => [row.path, row]));
  // A range that ends among the parts of a znode includes its heading, but not its further parts.
  const withParts = new Set(changed.filter(({ kind }) => kind !== 'znode').map(({ path }) => path));
  const leaves = changed
    .filter(({ kind, path }) => kind !== 'znode' || !withParts.has(path))
    .flatMap(isChecked ? listTargets : listLeaves)
    .filter((row) => !isChecked || changed.length === 1 || isInSelectAll(row));

  const wholeZnodes = leaves.filter(({ kind }) => kind === 'znode').map(({ item }) => item);
  const items = [...znodes.values()].map(({ item }) => item);
  const next = setDifferencesChecked(items, checked, wholeZnodes, isChecked);

  for (const row of leaves.filter(({ kind }) => kind !== 'znode')) {
    const siblings = znodes.get(row.path)?.parts ?? [];
    if (isChecked) next.add(row.id);
    else next.delete(row.id);

    if (isChecked && row.kind === 'formatting') {
      for (const { kind, id } of siblings) if (kind === 'setting') next.add(id);
    } else if (!isChecked && row.kind === 'setting') {
      next.delete(siblings.slice(-2).find(({ kind }) => kind === 'formatting')?.id ?? row.id);
    }
  }
  return next;
}

function selectParts(path: string, parts: readonly CompareRow[], to: ComparisonSideKey): ZnodeSelectedForWrite {
  const has = (...kinds: CompareRow['kind'][]): boolean => parts.some(({ kind }) => kinds.includes(kind));
  const isWholeValue = has('formatting', 'value');
  const differsInMore = parts.some(({ item }) => item.differences.length > 1);
  const removedSettings = parts.filter(({ setting }) => setting?.[getOtherSide(to)] === null).length;

  return {
    path,
    below: false,
    ...(!isWholeValue && { settings: parts.flatMap(({ setting }) => setting?.id ?? []) }),
    ...(!isWholeValue && removedSettings > 0 && { removedSettings }),
    ...(!has('other') && (!isWholeValue || differsInMore) && { keepsAcl: true }),
  };
}

/**
 * Returns what a job must write to copy the checked rows to the side `to`.
 *
 * @param items All loaded differences.
 */
export function planRowCopy(
  items: readonly DifferenceWithAction[],
  leaves: readonly CompareRow[],
  to: ComparisonSideKey,
): ZnodeSelectedForWrite[] {
  const partsByPath = new Map<string, CompareRow[]>();
  for (const row of leaves.filter(({ kind }) => kind !== 'znode')) {
    const parts = partsByPath.get(row.path) ?? [];
    parts.push(row);
    partsByPath.set(row.path, parts);
  }

  const checkedItems = leaves.map(({ item }) => item);
  return planDifferenceCopy(items, checkedItems, to).map((znode) => {
    const parts = partsByPath.get(znode.path);
    return parts === undefined ? znode : selectParts(znode.path, parts, to);
  });
}
