/** Parses the arguments of `zooscope` into a command to run, or into text to print and an exit code. */

import type { EnvironmentVariables } from '../../app/shared/cli/run-context.ts';
import { DEPRECATED_COMMANDS } from '../../app/shared/cli/deprecated-aliases.ts';
import { formatUnknownCommandError } from './usage-help.ts';
import { maskSecretsInUsageError } from '../../app/shared/cli/mask-arguments.ts';
import type { CliCommandRegistration, CommandSyntax } from '../../app/shared/cli/registration.ts';
import { CLI_FEATURES } from './features.ts';
import {
  openCommandRegistration,
  serveCommandRegistration,
  serverCommandSyntax,
  versionCommandRegistration,
  type ParsedOpenCommand,
  type ParsedServeCommand,
  type ParsedServerCommand,
  type ParsedVersionCommand,
} from './host-commands.ts';
import {
  createProgram,
  createUsageErrorResult,
  moveJsonAfterCommand,
  parseCommandLineArguments,
  type EarlyExitParseResult,
} from './program.ts';
import { hasConnectionOption } from '../../app/connections/cli/access/access-options.ts';
import { scanArguments } from '../../app/shared/cli/scan-arguments.ts';
import { createCompletionRegistration, type ParsedCompletionCommand } from './completion/register.ts';

type FeatureCommand = Parameters<(typeof CLI_FEATURES)[number]['run']>[0];
type RegisteredCommand =
  ParsedOpenCommand | ParsedServeCommand | ParsedCompletionCommand | ParsedVersionCommand | FeatureCommand;
export type CliCommand = RegisteredCommand | ParsedServerCommand | EarlyExitParseResult;

export const CLI_REGISTRATIONS: readonly CliCommandRegistration<RegisteredCommand>[] = [
  openCommandRegistration,
  serveCommandRegistration,
  createCompletionRegistration(() => CLI_SYNTAXES),
  versionCommandRegistration,
  ...CLI_FEATURES,
];
export const CLI_SYNTAXES: readonly CommandSyntax<CliCommand>[] = [...CLI_REGISTRATIONS, serverCommandSyntax];

/**
 * Parses the command line.
 *
 * @param args The arguments, without the program name.
 * @param env The environment, which may contain credentials.
 */
export function parseCliArguments(
  args: readonly string[],
  version: string,
  env: EnvironmentVariables = {},
): CliCommand {
  const argv = moveJsonAfterCommand(args, 0);
  if (argv[0] === 'help') return parseCliArguments([...argv.slice(1), '--help'], version, env);
  // The server parses its own arguments, because commander does not support Java's -Dname=value syntax.
  if (argv[0] === 'server') return { kind: 'server', argv: argv.slice(1) };
  const [commandName = 'open'] = argv;
  const replacement = commandName === 'watch' && hasPathToWatch(argv) ? 'tail' : DEPRECATED_COMMANDS.get(commandName);
  if (replacement !== undefined) return parseCliArguments([replacement, ...argv.slice(1)], version, env);
  if (!commandName.startsWith('-') && !CLI_SYNTAXES.some(({ names }) => names.includes(commandName))) {
    const err = maskSecretsInUsageError(formatUnknownCommandError(commandName, CLI_SYNTAXES), argv);
    return createUsageErrorResult(err, argv.includes('--json'), argv);
  }
  return parseCommandLineArguments(CLI_SYNTAXES, argv, version, env) ?? { kind: 'open' };
}

/** Whether `zooscope watch` is given a znode to follow. Without one, it is the former name of `monitor`. */
function hasPathToWatch([, ...args]: readonly string[]): boolean {
  const { positionals } = scanArguments(createProgram(CLI_SYNTAXES, args, ''), ['monitor', ...args]);
  return positionals.slice(hasConnectionOption(args) ? 0 : 1).some((argument) => argument.startsWith('/'));
}
