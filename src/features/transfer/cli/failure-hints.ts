/** Adds causes and hints to the error message of a failed transfer. */

import { omitRepeatedAddresses, withLikelyCause } from '#app/connections/cli/access/connection-failures.ts';
import { UsageError } from '#core/model/errors.ts';
import { ENGLISH_INCONSISTENCY_REASONS } from '#core/model/result-reasons.ts';
import { failsComparison } from '#core/model/strict-comparison.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { EXPORT_WAS_EDITED_MESSAGE_KEY } from '#core/transfer/format/layout.ts';
import { STANDARD_STREAM_ARGUMENT } from '#platform/transfer/standard-streams.ts';
import { hasStoppedOnConflict } from './exit-code.ts';
import type { TransferCommand, TransferOperationAndOperands } from './parsed-command.ts';
import type { TransferSourceAndTarget } from './transfer-sides.ts';

/**
 * Appends the reason for the connection failure to an Unreachable error. The job itself reports only that it timed out.
 */
function addConnectionFailure(jobResult: JobResult, connectionFailure: string | null): JobResult {
  if (connectionFailure === null || jobResult.failure?.code !== 'Unreachable') return jobResult;
  const { message } = jobResult.failure;
  if (message.includes(connectionFailure)) return jobResult;
  const cause = omitRepeatedAddresses(message, connectionFailure);
  return { ...jobResult, failure: new UsageError('Unreachable', `${message}. Last error: ${cause}`) };
}

/**
 * Adds a hint to a NoNode failure if the chroot itself does not exist, because the user may have mistyped the chroot.
 */
async function addMissingChrootHint(jobResult: JobResult, sides: TransferSourceAndTarget): Promise<JobResult> {
  const { failure } = jobResult;
  if (failure?.code !== 'NoNode') return jobResult;
  const chroot = await sides.findMissingChroot();
  return chroot === null
    ? jobResult
    : { ...jobResult, failure: new UsageError('NoNode', `the chroot ${chroot} does not exist: ${failure.message}`) };
}

/** If a command-line option can fix the job's failure, appends a hint about that option to the error message. */
function addOptionHint(jobResult: JobResult, verb: TransferOperationAndOperands['verb']): JobResult {
  const { failure } = jobResult;
  if (!(failure instanceof UsageError)) return jobResult;
  const isExport = verb === 'export';
  if (verb === 'import' && failure.reason?.key === 'reason.noParent')
    return { ...jobResult, failure: new UsageError(failure.code, `${failure.message}, or use --parents`) };
  if (isExport && failure.code === 'FileExists') {
    return {
      ...jobResult,
      failure: new UsageError(failure.code, `${failure.message}. Use --overwrite-file to overwrite it`),
    };
  }
  if (failure.code === 'FolderHasExtraFiles')
    return {
      ...jobResult,
      failure: new UsageError(failure.code, `${failure.message}, or delete them with --remove-extra`),
    };
  if (isExport && failure.reason?.key === 'reason.file.device')
    return {
      ...jobResult,
      failure: new UsageError(failure.code, `${failure.message}. Use -o - to write to standard output`, failure.reason),
    };
  if (failure.reason?.key !== EXPORT_WAS_EDITED_MESSAGE_KEY) return jobResult;
  return {
    ...jobResult,
    failure: new UsageError(
      failure.code,
      `${failure.message}. If you edited the file on purpose, use --allow-edited. Otherwise export again with -o FILE, because a shell may have garbled the text`,
      failure.reason,
    ),
  };
}

/** Returns the sentence that follows the message of a conflict. Resuming would only stop there again. */
export function formatConflictAdvice(
  { task, hasAutomaticArchive }: TransferCommand,
  result: JobResult,
  hasArchive: boolean,
): string {
  const reasonKey = result.failure instanceof UsageError ? result.failure.reason?.key : undefined;
  if (!hasStoppedOnConflict(result) || reasonKey === 'reason.moveAclMasked') return '';

  const overwrites = 'policy' in task && task.policy === 'overwrite';
  const archive = hasArchive && !hasAutomaticArchive ? ', with another --archive file' : '';
  if (reasonKey === 'reason.moveIncomplete' || reasonKey === 'reason.moveSourceDeleted') {
    const option = overwrites ? '--restart' : '--policy overwrite';
    return `. If an application writes to the source, stop it first. Then run the move again with ${option}${archive}`;
  }
  if (overwrites) return '';

  const skip = task.verb === 'move' ? '' : ', or --policy skip to skip them';
  return `. Use --policy overwrite to overwrite conflicting znodes${skip}${archive}`;
}

