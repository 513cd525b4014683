/** Rebuilds a command from the arguments that a change has recorded. */

import type { CommandSyntax, ParsedCommand } from '#app/shared/cli/registration.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { UsageError } from '#core/model/errors.ts';
import { parseCommandLineArguments } from '../program.ts';
import { replaceLogin } from './login-options.ts';
import type { ParsedUndoCommand } from './parsed-command.ts';

export const toFlags = (flags: Readonly<Record<string, boolean | undefined>>): string[] =>
  Object.keys(flags).filter((flag) => flags[flag]);

export const toCounterFlags = ({ keepCounters }: ParsedUndoCommand): Record<string, boolean> => ({
  '--keep-counters': keepCounters === true,
  '--no-keep-counters': keepCounters === false,
});

/** Parses a recorded command line, together with the options of the undo. */
export function parseRecorded<Parsed extends ParsedCommand>(
  syntax: CommandSyntax<Parsed>,
  recorded: readonly string[],
  { dryRun, yes, json, timeout, login = [] }: ParsedUndoCommand,
  env: EnvironmentVariables,
): Parsed {
  const argv = [
    ...replaceLogin(recorded, login),
    ...toFlags({ '--dry-run': dryRun, '--yes': yes, '--json': json }),
    ...(timeout === undefined ? [] : ['--timeout', `${timeout}ms`]),
  ];
  // The file has been read already, and may be a pipe.
  const rest = { ...env, ZOOSCOPE_AUTH: undefined, ZOOSCOPE_AUTH_FILE: undefined };
  const parsed = parseCommandLineArguments([{ ...syntax, names: argv.slice(0, 1) }], argv, '', rest);
  if (parsed !== undefined && !('err' in parsed)) return parsed;
  throw new UsageError(
    'BadOptions',
    `cannot use the recorded options: ${parsed?.err.replace('zooscope: ', '').trim()}`,
  );
}
