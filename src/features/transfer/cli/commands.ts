/**
 * Defines the command-line syntax of the transfer commands: `export`, `import`, `copy`, `move`, `delete` and `diff`.
 */

import { InvalidArgumentError, Option, type Command } from 'commander';
import type { ConflictPolicy } from '../../../core/transfer/api.ts';
import type { ExportCompression } from '../../../core/transfer/ports.ts';
import {
  createPointInTimeOption,
  parsePointInTimeArgument,
  parseSessionIdArgument,
} from '../../../app/cli/server-files/data-dir-arguments.ts';
import {
  parseAuthArguments,
  readAuthFromEnv,
  parseByteLimitArgument,
  parseRateArgument,
  parseSecondsToMs,
  type AuthArgument,
} from '../../../app/cli/arguments.ts';
import {
  createConnectionCliOptions,
  hasConnectionOption,
  parseConnectionCliOptions,
  type SourceOrTargetOptionSuffix,
} from '../../../app/cli/access/access-options.ts';
import type { EnvironmentVariables } from '../../../app/cli/access/passwords.ts';
import { applyPointInTimeOptions } from './data-dir-sides.ts';
import type { TransferCommand, TransferCommandSettings, TransferOperationAndOperands } from './parsed-command.ts';
import type { RawTransferOptions } from './raw-options.ts';
import { insertConnectionPlaceholders } from './connection-placeholders.ts';
import {
  toExportFileArgument,
  parseEnsembleSubtreeArguments,
  parseExportSubtreePath,
  parseConflictPolicy,
  parseDiffOperands,
} from './arguments.ts';

type OnParsed = (command: TransferCommand) => void;

export const TRANSFER_COMMAND_NAMES = ['export', 'import', 'copy', 'move', 'delete', 'diff'] as const;

const HELP_FOOTER =
  '\nExit codes: 0 all done (diff: equal), 1 something differs, was left or failed, 2 wrong use,\n3 stopped and can be gone on with (--resume), 4 stopped, 130 interrupted. More in docs/transfer.md.\n';
const TWO_ENSEMBLES_HELP =
  '\nWhat says how an ensemble is reached (--tls to --connection) holds for both; with -from or -to behind it, as in --ca-to, for one.\n';
const DEFAULT_SESSION_TIMEOUT_MS = 30_000;

/**
 * Registers the transfer commands with the commander program.
 *
 * @param argv The command-line arguments. A saved connection named in them replaces a connect string.
 * @param env The environment variables. They can hold credentials, which keeps those out of the process list.
 */
export function addTransferCommands(
  program: Command,
  onParsed: OnParsed,
  argv: readonly string[],
  env: EnvironmentVariables,
): void {
  const named = hasConnectionOption(argv);
  const add = (
    spec: CommandSpec,
    task: (args: readonly string[], options: RawTransferOptions) => TransferOperationAndOperands,
  ): void => {
    const [verb = ''] = spec.usage.split(' ', 1);
    const command = program
      .command(named ? `${verb} [words...]` : spec.usage)
      .description(spec.description)
      .allowExcessArguments(false)
      .addHelpText('after', spec.hasTwoEnsembles ? TWO_ENSEMBLES_HELP + HELP_FOOTER : HELP_FOOTER);
    for (const option of [...spec.options, ...createSharedOptions(spec)]) command.addOption(option);
    command.action((...values: unknown[]) => {
      // Commander passes the positional arguments, then the options, then the command itself.
      const positionals = values.slice(0, -2).flat().map(String);
      const options = command.opts<RawTransferOptions>();
      const parsed = parseOrExit(command, () => {
        const settings = toTransferSettings(options, env, spec.hasTwoEnsembles);
        return {
          kind: 'transfer' as const,
          task: applyPointInTimeOptions(
            task(named ? insertConnectionPlaceholders(spec.usage, positionals, settings) : positionals, options),
            options,
          ),
          settings,
        };
      });
      onParsed(parsed);
    });
  };
  addReadCommands(add);
  addWriteCommands(add);
  addDeleteCommand(add);
}

interface CommandSpec {
  readonly usage: string;
  readonly description: string;
  readonly options: readonly Option[];
  /** Whether the command involves two ensembles. */
  readonly hasTwoEnsembles: boolean;
  /** Whether an interrupted run can be resumed. */
  readonly isResumable: boolean;
}
type AddCommand = (
  spec: CommandSpec,
  task: (args: readonly string[], options: RawTransferOptions) => TransferOperationAndOperands,
) => void;

