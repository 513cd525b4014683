/** Formats a log analysis for a terminal: the verdict first, then the timeline and what was read. */

import { formatCount, formatDuration, formatQuantity } from '#core/base/units.ts';
import { truncateText } from '#core/base/slice-text.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { logInputErrors } from '../contract/input-errors.ts';
import type { LogAnalysisResult, Incident, Lane, LogLine, LogReport, UnexplainedError } from '../contract/report.ts';
import { detailMessages } from '../core/messages/report-messages.ts';
import { getDiagnosisStatus, hasReadAllLogs, rankIncidents } from '../core/summary.ts';

const MAX_DETAILED_INCIDENTS = 3;
const MAX_TIMELINE_ROWS = 30;
const TIMELINE_ROWS_BEFORE_INCIDENT = 6;
const MAX_LIST_ROWS = 20;
const MAX_NOISE_ROWS = 8;
const MAX_ERROR_GROUPS = 5;
const MAX_LAST_LINE_LENGTH = 60;

const formatTime = (time: number | null): string =>
  time === null ? '' : new Date(time).toISOString().replace('T', ' ').slice(0, -1);
const formatRepeats = (count: number): string => (count > 1 ? ` (${formatCount(count)} times)` : '');

function formatSection(title: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : `\n${title}\n${lines.map((line) => `  ${toSingleLine(line)}\n`).join('')}`;
}

function formatRows(headings: readonly string[], rows: readonly (readonly string[])[], limit: number): string[] {
  if (rows.length === 0) return [];
  const shown = rows.slice(0, limit).map((row) => row.map(toSingleLine));
  const rest = rows.length > limit ? [`… and ${formatCount(rows.length - limit)} more, which --json lists`] : [];
  return [...formatTextTable(headings, shown).trimEnd().split('\n'), ...rest];
}

const formatLocation = ({ input, line }: LogLine): string => `${input}:${line}`;

function formatEvidence(line: Incident['evidence'][number]): string[] {
  const heading = [formatLocation(line), formatTime(line.time), line.role].filter((part) => part !== '').join('  ');
  return [`${heading}${formatRepeats(line.count)}`, `  ${line.message}`];
}

const formatPeriod = ({ start, end }: Pick<Incident, 'start' | 'end'>): string =>
  end === null || end === start ? formatTime(start) : `${formatTime(start)} to ${formatTime(end)}`;

function formatServers(lanes: readonly Lane[]): string {
  const format = (count: number | null): string => (count === null ? 'unknown' : formatCount(count));
  const rows = lanes.flatMap(({ name, facts }) => {
    if (facts === null) return [];
    const { uncleanStops, silentStops, leaderlessMs, lastLine } = facts;
    return [
      [
        name,
        format(facts.starts),
        `${uncleanStops}${silentStops === 0 ? '' : `, ${silentStops} unknown`}`,
        format(facts.elections),
        leaderlessMs === null ? 'unknown' : formatDuration(leaderlessMs),
        format(facts.expiredSessions),
        `${formatTime(lastLine?.time ?? null)} ${truncateText(lastLine?.message ?? '', MAX_LAST_LINE_LENGTH)}`.trim(),
      ],
    ];
  });
  const headings = ['SERVER', 'STARTS', 'UNCLEAN STOPS', 'ELECTIONS', 'NO LEADER', 'EXPIRED SESSIONS', 'LAST LINE'];
  return formatSection('Servers', formatRows(headings, rows, MAX_LIST_ROWS));
}

function formatError(error: UnexplainedError): string[] {
  const { cause, count, example } = error;
  const heading = `${formatLocation(example)}  ${formatPeriod(error)}`.trim();
  return [
    `${heading}${formatRepeats(count)}`,
    ...(cause.includes(example.message) ? [] : [`  ${example.message}`]),
    `  ${cause}`,
  ];
}

