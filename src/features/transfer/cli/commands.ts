/**
 * Defines the command-line syntax of the transfer commands: `export`, `import`, `copy`, `move`, `delete` and `diff`.
 */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { CONFLICT_POLICIES, pickWriteOptions, policyAllowsRemoval, type WriteOptions } from '#core/transfer/options.ts';
import {
  createIdentityOption,
  createPointInTimeOption,
  parsePointInTimeArgument,
  parseSessionIdArgument,
} from '#app/shared/cli/server-files/data-dir-arguments.ts';
import {
  parseAuthArguments,
  parseByteLimitArgument,
  parseRateArgument,
  parseTimeoutArgument,
  type AuthArgument,
} from '#app/shared/cli/arguments.ts';
import { createAllowReadOnlyOption, readAuthFromEnv } from '#app/connections/cli/one-ensemble-options.ts';
import {
  createConnectionCliOptions,
  hasConnectionOption,
  parseConnectionCliOptions,
  type SourceOrTargetOptionSuffix,
} from '#app/connections/cli/access/access-options.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { createYesOption } from '#app/shared/cli/yes-option.ts';
import { createArchiveOption, createNoArchiveOption, parseArchiveOption } from './archive-option.ts';
import { applyConfigFileOptions, createConfigFileOptions, createConfigImportOptions } from './config-options.ts';
import { applyPointInTimeOptions } from './data-dir-sides.ts';
import type { AddTransferCommand, TransferCommandSpec } from './command-spec.ts';
import {
  createKeepCountersOption,
  createKeepUsedCountersOption,
  createNoKeepCountersOption,
} from './counter-options.ts';
import { addDeleteCommand } from './delete-command.ts';
import {
  createExcludeOption,
  createNoSkipIgnoredOption,
  createSkipIgnoredOption,
  parseExclusionOptions,
} from './exclude-option.ts';
import { addExportCommand } from './export-command.ts';
import { createHazardOptions, parseHazardOptions } from './hazard-options.ts';
import { addTransferHelp, groupOptions } from './help.ts';
import type {
  EnsembleSubtreeArgument,
  SubtreeOrExportFileArgument,
  TransferCommand,
  TransferCommandSettings,
  TransferOperationAndOperands,
} from './parsed-command.ts';
import type { RawTransferOptions } from './raw-options.ts';
import { insertConnectionPlaceholders } from './connection-placeholders.ts';
import {
  toExportFileArgument,
  parseEnsembleSubtreeArguments,
  parseExportSubtreePath,
  parseConflictPolicy,
  parseDiffOperands,
} from './arguments.ts';
import { createPlanOptions, parsePlanOptions } from './plan-options.ts';
import { createAclOption, parseAclOption } from './acl-option.ts';
import { createPatchOptions, createWritePatchOptions, parseWritePatchOptions } from './patch-options.ts';

type OnParsed = (command: TransferCommand) => void;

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
    spec: TransferCommandSpec,
    task: (args: readonly string[], options: RawTransferOptions) => TransferOperationAndOperands,
  ): void => {
    const [verb = ''] = spec.usage.split(' ', 1);
    const command = program
      .command(named ? `${verb} [words...]` : spec.usage)
      .description(spec.description)
      .allowExcessArguments(false);
    if (['export', 'copy', 'diff'].includes(command.name())) command.addOption(createAllowReadOnlyOption());
    addTransferHelp(command, spec.hasTwoEnsembles);
    for (const option of groupOptions([...spec.options, ...createHazardOptions(verb), ...createSharedOptions(spec)]))
      command.addOption(option);
    command.action((...values: unknown[]) => {
      // Commander passes the positional arguments, then the options, then the command itself.
      const positionals = values.slice(0, -2).flat().map(String);
      const options = command.opts<RawTransferOptions>();
      const settings = { ...toTransferSettings(options, env, spec.hasTwoEnsembles), ...parseHazardOptions(command) };
      onParsed({
        kind: 'transfer',
        task: applyPointInTimeOptions(
          task(named ? insertConnectionPlaceholders(spec.usage, positionals, settings) : positionals, options),
          options,
        ),
        settings,
        ...(options.savePlan !== undefined && { invocation: { argv, options: command.options } }),
      });
    });
  };
  addReadCommands(add);
  addMirrorCommands(add);
  addMoveCommand(add);
  addDeleteCommand(add);
}

