/** Builds the commander program from a list of commands, and parses the arguments with it. */

import { Command, CommanderError, type AddHelpTextContext } from 'commander';
import { EXIT_USAGE } from '../../app/shared/node/exit-codes.ts';
import type { EnvironmentVariables } from '../../app/shared/cli/run-context.ts';
import { formatShortHelp } from './short-help.ts';
import { groupCommandsInHelp, formatUsageError } from './usage-help.ts';
import { createPasswordMasker, maskSecretsInUsageError } from '../../app/shared/cli/mask-arguments.ts';
import type { NamedCommandSyntax, ParsedCommand } from '../../app/shared/cli/registration.ts';
import { formatJsonError } from '../../app/shared/cli/report-error.ts';
import { findOption, scanArguments, type ScannedArguments } from '../../app/shared/cli/scan-arguments.ts';

/** A parse result that only prints text and exits: the help, the version or a usage error. */
export interface EarlyExitParseResult {
  readonly kind: 'end';
  readonly exitCode: number;
  readonly out: string;
  readonly err: string;
}

/**
 * Builds the commander program.
 *
 * @param argv The arguments that will be parsed. An option in them can change which arguments a command takes.
 */
export function createProgram<Parsed extends ParsedCommand>(
  syntaxes: readonly NamedCommandSyntax<Parsed>[],
  argv: readonly string[],
  version: string,
  env: EnvironmentVariables = {},
  onParsed: (command: Parsed) => void = () => undefined,
): Command {
  const program = new Command('zooscope')
    .description('An admin client for Apache ZooKeeper, with an embedded ZooKeeper server.')
    .version(version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print this help, or with -h a summary')
    .helpCommand(false)
    .allowExcessArguments(false)
    // Otherwise `zooscope set HOST /a x --version 3` would print Zooscope's version and report success.
    .enablePositionalOptions(argv.length > 2);
  for (const syntax of syntaxes.toSorted((a, b) => a.order - b.order)) syntax.define(program, onParsed, argv, env);
  groupCommandsInHelp(program, syntaxes);
  return program;
}

/**
 * Parses the arguments with the given command syntaxes. It prints nothing and never exits the process.
 *
 * @returns The parsed command, or undefined if no command was selected.
 */
export function parseCommandLineArguments<Parsed extends ParsedCommand>(
  syntaxes: readonly NamedCommandSyntax<Parsed>[],
  argv: readonly string[],
  version: string,
  env: EnvironmentVariables,
): Parsed | EarlyExitParseResult | undefined {
  const printed = { out: '', err: '' };
  let command: Parsed | undefined;
  const program = createProgram(syntaxes, argv, version, env, (parsed) => (command = parsed));

  for (const each of [program, ...program.commands.flatMap((verb) => [verb, ...verb.commands])]) {
    reportUnknownOptionsFirst(each);
    each.exitOverride().configureOutput({
      writeOut: (text) => {
        printed.out += text;
      },
      writeErr: (text) => {
        printed.err += text;
      },
      outputError: (text, write) => write(formatUsageError(each, maskSecretsInUsageError(text, argv))),
    });
  }

  const named = syntaxes.find(({ names }) => names.includes(argv[0] ?? ''));
  const hasSubcommands = scanArguments(program, argv.slice(0, 1)).command.commands.length > 0;
  const args = named?.rewriteArguments?.(argv) ?? (named && hasSubcommands ? moveJsonAfterCommand(argv, 1) : argv);

  const scanned = scanArguments(program, args);
  if (asksForVersion(args, scanned)) return { kind: 'end', exitCode: 0, out: `${version}\n`, err: '' };
  const json = scanned.flags.includes('--json');

  let helpCommand = program;
  program.on('beforeAllHelp', (context: AddHelpTextContext) => (helpCommand = context.command));

  try {
    program.parse(args, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.code === 'commander.helpDisplayed' && !args.includes('--help'))
      return { kind: 'end', exitCode: 0, out: formatShortHelp(helpCommand), err: '' };
    if (error.exitCode === 0) return { kind: 'end', exitCode: 0, ...printed };
    // Commander prints its own errors, but not those that a command's action throws.
    const thrown = (): string =>
      formatUsageError(scanned.command, maskSecretsInUsageError(`error: ${error.message}\n`, argv));
    return createUsageErrorResult(printed.err || thrown(), json, argv);
  }
  return command && json ? { ...command, json } : command;
}

/**
 * Whether `--version` follows a command's arguments. It does not count if a value follows it, or if the command has
 * console arguments, because the user then probably means a znode's version and must not see a success.
 */
function asksForVersion(args: readonly string[], { command, flags, hasTerminator }: ScannedArguments): boolean {
  const flag = flags.find((each) => each === '--version' || each === '-V');
  if (flag === undefined || hasTerminator || findOption(command, flag) !== undefined) return false;
  return args.includes(flag) && /^--?[a-z]/i.test(args[args.indexOf(flag) + 1] ?? '--end');
}

/** Lets `--json` precede the name of a command, which is expected at `index`. */
export function moveJsonAfterCommand(argv: readonly string[], index: number): readonly string[] {
  const name = argv[index + 1];
  return argv[index] === '--json' && name?.startsWith('-') === false ? argv.toSpliced(index, 2, name, '--json') : argv;
}

/** @param err The line for standard error. */
export function createUsageErrorResult(err: string, json: boolean, argv: readonly string[]): EarlyExitParseResult {
  const message = createPasswordMasker(argv)(err.replace(/^zooscope: /, '').trim());
  return {
    kind: 'end',
    exitCode: EXIT_USAGE,
    out: json ? formatJsonError({ code: 'InvalidParams', message }) : '',
    err,
  };
}

/**
 * Checks for missing required options after the check for unknown options. Commander checks in the opposite order, so
 * it would report `--ouput` as a missing `--output` instead of naming the typo.
 */
function reportUnknownOptionsFirst(command: Command): void {
  for (const option of command.options.filter(({ mandatory }) => mandatory)) {
    option.makeOptionMandatory(false);
    command.hook('preAction', () => {
      if (command.getOptionValue(option.attributeName()) === undefined)
        command.error(`error: required option '${option.flags}' not specified`);
    });
  }
}
