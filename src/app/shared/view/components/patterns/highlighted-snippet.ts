/**
 * Formats a match and its surrounding text for a list row. The result is a single line that keeps the match visible and
 * masks secrets.
 */

import { sliceText } from '#core/base/slice-text.ts';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { maskText } from '#core/values/masks.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';

export interface HighlightedSnippet {
  readonly before: string;
  readonly match: string;
  readonly after: string;
}

/** The maximum number of characters shown before the match. */
const MAX_LEADING_CHARS = 28;

/** The znode from whose value a snippet is. */
interface SnippetSource {
  readonly path: string;
  /** Whether the whole value is a secret. */
  readonly isSecret: boolean;
}

function maskSecrets(
  { path, isSecret }: SnippetSource,
  { before, match, after }: HighlightedSnippet,
  mask: typeof maskText,
): HighlightedSnippet {
  if (isSecret) return { before: '', match: SECRET_MASK, after: '' };
  const lead = mask(before, path);
  const whole = mask(before + match + after, path);
  return whole.startsWith(lead + match)
    ? { before: lead, match, after: whole.slice(lead.length + match.length) }
    : { before: '', match: '', after: whole };
}

/** Shortens a snippet to one line, and masks its secrets unless `revealed` is true. */
export function formatSnippetForDisplay(
  source: SnippetSource,
  text: HighlightedSnippet,
  revealed: boolean,
  mask = maskText,
): HighlightedSnippet {
  const { before, match, after } = revealed ? text : maskSecrets(source, text, mask);
  const toSingleLine = (part: string): string => escapeControlCharacters(part.replace(/\r\n?|\n/g, '↵'));
  const lead = before.trimStart();
  return {
    before: toSingleLine(lead.length > MAX_LEADING_CHARS ? `…${sliceText(lead, -MAX_LEADING_CHARS)}` : lead),
    match: toSingleLine(match),
    after: toSingleLine(after.trimEnd()),
  };
}
