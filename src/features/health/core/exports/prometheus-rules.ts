/** Exports the alert rules as Prometheus alerting rules, using the metric names of a given ZooKeeper release. */

import type { Severity } from '#core/model/severity.ts';
import { MS_PER_MINUTE, MS_PER_SECOND } from '#core/base/units.ts';
import { toComparableVersion } from '../checkup/security-advisories.ts';
import type { HealthMetricName } from '../metrics.ts';
import {
  ALERT_RULE_NAMES,
  BUILT_IN_ALERT_RULES,
  ALERT_RULE_WINDOW_MS,
  isBackupRule,
  type AlertRuleName,
  type BackupRuleName,
  type AlertRulesConfig,
} from '../rules/rules.ts';
import type { MetricUnit } from '../units.ts';
import { renderFindingTemplate, type HealthFindingCode, type HealthFindingText } from '../messages/format-findings.ts';

export interface PrometheusRuleExportOptions {
  /** The servers' ZooKeeper release, such as `3.8`. */
  readonly release: string;
  /**
   * The Prometheus job that scrapes the servers. The job that scrapes Zooscope's own metrics has the same name with the
   * suffix `-zooscope`.
   */
  readonly job: string;
  readonly juteMaxBuffer: number;
}

const quote = (text: string): string => JSON.stringify(text);
const buildZooscopeSelector = ({ job }: PrometheusRuleExportOptions, name: string, extraLabels = ''): string =>
  `zooscope_${name}{job=${quote(`${job}-zooscope`)}${extraLabels}}`;
const hasPrometheusProvider = ({ release }: PrometheusRuleExportOptions): boolean =>
  toComparableVersion(release) >= toComparableVersion('3.6');
/**
 * Builds the PromQL selector for a server metric. Servers before 3.6 have no Prometheus endpoint, and external
 * exporters use the `mntr` names, which start with `zk_`.
 */
const buildServerSelector = (target: PrometheusRuleExportOptions, name: string, extraLabels = ''): string =>
  `${hasPrometheusProvider(target) ? '' : 'zk_'}${name}{job=${quote(target.job)}${extraLabels}}`;

/**
 * Returns a PromQL query for each metric that the ZooKeeper release provides. A query returns values in the unit that
 * `HEALTH_METRICS` defines.
 */
export function buildPrometheusQueries(target: PrometheusRuleExportOptions): Partial<Record<HealthMetricName, string>> {
  const selector = (name: string, extraLabels = ''): string => buildServerSelector(target, name, extraLabels);
  const rate = (name: string): string => `rate(${selector(name)}[2m])`;

  const commonQueries = {
    latency: `1000 * ${buildZooscopeSelector(target, 'latency_seconds')}`,
    requests: rate('packets_received'),
    outstanding: selector('outstanding_requests'),
    lag: buildZooscopeSelector(target, 'lag_transactions'),
    probe: `1000 * ${buildZooscopeSelector(target, 'probe_seconds')}`,
    connections: selector('num_alive_connections'),
    watches: selector('watch_count'),
    nodes: `max by (job) (${selector('znode_count')})`,
    data: `max by (job) (${selector('approximate_data_size')})`,
    descriptors: `100 * ${selector('open_file_descriptor_count')} / ${selector('max_file_descriptor_count')}`,
    disk: buildZooscopeSelector(target, 'disk_bytes'),
  };
  if (!hasPrometheusProvider(target)) return commonQueries;

  // ZooKeeper 3.10 uses version 1 of the Prometheus Java client, which renames counters and JVM metrics.
  const renamed = toComparableVersion(target.release) >= toComparableVersion('3.10');
  const counter = (name: string): string => selector(renamed ? `${name}_total` : name);
  const heap = (part: string): string =>
    selector(renamed ? `jvm_memory_${part}_bytes` : `jvm_memory_bytes_${part}`, ',area="heap"');

  const window = `[${ALERT_RULE_WINDOW_MS / MS_PER_MINUTE}m]`;
  const ifIncreased = (name: string): string => `(${selector(name)} and delta(${selector(name)}${window}) > 0)`;
  const mismatches = `increase(${counter('digest_mismatches_count')}${window})`;

  // ZooKeeper 3.6 lacks the metric leader_unavailable_time, so elections are counted with election_time_count there.
  // Every voter counts each election, and observers report 0. A follower also counts each time it rejoins the quorum.
  // The query therefore takes the lowest count above 0.
  const electionCount = selector('election_time_count');
  const elections =
    toComparableVersion(target.release) >= toComparableVersion('3.7')
      ? `sum by (job) (increase(${selector('leader_unavailable_time_count')}${window}))`
      : `min by (job) (increase(${electionCount}${window}) and ${electionCount} > 0)`;

  const write = ifIncreased('max_proposal_size');
  const reply = ifIncreased('max_client_response_size');

  return {
    ...commonQueries,
    latency: `(${rate('readlatency_sum')} + ${rate('updatelatency_sum')}) / (${rate('readlatency_count')} + ${rate('updatelatency_count')})`,
    fsync: `${rate('fsynctime_sum')} / ${rate('fsynctime_count')}`,
    cpu: `100 * ${rate('process_cpu_seconds_total')}`,
    memory: `100 * ${heap('used')} / ${heap('max')}`,
    packet: `100 * max by (job) (${write} > ${reply} or ${reply} or ${write}) / ${target.juteMaxBuffer}`,
    expired: `sum by (job) (increase(${counter('stale_sessions_expired')}${window}))`,
    elections: `floor(${elections})`,
    // The embedded server does not report unrecoverable_error_count. In PromQL, adding a missing series gives an empty
    // result. The `or` makes the query return only the digest mismatches in that case.
    errors: `(${mismatches} + increase(${counter('unrecoverable_error_count')}${window}) or ${mismatches})`,
  };
}

