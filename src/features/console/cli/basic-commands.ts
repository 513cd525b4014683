/**
 * Defines `zooscope ls`, `get` and the other console commands that run without `sh`. Their flags and arguments come
 * from the console's usage strings and help, and the console runs them.
 */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { hasConnectionOption } from '#app/connections/cli/access/access-options.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { SAVED_CONNECTION_PLACEHOLDER } from '#app/shared/cli/arguments.ts';
import { addHelpExamples, type HelpExample } from '#app/shared/cli/help-examples.ts';
import {
  createAllowReadOnlyOption,
  createEnsembleConnectionOptions,
  parseEnsembleConnectionArguments,
} from '#app/connections/cli/one-ensemble-options.ts';
import { createIdentityOption } from '#app/shared/cli/server-files/data-dir-arguments.ts';
import { createYesOption } from '#app/shared/cli/yes-option.ts';
import { BASIC_COMMAND_USAGES } from '../service/commands/basic-usages.ts';
import { CONSOLE_HELP_TEXTS_EN } from '../core/texts/help.ts';
import { hasFlagSyntax, isShellOperator, parseCommandUsage } from '../service/usage.ts';
import { CONSOLE_HELP_FOOTER, type ParsedConsoleCommand } from './command.ts';

type BasicCommandName = keyof typeof BASIC_COMMAND_USAGES;

export type ParsedBasicCommand = ParsedConsoleCommand<'basic'>;

interface BasicCommand {
  readonly description: string;
  /** Only a command that reads once also accepts a data directory or a backup archive. */
  readonly access: 'read' | 'write' | 'follow';
  readonly examples: readonly HelpExample[];
}

const COMMANDS: Readonly<Record<BasicCommandName, BasicCommand>> = {
  ls: {
    description: 'list the children of a znode',
    access: 'read',
    examples: [['List the children of /app with their sizes and times', 'zooscope ls zk-1:2181 /app -l']],
  },
  get: {
    description: 'print the data of a znode',
    access: 'read',
    examples: [
      ['Print the data of a znode', 'zooscope get zk-1:2181 /app/config'],
      ['Print one setting', 'zooscope get zk-1:2181 /app/config --field db.host'],
    ],
  },
  stat: {
    description: 'print the stat of a znode',
    access: 'read',
    examples: [['Print the stat as JSON', 'zooscope stat zk-1:2181 /app/config --json']],
  },
  tree: {
    description: 'print a znode and its descendants as a tree',
    access: 'read',
    examples: [['Print two levels below /app', 'zooscope tree zk-1:2181 /app 2']],
  },
  create: {
    description: 'create a znode',
    access: 'write',
    examples: [
      ['Create a znode and its missing parents', 'zooscope create zk-1:2181 /app/flags/beta on -p'],
      ['Create a znode from a file', 'zooscope create zk-1:2181 /app/config @config.json'],
    ],
  },
  set: {
    description: 'set the data of a znode',
    access: 'write',
    examples: [
      ["Set a znode's data from a file", 'zooscope set zk-1:2181 /app/config @config.bin'],
      ["Set a znode's data from a pipe", 'printf on | zooscope set zk-1:2181 /app/flag @-'],
      ['Change one setting', 'zooscope set zk-1:2181 /app/config --field db.host db-8'],
      ['Set data that starts with - or @', 'zooscope set zk-1:2181 /app/options -- -Xmx1g'],
    ],
  },
  tail: {
    description: 'print each change in a subtree (also "watch <connect> <path>")',
    access: 'follow',
    examples: [['Follow the changes below /app until Ctrl+C', 'zooscope tail zk-1:2181 /app']],
  },
};

const DATA_HELP = `
The data is text, @FILE for the content of a file, or @- for standard input.
`;

const BASIC_COMMAND_NAMES = Object.keys(COMMANDS) as BasicCommandName[];

/** Creates an option for each flag in the console command's usage, described by the line of its help. */
function createConsoleOptions(name: BasicCommandName): Option[] {
  const help = CONSOLE_HELP_TEXTS_EN[`help.${name}`];
  return [...BASIC_COMMAND_USAGES[name].matchAll(/\[(-[\w-]+)(?: (\w+))?\]/g)].map(([, flag = '', value]) => {
    const description = new RegExp(`^ +${flag}(?: \\S+)? {2,}(.*)`, 'm').exec(help)?.[1];
    // A one-time watch would end with the command.
    return new Option(value === undefined ? flag : `${flag} <${value}>`, description).hideHelp(flag === '-w');
  });
}

