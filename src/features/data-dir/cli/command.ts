/** Defines the command-line syntax of `zooscope log` and `zooscope inspect` and the result of parsing it. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { TXN_CHANGE_KINDS, type TxnChangeKind, type TxnSearchFilter } from '../contract.ts';
import { parseByteLimitArgument, parsePathArgument } from '../../../app/cli/arguments.ts';
import {
  parsePointInTimeArgument,
  parseSessionIdArgument,
  type PointInTimeArgument,
} from '../../../app/cli/server-files/data-dir-arguments.ts';

export const DATA_DIR_COMMAND_NAMES = ['log', 'inspect'] as const;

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
}

interface InspectOptions {
  readonly repairTo?: string;
  readonly juteMaxbuffer?: number;
  readonly json?: boolean;
}

export interface DataDirCommand {
  readonly kind: 'dataDir';
  /** The path of the server's files, as the user typed it. */
  readonly path: string;
  readonly task: LogCommandArguments | InspectCommandArguments;
  readonly json: boolean;
}

interface LogOptions extends Partial<Omit<LogCommandArguments, 'verb' | 'query'>> {
  readonly path?: string;
  readonly node?: string;
  readonly since?: PointInTimeArgument;
  readonly until?: PointInTimeArgument;
  readonly session?: bigint;
  readonly kind?: TxnChangeKind[];
  readonly json?: boolean;
}

const FILES_ARGUMENT_HELP = 'a dataDir, a zoo.cfg, one snapshot or log, or a tar or zip of them';
const formatHelpFooter = (codes: string): string =>
  `\nThe files are only read. Exit codes: ${codes}, 2 wrong use or not readable, 130 interrupted. More in docs/recovery.md.\n`;

/** Registers the `log` and `inspect` commands with the commander program. */
export function addDataDirCommands(program: Command, onParsed: (command: DataDirCommand) => void): void {
  program
    .command('log')
    .description("search a server's transaction logs: who changed or deleted what, and when")
    .argument('<files>', FILES_ARGUMENT_HELP)
    .option('--deletions', 'list what was deleted, the largest first, and how to put it back')
    .option('--path <path>', 'changes at or below this node', parsePathArgument)
    .addOption(
      new Option('--node <path>', 'the life of this node alone')
        .argParser(parsePathArgument)
        .conflicts(['path', 'deletions']),
    )
    .option(
      '--since <moment>',
      "a zxid or a time: '2026-01-31 14:05', 14:05, yesterday, '2h ago'",
      parsePointInTimeArgument,
    )
    .option('--until <moment>', 'the same', parsePointInTimeArgument)
    .option('--session <id>', 'changes by this session', parseSessionIdArgument)
    .addOption(
      new Option('--kind <kinds>', `of ${TXN_CHANGE_KINDS.join(', ')}; commas between them`)
        .argParser(parseKindsArgument)
        .conflicts('deletions'),
    )
    .addOption(new Option('--values', 'print the values too, secrets and all').conflicts('deletions'))
    .addOption(new Option('--reverse', 'the newest first').conflicts('deletions'))
    .option('--limit <count>', 'stop after so many', parseLimitArgument)
    .option('--json', 'print JSON, one object a line')
    .allowExcessArguments(false)
    .addHelpText('after', formatHelpFooter('0 gone through'))
    .action((path: string, options: LogOptions) => {
      const { deletions = false, values = false, reverse = false, limit = Infinity, json = false } = options;
      onParsed({
        kind: 'dataDir',
        path,
        json,
        task: { verb: 'log', query: toChangeQuery(options), deletions, values, reverse, limit },
      });
    });
  program
    .command('inspect')
    .description("check a server's snapshots and logs: what they cover, and whether it would start on them")
    .argument('<files>', FILES_ARGUMENT_HELP)
    .option('--repair-to <folder>', 'write the last recoverable state into this new folder, for a server to start on')
    .option(
      '--jute-maxbuffer <bytes>',
      "the server's jute.maxbuffer, which the files do not show",
      parseByteLimitArgument,
    )
    .option('--json', 'print JSON')
    .allowExcessArguments(false)
    .addHelpText('after', formatHelpFooter('0 a server starts on them (or the copy is written), 1 it does not'))
    .action((path: string, { repairTo, juteMaxbuffer, json = false }: InspectOptions) =>
      onParsed({
        kind: 'dataDir',
        path,
        json,
        task: { verb: 'inspect', repairTo: repairTo ?? null, juteMaxBuffer: juteMaxbuffer ?? null },
      }),
    );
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
        if (kind === undefined) throw new InvalidArgumentError(`There are ${TXN_CHANGE_KINDS.join(', ')}.`);
        return kind;
      }),
  ];
}

function parseLimitArgument(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('It must be a whole number from 1 on.');
  return Number(text);
}
