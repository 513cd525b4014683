/**
 * Runs one transfer job, such as an export or a copy, from the command line. After a signal such as SIGINT, the job
 * stops in a state from which it can be resumed. A later run resumes or discards the interrupted job only if the user
 * asks for that.
 */

import { existsSync } from 'node:fs';
import type { Logger } from '#core/base/logger.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import { HazardRefusal } from '#core/model/hazard-refusal.ts';
import { omitRepeatedWarnings } from '#core/model/hazards.ts';
import { maskNamesInMessage } from '#core/values/readable-names.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { STANDARD_STREAM_ARGUMENT } from '#platform/transfer/standard-streams.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import type { JobFactory, JobHandle, JobResult, JobNodeResult, JobSpec, TransferJobDeps } from '#core/transfer/api.ts';
import { parseDeletionFilter } from '#core/transfer/cleanup/match-filter.ts';
import { createHistoryLocks } from '#app/history/node/history-folders.ts';
import { EXIT_USAGE } from '#app/shared/node/exit-codes.ts';
import { createControlCharEscapingPrinter, type Terminal } from '#app/shared/cli/terminal.ts';
import { getUtcOffsetMinutes } from '#platform/runtime/local-time.ts';
import { assertArchiveIsNew, getArchiveFile } from './archive.ts';
import { abandonEarlierJob, addAutomaticArchive, restartJob } from './automatic-archive.ts';
import { confirmIfDeleting } from './confirm-delete.ts';
import { DeletedZnodeList } from './deleted-znodes.ts';
import { addFailureHints, describeUnprovedResult, formatConflictAdvice } from './failure-hints.ts';
import { confirmFilteredDeletion } from './filtered-delete.ts';
import { listCounterWarnings } from './format-counters.ts';
import type { TransferCommand, TransferOperationAndOperands } from './parsed-command.ts';
import { chooseExitCode, countIncompleteNodes, hasStoppedOnConflict, type IncompleteNodeCounts } from './exit-code.ts';
import { formatPlanMismatch, formatRefusal, toHazardsJson } from './hazard-list.ts';
import { createHazardPrompt } from './hazard-prompt.ts';
import { listenForTerminationSignals } from './interruption.ts';
import { openJobFolderOrWarn, type TransferJobFolder } from './job-folder.ts';
import { createJsonTransferReport } from './json-report.ts';
import { listGitWarnings } from './local-files.ts';
import { openMoveStartFile } from './move-start.ts';
import { createTransferProgressLine } from './progress.ts';
import { SavingDeclinedError, withoutArchive, withSavedLargeValues } from './saving-choice.ts';
import { createTextTransferReport, type TransferReport } from './text-report.ts';
import { openTransferSourceAndTarget, type TransferSourceAndTarget } from './transfer-sides.ts';
import { createJobIdleTimer } from './idle-timer.ts';
import {
  createJobWarningPrinter,
  listCautions,
  listFilterWarnings,
  listSkippedAclHints,
  listWarningsBeforeTransferWrites,
  type JobWarningPrinter,
} from './format-warnings.ts';
import { toTransferJobOptions, prepareTransferJobSpec } from './job-input.ts';
import { recordExport } from './record-export.ts';
import { guardCustomFormats } from './guard-custom-formats.ts';
import { inferConfigFormats } from './infer-formats.ts';
import { verifyResumedJob } from './verify-resumed.ts';
import { JobResultTracker } from './job-results.ts';
import { settleArchive } from './settle-archive.ts';
import { saveUndoRecord } from './undo-records.ts';
import { bindEnsembles } from './bind-ensembles.ts';
import { formatJsonError, type ErrorReporter } from '#app/shared/cli/report-error.ts';

export interface TransferCliRunOptions {
  readonly command: TransferCommand;
  readonly createJob: JobFactory;
  /** The app's data directory. */
  readonly dataDirectory: string;
  readonly logger: Logger;
  readonly stdout: (text: string) => void;
  /** Writes to standard error without sanitizing, because the progress line uses terminal control sequences. */
  readonly stderr: (text: string) => void;
  readonly reportError: ErrorReporter;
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
  /** False for the preview before a confirmation, which prints only its summary and warnings. */
  readonly listsItems?: boolean;
}

const nowMs = (): number => nodeJsClock.monotonicMs();

