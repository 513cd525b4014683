/** Reads logs and analyses them. The command line and the window share this entry point. */

import { logInputErrors } from '../contract/input-errors.ts';
import { createLogAnalysis } from '../core/analysis.ts';
import type { LogAnalysis } from '../core/log-record.ts';
import type { LogSource } from '../core/log-source.ts';
import { InputScanner } from '../core/parse/input-scanner.ts';
import { redactLogText } from '../core/redact.ts';
import type { LogAnalysisResult, LogInputProblem, LogInput, LogLine, LogReport } from '../contract/report.ts';
import { BlockDecoder } from './decoded-blocks.ts';
import { createDuplicateFinder } from './duplicate-finder.ts';
import type { ProblemReporter } from './find-log-files.ts';
import { openLogInputs, type LogReadOptions, type TextInput } from './open-inputs.ts';

const MAX_PROBLEMS = 100;

const redact = <Line extends LogLine>(line: Line): Line => ({ ...line, message: redactLogText(line.message) });

const redactReport = (report: LogReport): LogReport => ({
  ...report,
  incidents: report.incidents.map((incident) => ({ ...incident, evidence: incident.evidence.map(redact) })),
  observations: report.observations.map((observation) => ({ ...observation, example: redact(observation.example) })),
  unexplainedErrors: report.unexplainedErrors.map((error) => ({
    ...error,
    cause: redactLogText(error.cause),
    example: redact(error.example),
  })),
  lanes: report.lanes.map(({ facts, ...lane }) => ({
    ...lane,
    facts: facts && { ...facts, lastLine: facts.lastLine && redact(facts.lastLine) },
  })),
  events: report.events.map(redact),
});

/** Returns null if the input is a copy of an earlier one. */
async function scanInput(
  { name, referenceTime, pieces }: TextInput,
  analysis: LogAnalysis,
  findOriginal: (piece: Buffer) => string | null,
  report: ProblemReporter,
): Promise<LogInput | null> {
  const scanner = new InputScanner(analysis, name, referenceTime);
  const decoder = new BlockDecoder();
  let original: string | null = null;
  let hasNewContent = false;

  for await (const piece of pieces) {
    const repeated = findOriginal(piece);
    original = repeated ?? original;
    hasNewContent = repeated === null;
    for (const block of decoder.push(piece)) {
      if (hasNewContent) scanner.scan(block);
      else scanner.skip(block);
    }
  }

  if (original !== null) report(name, logInputErrors[hasNewContent ? 'overlap' : 'duplicate']({ name, original }));
  if (original !== null && !hasNewContent) return null;

  for (const block of decoder.push(null)) scanner.scan(block);
  const { input, hasAssumedDate } = scanner.finish(decoder.format);
  if (decoder.hasUnknownJson) report(name, logInputErrors.unknownJson({ name }));
  if (hasAssumedDate)
    report(name, logInputErrors.assumedDate({ name, date: new Date(referenceTime).toISOString().slice(0, 10) }));

  return input;
}

/**
 * Analyses files, folders, archives and text, and masks the secrets in the lines that the report quotes. It yields to
 * the event loop every few milliseconds while it reads.
 *
 * @throws UsageError with code FileFailed if a given path cannot be read.
 * @throws CancelledError if the signal is aborted.
 */
export async function analyseLogs(
  sources: readonly LogSource[],
  options: LogReadOptions = {},
  analysis: LogAnalysis = createLogAnalysis(),
): Promise<LogAnalysisResult> {
  const problems: LogInputProblem[] = [];
  let problemCount = 0;
  const report: ProblemReporter = (name, message) => {
    if (++problemCount <= MAX_PROBLEMS) problems.push({ name, message });
  };
  const compareInput = createDuplicateFinder();
  const inputs: LogInput[] = [];
  for await (const text of openLogInputs(sources, options, report)) {
    const input = await scanInput(text, analysis, compareInput(text.name), report);
    if (input !== null) inputs.push(input);
  }
  if (problemCount > MAX_PROBLEMS)
    problems.push({ name: '', message: logInputErrors.moreProblems({ count: problemCount - MAX_PROBLEMS }) });
  return { ...redactReport(analysis.finish(inputs)), problems };
}
