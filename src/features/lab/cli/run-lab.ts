/** `zooscope lab run FILE`: reads the script, runs it on an ensemble of its own, reports, and gives the exit code. */

import { appendFile, mkdir, readFile, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { Logger } from '../../../core/base/logger.ts';
import { writeRecording } from '../core/timeline/events-file.ts';
import { HEAD_FORMS, type Step } from '../core/script/forms.ts';
import { readLines, SCRIPT_BYTES_MAX, scriptText, scriptTooLong } from '../core/script/parse.ts';
import { engineOf, shapeOf } from '../core/script/shape.ts';
import { CancelledError, UsageError } from '../../../core/model/errors.ts';
import { oneLine } from '../../../core/model/visible-text.ts';
import { runScript, type StepResult } from '../service/run-script.ts';
import type { Stage } from '../service/stage.ts';
import { writeOutputFile } from '../../../app/cli/write-output-file.ts';
import type { AppFiles } from '../../../app/node/app-files.ts';
import { EXIT_USAGE, signalExitCode } from '../../../app/node/exit-codes.ts';
import type { LabCommand } from './command.ts';
import { withPassingStage } from './passing-stage.ts';
import { junitErrorXml, junitXml, stepLine, storyText, verdict, type LabReport } from './report.ts';
import { lastOf, storyOf } from './story.ts';

export interface LabRunParts {
  readonly command: LabCommand;
  readonly files: AppFiles;
  readonly logger: Logger;
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
  readonly signal: AbortSignal;
}

/** @returns the exit code */
export async function runLab(parts: LabRunParts): Promise<number> {
  const {
    command,
    command: { file, zookeeper = null },
    stdout,
    stderr,
  } = parts;
  let engine = command.engine ?? (zookeeper === null ? undefined : 'apache');
  try {
    const { steps: all, mistakes } = readLines(await readScript(file), [], process.platform);
    engine ??= engineOf(all);
    const shape = shapeOf(all, mistakes);
    const steps = all.filter(({ form }) => !HEAD_FORMS.includes(form));
    if (steps.length === 0) throw new UsageError('BadLabScript', 'it has no steps; “zooscope lab --help” lists them');
    if (command.action === 'check') {
      stdout(`${file}: every line is understood\n`);
      return 0;
    }
    await checkOutputs(command);
    if (command.json !== true) stdout(`Starting ${shape.servers + shape.observers} servers (${engine})\n`);
    return await withPassingStage({ ...parts, ...shape, engine, zookeeper, cwd: dirname(resolve(file)) }, (stage) =>
      play(stage, steps, parts),
    );
  } catch (error) {
    if (error instanceof CancelledError) return signalExitCode('SIGINT');
    if (!(error instanceof UsageError)) throw error;
    for (const line of error.code === 'BadLabScript' ? error.message.split('\n') : [error.message])
      stderr(`zooscope: ${file}: ${oneLine(line)}\n`);
    await writeError(parts, junitErrorXml(file, engine ?? 'embedded', error), error);
    return EXIT_USAGE;
  }
}

async function readScript(file: string): Promise<string> {
  const unreadable = ({ code, message }: NodeJS.ErrnoException): never => {
    throw new UsageError(
      'FileFailed',
      code === 'ENOENT' ? 'there is no such file' : code === 'EISDIR' ? 'it is a folder: name a script in it' : message,
    );
  };
  if ((await stat(file).catch(unreadable)).size > SCRIPT_BYTES_MAX) throw scriptTooLong();
  return scriptText(await readFile(file).catch(unreadable));
}

/** A CI server takes a missing report for a broken job, and an old one for this run's. */
async function writeError(
  { command: { action, file, junit }, stderr }: LabRunParts,
  xml: string,
  { message: told }: UsageError,
): Promise<void> {
  if (
    action !== 'run' ||
    junit === undefined ||
    resolve(junit) === resolve(file) ||
    told.startsWith(`${junit} cannot be written`)
  )
    return;
  try {
    // With the two files changed round, the script is "wrong" and the report would be written over the real one.
    const hasText = await stat(junit).then(
      (found) => found.isFile() && found.size > 0,
      () => false,
    );
    if (hasText && !/^\s*(<|$)/.test(await readFile(junit, 'utf8')))
      throw new UsageError('FileFailed', 'it holds something else than a report');
    await mkdir(dirname(junit), { recursive: true });
    await writeOutputFile(junit, xml);
  } catch (error) {
    const cause = (error as Error).message.replace(`${junit}: `, '');
    stderr(`zooscope: ${file}: ${junit} cannot be written: ${oneLine(cause)}\n`);
  }
}

/** Before the run, which may be long. */
async function checkOutputs({ file, junit, events }: LabCommand): Promise<void> {
  const outputs = [junit, events].filter((each) => each !== undefined);
  if (new Set([file, ...outputs].map((each) => resolve(each))).size <= outputs.length)
    throw new UsageError('BadOption', 'the script, --junit and --events need a file each');
  for (const output of outputs) {
    await mkdir(dirname(output), { recursive: true })
      .then(() => appendFile(output, ''))
      .catch(({ message }: Error) => {
        throw new UsageError('FileFailed', `${output} cannot be written: ${message}`);
      });
  }
}

async function play(stage: Stage, script: readonly Step[], { command, stdout, signal }: LabRunParts): Promise<number> {
  const steps: StepResult[] = [];
  for await (const result of runScript(stage, script, signal)) {
    steps.push(result);
    if (command.json !== true) stdout(stepLine(result));
  }
  const events = stage.seen.after(0);
  const ok = steps.every((step) => step.ok);
  const story = storyOf(events, stage.state.sessions);
  const ms = steps.reduce((sum, step) => sum + step.ms, 0);
  const report: LabReport = {
    version: 1,
    file: command.file,
    engine: stage.parts.engine(),
    ok,
    ms,
    steps,
    notRun: script.length - steps.length,
    story: story.map((line) => ({ ms: line.ms, text: line.text })),
  };
  const crashed = events.some(({ kind }) => kind === 'crashed');
  const told = command.story === true || crashed ? story : ok ? [] : lastOf(story);
  const heading = told === story ? 'What happened' : 'What happened last (--story tells all)';
  // Escaped, or what makes text harmless for a terminal would change the values.
  const json = JSON.stringify(report).replace(
    /[^ -~]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  stdout(
    command.json === true
      ? `${json}\n`
      : `${told.length === 0 ? '' : `\n${heading}:\n${storyText(told)}\n`}${verdict(report)}\n`,
  );
  if (command.junit !== undefined) await writeOutputFile(command.junit, junitXml(report));
  if (command.events !== undefined)
    await writeOutputFile(command.events, writeRecording({ events, sessions: stage.state.sessions }));
  return ok ? 0 : 1;
}
