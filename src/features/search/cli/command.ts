/** `find` and `du`: what was asked for, and how it is written. */

import { InvalidArgumentError, type Command } from 'commander';
import { WORDS } from '../../../core/filter/filter.ts';
import { FIND_OPTIONS, joinFilter } from '../../../core/filter/find-options.ts';
import { namesConnection } from '../../../app/cli/access/access-options.ts';
import { readPath, readRate, SAVED } from '../../../app/cli/arguments.ts';
import type { Environment } from '../../../app/cli/access/passwords.ts';
import { lookTextOf, sharedOptions, type LookText } from '../../../app/cli/one-ensemble-options.ts';

export const SEARCH_VERBS = ['find', 'du'] as const;

/** `filters`: in the filter's own words, all of which must hold. */
export interface FindTask {
  readonly verb: 'find';
  readonly filters: readonly string[];
  readonly limit: number;
}
export interface DuTask {
  readonly verb: 'du';
  readonly depth: number;
  readonly top: number;
  readonly by: 'bytes' | 'nodes';
  readonly sample: boolean;
}

export interface SearchCommand {
  readonly kind: 'search';
  readonly task: FindTask | DuTask;
  readonly at: LookText;
  /** An export in the place of the ensemble. */
  readonly file: { readonly name: string; readonly edited: boolean } | null;
  readonly path: string;
  /** Nodes a second at most. */
  readonly rate: number | null;
  readonly quiet: boolean;
}

const MORE =
  '\nNothing is changed. Exit codes: 0 gone through, 1 not reached or not all readable, 2 wrong use, 130 interrupted. More in docs/search.md.\n';
const TOP_MAX = 1_000;

const wholeNumber =
  (least: number, most = Number.MAX_SAFE_INTEGER) =>
  (text: string): number => {
    if (/^\d+$/.test(text) && Number(text) >= least && Number(text) <= most) return Number(text);
    throw new InvalidArgumentError(
      `It must be a whole number from ${least}${most === Number.MAX_SAFE_INTEGER ? ' on' : ` to ${most}`}.`,
    );
  };

/** Adds them to a program. @param argv a saved connection or a file in it stands for the connect string */
export function addSearchCommands(
  program: Command,
  choose: (command: SearchCommand) => void,
  argv: readonly string[],
  env: Environment,
): void {
  const named = namesConnection(argv) || argv.some((word) => /^--file(?:=|$)/.test(word));
  const finish: FinishCommand = (command, taskOf) => {
    command
      .allowExcessArguments(false)
      .addHelpText('after', MORE)
      .option('--file <export>', 'go through an export; it stands in place of <connect>')
      .option('--edited', 'the export was changed on purpose')
      .option('--rate <nodes>', 'nodes a second at most', readRate)
      .option('-q, --quiet', 'say nothing of cost and progress');
    for (const option of sharedOptions()) command.addOption(option);
    command.action(() => {
      const {
        file,
        edited = false,
        rate = null,
        quiet = false,
      } = command.opts<{ file?: string; edited?: boolean; rate?: number; quiet?: boolean }>();
      const [connect = '', path = '/', ...words] = named ? [SAVED, ...command.args] : command.args;
      try {
        const at = lookTextOf(connect, command.opts(), env);
        choose({
          kind: 'search',
          task: taskOf(words),
          at,
          file: file === undefined ? null : { name: file, edited },
          path: readPath(path),
          rate,
          quiet,
        });
      } catch (error) {
        if (error instanceof InvalidArgumentError) command.error(`error: ${error.message}`);
        throw error;
      }
    });
  };
  const where = named ? '[path]' : '<connect> [path]';
  addFind(program, where, finish);
  addDu(program, where, finish);
}

/** Adds the options and the action that `find` and `du` share. */
type FinishCommand = (command: Command, taskOf: (words: readonly string[]) => SearchCommand['task']) => void;

function addFind(program: Command, where: string, finish: FinishCommand): void {
  const filters: string[] = [];
  const find = program
    .command(`find ${where} [filter...]`)
    .description('print the path of each node that fits: by name, value, size, age, owner, ACL')
    .addHelpText(
      'after',
      `\nA filter is one argument, such as 'name *.json value db-7 not kind ephemeral' (docs/filter.md):\n  ${Object.values(WORDS).join('\n  ')}`,
    );
  for (const [flags, help, words] of FIND_OPTIONS)
    find.option(flags, help, (text: string) => filters.push(words(text)));
  find.option('--limit <hits>', 'stop after so many', wholeNumber(1));
  finish(find, (words) => ({
    verb: 'find',
    filters: [...filters, joinFilter(words)],
    limit: find.opts<{ limit?: number }>().limit ?? Infinity,
  }));
}

function addDu(program: Command, where: string, finish: FinishCommand): void {
  const du = program
    .command(`du ${where}`)
    .description('tell what fills the tree: the largest subtrees, and what is near jute.maxbuffer')
    .option('--depth <levels>', 'list subtrees down to so many levels below the path', wholeNumber(0), 1)
    .option('--top <count>', 'list so many of the largest', wholeNumber(1, TOP_MAX), 30);
  du.addOption(du.createOption('--by <what>', 'what counts as large').choices(['bytes', 'nodes']).default('bytes'));
  du.option('--sample', 'estimate from a few thousand nodes');
  finish(du, () => {
    const { depth, top, by, sample = false } = du.opts<Omit<DuTask, 'sample'> & { sample?: true }>();
    return { verb: 'du', depth, top, by, sample };
  });
}
