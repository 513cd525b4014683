/** `log` and `inspect`: what was asked for, and how it is written. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { CHANGE_KINDS, type ChangeKind, type ChangeQuery } from '../contract.ts';
import { readBytes, readPath } from '../../../app/cli/arguments.ts';
import { readMoment, readSessionId, type TypedMoment } from '../../../app/cli/server-files/words.ts';

export const DATA_DIR_VERBS = ['log', 'inspect'] as const;

export interface LogTask {
  readonly verb: 'log';
  readonly query: ChangeQuery;
  readonly deletions: boolean;
  readonly values: boolean;
  readonly reverse: boolean;
  readonly limit: number;
}

export interface InspectTask {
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
  /** As it was typed. */
  readonly path: string;
  readonly task: LogTask | InspectTask;
  readonly json: boolean;
}

interface LogOptions extends Partial<Omit<LogTask, 'verb' | 'query'>> {
  readonly path?: string;
  readonly node?: string;
  readonly since?: TypedMoment;
  readonly until?: TypedMoment;
  readonly session?: bigint;
  readonly kind?: ChangeKind[];
  readonly json?: boolean;
}

const FILES = 'a dataDir, a zoo.cfg, one snapshot or log, or a tar or zip of them';
const more = (codes: string): string =>
  `\nThe files are only read. Exit codes: ${codes}, 2 wrong use or not readable, 130 interrupted. More in docs/looking-back.md.\n`;

/** Adds them to a program. */
export function addDataDirCommands(program: Command, choose: (command: DataDirCommand) => void): void {
  program
    .command('log')
    .description("search a server's transaction logs: who changed or deleted what, and when")
    .argument('<files>', FILES)
    .option('--deletions', 'list what was deleted, the largest first, and how to put it back')
    .option('--path <path>', 'changes at or below this node', readPath)
    .addOption(
      new Option('--node <path>', 'the life of this node alone').argParser(readPath).conflicts(['path', 'deletions']),
    )
    .option('--since <moment>', "a zxid or a time: '2026-01-31 14:05', 14:05, yesterday, '2h ago'", readMoment)
    .option('--until <moment>', 'the same', readMoment)
    .option('--session <id>', 'changes by this session', readSessionId)
    .addOption(
      new Option('--kind <kinds>', `of ${CHANGE_KINDS.join(', ')}; commas between them`)
        .argParser(readKinds)
        .conflicts('deletions'),
    )
    .addOption(new Option('--values', 'print the values too, secrets and all').conflicts('deletions'))
    .addOption(new Option('--reverse', 'the newest first').conflicts('deletions'))
    .option('--limit <count>', 'stop after so many', readLimit)
    .option('--json', 'print JSON, one object a line')
    .allowExcessArguments(false)
    .addHelpText('after', more('0 gone through'))
    .action((path: string, options: LogOptions) => {
      const { deletions = false, values = false, reverse = false, limit = Infinity, json = false } = options;
      choose({
        kind: 'dataDir',
        path,
        json,
        task: { verb: 'log', query: queryOf(options), deletions, values, reverse, limit },
      });
    });
  program
    .command('inspect')
    .description("check a server's snapshots and logs: what they cover, and whether it would start on them")
    .argument('<files>', FILES)
    .option('--repair-to <folder>', 'write the last recoverable state into this new folder, for a server to start on')
    .option('--jute-maxbuffer <bytes>', "the server's jute.maxbuffer, which the files do not show", readBytes)
    .option('--json', 'print JSON')
    .allowExcessArguments(false)
    .addHelpText('after', more('0 a server starts on them (or the copy is written), 1 it does not'))
    .action((path: string, { repairTo, juteMaxbuffer, json = false }: InspectOptions) =>
      choose({
        kind: 'dataDir',
        path,
        json,
        task: { verb: 'inspect', repairTo: repairTo ?? null, juteMaxBuffer: juteMaxbuffer ?? null },
      }),
    );
}

function queryOf({ path, node, since, until, session, kind }: LogOptions): ChangeQuery {
  return {
    path: node ?? path,
    exact: node !== undefined,
    session,
    kinds: kind,
    ...(since && ('zxid' in since ? { firstZxid: since.zxid } : { sinceMs: since.atMs })),
    ...(until && ('zxid' in until ? { lastZxid: until.zxid } : { untilMs: until.atMs })),
  };
}

function readKinds(text: string, earlier: readonly ChangeKind[] = []): ChangeKind[] {
  return [
    ...earlier,
    ...text
      .toLowerCase()
      .split(',')
      .map((word) => {
        const kind = CHANGE_KINDS.find((each) => each.toLowerCase() === word.trim().replace(/^set$/, 'setdata'));
        if (kind === undefined) throw new InvalidArgumentError(`There are ${CHANGE_KINDS.join(', ')}.`);
        return kind;
      }),
  ];
}

function readLimit(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('It must be a whole number from 1 on.');
  return Number(text);
}
