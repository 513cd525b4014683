/**
 * Runs one transfer job, such as an export or a copy, from the command line. After a signal such as SIGINT, the job
 * stops in a state from which it can be resumed. A later run resumes or discards the interrupted job only if the user
 * asks for that.
 */

import type { Logger } from '../../../core/base/logger.ts';
import { getJobWarningMessageParams, ENGLISH_JOB_WARNING_MESSAGES } from '../../../core/model/warning-message.ts';
import { toSingleLine } from '../../../core/model/display-escape.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { toFileError } from '../../../platform/files/file-error.ts';
import { nodeJsClock } from '../../../platform/runtime/node-clock.ts';
import { STANDARD_STREAM_ARGUMENT } from '../../../platform/transfer/standard-streams.ts';
import { nodeJsTransferPlatformUtils } from '../../../platform/transfer/tools.ts';
import type { JobFactory, JobHandle, JobResult, JobNodeResult } from '../../../core/transfer/api.ts';
import { EXPORT_WAS_EDITED_MESSAGE_KEY } from '../../../core/transfer/format/layout.ts';
import { EXIT_USAGE } from '../../../app/node/exit-codes.ts';
import { createControlCharEscapingPrinter, type Terminal } from '../../../app/cli/terminal.ts';
import { confirmSubtreeDeletion } from './confirm-delete.ts';
import type { TransferCommand, TransferOperationAndOperands } from './parsed-command.ts';
import { getTransferExitCode } from './exit-code.ts';
import { listenForTerminationSignals } from './interruption.ts';
import { openTransferJobFolder, type TransferJobFolder } from './job-folder.ts';
import { createJsonTransferReport } from './json-report.ts';
import { createTransferProgressLine } from './progress.ts';
import { createTextTransferReport } from './text-report.ts';
import { openTransferSourceAndTarget, type TransferSourceAndTarget } from './transfer-sides.ts';
import { createJobIdleTimer } from './idle-timer.ts';
import { formatCliJobWarning, listWarningsBeforeTransferWrites, listPrintableJobWarnings } from './format-warnings.ts';
import { toTransferJobOptions, prepareTransferJobSpec } from './job-input.ts';

export interface TransferCliRunOptions {
  readonly command: TransferCommand;
  readonly createJob: JobFactory;
  /** The app's data directory. */
  readonly dataDirectory: string;
  readonly logger: Logger;
  readonly stdout: (text: string) => void;
  /** Writes to standard error without sanitizing, because the progress line uses terminal control sequences. */
  readonly stderr: (text: string) => void;
  /** The width of the terminal on standard error, or null if standard error is not a terminal. */
  readonly columns: number | null;
  readonly terminal: Terminal;
  /** The environment variables, which may hold passwords. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /**
   * Registers `fn` for termination signals. It receives the exit code for the signal.
   *
   * @returns A function that removes the handler.
   */
  readonly onSignal: (fn: (exitCode: number) => void) => () => void;
  /** Exits the process immediately. */
  readonly exitNow: (exitCode: number) => void;
}

interface RunOptions extends TransferCliRunOptions {
  /** Writes terminal control sequences to standard error without sanitizing them. */
  readonly writeRawStderr: (text: string) => void;
}

const nowMs = (): number => nodeJsClock.monotonicMs();

/** Runs a transfer and returns the exit code. */
export async function runTransfer(rawOptions: TransferCliRunOptions): Promise<number> {
  const options: RunOptions = {
    ...rawOptions,
    stdout: createControlCharEscapingPrinter(rawOptions.stdout),
    stderr: createControlCharEscapingPrinter(rawOptions.stderr),
    writeRawStderr: rawOptions.stderr,
  };
  const { command, stdout, stderr } = options;
  try {
    const sides = await openTransferSourceAndTarget(options);
    try {
      return await runWithSides(sides, { ...options, command: sides.command });
    } finally {
      sides.close();
    }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    if (command.settings.json) createJsonTransferReport(stdout, nowMs).reportUsageError(error.code, error.message);
    stderr(`zooscope: ${toSingleLine(error.message)}\n`);
    return EXIT_USAGE;
  }
}

async function runWithSides(sides: TransferSourceAndTarget, options: RunOptions): Promise<number> {
  await confirmIfDeleting(options);
  warnAboutFormatLimits(options);
  const folder = await openFolderIfResumable(options);
  if (folder === null) return (await runJob(sides, options, null)).exitCode;
  let keep = true;
  try {
    await applyResumeOption(options, folder);
    const outcome = await runJob(sides, options, folder);
    keep = outcome.keep;
    return outcome.exitCode;
  } finally {
    await folder.release(keep);
  }
}

