/** Formats a traffic report as text, either in full or to fit a screen. */

import { formatByteSize, formatCount, formatElapsedTime, formatNumber, formatQuantity } from '#core/base/units.ts';
import { truncateText } from '#core/base/slice-text.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import { formatConfidenceLabel } from '#core/model/confidence.ts';
import { escapeControlCharacters, escapeForDisplay, toSingleLine } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { formatPathsInText, formatZnodePath } from '#core/values/readable-names.ts';
import { formatLocalDateTime } from '#platform/runtime/local-time.ts';
import type { PathTraffic, TrafficFigures, TrafficReport } from '../contract/report.ts';

/** Below this width, the screen omits the less important columns. */
const WIDE_SCREEN_COLUMNS = 130;
const MIN_COMFORTABLE_ROWS = 4;
const MAX_HOST_ROWS = 3;

export interface ScreenSize {
  readonly columns: number;
  readonly rows: number;
}

const FIGURE_HEADINGS = ['REQUESTS', 'REQ/S', 'SHARE', 'READS/S', 'WRITES/S', 'BYTES', 'P99 MS', 'ERRORS'];

interface TableLayout {
  readonly rows: number;
  readonly isNarrow: boolean;
}

const formatOperations = (operations: PathTraffic['operations']): string =>
  operations
    .slice(0, 2)
    .map(({ operation }) => operation)
    .join(',');

const listErrors = ({ errors }: TrafficFigures): [string, number][] => Object.entries(errors ?? {});

/** Returns the cells under `FIGURE_HEADINGS`. */
function formatFigures(row: TrafficFigures, total: number, { durationMs }: TrafficReport, isNarrow: boolean): string[] {
  const formatRate = (count: number | null): string =>
    count === null || isNarrow || durationMs === 0 ? '' : formatNumber((count * 1_000) / durationMs);
  const errors = listErrors(row).reduce((sum, [, count]) => sum + count, 0);
  return [
    isNarrow ? '' : formatCount(row.requests),
    formatNumber(row.requestsPerSecond),
    total > 0 ? `${Math.round((row.requests * 100) / total)}%` : '',
    formatRate(row.reads),
    formatRate(row.writes),
    row.bytes === null || isNarrow ? '' : formatByteSize(row.bytes),
    row.latency?.p99Ms == null ? '' : formatNumber(row.latency.p99Ms),
    errors === 0 ? '' : formatCount(errors),
  ];
}

const sumRequests = (rows: readonly (TrafficFigures | null)[]): number =>
  rows.reduce((sum, row) => sum + (row?.requests ?? 0), 0);

/** Returns an empty line and the lines of a table. */
const toSection = (headings: readonly string[], rows: readonly string[][]): string[] =>
  rows.length === 0 ? [] : `\n${formatTextTable(headings, rows)}`.trimEnd().split('\n');

/** The rows start with the figures. */
const toTableSection = (headings: readonly string[], rows: readonly string[][]): string[] =>
  toSection([...FIGURE_HEADINGS, ...headings], rows);

function formatTables(report: TrafficReport, { rows, isNarrow }: TableLayout): string[] {
  const { clients, otherClients, hosts, paths, otherPaths } = report;
  // Some requests have no known client or path. On the other hand, a multi counts for several paths.
  const clientTotal = Math.max(report.totals.requests, sumRequests([...clients, otherClients]));
  const pathTotal = Math.max(report.totals.requests, sumRequests([...paths, otherPaths]));

  const format = (row: TrafficFigures, total: number): string[] => formatFigures(row, total, report, isNarrow);
  const formatRest = (rest: readonly (TrafficFigures | null)[], total: number, ...cells: string[]): string[][] => {
    const requests = sumRequests(rest);
    if (requests === 0 || report.durationMs === 0) return [];
    const requestsPerSecond = (requests * 1_000) / report.durationMs;
    const sum = { requests, requestsPerSecond, reads: null, writes: null, bytes: null, latency: null, errors: null };
    return [[...format(sum, total), ...cells]];
  };

  const clientRows = clients
    .slice(0, rows)
    .map(({ address, sessionId, ...row }) => [
      ...format(row, clientTotal),
      escapeForDisplay(address ?? ''),
      sessionId === null || (isNarrow && address !== null && row.paths.length > 0) ? '' : formatHexId(sessionId),
      isNarrow ? '' : escapeForDisplay(row.server ?? ''),
      formatZnodePath(row.paths[0]?.path ?? ''),
    ]);
  const othersLabel = clients[0]?.address === null ? ['', '(others)'] : ['(others)'];
  clientRows.push(...formatRest([...clients.slice(rows), otherClients], clientTotal, ...othersLabel));

  // The hosts add nothing unless one of them has several connections.
  const hostRows = (hosts.some(({ connections }) => connections > 1) ? hosts : [])
    .slice(0, Math.min(MAX_HOST_ROWS, Math.floor(rows / 2)))
    .map((row) => [...format(row, clientTotal), escapeForDisplay(row.host), formatCount(row.connections)]);

  const pathRows = paths
    .slice(0, rows)
    .map((row) => [...format(row, pathTotal), formatOperations(row.operations), formatZnodePath(row.path)]);
  pathRows.push(...formatRest([...paths.slice(rows), otherPaths], pathTotal, '', '(others)'));

  const attemptRows = report.connectionAttempts
    .slice(0, Math.max(1, Math.floor(rows / 2)))
    .map((row) => [
      ...[row.connects, row.refused, row.fourLetterCommands].map((count) => formatCount(count)),
      row.host,
    ]);
  return [
    ...toTableSection(['CLIENT', 'SESSION', 'SERVER', 'TOP PATH'], clientRows),
    ...toTableSection(['HOST', 'CONNECTIONS'], hostRows),
    ...toSection(['CONNECTS', 'REFUSED', 'FOUR-LETTER COMMANDS', 'HOST'], attemptRows),
    ...toTableSection(['OPERATIONS', paths.some(({ kind }) => kind === 'subtree') ? 'SUBTREE' : 'PATH'], pathRows),
  ];
}

