/**
 * Runs every applicable health check. The result of a check is `unknown` if the check had no data, or had data from
 * only some of the servers.
 */

import { SEVERITIES } from '#core/model/severity.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { isEnsembleLeaderless } from '#app/ensemble/core/ensemble-status.ts';
import { isServingInEnsemble } from '#app/ensemble/core/match-members.ts';
import { getSourceState } from '#features/backup/core/run-status.ts';
import type { HealthCheckResult, HealthFinding } from '../../contract.ts';
import { CONFIDENCE_LEVELS, getLowestConfidence, type Confidence } from '#core/model/confidence.ts';
import { getMetricValueFromSample } from '../metrics.ts';
import { findRuleViolations, markFindingIfClickHouseKeeper, type AlertRuleViolation } from '../rules/violations.ts';
import { isBackupStarting, isFollowingLogs } from '../rules/backup-findings.ts';
import {
  ALERT_RULE_NAMES,
  BUILT_IN_ALERT_RULES,
  isBackupRule,
  type AlertRuleName,
  type AlertRulesConfig,
} from '../rules/rules.ts';
import { findHighestReading, getMntrMetric } from '../sampler.ts';
import { HEALTH_CHECK_NAMES, type HealthCheckName } from '../messages/health-checks.ts';
import type { HealthCheckOutcome, HealthCheckInput, InconclusiveHealthCheckReason } from './check-input.ts';
import { isForecastCheck, runForecastCheck } from './forecast-checks.ts';
import { markPastPacketPeak } from './packet-peak.ts';
import { toComparableVersion } from './security-advisories.ts';
import { ENSEMBLE_CONFIG_HEALTH_CHECKS } from './setup-checks.ts';

const CHECKS_THAT_READ_ZNODES = ['acl', 'quotas', 'path', 'sequences', 'growth'];
const CHECKS_THAT_READ_MEMBERS = ['voters', 'hosts', 'listed'];

interface CheckRequirements {
  /** The four-letter commands that provide the input of the check. */
  readonly command?: string;
  /** The first ZooKeeper release that provides the input of the check. */
  readonly release?: string;
  /** True if the check needs data from every member of the ensemble to pass. */
  readonly everyServer?: true;
  /**
   * Why the check cannot run on ClickHouse Keeper. `absent` means that Keeper lacks the feature to be checked.
   * `unreported` means that Keeper has the feature but provides no data about it.
   */
  readonly keeper?: 'absent' | 'unreported';
  /** True if the check cannot prove that all is well. A pass then has the confidence `inferred`. */
  readonly inferredPass?: true;
}

const REQUIREMENTS: Readonly<Record<HealthCheckName, CheckRequirements>> = {
  leader: { command: 'srvr' },
  down: { command: 'srvr' },
  login: {},
  lag: { command: 'lgif', everyServer: true },
  errors: { command: 'mntr', release: '3.6', everyServer: true, keeper: 'unreported' },
  consistency: { everyServer: true, keeper: 'absent' },
  path: {},
  latency: { command: 'srvr', everyServer: true },
  outstanding: { command: 'srvr', everyServer: true },
  fsync: { command: 'mntr', release: '3.6', everyServer: true, keeper: 'unreported' },
  packet: { command: 'mntr', release: '3.4.13', keeper: 'absent', inferredPass: true },
  descriptors: { command: 'mntr', everyServer: true },
  memory: { command: 'envi', release: '3.5', everyServer: true, keeper: 'unreported' },
  nodes: { command: 'srvr' },
  data: { command: 'mntr' },
  watches: { command: 'mntr', everyServer: true },
  clients: { command: 'conf, cons', everyServer: true, keeper: 'absent' },
  quotas: { keeper: 'absent' },
  rollover: { command: 'srvr', keeper: 'absent', inferredPass: true },
  sequences: { keeper: 'absent', inferredPass: true },
  growth: { keeper: 'absent', inferredPass: true },
  sessions: { command: 'mntr', release: '3.6', everyServer: true, keeper: 'unreported' },
  voters: { release: '3.5' },
  hosts: { release: '3.5' },
  settings: { command: 'conf', everyServer: true },
  version: { everyServer: true, keeper: 'absent', inferredPass: true },
  acl: {},
  purge: { command: 'mntr, dirs', release: '3.5', everyServer: true, keeper: 'absent', inferredPass: true },
  snapshots: { command: 'mntr', release: '3.6', everyServer: true, keeper: 'unreported', inferredPass: true },
  backup: {},
  log: { command: 'conf', everyServer: true, keeper: 'absent' },
  listed: { release: '3.5' },
  words: { command: 'mntr, conf, cons', everyServer: true },
};

