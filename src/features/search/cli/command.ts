/** Defines the command-line syntax of `zooscope find`, `du` and `acl`, and the result of parsing it. */

import { addHelpExamples } from '#app/shared/cli/help-examples.ts';
import type { Command } from 'commander';
import { FILTER_KEYWORD_EXAMPLES } from '#core/filter/filter.ts';
import { CLI_FILTER_OPTION_DEFINITIONS, joinFilterArguments } from '#core/filter/find-options.ts';
import { hasConnectionOption } from '#app/connections/cli/access/access-options.ts';
import {
  createIntegerParser,
  parsePathArgument,
  parseRateArgument,
  SAVED_CONNECTION_PLACEHOLDER,
} from '#app/shared/cli/arguments.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import {
  parseEnsembleConnectionArguments,
  createAllowReadOnlyOption,
  createEnsembleConnectionOptions,
  type EnsembleConnectionArguments,
} from '#app/connections/cli/one-ensemble-options.ts';
import { createIdentityOption } from '#app/shared/cli/server-files/data-dir-arguments.ts';

/** The arguments of `find`. `filters` holds expressions in the filter language, and a znode must match all of them. */
export interface FindCommandArguments {
  readonly verb: 'find';
  readonly filters: readonly string[];
  readonly limit: number;
  readonly unescape: boolean;
}
export interface DiskUsageCommandArguments {
  readonly verb: 'du';
  readonly depth: number;
  readonly top: number;
  readonly by: 'bytes' | 'nodes';
  readonly sample: boolean;
}
export interface AccessCommandArguments {
  readonly verb: 'acl';
  readonly check: boolean;
  readonly user: string | undefined;
}

export interface SearchCommand {
  readonly kind: 'search';
  readonly task: FindCommandArguments | DiskUsageCommandArguments | AccessCommandArguments;
  readonly at: EnsembleConnectionArguments;
  /** An export file to search instead of a live ensemble. */
  readonly file: { readonly name: string; readonly edited: boolean } | null;
  readonly path: string;
  /** The maximum number of znodes to read per second. */
  readonly rate: number | null;
  readonly quiet: boolean;
}

const HELP_FOOTER =
  '\nThis command is read-only.\nExit codes: 0 scan completed, 1 connection failed, or some znodes or logs could not be read, 2 usage error, 130 interrupted.\nDocumentation: docs/search.md\n';
const ACL_HELP_FOOTER =
  '\nThis command is read-only, and reads no data.\nExit codes: 0 report printed, 1 connection or --check failed, or a log is damaged, 2 usage error, 130 interrupted.\nDocumentation: docs/acls.md\n';
const MAX_TOP = 1_000;

/**
 * Registers the `find`, `du` and `acl` commands with the commander program.
 *
 * @param argv The command-line arguments. If they name a saved connection or a file, no connect string is expected.
 */
export function addSearchCommands(
  program: Command,
  onParsed: (command: SearchCommand) => void,
  argv: readonly string[],
  env: EnvironmentVariables,
): void {
  const hasNamedSource = hasConnectionOption(argv) || argv.some((argument) => /^--file(?:=|$)/.test(argument));
  const finish: FinishCommand = (command, createTask, footer = HELP_FOOTER) => {
    command
      .allowExcessArguments(false)
      .addHelpText('after', footer)
      .option('--file <export>', 'scan this export file instead of an ensemble (omit <connect>)')
      .option('--allow-edited', 'accept an export file that was edited by hand')
      .option('--rate <count>', 'maximum number of znodes to read per second', parseRateArgument)
      .option('-q, --quiet', 'do not print notices or progress');
    for (const option of [...createEnsembleConnectionOptions(), createAllowReadOnlyOption(), createIdentityOption()])
      command.addOption(option);
    command.action(() => {
      const {
        file,
        allowEdited: edited = false,
        rate = null,
        quiet = false,
      } = command.opts<{ file?: string; allowEdited?: boolean; rate?: number; quiet?: boolean }>();
      const [connect = '', path = '/', ...filterArgs] = hasNamedSource
        ? [SAVED_CONNECTION_PLACEHOLDER, ...command.args]
        : command.args;
      const at = parseEnsembleConnectionArguments(connect, command.opts(), env);
      onParsed({
        kind: 'search',
        task: createTask(filterArgs),
        at,
        file: file === undefined ? null : { name: file, edited },
        path: parsePathArgument(path),
        rate,
        quiet,
      });
    });
  };
  const positionals = hasNamedSource ? '[path]' : '<connect> [path]';
  addFindCommand(program, positionals, finish);
  addDuCommand(program, positionals, finish);
  addAclCommand(program, positionals, finish);
}