function formatErrors({ unexplainedErrors: errors, omittedErrors }: LogReport): string {
  const lines = errors.slice(0, MAX_ERROR_GROUPS).flatMap(formatError);
  if (errors.length > MAX_ERROR_GROUPS)
    lines.push(`… and ${errors.length - MAX_ERROR_GROUPS} more, which --json lists`);
  if (omittedErrors > 0) lines.push(`Further errors that were only counted: ${formatCount(omittedErrors)}`);
  return formatSection('Unexplained errors', lines);
}

function formatOutage({ outage, ongoing }: Incident): string {
  if (ongoing) return ', the logs end without a leader';
  return outage === null ? '' : `, no leader for ${formatDuration(outage.end - outage.start)}`;
}

/** @param report Given for the first incident, which is accompanied by the facts that need no rule. */
function formatIncident(heading: string, incident: Incident, report: LogReport | null): string {
  const { start } = incident;
  const errors = report === null ? '' : formatErrors(report);
  const isOnlyErrors = incident.title.key === detailMessages.errorsTitle().key;
  const evidence = isOnlyErrors ? '' : formatSection('Evidence', incident.evidence.flatMap(formatEvidence));
  return [
    `${isOnlyErrors ? 'Result' : heading}: ${toSingleLine(incident.title.text)}\n`,
    isOnlyErrors
      ? ''
      : `Confidence: ${incident.confidence}\nImpact: ${incident.impactText.text}${formatOutage(incident)}\n`,
    start === null ? '' : `Time: ${formatPeriod(incident)}\n`,
    `\n${toSingleLine(incident.explanation.text)}\n`,
    formatServers(report?.lanes ?? []),
    incident.confidence === 'high' ? evidence + errors : errors + evidence,
    formatSection(
      'Not ruled out',
      incident.notRuledOut.map(({ text }) => `- ${text.text}`),
    ),
    formatSection(
      'Next steps',
      incident.nextSteps.map(({ text }, index) => `${index + 1}. ${text}`),
    ),
  ].join('');
}

function formatIncidents(ranked: readonly Incident[], report: LogReport): string {
  const omitted = report.omittedIncidents;
  const total = ranked.length + omitted;
  const detailed = ranked
    .slice(0, MAX_DETAILED_INCIDENTS)
    .map((incident, index) =>
      index === 0
        ? formatIncident('Most likely cause', incident, report)
        : formatIncident(`Incident ${index + 1} of ${total}`, incident, null),
    );
  const rows = ranked
    .slice(MAX_DETAILED_INCIDENTS)
    .map(({ start, confidence, impactText, title }) => [formatTime(start), confidence, impactText.text, title.text]);
  const further = formatRows(['TIME', 'CONFIDENCE', 'IMPACT', 'CAUSE'], rows, MAX_LIST_ROWS);
  if (omitted > 0) further.push(`Less severe incidents that are not listed: ${formatCount(omitted)}`);
  return detailed.join('\n') + formatSection('Further incidents', further);
}

/** Lists the changes of state, and the causes in between. With an incident, the list starts shortly before it. */
function formatTimeline(lanes: readonly Lane[], ranked: readonly Incident[]): string {
  const entries = [
    ...lanes.flatMap(({ name, spans, stalls }) => [
      ...spans.map(({ start, state, epoch }) => ({
        time: start,
        lane: name,
        text: epoch === null ? state : `${state}, epoch ${epoch}`,
      })),
      ...stalls.map(({ start, end, kind }) => ({
        time: start,
        lane: name,
        text: `${kind === 'fsync' ? 'blocked in fsync' : 'paused'} for ${formatDuration(end - start)}`,
      })),
    ]),
    ...ranked.flatMap(({ start, title }) =>
      start === null ? [] : [{ time: start, lane: '', text: `incident: ${title.text}` }],
    ),
  ].sort((a, b) => a.time - b.time);
  const incidentStart = ranked[0]?.start ?? Infinity;
  const before = entries.filter(({ time }) => time < incidentStart).length;
  const first = Math.max(0, Math.min(before - TIMELINE_ROWS_BEFORE_INCIDENT, entries.length - MAX_TIMELINE_ROWS));
  const rows = entries.slice(first).map(({ time, lane, text }) => [formatTime(time), lane, text]);
  const title = first === 0 ? 'Timeline' : `Timeline (after ${formatCount(first)} earlier rows, which --json lists)`;
  return formatSection(title, formatRows(['TIME', 'LANE', 'EVENT'], rows, MAX_TIMELINE_ROWS));
}

