/** Builds the rows of the settings table, for one subtree or for two subtrees side by side. */

import { joinPath } from '../../../core/model/zpath.ts';
import { withoutSecrets } from '../../../core/values/secrets.ts';
import { chainOf, valueText } from '../../../core/values/value-text.ts';
import { compareNames, NATURAL } from '../../../app/view/base/tree/name-order.ts';
import type { Setting } from './store.ts';
import { isSameData, type SettingData, type SettingEdits } from './setting-edits.ts';

export interface SettingRow {
  /** The path relative to the subtree. It is empty for the root of the subtree. */
  readonly name: string;
  readonly here: Setting | null;
  readonly there: Setting | null;
  /**
   * Whether the two sides differ. It is null if there is no comparison, or if a value was not read and the sizes do not
   * decide it.
   */
  readonly differs: boolean | null;
}

/** A one-line summary of a value, or the reason why there is none. */
export type Line =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'none' | 'binary' | 'long' | 'denied' | 'hidden' };

const LINE_UNITS_MAX = 300;
const UNPACKED_BYTES_MAX = 256 * 1024;

const relative = (root: string, path: string): string =>
  path === root ? '' : path.slice(root === '/' ? 1 : root.length + 1);

/** Returns the absolute znode path of a row. */
export const pathOf = (root: string, name: string): string => (name === '' ? root : joinPath(root, name));

/**
 * Joins the settings of both subtrees by relative path, and sorts the rows in natural order.
 *
 * @param there The compared subtree, or null if there is no comparison.
 */
export function rowsOf(
  here: { readonly root: string; readonly settings: readonly Setting[] },
  there: typeof here | null,
): SettingRow[] {
  const names = new Map<string, { here: Setting | null; there: Setting | null }>();
  for (const setting of here.settings) names.set(relative(here.root, setting.path), { here: setting, there: null });
  for (const setting of there?.settings ?? []) {
    const name = relative(there?.root ?? '', setting.path);
    names.set(name, { here: names.get(name)?.here ?? null, there: setting });
  }
  const keys = new Map([...names.keys()].map((name) => [name, name.split('/')]));
  return [...names]
    .map(([name, sides]) => ({ name, ...sides, differs: there === null ? null : differs(sides.here, sides.there) }))
    .sort((a, b) => compareParts(keys.get(a.name) ?? [], keys.get(b.name) ?? []));
}

function compareParts(a: readonly string[], b: readonly string[]): number {
  for (let at = 0; at < Math.min(a.length, b.length); at++) {
    const order = compareNames(a[at] ?? '', b[at] ?? '', NATURAL);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

function differs(one: Setting | null, other: Setting | null): boolean | null {
  if (one === null || other === null) return true;
  if (one.value.kind === 'read' && other.value.kind === 'read') return !isSameData(one.value.data, other.value.data);
  if (one.stat === null || other.stat === null || one.stat.dataLength === other.stat.dataLength) return null;
  return true;
}

/**
 * Summarizes a value in one line.
 *
 * @param isHidden Whether the znode is named like a secret and the user has not revealed it.
 */
export function lineOf(data: SettingData, hides: boolean): Line {
  if (data === null || data.length === 0) return { kind: 'none' };
  if (hides) return { kind: 'hidden' };
  const { text, labels } = valueText(data, { bytesMax: UNPACKED_BYTES_MAX });
  if (text === null) return { kind: 'binary' };
  // Mask secrets before joining the lines, because a secret ends at the end of its line.
  const line = withoutSecrets(text.slice(0, 4 * LINE_UNITS_MAX))
    .replace(/\s+/g, ' ')
    .trim()
    .slice(0, LINE_UNITS_MAX);
  return { kind: 'text', text: chainOf([...labels, line]) };
}

export function settingLine(setting: Setting | null, edits: SettingEdits, hides: boolean): Line {
  if (setting === null) return { kind: 'none' };
  const edit = edits.get(setting.path);
  if (edit !== undefined) return lineOf(edit.data, hides);
  return setting.value.kind === 'read' ? lineOf(setting.value.data, hides) : { kind: setting.value.kind };
}

/** Returns the rows whose name or visible value contains the filter text. Hidden values are not searched. */
export function matching(
  rows: readonly SettingRow[],
  typed: string,
  linesOf: (row: SettingRow) => readonly Line[],
): readonly SettingRow[] {
  const wanted = typed.trim().toLowerCase();
  if (wanted === '') return rows;
  return rows.filter((row) =>
    [row.name, ...linesOf(row).map((line) => (line.kind === 'text' ? line.text : ''))].some((text) =>
      text.toLowerCase().includes(wanted),
    ),
  );
}
