/** Maps the result of a transfer job to the exit code of the command. */

import { UsageError, type ZooError } from '#core/model/errors.ts';
import { failsDryRun } from '#core/model/hazards.ts';
import { countExpectedSkips, isWrittenWithoutAcl } from '#core/model/skip-reasons.ts';
import { failsComparison } from '#core/model/strict-comparison.ts';
import type { JobNodeResult, JobResult } from '#core/transfer/api.ts';
import { EXIT_USAGE } from '#app/shared/node/exit-codes.ts';
import type { TransferCommand, TransferOperationAndOperands } from './parsed-command.ts';

const EXIT_DONE = 0;
/**
 * The exit code of `diff` if it found differences. Other commands use it if some znodes failed or were skipped
 * unexpectedly.
 */
export const EXIT_TRANSFER_INCOMPLETE = 1;
/** The exit code of a job that stopped early and can be continued with `--resume`. */
const EXIT_STOPPED = 3;
/** The exit code of a job that stopped early and cannot be resumed. */
export const EXIT_TRANSFER_FAILED = 4;

/** The error codes that indicate invalid usage, provided that the job has not written anything. */
const USAGE_CODES = [
  'AclNotAccepted',
  'BadExport',
  'FileExists',
  'SystemPath',
  'RootRefused',
  'IntoItself',
  'BadConnectString',
  'BadPath',
  'InvalidPath',
  'BadOptions',
  'InvalidParams',
  'AlreadyRunning',
  'LogMismatch',
  'NotInFile',
  'NothingWritten',
  'PlanMismatch',
  'NoNode',
];

/**
 * The error codes with which a job stops because existing znodes in the target differ from the source. In a dry run,
 * these codes are not a failure. They only show that the real job would be incomplete.
 */
const CONFLICT_CODES = ['Exists', 'MoveIncomplete'];

/** Returns whether a job stopped, or in a dry run would stop, because znodes in the target differ. */
export const hasStoppedOnConflict = ({ failure }: JobResult): boolean =>
  failure !== null && CONFLICT_CODES.includes(failure.code);

/**
 * Returns whether the job failed because the path was a pipe, a device or a directory instead of a file. That is a
 * usage error, so a retry cannot help.
 */
const isNotRegularFile = (failure: ZooError): boolean =>
  failure instanceof UsageError &&
  ['reason.file.device', 'reason.file.folder', 'reason.file.windowsName'].includes(failure.reason?.key ?? '');

export interface TransferExitCodeInput {
  readonly end: JobResult;
  readonly isDiff: boolean;
  /** See `failsComparison`. */
  readonly isStrict?: boolean | undefined;
  readonly isFilteredDeletion: boolean;
  readonly dryRun: boolean;
  /** Whether the job reads an export file. If so, an unreadable file counts as a usage error. */
  readonly readsFile: boolean;
  /** The number of existing znodes that were skipped because the policy is `skip`. */
  readonly skipped: number;
  /** The number of znodes that were written without their original ACL. */
  readonly withoutAcl: number;
}

/** Returns the exit code of a job that was not interrupted by a signal. */
export function getTransferExitCode(input: TransferExitCodeInput): number {
  const { end, dryRun } = input;

  if (dryRun && hasStoppedOnConflict(end)) return EXIT_TRANSFER_INCOMPLETE;
  if (end.failure?.code === 'TooManyCounterSteps') return EXIT_TRANSFER_INCOMPLETE;
  // A dry run finds a misspelled exclusion, or a difference from a plan, only at its end.
  if (dryRun && ['BadOptions', 'BadPlan', 'PlanMismatch'].includes(end.failure?.code ?? '')) return EXIT_USAGE;

  if (end.state === 'stopped' || end.state === 'cancelled') return getEarlyStopExitCode(input);
  if (failsDryRun(end.hazards)) return EXIT_TRANSFER_INCOMPLETE;
  return hasFoundDifferences(input) || isIncomplete(input) || end.mayMixStates ? EXIT_TRANSFER_INCOMPLETE : EXIT_DONE;
}

function getEarlyStopExitCode({ end, readsFile }: TransferExitCodeInput): number {
  const { failure, resumable, progress } = end;
  const { create, change, remove } = progress.counts;

  // Return the exit code for a usage error only if the job wrote nothing. The same errors can also occur after some
  // writes, for example if the file changes during an import.
  const hasWritten = create + change + remove > 0;
  if (failure !== null && isUsageFailure(failure, readsFile) && !hasWritten) return EXIT_USAGE;

  return resumable ? EXIT_STOPPED : EXIT_TRANSFER_FAILED;
}

function isUsageFailure(failure: ZooError, readsFile: boolean): boolean {
  const isUnreadableInput = readsFile && failure.code === 'FileFailed';
  return USAGE_CODES.includes(failure.code) || isUnreadableInput || isNotRegularFile(failure);
}

/** Whether the job is a diff, and its sides differ or may differ. */
function hasFoundDifferences({ end, isDiff, isStrict }: TransferExitCodeInput): boolean {
  if (!isDiff) return false;
  if (end.lacksTransactions) return true;

  const { create, change, remove } = end.progress.counts;
  const hasUncompared = (end.warnings ?? []).some(({ kind }) => failsComparison(kind, isStrict));
  return hasUncompared || create + change + remove + (end.counters?.unknown ?? 0) > 0;
}

/** Whether a znode failed, was written without its ACL, or was skipped unexpectedly. */
function isIncomplete({ end, isFilteredDeletion, skipped, withoutAcl }: TransferExitCodeInput): boolean {
  const { counts, leftOut } = end.progress;
  const expectedSkips = countExpectedSkips(leftOut, isFilteredDeletion);

  return counts.fail > 0 || withoutAcl > 0 || counts.leave > expectedSkips + skipped;
}

/** The numbers of znodes that `--policy skip` skipped, and of those that were written without their ACL. */
export interface IncompleteNodeCounts {
  skipped: number;
  withoutAcl: number;
}

export function countIncompleteNodes(
  count: IncompleteNodeCounts,
  task: TransferOperationAndOperands,
  items: readonly JobNodeResult[],
): void {
  if ('policy' in task && task.policy === 'skip')
    count.skipped += items.filter(({ action, reason }) => action === 'leave' && reason === 'exists').length;
  count.withoutAcl += items.filter(isWrittenWithoutAcl).length;
}

/**
 * Returns the exit code of the process for a job that has ended.
 *
 * @param interrupted The exit code for the signal that interrupted the job, or null if the job was not interrupted.
 */
export function chooseExitCode(
  { task, settings }: TransferCommand,
  jobResult: JobResult,
  interrupted: number | null,
  count: IncompleteNodeCounts,
): number {
  if (jobResult.state === 'cancelled' && interrupted !== null) return interrupted;
  return getTransferExitCode({
    end: jobResult,
    isDiff: task.verb === 'diff',
    isStrict: task.verb === 'diff' ? task.strict : undefined,
    isFilteredDeletion: task.verb === 'delete' && task.where !== undefined,
    dryRun: settings.dryRun,
    readsFile: task.verb === 'import' || task.verb === 'diff',
    ...count,
  });
}
