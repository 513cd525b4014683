/**
 * Describes a job's result for one znode in the UI's language, for example how the znode differs or why it was skipped.
 */

import { labelHazard } from '#core/model/hazard-refusal.ts';
import { describeReason } from '#core/model/result-reasons.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { TransferZnodeResult } from './stores/jobs.ts';

type DescribedItem = Pick<TransferZnodeResult, 'action' | 'differences' | 'reason' | 'message' | 'warnings'>;

/**
 * Returns a function that formats a job's result for one znode. The text is used in the list of results and in the text
 * report.
 */
export function useZnodeJobResultFormatter(): (item: DescribedItem) => string {
  const { t, tryTranslate, translateBackend } = useText();
  return ({ action, differences, reason, message, warnings = [] }) => {
    // A warning about a hidden ACL already gives the reason.
    const isExplained = reason === 'aclMasked' && warnings.some((kind) => kind.startsWith('aclNot'));
    const reasonTexts =
      reason === null || isExplained
        ? []
        : [
            tryTranslate(`jobs.reasons.${reason}`) ??
              tryTranslate(`error.${reason}`) ??
              message ??
              describeReason({ reason, message }),
          ];
    // For a skipped or failed znode, the text starts with the reason. For all other znodes, the text lists the
    // differences, then the reason, then the warnings.
    const differenceTexts = differences.map((difference) => t(`jobs.differences.${difference}`));
    const warningTexts = warnings.map((kind) => translateBackend(labelHazard(kind)));
    if (action !== 'leave' && action !== 'fail')
      return [...differenceTexts, ...reasonTexts, ...warningTexts].join(t('common.list'));
    return reason === 'exists' && differenceTexts.length > 0
      ? t('jobs.items.differsIn', { what: differenceTexts.join(t('common.list')) })
      : reasonTexts.join();
  };
}