const VALUE_TEMPLATES: Readonly<Record<MetricUnit, string>> = {
  count: '{{ $value | printf "%.0f" }}',
  ms: '{{ $value | printf "%.0f" }} ms',
  percent: '{{ $value | printf "%.0f" }}%',
  bytes: '{{ $value | humanize }}B',
};

function buildAlertText(code: HealthFindingCode, unit: MetricUnit = 'count'): HealthFindingText {
  const server = '{{ or $labels.server $labels.instance $labels.job }}';
  return renderFindingTemplate(code, {
    server,
    servers: server,
    client: '{{ $labels.client }}',
    value: VALUE_TEMPLATES[unit],
  });
}

function buildAlertExpressions(
  rule: Exclude<AlertRuleName, BackupRuleName>,
  limit: number,
  target: PrometheusRuleExportOptions,
): (readonly [HealthFindingCode, string])[] {
  const up = hasPrometheusProvider(target) ? buildServerSelector(target, 'up') : buildZooscopeSelector(target, 'up');
  const leaders = buildServerSelector(target, 'synced_followers');
  switch (rule) {
    case 'unreachable':
      return [['unreachable', `max by (job) (${up}) == 0`]];
    case 'down':
      return [
        ['down', `${up} == 0 and on (job) max by (job) (${up}) == 1`],
        ...(hasPrometheusProvider(target)
          ? [
              [
                'missing',
                `${leaders} + 1 < ${buildServerSelector(target, 'quorum_size')} unless on (job) ${up} == 0`,
              ] as const,
            ]
          : []),
      ];
    case 'leader':
      return [
        [
          'noLeader',
          hasPrometheusProvider(target)
            ? `count by (job) (${up}) > 1 and max by (job) (${up}) == 1 unless on (job) ${leaders}`
            : `${buildZooscopeSelector(target, 'has_leader')} == 0`,
        ],
        ['twoLeaders', `count by (job) (${leaders}) > 1`],
      ];
    case 'flood':
      return [['flood', `${buildZooscopeSelector(target, 'busiest_client_requests_per_second')} > ${limit}`]];
    case 'delivery':
      return [
        ['probeFailed', `${buildZooscopeSelector(target, 'probe_success')} == 0`],
        ['probeSlow', `${buildPrometheusQueries(target).probe} > ${limit}`],
      ];
    default: {
      const query = buildPrometheusQueries(target)[rule];
      return query === undefined ? [] : [[rule, `${query} > ${limit}`]];
    }
  }
}