async function confirmIfDeleting({ command: { task, settings }, terminal }: TransferCliRunOptions): Promise<void> {
  if (task.verb !== 'delete' || task.yes || settings.dryRun) return;
  if (!terminal.isTty)
    throw new UsageError(
      'NotConfirmed',
      'cannot ask for confirmation without a terminal. Use --yes to delete the subtree, or --dry-run to preview the deletion',
    );
  const { connect, path } = task.at;
  if (!(await confirmSubtreeDeletion(terminal, connect, path)))
    throw new UsageError(
      'NotConfirmed',
      'the name that you typed is not the name of the znode, so nothing was deleted',
    );
}

/** Warns about what the zkui format cannot store, before anything is written. */
function warnAboutFormatLimits({ command: { task, settings }, stderr }: TransferCliRunOptions): void {
  if (task.verb !== 'export' || task.format !== 'zkui' || settings.quiet) return;
  stderr(
    `zooscope: the zkui format does not store ACLs or create modes, and stores null data as empty. Znodes with binary data are skipped${settings.dryRun ? '' : ' (use --dry-run to list them)'}\n`,
  );
}

/** Opens the folder that records the job's progress. Returns null for a job that cannot be resumed. */
async function openFolderIfResumable({
  command,
  dataDirectory,
}: TransferCliRunOptions): Promise<TransferJobFolder | null> {
  const { task, settings } = command;
  if (settings.dryRun || task.verb === 'diff' || exportsToStdout(task)) return null;
  return openTransferJobFolder(dataDirectory, command).catch((error: unknown) => {
    throw toFileError(dataDirectory, error, 'Set ZOOSCOPE_HOME to a writable folder');
  });
}

async function applyResumeOption(
  { command: { settings }, stderr }: TransferCliRunOptions,
  folder: TransferJobFolder,
): Promise<void> {
  if (settings.resume === 'resume' && !folder.interrupted)
    stderr('zooscope: no interrupted run of this command was found. Starting from the beginning\n');
  if (!folder.interrupted || settings.resume === 'resume') return;
  if (settings.resume === 'none') {
    throw new UsageError(
      'Interrupted',
      'an earlier run of this command was interrupted. Use --resume to continue, or --restart to start over',
    );
  }
  await folder.log.replace([]);
}

/** Returns whether the export is written to standard output, which is then not available for the report. */
const exportsToStdout = (task: TransferOperationAndOperands): boolean =>
  task.verb === 'export' && task.file === STANDARD_STREAM_ARGUMENT;

/** Returns whether the znode was transferred but its ACL could not be read or set. */
function isWithoutAcl({ action, reason }: JobNodeResult): boolean {
  return (action === 'create' || action === 'change') && (reason === 'aclMasked' || reason === 'aclNotSet');
}

/**
 * Appends the reason for the connection failure to an Unreachable error. The job itself reports only that it timed out.
 */
function addConnectionFailure(jobResult: JobResult, connectionFailure: string | null): JobResult {
  if (connectionFailure === null || jobResult.failure?.code !== 'Unreachable') return jobResult;
  return {
    ...jobResult,
    failure: new UsageError('Unreachable', `${jobResult.failure.message}. Last error: ${connectionFailure}`),
  };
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
function addOptionHint(jobResult: JobResult, isExport: boolean): JobResult {
  const { failure } = jobResult;
  if (!(failure instanceof UsageError)) return jobResult;
  if (failure.code === 'FileExists') {
    return {
      ...jobResult,
      failure: new UsageError(failure.code, `${failure.message}. Use --overwrite-file to overwrite it`),
    };
  }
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
      `${failure.message}. If you edited the file on purpose, use --allow-edited`,
      failure.reason,
    ),
  };
}

async function addFailureHints(
  jobResult: JobResult,
  sides: TransferSourceAndTarget,
  { verb }: TransferOperationAndOperands,
): Promise<JobResult> {
  const withCause = addConnectionFailure(jobResult, sides.describeFailure());
  return addOptionHint(await addMissingChrootHint(withCause, sides), verb === 'export');
}

/** Prints the warnings and the failure on standard error, so that standard output stays parsable for scripts. */
function printWarningsAndFailure(jobResult: JobResult, { command: { settings }, stderr }: TransferCliRunOptions): void {
  const { state, failure, cautions = [] } = jobResult;
  for (const warning of listPrintableJobWarnings(jobResult)) {
    // A znode that still has its temporary ACL grants more access than the user requested. Print that warning even with
    // --quiet.
    if (!settings.quiet || warning.kind === 'temporaryAcl') stderr(`zooscope: ${formatCliJobWarning(warning)}\n`);
  }
  if (!settings.quiet)
    for (const { key, paths } of cautions.map(getJobWarningMessageParams))
      stderr(`zooscope: ${ENGLISH_JOB_WARNING_MESSAGES[`caution.${key}`].replace('{paths}', () => paths)}\n`);
  if (failure !== null && state === 'stopped') stderr(`zooscope: ${toSingleLine(failure.message)}\n`);
}

