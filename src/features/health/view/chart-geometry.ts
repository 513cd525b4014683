/**
 * Pure functions that convert a metric time series to chart geometry. A line is never drawn across a gap in the
 * samples.
 */

import type { HealthSpan } from '../contract.ts';
import { METRIC_NAMES, METRICS, overallOf, type MetricName } from '../core/metrics.ts';
import { RULE_NAMES, RULES, type Rules } from '../core/rules/rules.ts';
import { DAY, HOUR, MINUTE, SECOND } from '../core/units.ts';

/** The dimensions of the chart's parts, in pixels. */
export const LAYOUT = { label: 128, value: 106, head: 54, row: 50, axis: 22 } as const;
const MARGIN = 6;

export interface Axis {
  readonly fromMs: number;
  readonly toMs: number;
  readonly left: number;
  readonly right: number;
}

export const xOf = ({ fromMs, toMs, left, right }: Axis, atMs: number): number =>
  Math.round((left + ((atMs - fromMs) / (toMs - fromMs)) * (right - left)) * 10) / 10;
export const timeAt = ({ fromMs, toMs, left, right }: Axis, x: number): number =>
  fromMs + Math.min(1, Math.max(0, (x - left) / (right - left))) * (toMs - fromMs);
/** Returns the y coordinate of a value, relative to the top of its row. */
export const yOf = (top: number, value: number): number =>
  Math.round((LAYOUT.row - MARGIN - (value / top) * (LAYOUT.row - 2 * MARGIN)) * 10) / 10;

/** The line styles, in painting order. */
export const STROKES = ['before', 'plain', 'leads', 'beyond'] as const;
type Stroke = (typeof STROKES)[number];

export interface ChartRow {
  readonly metric: MetricName;
  /** The metric value at the top edge of the row. */
  readonly top: number;
  readonly limit: number;
  readonly paths: Readonly<Record<Stroke, string>>;
}

/**
 * These metrics get a row only if a value exceeds the threshold. Elections never get one, because the leader band and
 * the events show them.
 */
const SHOWN_ABOVE: Partial<Record<MetricName, number>> = {
  packet: 10,
  expired: 0,
  errors: 0,
  elections: Infinity,
  leaderless: Infinity,
};
/** Every server reports these metrics, starting with its second sample. */
const ALWAYS_SHOWN: readonly MetricName[] = ['latency', 'requests'];
/** The minimum top of the scale for each unit, so that a single request or millisecond does not look like a spike. */
const TOP_LEAST = { count: 10, ms: 10, bytes: 1_000, percent: 100 };

const highestOf = (span: HealthSpan | null, metric: MetricName): number =>
  (span?.lines[metric] ?? []).reduce(
    (most, line) => line.reduce<number>((own, value) => Math.max(own, value ?? 0), most),
    0,
  );

/** Whether a server has no value at this point only because it was idle, and not because it was unavailable. */
const wasIdle = (span: HealthSpan, metric: MetricName, server: number, at: number): boolean =>
  METRICS[metric].sparse === true && span.lines['nodes']?.[server]?.[at] != null;