function addReadCommands(add: AddTransferCommand): void {
  addExportCommand(add, [createDataDirOption(), createPointInTimeOption(), createIdentityOption()]);
  add(
    {
      usage: 'diff <sides...>',
      description: 'compare two subtrees, export files or folders, each given as <connect> <path> or FILE',
      hasTwoEnsembles: true,
      isResumable: false,
      options: [
        createPartOption('compare only this subtree of each export file'),
        createEditedOption(),
        ...createConfigFileOptions(),
        createExcludeOption(),
        createSkipIgnoredOption(),
        new Option('--ephemerals', 'include ephemeral znodes'),
        ...createPatchOptions(),
        new Option('--counters', 'count differing sequence counters as differences'),
        new Option(
          '--strict',
          'list all znodes that could not be compared in full, and exit with code 1 for them (default: only those with hidden digest hashes)',
        ),
        new Option(
          '--no-strict',
          'accept ACLs whose digest hashes are hidden, if their users and permissions are equal',
        ),
        createDataDirOption(),
        createPointInTimeOption(),
        createIdentityOption(),
        createAtToOption(),
      ],
    },
    (args, options) => {
      const sides = parseDiffOperands(args, options.subpath ?? '', options.allowEdited === true);
      const [a, b] = applyConfigFileOptions(sides, options);
      return {
        verb: 'diff',
        a,
        b,
        ...(options.counters && { counters: true }),
        ...(options.patch && { patch: true }),
        ...(options.ignoreField && { ignoredFields: options.ignoreField }),
        strict: options.strict,
        ...parseExclusionOptions(options, a, b),
      };
    },
  );
}

const createWriteOptions = (): Option[] => [
  new Option('--inherit-acl', "keep the ACLs of existing znodes, and give new znodes their parent's ACL"),
  createKeepCountersOption(),
  createNoKeepCountersOption(),
  createArchiveOption(),
];

function addMirrorCommands(add: AddTransferCommand): void {
  const mirrorOptions = [
    createPolicyOption(),
    createRemoveExtraOption(),
    createYesOption('do not ask, and allow --remove-extra to delete more than half of the target'),
    createExcludeOption(),
    ...createWritePatchOptions(),
    ...createPlanOptions(),
    createAclOption(),
    ...createWriteOptions(),
    createNoArchiveOption(),
  ];
  add(
    {
      usage: 'import <file> <connect> <path>',
      description: 'import a subtree from an export file (- for standard input) or a folder',
      hasTwoEnsembles: false,
      isResumable: true,
      options: [
        ...mirrorOptions,
        new Option(
          '-p, --parents',
          "create the target's missing parents, with the ACL of the nearest existing ancestor",
        ),
        createSkipIgnoredOption(),
        createNoSkipIgnoredOption(),
        createPartOption('import only this subtree of the file, or with / the whole file'),
        createEditedOption(),
        ...createConfigFileOptions(),
        ...createConfigImportOptions(),
        createKeepUsedCountersOption(),
      ],
    },
    ([file = '', connect = '', path = ''], options) => ({
      verb: 'import',
      // The name of a job folder is a hash in which this key precedes the others.
      ...(options.parents && { parents: true }),
      ...parseMirrorArguments(
        ...applyConfigFileOptions(
          [toExportFileArgument(file, options.subpath ?? '', options.allowEdited === true)],
          options,
        ),
        parseEnsembleSubtreeArguments(connect, path),
        options,
      ),
    }),
  );
  add(
    {
      usage: 'copy <connect> <path> <to-connect> <to-path>',
      description: 'copy a subtree to another path or ensemble',
      hasTwoEnsembles: true,
      isResumable: true,
      options: [
        ...mirrorOptions,
        createDataDirOption(),
        createPointInTimeOption(),
        createIdentityOption(),
        createUndoSessionOption(),
      ],
    },
    ([connect = '', path = '', toConnect = '', toPath = ''], options) => ({
      verb: 'copy',
      ...parseMirrorArguments(
        parseEnsembleSubtreeArguments(connect, path),
        parseEnsembleSubtreeArguments(toConnect, toPath),
        options,
      ),
    }),
  );
}

