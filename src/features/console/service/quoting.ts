/** The rules by which the console splits lines into arguments. */

import { tokenizeCommands, type TokenizedCommands } from '../../../core/model/command-tokenizer.ts';
import { splitZkCliCommands } from '../core/zkcli-tokenizer.ts';

/** `default` and `shell` follow the same rules, but only `default` warns where zkCli would write something else. */
export const QUOTING_MODES = ['default', 'shell', 'zkcli'] as const;
export type QuotingMode = (typeof QUOTING_MODES)[number];

/** Splits a text into commands and their arguments. */
export function splitByQuotingMode(text: string, mode: QuotingMode): TokenizedCommands {
  return mode === 'zkcli' ? splitZkCliCommands(text) : tokenizeCommands(text);
}
