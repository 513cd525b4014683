/** Selects the `mntr` metrics that are kept in a server's status. */

export const MNTR_ERROR_METRIC_NAMES = ['digest_mismatches_count', 'unrecoverable_error_count', 'snapshot_error_count'];
export const MNTR_SIZE_METRIC_NAMES = ['proposal_size', 'client_response_size'];
export const MNTR_LATENCY_METRIC_NAMES = ['readlatency', 'updatelatency'];
const HEALTH_METRIC_NAMES = [
  ...MNTR_ERROR_METRIC_NAMES,
  ...MNTR_SIZE_METRIC_NAMES.flatMap((name) => [`last_${name}`, `max_${name}`]),
  ...[...MNTR_LATENCY_METRIC_NAMES, 'fsynctime', 'snapshottime', 'leader_unavailable_time'].flatMap((name) => [
    `sum_${name}`,
    `cnt_${name}`,
  ]),
  'watch_count',
  'approximate_data_size',
  'open_file_descriptor_count',
  'max_file_descriptor_count',
  'stale_sessions_expired',
  'uptime',
  'process_cpu_seconds_total',
];

/** With PrometheusMetricsProvider, `mntr` uses Prometheus names, such as `fsynctime_sum` instead of `sum_fsynctime`. */
const toPrometheusName = (name: string): string => name.replace(/^sum_(.*)/, '$1_sum').replace(/^cnt_(.*)/, '$1_count');

/**
 * Selects the few metrics that health monitoring uses from the hundreds that a server reports.
 *
 * @param read Returns a metric by its `mntr` name.
 */
export function pickHealthMetrics(read: (name: string) => number | null): Record<string, number> {
  return Object.fromEntries(
    HEALTH_METRIC_NAMES.flatMap((name) => {
      const value = read(name) ?? read(toPrometheusName(name));
      return value === null || value < 0 ? [] : [[name, value]];
    }),
  );
}
