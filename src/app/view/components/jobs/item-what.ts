/** What differs in a node, or why it was left, in the language in force. */

import { useText } from '../../i18n/use-text.ts';
import type { TransferItem } from '../../stores/jobs.ts';

type DescribedItem = Pick<TransferItem, 'action' | 'differences' | 'reason' | 'message' | 'warnings'>;

/** A text for the list and for the copied report. */
export function useItemWhat(): (item: DescribedItem) => string {
  const { t, any } = useText();
  return ({ action, differences, reason, message, warnings = [] }) => {
    const why = reason === null ? [] : [any(`jobs.reasons.${reason}`) ?? any(`error.${reason}`) ?? message ?? reason];
    // What was left or failed has its reason; beside a difference, a reason is one more thing to know of it.
    const differ = differences.map((difference) => t(`jobs.differences.${difference}`));
    const risks = warnings.map((kind) => t(`jobs.itemWarnings.${kind}`));
    if (action !== 'leave' && action !== 'fail') return [...differ, ...why, ...risks].join(', ');
    return reason === 'exists' && differ.length > 0
      ? t('jobs.items.differsIn', { why: why.join(), what: differ.join(', ') })
      : why.join();
  };
}