function createCommonOptions(name: BasicCommandName): Option[] {
  const { access } = COMMANDS[name];
  const connection = createEnsembleConnectionOptions();
  if (access === 'read') return [...connection, createAllowReadOnlyOption(), createIdentityOption()];
  const dryRun = new Option('--dry-run', 'preview the write without changing anything');
  return [
    ...(access === 'write' ? [createYesOption(), dryRun] : []),
    ...connection.filter(({ long }) => long !== '--at'),
  ];
}

/**
 * Moves the options to the front, and the other arguments behind a `--`. The console's rule decides what an option is,
 * so that data such as `-5` or `- item` is not taken for one. The user's own `--` reaches the console, where it makes
 * the following arguments literal.
 */
export function separateBasicCommandOptions([name = '', ...args]: readonly string[]): string[] {
  const known = [...createConsoleOptions(name as BasicCommandName), ...createCommonOptions(name as BasicCommandName)];
  const options: string[] = [];
  const positionals: string[] = [];
  for (let argument = args.shift(); argument !== undefined; argument = args.shift()) {
    const option = known.find(({ short, long }) => argument === short || argument === long);
    if (argument === '--') positionals.push(argument, ...args.splice(0));
    else if (option === undefined && !hasFlagSyntax(argument)) positionals.push(argument);
    // Commander reports the missing value only if the option is the last argument.
    else if (option?.required === true && args.length === 0) return [name, ...options, argument];
    else options.push(argument, ...args.splice(0, option?.required === true ? 1 : 0));
  }
  return [name, ...options, '--', ...positionals];
}

/** @param argv The command-line arguments. If they name a saved connection, no connect string is expected. */
export function addBasicCommands(
  program: Command,
  onParsed: (command: ParsedBasicCommand) => void,
  argv: readonly string[],
  env: EnvironmentVariables,
): void {
  const usesSavedConnection = hasConnectionOption(argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv);
  for (const name of BASIC_COMMAND_NAMES) {
    const { description, access, examples } = COMMANDS[name];
    const slots = parseCommandUsage({ usage: BASIC_COMMAND_USAGES[name] }).slots;
    const operands = slots.map((slot) => (slot.required ? `<${slot.name}>` : `[${slot.name}]`));
    const command = program
      .command([name, ...(usesSavedConnection ? [] : ['<connect>']), ...operands].join(' '))
      .description(description)
      // The console checks the number of arguments, because it also accepts those of zk_shell.
      .allowExcessArguments()
      .addHelpText('after', `${access === 'write' ? DATA_HELP : ''}${CONSOLE_HELP_FOOTER}`);
    addHelpExamples(command, examples);
    const consoleOptions = createConsoleOptions(name);
    for (const option of [...consoleOptions, ...createCommonOptions(name)]) command.addOption(option);
    command.action(() => {
      const args = [...command.args];
      const connect = usesSavedConnection ? SAVED_CONNECTION_PLACEHOLDER : args.splice(args[0] === '--' ? 1 : 0, 1)[0];
      // The console would take the address for a relative path, and create a znode with that name.
      if (usesSavedConnection && /^[^/]+:\d+(?:\/|$)/.test(args.find((each) => each !== '--') ?? ''))
        throw new InvalidArgumentError('Specify either a connection string, or --connection or --app-config.');
      // The system shell has passed this operator on, so the user quoted it as data.
      if (access === 'write' && isShellOperator(args[1] ?? '') && !args.includes('--')) args.unshift('--');
      const flags = consoleOptions.flatMap((option) => {
        if (command.getOptionValueSource(option.attributeName()) !== 'cli') return [];
        const value = command.getOptionValue(option.attributeName()) as string | boolean;
        return [option.long ?? option.short ?? '', ...(typeof value === 'string' ? [value] : [])];
      });
      const { yes = false, dryRun = false } = command.opts<{ yes?: boolean; dryRun?: boolean }>();
      onParsed({
        kind: 'basic',
        at: parseEnsembleConnectionArguments(connect ?? '', command.opts(), env),
        words: [name, ...flags, ...args],
        yes,
        dryRun,
        hasBareDash: access === 'write' && args[1] === '-' && args[0] !== '--',
        ...{ texts: [], file: null, readOnly: false, keepGoing: false, zkcli: false },
      });
    });
  }
}
