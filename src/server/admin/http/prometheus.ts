/**
 * Exports metrics in the Prometheus text format 0.0.4. As in Apache's PrometheusMetricsProvider, the names are those of
 * `mntr` without the prefix. Summaries have only a count and a sum, because this server does not track quantiles.
 */

import type { AdminView } from '../admin-view.ts';
import { counters, gauges, quorumGauges, sumOf, summaries } from '../mntr.ts';

/** Returns the complete response body of the metrics endpoint. */
export function prometheusText(view: AdminView): string {
  const lines: string[] = [];
  for (const [name, value] of [...gauges(view), ...quorumGauges(view)])
    lines.push(...family(name, 'gauge'), `${name} ${double(value)}`);
  for (const [name, value] of counters(view)) lines.push(...family(name, 'counter'), `${name} ${double(value)}`);
  for (const { name, values } of summaries(view)) {
    lines.push(
      ...family(name, 'summary'),
      `${name}_count ${double(values.count)}`,
      `${name}_sum ${double(sumOf(values))}`,
    );
  }
  return `${lines.join('\n')}\n`;
}

function family(name: string, type: string): string[] {
  return [`# HELP ${name} ${name}`, `# TYPE ${name} ${type}`];
}

/** Prometheus values are always doubles, so integers get the suffix ".0". */
function double(value: string | number): string {
  return typeof value === 'number' && Number.isInteger(value) ? `${value}.0` : String(value);
}
