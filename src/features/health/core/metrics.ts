/** Defines the metrics that are collected from each server, and the sample that holds their values. */

import type { MetricUnit } from './units.ts';

export interface HealthMetricDefinition {
  readonly unit: MetricUnit;
  /**
   * How the values are combined when several samples are merged into one. Metrics that indicate a problem use `max`, so
   * that peaks stay visible.
   */
  readonly thin: 'max' | 'mean' | 'sum';
  /** How the servers' values are combined into one value for the ensemble. */
  readonly overall: 'leader' | 'total' | 'max';
  /**
   * True if it is normal for this metric to have no value while a server is idle. A missing value of such a metric does
   * not mean that monitoring was interrupted.
   */
  readonly sparse?: true;
}

const METRIC_TABLE = {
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
  cpu: { unit: 'percent', thin: 'mean', overall: 'max' },
} as const satisfies Record<string, HealthMetricDefinition>;

export type HealthMetricName = keyof typeof METRIC_TABLE;
export const HEALTH_METRICS: Readonly<Record<HealthMetricName, HealthMetricDefinition>> = METRIC_TABLE;
/** The metric names in storage order. Add new metrics at the end. */
export const HEALTH_METRIC_NAMES = Object.keys(METRIC_TABLE) as readonly HealthMetricName[];

/** The metrics of all servers at one time, or an aggregate of several such samples. */
export interface HealthSample {
  readonly atMs: number;
  /** Whether monitoring ran without interruption between the previous sample and this one. */
  readonly joined: boolean;
  /**
   * The leader's address. Null if there is no leader, and empty if it is unknown. A standalone server counts as the
   * leader.
   */
  readonly leader: string | null;
  readonly epoch: number | null;
  readonly servers: readonly string[];
  /**
   * The metric values as a flat array: all values of the first server in the order of HEALTH_METRIC_NAMES, then those
   * of the next server. NaN marks a value that was not reported.
   */
  readonly values: readonly number[];
}

/** Returns one server's value for a metric, or NaN if it is missing. */
export function getMetricValueFromSample(
  { servers, values }: HealthSample,
  server: string,
  metric: HealthMetricName,
): number {
  const index = servers.indexOf(server);
  return index < 0 ? NaN : (values[index * HEALTH_METRIC_NAMES.length + HEALTH_METRIC_NAMES.indexOf(metric)] ?? NaN);
}

/**
 * Combines the servers' values into one value for the ensemble. Returns NaN if no server has a value.
 *
 * @param leader The leader's index in `values`.
 */
export function aggregateAcrossServers(metric: HealthMetricName, values: readonly number[], leader: number): number {
  const known = values.filter((value) => !Number.isNaN(value));
  if (known.length === 0) return NaN;
  if (HEALTH_METRICS[metric].overall === 'total') return known.reduce((sum, value) => sum + value);
  const leaderValue = HEALTH_METRICS[metric].overall === 'leader' ? (values[leader] ?? NaN) : NaN;
  return Number.isNaN(leaderValue) ? Math.max(...known) : leaderValue;
}

/** Rounds to three decimals, which is more precise than any server's measurements. */
export const roundMetricValue = (value: number): number => Math.round(value * 1000) / 1000;
