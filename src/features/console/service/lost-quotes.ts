/**
 * Rejects the quotes of a script that the default quoting would remove although they are probably data, as in
 * `user="app"` and `it's`. zkCli keeps them and a shell drops them, so only the user can decide.
 */

import type { CommandToken } from '#core/model/command-tokenizer.ts';
import { createUsageError } from './console-error.ts';
import { countLineBreaks, type ZkCliParsingDifference } from './zkcli-differences.ts';

interface ScriptText {
  readonly text: string;
  /** The number of the line on which the text starts. */
  readonly firstLine: number;
}

/** @throws ConsoleError if the command would store other data than in zkCli, or would swallow the following lines. */
export function throwIfQuoteIsLost(
  { text, firstLine }: ScriptText,
  tokens: readonly CommandToken[],
  difference: ZkCliParsingDifference | undefined,
): void {
  const getLine = (offset = 0): string => String(firstLine + countLineBreaks(text.slice(0, offset)));
  const spansLines = (token: CommandToken): boolean =>
    token.text.includes('\n') && text.slice(token.start, token.end).includes('\n');

  if (tokens.some((token) => token.isPartlyQuoted && spansLines(token)))
    throw createUsageError('quoteJoinsLines', { line: getLine(tokens[0]?.start), last: getLine(tokens.at(-1)?.end) });
  if (difference?.losesQuotes === true) throw createUsageError('lostQuotes', { line: getLine(difference.start) });
}
