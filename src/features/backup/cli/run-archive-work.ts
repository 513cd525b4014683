/** Provides progress, cancellation and error reporting for `zooscope backup verify` and `zooscope backup restore`. */

import { createTerminationSignal, EXIT_FAILED, type CliRunContext } from '#app/shared/cli/run-context.ts';
import { EXIT_USAGE, getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { DamagedArchiveError } from '../core/restore/restore-plan.ts';

/** The command has finished, but the archive lacks data. */
export const EXIT_INCOMPLETE = 3;
const PROGRESS_INTERVAL_MS = 2_000;

export interface ArchiveWorkControl {
  readonly signal: AbortSignal;
  readonly onProgress: (fraction: number) => void;
}

/** Runs `work` and returns the exit code. The progress is printed on standard error, after `activity`. */
export async function runArchiveWork(
  activity: string,
  { deps: { stderr, reportError } }: CliRunContext,
  work: (control: ArchiveWorkControl) => Promise<number>,
): Promise<number> {
  const signal = createTerminationSignal();
  let progress = 0;
  const timer = setInterval(() => stderr(`${activity}: ${Math.floor(progress * 100)}%\n`), PROGRESS_INTERVAL_MS);
  try {
    return await work({ signal, onProgress: (fraction) => (progress = Math.max(progress, fraction)) });
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    if (signal.aborted) return getExitCodeForSignal('SIGINT');
    reportError(error);
    const isUsageError =
      error instanceof UsageError &&
      !(error instanceof DamagedArchiveError) &&
      !['FileFailed', 'BadExport', 'Busy'].includes(error.code);
    return isUsageError ? EXIT_USAGE : EXIT_FAILED;
  } finally {
    clearInterval(timer);
  }
}
