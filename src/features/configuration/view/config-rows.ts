/** Builds the rows of the settings table, for one subtree or for two subtrees side by side. */

import { sliceText } from '#core/base/slice-text.ts';
import { getParentPath, joinPath } from '#core/model/znode-path.ts';
import { decodeEscapesIfProperties } from '#core/values/properties-escapes.ts';
import { isPlaceholderData } from '#core/values/redaction/placeholder.ts';
import { maskHiddenSecrets } from '#app/values/view/hidden-secrets.ts';
import { findTrailingWhitespace } from '#app/values/view/trailing-whitespace.ts';
import { formatLayerChain, decodeValueAsText } from '#core/values/value-text.ts';
import { compareNames, NATURAL_NAME_ORDER } from '#app/shared/view/names/name-order.ts';
import type { ConfigEntriesReport, ConfigEntry } from './store.ts';
import {
  hasUnvisitedZnodes,
  isSameConfigData,
  type ConfigZnodeBytes,
  type PendingConfigEdits,
} from './config-edits.ts';

export interface ConfigTableRow {
  /** The path relative to the subtree. It is empty for the root of the subtree. */
  readonly name: string;
  readonly here: ConfigEntry | null;
  readonly there: ConfigEntry | null;
  /** Whether a side without an entry may still have the znode, because it was not read completely. */
  readonly isUnread: Readonly<Record<'here' | 'there', boolean>>;
  /**
   * Whether the values in `here` and `there` differ. Null if no second subtree is being compared, or if one of the
   * values was not read.
   */
  readonly differs: boolean | null;
}

/** A one-line summary of a value, or the reason why there is none. */
export type ConfigValueSummary =
  | {
      readonly kind: 'text';
      readonly text: string;
      /** Visible symbols for the whitespace at the end of the value, if it has any. */
      readonly trailing?: string | undefined;
    }
  | { readonly kind: 'null' | 'empty' | 'binary' | 'long' | 'unread' | 'denied' | 'hidden' };

const MAX_SUMMARY_LENGTH = 300;
/** The length of the text that is used to detect the format. It exceeds the sample that the detection reads. */
const MAX_INSPECTED_LENGTH = 8_192;
const MAX_DECODED_BYTES = 256 * 1024;

const toRelativePath = (root: string, path: string): string =>
  path === root ? '' : path.slice(root === '/' ? 1 : root.length + 1);

/** Returns the absolute znode path of a row. */
export const resolveConfigRowPath = (root: string, name: string): string => (name === '' ? root : joinPath(root, name));

type ConfigSide = Pick<ConfigEntriesReport, 'incomplete'> & {
  readonly root: string;
  readonly settings: readonly ConfigEntry[];
};

/** Returns a function that says whether a znode that the report lacks may exist all the same. */
function createUnreadCheck({ settings, incomplete }: Omit<ConfigSide, 'root'>): (path: string) => boolean {
  if (hasUnvisitedZnodes(incomplete)) return () => true;
  const denied = new Set(settings.flatMap(({ path, value }) => (value.kind === 'denied' ? [path] : [])));
  const isBelowDenied = (path: string | null): boolean =>
    path !== null && (denied.has(path) || isBelowDenied(getParentPath(path)));
  return isBelowDenied;
}

/**
 * Joins the settings of both subtrees by relative path, and sorts the rows in natural order.
 *
 * @param there The compared subtree, or null if there is no comparison.
 * @param editedPaths The paths that keep their row even if the znode was deleted.
 */
