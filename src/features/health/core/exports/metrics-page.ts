/** Formats the metrics that servers do not expose themselves, in the Prometheus text format 0.0.4. */

import type { Alarm } from '../../contract.ts';
import { valueOf, type MetricName } from '../metrics.ts';
import { pathFinding, type Evidence } from '../rules/breaches.ts';
import type { Rules } from '../rules/rules.ts';
import { SECOND } from '../units.ts';

type Row = readonly [labels: Readonly<Record<string, string>>, value: number];

function gauge(name: string, help: string, rows: readonly Row[]): string {
  const lines = rows
    .filter(([, value]) => !Number.isNaN(value))
    .map(([labels, value]) => {
      const pairs = Object.entries(labels).map(
        ([label, text]) => `${label}="${text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`,
      );
      return `zooscope_${name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${value}\n`;
    });
  return lines.length === 0 ? '' : `# HELP zooscope_${name} ${help}\n# TYPE zooscope_${name} gauge\n${lines.join('')}`;
}

/** Formats the latest sample for a Prometheus scrape. Unknown values are omitted. */
export function metricsPage(
  rules: Rules,
  { sample, status, states, probes, paths, busiest }: Evidence,
  alarms: readonly Alarm[],
): string {
  const each = (metric: MetricName, divisor = 1): Row[] =>
    sample.servers.map((server) => [{ server }, valueOf(sample, server, metric) / divisor]);
  const current = new Map([...paths].filter(([, { stale }]) => stale !== true));
  const checked = rules.paths.filter(({ text }) => current.has(text));
  const serves = status.servers.some(({ reach }) => reach === 'up');
  return [
    gauge('reading_timestamp_seconds', 'When the servers were read last.', [[{}, sample.atMs / SECOND]]),
    gauge(
      'up',
      'Whether the server serves clients.',
      [...states].map(([server, state]) => [{ server }, state === 'unknown' ? NaN : Number(state === 'up')]),
    ),
    gauge(
      'role',
      'What the server says it is.',
      status.servers.flatMap(({ server, role }): Row[] => (role === null ? [] : [[{ server, role }, 1]])),
    ),
    gauge('has_leader', 'Whether the ensemble takes writes.', [[{}, sample.leader === null ? 0 : serves ? 1 : NaN]]),
    gauge('epoch', 'Rises with each new leader.', [[{}, sample.epoch ?? NaN]]),
    gauge('lag_transactions', 'What the server lacks of what the ensemble had one reading ago.', each('lag')),
    gauge('latency_seconds', 'The mean between the last two readings.', each('latency', SECOND)),
    gauge('disk_bytes', 'Snapshots and transaction logs.', each('disk')),
    gauge(
      'probe_success',
      'Whether a write came back as a notification.',
      [...probes].map(([server, { kind }]) => [{ server }, kind === 'refused' ? NaN : Number(kind === 'delivered')]),
    ),
    gauge('probe_seconds', 'From the write to its notification.', each('probe', SECOND)),
    gauge(
      'busiest_client_requests_per_second',
      'While a server is beyond the limit of the flood rule.',
      busiest === null ? [] : [[{ server: busiest.server, client: busiest.client }, busiest.perSecond]],
    ),
    gauge(
      'path_rule_broken',
      'Whether the rule is broken, or cannot be checked.',
      checked.map((rule) => [{ rule: rule.text }, Number(pathFinding(rule, paths.get(rule.text)) !== null)]),
    ),
    gauge(
      'path_rule_nodes',
      'Nodes that count for the rule, or offend it.',
      [...current].map(([rule, { found }]) => [{ rule }, found]),
    ),
    gauge('alarms', 'How many alarms there are.', [[{}, alarms.length]]),
    gauge(
      'alarm',
      'One line for each alarm.',
      alarms.map(({ key, rule, tone }) => [{ key, rule, tone }, 1]),
    ),
  ].join('');
}