/** The numbers of znodes that `--policy skip` skipped, and of those that were written without their ACL. */
interface IncompleteNodeCounts {
  skipped: number;
  withoutAcl: number;
}

function countIncompleteNodes(
  count: IncompleteNodeCounts,
  task: TransferOperationAndOperands,
  items: readonly JobNodeResult[],
): void {
  if ('policy' in task && task.policy === 'skip')
    count.skipped += items.filter(({ action, reason }) => action === 'leave' && reason === 'exists').length;
  count.withoutAcl += items.filter(isWithoutAcl).length;
}

/**
 * Returns the exit code of the process for a job that has ended.
 *
 * @param interrupted The exit code for the signal that interrupted the job, or null if the job was not interrupted.
 */
function chooseExitCode(
  { task, settings }: TransferCommand,
  jobResult: JobResult,
  interrupted: number | null,
  count: IncompleteNodeCounts,
): number {
  if (jobResult.state === 'cancelled' && interrupted !== null) return interrupted;
  return getTransferExitCode({
    end: jobResult,
    isDiff: task.verb === 'diff',
    dryRun: settings.dryRun,
    readsFile: task.verb === 'import' || task.verb === 'diff',
    ...count,
  });
}

interface JobRunResult {
  readonly exitCode: number;
  /** Whether to keep the job folder so that the job can be resumed. */
  readonly keep: boolean;
}

async function runJob(
  sides: TransferSourceAndTarget,
  options: RunOptions,
  folder: TransferJobFolder | null,
): Promise<JobRunResult> {
  const { command, createJob, stdout, stderr, writeRawStderr, columns } = options;
  const { task, settings } = command;
  const isResuming = folder !== null && folder.interrupted && settings.resume === 'resume';
  // This step reads the input files and has no request in flight. A signal can therefore end the process directly, so
  // pass an abort signal that never fires.
  const jobSpec = await prepareTransferJobSpec(sides, isResuming, { ...options, signal: new AbortController().signal });
  if (!settings.quiet) for (const notice of listWarningsBeforeTransferWrites(command)) stderr(`zooscope: ${notice}\n`);
  const progressDisplay = createTransferProgressLine({ columns, write: writeRawStderr, nowMs });
  const jsonOutput = settings.json ? createJsonTransferReport(stdout, nowMs) : null;
  const report =
    jsonOutput ??
    createTextTransferReport({ task, dryRun: settings.dryRun, write: exportsToStdout(task) ? stderr : stdout });
  const count: IncompleteNodeCounts = { skipped: 0, withoutAcl: 0 };
  const idleTimer = createJobIdleTimer(nowMs);
  const job: JobHandle = createJob(jobSpec, toTransferJobOptions(settings), {
    clock: nodeJsClock,
    tools: nodeJsTransferPlatformUtils,
    log: folder?.log ?? null,
    before: null,
    onItems(items: readonly JobNodeResult[]) {
      countIncompleteNodes(count, task, items);
      progressDisplay.clear();
      report.items(items);
    },
    onProgress(progress) {
      idleTimer.update(progress);
      jsonOutput?.progress(progress);
      if (!settings.quiet) progressDisplay.show(progress, sides.describeFailure(), idleTimer.getIdleMs());
    },
  });
  const interruption = listenForTerminationSignals(options, idleTimer, () => {
    progressDisplay.clear();
    stderr('zooscope: stopping after the outstanding requests complete. Press Ctrl+C again to exit immediately\n');
    sides.cancelPrompts();
    job.cancel();
  });
  try {
    const ended = await Promise.race([job.run(), interruption.drainTimedOut]);
    const interrupted = interruption.exitCode();
    if (ended === null) {
      stderr('zooscope: the server is not responding. Exiting without waiting for the outstanding requests\n');
      return { exitCode: interrupted ?? EXIT_USAGE, keep: folder !== null && (await folder.hasProgress()) };
    }
    const jobResult = await addFailureHints(ended, sides, task);
    // Keep the job's folder for --resume only if the job has recorded some progress. Otherwise there is nothing to
    // resume, and the user can simply run the command again.
    const keep = jobResult.state !== 'done' && jobResult.resumable && folder !== null && (await folder.hasProgress());
    progressDisplay.clear();
    const exitCode = chooseExitCode(command, jobResult, interrupted, count);
    // If a usage error prevented the job from starting, print only the error and no summary.
    const hasStarted = Object.values(jobResult.progress.counts).some((nodes) => nodes > 0);
    if (jsonOutput !== null || exitCode !== EXIT_USAGE || hasStarted) report.end(jobResult, keep);
    printWarningsAndFailure(jobResult, options);
    return { exitCode, keep };
  } finally {
    interruption.stop();
  }
}
