/** Describes, in the current language, how a job's znode differs or why it was skipped. */

import { useText } from '../../i18n/use-text.ts';
import type { TransferItem } from '../../stores/jobs.ts';

type DescribedItem = Pick<TransferItem, 'action' | 'differences' | 'reason' | 'message' | 'warnings'>;

/** Returns a function that describes an item for the list and for the report. */
export function useJobItemDescription(): (item: DescribedItem) => string {
  const { t, any } = useText();
  return ({ action, differences, reason, message, warnings = [] }) => {
    const reasonTexts =
      reason === null ? [] : [any(`jobs.reasons.${reason}`) ?? any(`error.${reason}`) ?? message ?? reason];
    // A skipped or failed item is described by its reason. For other items, the reason follows the differences.
    const differenceTexts = differences.map((difference) => t(`jobs.differences.${difference}`));
    const warningTexts = warnings.map((kind) => t(`jobs.itemWarnings.${kind}`));
    if (action !== 'leave' && action !== 'fail')
      return [...differenceTexts, ...reasonTexts, ...warningTexts].join(', ');
    return reason === 'exists' && differenceTexts.length > 0
      ? t('jobs.items.differsIn', { why: reasonTexts.join(), what: differenceTexts.join(', ') })
      : reasonTexts.join();
  };
}
