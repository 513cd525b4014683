/** Connects a job of the command line to the signals and the terminal of this process. */

import { createProcessTerminal, type Terminal } from '#app/shared/cli/terminal.ts';
import { getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import type { ProcessSignalHooks } from './interruption.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const DEFAULT_COLUMNS = 80;

export interface ProcessHooks extends ProcessSignalHooks {
  /** The width of the terminal on standard error, or null if standard error is not a terminal. */
  readonly columns: number | null;
  readonly terminal: Terminal;
}

export const createProcessHooks = (): ProcessHooks => ({
  // Some terminals report a width of 0.
  columns: process.stderr.isTTY ? process.stderr.columns || DEFAULT_COLUMNS : null,
  terminal: createProcessTerminal(),
  onSignal,
  exitNow: (exitCode) => process.exit(exitCode),
});

function onSignal(fn: (exitCode: number) => void): () => void {
  const listeners = SIGNALS.map((name) => {
    const listener = (): void => fn(getExitCodeForSignal(name));
    process.on(name, listener);
    return () => void process.off(name, listener);
  });
  return () => listeners.forEach((stop) => stop());
}