const toSafeLine = (text: string): string => escapeControlCharacters(toSingleLine(text)).replaceAll('\t', ' ');

function formatSummary({ source, startMs, durationMs, totals }: TrafficReport): string[] {
  const heading = `Source: ${toSafeLine(source.description.text)}`;
  if (source.kind === 'none') return [heading, 'The load by client and path is unknown.'];
  if (startMs === null) return [heading, 'No requests were counted.'];
  const figures = [
    `${formatQuantity(totals.requests, 'request')} (${formatNumber(totals.requestsPerSecond)}/s)`,
    ...(totals.pings === null ? [] : [`pings: ${formatCount(totals.pings)}`]),
    ...(totals.watchEvents === null ? [] : [`watch events: ${formatCount(totals.watchEvents)}`]),
    ...listErrors(totals).map(([name, count]) => `${name}: ${formatCount(count)}`),
  ];
  return [heading, `${formatElapsedTime(durationMs)} from ${formatLocalDateTime(startMs)}: ${figures.join(', ')}`];
}

const formatFindings = ({ findings }: TrafficReport, withAdvice: boolean): string[] =>
  findings.map(
    ({ title, confidence, evidence, advice }) =>
      `! ${toSafeLine(`${title.text}${formatConfidenceLabel(confidence)}: ${formatPathsInText(evidence.text)}.${withAdvice ? ` ${advice.text}.` : ''}`)}`,
  );

const formatNotes = ({ source }: TrafficReport): string[] =>
  source.notVisible.map(({ text }) => `Note: ${toSafeLine(text)}.`);

const asSection = (lines: readonly string[]): readonly string[] => (lines.length === 0 ? [] : ['', ...lines]);

/** @param footer Lines that follow the report, such as a command to run. */
export function formatTrafficReport(report: TrafficReport, rows: number, footer: readonly string[]): string {
  const operationTotal = sumRequests(report.operations);
  const operations = report.operations.map((row) => [
    ...formatFigures({ ...row, reads: null, writes: null }, operationTotal, report, false),
    row.operation,
  ]);
  const lines = [
    ...formatSummary(report),
    ...asSection(formatFindings(report, true)),
    ...formatTables(report, { rows, isNarrow: false }),
    ...toTableSection(['OPERATION'], operations),
    ...asSection([...formatNotes(report), ...footer]),
  ];
  return `${lines.join('\n')}\n`;
}

function wrapLine(line: string, columns: number): string[] {
  const lines = [''];
  for (const word of line.split(' ')) {
    const last = lines.at(-1) ?? '';
    if (last !== '' && last.length + 1 + word.length > columns) lines.push(`  ${word}`);
    else lines[lines.length - 1] = last === '' ? word : `${last} ${word}`;
  }
  return lines;
}

/** Returns at most `size.rows` lines. On a small screen, the notes and then the tables are shortened. */
export function formatTrafficScreen(report: TrafficReport, size: ScreenSize, footer: readonly string[]): string[] {
  const wrap = (lines: readonly string[]): string[] => lines.flatMap((line) => wrapLine(line, size.columns));
  // A shell continues a command after a line that ends with a pipe.
  const footerLines = footer.flatMap((line) => (line.length > size.columns ? line.split(/(?<=\|) /) : line));
  const layOut = (rows: number, isBrief: boolean): string[] => [
    ...formatSummary(report),
    ...wrap(formatFindings(report, !isBrief).slice(0, isBrief ? 2 : undefined)),
    ...formatTables(report, { rows, isNarrow: size.columns < WIDE_SCREEN_COLUMNS }),
    ...asSection(isBrief ? formatNotes(report).slice(0, 2) : wrap(formatNotes(report))),
    ...footerLines,
  ];
  const isBrief = layOut(MIN_COMFORTABLE_ROWS, false).length > size.rows;
  let rows = size.rows;
  let lines = layOut(rows, isBrief);
  while (lines.length > size.rows && rows > 1) {
    rows -= Math.max(1, Math.floor((lines.length - size.rows) / 3));
    lines = layOut(Math.max(1, rows), isBrief);
  }
  return lines
    .slice(0, size.rows)
    .map((line) => (line.length > size.columns ? truncateText(line, size.columns - 1) : line));
}
