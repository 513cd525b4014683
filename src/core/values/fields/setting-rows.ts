/** Limits the number and the length of the settings that a table lists. */

import { sliceText } from '../../base/slice-text.ts';
import type { ListedSetting, SettingTexts, ValueDetails } from '../../model/value-details.ts';

/** A znode beyond one of these limits is listed as one row. */
export const MAX_LISTED_SETTINGS = 50_000;
export const MAX_LISTED_SETTINGS_OF_ZNODE = 1_000;
/** A row has one line. It starts a little before the first difference, if that is too far from the start. */
const MAX_ROW_TEXT_LENGTH = 300;
const ROW_CONTEXT_LENGTH = 40;

function shortenTexts<Texts extends SettingTexts>(texts: Texts): Texts {
  const { a, b } = texts;
  let common = 0;
  while (a !== null && b !== null && common < a.length && a[common] === b[common]) common++;

  const start = a === b || common < MAX_ROW_TEXT_LENGTH - ROW_CONTEXT_LENGTH ? 0 : common - ROW_CONTEXT_LENGTH;
  const end = start + MAX_ROW_TEXT_LENGTH;
  const shorten = (text: string | null): string | null =>
    text && `${start > 0 ? '…' : ''}${sliceText(text, start, end)}${text.length > end ? '…' : ''}`;
  return { ...texts, a: shorten(a), b: shorten(b) };
}

const toRow = ({ unmasked, ...setting }: ListedSetting): ListedSetting => ({
  ...shortenTexts(setting),
  ...(unmasked && { unmasked: shortenTexts(unmasked) }),
});

/** Returns a function that fits the settings of each znode into one table. */
export function createRowLimiter(): (details: ValueDetails) => ValueDetails {
  let room = MAX_LISTED_SETTINGS;

  return (details) => {
    if (details.settings === undefined) return details;
    if (details.settings.length > Math.min(room, MAX_LISTED_SETTINGS_OF_ZNODE)) return { wholeValueReason: 'tooMany' };

    room -= details.settings.length;
    return { ...details, settings: details.settings.map(toRow) };
  };
}
