/** Defines the command-line syntax of `zooscope log` and `zooscope inspect` and the result of parsing it. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { TXN_CHANGE_KINDS, type TxnChangeKind, type TxnSearchFilter } from '../contract.ts';
import { createIntegerParser, parseByteLimitArgument, parsePathArgument } from '#app/shared/cli/arguments.ts';
import { addHelpExamples, type HelpExample } from '#app/shared/cli/help-examples.ts';
import {
  createIdentityOption,
  parsePointInTimeArgument,
  parseSessionIdArgument,
  type PointInTimeArgument,
} from '#app/shared/cli/server-files/data-dir-arguments.ts';
import { parseEpochArgument } from './epoch-argument.ts';

export interface LogCommandArguments {
  readonly verb: 'log';
  readonly query: TxnSearchFilter;
  readonly deletions: boolean;
  readonly values: boolean;
  readonly reverse: boolean;
  readonly limit: number;
}

export interface InspectCommandArguments {
  readonly verb: 'inspect';
  readonly repairTo: string | null;
  readonly juteMaxBuffer: number | null;
  /** The epoch at which the repaired copy starts. If it is absent, the copy keeps the epoch of its data. */
  readonly epoch?: number | undefined;
}

interface InspectOptions {
  readonly repairTo?: string;
  readonly epoch?: number;
  readonly identity?: string;
  readonly juteMaxbuffer?: number;
  readonly json?: boolean;
}

export interface DataDirCommand {
  readonly kind: 'dataDir';
  /** The path of the server's files, as the user typed it. */
  readonly path: string;
  readonly task: LogCommandArguments | InspectCommandArguments;
  /** The age identity file that decrypts a backup archive. */
  readonly identityFile?: string | undefined;
  readonly json: boolean;
}

interface LogOptions extends Partial<Omit<LogCommandArguments, 'verb' | 'query'>> {
  readonly path?: string;
  readonly node?: string;
  readonly since?: PointInTimeArgument;
  readonly until?: PointInTimeArgument;
  readonly session?: bigint;
  readonly kind?: TxnChangeKind[];
  readonly identity?: string;
  readonly json?: boolean;
}

const FILES_ARGUMENT_HELP =
  'a data directory, a zoo.cfg file, a snapshot, a transaction log, a tar or zip archive, or a backup archive';
const formatHelpFooter = (codes: string): string =>
  `\nThis command does not modify the server's files.\nExit codes: ${codes},\n2 usage error or unreadable files, 130 interrupted.\nDocumentation: docs/recovery.md\n`;

const LOG_EXAMPLES: readonly HelpExample[] = [
  ['Find out which client deleted znodes, and when', 'zooscope log ./data --deletions'],
  ['Show every version of one znode', 'zooscope log ./data --node /app/config --values'],
];
const INSPECT_EXAMPLES: readonly HelpExample[] = [
  ['Find out why a server does not start', 'zooscope inspect ./data'],
  ['Write a repaired copy of the data directory', 'zooscope inspect ./data --repair-to ./data-repaired'],
];

/** Registers the `log` and `inspect` commands with the commander program. */
export function addDataDirCommands(program: Command, onParsed: (command: DataDirCommand) => void): void {
  addLogCommand(program, onParsed);
  addInspectCommand(program, onParsed);
}