const STATE_ORDER = [...SEVERITIES, 'unknown', 'ok'] as const;
const ENSEMBLE_ONLY_CHECKS: readonly HealthCheckName[] = [
  'leader',
  'lag',
  'consistency',
  'hosts',
  'settings',
  'listed',
  'rollover',
];
const isSetupCheck = (check: HealthCheckName): check is keyof typeof ENSEMBLE_CONFIG_HEALTH_CHECKS =>
  check in ENSEMBLE_CONFIG_HEALTH_CHECKS;

/**
 * Returns the result of every applicable check, most severe first. An alert rule may require a violation to last for
 * some time, but these checks ignore that duration and report the violation immediately.
 */
export function evaluateHealthChecks(rules: AlertRulesConfig, input: HealthCheckInput): HealthCheckResult[] {
  const violations = findRuleViolations(rules, input);
  return HEALTH_CHECK_NAMES.filter((check) => appliesTo(check, rules, input))
    .map((check) => {
      if (isForecastCheck(check)) {
        const { outcome, forecasts } = runForecastCheck(check, input);
        return { ...toCheckResult(check, outcome, input), forecasts };
      }
      if (check === 'backup')
        return { ...toCheckResult(check, checkBackup(violations, input), input), ...describeVerifiedRestore(input) };
      const result = isSetupCheck(check)
        ? ENSEMBLE_CONFIG_HEALTH_CHECKS[check](input)
        : checkRule(check, violations, rules, input);
      return toCheckResult(check, result, input);
    })
    .sort((a, b) => STATE_ORDER.indexOf(a.state) - STATE_ORDER.indexOf(b.state));
}

function appliesTo(
  check: HealthCheckName,
  rules: AlertRulesConfig,
  { status, health, session, details, backup }: HealthCheckInput,
): boolean {
  if (status.isKeeper === true && REQUIREMENTS[check].keeper === 'absent') return false;
  if (status.servers.length === 1 && health.verdict === 'single' && ENSEMBLE_ONLY_CHECKS.includes(check)) return false;
  switch (check) {
    case 'login':
      // The login check is shown only if it fails. Success cannot be verified, because a server silently accepts a
      // wrong digest password.
      return session === 'loginFailed' || session === 'loginMissing';
    case 'path':
      return rules.paths.length > 0;
    case 'backup':
      return backup !== null && ALERT_RULE_NAMES.some((rule) => isBackupRule(rule) && rules.settings[rule].on);
    case 'voters':
      // Skip this check if the ensemble uses groups and weights, because the number of voters then does not determine
      // how many may fail.
      return !health.weighed;
    case 'version':
      // Apache's security advisories do not apply to the embedded server.
      return details.length === 0 || details.some((detail) => detail.status.product !== 'zooscope');
    default:
      return isSetupCheck(check) || isForecastCheck(check) || rules.settings[check].on;
  }
}

function checkBackup(
  violations: readonly AlertRuleViolation[],
  { backup, details }: HealthCheckInput,
): HealthCheckOutcome {
  const findings = violations.filter(({ rule }) => isBackupRule(rule)).map(({ finding }) => finding);
  if (findings.length > 0) return findings;
  if (backup?.documents == null) return 'backupUnread';
  if (isBackupStarting(backup.documents, backup.atMs)) return 'backupStarting';
  if (backup.identity === 'doubtful') return 'backupIdentity';
  if (backup.comparisonFailure !== undefined) return null;
  if (details.length > 0 && backup.identity === undefined) return 'noSession';
  if (details.length > 0 && backup.identity !== 'same') return 'backupUncompared';
  const { manifest, status } = backup.documents;
  // A single run cannot have the newest transactions, so the ensemble's zxid does not show whether its source is alive.
  const isConfirmedByEnsemble = details.length > 0 && isFollowingLogs(backup.documents, backup.atMs);
  return getSourceState(manifest, status) === 'unknown' && !isConfirmedByEnsemble ? 'backupFreshness' : [];
}

