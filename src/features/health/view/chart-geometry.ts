/**
 * Pure functions that convert a metric time series to chart geometry. A line is never drawn across a gap in the
 * samples.
 */

import { MS_PER_DAY, MS_PER_HOUR, MS_PER_MINUTE, MS_PER_SECOND } from '#core/base/units.ts';
import type { HealthTimeSeries } from '../contract.ts';
import { HEALTH_METRIC_NAMES, HEALTH_METRICS, aggregateAcrossServers, type HealthMetricName } from '../core/metrics.ts';
import { ALERT_RULE_NAMES, BUILT_IN_ALERT_RULES, type AlertRulesConfig } from '../core/rules/rules.ts';

/**
 * The dimensions of the chart's parts, in pixels. From left to right, a row has the metric's name and the y axis
 * (`label`), the plot, and the current value. From top to bottom, the chart has the legend, the lanes for leaders and
 * events (together `head`), and the rows. Each row's time axis is below `plotBottom`.
 */
export const HEALTH_CHART_LAYOUT = {
  label: 204,
  value: 106,
  legend: 28,
  head: 82,
  row: 100,
  plotTop: 14,
  plotBottom: 74,
} as const;

export interface ChartTimeAxis {
  readonly fromMs: number;
  readonly toMs: number;
  readonly left: number;
  readonly right: number;
}

export const timeToChartX = ({ fromMs, toMs, left, right }: ChartTimeAxis, atMs: number): number =>
  Math.round((left + ((atMs - fromMs) / (toMs - fromMs)) * (right - left)) * 10) / 10;
export const chartXToTime = ({ fromMs, toMs, left, right }: ChartTimeAxis, x: number): number =>
  fromMs + Math.min(1, Math.max(0, (x - left) / (right - left))) * (toMs - fromMs);
/** Returns the y coordinate of a value, relative to the top of its row. */
export function valueToChartY(top: number, value: number): number {
  const { plotTop, plotBottom } = HEALTH_CHART_LAYOUT;
  return Math.round((plotBottom - (value / top) * (plotBottom - plotTop)) * 10) / 10;
}

/** Returns the upper end of a y axis: the next number at or above `value` whose half is also a round number. */
export function roundUpToAxisEnd(value: number): number {
  const magnitude = 10 ** Math.floor(Math.log10(value));
  return magnitude * ([1, 2, 3, 4, 6, 8].find((step) => step * magnitude >= value) ?? 10);
}

/** The line styles, in painting order. */
export const CHART_LINE_STYLES = ['before', 'plain', 'leads', 'beyond'] as const;
type LineStyle = (typeof CHART_LINE_STYLES)[number];

export interface HealthChartRow {
  readonly metric: HealthMetricName;
  /** The metric value at the upper end of the y axis. */
  readonly top: number;
  readonly limit: number;
  readonly paths: Readonly<Record<LineStyle, string>>;
}

/**
 * The chart shows a row for one of these metrics only if the metric exceeds this value. The election metrics are never
 * shown as rows, because the chart already shows leader changes and election events.
 */
const VISIBILITY_THRESHOLDS: Partial<Record<HealthMetricName, number>> = {
  packet: 10,
  expired: 0,
  errors: 0,
  elections: Infinity,
  leaderless: Infinity,
};
/** The metrics that always get a row. Every server reports them, starting with its second sample. */
const ALWAYS_SHOWN: readonly HealthMetricName[] = ['latency', 'requests'];
/**
 * The smallest upper bound of the y axis for each unit, so that a single request or millisecond does not look like a
 * spike.
 */
const MIN_SCALE_TOP = { count: 10, ms: 10, bytes: 1_000, percent: 100 };

const getMaxValue = (series: HealthTimeSeries | null, metric: HealthMetricName): number =>
  (series?.lines[metric] ?? []).reduce(
    (max, line) => line.reduce<number>((own, value) => Math.max(own, value ?? 0), max),
    0,
  );

/** Whether a server has no value at this point only because it was idle, and not because it was unavailable. */
const wasIdle = (series: HealthTimeSeries, metric: HealthMetricName, server: number, at: number): boolean =>
  HEALTH_METRICS[metric].sparse === true && series.lines['nodes']?.[server]?.[at] != null;

function buildSvgPaths(
  series: HealthTimeSeries,
  { metric, top, limit }: Omit<HealthChartRow, 'paths'>,
  axis: ChartTimeAxis,
): Record<LineStyle, string> {
  const paths = { before: '', plain: '', leads: '', beyond: '' };
  series.lines[metric]?.forEach((line, server) => {
    let from: string | null = null;
    let stroke: LineStyle | null = null;
    series.points.forEach(({ atMs, joined, leader }, at) => {
      const value = line[at] ?? null;
      if (!joined || (value === null && !wasIdle(series, metric, server, at))) from = stroke = null;
      if (value === null) return;
      const to = `${timeToChartX(axis, atMs)} ${valueToChartY(top, value)}`;
      const next = value > limit ? 'beyond' : leader === series.servers[server] ? 'leads' : 'plain';
      paths[next] += `${next === stroke ? '' : `M${from ?? to}`}L${to}`;
      from = to;
      stroke = next;
    });
  });
  return paths;
}

/**
 * Builds one chart row for each visible metric.
 *
 * @param previousDay The same time range one day earlier, or null if the comparison is off.
 */
