/** Loads all CLI commands, so that a test can parse any command line. */

import type { NamedCommandSyntax } from '#app/shared/cli/registration.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { parseCliArguments as parseWithSyntaxes, type CliCommand } from '#hosts/cli/command-line.ts';
import { loadCommands } from '#hosts/cli/features.ts';

export const CLI_SYNTAXES: readonly NamedCommandSyntax<CliCommand>[] = await loadCommands();

/** Like the program, this defines only the command that the arguments name, because defining all of them is slow. */
export function parseCliArguments(args: readonly string[], version: string, env?: EnvironmentVariables): CliCommand {
  const named = CLI_SYNTAXES.filter(({ names }) => names.includes(args[0] ?? 'open'));
  return parseWithSyntaxes(named.length > 0 ? named : CLI_SYNTAXES, args, version, env);
}