function trace(span: HealthSpan, { metric, top, limit }: Omit<ChartRow, 'paths'>, axis: Axis): Record<Stroke, string> {
  const paths = { before: '', plain: '', leads: '', beyond: '' };
  span.lines[metric]?.forEach((line, server) => {
    let from: string | null = null;
    let stroke: Stroke | null = null;
    span.points.forEach(({ atMs, joined, leader }, at) => {
      const value = line[at] ?? null;
      if (!joined || (value === null && !wasIdle(span, metric, server, at))) from = stroke = null;
      if (value === null) return;
      const to = `${xOf(axis, atMs)} ${yOf(top, value)}`;
      const next = value > limit ? 'beyond' : leader === span.servers[server] ? 'leads' : 'plain';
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
 * @param before The same time range one day earlier, or null if the comparison is off.
 */
export function rowsOf(span: HealthSpan, before: HealthSpan | null, rules: Rules, axis: Axis): ChartRow[] {
  const isShown = (metric: MetricName): boolean =>
    ALWAYS_SHOWN.includes(metric) || (metric in span.lines && highestOf(span, metric) > (SHOWN_ABOVE[metric] ?? -1));
  return METRIC_NAMES.filter(isShown).map((metric) => {
    const rule = RULE_NAMES.find((name) => RULES[name].metric === metric && rules.settings[name].on);
    const top = Math.max(
      highestOf(span, metric) * 1.1,
      highestOf(before, metric) * 1.1,
      TOP_LEAST[METRICS[metric].unit],
    );
    const row = { metric, top, limit: rule === undefined ? Infinity : rules.settings[rule].limit };
    const earlier =
      before === null
        ? []
        : Object.values(trace(before, row, { ...axis, fromMs: axis.fromMs - DAY, toMs: axis.toMs - DAY }));
    return { ...row, paths: { ...trace(span, row, axis), before: earlier.join('') } };
  });
}

/**
 * Returns each server's value at a sample index, and the overall value. An idle server uses its last value from the
 * previous minute. Missing values are NaN.
 */
export function figuresAt(
  span: HealthSpan,
  metric: MetricName,
  at: number,
): { readonly each: readonly number[]; readonly overall: number } {
  const oldestMs = (span.points[at]?.atMs ?? 0) - MINUTE;
  const each = (span.lines[metric] ?? []).map((line, server) => {
    let own = at;
    while (
      line[own] === null &&
      wasIdle(span, metric, server, own) &&
      (span.points[own - 1]?.atMs ?? -Infinity) >= oldestMs
    )
      own--;
    return line[own] ?? NaN;
  });
  return { each, overall: overallOf(metric, each, span.servers.indexOf(span.points[at]?.leader ?? '')) };
}

/** Returns the index of the value that is nearest to `target`, or -1 if there is none. */
export function nearest(values: readonly number[], wanted: number): number {
  return values.reduce(
    (best, value, index) => (Math.abs(value - wanted) < Math.abs((values[best] ?? Infinity) - wanted) ? index : best),
    -1,
  );
}

export interface Term {
  readonly leader: string | null;
  readonly epoch: number | null;
  readonly x: number;
  width: number;
}

/** Returns the position and width of each leader's term on the time axis. */
export function termsOf({ points }: HealthSpan, axis: Axis): Term[] {
  const terms: Term[] = [];
  for (const { atMs, joined, leader, epoch } of points) {
    const x = xOf(axis, atMs);
    const last = joined ? terms.at(-1) : undefined;
    if (last !== undefined) last.width = x - last.x;
    if (last?.leader !== leader || last.epoch !== epoch) terms.push({ leader, epoch, x, width: 0 });
  }
  return terms.filter(({ leader }) => leader !== '');
}

const TICK_STEPS = [
  5 * SECOND,
  15 * SECOND,
  30 * SECOND,
  MINUTE,
  2 * MINUTE,
  5 * MINUTE,
  10 * MINUTE,
  30 * MINUTE,
  HOUR,
  3 * HOUR,
  6 * HOUR,
  DAY,
  2 * DAY,
  7 * DAY,
];
const TICK_DISTANCE = 76;

/**
 * Returns tick positions at round local times.
 *
 * @param zoneMs The offset of local time from UTC.
 */
export function ticksOf(
  { fromMs, toMs, left, right }: Axis,
  zoneMs: number,
): { readonly stepMs: number; readonly times: readonly number[] } {
  const stepMs = TICK_STEPS.find((step) => (step / (toMs - fromMs)) * (right - left) >= TICK_DISTANCE) ?? 14 * DAY;
  const times: number[] = [];
  for (let atMs = Math.ceil((fromMs + zoneMs) / stepMs) * stepMs - zoneMs; atMs <= toMs; atMs += stepMs)
    times.push(atMs);
  return { stepMs, times };
}

/** Estimates the width of a text in the chart's small font, in pixels. */
export const textWidth = (text: string): number => text.replace(/[\u2e80-\uffef]/g, '..').length * 6;