function describeVerifiedRestore({ backup }: HealthCheckInput): Pick<HealthCheckResult, 'verified'> {
  const result = backup?.documents?.verification?.lastVerified;
  if (backup === null || result == null) return {};
  return {
    verified: {
      atMs: result.finishedMs,
      ageMs: Math.max(0, backup.atMs - result.finishedMs),
      zxid: result.replayed && formatHexId(result.replayed.lastZxid),
    },
  };
}

function checkRule(
  check: AlertRuleName | 'path',
  violations: readonly AlertRuleViolation[],
  rules: AlertRulesConfig,
  input: HealthCheckInput,
): HealthCheckOutcome {
  const findings = violations
    .filter(({ rule }) => rule === check || (rule === 'unreachable' && check === 'down'))
    .map(({ finding }) => finding)
    // Omit findings about diverged servers, because the `consistency` check already reports them.
    .filter(({ code }) => code !== 'diverged');
  if (check === 'path') return findings.length === 0 && input.paths.size < rules.paths.length ? null : findings;
  if (findings.length === 0) return checkRuleInput(check, input);
  if (check === 'packet') return findings.map((finding) => markPastPacketPeak(finding, input));
  // This rule checks a fluctuating metric. One sample does not prove that the problem persists, so report only a
  // warning with lower confidence.
  if (BUILT_IN_ALERT_RULES[check].lullMs === undefined) return findings;
  return findings.map((each) => ({
    ...each,
    severity: 'warning',
    confidence: getLowestConfidence([each.confidence, 'inferred']),
  }));
}

/**
 * Called for a rule without violations. Determines whether there was enough data to report the check as passed instead
 * of unknown.
 */
function checkRuleInput(
  check: AlertRuleName,
  { details, health, sample, states, status, balancerReadings }: HealthCheckInput,
): HealthCheckOutcome {
  const { metric } = BUILT_IN_ALERT_RULES[check];
  // All members have the same tree, so any reply shows its size.
  if (details.length === 0 && metric !== undefined && findHighestReading(balancerReadings, metric) !== undefined)
    return check === 'nodes' || check === 'data' ? [] : 'sampled';
  const measured = details
    .map((detail) => detail.status)
    .filter(({ server }) => metric === undefined || !Number.isNaN(getMetricValueFromSample(sample, server, metric)));
  const hasRole = (...roles: readonly string[]): boolean => measured.some(({ role }) => roles.includes(role ?? ''));
  const isComplete = measured.length > 0 && measured.length === details.length;
  switch (check) {
    case 'leader':
      return hasRole('leader', 'follower', 'observer', 'standalone') ||
        status.balancerReplies?.some(isServingInEnsemble)
        ? []
        : null;
    case 'down':
      if (isEnsembleLeaderless(health) || [...states.values()].some((state) => state !== 'up')) return null;
      return health.verdict === 'atLeast' || health.verdict === 'member' ? 'tolerance' : [];
    case 'packet':
      // Every write passes through the leader, so data from the leader alone is enough for the packet size check.
      if (hasRole('leader', 'standalone')) return [];
      return details.length > 0 && details.every((detail) => detail.status.role === 'follower') ? 'partial' : null;
    case 'lag':
      if (isComplete && (status.isKeeper === true || (hasRole('leader') && measured.length > 1))) return [];
      return status.isKeeper === true || details.length === 0 ? null : 'epoch';
    case 'fsync':
      if (isComplete) return [];
      return details.some((detail) => getMntrMetric(detail.status, 'cnt_fsynctime') === 0) ? 'idle' : null;
    default:
      return isComplete ? [] : null;
  }
}

/**
 * Returns whether data is missing for some server. Either a server in the connect string did not report its state, or
 * the connect string omits a member of the ensemble.
 */
function lacksServers({ details, members, health }: HealthCheckInput, listed: number): boolean {
  return health.verdict === 'member' || details.length < Math.max(listed, members.length, health.all);
}

