/** Turns the differing znodes of a comparison into rows: one for each znode, and below it one for each differing part. */

import { ANY_KEY, type IgnoredField, type IgnoredFieldMatcher } from '#core/model/ignored-fields.ts';
import type { ListedSetting } from '#core/model/value-details.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';
import type { TransferZnodeResult } from '../../jobs/contract/jobs.ts';

export interface CompareRow {
  /** It is the path for a znode's row, and stays the same after a refresh. */
  readonly id: string;
  readonly path: string;
  readonly item: TransferZnodeResult;
  /**
   * - znode: the whole znode, or the heading of its `parts`.
   * - setting, formatting: parts of a value that is compared by setting.
   * - value: any other value, if it is expected to differ while the znode differs in more.
   * - other: the ACL, the create mode and the sequence counter.
   */
  readonly kind: 'znode' | 'setting' | 'formatting' | 'value' | 'other';
  readonly differences: TransferZnodeResult['differences'];
  readonly setting?: ListedSetting;
  readonly parts: readonly CompareRow[];
  /** Such a row is folded, and is not counted as a difference. */
  readonly isExpected: boolean;
  /** Whether copying the row could overwrite a value that is expected to differ. */
  readonly holdsExpected: boolean;
  /** Whether only formatting differs. */
  readonly isQuiet: boolean;
}

export interface RowRules {
  readonly expected: IgnoredFieldMatcher;
  /** Whether a custom format decodes the znode, so that its stored text does not have its settings. */
  readonly hasCustomFormat: (path: string) => boolean;
  /** Whether the whole value is masked, including its keys. */
  readonly isMasked: (path: string) => boolean;
}

/** No znode path can contain this character. */
const ID_SEPARATOR = '\0';
const NO_PARTS: readonly CompareRow[] = [];

const getRealTexts = (setting: ListedSetting) => setting.unmasked ?? setting;

function createRow(item: TransferZnodeResult, kind: CompareRow['kind'], fields: Partial<CompareRow> = {}): CompareRow {
  const { path, differences } = item;
  const { isExpected = false, setting } = fields;
  const id = kind === 'znode' ? path : [path, kind, setting?.id].join(ID_SEPARATOR);
  const defaults = { differences, parts: NO_PARTS, isExpected, holdsExpected: isExpected, isQuiet: false };
  return { id, path, item, kind, ...defaults, ...fields };
}

function createParent(item: TransferZnodeResult, parts: readonly CompareRow[]): CompareRow {
  return createRow(item, 'znode', { parts, isExpected: parts.every(({ isExpected }) => isExpected) });
}

function listSettingParts(item: TransferZnodeResult, settings: readonly ListedSetting[], { expected }: RowRules) {
  const rows = settings.map((setting) =>
    createRow(item, 'setting', { setting, isExpected: expected.coversSetting(item.path, getRealTexts(setting)) }),
  );
  const holdsExpected = rows.some(({ isExpected }) => isExpected);
  const formatting = createRow(item, 'formatting', { isQuiet: true, isExpected: !expected.isEmpty, holdsExpected });
  return item.formattingDiffers ? [...rows, formatting] : rows;
}

/** Whether a value that is shown as one row has a marked key. If its settings are unknown, it may have one. */
function mayHoldExpected({ path, settings, wholeValueReason }: TransferZnodeResult, rules: RowRules): boolean {
  const { expected, hasCustomFormat } = rules;
  if (wholeValueReason !== undefined || hasCustomFormat(path)) return expected.appliesTo(path);
  return settings?.some((setting) => expected.coversSetting(path, getRealTexts(setting))) === true;
}

export function createZnodeRow(item: TransferZnodeResult, rules: RowRules): CompareRow {
  const { path, action, differences } = item;
  if (action !== 'change' || !differences.includes('data')) return createRow(item, 'znode');

  const settings = item.settings !== undefined && !rules.hasCustomFormat(path) ? item.settings : undefined;
  const others = differences.filter((each) => each !== 'data');
  const otherParts = others.length === 0 ? [] : [createRow(item, 'other', { differences: others })];
  if (settings?.length && !rules.isMasked(path))
    return createParent(item, [...listSettingParts(item, settings, rules), ...otherParts]);

  const compared = settings?.map(getRealTexts);
  const isExpected = rules.expected.coversValue(path, compared);
  const holdsExpected = isExpected || mayHoldExpected(item, rules);
  const isQuiet = settings?.length === 0;
  if (others.length === 0) return createRow(item, 'znode', { isExpected, holdsExpected, isQuiet });
  if (!isExpected) return createRow(item, 'znode', { holdsExpected });

  return createParent(item, [createRow(item, 'value', { differences: ['data'], isExpected, isQuiet }), ...otherParts]);
}

/** Returns the rows that count as one difference each. */
export const listLeaves = (znode: CompareRow): readonly CompareRow[] =>
  znode.parts.length === 0 ? [znode] : znode.parts;

export interface RowFilter {
  /** A part of a path or a key, in lower case. */
  readonly text: string;
  readonly showsExpected: boolean;
}

/** Returns the rows to show. The row of a znode then has only its shown parts. */
export function listShownRows(znodes: readonly CompareRow[], { text, showsExpected }: RowFilter): CompareRow[] {
  return znodes.flatMap((znode) => {
    const hasPath = znode.path.toLowerCase().includes(text);
    const shown = listLeaves(znode).filter(
      ({ isExpected, setting }) =>
        (showsExpected || !isExpected) && (hasPath || setting?.key.toLowerCase().includes(text) === true),
    );
    return shown.length === 0 || znode.parts.length === 0 ? shown : [{ ...znode, parts: shown }, ...shown];
  });
}

/** Returns the key that marks a row as expected, or null if it cannot be. A masked step is never stored. */
export function findKeyToMark({ kind, setting, item, parts, isQuiet }: CompareRow): string | null {
  if (setting !== undefined) {
    if (setting.a === null || setting.b === null) return null;
    return setting.key.replaceAll(SECRET_MASK, ANY_KEY);
  }

  const isValue = kind === 'znode' && parts.length === 0 && item.action === 'change' && !isQuiet;
  return isValue && item.differences.includes('data') ? ANY_KEY : null;
}

/** Returns the marks because of which a row is expected. */
export function listMarks(
  { path, setting, item, parts, isExpected, isQuiet }: CompareRow,
  expected: IgnoredFieldMatcher,
) {
  if (!isExpected || isQuiet || parts.length > 0) return [];

  const keys = (setting === undefined ? (item.settings ?? []) : [setting]).map((each) => getRealTexts(each).key);
  return [ANY_KEY, ...keys].flatMap((key): IgnoredField[] => expected.list(path, key));
}