function addMoveCommand(add: AddTransferCommand): void {
  add(
    {
      usage: 'move <connect> <path> <to-connect> <to-path>',
      description: 'copy a subtree, verify the copy, then delete the source',
      hasTwoEnsembles: true,
      isResumable: true,
      options: [
        createPolicyOption(),
        ...createWriteOptions(),
        createNoArchiveOption(),
        createYesOption('has no effect, because a move asks nothing'),
        createDataDirOption(),
      ],
    },
    ([connect = '', path = '', toConnect = '', toPath = ''], options) => ({
      verb: 'move',
      from: parseEnsembleSubtreeArguments(connect, path),
      to: parseEnsembleSubtreeArguments(toConnect, toPath),
      policy: parseWriteOptions(options).policy,
      keepCounters: options.keepCounters,
      ...(options.yes && { yes: options.yes }),
      ...parseArchiveOption(options),
    }),
  );
}

/** Returns what `import` and `copy` share. The order of the keys is part of a job folder's name. */
const parseMirrorArguments = <Source extends SubtreeOrExportFileArgument>(
  from: Source,
  to: EnsembleSubtreeArgument,
  options: RawTransferOptions,
) => ({
  from,
  to,
  ...parseWriteOptions(options),
  ...parseArchiveOption(options),
  ...parseExclusionOptions(options, from, to),
  ...parseWritePatchOptions(options),
  ...parsePlanOptions(options),
  ...(options.newAcl !== undefined && { newAcl: parseAclOption(options.newAcl) }),
  ...(options.yes && { yes: options.yes }),
});

const createPolicyOption = (): Option =>
  new Option(
    '--policy <policy>',
    'what to do when a target znode exists and differs (default: stop). The unchanged policy overwrites only znodes that have not changed since the export',
  )
    .choices(CONFLICT_POLICIES)
    .argParser(parseConflictPolicy);
const createRemoveExtraOption = (): Option =>
  new Option(
    '--remove-extra',
    'delete znodes that exist only in the target (requires --policy overwrite or unchanged), after all other writes have succeeded',
  );
const createDataDirOption = (): Option =>
  new Option('--data-dir <folder>', "read a source server's data directory to identify container and TTL znodes");
const createAtToOption = (): Option =>
  new Option('--at-to <zxid|time>', 'read the second data directory as of this zxid or time').argParser(
    parsePointInTimeArgument,
  );
const createUndoSessionOption = (): Option =>
  new Option(
    '--undo-session <id>',
    'restore only the znodes that this session changed after --at, each to its previous state (the source must be a data directory)',
  ).argParser(parseSessionIdArgument);
const createEditedOption = (): Option =>
  new Option('--allow-edited', 'accept an edited export file, even if its checksum and counts do not match');
const createPartOption = (what: string): Option =>
  new Option('--subpath <path>', what).argParser(parseExportSubtreePath);

function parseWriteOptions(options: RawTransferOptions): WriteOptions {
  const { policy = 'stop', removeExtra = false, trimLists } = options;
  if (removeExtra && !policyAllowsRemoval(policy) && options.plan === undefined) {
    throw new InvalidArgumentError('--remove-extra requires --policy overwrite or --policy unchanged');
  }
  if (trimLists && policy !== 'overwrite') throw new InvalidArgumentError('--trim-lists requires --policy overwrite');
  return pickWriteOptions({ ...options, policy, removeExtra });
}