export function buildHealthChartRows(
  series: HealthTimeSeries,
  previousDay: HealthTimeSeries | null,
  rules: AlertRulesConfig,
  axis: ChartTimeAxis,
): HealthChartRow[] {
  const isShown = (metric: HealthMetricName): boolean =>
    ALWAYS_SHOWN.includes(metric) ||
    (metric in series.lines && getMaxValue(series, metric) > (VISIBILITY_THRESHOLDS[metric] ?? -1));
  return HEALTH_METRIC_NAMES.filter(isShown).map((metric) => {
    const rule = ALERT_RULE_NAMES.find(
      (name) => BUILT_IN_ALERT_RULES[name].metric === metric && rules.settings[name].on,
    );
    const top = roundUpToAxisEnd(
      Math.max(
        getMaxValue(series, metric),
        getMaxValue(previousDay, metric),
        MIN_SCALE_TOP[HEALTH_METRICS[metric].unit],
      ),
    );
    const row = { metric, top, limit: rule === undefined ? Infinity : rules.settings[rule].limit };
    const earlier =
      previousDay === null
        ? []
        : Object.values(
            buildSvgPaths(previousDay, row, {
              ...axis,
              fromMs: axis.fromMs - MS_PER_DAY,
              toMs: axis.toMs - MS_PER_DAY,
            }),
          );
    return { ...row, paths: { ...buildSvgPaths(series, row, axis), before: earlier.join('') } };
  });
}

/**
 * Returns a metric's value for each server, and for the whole ensemble, at the sample with index `at`. If a server has
 * no value because it was idle, its latest value from the preceding minute is used. Values that are still missing are
 * NaN.
 */
export function getMetricValuesAt(
  series: HealthTimeSeries,
  metric: HealthMetricName,
  at: number,
): { readonly each: readonly number[]; readonly overall: number } {
  const oldestMs = (series.points[at]?.atMs ?? 0) - MS_PER_MINUTE;
  const each = (series.lines[metric] ?? []).map((line, server) => {
    let own = at;
    while (
      line[own] === null &&
      wasIdle(series, metric, server, own) &&
      (series.points[own - 1]?.atMs ?? -Infinity) >= oldestMs
    )
      own--;
    return line[own] ?? NaN;
  });
  return {
    each,
    overall: aggregateAcrossServers(metric, each, series.servers.indexOf(series.points[at]?.leader ?? '')),
  };
}

/** Returns the index of the value that is nearest to `target`, or -1 if there is none. */
export function findNearestIndex(values: readonly number[], target: number): number {
  return values.reduce(
    (best, value, index) => (Math.abs(value - target) < Math.abs((values[best] ?? Infinity) - target) ? index : best),
    -1,
  );
}

export interface LeadershipChartSegment {
  readonly leader: string | null;
  readonly epoch: number | null;
  readonly x: number;
  width: number;
}

/** Returns the position and width of each leader's term on the time axis. */
export function buildLeadershipChartSegments(
  { points }: HealthTimeSeries,
  axis: ChartTimeAxis,
): LeadershipChartSegment[] {
  const terms: LeadershipChartSegment[] = [];
  for (const { atMs, joined, leader, epoch } of points) {
    const x = timeToChartX(axis, atMs);
    const last = joined ? terms.at(-1) : undefined;
    if (last !== undefined) last.width = x - last.x;
    if (last?.leader !== leader || last.epoch !== epoch) terms.push({ leader, epoch, x, width: 0 });
  }
  return terms.filter(({ leader }) => leader !== '');
}

/** Returns the position and width of each period that was not observed. */
export function buildChartGaps({ points }: HealthTimeSeries, axis: ChartTimeAxis): { x: number; width: number }[] {
  const gaps: { x: number; width: number }[] = [];
  points.forEach(({ atMs, joined }, index) => {
    const previous = points[index - 1];
    if (joined || previous === undefined) return;
    const x = (previous.joined ? undefined : gaps.pop()?.x) ?? timeToChartX(axis, previous.atMs);
    gaps.push({ x, width: timeToChartX(axis, atMs) - x });
  });
  return gaps;
}

const TICK_STEPS_MS = [
  5 * MS_PER_SECOND,
  15 * MS_PER_SECOND,
  30 * MS_PER_SECOND,
  MS_PER_MINUTE,
  2 * MS_PER_MINUTE,
  5 * MS_PER_MINUTE,
  10 * MS_PER_MINUTE,
  30 * MS_PER_MINUTE,
  MS_PER_HOUR,
  3 * MS_PER_HOUR,
  6 * MS_PER_HOUR,
  MS_PER_DAY,
  2 * MS_PER_DAY,
  7 * MS_PER_DAY,
];
const MIN_TICK_DISTANCE_PX = 76;

/**
 * Returns tick positions at round local times.
 *
 * @param zoneMs The offset of local time from UTC.
 */
export function computeTimeAxisTicks(
  { fromMs, toMs, left, right }: ChartTimeAxis,
  zoneMs: number,
): { readonly stepMs: number; readonly times: readonly number[] } {
  const stepMs =
    TICK_STEPS_MS.find((step) => (step / (toMs - fromMs)) * (right - left) >= MIN_TICK_DISTANCE_PX) ?? 14 * MS_PER_DAY;
  const times: number[] = [];
  for (let atMs = Math.ceil((fromMs + zoneMs) / stepMs) * stepMs - zoneMs; atMs <= toMs; atMs += stepMs)
    times.push(atMs);
  return { stepMs, times };
}

/** Estimates the width of a text in the chart's small font, in pixels. */
export const estimateTextWidth = (text: string): number => text.replace(/[\u2e80-\uffef]/g, '..').length * 6;
