/** Runs `zooscope lab run FILE`: reads the script, runs it on a temporary ensemble and prints the report. */

import { appendFile, mkdir, readFile, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { Logger } from '#core/base/logger.ts';
import { serializeLabRecording } from '../core/timeline/events-file.ts';
import { ENSEMBLE_SETUP_STEP_KINDS, type LabScriptStep } from '../core/script/grammar.ts';
import {
  parseLabScriptLeniently,
  MAX_LAB_SCRIPT_BYTES,
  decodeLabScriptFile,
  createScriptTooLongError,
} from '../core/script/parse.ts';
import { getLabScriptServerEngine, getLabScriptEnsembleConfig } from '../core/script/ensemble-config.ts';
import { CancelledError, UsageError } from '#core/model/errors.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { runLabScript, type LabStepResult } from '../service/run-script.ts';
import type { LabSession } from '../service/lab-session.ts';
import { writeOutputFile } from '#app/shared/cli/write-output-file.ts';
import type { AppFilePaths } from '#app/shared/node/app-files.ts';
import { EXIT_USAGE, getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import type { LabCommand } from './command.ts';
import { withTemporaryLabSession } from './temporary-lab-session.ts';
import {
  formatJunitError,
  formatJunitReport,
  formatLabStepResult,
  formatLabTimeline,
  formatLabSummary,
  type LabReport,
} from './report.ts';
import { trimTimelineForFailureReport, buildLabTimeline } from './timeline.ts';
import type { ErrorReporter } from '#app/shared/cli/report-error.ts';

export interface LabCommandDeps {
  readonly command: LabCommand;
  readonly files: AppFilePaths;
  readonly logger: Logger;
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
  readonly reportError: ErrorReporter;
  readonly signal: AbortSignal;
}

/** Runs `zooscope lab` and returns the exit code. */
export async function runLabCommand(deps: LabCommandDeps): Promise<number> {
  const {
    command,
    command: { file, zookeeper = null },
    stdout,
  } = deps;
  let engine = command.engine ?? (zookeeper === null ? undefined : 'apache');
  try {
    const { steps: allSteps, mistakes } = parseLabScriptLeniently(await readScript(file), [], process.platform);
    engine ??= getLabScriptServerEngine(allSteps);
    const ensembleConfig = getLabScriptEnsembleConfig(allSteps, mistakes);
    const steps = allSteps.filter(({ form }) => !ENSEMBLE_SETUP_STEP_KINDS.includes(form));
    if (steps.length === 0)
      throw new UsageError('BadLabScript', 'the script has no steps. Run “zooscope lab --help” to see the syntax');
    if (command.action === 'check') {
      stdout(`${file}: the script is valid\n`);
      return 0;
    }
    await checkOutputFiles(command);
    if (command.json !== true)
      stdout(`Starting ${ensembleConfig.servers + ensembleConfig.observers} servers (${engine})\n`);
    return await withTemporaryLabSession(
      { ...deps, ...ensembleConfig, engine, zookeeper, cwd: dirname(resolve(file)) },
      (labSession) => runAndReport(labSession, steps, deps),
    );
  } catch (error) {
    if (error instanceof CancelledError) return getExitCodeForSignal('SIGINT');
    if (!(error instanceof UsageError)) throw error;
    for (const line of error.code === 'BadLabScript' ? error.message.split('\n') : [error.message])
      deps.reportError({ code: error.code, message: `${file}: ${line}` });
    await writeJunitError(deps, formatJunitError(file, engine ?? 'embedded', error), error);
    return EXIT_USAGE;
  }
}

async function readScript(file: string): Promise<string> {
  const throwUnreadable = ({ code, message }: NodeJS.ErrnoException): never => {
    throw new UsageError(
      'FileFailed',
      code === 'ENOENT'
        ? 'file not found'
        : code === 'EISDIR'
          ? 'this path is a directory. Specify a script file'
          : message,
    );
  };
  if ((await stat(file).catch(throwUnreadable)).size > MAX_LAB_SCRIPT_BYTES) throw createScriptTooLongError();
  return decodeLabScriptFile(await readFile(file).catch(throwUnreadable));
}

/**
 * Writes a JUnit report for a script that could not be started. Otherwise a CI server would treat the missing report as
 * a broken job, or use an old report for this run.
 */
async function writeJunitError(
  { command: { action, file, junit }, stderr }: LabCommandDeps,
  xml: string,
  { message: shown }: UsageError,
): Promise<void> {
  if (
    action !== 'run' ||
    junit === undefined ||
    resolve(junit) === resolve(file) ||
    shown.startsWith(`cannot write ${junit}:`)
  )
    return;
  try {
    // Replace an existing file only if it is empty or XML. If the user swapped the script and report arguments, the
    // report would otherwise overwrite the script.
    const hasText = await stat(junit).then(
      (stats) => stats.isFile() && stats.size > 0,
      () => false,
    );
    if (hasText && !/^\s*(<|$)/.test(await readFile(junit, 'utf8')))
      throw new UsageError('FileFailed', 'the file exists and is not a JUnit report. Choose another file');
    await mkdir(dirname(junit), { recursive: true });
    await writeOutputFile(junit, xml);
  } catch (error) {
    const cause = (error as Error).message.replace(`${junit}: `, '');
    stderr(`zooscope: ${file}: cannot write ${junit}: ${toSingleLine(cause)}\n`);
  }
}

/**
 * Checks that the output files are distinct and writable before the run starts, because the run may take a long time.
 */
async function checkOutputFiles({ file, junit, events }: LabCommand): Promise<void> {
  const outputs = [junit, events].filter((each) => each !== undefined);
  if (new Set([file, ...outputs].map((each) => resolve(each))).size <= outputs.length)
    throw new UsageError('BadOptions', 'the script, --junit and --events must be different files');
  for (const output of outputs) {
    await mkdir(dirname(output), { recursive: true })
      .then(() => appendFile(output, ''))
      .catch(({ message }: Error) => {
        throw new UsageError('FileFailed', `cannot write ${output}: ${message}`);
      });
  }
}

async function runAndReport(
  labSession: LabSession,
  script: readonly LabScriptStep[],
  { command, stdout, signal }: LabCommandDeps,
): Promise<number> {
  const steps: LabStepResult[] = [];
  for await (const { noteKeyed: _, ...result } of runLabScript(labSession, script, signal)) {
    steps.push(result);
    if (command.json !== true) stdout(formatLabStepResult(result));
  }

  const events = labSession.observer.getEventsAfter(0);
  const ok = steps.every((step) => step.ok);
  const timeline = buildLabTimeline(events, labSession.state.sessions);
  const ms = steps.reduce((sum, step) => sum + step.ms, 0);
  const report: LabReport = {
    version: 1,
    file: command.file,
    engine: labSession.deps.engine(),
    ok,
    ms,
    steps,
    notRun: script.length - steps.length,
    story: timeline.map((line) => ({ ms: line.ms, text: line.text })),
  };

  const crashed = events.some(({ kind }) => kind === 'crashed');
  const excerpt = ok ? [] : trimTimelineForFailureReport(timeline);
  const shown = command.timeline === true || crashed ? timeline : excerpt;
  const heading = shown === timeline ? 'Timeline' : 'Recent events (use --timeline for the full timeline)';

  // Escape everything outside printable ASCII. Terminal output passes through a filter for control characters, which
  // would otherwise change values in the JSON.
  const json = JSON.stringify(report).replace(
    /[^ -~]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  stdout(
    command.json === true
      ? `${json}\n`
      : `${shown.length === 0 ? '' : `\n${heading}:\n${formatLabTimeline(shown)}\n`}${formatLabSummary(report)}\n`,
  );

  if (command.junit !== undefined) await writeOutputFile(command.junit, formatJunitReport(report));
  if (command.events !== undefined)
    await writeOutputFile(command.events, serializeLabRecording({ events, sessions: labSession.state.sessions }));
  return ok ? 0 : 1;
}
