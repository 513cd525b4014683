/** The rows of the table of settings: those of one subtree, or of two side by side. Pure. */

import { joinPath } from '../../../core/model/zpath.ts';
import { withoutSecrets } from '../../../core/values/secrets.ts';
import { chainOf, valueText } from '../../../core/values/value-text.ts';
import { compareNames, NATURAL } from '../../../app/view/base/tree/name-order.ts';
import type { Setting } from './store.ts';
import { isSameData, type SettingData, type SettingEdits } from './setting-edits.ts';

export interface SettingRow {
  /** Relative to the subtree; empty for the node at its top. */
  readonly name: string;
  readonly here: Setting | null;
  readonly there: Setting | null;
  /** Null where one of them was not read whole. */
  readonly differs: boolean | null;
}

/** What a value says in one line, or why it does not. */
export type Line =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'none' | 'binary' | 'long' | 'denied' | 'hidden' };

const LINE_UNITS_MAX = 300;
const UNPACKED_BYTES_MAX = 256 * 1024;

const relative = (root: string, path: string): string =>
  path === root ? '' : path.slice(root === '/' ? 1 : root.length + 1);

/** The absolute path of a row. */
export const pathOf = (root: string, name: string): string => (name === '' ? root : joinPath(root, name));

/** Both sides by their names, in natural order. @param there null: nothing is compared */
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

/** @param hides it is named like a secret, and nobody asked for it */
export function lineOf(data: SettingData, hides: boolean): Line {
  if (data === null || data.length === 0) return { kind: 'none' };
  if (hides) return { kind: 'hidden' };
  const { text, labels } = valueText(data, { bytesMax: UNPACKED_BYTES_MAX });
  if (text === null) return { kind: 'binary' };
  // Before the lines are joined: a secret ends where its line does.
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

/** Rows whose name or shown values have the words. What is hidden is not found by its value. */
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