function describeClock({ clockOffsetMs, clockSamples }: Lane): string {
  if (clockSamples === 0) return 'not compared, because no event is shared with another log';
  const shift =
    clockOffsetMs === 0 ? 'not shifted' : `shifted by ${clockOffsetMs > 0 ? '+' : ''}${formatDuration(clockOffsetMs)}`;
  return `${shift}, based on ${formatQuantity(clockSamples, 'shared event')}`;
}

function formatClocks(lanes: readonly Lane[]): string {
  const rows = lanes.filter(({ start }) => start !== null).map((lane) => [lane.name, describeClock(lane)]);
  return rows.length < 2 ? '' : formatSection('Clock offsets', formatRows(['LANE', 'CLOCK'], rows, MAX_LIST_ROWS));
}

function formatInputs({ inputs, lines, unrecognizedLines }: LogReport): string {
  const rows = inputs.map((input) => [
    input.name,
    formatCount(input.lines),
    formatCount(input.unrecognizedLines),
    input.layouts.slice(0, 2).join(', '),
  ]);
  return formatSection(
    `Read ${formatQuantity(lines, 'line')}, ${formatCount(unrecognizedLines)} not recognised`,
    formatRows(['INPUT', 'LINES', 'NOT RECOGNISED', 'LAYOUT'], rows, MAX_LIST_ROWS),
  );
}

/** A server's folder has many data files, which would bury the other problems. */
function formatProblems({ problems }: LogAnalysisResult): string {
  const repeats = problems
    .filter(({ name, message }) => message.key === logInputErrors.dataFile({ name }).key)
    .slice(1);
  const lines = problems.filter((problem) => !repeats.includes(problem)).map(({ message }) => `- ${message.text}.`);
  if (repeats.length > 0) lines.push(`- Further transaction logs and snapshots that were skipped: ${repeats.length}`);
  return formatSection('Problems with the input', lines);
}

export function formatDiagnosis(result: LogAnalysisResult): string {
  const ranked = rankIncidents(result.incidents);
  const problems = formatProblems(result);
  if (getDiagnosisStatus(result) === 'unrecognized')
    return `No line was recognised. Supply the text log of a ZooKeeper server or client, such as zookeeper.log or zookeeper-*.out.\n${formatInputs(result)}${problems}`;
  const scope = hasReadAllLogs(result) ? '' : ' in the part that could be read';
  const noise = result.noise.map(({ count, phrase }) => [formatCount(count), phrase]);
  return [
    // A skipped input may hold an incident, so it is named right after a healthy result.
    ranked.length === 0
      ? `No incident was found${scope}.\n${problems}${formatServers(result.lanes)}`
      : formatIncidents(ranked, result),
    formatSection(
      'Observations',
      result.observations.map(({ text, example }) => `- ${text.text} (${formatLocation(example)})`),
    ),
    formatSection(
      'What these logs cannot show',
      result.limitations.map(({ text }) => `- ${text}`),
    ),
    formatTimeline(result.lanes, ranked),
    formatClocks(result.lanes),
    formatSection('Folded noise', formatRows(['COUNT', 'MESSAGE'], noise, MAX_NOISE_ROWS)),
    formatInputs(result),
    ranked.length === 0 ? '' : problems,
  ].join('');
}
