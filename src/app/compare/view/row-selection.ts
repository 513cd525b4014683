/** Decides which rows of differences are checked together, and what copying them writes. */

import type { MarkedChange } from '#core/model/value-details.ts';
import { getValueDetails, listLeaves, type CompareRow } from './compare-rows.ts';
import {
  canCheckDifference,
  dropIncomplete,
  setDifferencesSelected,
  type DifferenceWithAction,
  type ZnodeSelectedForWrite,
} from './difference-selection.ts';

export interface Ticks {
  /** The IDs of rows. The path of a znode stands for all its parts. */
  readonly ids: ReadonlySet<string>;
  /** The rows that were checked one by one. Only that is consent to change a marked setting. */
  readonly own: ReadonlySet<string>;
}

export const NO_TICKS: Ticks = { ids: new Set(), own: new Set() };

export interface SelectableRows {
  /** The znodes that can be written, by path and in tree order. It includes those that a filter hides. */
  readonly znodes: ReadonlyMap<string, CompareRow>;
  /** What a write does to each of them. */
  readonly writes: readonly DifferenceWithAction[];
  readonly isMarked: (leaf: CompareRow) => boolean;
}

const listSettingRows = ({ parts }: CompareRow) => parts.filter(({ kind }) => kind === 'setting');

/** Returns the IDs of the rows that the ticks select. A row is left out if it needs a row that is not selected. */
export function resolveTicks({ znodes, writes, isMarked }: SelectableRows, { ids, own }: Ticks): Set<string> {
  const checked = new Set<string>();
  if (ids.size === 0) return checked;

  for (const znode of znodes.values()) {
    const isWhole = ids.has(znode.path);
    for (const leaf of listLeaves(znode)) {
      // Formatting is copied as the whole value. Its row follows those of the settings.
      const isComplete = leaf.kind !== 'formatting' || listSettingRows(znode).every(({ id }) => checked.has(id));
      if ((isWhole || ids.has(leaf.id)) && isComplete && (own.has(leaf.id) || !isMarked(leaf))) checked.add(leaf.id);
    }
  }
  return dropIncomplete(writes, checked);
}

export interface TickChange {
  /** The rows as they are shown, so that a znode has only its shown parts. */
  readonly rows: readonly CompareRow[];
  readonly isChecked: boolean;
  /** Whether the user has operated the checkbox of this one row. */
  readonly isOwn: boolean;
}

export function changeTicks(all: SelectableRows, ticks: Ticks, { rows, isChecked, isOwn }: TickChange): Ticks {
  // A range that ends among the parts of a znode includes its heading, but not its further parts.
  const withParts = new Set(rows.filter(({ kind, isDetail }) => kind !== 'znode' && !isDetail).map(({ path }) => path));
  const leaves = rows
    .filter(({ kind, path, isDetail }) => !isDetail && (kind !== 'znode' || !withParts.has(path)))
    .flatMap(listLeaves)
    .filter(({ item }) => canCheckDifference(item));

  const wholeZnodes = leaves.filter(({ kind }) => kind === 'znode').map(({ item }) => item);
  const ids = setDifferencesSelected(all.writes, resolveTicks(all, ticks), wholeZnodes, isChecked);
  for (const leaf of leaves.filter(({ kind }) => kind !== 'znode')) {
    const settings = leaf.kind === 'formatting' ? listSettingRows(all.znodes.get(leaf.path) ?? leaf) : [];
    if (isChecked) for (const { id } of [leaf, ...settings]) ids.add(id);
    else ids.delete(leaf.id);
  }

  const consented = isOwn && isChecked ? rows.map(({ id }) => id) : [];
  const own = new Set([...ticks.own, ...consented].filter((id) => ids.has(id)));
  const checked = resolveTicks(all, { ids, own });
  // A znode stays selected if its rows change, as when secrets are shown.
  for (const znode of all.znodes.values())
    if (listLeaves(znode).every(({ id }) => checked.has(id))) checked.add(znode.path);
  return { ids: checked, own };
}

/** Returns the rows of a znode that cause its marked changes. Without a row for a setting, all its data does. */
export function assignMarkedChanges(znode: CompareRow, changes: readonly MarkedChange[]) {
  const dataLeaves = listLeaves(znode).filter(({ kind }) => kind !== 'other');
  const byId = new Map<string, { readonly path: string; readonly changes: MarkedChange[] }>();

  for (const change of changes) {
    const owner = dataLeaves.find(({ setting }) => setting !== undefined && setting.id === change.settingId);
    for (const { id } of owner ? [owner] : dataLeaves)
      byId.set(id, { path: znode.path, changes: [...(byId.get(id)?.changes ?? []), change] });
  }
  return byId;
}

/** Returns the checked settings of a znode, or undefined if its whole value is checked. */
function listCheckedSettings(leaves: readonly CompareRow[]): string[] | undefined {
  const isWholeValue = leaves.some(({ kind }) => kind !== 'setting' && kind !== 'other');
  return isWholeValue ? undefined : leaves.flatMap(({ setting }) => setting?.id ?? []);
}

export const checksOnlyParts = (leaves: readonly CompareRow[]): boolean => listCheckedSettings(leaves) !== undefined;

/** Like `planZnodeCopy`, but all differing settings do not stand for the whole value, because more may differ later. */
export function planBusyZnodeCopy(leaves: readonly CompareRow[]): ZnodeSelectedForWrite {
  const settings = listCheckedSettings(leaves);
  return { ...planZnodeCopy(leaves), ...(settings && { settings }) };
}

/** Returns what a job must write to copy the checked rows of one znode. No descendant is implied. */
export function planZnodeCopy(leaves: readonly CompareRow[]): ZnodeSelectedForWrite {
  const { path, item } = leaves[0] as CompareRow;
  const has = (...kinds: CompareRow['kind'][]): boolean => leaves.some(({ kind }) => kinds.includes(kind));
  if (has('znode')) return { path, below: false };

  const { settings: differing, formattingDiffers } = getValueDetails(item);
  const settings = leaves.flatMap(({ setting }) => setting?.id ?? []);
  const isWholeValue = has('formatting', 'value');
  // The whole value can be copied even where a single setting cannot be written.
  const differsInMore = formattingDiffers === true || item.hasUnlistedSettings === true;
  const hasAllSettings = settings.length > 0 && settings.length === differing?.length && !differsInMore;

  return {
    path,
    below: false,
    ...(!isWholeValue && !hasAllSettings && { settings }),
    ...(!has('other') && (!isWholeValue || item.differences.length > 1) && { keepsAcl: true }),
  };
}
