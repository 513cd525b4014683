/** Turns the differing znodes of a comparison into rows: one for each znode, and below it one for each differing part. */

import type { HazardKind } from '#core/model/hazards.ts';
import type { IgnoredFieldMatcher } from '#core/model/ignored-field-matcher.ts';
import { ANY_KEY, type IgnoredField } from '#core/model/ignored-fields.ts';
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
   * - value: any other value of a znode that differs in more, if the value is expected or the ACL is folded.
   * - other: the ACL, the create mode and the sequence counter.
   */
  readonly kind: 'znode' | 'setting' | 'formatting' | 'value' | 'other';
  readonly differences: TransferZnodeResult['differences'];
  readonly setting?: ListedSetting;
  readonly parts: readonly CompareRow[];
  /** Such a row is folded, and is not counted as a difference. */
  readonly isExpected: boolean;
  /** Whether the row is an ACL difference that is listed only on request. */
  readonly isFoldedAcl: boolean;
  /** Set for a `value` that is shown in place of its znode, because the only other part is folded. */
  readonly standsAlone?: true;
  /** Whether the row is only shown, because its znode is one choice. */
  readonly isDetail: boolean;
  /** Whether only formatting differs. */
  readonly isQuiet: boolean;
}

export interface RowRules {
  readonly expected: IgnoredFieldMatcher;
  /** Whether the parts of a znode are only details. */
  readonly keepsWhole?: boolean;
  readonly foldsAcl?: ((item: TransferZnodeResult) => boolean) | undefined;
  /** Whether a custom format decodes the znode, so that its stored text does not have its settings. */
  readonly hasCustomFormat: (path: string) => boolean;
  /** Whether the whole value is masked, including its keys. */
  readonly isMasked: (path: string) => boolean;
}

/** No znode path can contain this character. */
const ID_SEPARATOR = '\0';
const NO_PARTS: readonly CompareRow[] = [];
const ACL_WRITE_WARNINGS: readonly HazardKind[] = ['widensAccess', 'lockout', 'possibleLockout'];

const isOneSided = ({ action }: TransferZnodeResult): boolean => action === 'create' || action === 'remove';

/** A review has them beside the write that it describes. */
export const getValueDetails = (item: TransferZnodeResult) => item.review?.values ?? item;

/** Whether a review has not yet listed the settings of the znode. */
export const isDeferred = (item: TransferZnodeResult): boolean => getValueDetails(item).isDeferred === true;

/** Returns the path of a part's znode, or null for the ID of a znode's own row. */
export const getPathOfPart = (id: string): string | null =>
  id.includes(ID_SEPARATOR) ? id.slice(0, id.indexOf(ID_SEPARATOR)) : null;

function createRow(item: TransferZnodeResult, kind: CompareRow['kind'], fields: Partial<CompareRow> = {}): CompareRow {
  const { path, differences } = item;
  const { isExpected = false, setting } = fields;
  const id = kind === 'znode' ? path : [path, kind, setting?.id].join(ID_SEPARATOR);
  const defaults = { differences, parts: NO_PARTS, isExpected, isFoldedAcl: false, isDetail: false, isQuiet: false };
  return { id, path, item, kind, ...defaults, ...fields };
}

function createParent(item: TransferZnodeResult, parts: readonly CompareRow[], { keepsWhole }: RowRules): CompareRow {
  const isExpected = parts.every((part) => part.isExpected);
  return createRow(item, 'znode', {
    parts: keepsWhole ? parts.map((part) => ({ ...part, isDetail: true })) : parts,
    isExpected,
  });
}

function listSettingParts(item: TransferZnodeResult, settings: readonly ListedSetting[], { expected }: RowRules) {
  const rows = settings.map((setting) =>
    createRow(item, 'setting', { setting, isExpected: expected.coversSetting(item.path, setting) }),
  );
  const formatting = createRow(item, 'formatting', { isQuiet: true, isExpected: !expected.isEmpty });
  return getValueDetails(item).formattingDiffers ? [...rows, formatting] : rows;
}

