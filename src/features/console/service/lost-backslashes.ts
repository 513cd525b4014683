/**
 * Rejects a backslash that the default quoting would drop although it escapes nothing. A shell user may expect that,
 * but a regular expression or a line from zkCli needs the backslash, so only the user can decide.
 */

import type { CommandToken } from '#core/model/command-tokenizer.ts';
import { createUsageError } from './console-error.ts';
import type { ConsoleShellState } from './shell-state.ts';

/** Matches the start of `@FILE`, `file://FILE`, `json://FILE`, `-o=FILE` and `-file=FILE`. */
const FILE_PREFIX = /^(?:@|file:\/\/|json:\/\/|-o=|-file=)/;
const FILE_FLAGS = ['-o', '-file'];

/** @throws ConsoleError if an argument of the command would lose such a backslash. */
export function throwIfBackslashIsLost({ quoting, host }: ConsoleShellState, tokens: readonly CommandToken[]): void {
  if (quoting !== 'default') return;

  for (const [index, { text, needlessEscape }] of tokens.entries()) {
    if (needlessEscape === undefined) continue;
    const isFileName = FILE_PREFIX.test(text) || FILE_FLAGS.includes(tokens[index - 1]?.text ?? '');
    // A file name on Windows keeps its backslashes.
    if (isFileName && host.machine.platform === 'win32') continue;
    throw createUsageError('lostBackslash', { escape: needlessEscape });
  }
}
