/** Cuts the line around a search hit or an edit out of a value. */

import { sliceText } from '../base/slice-text.ts';
import { sliceMasked, type MaskableText } from './maskable-text.ts';
import type { SecretSpan } from './secret-spans.ts';

export interface Excerpt {
  readonly before: string;
  readonly match: string;
  readonly after: string;
}

/** The maximum length of the text before the match, and of the text after it. */
export const MAX_CONTEXT_LENGTH = 160;

const markCut = (next = '\n'): string => (next === '\n' || next === '\r' ? '' : '…');

/** Masks the secrets of `source`. A match that touches one is widened to its whole mask. */
export function cutExcerpt(source: MaskableText, range: SecretSpan): Excerpt {
  const { text } = source;
  const touched = source.secrets.filter(({ start, end }) => start < range.end && end > range.start);
  const start = Math.min(range.start, touched[0]?.start ?? Infinity);
  const end = Math.max(range.end, touched.at(-1)?.end ?? 0);

  const from =
    start - sliceText(text, Math.max(0, start - MAX_CONTEXT_LENGTH), start).replace(/^[^]*[\r\n]/, '').length;
  const to = end + sliceText(text, end, end + MAX_CONTEXT_LENGTH).replace(/[\r\n][^]*/, '').length;
  return {
    before: markCut(text[from - 1]) + sliceMasked(source, from, start),
    match: start === end ? '' : sliceMasked(source, start, end),
    after: sliceMasked(source, end, to) + markCut(text[to]),
  };
}
