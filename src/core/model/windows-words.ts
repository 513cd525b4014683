/**
 * Local file names in commands on Windows, where a backslash separates folders. The console's usual rules would turn
 * `D:\out\_v.txt` into `D:\out_v.txt`, and `\\server\share` into `\server\share`.
 */

import type { CommandToken } from './command-tokenizer.ts';

/** A drive, a UNC path or a relative path, possibly as the value of an option. */
const WINDOWS_PATH = /^(?:[-\w.]+=|@)?(?:[A-Za-z]:\\|\\\\|[\p{L}\p{N}_.-]+\\)/u;

/** The text of a word that names a local file. @param platform as in `process.platform` */
export const toFileName = (word: CommandToken, platform: string): string =>
  platform === 'win32' ? (word.windowsText ?? word.text) : word.text;

/** Whether an argument of another program has the form of a Windows path. */
export const isWindowsPath = (word: CommandToken): boolean => WINDOWS_PATH.test(word.windowsText ?? word.text);

/** Removes a prefix without backslashes, such as `@` or `-o=`, from both readings of a word. */
export function dropPrefix(word: CommandToken, length: number): CommandToken {
  const { text, windowsText } = word;
  return {
    ...word,
    text: text.slice(length),
    ...(windowsText !== undefined && { windowsText: windowsText.slice(length) }),
  };
}
