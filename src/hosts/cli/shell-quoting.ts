/** Quotes arguments of the commands that are printed for the user to paste into their own shell. */

import { quoteWord } from '../../model/command-words.ts';

/** Double quotes work in every shell, but POSIX shells still expand `$`, backticks and `!` inside them. */
export function quoteFileName(name: string, platform: string = process.platform): string {
  return platform === 'win32' || !/[$`!"\\\p{C}]/u.test(name) ? `"${name}"` : quoteWord(name);
}
