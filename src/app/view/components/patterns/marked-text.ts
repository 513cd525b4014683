/**
 * Formats a match and its surrounding text for a list row. The result is a single line that keeps the match visible and
 * masks secrets.
 */

import { harmless } from '../../../../core/model/visible-text.ts';
import { HIDDEN, isSecret, withoutSecrets } from '../../../../core/values/secrets.ts';

export interface Marked {
  readonly before: string;
  readonly match: string;
  readonly after: string;
}

/** The maximum number of characters shown before the match. */
const LEAD_MAX = 28;

function dottedOut(path: string, { before, match, after }: Marked): Marked {
  if (isSecret(path)) return { before: '', match: HIDDEN, after: '' };
  const lead = withoutSecrets(before);
  const whole = withoutSecrets(before + match + after);
  return whole.startsWith(lead + match)
    ? { before: lead, match, after: whole.slice(lead.length + match.length) }
    : { before: '', match: '', after: whole };
}

/** @param path The znode's path. If its name indicates a secret, the whole value is masked. */
export function toShow(path: string, text: Marked, revealed: boolean): Marked {
  const { before, match, after } = revealed ? text : dottedOut(path, text);
  const inLine = (part: string): string => harmless(part.replace(/\r\n?|\n/g, '↵'));
  const lead = before.trimStart();
  return {
    before: inLine(lead.length > LEAD_MAX ? `…${lead.slice(-LEAD_MAX)}` : lead),
    match: inLine(match),
    after: inLine(after.trimEnd()),
  };
}
