/**
 * One transfer from the command line, to its end. Must hold: a signal leaves a state that is known and can be gone on
 * with; what an interrupted run left is neither dropped nor gone on with unless that was said.
 */

import type { Logger } from '../../../core/base/logger.ts';
import { cautionWords, CAUTION_ENGLISH } from '../../../core/model/caution-words.ts';
import { oneLine } from '../../../core/model/visible-text.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { fileFailure } from '../../../platform/files/file-failure.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { STANDARD_STREAM } from '../../../platform/transfer/standard-streams.ts';
import { nodeTransferTools } from '../../../platform/transfer/tools.ts';
import type { CreateJob, Job, JobEnd, JobItem } from '../../../core/transfer/api.ts';
import { EDITED_REASON } from '../../../core/transfer/format/layout.ts';
import { EXIT_USAGE } from '../../../app/node/exit-codes.ts';
import { printer, type Terminal } from '../../../app/cli/terminal.ts';
import { confirmDelete } from './ask.ts';
import type { TransferCommand, TransferTask } from './typed-command.ts';
import { exitCodeOf } from './exit.ts';
import { hearInterruption } from './interruption.ts';
import { openJobFolder, type JobFolder } from './job-folder.ts';
import { jsonReport } from './json-report.ts';
import { progressLine } from './progress.ts';
import { textReport } from './text-report.ts';
import { openSides, type Sides } from './sides.ts';
import { createSilence } from './silence.ts';
import { formatWarning, listNotices, listWarnings } from './warning-text.ts';
import { jobOptionsOf, workOf } from './work.ts';

export interface RunTransferOptions {
  readonly command: TransferCommand;
  readonly createJob: CreateJob;
  /** The app's directory. */
  readonly dataDirectory: string;
  readonly logger: Logger;
  readonly stdout: (text: string) => void;
  /** As it is, since progress steers the terminal. */
  readonly stderr: (text: string) => void;
  /** Columns of the terminal that standard error is; null when it is none. */
  readonly columns: number | null;
  readonly terminal: Terminal;
  /** Where passwords may stand. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Calls `fn` for a signal to end, with the exit code that stands for it. @returns what ends that */
  readonly onSignal: (fn: (exitCode: number) => void) => () => void;
  /** Ends the process now. */
  readonly exitNow: (exitCode: number) => void;
}

interface RunOptions extends RunTransferOptions {
  /** Standard error for what is no text. */
  readonly steer: (text: string) => void;
}

const nowMs = (): number => nodeClock.monotonicMs();

/** Runs it. @returns the exit code */
export async function runTransfer(given: RunTransferOptions): Promise<number> {
  const options: RunOptions = {
    ...given,
    stdout: printer(given.stdout),
    stderr: printer(given.stderr),
    steer: given.stderr,
  };
  const { command, stdout, stderr } = options;
  try {
    const sides = await openSides(options);
    try {
      return await runOn(sides, { ...options, command: sides.command });
    } finally {
      sides.close();
    }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    if (command.settings.json) jsonReport(stdout, nowMs).refused(error.code, error.message);
    stderr(`zooscope: ${oneLine(error.message)}\n`);
    return EXIT_USAGE;
  }
}

async function runOn(sides: Sides, options: RunOptions): Promise<number> {
  await confirm(options);
  sayLimits(options);
  const folder = await folderOf(options);
  if (folder === null) return (await runJob(sides, options, null)).exitCode;
  let keep = true;
  try {
    await settleResumption(options, folder);
    const outcome = await runJob(sides, options, folder);
    keep = outcome.keep;
    return outcome.exitCode;
  } finally {
    await folder.release(keep);
  }
}

async function confirm({ command: { task, settings }, terminal }: RunTransferOptions): Promise<void> {
  if (task.verb !== 'delete' || task.yes || settings.dryRun) return;
  if (!terminal.isTty)
    throw new UsageError(
      'NotConfirmed',
      'a deletion needs --yes where nobody can be asked (--dry-run shows what would go)',
    );
  const { connect, path } = task.at;
  if (!(await confirmDelete(terminal, connect, path)))
    throw new UsageError('NotConfirmed', 'that is not its name: nothing was deleted');
}