/** Runs a transfer and returns the exit code. */
export async function runTransfer(rawOptions: TransferCliRunOptions): Promise<number> {
  const options: RunOptions = {
    ...rawOptions,
    stdout: createControlCharEscapingPrinter(rawOptions.stdout),
    stderr: createControlCharEscapingPrinter((text) => rawOptions.stderr(maskNamesInMessage(text))),
    writeRawStderr: rawOptions.stderr,
  };
  const { command } = options;
  try {
    if (command.task.verb === 'delete' && command.task.where !== undefined)
      parseDeletionFilter(command.task.where.filter, command.task.at.path, {
        nowMs: nodeJsClock.wallMs(),
        zoneMinutes: getUtcOffsetMinutes(),
      });
    const sides = await openTransferSourceAndTarget({
      ...options,
      command: await readPlan(await inferConfigFormats(command)),
    });
    try {
      return await runWithSides(sides, { ...options, command: sides.command });
    } finally {
      sides.close();
    }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    reportRefusal(error, options);
    return EXIT_USAGE;
  }
}

async function readPlan(command: TransferCommand): Promise<TransferCommand> {
  const { task } = command;
  const usesPlan = (task.verb === 'import' || task.verb === 'copy') && (task.plan ?? task.savePlan) !== undefined;
  return usesPlan ? { ...command, ...(await (await import('./saved-plans.ts')).preparePlanTask(task)) } : command;
}

function reportRefusal(error: UsageError, { command, reportError, stdout, stderr }: RunOptions): void {
  const end = {
    type: 'end',
    state: 'refused',
    resumable: false,
    failure: { code: error.code, message: error.message },
  };
  if (!(error instanceof HazardRefusal)) return reportError(error, end);

  stderr(formatRefusal(error.findings, command.task, false));
  if (error.code === 'LargeValues' && command.settings.resume === 'resume')
    stderr('zooscope: a resumed job continues its archive. To do without it, use --restart --no-archive\n');
  if (command.settings.json)
    stdout(formatJsonError(error, { ...end, hazards: toHazardsJson(error.findings, command.task) }));
}

/** Whether a question has ended a job before its first write. */
const isRefusal = (error: unknown): error is UsageError =>
  error instanceof UsageError && ['NotConfirmed', 'LargeValues', 'PlanIncomplete'].includes(error.code);

async function runWithSides(sides: TransferSourceAndTarget, options: RunOptions): Promise<number> {
  await confirmIfDeleting(sides, options.terminal);

  warnAboutFormatLimits(options);
  try {
    return await runInFolder(sides, options);
  } catch (error) {
    if (!(error instanceof SavingDeclinedError)) throw error;
    const command = withoutArchive(options.command);
    return runInFolder({ ...sides, command }, { ...options, command });
  }
}

async function runInFolder(sides: TransferSourceAndTarget, options: RunOptions): Promise<number> {
  const folder = await openFolderIfResumable(options);
  if (folder === null) await checkArchive(options.command, false);
  if (folder === null) return (await runJob(sides, options, null)).exitCode;
  let keep = true;
  try {
    await checkArchive(options.command, folder.interrupted);
    await applyResumeOption(sides, options, folder);
    const outcome = await runJob(sides, options, folder);
    keep = outcome.keep;
    const isUnverified = needsCheck(options.command, folder) && outcome.exitCode === 0;
    return isUnverified ? await verifyResumedJob(sides, options) : outcome.exitCode;
  } catch (error) {
    // A declined question must not make the next run look interrupted.
    if (isRefusal(error)) keep = await folder.hasProgress();
    throw error;
  } finally {
    await folder.release(keep);
  }
}

/** Warns about what the format cannot store, before anything is written. */
function warnAboutFormatLimits({ command: { task, settings }, stderr }: TransferCliRunOptions): void {
  if (task.verb !== 'export' || task.format === undefined || settings.quiet) return;
  if (task.format === 'dir')
    return stderr('zooscope: a folder does not store ACLs, stats or create modes, and stores null data as empty\n');
  const nullNote = task.format === 'zkui' || task.format === 'properties' ? ', and stores null data as empty' : '';
  stderr(`zooscope: the ${task.format} format does not store ACLs or create modes${nullNote}\n`);
}

