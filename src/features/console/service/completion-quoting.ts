/** Quotes and escapes a completion so that the console parses it back to exactly the suggested name. */

import { tokenizeCommandsWithQuotingMode, type QuotingMode } from './quoting.ts';

export interface PartlyTypedArgument {
  /** The argument as it was typed, with its quotes. */
  readonly source: string;
  /** The argument after quotes and escapes have been removed. */
  readonly text: string;
  /** The quote character that has not been closed yet, or null. */
  readonly open: string | null;
  readonly quoting: QuotingMode;
}

/**
 * Completes a partly typed argument, adding quotes or escapes so that the result parses as `candidate`. Returns null if
 * that is impossible without changing the text that was already typed.
 */
export function completeArgumentWithQuoting(argument: PartlyTypedArgument, candidate: string): string | null {
  const spellings = quoteSuffix(argument, candidate.slice(argument.text.length)).map((rest) => argument.source + rest);
  return spellings.find((spelling) => parsesAs(spelling, candidate, argument.quoting)) ?? null;
}

function quoteSuffix({ text, open, quoting }: PartlyTypedArgument, rest: string): string[] {
  if (quoting === 'zkcli') return text === '' ? [rest, `"${rest}"`, `'${rest}'`] : [rest];
  if (open === '"') return [`${rest.replace(/["\\]/g, '\\$&')}"`];
  // An open single quote belongs to either '…' or $'…'. The two forms escape characters differently, so return one
  // candidate for each form.
  if (open === "'") return [`${rest.replaceAll("'", "'\\''")}'`, `${rest.replace(/['\\]/g, '\\$&')}'`];
  const escaped = rest.replace(/[ '";]|\\(?!u[\da-f]{4})/g, '\\$&');
  return [text === '' ? escaped.replace(/^[-@|<>&#{[]/, '\\$&') : escaped];
}

function parsesAs(spelling: string, candidate: string, quoting: QuotingMode): boolean {
  const { commands, open } = tokenizeCommandsWithQuotingMode(`get ${spelling}`, quoting);
  const words = commands.flat();
  return open === null && words.length === 2 && words[1]?.text === candidate;
}
