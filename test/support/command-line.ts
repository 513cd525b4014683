/** Loads all CLI commands, so that a test can parse any command line. */

import type { NamedCommandSyntax } from '#app/shared/cli/registration.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { parseCliArguments as parseWithSyntaxes, type CliCommand } from '#hosts/cli/command-line.ts';
import { loadCommands } from '#hosts/cli/features.ts';

export const CLI_SYNTAXES: readonly NamedCommandSyntax<CliCommand>[] = await loadCommands();

export const parseCliArguments = (args: readonly string[], version: string, env?: EnvironmentVariables): CliCommand =>
  parseWithSyntaxes(CLI_SYNTAXES, args, version, env);
