/** The entry point of the transfer commands. It connects a transfer to the signals and the terminal of this process. */

import { createTransferJob } from '#core/transfer/job.ts';
import { getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import { createProcessTerminal } from '#app/shared/cli/terminal.ts';
import { runTransfer, type TransferCliRunOptions } from './run-transfer.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const DEFAULT_COLUMNS = 80;

/** Runs a transfer command in this process and returns the exit code. */
export function runTransferCommand(
  options: Pick<
    TransferCliRunOptions,
    'command' | 'dataDirectory' | 'logger' | 'stdout' | 'stderr' | 'reportError' | 'env'
  >,
): Promise<number> {
  return runTransfer({
    ...options,
    createJob: createTransferJob,
    // Some terminals report a width of 0.
    columns: process.stderr.isTTY ? process.stderr.columns || DEFAULT_COLUMNS : null,
    terminal: createProcessTerminal(),
    onSignal,
    exitNow: (exitCode) => process.exit(exitCode),
  });
}

function onSignal(fn: (exitCode: number) => void): () => void {
  const listeners = SIGNALS.map((name) => {
    const listener = (): void => fn(getExitCodeForSignal(name));
    process.on(name, listener);
    return () => void process.off(name, listener);
  });
  return () => listeners.forEach((stop) => stop());
}
