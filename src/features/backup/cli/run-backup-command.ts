/** Runs `zooscope backup run`. */

import { toJsonOutputLine } from '../../../app/cli/json.ts';
import {
  createClientCommandDeps,
  createTerminationSignal,
  EXIT_FAILED,
  type CliRunContext,
} from '../../../app/cli/run-context.ts';
import { EXIT_USAGE, getExitCodeForSignal } from '../../../app/node/exit-codes.ts';
import { toSingleLine } from '../../../core/model/display-escape.ts';
import { UsageError, ZooError } from '../../../core/model/errors.ts';
import type { BackupEvent } from '../core/run-options.ts';
import { runBackup } from '../node/run-backup.ts';
import { openSourceFromArguments } from './open-source.ts';
import { createTextEventPrinter, formatFileCount, printJsonEvent } from './print-run-events.ts';
import type { RunTask } from './run-command.ts';

const EXIT_INCOMPLETE = 3;

export async function runBackupCommand(task: RunTask, context: CliRunContext): Promise<number> {
  const { deps, files } = context;
  const { options, json } = task;
  const signal = createTerminationSignal();
  const printer = createTextEventPrinter();
  const run = { hasStarted: false };
  const onEvent = (event: BackupEvent): void => {
    run.hasStarted = true;
    if (json) printJsonEvent(event);
    else printer.print(event);
  };
  try {
    const source = await openSourceFromArguments(
      task.source,
      { ...createClientCommandDeps(context), signal },
      (message) => onEvent({ event: 'warning', message }),
    );
    const result = await runBackup({ ...options, source, cliEntry: files.cliEntry, signal, onEvent });
    printer.clear();
    const { state, ...totals } = result;
    if (json) deps.stdout(toJsonOutputLine({ event: state, ...totals }));
    else
      deps.stdout(
        `${state === 'stopped' ? 'Stopped after writing' : 'Wrote'} ${formatFileCount(result.newFiles, result.newBytes)}\n`,
      );
    if (state === 'stopped') return options.follow ? 0 : getExitCodeForSignal('SIGINT');
    return result.newGaps > 0 || result.damagedFiles > 0 || result.hookFailed || result.unreadable > 0
      ? EXIT_INCOMPLETE
      : 0;
  } catch (error) {
    printer.clear();
    if (!(error instanceof ZooError)) throw error;
    if (signal.aborted) return getExitCodeForSignal('SIGINT');
    if (json) deps.stdout(toJsonOutputLine({ event: 'failed', code: error.code, message: error.message }));
    deps.stderr(`zooscope: ${toSingleLine(error.message)}\n`);
    // A busy archive and a full or failing disk are not mistakes in the command line.
    const isUsage =
      error instanceof UsageError && error.code !== 'Busy' && !/\((?:ENOSPC|EDQUOT|EIO)\)/.test(error.message);
    return isUsage && !run.hasStarted ? EXIT_USAGE : EXIT_FAILED;
  }
}
