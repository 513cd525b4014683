/** Parses the arguments of `zooscope` into a command to run, or into text to print and an exit code. */

import type { EnvironmentVariables } from '../../app/shared/cli/run-context.ts';
import { formatUnknownCommandError } from './usage-help.ts';
import { maskSecretsInUsageError } from '../../app/shared/cli/mask-arguments.ts';
import type { NamedCommandSyntax } from '../../app/shared/cli/registration.ts';
import { isEnsembleArgument } from './open-argument.ts';
import type { LoadedCommand } from './features.ts';
import {
  createProgram,
  createUsageErrorResult,
  moveJsonAfterCommand,
  parseCommandLineArguments,
  type EarlyExitParseResult,
} from './program.ts';
import { hasConnectionOption } from '../../app/connections/cli/access/access-options.ts';
import { scanArguments } from '../../app/shared/cli/scan-arguments.ts';

export type CliCommand = Parameters<Parameters<LoadedCommand['define']>[1]>[0] | EarlyExitParseResult;

const WATCH_WITHOUT_PATH =
  'zooscope: watch needs a znode path, as in "zooscope watch HOST:PORT /app". To monitor the servers, use "zooscope monitor".\n';

/**
 * Parses the command line.
 *
 * @param syntaxes What `loadCommands` returns for the first argument.
 * @param args The arguments, without the program name.
 * @param env The environment, which may contain credentials.
 */
export function parseCliArguments(
  syntaxes: readonly NamedCommandSyntax<CliCommand>[],
  args: readonly string[],
  version: string,
  env: EnvironmentVariables = {},
): CliCommand {
  const argv = moveJsonAfterCommand(args, 0);
  if (argv[0] === 'help') return parseCliArguments(syntaxes, [...argv.slice(1), '--help'], version, env);
  // The server parses its own arguments, because commander does not support Java's -Dname=value syntax.
  if (argv[0] === 'server') return { kind: 'server', argv: argv.slice(1) };
  const [commandName = 'open'] = argv;
  if (commandName === 'watch') {
    const tail = ['tail', ...argv.slice(1)];
    if (isCompleteWatchCommand(syntaxes, tail)) return parseCliArguments(syntaxes, tail, version, env);
    return createUsageErrorResult(WATCH_WITHOUT_PATH, argv.includes('--json'), argv);
  }
  if (isEnsembleArgument(commandName)) return parseCliArguments(syntaxes, ['open', ...argv], version, env);
  if (!commandName.startsWith('-') && !syntaxes.some(({ names }) => names.includes(commandName))) {
    const err = maskSecretsInUsageError(formatUnknownCommandError(commandName, syntaxes), argv);
    return createUsageErrorResult(err, argv.includes('--json'), argv);
  }
  return parseCommandLineArguments(syntaxes, argv, version, env) ?? { kind: 'open' };
}

/**
 * Whether the arguments of `tail` are enough for its alias `watch`. The alias has no default path, because a user who
 * watches an ensemble may mean its health, and would instead put a recursive watch on its whole tree.
 */
function isCompleteWatchCommand(syntaxes: readonly NamedCommandSyntax<CliCommand>[], tail: readonly string[]): boolean {
  const { positionals, flags } = scanArguments(createProgram(syntaxes, tail, ''), tail);
  if (flags.includes('--help') || flags.includes('-h')) return true;
  return positionals.slice(hasConnectionOption(tail) ? 0 : 1).some((argument) => argument.startsWith('/'));
}
