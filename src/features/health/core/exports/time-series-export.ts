/** Exports a time range of metrics as a table, with one row per sample time and server. */

import { formatCsv, type CsvCell } from '#core/base/csv.ts';
import type { HealthTimeSeries } from '../../contract.ts';
import { HEALTH_METRIC_NAMES, HEALTH_METRICS, type HealthMetricName } from '../metrics.ts';

type TimeFormatter = (atMs: number) => string;

const getColumnName = (metric: HealthMetricName): string =>
  metric === 'requests'
    ? 'requests_per_second'
    : HEALTH_METRICS[metric].unit === 'count'
      ? metric
      : `${metric}_${HEALTH_METRICS[metric].unit}`;
const COLUMNS = ['time', 'server', 'serves', 'leads', 'epoch', ...HEALTH_METRIC_NAMES.map(getColumnName)];

function buildRows({ points, servers, lines }: HealthTimeSeries, formatTime: TimeFormatter): CsvCell[][] {
  return points.flatMap(({ atMs, leader, epoch }, pointIndex) => {
    const rows = servers.map((_server, index) =>
      HEALTH_METRIC_NAMES.map((metric) => lines[metric]?.[index]?.[pointIndex] ?? null),
    );
    // If no server reported anything, it is unknown whether they were serving.
    const isObserved = leader !== '' || rows.flat().some((value) => value !== null);
    return servers.map((server, index) => {
      const values = rows[index] ?? [];
      const serves = values.some((value) => value !== null);
      const state = isObserved ? [serves, leader === server] : [null, null];
      return [formatTime(atMs), server, ...state, serves ? epoch : null, ...values];
    });
  });
}

export const formatTimeSeriesCsv = (series: HealthTimeSeries, formatTime: TimeFormatter): string =>
  formatCsv(COLUMNS, buildRows(series, formatTime));

/** Formats the metrics as JSON, with one object per row, and includes the events. */
export function formatTimeSeriesJson(series: HealthTimeSeries, formatTime: TimeFormatter): string {
  const readings = buildRows(series, formatTime).map((row) =>
    Object.fromEntries(COLUMNS.map((column, index) => [column, row[index]])),
  );
  const events = series.events.map(({ atMs, ...event }) => ({
    time: formatTime(atMs),
    ...event,
  }));
  return `${JSON.stringify({ version: 1, from: formatTime(series.fromMs), to: formatTime(series.toMs), readings, events })}\n`;
}
