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

function formatShellCommand(
  { a, b, exclude = [] }: CompareJobSpec,
  [verb, ...flags]: readonly string[],
  { expected, getName, isWindows }: CommandContext,
): string | null {
  if (a.kind !== 'live' || b.kind !== 'live') return null;

  const from = getName(a.connectionId);
  const to = getName(b.connectionId);
  if (from === undefined || to === undefined) return null;

  const quote = (text: string, placeholder: string): string => quoteShellArgument(text, isWindows) ?? placeholder;
  return [
    `zooscope ${verb} ${quote(a.path, 'PATH')} ${quote(b.path, 'PATH')}`,
    `--connection-from ${quote(from, 'NAME')} --connection-to ${quote(to, 'NAME')}`,
    ...flags,
    ...exclude.map((pattern) => `--exclude ${quote(pattern, 'PATTERN')}`),
    ...expected.map((field) => `--ignore-field ${quote(formatIgnoredField(field), 'KEY')}`),
  ].join(' ');
}

/** Returns null if no command does the same. */
export function formatCompareCommand(spec: CompareJobSpec, context: CommandContext): string | null {
  const { a, b, acl, ephemerals, counters } = spec;
  const flags = [
    ...(acl ? [] : ['--no-acl']),
    ...(ephemerals ? ['--ephemerals'] : []),
    ...(counters ? ['--counters'] : []),
  ];
  if (a.kind === 'live' && b.kind === 'live' && a.connectionId !== b.connectionId)
    return formatShellCommand(spec, ['diff', ...flags], context);

  const command = jobToConsoleCommand(spec);
  const options = context.expected.map((field) => ` --ignore-field ${quoteCommandArgument(formatIgnoredField(field))}`);
  return command?.replace(/^diff/, () => `diff${options.join('')}`) ?? null;
}

/** Returns the command that overwrites one side with the other, except for the marked settings. */
export function formatCopyCommand(spec: CompareJobSpec, target: 'a' | 'b', context: CommandContext): string | null {
  const directed = target === 'b' ? spec : { ...spec, a: spec.b, b: spec.a };
  return formatShellCommand(directed, ['copy', '--policy overwrite', ...(spec.acl ? [] : ['--inherit-acl'])], context);
}