export function buildConfigRows(
  here: ConfigSide,
  there: ConfigSide | null,
  editedPaths: Iterable<string> = [],
): ConfigTableRow[] {
  const names = new Map<string, { here: ConfigEntry | null; there: ConfigEntry | null }>();
  for (const path of editedPaths) names.set(toRelativePath(here.root, path), { here: null, there: null });
  for (const setting of here.settings)
    names.set(toRelativePath(here.root, setting.path), { here: setting, there: null });
  for (const setting of there?.settings ?? []) {
    const name = toRelativePath(there?.root ?? '', setting.path);
    names.set(name, { here: names.get(name)?.here ?? null, there: setting });
  }
  const keys = new Map([...names.keys()].map((name) => [name, name.split('/')]));
  const mayExistHere = createUnreadCheck(here);
  const mayExistThere = there && createUnreadCheck(there);
  return [...names]
    .map(([name, sides]) => {
      const isUnread = {
        here: sides.here === null && mayExistHere(resolveConfigRowPath(here.root, name)),
        there: sides.there === null && mayExistThere?.(resolveConfigRowPath(there?.root ?? '/', name)) === true,
      };
      const isComparable = there !== null && !isUnread.here && !isUnread.there;
      return { name, ...sides, isUnread, differs: isComparable ? differs(sides.here, sides.there) : null };
    })
    .sort((a, b) => comparePathSegments(keys.get(a.name) ?? [], keys.get(b.name) ?? []));
}

function comparePathSegments(a: readonly string[], b: readonly string[]): number {
  for (let at = 0; at < Math.min(a.length, b.length); at++) {
    const order = compareNames(a[at] ?? '', b[at] ?? '', NATURAL_NAME_ORDER);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

function differs(one: ConfigEntry | null, other: ConfigEntry | null): boolean | null {
  if (one === null || other === null) return one !== other;
  if (one.value.kind === 'read' && other.value.kind === 'read')
    return !isSameConfigData(one.value.data, other.value.data);
  if (one.stat === null || other.stat === null || one.stat.dataLength === other.stat.dataLength) return null;
  return true;
}

/**
 * Summarizes a value in one line.
 *
 * @param isHidden Whether the znode is named like a secret and the user has not revealed it.
 * @param before The value before an edit. Its secrets stay masked while the user changes their names.
 */
export function summarizeConfigValue(
  data: ConfigZnodeBytes,
  isHidden: boolean,
  path = '',
  before: ConfigZnodeBytes = null,
): ConfigValueSummary {
  if (data === null) return { kind: 'null' };
  if (data.length === 0) return { kind: 'empty' };
  if (isHidden && !isPlaceholderData(data)) return { kind: 'hidden' };
  const { text, labels } = decodeValueAsText(data, { bytesMax: MAX_DECODED_BYTES });
  if (text === null) return { kind: 'binary' };
  const inspect = (whole: string): string => decodeEscapesIfProperties(whole.slice(0, MAX_INSPECTED_LENGTH));
  const stored = before ? inspect(decodeValueAsText(before, { bytesMax: MAX_DECODED_BYTES }).text ?? '') : undefined;
  // A stored secret is recognized only in its full length.
  const start = before ? inspect(text) : inspect(text).slice(0, 4 * MAX_SUMMARY_LENGTH);
  // Mask secrets before joining the lines, because a secret ends at the end of its line.
  const line = sliceText(
    maskHiddenSecrets(start, { isWholeValue: false, path, stored }).replace(/\s+/g, ' ').trim(),
    0,
    MAX_SUMMARY_LENGTH,
  );
  return { kind: 'text', text: formatLayerChain([...labels, line]), trailing: findTrailingWhitespace(text) };
}

export function summarizeConfigEntry(
  setting: ConfigEntry | null,
  edits: PendingConfigEdits,
  isHidden: boolean,
): ConfigValueSummary {
  if (setting === null) return { kind: 'unread' };
  const edit = edits.get(setting.path);
  if (edit !== undefined) return summarizeConfigValue(edit.data, isHidden, setting.path, edit.before.data);
  return setting.value.kind === 'read'
    ? summarizeConfigValue(setting.value.data, isHidden, setting.path)
    : { kind: setting.value.kind };
}

/** Returns the rows whose name or visible value contains the filter text. Hidden values are not searched. */
export function filterConfigRows(
  rows: readonly ConfigTableRow[],
  filterText: string,
  getSummaries: (row: ConfigTableRow) => readonly ConfigValueSummary[],
): readonly ConfigTableRow[] {
  const needle = filterText.trim().toLowerCase();
  if (needle === '') return rows;
  return rows.filter((row) =>
    [row.name, ...getSummaries(row).map((line) => (line.kind === 'text' ? line.text : ''))].some((text) =>
      text.toLowerCase().includes(needle),
    ),
  );
}
