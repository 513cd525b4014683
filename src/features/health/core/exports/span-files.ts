/** Exports a time range of metrics as a table, with one row per sample time and server. */

import type { HealthSpan } from '../../contract.ts';
import { METRIC_NAMES, METRICS, type MetricName } from '../metrics.ts';

type TimeText = (atMs: number) => string;
type Cell = string | number | boolean | null;

const columnOf = (metric: MetricName): string =>
  metric === 'requests'
    ? 'requests_per_second'
    : METRICS[metric].unit === 'count'
      ? metric
      : `${metric}_${METRICS[metric].unit}`;
const COLUMNS = ['time', 'server', 'serves', 'leads', 'epoch', ...METRIC_NAMES.map(columnOf)];

function rowsOf({ points, servers, lines }: HealthSpan, timeText: TimeText): Cell[][] {
  return points.flatMap(({ atMs, leader, epoch }, at) =>
    servers.map((server, index) => {
      const figures = METRIC_NAMES.map((metric) => lines[metric]?.[index]?.[at] ?? null);
      const serves = figures.some((figure) => figure !== null);
      return [timeText(atMs), server, serves, leader === server, serves ? epoch : null, ...figures];
    }),
  );
}

/**
 * Formats the metrics as CSV. A missing value is an empty cell, and text is escaped so that a spreadsheet cannot run it
 * as a formula.
 */
export function spanCsv(span: HealthSpan, timeText: TimeText): string {
  const cellOf = (cell: Cell): string =>
    typeof cell === 'string' ? `"${cell.replace(/^[=+\-@\t\r]/, "'$&").replaceAll('"', '""')}"` : String(cell ?? '');
  return [COLUMNS, ...rowsOf(span, timeText).map((row) => row.map(cellOf))]
    .map((row) => `${row.join(',')}\r\n`)
    .join('');
}

/** Formats the metrics as JSON, with one object per row, and includes the events. */
export function spanJson(span: HealthSpan, timeText: TimeText): string {
  const readings = rowsOf(span, timeText).map((row) =>
    Object.fromEntries(COLUMNS.map((column, index) => [column, row[index]])),
  );
  const events = span.events.map(({ atMs, ...event }) => ({ time: timeText(atMs), ...event }));
  return `${JSON.stringify({ version: 1, from: timeText(span.fromMs), to: timeText(span.toMs), readings, events })}\n`;
}
