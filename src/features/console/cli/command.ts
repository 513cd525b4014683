/** Defines the command-line syntax of `zooscope sh` and the result of parsing it. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { hasConnectionOption } from '#app/connections/cli/access/access-options.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { SAVED_CONNECTION_PLACEHOLDER } from '#app/shared/cli/arguments.ts';
import { addHelpExamples, type HelpExample } from '#app/shared/cli/help-examples.ts';
import {
  parseEnsembleConnectionArguments,
  createAllowReadOnlyOption,
  createEnsembleConnectionOptions,
  type EnsembleConnectionArguments,
} from '#app/connections/cli/one-ensemble-options.ts';
import { createIdentityOption } from '#app/shared/cli/server-files/data-dir-arguments.ts';
import { createYesOption } from '#app/shared/cli/yes-option.ts';

export type ParsedShellSubcommand = ParsedConsoleCommand<'sh'>;

export interface ParsedConsoleCommand<Kind = 'sh' | 'basic'> {
  readonly kind: Kind;
  readonly at: EnsembleConnectionArguments;
  /** The values of the `-c` options. */
  readonly texts: readonly string[];
  /** A single console command given as separate arguments, as zkCli accepts it. */
  readonly words: readonly string[];
  readonly file: string | null;
  readonly readOnly: boolean;
  readonly yes: boolean;
  readonly dryRun: boolean;
  readonly keepGoing: boolean;
  readonly zkcli: boolean;
  /** Whether the data is `-`, which the user may have meant as standard input. */
  readonly hasBareDash?: boolean;
}

/** The same default connect string as zkCli. */
const DEFAULT_CONNECT = 'localhost:2181';
/**
 * Maps option names of zkCli and zk_shell to the equivalent options. An empty list means that the option is not needed
 * and is dropped.
 */
const OPTION_ALIASES: ReadonlyMap<string, readonly string[]> = new Map([
  ['-server', []],
  ['--run-from-stdin', []],
  ['--sync-connect', []],
  ['--run-once', ['-c']],
  ['--readonly', ['--read-only']],
  ['--connect-timeout', ['--timeout']],
  ['--tunnel', ['--ssh']],
]);
/** Common zkCli commands that are available only in `zooscope sh`. */
const CONSOLE_COMMANDS = ['rm', 'rmr', 'deleteall', 'getAcl', 'setAcl', 'srvr', 'mntr', 'ruok'];

const EXAMPLES: readonly HelpExample[] = [
  ['Start an interactive console', 'zooscope sh zk-1:2181'],
  ['Run one command', 'zooscope sh zk-1:2181 get /app/config'],
  ["Save a znode's data to a file", 'zooscope sh zk-1:2181 get -o config.bin /app/config'],
  ["Set a znode's data from a file", 'zooscope sh zk-1:2181 -c "set /app/config @config.bin"'],
  ['Run a script that was written for zkCli', 'zooscope sh zk-1:2181 --zkcli -f script.zk'],
];

export const CONSOLE_HELP_FOOTER = `
Exit codes: 0 success, 1 command failed or incomplete, 2 usage error, 3 connection failed, 130 interrupted.
Documentation: docs/console.md
`;

const createOptions = (): Option[] => [
  new Option('-c, --command <text>', 'run these commands and exit (repeatable)').argParser(
    (text: string, previous: readonly string[] = []) => [...previous, text],
  ),
  new Option('-f, --file <script>', 'run the commands in a script file'),
  new Option('--read-only', 'reject all write commands'),
  createYesOption('skip confirmation prompts (required for recursive writes in scripts)'),
  new Option('--dry-run', 'preview write commands without changing anything'),
  new Option('-k, --keep-going', 'continue with the next line when a command fails'),
  new Option('--zkcli', 'split each line into arguments exactly as zkCli does'),
  ...createEnsembleConnectionOptions(),
  createAllowReadOnlyOption(),
  createIdentityOption(),
];

/** Returns a hint to use `zooscope sh` if the argument is a zkCli command, as in `zooscope getAcl`. */
export const suggestShellForZkCliCommand = (argument: string): string | undefined =>
  CONSOLE_COMMANDS.includes(argument) ? `To run this zkCli command, use: zooscope sh <connect> ${argument}` : undefined;

/**
 * Translates option aliases, and inserts `--` before a console command that is given as arguments. The flags of that
 * command, such as `-c` in `sh HOSTS create -c /a`, are then not parsed as options of `sh`.
 */
export function normalizeShellSubcommandArguments(argv: readonly string[]): string[] {
  const optionsWithValue = new Set(
    createOptions().flatMap(({ required, short, long }) => (required ? [short, long] : [])),
  );
  const words: string[] = [];
  let remainingPositionals = hasConnectionOption(argv) ? 1 : 2;
  for (const [index, argument] of argv.entries()) {
    if (optionsWithValue.has(words.at(-1) ?? '')) words.push(argument);
    else if (argument === '--') return [...words, ...argv.slice(index)];
    else if (!argument.startsWith('-') && remainingPositionals-- === 0) return [...words, '--', ...argv.slice(index)];
    else words.push(...(OPTION_ALIASES.get(argument) ?? [argument]));
  }
  return words;
}

/**
 * Registers the `sh` command with the commander program.
 *
 * @param argv The command-line arguments. If they name a saved connection, no connect string is expected.
 */
export function addShellSubcommand(
  program: Command,
  onParsed: (command: ParsedShellSubcommand) => void,
  argv: readonly string[],
  env: EnvironmentVariables,
): void {
  const sh = program
    .command('sh')
    .argument('[connect]', `connection string or data directory (default: ${DEFAULT_CONNECT})`)
    .argument('[command...]', 'a console command to run (default: read commands from standard input)')
    .description('run zkCli and zk_shell commands, interactively or from a script')
    .addHelpText('after', CONSOLE_HELP_FOOTER);
  addHelpExamples(sh, EXAMPLES);
  for (const option of createOptions()) sh.addOption(option);
  sh.action(() => {
    const [connect = DEFAULT_CONNECT, ...words] = hasConnectionOption(argv)
      ? [SAVED_CONNECTION_PLACEHOLDER, ...sh.args]
      : sh.args;
    const {
      command: texts = [],
      file = null,
      readOnly = false,
      yes = false,
      dryRun = false,
      keepGoing = false,
    } = sh.opts<Partial<ParsedShellSubcommand> & { command?: string[] }>();
    if ([texts.length > 0, words.length > 0, file !== null].filter(Boolean).length > 1) {
      throw new InvalidArgumentError(
        '-c, -f and command arguments cannot be combined. If you use -c, put the whole command in quotes.',
      );
    }
    const index = parseEnsembleConnectionArguments(connect, sh.opts(), env);
    const zkcli = sh.opts()['zkcli'] === true;
    onParsed({ kind: 'sh', at: index, texts, words, file, readOnly, yes, dryRun, keepGoing, zkcli });
  });
}
