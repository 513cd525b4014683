/** Describes a difference with the names of the compared sides. */

import { escapeValueForDisplay } from '#core/model/display-escape.ts';
import type { ListedSetting } from '#core/model/value-details.ts';
import { canCheckDifference, ONLY_ON_SIDE_ACTIONS } from './difference-selection.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import { useZnodeJobResultFormatter } from '../../jobs/view/use-znode-job-result-formatter.ts';
import type { VirtualTableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import type { CompareRow } from './compare-rows.ts';
import type { ComparisonSide } from './compare-sides.ts';

/** A column that describes a row. It stands before the values, unless it is spare. */
export interface NoteColumn extends VirtualTableColumn<CompareRow> {
  readonly text: (row: CompareRow) => string;
  readonly getClass?: (row: CompareRow) => string;
}

/** How a comparison with an earlier state words its result. */
export interface PastResult {
  readonly hint: string;
  readonly allClear: string;
  /** Names what an all-clear does not cover. */
  readonly uncompared: string | undefined;
  /** Names what the rows do not show, and what a restore cannot bring back. */
  readonly warning: string | undefined;
  readonly notes: readonly NoteColumn[];
  /** Completes or replaces the text that any comparison has for a row. */
  readonly describe: (row: CompareRow, text: string) => string;
  readonly hasDiff: (row: CompareRow) => boolean;
}

export const isMutedRow = ({ item, parts, isQuiet, isExpected }: CompareRow): boolean =>
  !canCheckDifference(item) || parts.length > 0 || isQuiet || isExpected;

export function describeDifference(item: TransferZnodeResult, sides: readonly ComparisonSide[]): string {
  const { t } = useText();
  const only = sides.find(({ key }) => ONLY_ON_SIDE_ACTIONS[key] === item.action);
  if (only !== undefined) return only.onlyLabel ?? t('compare.onlyIn', { name: only.name });
  const text = useZnodeJobResultFormatter()(item);
  return item.action === 'change'
    ? text.charAt(0).toUpperCase() + text.slice(1)
    : t('compare.notCompared', { reason: text });
}

function describeSetting(setting: ListedSetting, sides: readonly ComparisonSide[], hidesSecrets: boolean): string {
  const { t } = useText();
  const lacking = sides.find(({ key }) => setting[key] === null);
  const onlyLabel = sides.find((side) => side !== lacking)?.onlyLabel;
  if (lacking !== undefined) return onlyLabel ?? t('compare.missingIn', { name: lacking.name });
  return t(setting.secretDiffers && hidesSecrets ? 'compare.secretDiffers' : 'compare.different');
}

export function describeRow(row: CompareRow, sides: readonly ComparisonSide[], hidesSecrets: boolean): string {
  const { t, count } = useText();
  const { item, kind, setting, parts, differences } = row;
  const settings = parts.filter((part) => part.kind === 'setting').length;

  if (parts.length > 0) return settings === 0 ? '' : count('compare.settings', settings);
  if (row.isQuiet) return t('compare.formatting');
  if (row.isExpected) return t('compare.expected.row');
  if (setting !== undefined) return describeSetting(setting, sides, hidesSecrets);

  const isOnlyValue = item.action === 'change' && item.reason === 'aclMasked' && !differences.includes('acl');
  const text = describeDifference({ ...item, differences, ...(isOnlyValue && { reason: null }) }, sides);
  const reason = kind === 'other' ? undefined : item.wholeValueReason;
  return reason === undefined
    ? text
    : t('compare.wholeValue', { text, reason: t(`compare.wholeValueReasons.${reason}`) });
}

/** Returns the setting of a row for a diff, whose left side is `a`. */
export function toRevealedSetting({ setting }: CompareRow, [left, right]: readonly [ComparisonSide, ComparisonSide]) {
  const texts = setting?.unmasked ?? setting;
  return texts && { key: texts.key, a: texts[left.key], b: texts[right.key] };
}

/** Names a row below a znode. `key` is the key of a setting as it is shown. */
export function formatPartName({ kind, setting }: CompareRow, key: string): string {
  const { t } = useText();
  if (kind === 'formatting' || kind === 'value' || kind === 'other') return t(`compare.parts.${kind}`);
  if (setting?.document === undefined) return key;

  const { number, name } = setting.document;
  return t('compare.inDocument', { key, document: escapeValueForDisplay(name) || t('compare.document', { number }) });
}
