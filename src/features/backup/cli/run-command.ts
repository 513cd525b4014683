/** Defines the syntax of `zooscope backup run`. */

import { InvalidArgumentError, type Command } from 'commander';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { addHelpExamples, type HelpExample } from '#app/shared/cli/help-examples.ts';
import { DEFAULT_SNAPSHOT_INTERVAL_MS, type BackupRunOptions } from '../core/run-options.ts';
import { parsePeriodArgument } from './duration.ts';
import {
  addSourceOptions,
  parseSourceArguments,
  SOURCE_HELP_TEXT,
  type RawSourceOptions,
  type SourceArguments,
} from './source-options.ts';
import { addUnattendedOptions, type UnattendedRequest } from './unattended-options.ts';

export interface RunTask {
  readonly verb: 'run';
  readonly source: SourceArguments;
  /** Set if the command is to be printed instead of run. */
  readonly unattended: UnattendedRequest | null;
  readonly options: BackupRunOptions;
  readonly dryRun: boolean;
  readonly json: boolean;
}

interface RunOptions extends RawSourceOptions {
  readonly to: string;
  readonly follow?: boolean;
  readonly dryRun?: boolean;
  readonly requireArchive?: boolean;
  readonly requireMount?: string;
  readonly keep?: number;
  readonly snapshotInterval?: number;
  readonly encryptTo?: string[];
  readonly hook?: string;
}

const EXAMPLES: readonly HelpExample[] = [
  ['Copy what is new since the last run', 'zooscope backup run /etc/zookeeper/conf/zoo.cfg --to ./archive'],
  [
    'Copy every transaction, and keep a week',
    'zooscope backup run /etc/zookeeper/conf/zoo.cfg --to ./archive --follow --keep 7d',
  ],
  [
    'Print a systemd unit that follows a server over SSH',
    'zooscope backup run backup@zk1:/var/lib/zookeeper --to ./archive --print-systemd',
  ],
];
const EVERYDAY_FLAGS = ['--to', '--follow', '--keep', '--log-dir', '--encrypt-to', '--json', '--print-systemd'];

const FOOTER = `
${SOURCE_HELP_TEXT}

This command does not modify the server's files or znodes. An AdminServer saves each snapshot itself.
Exit codes: 0 complete, or --follow was stopped, 1 failed, the source has no transaction logs,
or another run is using the archive, 2 usage error, 3 complete, but with a new gap, a failed hook,
unreadable znodes or password hashes, damage in the archive or a source that is a stopped ensemble member,
130 interrupted.
Documentation: docs/backups.md
`;

function parseNonEmpty(text: string): string {
  if (text.trim() === '') throw new InvalidArgumentError('The value must not be empty.');
  return text;
}

export function addRunCommand(backup: Command, onParsed: (task: RunTask) => void, env: EnvironmentVariables): void {
  const command = addHelpExamples(backup.command('run'), EXAMPLES, EVERYDAY_FLAGS)
    .description('copy snapshots and transaction logs into an archive, once or continuously')
    .argument('[source]', "a server's data directory or zoo.cfg, or another source that --help lists")
    .requiredOption('--to <archive>', 'the folder of the archive, which is created if necessary', parseNonEmpty)
    .option('--follow', 'keep copying until stopped, and verify the archive once an hour')
    .option(
      '--keep <duration>',
      'remove recovery points older than this, such as 7d; m means minutes (default: keep all)',
      parsePeriodArgument,
    )
    .option(
      '--snapshot-interval <duration>',
      "copy the server's snapshots at most this often (default: 6h)",
      parsePeriodArgument,
    )
    .option('--dry-run', 'list the files that --keep would remove now, and change nothing')
    .option('--require-archive', 'fail instead of creating a new archive')
    .option('--require-mount <folder>', 'fail unless a volume is mounted at this folder', parseNonEmpty)
    .option('--log-dir <folder>', "the server's dataLogDir, if it has one", parseNonEmpty)
    .option(
      '--encrypt-to <recipient>',
      'encrypt to this age public key, or to the keys in this file; can be repeated',
      (text: string, previous: string[] = []) => [...previous, text],
    )
    .option(
      '--hook <command>',
      'run this shell command after each new file, whose path is in ZOOSCOPE_BACKUP_FILE',
      parseNonEmpty,
    )
    .option('--json', 'print events as JSON, one object per line')
    .allowExcessArguments(false)
    .addHelpText('after', FOOTER);
  addSourceOptions(command);
  const getUnattendedRequest = addUnattendedOptions(command);
  command.action((source: string | undefined, options: RunOptions) => {
    onParsed({
      verb: 'run',
      source: parseSourceArguments(source, options, env),
      unattended: getUnattendedRequest(),
      dryRun: options.dryRun ?? false,
      json: options.json ?? false,
      options: {
        archive: options.to,
        requireArchive: options.requireArchive,
        requireMount: options.requireMount,
        follow: options.follow ?? false,
        keepMs: options.keep ?? null,
        snapshotIntervalMs: options.snapshotInterval ?? DEFAULT_SNAPSHOT_INTERVAL_MS,
        encryptTo: options.encryptTo ?? [],
        hook: options.hook ?? null,
      },
    });
  });
}
