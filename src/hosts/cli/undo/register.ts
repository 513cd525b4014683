/** Registers `zooscope undo`. It belongs to the host, because it has the output of both the console and the transfers. */

import { InvalidArgumentError } from 'commander';
import type { RawConnectionCliOptions } from '#app/connections/cli/access/access-options.ts';
import { createEnsembleConnectionOptions, readAuthFromEnv } from '#app/connections/cli/one-ensemble-options.ts';
import { parseAuthArguments, parseByteLimitArgument } from '#app/shared/cli/arguments.ts';
import { addHelpExamples } from '#app/shared/cli/help-examples.ts';
import type { CliCommandRegistration } from '#app/shared/cli/registration.ts';
import { createYesOption } from '#app/shared/cli/yes-option.ts';
import { LOGIN_OPTIONS, parseLoginOptions } from './login-options.ts';
import type { ParsedUndoCommand, UndoFlags } from './parsed-command.ts';

const HELP_FOOTER = `
The undo connects as the original command did, and needs its credentials again.
An option for logging in replaces the original login.

Exit codes: 0 success, 1 not or only partly undone, 2 usage error or refused,
3 connection failed or stopped early, 130 interrupted.
Documentation: docs/undo.md
`;

export const undoCli: CliCommandRegistration<ParsedUndoCommand> = {
  kind: 'undo',
  group: 'Znodes:',
  order: 195,
  define(program, onParsed, _argv, env) {
    const command = program
      .command('undo')
      .description('revert an earlier change, or list the history')
      .argument('[id]', 'the ID that the command printed (default: only list the changes)')
      .option('--dry-run', 'preview the result without writing anything')
      .option('--patch', 'with --dry-run, print the changed settings or lines, with secrets masked')
      .addOption(createYesOption())
      .option('--overwrite', "also revert the znodes that have changed since, which discards other clients' changes")
      .option('--partial', 'undo a part of a transaction if the rest has changed since')
      .option('--confirm-target', 'undo the change even if the ensemble may be another one')
      .option(
        '--accept-acl',
        'also restore a private value whose znode has more readers now, or a deleted znode whose ACL was hidden',
      )
      .option(
        '--accept-table-version',
        'undo the overwrite of a ClickHouse table even if that leaves its versions unequal',
      )
      .option('--keep-counters', 'restore all sequence counters, without the limit of 10,000 steps')
      .option('--no-keep-counters', 'restore no sequence counter or version')
      .option(
        '--jute-maxbuffer <size>',
        "specify the servers' jute.maxbuffer setting (default: that of the original command)",
        parseByteLimitArgument,
      )
      .addHelpText('after', HELP_FOOTER);
    for (const option of createEnsembleConnectionOptions())
      if (['auth', 'timeout', 'json', ...LOGIN_OPTIONS].includes(option.attributeName())) command.addOption(option);
    addHelpExamples(command, [
      ['List the recent changes', 'zooscope undo'],
      ['Preview the undo of one', 'zooscope undo 1a2b3c4d --dry-run'],
    ]).action((id: string | undefined, options: UndoFlags & RawConnectionCliOptions & { auth?: string[] }) => {
      // A script whose variable is empty must not take the list for a successful undo.
      if (id === undefined && options.yes === true)
        throw new InvalidArgumentError('--yes needs the ID of a change. Run "zooscope undo" to list the changes');
      if (options.patch && !options.dryRun) throw new InvalidArgumentError('--patch requires --dry-run');

      const auth =
        options.auth === undefined ? readAuthFromEnv(env, 'ZOOSCOPE_AUTH') : parseAuthArguments(options.auth);
      onParsed({ ...options, kind: 'undo', id, auth, login: parseLoginOptions(options) });
    });
  },
  run: async (command, context) => (await import('./run-undo.ts')).runUndo(command, context),
};
