/** A piece of a value with what stands around it, as a list shows it: in one line, the piece in sight, secrets dotted out. */

import { harmless } from '../../../../core/model/visible-text.ts';
import { HIDDEN, isSecret, withoutSecrets } from '../../../../core/values/secrets.ts';

export interface Marked {
  readonly before: string;
  readonly match: string;
  readonly after: string;
}

/** Characters before the piece. */
const LEAD_MAX = 28;

function dottedOut(path: string, { before, match, after }: Marked): Marked {
  if (isSecret(path)) return { before: '', match: HIDDEN, after: '' };
  const lead = withoutSecrets(before);
  const whole = withoutSecrets(before + match + after);
  return whole.startsWith(lead + match)
    ? { before: lead, match, after: whole.slice(lead.length + match.length) }
    : { before: '', match: '', after: whole };
}

/** @param path of the node, whose name may say that all of it is secret */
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
