/** Formats the figures of a traffic report. */

import { roundToDigits } from '#core/base/units.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';

/** Stands for a figure that the source cannot see. */
export const UNKNOWN_FIGURE = '–';

/** Formats a rate. A low rate keeps two significant digits, so that it is never shown as 0. */
export const formatRate = (rate: number | null): string =>
  rate === null ? UNKNOWN_FIGURE : rate > 0 && rate < 0.01 ? '<0.01' : useFormat().number(roundToDigits(rate, 2));

export const formatLatency = (ms: number | null | undefined): string =>
  ms == null ? UNKNOWN_FIGURE : useFormat().duration(ms);

/** Translates messages, and joins them as sentences with a final full stop. */
export function formatSentences(messages: readonly KeyedMessage[]): string {
  const { t, translateBackend } = useText();
  return messages
    .map((message) => translateBackend(message).replace(/[.。]$/, '') + t('common.sentences'))
    .join('')
    .trim();
}