/** Adds the options and the action that these commands share. */
type FinishCommand = (
  command: Command,
  createTask: (filterArgs: readonly string[]) => SearchCommand['task'],
  footer?: string,
) => void;

function addFindCommand(program: Command, positionals: string, finish: FinishCommand): void {
  const filters: string[] = [];
  const find = program
    .command(`find ${positionals} [filter...]`)
    .description('find znodes by name, data, size, age, owner or ACL, and print their paths')
    .addHelpText(
      'after',
      `\nQuote the filter as one argument, such as 'name *.json value db-7 not kind ephemeral'.\nFilter conditions (see docs/reference/filter.md):\n  ${Object.values(FILTER_KEYWORD_EXAMPLES).join('\n  ')}`,
    );
  for (const [flags, help, filterArgs] of CLI_FILTER_OPTION_DEFINITIONS)
    find.option(flags, help, (text: string) => filters.push(filterArgs(text)));
  find.option('--unescape', 'also match the unescaped text of JSON and properties data (default)');
  find.option('--no-unescape', 'match only the stored spelling, such as \\: for a colon');
  find.option('--limit <count>', 'stop after this number of matches', createIntegerParser(1));
  addHelpExamples(find, [
    ['Find the znodes under /config whose data contains db-7', 'zooscope find zk-1:2181 /config --value db-7'],
    ['Find large znodes', "zooscope find zk-1:2181 / 'size > 512 kB or children > 10000'"],
  ]);
  finish(find, (filterArgs) => ({
    verb: 'find',
    filters: [...filters, joinFilterArguments(filterArgs)],
    limit: find.opts<{ limit?: number }>().limit ?? Infinity,
    unescape: find.opts<{ unescape?: boolean }>().unescape ?? true,
  }));
}

function addDuCommand(program: Command, positionals: string, finish: FinishCommand): void {
  const du = program
    .command(`du ${positionals}`)
    .description('show the largest subtrees, and znodes that are close to jute.maxbuffer')
    .option('--depth <levels>', 'list subtrees up to this number of levels below the path', createIntegerParser(0), 1)
    .option('--top <count>', 'maximum number of subtrees to list', createIntegerParser(1, MAX_TOP), 30);
  du.addOption(
    du
      .createOption('--by <measure>', 'sort subtrees by data size or by znode count')
      .choices(['bytes', 'nodes'])
      .default('bytes'),
  );
  du.option('--sample', 'estimate the sizes from a sample of a few thousand znodes');
  addHelpExamples(du, [
    ['Show the largest subtrees up to three levels below /app', 'zooscope du zk-1:2181 /app --depth 3'],
  ]);
  finish(du, () => {
    const { depth, top, by, sample = false } = du.opts<Omit<DiskUsageCommandArguments, 'sample'> & { sample?: true }>();
    return { verb: 'du', depth, top, by, sample };
  });
}

function addAclCommand(program: Command, positionals: string, finish: FinishCommand): void {
  const acl = program
    .command(`acl ${positionals}`)
    .description('report who has access to a subtree, and find gaps in its ACLs')
    .option('--check', 'exit with 1 if there is a finding or the scan is incomplete')
    .option('--for <user>', 'show only what this user can do, such as ann, sasl:kafka or 10.0.0.5');
  addHelpExamples(acl, [['Fail a pipeline if /app has a gap in its ACLs', 'zooscope acl zk-1:2181 /app --check']]);
  const createTask = (): AccessCommandArguments => {
    const { check = false, for: user } = acl.opts<{ check?: true; for?: string }>();
    return { verb: 'acl', check, user };
  };
  finish(acl, createTask, ACL_HELP_FOOTER);
}
