/** Makes the whitespace at the end of a one-line summary visible. */

import { escapeForDisplay } from '#core/model/display-escape.ts';

const MAX_TRAILING_SYMBOLS = 6;
const WHITESPACE_SYMBOLS: Readonly<Record<string, string>> = { ' ': '·', '\t': '→', '\r': '\\r', '\n': '↵' };

/** Returns the whitespace at the end of a text, if it has any. */
export const findTrailingWhitespace = (text: string): string | undefined =>
  text.slice(text.trimEnd().length) || undefined;

export function formatWhitespaceSymbols(whitespace: string): string {
  const symbols = whitespace
    .slice(0, MAX_TRAILING_SYMBOLS)
    .replace(/\s/g, (space) => WHITESPACE_SYMBOLS[space] ?? escapeForDisplay(space));
  return whitespace.length > MAX_TRAILING_SYMBOLS ? `${symbols}…` : symbols;
}

export const removeLineBreak = (line: string): string => line.replace(/\r?\n$/, '');

/**
 * Prepares a line for a summary, without its indentation. Its line break stays only where it is unexpected: in a value
 * of one line, or as the only difference from the line that it is compared with.
 */
export function toSummaryLine(line: string, compared: string, isWholeValue: boolean): string {
  const isDifference = line !== compared && removeLineBreak(line) === removeLineBreak(compared);
  return (isWholeValue || isDifference ? line : removeLineBreak(line)).replace(/^\s+(?=\S)/, '');
}