/** What the format cannot hold is said before anything is written. */
function sayLimits({ command: { task, settings }, stderr }: RunTransferOptions): void {
  if (task.verb !== 'export' || task.format !== 'zkui' || settings.quiet) return;
  stderr(
    `zooscope: zkui's format has no ACLs and kinds, and null is empty in it; values that are no text are left out${settings.dryRun ? '' : ' (--dry-run lists them)'}\n`,
  );
}

/** Where the run is written down; null for one that has nothing to go on with. */
async function folderOf({ command, dataDirectory }: RunTransferOptions): Promise<JobFolder | null> {
  const { task, settings } = command;
  if (settings.dryRun || task.verb === 'diff' || streams(task)) return null;
  return openJobFolder(dataDirectory, command).catch((error: unknown) => {
    throw fileFailure(dataDirectory, error, 'set ZOOSCOPE_HOME to a writable folder');
  });
}

async function settleResumption(
  { command: { settings }, stderr }: RunTransferOptions,
  folder: JobFolder,
): Promise<void> {
  if (settings.resume === 'go-on' && !folder.interrupted)
    stderr('zooscope: no interrupted run of this command is left: it begins anew\n');
  if (!folder.interrupted || settings.resume === 'go-on') return;
  if (settings.resume === 'none') {
    throw new UsageError(
      'Interrupted',
      'an earlier run of this command did not come to its end: --resume goes on with it, --anew begins again',
    );
  }
  await folder.log.replace([]);
}

/** Standard output is the export's own. */
const streams = (task: TransferTask): boolean => task.verb === 'export' && task.file === STANDARD_STREAM;

/** It was read or written, but its ACL could not be. */
function isWithoutAcl({ action, reason }: JobItem): boolean {
  return (action === 'create' || action === 'change') && (reason === 'aclMasked' || reason === 'aclNotSet');
}

/** An ensemble was waited for in vain: the job knows that, the way to it knows why. */
function withTrouble(end: JobEnd, trouble: string | null): JobEnd {
  if (trouble === null || end.failure?.code !== 'Unreachable') return end;
  return { ...end, failure: new UsageError('Unreachable', `${end.failure.message}; ${trouble}`) };
}

/** Below a chroot that does not exist no node does: the person may have meant another one. */
async function withChroot(end: JobEnd, sides: Sides): Promise<JobEnd> {
  const { failure } = end;
  if (failure?.code !== 'NoNode') return end;
  const chroot = await sides.missingChroot();
  return chroot === null
    ? end
    : { ...end, failure: new UsageError('NoNode', `the chroot ${chroot} does not exist: ${failure.message}`) };
}

/** What helps is an option, which nobody finds in the refusal alone. */
function withAdvice(end: JobEnd, isExport: boolean): JobEnd {
  const { failure } = end;
  if (failure?.code === 'BadExport' && failure.message === 'empty')
    return { ...end, failure: new UsageError(failure.code, 'the file is empty: it is no export') };
  if (!(failure instanceof UsageError)) return end;
  if (failure.code === 'FileExists') {
    return { ...end, failure: new UsageError(failure.code, `${failure.message}; --overwrite-file replaces it`) };
  }
  if (isExport && failure.reason?.key === 'reason.file.device')
    return {
      ...end,
      failure: new UsageError(failure.code, `${failure.message} (-o - writes to standard output)`, failure.reason),
    };
  if (failure.reason?.key !== EDITED_REASON) return end;
  return {
    ...end,
    failure: new UsageError(
      failure.code,
      `${failure.message}. If it was changed on purpose, --edited takes it as it is`,
      failure.reason,
    ),
  };
}

