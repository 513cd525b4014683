/** Defines the types with which a feature registers its CLI commands. */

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
  /** The names of the commands that `define` adds. */
  readonly names: readonly string[];
  /** The heading under which `zooscope --help` lists these commands. */
  readonly group: string;
  /**
   * The sort position of these commands in the help, lowest first. A heading appears at the position of its first
   * command.
   */
  readonly order: number;
  /**
   * Adds the commands to the program. A command's action only validates the arguments and calls `onParsed`.
   *
   * @param argv All arguments. Some commands need them, because their positional arguments depend on their options.
   */
  define(
    program: Command,
    onParsed: (command: Parsed) => void,
    argv: readonly string[],
    env: EnvironmentVariables,
  ): void;
  /** Rewrites the arguments before they are parsed. It is called only if the first argument is one of `names`. */
  rewriteArguments?(argv: readonly string[]): readonly string[];
  /**
   * Returns a suggestion for an unknown command name, if this feature offers the same function under another command.
   */
  suggestAlternative?(unknown: string): string | undefined;
}

export interface CliRegistration<Parsed extends ParsedCommand> extends CommandSyntax<Parsed> {
  /** The `kind` of the parsed commands that `run` handles. It must be unique among all registrations. */
  readonly kind: Parsed['kind'];
  /**
   * Runs the command. Every registration is loaded at startup, so this method should load its implementation lazily
   * with `import()`.
   *
   * @returns The exit code.
   */
  run(command: Parsed, context: RunContext): Promise<number>;
}