function addReadCommands(add: AddCommand): void {
  add(
    {
      usage: 'export <connect> <path>',
      description: 'write a subtree to a file',
      hasTwoEnsembles: false,
      isResumable: true,
      options: [
        new Option('-o, --output <file>', 'the file; - for standard output').makeOptionMandatory(),
        new Option('--gzip', 'compress it (the default when its name ends with .gz)'),
        new Option(
          '--zstd',
          'compress it with zstd (the default when its name ends with .zst); needs Node 22.15',
        ).conflicts('gzip'),
        new Option(
          '--format <format>',
          'zkui: lines of path=name=value, to be edited; it holds text alone, no ACLs and kinds',
        ).choices(['zkui']),
        new Option('--overwrite-file', 'replace the file if it is there'),
        new Option('--ephemerals', 'take ephemeral nodes along'),
        createDataDirOption(),
        createPointInTimeOption(),
      ],
    },
    ([connect = '', path = ''], { output = '', gzip, zstd, overwriteFile, format, json }) => {
      if (output === '-' && json === true)
        throw new InvalidArgumentError('--json does not go with -o -: standard output is the export.');
      return {
        verb: 'export',
        from: parseEnsembleSubtreeArguments(connect, path),
        file: output,
        compression: selectCompression(output, gzip === true, zstd === true),
        overwriteFile: overwriteFile === true,
        ...(format === undefined ? {} : { format }),
      };
    },
  );
  add(
    {
      usage: 'diff <sides...>',
      description: 'compare two sides, each a FILE or a <connect> <path>',
      hasTwoEnsembles: true,
      isResumable: false,
      options: [
        createPartOption('of files, only this part of them'),
        createEditedOption(),
        new Option('--ephemerals', 'compare ephemeral nodes, too'),
        createDataDirOption(),
        createPointInTimeOption(),
        createAtToOption(),
      ],
    },
    (args, options) => {
      const [a, b] = parseDiffOperands(args, options.subpath ?? '', options.allowEdited === true);
      return { verb: 'diff', a, b };
    },
  );
}

function selectCompression(file: string, gzip: boolean, zstd: boolean): ExportCompression {
  if (zstd || (!gzip && file.endsWith('.zst'))) return 'zstd';
  return gzip || file.endsWith('.gz') ? 'gzip' : 'none';
}

function addWriteCommands(add: AddCommand): void {
  const policy = new Option(
    '--policy <policy>',
    'for nodes that are there and differ: skip, unchanged, overwrite or stop',
  ).argParser(parseConflictPolicy);
  const inheritAcl = new Option('--inherit-acl', "ignore the source's ACLs; new znodes inherit their parent's ACL");
  const removeExtra = new Option(
    '--remove-extra',
    'remove nodes that only the target has (with unchanged or overwrite)',
  );
  add(
    {
      usage: 'import <file> <connect> <path>',
      description: "write a file's nodes to a subtree; - reads standard input",
      hasTwoEnsembles: false,
      isResumable: true,
      options: [policy, removeExtra, inheritAcl, createPartOption('only this part of the file'), createEditedOption()],
    },
    ([file = '', connect = '', path = ''], options) => ({
      verb: 'import',
      from: toExportFileArgument(file, options.subpath ?? '', options.allowEdited === true),
      to: parseEnsembleSubtreeArguments(connect, path),
      ...parseConflictOptions(options),
    }),
  );
  add(
    {
      usage: 'copy <connect> <path> <to-connect> <to-path>',
      description: 'copy a subtree',
      hasTwoEnsembles: true,
      isResumable: true,
      options: [
        policy,
        removeExtra,
        inheritAcl,
        createDataDirOption(),
        createPointInTimeOption(),
        createUndoSessionOption(),
      ],
    },
    ([connect = '', path = '', toConnect = '', toPath = ''], options) => ({
      verb: 'copy',
      from: parseEnsembleSubtreeArguments(connect, path),
      to: parseEnsembleSubtreeArguments(toConnect, toPath),
      ...parseConflictOptions(options),
    }),
  );
  add(
    {
      usage: 'move <connect> <path> <to-connect> <to-path>',
      description: 'copy a subtree, check it, then delete its source',
      hasTwoEnsembles: true,
      isResumable: true,
      options: [policy, inheritAcl, createDataDirOption()],
    },
    ([connect = '', path = '', toConnect = '', toPath = ''], options) => ({
      verb: 'move',
      from: parseEnsembleSubtreeArguments(connect, path),
      to: parseEnsembleSubtreeArguments(toConnect, toPath),
      policy: parseConflictOptions(options).policy,
    }),
  );
}

function addDeleteCommand(add: AddCommand): void {
  add(
    {
      usage: 'delete <connect> <path>',
      description: 'delete a subtree',
      hasTwoEnsembles: false,
      isResumable: true,
      options: [
        new Option('-r, --recursive', 'with everything below it (needed)'),
        new Option('-y, --yes', 'do not ask'),
        new Option('--ephemerals', 'delete ephemeral nodes, too'),
      ],
    },
    ([connect = '', path = ''], { recursive, yes }) => {
      if (recursive !== true)
        throw new InvalidArgumentError('It deletes a node with everything below it: say --recursive.');
      return { verb: 'delete', at: parseEnsembleSubtreeArguments(connect, path), yes: yes === true };
    },
  );
}

const createDataDirOption = (): Option =>
  new Option(
    '--data-dir <folder>',
    'the data directory of a server of the (first) ensemble: tells containers and TTL nodes',
  );
const createAtToOption = (): Option =>
  new Option('--at-to <moment>', 'the same for the second of two data directories').argParser(parsePointInTimeArgument);