/** Explains the exit code 1 of a finished export, copy or diff whose result is not certain. */
export function describeUnprovedResult(task: TransferOperationAndOperands, result: JobResult): string[] {
  if (result.state !== 'done') return [];

  if (task.verb === 'export' && result.mayMixStates) {
    const { consistency } = result;
    const isStream = task.file === STANDARD_STREAM_ARGUMENT;
    const reason =
      consistency?.consistent === false && !isStream ? ` (${ENGLISH_INCONSISTENCY_REASONS[consistency.reason]})` : '';
    const advice =
      isStream && task.format === undefined
        ? 'Use --consistent to wait for one state'
        : 'Export it again when it is quiet';
    return [
      `the export was written, but the subtree changed meanwhile and consistency was not proved${reason}, so znodes may be missing or outdated. ${advice}, or accept such an export with --no-consistent`,
    ];
  }

  if (result.mayMixStates) {
    // Only a target that was empty has no znodes of its own to lose.
    const advice =
      result.atomicity === 'unplanned'
        ? 'Correct them by copying again with --policy overwrite --remove-extra'
        : 'Copy it again';
    return [
      `the source changed while it was read, so znodes in the target may be missing, repeated or outdated. ${advice}, leave the busy branch out with --exclude, or accept such a copy with --no-consistent`,
    ];
  }

  const usesDefault = task.verb === 'diff' && task.strict === undefined;
  if (!usesDefault || !result.warnings?.some(({ kind }) => failsComparison(kind, undefined))) return [];
  return [
    'the passwords in some ACLs may differ, because their digest hashes are hidden. Use credentials with ADMIN permission, or accept hidden hashes with --no-strict',
  ];
}

const isAboutArchive = ({ message }: Error, task: TransferOperationAndOperands): boolean =>
  'archive' in task && task.archive !== undefined && message.includes(task.archive);

export async function addFailureHints(
  jobResult: JobResult,
  sides: TransferSourceAndTarget,
  { task, hasAutomaticArchive }: TransferCommand,
): Promise<JobResult> {
  const withCause = addConnectionFailure(jobResult, withLikelyCause(sides.describeFailure()));
  const result = await addMissingChrootHint(withCause, sides);
  if (result.failure?.code === 'CountersNotKept' && task.verb === 'move' && task.keepCounters === undefined) {
    const message = `${result.failure.message} (--no-keep-counters). For a znode that exists already, use --keep-counters`;
    return { ...result, failure: new UsageError(result.failure.code, message) };
  }
  if (result.failure?.code === 'NothingWritten' && result.atomicity === 'quota') {
    // A restored value has a new version, which a saved plan does not accept.
    const advice = 'plan' in task ? 'and save a new plan' : 'or use --keep-going to write the other znodes';
    const message = `${result.failure.message}. Raise the quota, ${advice}`;
    return { ...result, failure: new UsageError(result.failure.code, message) };
  }
  if (result.failure?.code === 'NothingWritten') {
    const advice = 'plan' in task ? '' : '. Use --keep-going to write the other znodes';
    const message = `${result.failure.message}. Nothing was written${advice}`;
    return { ...result, failure: new UsageError(result.failure.code, message) };
  }
  if (result.failure?.code === 'TooManyCounterSteps') {
    const message = `${result.failure.message}. Use --keep-counters to take those steps, or --no-keep-counters to reset it`;
    return { ...result, failure: new UsageError(result.failure.code, message) };
  }
  if (hasAutomaticArchive && result.failure?.code === 'FileFailed' && isAboutArchive(result.failure, task)) {
    const message = `${result.failure.message}. The job changes no znode that it cannot save. To save elsewhere or not at all, use --restart with --archive FILE or --no-archive`;
    return { ...result, failure: new UsageError(result.failure.code, message) };
  }
  return addOptionHint(result, task.verb);
}