/** Opens the folder that records the job's progress. Returns null for a job that cannot be resumed. */
async function openFolderIfResumable({
  command,
  dataDirectory,
  stderr,
}: RunOptions): Promise<TransferJobFolder | null> {
  const { task, settings } = command;
  if (settings.dryRun || task.verb === 'diff' || exportsToStdout(task)) return null;
  return openJobFolderOrWarn(dataDirectory, command, (text) => stderr(`zooscope: warning: ${text}\n`));
}

/** Checks that the command does not replace an archive. An interrupted run continues its own archive. */
async function checkArchive({ task, settings }: TransferCommand, isInterrupted: boolean): Promise<void> {
  const archive = getArchiveFile(task);
  if (archive !== null && (!isInterrupted || settings.resume === 'restart')) await assertArchiveIsNew(archive);
}

async function applyResumeOption(
  sides: TransferSourceAndTarget,
  { command: { settings }, stderr }: TransferCliRunOptions,
  folder: TransferJobFolder,
): Promise<void> {
  if (settings.resume === 'resume' && !folder.interrupted)
    stderr('zooscope: no interrupted run of this command was found. Starting from the beginning\n');
  if (folder.interrupted && settings.resume !== 'resume') await restartJob(sides, folder, stderr);
}

/** Returns whether the export is written to standard output, which is then not available for the report. */
const exportsToStdout = (task: TransferOperationAndOperands): boolean =>
  task.verb === 'export' && task.file === STANDARD_STREAM_ARGUMENT;

/** Such a job only reports the missing file, so it needs no notices about its writes. */
const importsMissingFile = (task: TransferOperationAndOperands): boolean =>
  task.verb === 'import' && task.from.file !== STANDARD_STREAM_ARGUMENT && !existsSync(task.from.file);

/** Prints the warnings and the failure on standard error, so that standard output stays parsable for scripts. */
function printWarningsAndFailure(
  jobResult: JobResult,
  warnings: JobWarningPrinter,
  { command, stderr, listsItems = true }: RunOptions,
  hasArchive: boolean,
): void {
  const { task, settings } = command;
  const { state, failure, hazards = [] } = jobResult;
  warnings.printTotals(omitRepeatedWarnings(jobResult.warnings ?? [], hazards));
  if (task.verb === 'move' && (state === 'done' || jobResult.progress.counts.create > 0))
    warnings.printMoveCaveats(jobResult.counters);
  if (!settings.quiet)
    for (const text of [
      ...listFilterWarnings(command, jobResult),
      ...(task.verb === 'move' ? [] : listCounterWarnings(command, jobResult.counters)),
      ...listGitWarnings(jobResult.localFiles),
    ])
      stderr(`zooscope: warning: ${text}\n`);
  if (!settings.quiet) for (const text of listCautions(jobResult)) stderr(`zooscope: ${text}\n`);
  for (const text of listSkippedAclHints(command, jobResult)) stderr(`zooscope: ${text}\n`);
  for (const text of describeUnprovedResult(task, jobResult)) stderr(`zooscope: ${text}\n`);
  if (hazards.length > 0 && listsItems) stderr(formatRefusal(hazards, task, settings.dryRun));
  if (failure?.code === 'PlanMismatch') stderr(formatPlanMismatch(failure));
  else if (failure !== null && state === 'stopped' && !(failure instanceof HazardRefusal))
    stderr(`zooscope: ${toSingleLine(failure.message)}${formatConflictAdvice(command, jobResult, hasArchive)}\n`);
}

interface JobRunResult {
  readonly exitCode: number;
  /** Whether to keep the job folder so that the job can be resumed. */
  readonly keep: boolean;
  /** Null if the process exits without waiting for the job. */
  readonly result: JobResult | null;
}

const isResumedRun = ({ settings }: TransferCommand, folder: TransferJobFolder | null): boolean =>
  folder?.interrupted === true && settings.resume === 'resume';

const continuesEarlierRun = (command: TransferCommand, folder: TransferJobFolder | null): boolean =>
  command.hasEarlierRun === true || isResumedRun(command, folder);

const needsCheck = (command: TransferCommand, folder: TransferJobFolder | null): boolean =>
  folder?.isRouteUnknown === true && isResumedRun(command, folder) && ['import', 'copy'].includes(command.task.verb);