const createUndoSessionOption = (): Option =>
  new Option(
    '--undo-session <id>',
    'from a data directory: only nodes that this session changed (after --at), each as it was before',
  ).argParser(parseSessionIdArgument);
const createEditedOption = (): Option =>
  new Option('--allow-edited', 'take a file that was changed on purpose: its checksum and counts need not fit');
const createPartOption = (what: string): Option =>
  new Option('--subpath <path>', what).argParser(parseExportSubtreePath);

function parseConflictOptions({ policy = 'stop', removeExtra }: RawTransferOptions): {
  policy: ConflictPolicy;
  removeExtra: boolean;
} {
  if (removeExtra === true && (policy === 'skip' || policy === 'stop')) {
    throw new InvalidArgumentError('--remove-extra goes with --policy unchanged or overwrite.');
  }
  return { policy, removeExtra: removeExtra === true };
}

function createSharedOptions({ hasTwoEnsembles, isResumable }: CommandSpec): Option[] {
  // Do not validate credentials here. Commander would print an invalid value, including its password.
  const auth = (flags: string, what: string): Option =>
    new Option(flags, what).argParser((text: string, previous: readonly string[] = []) => [...previous, text]);
  return [
    ...(isResumable
      ? [
          new Option('--dry-run', 'write nothing; say what would be done'),
          new Option('--resume', 'go on with an interrupted run of the same command'),
          new Option('--restart', 'begin again, although an interrupted run could be gone on with').conflicts('resume'),
        ]
      : []),
    new Option('--rate <nodes>', 'nodes a second at most').argParser(parseRateArgument),
    auth(
      '--auth <scheme:credentials>',
      'such as digest:user:password; may be given again; or ZOOSCOPE_AUTH, one a line',
    ),
    ...(hasTwoEnsembles
      ? [
          auth('--auth-from <scheme:credentials>', 'for the first ensemble only; or ZOOSCOPE_AUTH_FROM'),
          auth('--auth-to <scheme:credentials>', 'for the second ensemble only; or ZOOSCOPE_AUTH_TO'),
        ]
      : []),
    ...createConnectionCliOptions(hasTwoEnsembles),
    new Option('--no-acl', 'ignore ACLs; new znodes are open to everyone'),
    new Option('--timeout <seconds>', 'session timeout to ask for (30)').argParser(parseSecondsToMs),
    new Option('--jute-maxbuffer <bytes>', "the servers' jute.maxbuffer (1048575)").argParser(parseByteLimitArgument),
    new Option('--json', 'print JSON, one object a line'),
    new Option('-q, --quiet', 'no progress and no warnings'),
  ];
}

function toTransferSettings(
  options: RawTransferOptions,
  env: EnvironmentVariables,
  isTwoEnsembleCommand: boolean,
): TransferCommandSettings {
  const readAuth = (name: string, option: string, values: readonly string[] | undefined): readonly AuthArgument[] =>
    values === undefined
      ? named(name, () => readAuthFromEnv(env, name))
      : named(option, () => parseAuthArguments(values));
  return {
    dryRun: options.dryRun === true,
    acl: options.acl && options.inheritAcl !== true,
    ...(options.inheritAcl === true ? { inheritAcl: true } : {}),
    ephemerals: options.ephemerals === true,
    rate: options.rate ?? null,
    resume: options.resume === true ? 'go-on' : options.restart === true ? 'anew' : 'none',
    auth: readAuth('ZOOSCOPE_AUTH', '--auth', options.auth),
    authFrom: readAuth('ZOOSCOPE_AUTH_FROM', '--auth-from', options.authFrom),
    authTo: readAuth('ZOOSCOPE_AUTH_TO', '--auth-to', options.authTo),
    ...parseAccessSettings(options, isTwoEnsembleCommand),
    sessionTimeoutMs: options.timeout ?? DEFAULT_SESSION_TIMEOUT_MS,
    requestBytesMax: options.juteMaxbuffer ?? null,
    dataDir: options.dataDir ?? null,
    json: options.json === true,
    quiet: options.quiet === true,
  };
}

/**
 * Parses the connection options for the source and the target. For a command with one ensemble, both get the same
 * options.
 */
function parseAccessSettings(
  options: RawTransferOptions,
  isTwoEnsembleCommand: boolean,
): Pick<TransferCommandSettings, 'accessFrom' | 'accessTo'> {
  const parseSide = (suffix: SourceOrTargetOptionSuffix): ReturnType<typeof parseConnectionCliOptions> =>
    parseConnectionCliOptions(options, isTwoEnsembleCommand ? suffix : '');
  const accessFrom = parseSide('From');
  const accessTo = parseSide('To');
  return { ...(accessFrom === null ? {} : { accessFrom }), ...(accessTo === null ? {} : { accessTo }) };
}

function named<T>(name: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof InvalidArgumentError) throw new InvalidArgumentError(`${name}: ${error.message}`);
    throw error;
  }
}

/** Runs a parser and reports an InvalidArgumentError in the same way as commander reports an invalid option. */
function parseOrExit<T>(command: Command, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof InvalidArgumentError) command.error(`error: ${error.message}`);
    throw error;
  }
}
