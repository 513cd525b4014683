/** Exports the alert rules as Prometheus alerting rules, using the metric names of a given ZooKeeper release. */

import { releaseOrder } from '../checkup/known-faults.ts';
import type { MetricName } from '../metrics.ts';
import { RULE_NAMES, RULES, WINDOW_MS, type RuleName, type Rules } from '../rules/rules.ts';
import { MINUTE, SECOND, type Unit } from '../units.ts';
import { fillIn, type FindingCode, type FindingText } from '../messages/wording.ts';

export interface ExportTarget {
  /** The servers' ZooKeeper release, such as `3.8`. */
  readonly release: string;
  /**
   * The Prometheus job that scrapes the servers. The job that scrapes Zooscope's own metrics has the same name with the
   * suffix `-zooscope`.
   */
  readonly job: string;
  readonly packetBytesMax: number;
}

const quoted = (text: string): string => JSON.stringify(text);
const ownOf = ({ job }: ExportTarget, name: string, more = ''): string =>
  `zooscope_${name}{job=${quoted(`${job}-zooscope`)}${more}}`;
const hasProvider = ({ release }: ExportTarget): boolean => releaseOrder(release) >= releaseOrder('3.6');
/** Servers before 3.6 have no Prometheus endpoint. Their exporters use the `mntr` names, which start with `zk_`. */
const nameOf = (target: ExportTarget, name: string, more = ''): string =>
  `${hasProvider(target) ? '' : 'zk_'}${name}{job=${quoted(target.job)}${more}}`;

/** Returns a PromQL query for each metric that the release provides. Each query yields the metric's own unit. */
export function queriesOf(target: ExportTarget): Partial<Record<MetricName, string>> {
  const of = (name: string, more = ''): string => nameOf(target, name, more);
  const rate = (name: string): string => `rate(${of(name)}[2m])`;
  const always = {
    latency: `1000 * ${ownOf(target, 'latency_seconds')}`,
    requests: rate('packets_received'),
    outstanding: of('outstanding_requests'),
    lag: ownOf(target, 'lag_transactions'),
    probe: `1000 * ${ownOf(target, 'probe_seconds')}`,
    connections: of('num_alive_connections'),
    watches: of('watch_count'),
    nodes: `max by (job) (${of('znode_count')})`,
    data: `max by (job) (${of('approximate_data_size')})`,
    descriptors: `100 * ${of('open_file_descriptor_count')} / ${of('max_file_descriptor_count')}`,
    disk: ownOf(target, 'disk_bytes'),
  };
  if (!hasProvider(target)) return always;
  // ZooKeeper 3.10 uses version 1 of the Prometheus Java client, which renames counters and JVM metrics.
  const renamed = releaseOrder(target.release) >= releaseOrder('3.10');
  const counter = (name: string): string => of(renamed ? `${name}_total` : name);
  const heap = (part: string): string =>
    of(renamed ? `jvm_memory_${part}_bytes` : `jvm_memory_bytes_${part}`, ',area="heap"');
  const window = `[${WINDOW_MS / MINUTE}m]`;
  const risen = (name: string): string => `(${of(name)} and delta(${of(name)}${window}) > 0)`;
  const mismatches = `increase(${counter('digest_mismatches_count')}${window})`;
  // 3.6 has no leader_unavailable_time. Every voter counts each election, but a follower also counts its own rejoins, so
  // the minimum is taken. Observers count nothing.
  const voted = of('election_time_count');
  const elections =
    releaseOrder(target.release) >= releaseOrder('3.7')
      ? `sum by (job) (increase(${of('leader_unavailable_time_count')}${window}))`
      : `min by (job) (increase(${voted}${window}) and ${voted} > 0)`;
  const write = risen('max_proposal_size');
  const reply = risen('max_client_response_size');
  return {
    ...always,
    latency: `(${rate('readlatency_sum')} + ${rate('updatelatency_sum')}) / (${rate('readlatency_count')} + ${rate('updatelatency_count')})`,
    fsync: `${rate('fsynctime_sum')} / ${rate('fsynctime_count')}`,
    processor: `100 * ${rate('process_cpu_seconds_total')}`,
    memory: `100 * ${heap('used')} / ${heap('max')}`,
    packet: `100 * max by (job) (${write} > ${reply} or ${reply} or ${write}) / ${target.packetBytesMax}`,
    expired: `sum by (job) (increase(${counter('stale_sessions_expired')}${window}))`,
    elections: `floor(${elections})`,
    // The embedded server has no unrecoverable_error_count. A sum with a missing series is empty, so the query falls
    // back to the mismatches.
    errors: `(${mismatches} + increase(${counter('unrecoverable_error_count')}${window}) or ${mismatches})`,
  };
}

