/** Describes a difference with the names of the compared sides. */

import { ONLY_ON_SIDE_ACTIONS } from './difference-selection.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import { useZnodeJobResultFormatter } from '../../jobs/view/use-znode-job-result-formatter.ts';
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
