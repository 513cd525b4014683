/** Shows the recent traffic while a live source is being measured. */

import { createOutputGate, warnAboutOutputGap } from '#app/shared/cli/output-gate.ts';
import type { TrafficReport } from '../contract/report.ts';
import type { TopCommand } from './command.ts';
import { formatTrafficReport, formatTrafficScreen } from './format-report.ts';
import { canShowScreen, openScreen, type Screen } from './screen.ts';

export const DEFAULT_TEXT_ROWS = 20;
export const LIVE_WINDOW_MS = 10_000;
const TEXT_INTERVAL_MS = 5_000;

export interface LiveOutputDeps {
  readonly stdout: (text: string) => void;
  readonly getReport: (limit: number | undefined) => TrafficReport;
  /** The lines under the tables. */
  readonly footer: readonly string[];
  /** Ends the measurement. */
  readonly stop: () => void;
}

export interface LiveOutput {
  update(): void;
  close(): void;
}

/** Without a terminal, a measurement of a fixed length prints only its result. */
export const hasLiveOutput = ({ json, durationMs }: TopCommand): boolean =>
  !json && (canShowScreen() || durationMs === undefined);

/** The screen opens at the first update, so that it does not hide a password prompt of sudo or ssh. */
function createScreenOutput(limit: number | undefined, { getReport, footer, stop }: LiveOutputDeps): LiveOutput {
  const help = `Press ${process.stdin.isTTY ? 'q' : 'Ctrl-C'} to stop and print the totals.`;
  let screen: Screen | undefined;
  return {
    update() {
      screen ??= openScreen((size) => formatTrafficScreen(getReport(limit), size, [...footer, help]), stop);
      screen.draw();
    },
    close: () => screen?.close(),
  };
}

function createTextOutput(limit: number | undefined, { stdout, getReport, footer, stop }: LiveOutputDeps): LiveOutput {
  let dueMs = 0;
  const admitReport = createOutputGate(process.stdout, (gap) => warnAboutOutputGap(gap, 'report'));
  // The program that reads the output may end, as `head` does.
  process.stdout.on('error', stop);
  return {
    update() {
      if (performance.now() < dueMs) return;
      dueMs = performance.now() + TEXT_INTERVAL_MS;
      if (admitReport()) stdout(`${formatTrafficReport(getReport(limit), limit ?? DEFAULT_TEXT_ROWS, footer)}\n`);
    },
    close: () => void process.stdout.off('error', stop),
  };
}

export function createLiveOutput(command: TopCommand, deps: LiveOutputDeps): LiveOutput | null {
  if (!hasLiveOutput(command)) return null;
  return (canShowScreen() ? createScreenOutput : createTextOutput)(command.limit, deps);
}