const VALUES: Readonly<Record<Unit, string>> = {
  count: '{{ $value | printf "%.0f" }}',
  ms: '{{ $value | printf "%.0f" }} ms',
  percent: '{{ $value | printf "%.0f" }}%',
  bytes: '{{ $value | humanize }}B',
};

function textOf(code: FindingCode, unit: Unit = 'count'): FindingText {
  const server = '{{ or $labels.server $labels.instance $labels.job }}';
  return fillIn(code, { server, servers: server, client: '{{ $labels.client }}', value: VALUES[unit] });
}

function alertsOf(rule: RuleName, limit: number, target: ExportTarget): (readonly [FindingCode, string])[] {
  const up = hasProvider(target) ? nameOf(target, 'up') : ownOf(target, 'up');
  const leaders = nameOf(target, 'synced_followers');
  switch (rule) {
    case 'unreachable':
      return [['unreachable', `max by (job) (${up}) == 0`]];
    case 'down':
      return [
        ['down', `${up} == 0 and on (job) max by (job) (${up}) == 1`],
        ...(hasProvider(target)
          ? [['missing', `${leaders} + 1 < ${nameOf(target, 'quorum_size')} unless on (job) ${up} == 0`] as const]
          : []),
      ];
    case 'leader':
      return [
        [
          'noLeader',
          hasProvider(target)
            ? `count by (job) (${up}) > 1 and max by (job) (${up}) == 1 unless on (job) ${leaders}`
            : `${ownOf(target, 'has_leader')} == 0`,
        ],
        ['twoLeaders', `count by (job) (${leaders}) > 1`],
      ];
    case 'flood':
      return [['flood', `${ownOf(target, 'busiest_client_requests_per_second')} > ${limit}`]];
    case 'delivery':
      return [
        ['probeFailed', `${ownOf(target, 'probe_success')} == 0`],
        ['probeSlow', `${queriesOf(target).probe} > ${limit}`],
      ];
    default: {
      const query = queriesOf(target)[rule];
      return query === undefined ? [] : [[rule, `${query} > ${limit}`]];
    }
  }
}

function alertLines(
  name: string,
  expr: string,
  forMs: number,
  tone: string,
  { title, next }: Omit<FindingText, 'why'>,
): string[] {
  return [
    `- alert: ZooKeeper${name.charAt(0).toUpperCase()}${name.slice(1)}`,
    `  expr: '${expr.replaceAll("'", "''")}'`,
    `  for: ${Math.round(forMs / SECOND)}s`,
    `  labels: { severity: ${tone === 'wrong' ? 'critical' : 'warning'} }`,
    '  annotations:',
    `    summary: ${quoted(title)}`,
    `    description: ${quoted(next)}`,
  ];
}

/** Returns a file for Prometheus's `rule_files`. A rule whose metric the release lacks is written as a comment. */
export function prometheusRules(rules: Rules, target: ExportTarget): string {
  const builtIn = RULE_NAMES.filter((rule) => rules.settings[rule].on).flatMap((rule) => {
    const { limit, forMs } = rules.settings[rule];
    const alerts = alertsOf(rule, limit, target);
    if (alerts.length === 0) return [`# ${rule}: this release has no figure for it`];
    return alerts.flatMap(([code, expr]) =>
      alertLines(code, expr, forMs, RULES[rule].tone, textOf(code, RULES[rule].limit?.[1])),
    );
  });
  const broken = {
    title: 'A path rule is broken: {{ $labels.rule }}',
    next: 'zooscope check with the same rules names the nodes.',
  };
  const ofPaths = rules.paths.flatMap(({ text, forMs }, index) =>
    alertLines(
      `pathRule${index + 1}`,
      `${ownOf(target, 'path_rule_broken', `,rule=${quoted(text)}`)} == 1`,
      forMs,
      'wrong',
      broken,
    ),
  );
  const gone = {
    title: 'zooscope watch does not answer',
    next: 'Start it again: lag, probe and path rules are not known meanwhile.',
  };
  const ofItself = alertLines(
    'unmonitored',
    `up{job=${quoted(`${target.job}-zooscope`)}} == 0`,
    2 * MINUTE,
    'risky',
    gone,
  );
  return [
    `# For ZooKeeper ${quoted(target.release)}, scraped by the job ${quoted(target.job)}.`,
    `# zooscope_* comes from "zooscope watch --listen", scraped by the job ${quoted(`${target.job}-zooscope`)}.`,
    'groups:',
    `  - name: ${quoted(target.job)}`,
    '    rules:',
    ...[...builtIn, ...ofPaths, ...ofItself].map((line) => `      ${line}`),
    '',
  ].join('\n');
}
