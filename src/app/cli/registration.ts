/** What a feature's cli/register.ts exports. src/hosts/cli/features.ts lists these registrations. */

import type { Command } from 'commander';
import type { EnvironmentVariables } from './access/passwords.ts';
import type { RunContext } from './run-context.ts';

/** The headings in `zooscope --help` that several features share. A feature may also use a heading of its own. */
export const HELP_GROUPS = {
  app: 'The app and the console:',
  contents: 'What is there, and whose it is:',
  localServers: 'Servers on this machine:',
} as const;

/** The result of parsing a command line: plain data, with nothing opened yet. */
export interface ParsedCommand {
  readonly kind: string;
}

/** The syntax and help of one or more commands. */
export interface CommandSyntax<Parsed extends ParsedCommand> {
  /** The commands that `define` adds. */
  readonly names: readonly string[];
  /** Their heading in `zooscope --help`. */
  readonly group: string;
  /** Their position in the help, lowest first. A heading appears at the position of its first command. */
  readonly order: number;
  /**
   * Adds the commands to the program. Their actions only validate the arguments and call `choose`.
   *
   * @param argv all arguments, for a command whose positional arguments depend on its options
   */
  define(program: Command, choose: (command: Parsed) => void, argv: readonly string[], env: EnvironmentVariables): void;
  /** Rewrites the arguments before they are parsed, if they begin with one of `names`. */
  rewriteArguments?(argv: readonly string[]): readonly string[];
  /** Returns what to type instead of an unknown command, if this feature offers it in another form. */
  suggestAlternative?(unknown: string): string | undefined;
}

export interface CliRegistration<Parsed extends ParsedCommand> extends CommandSyntax<Parsed> {
  /** The `kind` of what `define` chooses. It must be unique, because it selects the `run` method. */
  readonly kind: Parsed['kind'];
  /**
   * Runs the command. It loads the implementation with `import()`, because every registration is loaded at each start.
   *
   * @returns the exit code
   */
  run(command: Parsed, context: RunContext): Promise<number>;
}
