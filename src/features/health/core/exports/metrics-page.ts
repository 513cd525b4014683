/**
 * Formats health metrics in the Prometheus text format 0.0.4. It includes only metrics that ZooKeeper servers do not
 * expose themselves.
 */

import { MS_PER_SECOND } from '#core/base/units.ts';
import { computeRecoveryOverview } from '#features/backup/core/recovery-windows.ts';
import { isEnsembleLeaderless } from '#app/ensemble/core/ensemble-status.ts';
import { isReadable } from '#app/ensemble/core/member-state.ts';
import type { HealthAlert } from '../../contract.ts';
import { getMetricValueFromSample, type HealthMetricName } from '../metrics.ts';
import { getFindingForPathAlertRule, type AlertRuleInput } from '../rules/violations.ts';
import { evaluateBackupRule, getLastBackupMs, type BackupReading } from '../rules/backup-findings.ts';
import { ALERT_RULE_NAMES, isBackupRule, type AlertRulesConfig } from '../rules/rules.ts';

type GaugeSample = readonly [labels: Readonly<Record<string, string>>, value: number];

function formatGauge(name: string, help: string, rows: readonly GaugeSample[]): string {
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

const formatAlertGauges = (alerts: readonly HealthAlert[]): string[] => [
  formatGauge('alarms', 'Number of firing alerts.', [[{}, alerts.length]]),
  formatGauge(
    'alarm',
    'One series with the value 1 for each firing alert.',
    alerts.map(({ key, rule, severity }) => [{ key, rule, severity }, 1]),
  ),
];

function formatBackupGauges({ settings }: AlertRulesConfig, backup: BackupReading): string[] {
  const { documents } = backup;
  const overview = documents && computeRecoveryOverview(documents.manifest);
  const formatTime = (name: string, help: string, atMs: number | null | undefined): string =>
    formatGauge(`backup_${name}_timestamp_seconds`, help, [[{}, (atMs ?? NaN) / MS_PER_SECOND]]);
  return [
    formatGauge(
      'backup_rule_broken',
      'Whether the backup rule is violated.',
      ALERT_RULE_NAMES.filter(isBackupRule)
        .filter((rule) => settings[rule].on && (documents !== null || rule === 'backup-failed'))
        .map((rule) => [{ rule }, Number(evaluateBackupRule(rule, settings[rule].limit, backup).length > 0)]),
    ),
    formatTime('last_success', 'Unix time of the last successful backup.', documents && getLastBackupMs(documents)),
    formatTime(
      'last_verified',
      'Unix time of the last verified restore.',
      documents?.verification?.lastVerified?.finishedMs,
    ),
    formatTime('recovery_point', 'Unix time of the newest recovery point.', overview?.windows.at(-1)?.last.timeMs),
    formatGauge('backup_gaps', 'Number of gaps between the recovery windows.', [[{}, overview?.gaps.length ?? NaN]]),
  ];
}

/** Formats the latest sample for a Prometheus scrape. Unknown values are omitted. */
export function formatHealthMetricsPage(
  rules: AlertRulesConfig,
  { sample, status, health, states, probes, paths, busiest, backup }: AlertRuleInput,
  alerts: readonly HealthAlert[],
): string {
  const perServer = (metric: HealthMetricName, divisor = 1): GaugeSample[] =>
    sample.servers.map((server) => [{ server }, getMetricValueFromSample(sample, server, metric) / divisor]);
  const current = new Map([...paths].filter(([, { stale }]) => stale !== true));
  const checked = rules.paths.filter(({ text }) => current.has(text) || paths.get(text)?.unchecked != null);
  const serves = [...states.values()].includes('up');
  return [
    formatGauge('reading_timestamp_seconds', 'Unix time of the last poll.', [[{}, sample.atMs / MS_PER_SECOND]]),
    formatGauge(
      'up',
      'Whether the server is serving clients.',
      [...states].map(([server, state]) => [{ server }, state === 'unknown' ? NaN : Number(isReadable(state))]),
    ),
    formatGauge(
      'role',
      'Role reported by the server.',
      status.servers.flatMap(({ server, role }): GaugeSample[] => (role === null ? [] : [[{ server, role }, 1]])),
    ),
    formatGauge('has_leader', 'Whether the ensemble has a leader and accepts writes.', [
      [{}, isEnsembleLeaderless(health) ? 0 : serves ? 1 : NaN],
    ]),
    formatGauge('epoch', 'Current leader epoch.', [[{}, sample.epoch ?? NaN]]),
    formatGauge(
      'lag_transactions',
      'Replication lag in transactions, measured against the zxid of the ensemble at the previous poll.',
      perServer('lag'),
    ),
    formatGauge(
      'latency_seconds',
      'Average request latency since the previous poll.',
      perServer('latency', MS_PER_SECOND),
    ),
    formatGauge('disk_bytes', 'Disk space used by snapshots and transaction logs.', perServer('disk')),
    formatGauge(
      'probe_success',
      'Whether the last probe write produced a watch event.',
      [...probes].map(([server, { kind }]) => [{ server }, kind === 'refused' ? NaN : Number(kind === 'delivered')]),
    ),
    formatGauge(
      'probe_seconds',
      'Time between the test write of the probe and the resulting watch event.',
      perServer('probe', MS_PER_SECOND),
    ),
    formatGauge(
      'busiest_client_requests_per_second',
      'Request rate of the busiest client. Reported only while a server exceeds the threshold of the alert rule named flood.',
      busiest === null ? [] : [[{ server: busiest.server, client: busiest.client }, busiest.perSecond]],
    ),
    formatGauge(
      'path_rule_broken',
      'Whether the path rule is violated or cannot be evaluated. Omitted during a short disconnect or an outage of the whole ensemble.',
      checked.map((rule) => [
        { rule: rule.text },
        Number(getFindingForPathAlertRule(rule, paths.get(rule.text)) !== null),
      ]),
    ),
    formatGauge(
      'path_rule_nodes',
      'Number of znodes that match an "at least" or "at most" path rule, or that violate an "only" or "never" path rule.',
      [...current].map(([rule, { found }]) => [{ rule }, found]),
    ),
    ...(backup === null ? [] : formatBackupGauges(rules, backup)),
    ...formatAlertGauges(alerts),
  ].join('');
}
