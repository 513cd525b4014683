/** Quotes an untrusted text, such as a znode path, in a command that the user pastes into their own shell. */

import { escapeForDisplay } from './display-escape.ts';

export const isPlainShellArgument = (text: string): boolean => /^[\w./-]+$/.test(text);
export const singleQuoteForShell = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** Returns null on Windows for special characters, because no quoting of them is safe in both cmd and PowerShell. */
export function quoteShellArgument(text: string, isWindows: boolean): string | null {
  if (isPlainShellArgument(text)) return text;
  if (!isWindows) return singleQuoteForShell(escapeForDisplay(text));
  return /["$`%!^&|<>“”„]|\\$/.test(text) ? null : `"${escapeForDisplay(text)}"`;
}