function createSharedOptions({ hasTwoEnsembles, isResumable }: TransferCommandSpec): Option[] {
  // Do not validate credentials here. Commander would print an invalid value, including its password.
  const auth = (flags: string, what: string): Option =>
    new Option(flags, what).argParser((text: string, previous: readonly string[] = []) => [...previous, text]);
  return [
    ...(isResumable
      ? [
          new Option('--dry-run', 'preview the result without writing anything'),
          new Option('--resume', 'resume an interrupted run of the same command'),
          new Option('--restart', 'discard an interrupted run and start over').conflicts('resume'),
        ]
      : []),
    new Option('--rate <znodes>', 'process at most this many znodes per second').argParser(parseRateArgument),
    auth(
      '--auth <scheme:credentials>',
      'authenticate with credentials such as digest:user:password (repeatable, env: ZOOSCOPE_AUTH with one entry per line)',
    ),
    ...(hasTwoEnsembles
      ? [
          auth(
            '--auth-from <scheme:credentials>',
            'add credentials for the first ensemble only (env: ZOOSCOPE_AUTH_FROM)',
          ),
          auth(
            '--auth-to <scheme:credentials>',
            'add credentials for the second ensemble only (env: ZOOSCOPE_AUTH_TO)',
          ),
        ]
      : []),
    ...createConnectionCliOptions(hasTwoEnsembles),
    new Option('--no-acl', 'do not read, write or compare ACLs (new znodes get world:anyone:cdrwa)'),
    new Option(
      '--timeout <duration>',
      'session timeout (default: 30s), and time limit of the first connection (default: 10s at a terminal, otherwise 60s)',
    ).argParser(parseTimeoutArgument),
    new Option('--jute-maxbuffer <size>', "specify the servers' jute.maxbuffer setting (default: 1048575)").argParser(
      parseByteLimitArgument,
    ),
    new Option('--json', 'print JSON, one object per line'),
    new Option('-q, --quiet', 'do not print progress or warnings'),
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
  const keepsAcls = options.inheritAcl === true || options.newAcl !== undefined;
  return {
    dryRun: options.dryRun === true || options.savePlan !== undefined,
    acl: options.acl !== false && !keepsAcls,
    ...(keepsAcls && { inheritAcl: true }),
    ...(options.archive === false && { noArchive: true }),
    ...(options.keepUsedCounters && { keepsUsedCounters: true }),
    ...(options.saveLarge && { saveLarge: true }),
    ephemerals: options.ephemerals === true,
    rate: options.rate ?? null,
    resume: chooseResumeMode(options),
    auth: readAuth('ZOOSCOPE_AUTH', '--auth', options.auth),
    authFrom: readAuth('ZOOSCOPE_AUTH_FROM', '--auth-from', options.authFrom),
    authTo: readAuth('ZOOSCOPE_AUTH_TO', '--auth-to', options.authTo),
    ...parseAccessSettings(options, isTwoEnsembleCommand),
    sessionTimeoutMs: options.timeout ?? DEFAULT_SESSION_TIMEOUT_MS,
    ...(options.timeout !== undefined && { connectTimeoutMs: options.timeout }),
    juteMaxBuffer: options.juteMaxbuffer ?? null,
    dataDir: options.dataDir ?? null,
    json: options.json === true,
    quiet: options.quiet === true,
    ...(options.allowReadOnly && { canBeReadOnly: true }),
  };
}

/** A plan is always checked whole. It accepts the znodes that an interrupted run has written. */
function chooseResumeMode({ plan, resume, restart }: RawTransferOptions): TransferCommandSettings['resume'] {
  if (plan !== undefined || restart === true) return 'restart';
  return resume === true ? 'resume' : 'none';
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