export function createZnodeRow(item: TransferZnodeResult, rules: RowRules): CompareRow {
  const { path, action, differences } = item;
  if (action !== 'change')
    return createRow(item, 'znode', {
      isExpected: isOneSided(item) && rules.expected.listForValue(path, true).length > 0,
    });

  const others = differences.filter((each) => each !== 'data');
  const isFoldedAcl = others.join() === 'acl' && rules.foldsAcl?.(item) === true;
  if (!differences.includes('data')) return createRow(item, 'znode', { isFoldedAcl });

  const listed = getValueDetails(item).settings;
  const settings = listed !== undefined && !rules.hasCustomFormat(path) ? listed : undefined;
  const otherParts = others.length === 0 ? [] : [createRow(item, 'other', { differences: others, isFoldedAcl })];
  if (settings?.length && !rules.isMasked(path))
    return createParent(item, [...listSettingParts(item, settings, rules), ...otherParts], rules);

  const isExpected = rules.expected.coversValue(path, settings);
  const isQuiet = settings?.length === 0;
  if (others.length === 0) return createRow(item, 'znode', { isExpected, isQuiet });
  if (!isExpected && !isFoldedAcl) return createRow(item, 'znode');

  const value = createRow(item, 'value', { differences: ['data'], isExpected, isQuiet });
  return createParent(item, [value, ...otherParts], rules);
}

/** Returns the rows that are one choice each. */
export const listLeaves = (znode: CompareRow): readonly CompareRow[] =>
  znode.parts[0]?.isDetail === false ? znode.parts : [znode];

export interface RowFilter {
  /** A part of a path or a key, in lower case. */
  readonly text: string;
  readonly showsExpected: boolean;
  readonly showsAcls: boolean;
}

/** Whether the row names its znode, and says what happens to it. */
export const isZnodeRow = ({ kind, standsAlone }: CompareRow): boolean => kind === 'znode' || standsAlone === true;

/** Returns the difference as it is if the target keeps its ACL. */
function omitAcl({ differences, warnings, review, ...item }: TransferZnodeResult): TransferZnodeResult {
  return {
    ...item,
    differences: differences.filter((each) => each !== 'acl'),
    ...(warnings && { warnings: warnings.filter((kind) => !ACL_WRITE_WARNINGS.includes(kind)) }),
    ...(review && { review: { ...review, acl: undefined } }),
  };
}

function listRowsWithoutAcl(znode: CompareRow, shown: readonly CompareRow[]): CompareRow[] {
  const item = omitAcl(znode.item);
  const parts = shown.map((part) => ({ ...part, item }));
  if (parts[0]?.kind === 'value') return [{ ...parts[0], standsAlone: true }];
  return [{ ...znode, item, differences: item.differences, parts }, ...parts];
}

/** Returns the rows to show. The row of a znode then has only its shown parts. */
export function listShownRows(znodes: readonly CompareRow[], filter: RowFilter): CompareRow[] {
  const { text, showsExpected, showsAcls } = filter;
  return znodes.flatMap((znode) => {
    const hasPath = znode.path.toLowerCase().includes(text);
    const shown = (znode.parts.length === 0 ? [znode] : znode.parts).filter(
      ({ isExpected, isFoldedAcl, setting }) =>
        (showsExpected || !isExpected) &&
        (showsAcls || !isFoldedAcl) &&
        (hasPath || setting?.key.toLowerCase().includes(text) === true),
    );
    if (shown.length === 0 || znode.parts.length === 0) return shown;

    const hidesAcl = !showsAcls && znode.parts.some(({ isFoldedAcl }) => isFoldedAcl);
    return hidesAcl ? listRowsWithoutAcl(znode, shown) : [{ ...znode, parts: shown }, ...shown];
  });
}

/** Returns the mark that makes a row expected, or null if it cannot be. A masked step is never stored. */
export function toMark({ kind, path, setting, item, parts, isQuiet }: CompareRow): IgnoredField | null {
  if (setting !== undefined) {
    const key = setting.namedKey ?? setting.key.replaceAll(SECRET_MASK, ANY_KEY);
    return { znode: path, key, ...((setting.a === null || setting.b === null) && { isOneSided: true }) };
  }
  if (isOneSided(item)) return { znode: path, key: ANY_KEY, isOneSided: true };

  const isWhole = kind === 'value' || (kind === 'znode' && parts.length === 0);
  const isValue = isWhole && item.action === 'change' && !isQuiet;
  return isValue && item.differences.includes('data') ? { znode: path, key: ANY_KEY } : null;
}

/** Returns the marks because of which a row is expected. */
export function listMarks(
  { path, setting, item, parts, isExpected, isQuiet }: CompareRow,
  expected: IgnoredFieldMatcher,
): IgnoredField[] {
  if (!isExpected || isQuiet || parts.length > 0) return [];

  const settings = setting === undefined ? (item.settings ?? []) : [setting];
  return [...expected.listForValue(path), ...settings.flatMap((each) => expected.listForSetting(path, each))];
}
