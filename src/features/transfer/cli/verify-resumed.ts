/**
 * Checks the result of an import or a copy whose job folder lacks `routed`. Its SSH host is unknown, so
 * its progress may belong to a copy of this ensemble.
 */

import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import type { JobFactory } from '#core/transfer/api.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import { EXIT_TRANSFER_INCOMPLETE } from './exit-code.ts';
import { prepareTransferJobSpec, toTransferJobOptions } from './job-input.ts';
import type { TransferCommand } from './parsed-command.ts';
import type { TransferSourceAndTarget } from './transfer-sides.ts';

interface VerificationOptions extends Omit<Parameters<typeof prepareTransferJobSpec>[2], 'signal'> {
  readonly command: TransferCommand;
  readonly createJob: JobFactory;
}

/** Repeats the finished job as a dry run, and returns the exit code. */
export async function verifyResumedJob(sides: TransferSourceAndTarget, options: VerificationOptions): Promise<number> {
  const command = { ...options.command, settings: { ...options.command.settings, dryRun: true } };
  const signal = new AbortController().signal;
  if (!command.settings.quiet) options.stderr('zooscope: checking the znodes that the interrupted run has written\n');
  const spec = await prepareTransferJobSpec({ ...sides, command }, false, { ...options, signal });
  const { state, progress, failure } = await options
    .createJob(spec, toTransferJobOptions(command), {
      clock: nodeJsClock,
      tools: nodeJsTransferPlatformUtils,
      log: null,
      before: null,
      onItems: () => undefined,
      onProgress: () => undefined,
    })
    .run();

  const pending = progress.counts.create + progress.counts.change + progress.counts.remove;
  if (state === 'done' && pending === 0) return 0;

  const cause = failure === null ? '' : `: ${toSingleLine(failure.message)}`;
  const problem =
    state === 'done' ? `the target still differs in ${formatNodeCount(pending)}` : `the check stopped${cause}`;
  options.stderr(
    `zooscope: ${problem}. The interrupted run may have used another SSH host or address. Run the command again without --resume\n`,
  );
  return EXIT_TRANSFER_INCOMPLETE;
}
