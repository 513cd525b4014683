/** What is measured of each server, and one reading of all of them. */

import type { Unit } from './units.ts';

export interface Metric {
  readonly unit: Unit;
  /** How several readings become one: signs of trouble keep their peak. */
  readonly thin: 'max' | 'mean' | 'sum';
  /** The one figure that stands for the ensemble. */
  readonly overall: 'leader' | 'total' | 'max';
  /** A server that had nothing to do has no figure, which is no gap. */
  readonly sparse?: true;
}

const TABLE = {
  latency: { unit: 'ms', thin: 'max', overall: 'leader', sparse: true },
  requests: { unit: 'count', thin: 'mean', overall: 'total' },
  outstanding: { unit: 'count', thin: 'max', overall: 'total' },
  lag: { unit: 'count', thin: 'max', overall: 'max', sparse: true },
  fsync: { unit: 'ms', thin: 'max', overall: 'leader', sparse: true },
  probe: { unit: 'ms', thin: 'max', overall: 'max' },
  connections: { unit: 'count', thin: 'mean', overall: 'total' },
  watches: { unit: 'count', thin: 'mean', overall: 'total' },
  nodes: { unit: 'count', thin: 'mean', overall: 'leader' },
  data: { unit: 'bytes', thin: 'mean', overall: 'leader' },
  descriptors: { unit: 'percent', thin: 'max', overall: 'max' },
  memory: { unit: 'percent', thin: 'mean', overall: 'max' },
  disk: { unit: 'bytes', thin: 'mean', overall: 'max' },
  packet: { unit: 'percent', thin: 'max', overall: 'max', sparse: true },
  expired: { unit: 'count', thin: 'sum', overall: 'total' },
  elections: { unit: 'count', thin: 'sum', overall: 'total' },
  leaderless: { unit: 'ms', thin: 'sum', overall: 'total' },
  errors: { unit: 'count', thin: 'max', overall: 'total' },
  processor: { unit: 'percent', thin: 'mean', overall: 'max' },
} as const satisfies Record<string, Metric>;

export type MetricName = keyof typeof TABLE;
export const METRICS: Readonly<Record<MetricName, Metric>> = TABLE;
/** In the order in which they are stored: a new one goes last. */
export const METRIC_NAMES = Object.keys(TABLE) as readonly MetricName[];

/** One reading of all servers, or several made into one. */
export interface Sample {
  readonly atMs: number;
  /** There is no gap in the readings before it. */
  readonly joined: boolean;
  /** Null: there is none. Empty: it is not known. A server alone is its own. */
  readonly leader: string | null;
  readonly epoch: number | null;
  readonly servers: readonly string[];
  /** For each server its metrics; NaN for what was not told. */
  readonly values: readonly number[];
}

/** One figure of a sample; NaN where there is none. */
export function valueOf({ servers, values }: Sample, server: string, metric: MetricName): number {
  const index = servers.indexOf(server);
  return index < 0 ? NaN : (values[index * METRIC_NAMES.length + METRIC_NAMES.indexOf(metric)] ?? NaN);
}

/** The figure that stands for the ensemble; NaN where no server has one. @param leader its index among the values */
export function overallOf(metric: MetricName, values: readonly number[], leader: number): number {
  const known = values.filter((value) => !Number.isNaN(value));
  if (known.length === 0) return NaN;
  if (METRICS[metric].overall === 'total') return known.reduce((sum, value) => sum + value);
  const leaders = METRICS[metric].overall === 'leader' ? (values[leader] ?? NaN) : NaN;
  return Number.isNaN(leaders) ? Math.max(...known) : leaders;
}

/** To three decimals, which is more than any server measures. */
export const rounded = (value: number): number => Math.round(value * 1000) / 1000;
