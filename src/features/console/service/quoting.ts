/** The rules by which the console splits lines into arguments. */

import { tokenizeCommands, type TokenizedCommands } from '#core/model/command-tokenizer.ts';
import type { QUOTING_MODES } from '../contract.ts';
import { splitZkCliCommands } from '../core/zkcli-tokenizer.ts';

/**
 * The sets of rules for splitting a line into arguments. `default` and `shell` split in the same way, but `default`
 * also warns if zkCli would interpret the line differently, and rejects a backslash that escapes nothing. In a script,
 * it also rejects a quote inside a word that was probably meant as data.
 */
export type QuotingMode = (typeof QUOTING_MODES)[number];

/** Splits a text into commands and their arguments. */
export function tokenizeCommandsWithQuotingMode(text: string, mode: QuotingMode): TokenizedCommands {
  return mode === 'zkcli' ? splitZkCliCommands(text) : tokenizeCommands(text);
}
