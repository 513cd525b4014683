/** A transfer in this process: its signals, its terminal, its text routines. */

import { setMaxListeners } from 'node:events';
import { installNodeText } from '../../../platform/runtime/node-text.ts';
import { createJob } from '../../../core/transfer/job.ts';
import { signalExitCode } from '../../../app/node/exit-codes.ts';
import { processTerminal } from '../../../app/cli/terminal.ts';
import { runTransfer, type RunTransferOptions } from './run-transfer.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const COLUMNS = 80;
/** Each request that is under way listens to the job's signal; Node suspects a leak above 10. */
const SIGNAL_LISTENERS_MAX = 1_000;

/** Runs it to its end. @returns the exit code */
export function transferFromHere(
  options: Pick<RunTransferOptions, 'command' | 'dataDirectory' | 'logger' | 'stdout' | 'stderr' | 'env'>,
): Promise<number> {
  installNodeText();
  setMaxListeners(SIGNAL_LISTENERS_MAX);
  return runTransfer({
    ...options,
    createJob,
    // Some terminals do not tell.
    columns: process.stderr.isTTY ? process.stderr.columns || COLUMNS : null,
    terminal: processTerminal(),
    onSignal,
    exitNow: (exitCode) => process.exit(exitCode),
  });
}

function onSignal(fn: (exitCode: number) => void): () => void {
  const listeners = SIGNALS.map((name) => {
    const listener = (): void => fn(signalExitCode(name));
    process.on(name, listener);
    return () => void process.off(name, listener);
  });
  return () => listeners.forEach((stop) => stop());
}