async function runJob(
  sides: TransferSourceAndTarget,
  requested: RunOptions,
  folder: TransferJobFolder | null,
): Promise<JobRunResult> {
  const { stderr, terminal } = requested;
  const { task, settings } = requested.command;
  const isResuming = isResumedRun(requested.command, folder);
  const command = folder === null ? requested.command : await addAutomaticArchive(sides, requested, folder);

  const options = { ...requested, command };
  const bound = folder === null ? sides : bindEnsembles(sides, folder.folder, isResuming, stderr);
  // This step reads the input files and has no request in flight. A signal can therefore end the process directly, so
  // pass an abort signal that never fires.
  const jobSpec = await prepareTransferJobSpec({ ...bound, command }, isResuming, {
    ...options,
    signal: new AbortController().signal,
  });

  if (!settings.quiet && !importsMissingFile(task))
    for (const notice of listWarningsBeforeTransferWrites(command)) stderr(`zooscope: ${notice}\n`);
  if (jobSpec.kind === 'write' && 'savePlan' in task && task.savePlan !== undefined)
    return (await import('./saved-plans.ts')).savePlan(task.savePlan, task, options, (recorder) =>
      executeJob(sides, options, { ...jobSpec, recorder }, null),
    );
  if (jobSpec.kind !== 'deleteMatches' || task.verb !== 'delete' || task.yes || settings.dryRun)
    return executeJob(sides, options, jobSpec, folder);
  if (isResuming) {
    await confirmFilteredDeletion(terminal, task.at, null);
    return executeJob(sides, options, jobSpec, folder);
  }

  const atMs = nodeJsClock.wallMs();
  const preview = await executeJob(sides, { ...options, command: toDryRun(command), listsItems: false }, jobSpec, null);
  const { result } = preview;
  if (result?.state !== 'done' || result.zxidBefore === null || result.progress.counts.remove === 0) return preview;
  if (result.hazards !== undefined) await createHazardPrompt(command, terminal, false)?.(result.hazards);
  await confirmFilteredDeletion(terminal, task.at, result.progress.counts.remove);

  // The job deletes only what the preview has seen, so it need not look for large values again.
  const decided = { ...options, command: withSavedLargeValues(command) };
  return executeJob(sides, decided, { ...jobSpec, baseline: { atMs, zxid: result.zxidBefore } }, folder);
}

const toDryRun = (command: TransferCommand): TransferCommand => ({
  ...command,
  settings: { ...command.settings, dryRun: true },
});

const createWarningListeners = (
  warnings: JobWarningPrinter,
  isDryRun: boolean,
  clearProgress: () => void,
): Pick<TransferJobDeps, 'onWarnings' | 'onMoveCopied'> => ({
  onWarnings(found) {
    clearProgress();
    if (!isDryRun) warnings.printNew(found);
  },
  onMoveCopied(counters) {
    clearProgress();
    warnings.printMoveCaveats(counters);
  },
});

function createTextReport(
  { command, terminal: { isTty }, stdout, stderr }: RunOptions,
  folder: TransferJobFolder | null,
): TransferReport {
  const { task, settings } = command;
  const write = exportsToStdout(task) ? stderr : stdout;
  const hasEarlierRun = continuesEarlierRun(command, folder);
  const awaitsCheck = needsCheck(command, folder);
  return createTextTransferReport({ task, dryRun: settings.dryRun, hasEarlierRun, awaitsCheck, isTty, write });
}