/** On standard error, so that what scripts read stays as it is. */
function sayEnd(end: JobEnd, { command: { settings }, stderr }: RunTransferOptions): void {
  const { state, failure, cautions = [] } = end;
  for (const warning of listWarnings(end)) {
    // --quiet must not hide that a znode is more accessible than requested.
    if (!settings.quiet || warning.kind === 'temporaryAcl') stderr(`zooscope: ${formatWarning(warning)}\n`);
  }
  if (!settings.quiet)
    for (const { key, paths } of cautions.map(cautionWords))
      stderr(`zooscope: ${CAUTION_ENGLISH[`caution.${key}`].replace('{paths}', () => paths)}\n`);
  if (failure !== null && state === 'stopped') stderr(`zooscope: ${oneLine(failure.message)}\n`);
}

interface Outcome {
  readonly exitCode: number;
  /** Whether there is something to go on with. */
  readonly keep: boolean;
}

async function runJob(sides: Sides, options: RunOptions, folder: JobFolder | null): Promise<Outcome> {
  const { command, createJob, stdout, stderr, steer, columns } = options;
  const { task, settings } = command;
  const goesOn = folder !== null && folder.interrupted && settings.resume === 'go-on';
  // While files are read nothing is under way: a signal simply ends the process.
  const work = await workOf(sides, goesOn, { ...options, signal: new AbortController().signal });
  if (!settings.quiet) for (const notice of listNotices(command)) stderr(`zooscope: ${notice}\n`);
  const line = progressLine({ columns, write: steer, nowMs });
  const machine = settings.json ? jsonReport(stdout, nowMs) : null;
  const report = machine ?? textReport({ task, dryRun: settings.dryRun, write: streams(task) ? stderr : stdout });
  const count = { skipped: 0, withoutAcl: 0 };
  const silence = createSilence(nowMs);
  const job: Job = createJob(work, jobOptionsOf(settings), {
    clock: nodeClock,
    tools: nodeTransferTools,
    log: folder?.log ?? null,
    before: null,
    onItems(items: readonly JobItem[]) {
      if ('policy' in task && task.policy === 'skip')
        count.skipped += items.filter(({ action, reason }) => action === 'leave' && reason === 'exists').length;
      count.withoutAcl += items.filter(isWithoutAcl).length;
      line.clear();
      report.items(items);
    },
    onProgress(progress) {
      silence.see(progress);
      machine?.progress(progress);
      if (!settings.quiet) line.show(progress, sides.trouble(), silence.ms());
    },
  });
  const interruption = hearInterruption(options, silence, () => {
    line.clear();
    stderr('zooscope: ending when what is under way is finished (again: at once)\n');
    sides.stopAsking();
    job.cancel();
  });
  try {
    const ended = await Promise.race([job.run(), interruption.inVain]);
    const interrupted = interruption.exitCode();
    if (ended === null) {
      stderr('zooscope: no answer comes any more: ending without it\n');
      return { exitCode: interrupted ?? EXIT_USAGE, keep: folder !== null && (await folder.holdsProgress()) };
    }
    const end = withAdvice(await withChroot(withTrouble(ended, sides.trouble()), sides), task.verb === 'export');
    // A run that wrote down no more than what it is leaves nothing to go on with, and is simply run again.
    const keep = end.state !== 'done' && end.resumable && folder !== null && (await folder.holdsProgress());
    line.clear();
    const exitCode =
      end.state === 'cancelled' && interrupted !== null
        ? interrupted
        : exitCodeOf({
            end,
            isDiff: task.verb === 'diff',
            dryRun: settings.dryRun,
            readsFile: task.verb === 'import' || task.verb === 'diff',
            ...count,
          });
    // Of what was never begun there is nothing to report but why.
    const begun = Object.values(end.progress.counts).some((nodes) => nodes > 0);
    if (machine !== null || exitCode !== EXIT_USAGE || begun) report.end(end, keep);
    sayEnd(end, options);
    return { exitCode, keep };
  } finally {
    interruption.stop();
  }
}