function addLogCommand(program: Command, onParsed: (command: DataDirCommand) => void): void {
  addHelpExamples(program.command('log'), LOG_EXAMPLES)
    .description("search a server's transaction logs for changes and deletions")
    .argument('<files>', FILES_ARGUMENT_HELP)
    .option('--deletions', 'list the largest deletions, and print a command to restore the deleted znodes')
    .option('--path <path>', 'show only changes to this znode and its descendants', parsePathArgument)
    .addOption(
      new Option('--node <path>', 'show only changes to this znode, without its descendants')
        .argParser(parsePathArgument)
        .conflicts(['path', 'deletions']),
    )
    .option(
      '--since <zxid|time>',
      "show only changes since this zxid or time, such as '2026-01-31 14:05', 14:05, yesterday, '2h ago'",
      parsePointInTimeArgument,
    )
    .option('--until <zxid|time>', 'show only changes up to this zxid or time', parsePointInTimeArgument)
    .option('--session <id>', 'show only changes by this session', parseSessionIdArgument)
    .addOption(
      new Option('--kind <kinds>', `show only these comma-separated transaction types: ${TXN_CHANGE_KINDS.join(', ')}`)
        .argParser(parseKindsArgument)
        .conflicts('deletions'),
    )
    .addOption(new Option('--values', 'also print znode data, including any secrets').conflicts('deletions'))
    .addOption(new Option('--reverse', 'show the newest transactions first').conflicts('deletions'))
    .option('--limit <count>', 'show at most this many results', createIntegerParser(1))
    .addOption(createIdentityOption())
    .option('--json', 'print JSON, one object per line')
    .allowExcessArguments(false)
    .addHelpText(
      'after',
      formatHelpFooter('0 search completed (with or without results), 1 a damaged or missing log left it incomplete'),
    )
    .action((path: string, options: LogOptions) => {
      const { deletions = false, values = false, reverse = false, limit = Infinity, json = false } = options;
      onParsed({
        kind: 'dataDir',
        path,
        json,
        identityFile: options.identity,
        task: { verb: 'log', query: toChangeQuery(options), deletions, values, reverse, limit },
      });
    });
}

function addInspectCommand(program: Command, onParsed: (command: DataDirCommand) => void): void {
  addHelpExamples(program.command('inspect'), INSPECT_EXAMPLES)
    .description('check whether a server can start from its snapshots and transaction logs')
    .argument('<files>', FILES_ARGUMENT_HELP)
    .option('--repair-to <folder>', 'write the last recoverable state to this new data directory')
    .option(
      '--epoch <number>',
      'start the repaired copy at this higher epoch, so that clients that have seen later zxids can reconnect',
      parseEpochArgument,
    )
    .option(
      '--jute-maxbuffer <size>',
      "specify the server's jute.maxbuffer setting, if it differs from the default",
      parseByteLimitArgument,
    )
    .addOption(createIdentityOption())
    .option('--json', 'print JSON')
    .allowExcessArguments(false)
    .addHelpText(
      'after',
      formatHelpFooter(
        '0 a server can start, or the repaired copy was written,\n1 a server cannot start or would start with missing data',
      ),
    )
    .action((path: string, options: InspectOptions, command: Command) => {
      const { repairTo = null, juteMaxbuffer: juteMaxBuffer = null, epoch, identity, json = false } = options;
      if (epoch !== undefined && repairTo === null) command.error('error: --epoch requires --repair-to');
      onParsed({
        kind: 'dataDir',
        path,
        json,
        identityFile: identity,
        task: { verb: 'inspect', repairTo, juteMaxBuffer, epoch },
      });
    });
}

function toChangeQuery({ path, node, since, until, session, kind }: LogOptions): TxnSearchFilter {
  return {
    path: node ?? path,
    exact: node !== undefined,
    session,
    kinds: kind,
    ...(since && ('zxid' in since ? { firstZxid: since.zxid } : { sinceMs: since.atMs })),
    ...(until && ('zxid' in until ? { lastZxid: until.zxid } : { untilMs: until.atMs })),
  };
}

function parseKindsArgument(text: string, previous: readonly TxnChangeKind[] = []): TxnChangeKind[] {
  return [
    ...previous,
    ...text
      .toLowerCase()
      .split(',')
      .map((name) => {
        const kind = TXN_CHANGE_KINDS.find((each) => each.toLowerCase() === name.trim().replace(/^set$/, 'setdata'));
        if (kind === undefined)
          throw new InvalidArgumentError(`The valid transaction types are ${TXN_CHANGE_KINDS.join(', ')}.`);
        return kind;
      }),
  ];
}
