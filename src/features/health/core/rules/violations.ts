/** Finds the alert rules that are violated in one sample. `AlertTracker` tracks how long the violations last. */

import type { MessageText } from '#core/base/keyed-message.ts';
import type { ClusterStatus, ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { HealthFinding } from '../../contract.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { isEnsembleLeaderless, isEnsembleUnreachable, isQuorumLost } from '#app/ensemble/core/ensemble-status.ts';
import { listRefusingMembers } from '#app/ensemble/core/match-members.ts';
import { HEALTH_METRICS, getMetricValueFromSample, type HealthSample } from '../metrics.ts';
import { findHighestReading, type BalancerReading, type HealthSamplerInput } from '../sampler.ts';
import type { HealthFindingCode } from '../messages/format-findings.ts';
import { compareNodeCounts } from '#app/ensemble/core/divergence.ts';
import { evaluateBackupRule, type BackupReading } from './backup-findings.ts';
import { createHealthFinding, withReason } from './create-finding.ts';
import {
  isBackupRule,
  ALERT_RULE_NAMES,
  BUILT_IN_ALERT_RULES,
  type PathAlertRule,
  type AlertRuleName,
  type AlertRuleDefinition,
  type AlertRulesConfig,
  type AlertRuleSetting,
} from './rules.ts';

export interface AlertRuleViolation {
  readonly key: string;
  readonly rule: AlertRuleName | 'path';
  readonly forMs: number;
  readonly finding: HealthFinding;
}

/**
 * The result of a test write (the write probe). `refused` means that the server responded with an error. That result
 * says nothing about whether the server is healthy.
 */
export type WriteProbeResult =
  | { readonly kind: 'delivered'; readonly ms: number }
  | { readonly kind: 'failed' }
  | { readonly kind: 'refused'; readonly reason: MessageText };

/**
 * The result of evaluating an alert rule about the znodes at or below a path. `found` is the number of znodes that the
 * rule counts or forbids, and `paths` lists the first few of them. `unchecked` is the reason why some znodes could not
 * be examined, or null.
 */
export interface PathRuleResult {
  readonly found: number;
  readonly paths: readonly string[];
  /**
   * Set if the connection has been lost since this result was obtained. `found` is then out of date. The rule's alert
   * stays in its current state.
   */
  readonly stale?: true;
  readonly unchecked: MessageText | null;
  /** Set if the znode at the rule's path does not exist. */
  readonly missing?: true;
}

export interface BusiestClient {
  readonly server: string;
  readonly client: string;
  readonly perSecond: number;
}

/** The data against which alert rules are evaluated. */
export interface AlertRuleInput extends Pick<HealthSamplerInput, 'status' | 'health' | 'states'> {
  /** The servers' status in the previous poll. */
  readonly previous: readonly ServerStatus[];
  readonly sample: HealthSample;
  /** The metrics of servers that are reachable only through a load balancer. They are not part of the samples. */
  readonly balancerReadings: readonly BalancerReading[];
  /** The samples in the last ALERT_RULE_WINDOW_MS, including the current one. */
  readonly recent: readonly HealthSample[];
  /** The results of the write probe, keyed by server. */
  readonly probes: ReadonlyMap<string, WriteProbeResult>;
  /** The results of the path rules, keyed by each rule's text. */
  readonly paths: ReadonlyMap<string, PathRuleResult>;
  readonly busiest: BusiestClient | null;
  /** Null if the ensemble has no backup archive. */
  readonly backup: BackupReading | null;
}

/**
 * Marks a finding as being about ClickHouse Keeper if the ensemble runs Keeper. The finding's texts then avoid settings
 * that only ZooKeeper has.
 */
export function markFindingIfClickHouseKeeper(finding: HealthFinding, { isKeeper }: ClusterStatus): HealthFinding {
  return isKeeper === true ? { ...finding, facts: { ...finding.facts, product: 'keeper' } } : finding;
}

/** These findings get their own alerts, so that another finding of the same rule cannot hide them. */
const SEPARATELY_TRACKED_CODES: readonly string[] = [
  'diverged',
  'backupHookFailed',
  'backupVerificationFailed',
  'backupOtherEnsemble',
  'backupDamaged',
  'backupIncomplete',
];

/** Returns the rule violations in one sample. Causes are listed before their symptoms. */
export function findRuleViolations(rules: AlertRulesConfig, input: AlertRuleInput): AlertRuleViolation[] {
  const builtIn = ALERT_RULE_NAMES.filter((rule) => rules.settings[rule].on).flatMap((rule) => {
    const setting = rules.settings[rule];
    // Give each stopped server its own key, so that its downtime is measured separately. With a shared key, a rolling
    // restart would look like one long outage.
    const getKey = ({ code, servers, facts }: HealthFinding): string => {
      if (rule === 'down' || code === 'probeFailed') return [rule, ...servers].join(' ');
      if (rule === 'backup-gap') return `${rule} ${facts['zxid']}`;
      return SEPARATELY_TRACKED_CODES.includes(code) ? code : rule;
    };
    return evaluateRule(rule, setting, input).map((finding): AlertRuleViolation => ({
      key: getKey(finding),
      rule,
      forMs: setting.forMs,
      finding: markFindingIfClickHouseKeeper(finding, input.status),
    }));
  });
  const pathViolations = rules.paths.flatMap((rule): AlertRuleViolation[] => {
    const finding = getFindingForPathAlertRule(rule, input.paths.get(rule.text));
    return finding === null ? [] : [{ key: rule.text, rule: 'path', forMs: rule.forMs, finding }];
  });
  return [...builtIn, ...pathViolations];
}

/**
 * Returns whether a rule violation that was found earlier cannot be checked now because of an outage. The violation may
 * still exist, so its alert must stay active.
 */
export function isRuleViolationHiddenByOutage({ rule, finding }: AlertRuleViolation, input: AlertRuleInput): boolean {
  if (isBackupRule(rule))
    return (
      input.backup?.documents === null && (rule !== 'backup-failed' || SEPARATELY_TRACKED_CODES.includes(finding.code))
    );
  if (finding.code === 'diverged') return mayStillDiverge(finding, input);
  return (
    rule !== 'unreachable' &&
    (isEnsembleUnreachable(input.health) ||
      (rule === 'down' && isEnsembleLeaderless(input.health) && finding.code !== 'down'))
  );
}

/**
 * Returns whether servers that were reported to have different data may still differ. The problem counts as resolved
 * only after all of these servers are up and have been compared again.
 */
function mayStillDiverge({ servers }: HealthFinding, { status, previous, states }: AlertRuleInput): boolean {
  const isMissing = (server: string): boolean => states.has(server) && states.get(server) !== 'up';
  return servers.some(isMissing) || compareNodeCounts(status.servers, previous).kind === 'incomparable';
}

/**
 * Returns whether the current sample lacks the rule's metric for all servers that the violation concerns. For example,
 * a server that had nothing to write reports no fsync time.
 */
export function isAlertRuleMetricMissingFromSample(
  { rule, finding: { code, servers, facts } }: AlertRuleViolation,
  { sample, probes, balancerReadings }: AlertRuleInput,
): boolean {
  const metric = rule === 'path' || code === 'diverged' ? undefined : BUILT_IN_ALERT_RULES[rule].metric;
  if (metric === undefined || servers.length === 0 || (metric === 'probe' && probes.size === 0)) return false;
  const lacksMetric = (server: string): boolean => Number.isNaN(getMetricValueFromSample(sample, server, metric));
  if (facts['via'] !== 'balancer') return servers.every(lacksMetric);
  // A balancer is no longer sampled once all members have been found.
  return findHighestReading(balancerReadings, metric) === undefined && sample.servers.every(lacksMetric);
}

function evaluateRule(rule: AlertRuleName, { limit }: AlertRuleSetting, input: AlertRuleInput): HealthFinding[] {
  const { busiest, sample, backup } = input;
  if (isBackupRule(rule)) return backup === null ? [] : evaluateBackupRule(rule, limit, backup);
  switch (rule) {
    case 'unreachable':
      return isEnsembleUnreachable(input.health) ? [createHealthFinding('unreachable', 'error', sample.servers)] : [];
    case 'leader':
      return checkLeader(input);
    case 'down':
      return isEnsembleUnreachable(input.health) ? [] : checkDownServers(input);
    case 'errors':
      return [...checkThreshold(rule, BUILT_IN_ALERT_RULES.errors, limit, input), ...(findDataDivergence(input) ?? [])];
    case 'delivery':
      return checkWriteProbe(limit, input);
    case 'flood':
      if (busiest === null || busiest.perSecond <= limit) return [];
      return [
        createHealthFinding('flood', BUILT_IN_ALERT_RULES.flood.severity, [busiest.server], {
          client: busiest.client,
          value: Math.round(busiest.perSecond),
          limit,
          unit: 'count',
        }),
      ];
    default:
      return checkThreshold(rule, BUILT_IN_ALERT_RULES[rule], limit, input);
  }
}

function reportMissingLeader({ health, states }: AlertRuleInput): HealthFinding {
  const { confidence, up, all, notes } = health;
  if (isQuorumLost(health)) return { ...createHealthFinding('noLeader', 'error', [], { up, all }), confidence };
  const outside = [...states].flatMap(([server, state]) => (state === 'noQuorum' ? server : []));
  const hidden = outside.length > 0 ? undefined : notes.find(({ kind, via }) => kind === 'outside' && via);
  const facts = {
    up: Math.max(1, up),
    all,
    quorum: 'unknown',
    ...(hidden?.via && { via: hidden.via }),
    // The `down` rule names the servers in read-only mode.
    ...(outside.length === 0 && hidden === undefined && { mode: 'read-only' }),
  };
  return { ...createHealthFinding('noLeader', 'error', hidden?.servers ?? outside, facts), confidence };
}

function checkLeader(input: AlertRuleInput): HealthFinding[] {
  const { health, status } = input;
  if (isEnsembleLeaderless(health)) return [reportMissingLeader(input)];
  const leaders = status.servers.filter(({ role }) => role === 'leader' || role === 'standalone');
  if (leaders.length < 2) return [];
  // A deposed leader keeps reporting its role until it notices that it has lost its quorum.
  const confidence = leaders.some(({ role }) => role === 'standalone') ? 'confirmed' : 'inferred';
  return [
    {
      ...createHealthFinding(
        'twoLeaders',
        'error',
        leaders.map(({ server }) => server),
      ),
      confidence,
    },
  ];
}

/**
 * Reports servers that have different znode counts at the same zxid.
 *
 * @returns The findings, or null if the servers could not be compared.
 */
export function findDataDivergence({ status, previous }: AlertRuleInput): HealthFinding[] | null {
  const result = compareNodeCounts(status.servers, previous);
  if (result.kind !== 'different') return result.kind === 'equal' ? [] : null;
  const { servers, confidence } = result;
  const facts = {
    zxid: formatHexId(servers[0]?.zxid ?? 0n),
    counts: servers.map(({ server, nodeCount }) => `${nodeCount} (${server})`).join(', '),
  };
  return [
    {
      ...createHealthFinding(
        'diverged',
        'error',
        servers.map(({ server }) => server),
        facts,
      ),
      confidence,
    },
  ];
}

function checkDownServers({ health, states, status }: AlertRuleInput): HealthFinding[] {
  const getUnavailableCode = (server: string): HealthFindingCode =>
    states.get(server) === 'down' ? 'down' : 'noAnswer';
  const facts = { up: health.up, all: health.all };
  // Without a leader, the `leader` rule reports the unidentified servers that wait for one.
  const notes = health.notes.filter(({ kind, via }) => !(via && kind === 'outside' && isEnsembleLeaderless(health)));
  const serverFindings = notes.flatMap(({ kind, servers, via }) =>
    servers.map((server): HealthFinding => ({
      ...createHealthFinding(
        kind === 'unreachable' ? getUnavailableCode(server) : kind === 'readOnly' ? 'outside' : kind,
        kind === 'unseen' || kind === 'observers' || via === 'guess' ? 'warning' : 'error',
        [server],
        { ...facts, ...(via && { via }), ...(kind === 'readOnly' && { mode: 'read-only' }) },
      ),
      ...(via === 'guess' && { confidence: 'inferred' }),
    })),
  );
  // A fault at a guessed address is only a warning, so it cannot replace the proof that a voter is missing.
  if (notes.every(({ via }) => via === 'guess') && (health.verdict === 'stands' || health.verdict === 'last'))
    return [
      { ...createHealthFinding('missing', 'error', [], facts), confidence: health.confidence },
      ...serverFindings,
    ];
  // If the leader counts all voters, a member that refuses connections only has another address.
  const refusing = health.up < health.all ? listRefusingMembers(status) : [];
  return [
    ...serverFindings,
    ...refusing.map(({ id, address }) => createHealthFinding('refusing', 'warning', [address], { id: String(id) })),
  ];
}

function checkWriteProbe(limit: number, input: AlertRuleInput): HealthFinding[] {
  const refusal = [...input.probes.values()].find((result) => result.kind === 'refused');
  const failed = [...input.probes]
    .filter(([, { kind }]) => kind === 'failed')
    .map(([server]) => createHealthFinding('probeFailed', 'error', [server]));
  if (refusal !== undefined)
    return [...failed, withReason(createHealthFinding('probeRefused', 'warning'), refusal.reason)];
  return [...failed, ...checkThreshold('probeSlow', BUILT_IN_ALERT_RULES.delivery, limit, input)];
}

/** Returns one finding for all servers that exceed the limit, with the worst server first. */
function checkThreshold(
  code: HealthFindingCode,
  { metric, severity }: AlertRuleDefinition,
  limit: number,
  { sample, recent, balancerReadings }: AlertRuleInput,
): HealthFinding[] {
  if (metric === undefined) return [];
  const { unit, thin } = HEALTH_METRICS[metric];
  if (thin === 'sum') {
    let value = 0;
    for (const each of recent)
      for (const server of each.servers) value += getMetricValueFromSample(each, server, metric) || 0;
    return value > limit ? [createHealthFinding(code, severity, [], { value, limit, unit })] : [];
  }
  // A server's error counters are reset only when it restarts. Use only their increase during the recent samples.
  // Otherwise an old error would keep the alert firing and hide any new error.
  const getRecentErrorCounts = (server: string): number[] =>
    metric === 'errors'
      ? recent.map((each) => getMetricValueFromSample(each, server, metric)).filter((count) => count >= 0)
      : [];
  const getValue = (server: string): number =>
    getMetricValueFromSample(sample, server, metric) - (getRecentErrorCounts(server).sort((a, b) => a - b)[0] ?? 0);
  const overLimit = sample.servers
    .filter((server) => getValue(server) > limit)
    .sort((a, b) => getValue(b) - getValue(a));
  if (overLimit[0] !== undefined)
    return [createHealthFinding(code, severity, overLimit, { value: getValue(overLimit[0]), limit, unit })];
  // A reply through a balancer may come from a known server, so it is reported only if none of those is.
  const highest = findHighestReading(balancerReadings, metric);
  if (highest === undefined || highest.value <= limit) return [];
  return [
    createHealthFinding(code, severity, [highest.balancer], { value: highest.value, limit, unit, via: 'balancer' }),
  ];
}

/**
 * Converts the scan result of a path rule to a finding.
 *
 * @returns Null if the rule is satisfied or has not been evaluated.
 */
export function getFindingForPathAlertRule(
  { text, path, demand, count }: PathAlertRule,
  result: PathRuleResult | undefined,
): HealthFinding | null {
  if (result === undefined) return null;
  const { found, paths, unchecked } = result;
  const facts = { rule: text, path, value: found, limit: count, unit: 'count' };
  if (demand === 'at least' && found >= count) return null;
  if (result.missing === true)
    return {
      ...createHealthFinding('noPath', demand === 'at least' ? 'error' : 'warning', [], { rule: text, path }),
      paths: [path],
    };
  if (demand === 'at most' && found > count)
    return { ...createHealthFinding('tooMany', 'error', [], facts), paths: [path] };
  if (demand !== 'at least' && found > count)
    return { ...createHealthFinding('forbidden', 'error', [], facts), paths: [...paths] };
  if (unchecked !== null)
    return {
      ...withReason(createHealthFinding('unchecked', 'warning', [], { rule: text, path }), unchecked),
      paths: [path],
    };
  return demand === 'at least' ? { ...createHealthFinding('tooFew', 'error', [], facts), paths: [path] } : null;
}
