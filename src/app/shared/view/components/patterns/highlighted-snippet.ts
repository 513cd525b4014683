/** Formats a match and its surrounding text for a list row. The result is a single line that keeps the match visible. */

import { sliceText } from '#core/base/slice-text.ts';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import type { Excerpt } from '#core/values/excerpt.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';

/** The maximum number of characters shown before the match. */
const MAX_LEADING_CHARS = 28;

const toSingleLine = (part: string): string => escapeControlCharacters(part.replace(/\r\n?|\n/g, '↵'));

/** @param isHidden Whether the whole value is a secret. Any other secret must be masked already. */
export function formatSnippetForDisplay({ before, match, after }: Excerpt, isHidden: boolean): Excerpt {
  if (isHidden) return { before: '', match: SECRET_MASK, after: '' };

  const lead = before.trimStart();
  return {
    before: toSingleLine(lead.length > MAX_LEADING_CHARS ? `…${sliceText(lead, -MAX_LEADING_CHARS)}` : lead),
    match: toSingleLine(match),
    after: toSingleLine(after.trimEnd()),
  };
}