async function executeJob(
  sides: TransferSourceAndTarget,
  options: RunOptions,
  jobSpec: JobSpec,
  folder: TransferJobFolder | null,
): Promise<JobRunResult> {
  const { command, createJob, stdout, stderr, writeRawStderr, columns, listsItems = true } = options;
  const { task, settings } = command;

  const warnings = createJobWarningPrinter(stderr, command);
  const progressDisplay = createTransferProgressLine({ columns, write: writeRawStderr, nowMs });
  const jsonOutput = settings.json ? createJsonTransferReport(stdout, nowMs, task) : null;
  const report = jsonOutput ?? createTextReport(options, folder);
  const count: IncompleteNodeCounts = { skipped: 0, withoutAcl: 0 };
  const deleted = new DeletedZnodeList();
  const tracker = new JobResultTracker(task, continuesEarlierRun(command, folder));

  const idleTimer = createJobIdleTimer(nowMs);
  const spec = await guardCustomFormats(jobSpec, sides.targetProfileId, options.dataDirectory);

  const undoId = folder === null ? undefined : await saveUndoRecord(folder.home, folder.folder, command);
  const moveStart = await openMoveStartFile(folder?.home ?? options.dataDirectory, command);
  const prompt = createHazardPrompt(command, options.terminal, isResumedRun(command, folder));

  const job: JobHandle = createJob(spec, toTransferJobOptions(command), {
    clock: nodeJsClock,
    tools: nodeJsTransferPlatformUtils,
    log: folder?.log ?? null,
    before: null,
    moveStart,
    askAboutHazards:
      prompt &&
      ((findings) => {
        warnings.markPrinted(findings);
        return progressDisplay.hideDuring(() => prompt(findings));
      }),
    onItems(items: readonly JobNodeResult[]) {
      countIncompleteNodes(count, task, items);
      deleted.addResults(task, items);
      tracker.add(items);
      progressDisplay.clear();
      if (listsItems) report.items(items);
    },
    ...createWarningListeners(warnings, settings.dryRun, () => progressDisplay.clear()),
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

  // The lock shows the job as running in the history.
  const lock = folder && undoId !== undefined ? await createHistoryLocks(folder.home).acquire(undoId) : null;
  try {
    const ended = await Promise.race([job.run(), interruption.drainTimedOut]);
    const interrupted = interruption.exitCode();
    if (ended === null) {
      stderr('zooscope: the server is not responding. Exiting without waiting for the outstanding requests\n');
      const keep = folder !== null && (await folder.hasProgress());
      return { exitCode: interrupted ?? EXIT_USAGE, keep, result: null };
    }
    progressDisplay.clear();
    await moveStart?.settle(ended);
    const endedJob = { ended, interrupted, count, deleted, tracker, report, warnings };
    return await reportJobEnd(sides, options, folder, endedJob);
  } finally {
    interruption.stop();
    await lock?.release();
  }
}

interface EndedJob {
  readonly ended: JobResult;
  /** The exit code for the signal that interrupted the job, if any. */
  readonly interrupted: number | null;
  readonly count: IncompleteNodeCounts;
  readonly deleted: DeletedZnodeList;
  readonly tracker: JobResultTracker;
  readonly report: TransferReport;
  readonly warnings: JobWarningPrinter;
}

function printDenials({ denials = [] }: JobResult, { stderr }: RunOptions): void {
  for (const { text } of denials) stderr(`zooscope: ${text}\n`);
}

async function reportJobEnd(
  sides: TransferSourceAndTarget,
  options: RunOptions,
  folder: TransferJobFolder | null,
  { ended, interrupted, count, deleted, tracker, report, warnings }: EndedJob,
): Promise<JobRunResult> {
  const { command } = options;
  const { settings } = command;

  const exitCode = chooseExitCode(command, ended, interrupted, count);
  const end = { result: ended, exitCode: isRefusal(ended.failure) ? EXIT_USAGE : exitCode, tracker };
  const archive = await settleArchive(command, folder, end);
  if (isRefusal(ended.failure)) {
    printDenials(ended, options);
    throw ended.failure;
  }
  if (folder !== null && ended.state === 'done')
    await recordExport(command, ended, folder.folder, options.dataDirectory);
  const jobResult = await addFailureHints(ended, sides, command);

  // Keep the job's folder for --resume only if the job has recorded some progress. Otherwise there is nothing to
  // resume, and the user can simply run the command again.
  const keep = jobResult.state !== 'done' && jobResult.resumable && folder !== null && (await folder.hasProgress());

  // If a usage error prevented the job from starting, print only the error and no summary.
  const hasStarted = !settings.dryRun && Object.values(jobResult.progress.counts).some((nodes) => nodes > 0);
  if (settings.json || exitCode !== EXIT_USAGE || hasStarted)
    report.end(jobResult, keep, archive, settings.dryRun && !settings.json ? undefined : deleted, exitCode);
  else printDenials(jobResult, options);
  printWarningsAndFailure(jobResult, warnings, options, archive !== null);

  // A job that its plan has stopped at a conflict replaces no earlier one.
  const { create, change } = jobResult.progress.counts;
  const hasOnlyConflict = hasStoppedOnConflict(jobResult) && create + change === 0;
  if (folder !== null && hasStarted && !hasOnlyConflict) await abandonEarlierJob(folder, command, options.stderr);
  return { exitCode, keep, result: jobResult };
}
