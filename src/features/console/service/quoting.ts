/** The rules by which the console splits lines into arguments. */

import { tokenizeCommands, type TokenizedCommands } from '#core/model/command-tokenizer.ts';
import { splitZkCliCommands } from '../core/zkcli-tokenizer.ts';

/**
 * The sets of rules for splitting a line into arguments. `default` and `shell` split in the same way, but `default`
 * also warns if zkCli would interpret the line differently, and rejects a backslash that escapes nothing.
 */
export const QUOTING_MODES = ['default', 'shell', 'zkcli'] as const;
export type QuotingMode = (typeof QUOTING_MODES)[number];

/** Splits a text into commands and their arguments. */
export function tokenizeCommandsWithQuotingMode(text: string, mode: QuotingMode): TokenizedCommands {
  return mode === 'zkcli' ? splitZkCliCommands(text) : tokenizeCommands(text);
}
