/** Compensates for the changes that editors make to a text when they load it. */

import { withLineEnding } from './value/text-form.ts';

const MARK = '\ufeff';

/**
 * Monaco removes one leading byte order mark from a text that it loads. An extra mark absorbs that, so that a value's
 * second mark stays in the editor as a visible character.
 */
export const protectLeadingMark = (text: string): string => (text.startsWith(MARK) ? MARK + text : text);

/** A textarea, which replaces Monaco if that fails to load, reports every line ending as a line feed. */
export const restoreLineEndings = (typed: string, previous: string): string =>
  previous.includes('\r\n') ? withLineEnding(typed, 'crlf') : typed;