function toCheckResult(check: HealthCheckName, result: HealthCheckOutcome, input: HealthCheckInput): HealthCheckResult {
  const unknown = { point: check, state: 'unknown', confidence: 'unknown', findings: [] as HealthFinding[] } as const;
  const incomplete = [...(input.incomplete[check] ?? [])];
  if (incomplete.length > 0 && (result === null || result.length === 0))
    return { ...unknown, reason: 'nodes', incomplete };
  if (result === null) return { ...unknown, ...explainMissingInput(check, input) };
  if (typeof result === 'string') return { ...unknown, reason: result };
  const state = STATE_ORDER.find((each) => result.some(({ severity }) => severity === each));
  if (state !== undefined) {
    const levels = result.filter(({ severity }) => severity === state).map(({ confidence }) => confidence);
    const confidence = CONFIDENCE_LEVELS.find((level) => levels.includes(level)) ?? 'unknown';
    return {
      point: check,
      state,
      confidence,
      ...(incomplete.length > 0 && { incomplete }),
      findings: result.map((finding) => markFindingIfClickHouseKeeper(finding, input.status)),
    };
  }
  if (REQUIREMENTS[check].everyServer && lacksServers(input, input.status.servers.length))
    return { ...unknown, reason: 'partial' };
  return { point: check, state: 'ok', confidence: getPassConfidence(check, input), findings: [] };
}

function getPassConfidence(check: HealthCheckName, { status: { members }, details }: HealthCheckInput): Confidence {
  // Without a reply from the ensemble, the archive cannot be compared with it.
  if (check === 'backup' && details.length === 0) return 'inferred';
  // This check compares the connect string with the ensemble's configuration. If they use different host names, it can
  // compare only the number of servers, so a pass is not certain.
  if (check === 'listed') return members?.every(({ server }) => server !== null) ? 'confirmed' : 'inferred';
  return REQUIREMENTS[check].inferredPass ? 'inferred' : 'confirmed';
}

/** Whether every server gave a usable reply to a four-letter command, or to its AdminServer equivalent. */
function isAnsweredByAll(command: string, { details, sample, status }: HealthCheckInput): boolean {
  if (command === 'srvr') return details.length === status.servers.length;
  return details.every(({ status: serverStatus, settings, clients }) => {
    const replies: Readonly<Record<string, boolean>> = {
      mntr: !Number.isNaN(getMntrMetric(serverStatus, 'watch_count')),
      conf: settings !== null,
      cons: clients !== null || serverStatus.product === 'keeper',
      envi: !Number.isNaN(getMetricValueFromSample(sample, serverStatus.server, 'memory')),
      dirs: !Number.isNaN(getMetricValueFromSample(sample, serverStatus.server, 'disk')),
      lgif: serverStatus.lag !== null,
    };
    return replies[command] === true;
  });
}

function findRequiredRelease(check: HealthCheckName, { details }: HealthCheckInput): string | undefined {
  // A standalone server reports packet sizes only since ZooKeeper 3.6. In earlier releases only a leader reports them
  // in `mntr`, as proposal sizes.
  if (check === 'packet' && details.some((detail) => detail.status.role === 'standalone')) return '3.6';
  return REQUIREMENTS[check].release;
}

function explainMissingInput(
  check: HealthCheckName,
  input: HealthCheckInput,
): { readonly reason: InconclusiveHealthCheckReason; readonly needs?: string } {
  const { session, details, status } = input;
  const { command = 'srvr', keeper } = REQUIREMENTS[check];
  const release = findRequiredRelease(check, input);

  if (CHECKS_THAT_READ_ZNODES.includes(check)) return { reason: session === 'stands' ? 'nodes' : 'noSession' };
  if (status.isKeeper === true && keeper === 'unreported') return { reason: 'keeper' };
  if (
    release !== undefined &&
    details.some((detail) => toComparableVersion(detail.status.version ?? '') < toComparableVersion(release))
  )
    return { reason: 'release', needs: release };
  if (CHECKS_THAT_READ_MEMBERS.includes(check)) return { reason: session === 'stands' ? 'members' : 'noSession' };

  if (details.length === 0) {
    if (input.balancerReadings.length === 0) return { reason: 'noServer' };
    const isRefused = status.balancerReplies?.some(({ refused }) => refused.includes(command));
    return isRefused ? { reason: 'untold', needs: command } : { reason: 'partial' };
  }

  const missing = command.split(', ').filter((each) => !isAnsweredByAll(each, input));
  if (missing.length === 0) return { reason: 'unreported', needs: command };
  const refused = missing.filter((each) => [...details, ...status.servers].some((own) => own.refused.includes(each)));
  return refused.length > 0
    ? { reason: 'untold', needs: refused.join(', ') }
    : { reason: 'noReply', needs: missing.join(', ') };
}
