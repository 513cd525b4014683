/** The entry point of the transfer commands. */

import { createTransferJob } from '#core/transfer/job.ts';
import { createProcessHooks } from './process-hooks.ts';
import { runTransfer, type TransferCliRunOptions } from './run-transfer.ts';

/** Runs a transfer command in this process and returns the exit code. */
export function runTransferCommand(
  options: Pick<
    TransferCliRunOptions,
    'command' | 'dataDirectory' | 'logger' | 'stdout' | 'stderr' | 'reportError' | 'env'
  >,
): Promise<number> {
  return runTransfer({ ...options, ...createProcessHooks(), createJob: createTransferJob });
}
