/** Describes a difference with the names of the compared sides. */

import { escapeValueForDisplay } from '#core/model/display-escape.ts';
import type { ListedSetting } from '#core/model/value-details.ts';
import { ONLY_ON_SIDE_ACTIONS } from './difference-selection.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import { useZnodeJobResultFormatter } from '../../jobs/view/use-znode-job-result-formatter.ts';
import type { CompareRow } from './compare-rows.ts';
import type { ComparisonSide } from './compare-sides.ts';

export function describeDifference(item: TransferZnodeResult, sides: readonly ComparisonSide[]): string {
  const { t } = useText();
  const only = sides.find(({ key }) => ONLY_ON_SIDE_ACTIONS[key] === item.action);
  if (only !== undefined) return t('compare.onlyIn', { name: only.name });
  const text = useZnodeJobResultFormatter()(item);
  return item.action === 'change'
    ? text.charAt(0).toUpperCase() + text.slice(1)
    : t('compare.notCompared', { reason: text });
}

function describeSetting(setting: ListedSetting, sides: readonly ComparisonSide[], hidesSecrets: boolean): string {
  const { t } = useText();
  const lacking = sides.find(({ key }) => setting[key] === null);
  if (lacking !== undefined) return t('compare.missingIn', { name: lacking.name });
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

  const text = describeDifference({ ...item, differences }, sides);
  const reason = kind === 'znode' ? item.wholeValueReason : undefined;
  return reason === undefined
    ? text
    : t('compare.wholeValue', { text, reason: t(`compare.wholeValueReasons.${reason}`) });
}

/** Names a row below a znode. `key` is the key of a setting as it is shown. */
export function formatPartName({ kind, setting }: CompareRow, key: string): string {
  const { t } = useText();
  if (kind === 'formatting' || kind === 'value' || kind === 'other') return t(`compare.parts.${kind}`);
  if (setting?.document === undefined) return key;

  const { number, name } = setting.document;
  return t('compare.inDocument', { key, document: escapeValueForDisplay(name) || t('compare.document', { number }) });
}
