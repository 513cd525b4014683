/**
 * Handles local file names in console commands on Windows, where a backslash separates folders. The console's usual
 * escape rules would turn `D:\out\_v.txt` into `D:\out_v.txt`, and `\\server\share` into `\server\share`.
 */

import type { CommandToken } from './command-tokenizer.ts';

/** Matches the start of a Windows path: a drive, a UNC path or a relative path. It may follow `option=` or `@`. */
const WINDOWS_PATH = /^(?:[-\w.]+=|@)?(?:[A-Za-z]:\\|\\\\|[\p{L}\p{N}_.-]+\\)/u;

/**
 * Returns the local file name that a token denotes.
 *
 * @param platform The operating system, as in `process.platform`.
 */
export const getLocalFileNameFromToken = (token: CommandToken, platform: string): string =>
  platform === 'win32' ? (token.windowsText ?? token.text) : token.text;

/**
 * Returns whether a token looks like a Windows path. The console uses this check for arguments that it passes to
 * external programs.
 */
export const isWindowsPathToken = (token: CommandToken): boolean => WINDOWS_PATH.test(token.windowsText ?? token.text);

/**
 * Removes a prefix, such as `@` or `-o=`, from both `text` and `windowsText` of a token. The prefix must not contain
 * backslashes.
 */
export function dropTokenPrefix(token: CommandToken, length: number): CommandToken {
  const { text, windowsText } = token;
  return {
    ...token,
    text: text.slice(length),
    ...(windowsText !== undefined && { windowsText: windowsText.slice(length) }),
  };
}
