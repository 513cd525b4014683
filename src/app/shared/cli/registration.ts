/** Defines the types with which a feature registers its CLI commands. */

import type { Command } from 'commander';
import type { CliRunContext, EnvironmentVariables } from './run-context.ts';

/** The headings in `zooscope --help` that several features share. A feature may also use a heading of its own. */
export const HELP_GROUPS = {
  app: 'App and console:',
  contents: 'Inspection:',
  localServers: 'Local servers:',
} as const;

/** The result of parsing a command line: plain data, with nothing opened yet. */
export interface ParsedCommand {
  readonly kind: string;
  /** The parser sets this if `--json` is given, so that errors are reported as JSON too. */
  readonly json?: boolean | undefined;
}

/** A word that shell completion offers. */
export interface Suggestion {
  readonly value: string;
  readonly description?: string;
}

/** The argument or option whose value the user is completing. */
export interface CompletionPlace {
  /** The command with its parent, such as `connections export`. */
  readonly command: string;
  /** The name of the argument, or the long flag of the option. */
  readonly name: string;
  /** Whether the cursor is past the first value of an argument that takes several. */
  readonly isRepeated: boolean;
  /** The app's data directory. */
  readonly dataDirectory: string;
}

/** The syntax and help of one or more commands. */
export interface CommandSyntax<Parsed extends ParsedCommand> {
  /** The heading under which `zooscope --help` lists these commands. */
  readonly group: string;
  /**
   * The position of these commands in `zooscope --help`. Lower numbers come first. The headings are sorted by the
   * lowest `order` among their commands.
   */
  readonly order: number;
  /**
   * Adds the commands to the Commander program. A command's action must only validate the arguments and call
   * `onParsed`. If it throws an InvalidArgumentError, that is reported as a usage error.
   *
   * @param argv All command-line arguments. Some commands inspect them, because an option can change which positional
   *   arguments the command takes.
   */
  define(
    program: Command,
    onParsed: (command: Parsed) => void,
    argv: readonly string[],
    env: EnvironmentVariables,
  ): void;
  /** Rewrites the arguments before they are parsed. It is called only if the first argument names one of these commands. */
  rewriteArguments?(argv: readonly string[]): readonly string[];
  /**
   * Called when the user types an unknown command. Returns a suggestion if one of this feature's commands does what the
   * user probably meant.
   */
  suggestAlternative?(unknown: string): string | undefined;
  /** Returns values to complete for one of these commands, other than an option's fixed choices. */
  suggestValues?(place: CompletionPlace): Promise<readonly Suggestion[]>;
}

export interface NamedCommandSyntax<Parsed extends ParsedCommand> extends CommandSyntax<Parsed> {
  /** The names of the commands that `define` adds. */
  readonly names: readonly string[];
}

export interface CliCommandRegistration<Parsed extends ParsedCommand> extends CommandSyntax<Parsed> {
  /** The `kind` of the parsed commands that `run` handles. It must be unique among all registrations. */
  readonly kind: Parsed['kind'];
  /**
   * Runs the command. The help and shell completion load the registration too, so this method should load its
   * implementation lazily with `import()`.
   *
   * @returns The exit code.
   */
  run(command: Parsed, context: CliRunContext): Promise<number>;
}