function formatAlertLines(
  name: string,
  expr: string,
  forMs: number,
  severity: Severity,
  { title, next }: Omit<HealthFindingText, 'why'>,
): string[] {
  return [
    `- alert: ZooKeeper${name.charAt(0).toUpperCase()}${name.slice(1)}`,
    `  expr: '${expr.replaceAll("'", "''")}'`,
    `  for: ${Math.round(forMs / MS_PER_SECOND)}s`,
    `  labels: { severity: ${severity === 'error' ? 'critical' : 'warning'} }`,
    '  annotations:',
    `    summary: ${quote(title)}`,
    `    description: ${quote(next)}`,
  ];
}

const BACKUP_ALERTS: Readonly<Record<BackupRuleName, readonly [name: string, title: string]>> = {
  'backup-stale': ['backupStale', 'The continuous backup has stopped or fallen behind'],
  'backup-overdue': ['backupOverdue', 'The scheduled backup is overdue or has fallen behind'],
  'backup-failed': ['backupFailed', 'The backup has failed, or its archive is missing or unreadable'],
  'backup-unverified': ['backupUnverified', 'The backup is unverified or has failed its verification'],
  'backup-gap': ['backupGap', 'The backup has a new gap'],
};

/** `zooscope monitor` applies the thresholds of a backup rule, because they depend on the kind of the backup. */
function formatBackupAlertLines(rule: BackupRuleName, forMs: number, target: PrometheusRuleExportOptions): string[] {
  const [name, title] = BACKUP_ALERTS[rule];
  const expr = `${buildZooscopeSelector(target, 'backup_rule_broken', `,rule=${quote(rule)}`)} == 1`;
  const next = 'Run zooscope check with --backup to see the cause and the next step.';
  return formatAlertLines(name, expr, forMs, BUILT_IN_ALERT_RULES[rule].severity, { title, next });
}

/**
 * Formats the alert rules as a file for Prometheus's `rule_files`. If the ZooKeeper release lacks a rule's metric, a
 * comment replaces the rule.
 */
export function formatPrometheusRules(rules: AlertRulesConfig, target: PrometheusRuleExportOptions): string {
  const builtIn = ALERT_RULE_NAMES.filter((rule) => rules.settings[rule].on).flatMap((rule) => {
    const { limit, forMs } = rules.settings[rule];
    if (isBackupRule(rule)) return formatBackupAlertLines(rule, forMs, target);
    const alerts = buildAlertExpressions(rule, limit, target);
    if (alerts.length === 0)
      return [`# ${rule}: omitted, because this ZooKeeper version does not report the required metric`];
    return alerts.flatMap(([code, expr]) =>
      formatAlertLines(
        code,
        expr,
        forMs,
        BUILT_IN_ALERT_RULES[rule].severity,
        buildAlertText(code, BUILT_IN_ALERT_RULES[rule].limit?.[1]),
      ),
    );
  });
  const pathRuleText = {
    title: 'A path rule is violated: {{ $labels.rule }}',
    next: 'Run zooscope check with the same rules file to list the znodes.',
  };
  const pathAlerts = rules.paths.flatMap(({ text, forMs }, index) =>
    formatAlertLines(
      `pathRule${index + 1}`,
      `${buildZooscopeSelector(target, 'path_rule_broken', `,rule=${quote(text)}`)} == 1`,
      forMs,
      'error',
      pathRuleText,
    ),
  );
  const monitorDownText = {
    title: 'zooscope monitor is not responding',
    next: 'Restart zooscope monitor. Replication lag, the probe, path rules and backups are not monitored while it is down.',
  };
  const monitorDownAlert = formatAlertLines(
    'unmonitored',
    `up{job=${quote(`${target.job}-zooscope`)}} == 0`,
    2 * MS_PER_MINUTE,
    'warning',
    monitorDownText,
  );
  return [
    `# For ZooKeeper ${quote(target.release)}, scraped by the job ${quote(target.job)}.`,
    `# The zooscope_* metrics come from "zooscope monitor --listen", scraped by the job ${quote(`${target.job}-zooscope`)}.`,
    'groups:',
    `  - name: ${quote(target.job)}`,
    '    rules:',
    ...[...builtIn, ...pathAlerts, ...monitorDownAlert].map((line) => `      ${line}`),
    '',
  ].join('\n');
}
