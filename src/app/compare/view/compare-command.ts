/** Formats a comparison as a command: for the console, or for the shell if it has two connections. */

import { quoteCommandArgument } from '#core/model/command-tokenizer.ts';
import { formatIgnoredField, type IgnoredField } from '#core/model/ignored-fields.ts';
import { quoteShellArgument } from '#core/model/shell-argument.ts';
import { jobToConsoleCommand } from '../../shared/view/components/base/job-command.ts';
import type { CompareJobSpec } from './compare-sides.ts';

export interface CommandContext {
  readonly expected: readonly IgnoredField[];
  /** Returns the name of an open connection. */
  readonly getName: (connectionId: string) => string | undefined;
  readonly isWindows: boolean;
}

function formatShellCommand(spec: CompareJobSpec, { expected, getName, isWindows }: CommandContext): string | null {
  const { a, b, acl, ephemerals, counters, exclude = [] } = spec;
  if (a.kind !== 'live' || b.kind !== 'live') return null;

  const from = getName(a.connectionId);
  const to = getName(b.connectionId);
  if (from === undefined || to === undefined) return null;

  const quote = (text: string, placeholder: string): string => quoteShellArgument(text, isWindows) ?? placeholder;
  return [
    `zooscope diff ${quote(a.path, 'PATH')} ${quote(b.path, 'PATH')}`,
    `--connection-from ${quote(from, 'NAME')} --connection-to ${quote(to, 'NAME')}`,
    ...(acl ? [] : ['--no-acl']),
    ...(ephemerals ? ['--ephemerals'] : []),
    ...(counters ? ['--counters'] : []),
    ...exclude.map((pattern) => `--exclude ${quote(pattern, 'PATTERN')}`),
    ...expected.map((field) => `--ignore-field ${quote(formatIgnoredField(field), 'KEY')}`),
  ].join(' ');
}

/** Returns null if no command does the same. */
export function formatCompareCommand(spec: CompareJobSpec, context: CommandContext): string | null {
  const { a, b } = spec;
  if (a.kind === 'live' && b.kind === 'live' && a.connectionId !== b.connectionId)
    return formatShellCommand(spec, context);

  const command = jobToConsoleCommand(spec);
  const options = context.expected.map((field) => ` --ignore-field ${quoteCommandArgument(formatIgnoredField(field))}`);
  return command?.replace(/^diff/, () => `diff${options.join('')}`) ?? null;
}
