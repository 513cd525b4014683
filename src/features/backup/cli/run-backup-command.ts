/** Runs `zooscope backup run`. */

import { formatExactDuration } from '#core/base/units.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import {
  createClientCommandDeps,
  createTerminationSignal,
  EXIT_FAILED,
  type CliRunContext,
} from '#app/shared/cli/run-context.ts';
import { EXIT_USAGE, getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import type { BackupEvent } from '../core/run-options.ts';
import { previewRetention } from '../node/preview-retention.ts';
import { runBackup } from '../node/run-backup.ts';
import { describeShortRetention } from './duration.ts';
import { openSourceFromArguments } from './open-source.ts';
import { createJsonEventPrinter, createTextEventPrinter, formatFileCount } from './print-run-events.ts';
import { isCompleteExport } from '../core/manifest.ts';
import { EXIT_INCOMPLETE } from './run-archive-work.ts';
import type { RunTask } from './run-command.ts';

async function printDryRun({ options, json }: RunTask, { deps }: CliRunContext, signal: AbortSignal): Promise<number> {
  const { keepMs } = options;
  const { removed, damaged } = await previewRetention(options, signal);
  const bytes = removed.reduce((sum, file) => sum + file.bytes, 0);
  const paths = removed.map(({ path }) => path);
  const lines = [
    `Retention: ${keepMs === null ? 'unlimited' : formatExactDuration(keepMs)}`,
    ...damaged.map((path) => `Damaged or missing: ${path}`),
    `Would remove ${formatFileCount(removed.length, bytes)}`,
    ...paths.map((path) => `  ${path}`),
    'Nothing was changed. A real run first copies new data, which can make more old files unnecessary.',
  ];
  deps.stdout(json ? toJsonOutputLine({ event: 'dryRun', keepMs, paths, bytes, damaged }) : `${lines.join('\n')}\n`);
  return 0;
}

export async function runBackupCommand(task: RunTask, context: CliRunContext): Promise<number> {
  const { deps, files } = context;
  const { options, json } = task;
  const signal = createTerminationSignal();
  const printer = createTextEventPrinter();
  const printJsonEvent = createJsonEventPrinter();
  const run = { hasStarted: false };
  const onEvent = (event: BackupEvent): void => {
    run.hasStarted = true;
    if (json) printJsonEvent(event);
    else printer.print(event);
  };
  deps.stderr(describeShortRetention(options.keepMs));
  try {
    if (task.dryRun) return await printDryRun(task, context, signal);
    const source = await openSourceFromArguments(
      task.source,
      task.options.archive,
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
    if (result.mayLackData) return EXIT_INCOMPLETE;
    return result.newGaps > 0 || result.damagedFiles > 0 || result.hookFailed || !isCompleteExport(result)
      ? EXIT_INCOMPLETE
      : 0;
  } catch (error) {
    printer.clear();
    if (!(error instanceof ZooError)) throw error;
    if (signal.aborted) return getExitCodeForSignal('SIGINT');
    deps.reportError(error, { event: 'failed', code: error.code, message: error.message });
    // A busy archive and a full or failing disk are not mistakes in the command line.
    const isUsage =
      error instanceof UsageError && error.code !== 'Busy' && !/\((?:ENOSPC|EDQUOT|EIO)\)/.test(error.message);
    return isUsage && !run.hasStarted ? EXIT_USAGE : EXIT_FAILED;
  }
}
