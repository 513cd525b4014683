/** Runs `zooscope top`. */

import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { EXIT_FAILED } from '#app/shared/cli/run-context.ts';
import { EXIT_USAGE, getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import { KeyedError } from '#core/base/keyed-message.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { CancelledError, UsageError, ZooError } from '#core/model/errors.ts';
import { toTrafficJson } from '../core/report-json.ts';
import { formatLocalDateTime } from '#platform/runtime/local-time.ts';
import type { TopCommand, TxnLogInput } from './command.ts';
import { formatTrafficReport } from './format-report.ts';
import { DEFAULT_TEXT_ROWS } from './live-output.ts';
import { measureCapture } from './measure-capture.ts';
import { measureCounters } from './measure-counters.ts';
import { DURATION_IGNORED, type Measurement, type TopDeps } from './measurement.ts';

async function measureTxnLogs(
  { durationMs, limit }: TopCommand,
  { path, range, identityFile }: TxnLogInput,
  deps: TopDeps,
): Promise<Measurement> {
  if (durationMs !== undefined) deps.stderr(DURATION_IGNORED);
  const { withDataDir } = await import('../../data-dir/cli/open-data-dir.ts');
  const { readTxnTraffic } = await import('../core/txn-traffic.ts');
  const report = await withDataDir(path, { ...deps, identityFile }, (dir, readOptions) =>
    readTxnTraffic(dir, range, readOptions, { limit, formatTime: formatLocalDateTime }),
  );
  return { report, footer: [], isInterrupted: false };
}

function measure(command: TopCommand, deps: TopDeps): Promise<Measurement | null> {
  const { input } = command;
  if (input.kind === 'counters') return measureCounters(command, input, deps);
  return input.kind === 'capture' ? measureCapture(command, input, deps) : measureTxnLogs(command, input, deps);
}

/** Returns the exit code. */
export async function runTopCommand(command: TopCommand, deps: TopDeps): Promise<number> {
  try {
    const measurement = await measure(command, deps);
    if (measurement === null) return EXIT_FAILED;
    const { report, footer, isInterrupted } = measurement;
    deps.stdout(
      command.json
        ? toJsonOutputLine(toTrafficJson(report))
        : formatTrafficReport(report, command.limit ?? DEFAULT_TEXT_ROWS, footer),
    );
    if (report.source.kind !== 'none') return isInterrupted ? getExitCodeForSignal('SIGINT') : 0;
    if (command.json) for (const { text } of report.source.notVisible) deps.stderr(`zooscope: ${toSingleLine(text)}\n`);
    return EXIT_FAILED;
  } catch (error) {
    if (error instanceof CancelledError) return getExitCodeForSignal('SIGINT');
    if (!(error instanceof KeyedError)) throw error;
    deps.reportError(error);
    return error instanceof ZooError && !(error instanceof UsageError) ? EXIT_FAILED : EXIT_USAGE;
  }
}
