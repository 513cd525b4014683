/** Defines the syntax of `zooscope backup verify` and `zooscope backup restore`. */

import { Option, type Command } from 'commander';
import { addHelpExamples } from '#app/shared/cli/help-examples.ts';
import {
  createIdentityOption,
  parsePointInTimeArgument,
  type PointInTimeArgument,
} from '#app/shared/cli/server-files/data-dir-arguments.ts';
import { parseEpochArgument } from '../../data-dir/cli/epoch-argument.ts';

export interface VerifyTask {
  readonly verb: 'verify';
  readonly archive: string;
  readonly identity?: string;
  /** Whether a follower has started this process. Its temporary identity is then the first line of standard input. */
  readonly automatic?: boolean;
  readonly json?: boolean;
}

export interface RestoreTask {
  readonly verb: 'restore';
  readonly archive: string;
  readonly to: string;
  readonly at?: PointInTimeArgument;
  readonly epoch?: number;
  readonly keepSessions?: boolean;
  readonly acceptIncomplete?: boolean;
  readonly identity?: string;
  readonly json?: boolean;
}

const DOCUMENTATION = 'Documentation: docs/reference/backups.md';

export function addVerifyCommand(backup: Command, onParsed: (task: VerifyTask) => void): void {
  addHelpExamples(backup.command('verify'), [
    ['Prove that an archive can be restored', 'zooscope backup verify ./archive'],
  ])
    .description('check every checksum, restore every snapshot, replay the logs and compare the digests')
    .argument('<archive>', 'the folder of the archive')
    .addOption(createIdentityOption())
    .addOption(new Option('--automatic').hideHelp())
    .option('--json', 'print JSON')
    .allowExcessArguments(false)
    .addHelpText(
      'after',
      `\nWithout --identity, only the checksums of an encrypted archive are checked.\nExit codes: 0 no damage found, 1 the archive is damaged, unreadable or has no recovery point,\n2 usage error, no archive or wrong identity, 3 the newest export is incomplete, 130 interrupted.\n${DOCUMENTATION}\n`,
    )
    .action((archive: string, options: Omit<VerifyTask, 'verb' | 'archive'>) =>
      onParsed({ verb: 'verify', archive, ...options }),
    );
}

export function addRestoreCommand(backup: Command, onParsed: (task: RestoreTask) => void): void {
  addHelpExamples(backup.command('restore'), [
    ['Restore the newest state', 'zooscope backup restore ./archive --to ./restored'],
    ['Restore the state before a mistake', "zooscope backup restore ./archive --at '2026-01-31 14:05' --to ./restored"],
  ])
    .description('write a data directory with the state at a point in time')
    .argument('<archive>', 'the folder of the archive')
    .requiredOption('--to <data-dir>', 'the dataDir in which to create version-2')
    .option('--at <zxid|time>', 'the recovery point (default: the newest)', parsePointInTimeArgument)
    .option(
      '--epoch <number>',
      "the epoch at which the servers start (default: at least 1000 above the archive's highest)",
      parseEpochArgument,
    )
    .option('--keep-sessions', 'keep the sessions and their ephemeral znodes (two clients may then hold one lock)')
    .option('--accept-incomplete', 'restore an export of a chroot, or one that lacks znodes or password hashes')
    .addOption(createIdentityOption())
    .option('--json', 'print JSON')
    .allowExcessArguments(false)
    .addHelpText(
      'after',
      `\nIf the command fails, it writes nothing.\nExit codes: 0 restored, 1 a file is damaged or cannot be read or written,\n2 usage error (such as existing data, an incomplete export, no such recovery point or a missing identity), 130 interrupted.\n${DOCUMENTATION}\n`,
    )
    .action((archive: string, options: Omit<RestoreTask, 'verb' | 'archive'>, command: Command) => {
      if (options.to === '') command.error('error: --to requires the path of a folder');
      onParsed({ verb: 'restore', archive, ...options });
    });
}
