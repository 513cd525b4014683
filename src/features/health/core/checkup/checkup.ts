/**
 * Runs every applicable health check. A check that examined nothing, or only some of the servers, has the result
 * `unknown`.
 */

import type { CheckupPoint, HealthFinding } from '../../contract.ts';
import { CONFIDENCE_LEVELS, weakestConfidence, type Confidence } from '../../../../core/model/confidence.ts';
import { valueOf } from '../metrics.ts';
import { breachesOf, tagProduct, type Breach } from '../rules/breaches.ts';
import { RULES, type RuleName, type Rules } from '../rules/rules.ts';
import { figureOf } from '../sampler.ts';
import { POINT_NAMES, type PointName } from '../messages/points.ts';
import type { CheckResult, CheckupFacts, UnknownReason } from './facts.ts';
import { releaseOrder } from './known-faults.ts';
import { SETUP_CHECKS } from './setup-checks.ts';

interface Requirements {
  /** The four-letter commands that provide the input. */
  readonly command?: string;
  /** The first ZooKeeper release that provides the input. */
  readonly release?: string;
  /** Whether the check can pass only with input from every member. */
  readonly everyServer?: true;
  /**
   * Set if ClickHouse Keeper lacks the checked feature (`absent`), or has it but does not report on it (`unreported`).
   */
  readonly keeper?: 'absent' | 'unreported';
  /** Whether a pass depends on an assumption, so that its confidence is only `inferred`. */
  readonly inferredPass?: true;
}

const REQUIREMENTS: Readonly<Record<PointName, Requirements>> = {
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
  sessions: { command: 'mntr', release: '3.6', everyServer: true, keeper: 'unreported' },
  voters: { release: '3.5' },
  hosts: { release: '3.5' },
  settings: { command: 'conf', everyServer: true },
  version: { everyServer: true, keeper: 'absent', inferredPass: true },
  acl: {},
  purge: { command: 'mntr, dirs', release: '3.5', everyServer: true, keeper: 'absent', inferredPass: true },
  snapshots: { command: 'mntr', release: '3.6', everyServer: true, keeper: 'unreported', inferredPass: true },
  log: { command: 'conf', everyServer: true, keeper: 'absent' },
  listed: { release: '3.5' },
  words: { command: 'mntr, conf, cons', everyServer: true },
};

const STATES = ['wrong', 'risky', 'note', 'unknown', 'fine'] as const;
const OF_ENSEMBLES: readonly PointName[] = ['leader', 'lag', 'consistency', 'hosts', 'settings', 'listed'];
const isSetup = (point: PointName): point is keyof typeof SETUP_CHECKS => point in SETUP_CHECKS;

/** Returns the result of every applicable check, most severe first. The durations of alert rules are ignored. */
export function judgeCheckup(rules: Rules, facts: CheckupFacts): CheckupPoint[] {
  const breaches = breachesOf(rules, facts);
  return POINT_NAMES.filter((point) => appliesTo(point, rules, facts))
    .map((point) => {
      const result = isSetup(point) ? SETUP_CHECKS[point](facts) : checkRule(point, breaches, rules, facts);
      return describeResult(point, result, facts);
    })
    .sort((a, b) => STATES.indexOf(a.state) - STATES.indexOf(b.state));
}

function appliesTo(point: PointName, rules: Rules, { status, health, session, details }: CheckupFacts): boolean {
  if (status.isKeeper === true && REQUIREMENTS[point].keeper === 'absent') return false;
  if (status.servers.length === 1 && health.verdict === 'single' && OF_ENSEMBLES.includes(point)) return false;
  switch (point) {
    case 'login':
      // This check is shown only if it fails. It cannot pass, because a server accepts a wrong digest password
      // silently.
      return session === 'loginFailed' || session === 'loginMissing';
    case 'path':
      return rules.paths.length > 0;
    case 'voters':
      // With groups and weights, the number of voters does not determine the fault tolerance.
      return !health.weighed;
    case 'version':
      // Apache's security advisories do not apply to the embedded server.
      return details.length === 0 || details.some((one) => one.status.product !== 'zooscope');
    default:
      return isSetup(point) || rules.settings[point].on;
  }
}

function checkRule(
  point: RuleName | 'path',
  breaches: readonly Breach[],
  rules: Rules,
  facts: CheckupFacts,
): CheckResult {
  const found = breaches
    .filter(({ rule }) => rule === point || (rule === 'unreachable' && point === 'down'))
    .map(({ finding }) => finding)
    // The `consistency` check reports diverged servers.
    .filter(({ code }) => code !== 'diverged');
  if (point === 'path') return found.length === 0 && facts.paths.size < rules.paths.length ? null : found;
  if (found.length === 0) return checkRuleInput(point, facts);
  // A single sample of a fluctuating metric does not show that the problem persists.
  if (RULES[point].lullMs === undefined) return found;
  return found.map((each) => ({
    ...each,
    tone: 'risky',
    confidence: weakestConfidence([each.confidence, 'inferred']),
  }));
}

/** Determines whether a rule with no violations had enough input to count as passed. */
function checkRuleInput(point: RuleName, { details, sample, states, status }: CheckupFacts): CheckResult {
  const { metric } = RULES[point];
  const measured = details
    .map((one) => one.status)
    .filter(({ server }) => metric === undefined || !Number.isNaN(valueOf(sample, server, metric)));
  const hasRole = (...roles: readonly string[]): boolean => measured.some(({ role }) => roles.includes(role ?? ''));
  const isComplete = measured.length > 0 && measured.length === details.length;
  switch (point) {
    case 'leader':
      return hasRole('leader', 'follower', 'observer', 'standalone') ? [] : null;
    case 'down':
      return [...states.values()].every((state) => state === 'up') ? [] : null;
    case 'packet':
      // Every write passes through the leader, so the leader's packet sizes are sufficient.
      if (hasRole('leader', 'standalone')) return [];
      return details.length > 0 && details.every((one) => one.status.role === 'follower') ? 'partial' : null;
    case 'lag':
      if (isComplete && (status.isKeeper === true || (hasRole('leader') && measured.length > 1))) return [];
      return status.isKeeper === true || details.length === 0 ? null : 'epoch';
    case 'fsync':
      if (isComplete) return [];
      return details.some((one) => figureOf(one.status, 'cnt_fsynctime') === 0) ? 'idle' : null;
    default:
      return isComplete ? [] : null;
  }
}

/**
 * Returns whether a server in the connect string did not report its state, or the ensemble has members that are not in
 * it.
 */
function lacksServers({ details, members, health }: CheckupFacts, listed: number): boolean {
  return health.verdict === 'member' || details.length < Math.max(listed, members.length, health.all);
}

function describeResult(point: PointName, result: CheckResult, facts: CheckupFacts): CheckupPoint {
  const unknown = { point, state: 'unknown', confidence: 'unknown', findings: [] as HealthFinding[] } as const;
  if (result === null) return { ...unknown, ...explainMissingInput(point, facts) };
  if (typeof result === 'string') return { ...unknown, reason: result };
  const state = STATES.find((each) => result.some(({ tone }) => tone === each));
  if (state !== undefined) {
    const levels = result.filter(({ tone }) => tone === state).map(({ confidence }) => confidence);
    const confidence = CONFIDENCE_LEVELS.find((level) => levels.includes(level)) ?? 'unknown';
    return { point, state, confidence, findings: result.map((finding) => tagProduct(finding, facts.status)) };
  }
  if (REQUIREMENTS[point].everyServer && lacksServers(facts, facts.status.servers.length))
    return { ...unknown, reason: 'partial' };
  return { point, state: 'fine', confidence: ratePass(point, facts), findings: [] };
}

function ratePass(point: PointName, { status: { members } }: CheckupFacts): Confidence {
  // If the members' names differ from those in the connect string, only their number was compared.
  if (point === 'listed') return members?.every(({ server }) => server !== null) ? 'confirmed' : 'inferred';
  return REQUIREMENTS[point].inferredPass ? 'inferred' : 'confirmed';
}

/** Whether every server gave a usable reply to a four-letter command, or to its AdminServer equivalent. */
function isAnsweredByAll(command: string, { details, sample, status }: CheckupFacts): boolean {
  if (command === 'srvr') return details.length === status.servers.length;
  return details.every(({ status: own, settings, clients }) => {
    const replies: Readonly<Record<string, boolean>> = {
      mntr: !Number.isNaN(figureOf(own, 'watch_count')),
      conf: settings !== null,
      cons: clients !== null || own.product === 'keeper',
      envi: !Number.isNaN(valueOf(sample, own.server, 'memory')),
      dirs: !Number.isNaN(valueOf(sample, own.server, 'disk')),
      lgif: own.lag !== null,
    };
    return replies[command] === true;
  });
}

function findRequiredRelease(point: PointName, { details }: CheckupFacts): string | undefined {
  // Before 3.6, mntr has only the proposal sizes of a leader, so a standalone server reports no sizes.
  if (point === 'packet' && details.some((one) => one.status.role === 'standalone')) return '3.6';
  return REQUIREMENTS[point].release;
}

function explainMissingInput(
  point: PointName,
  facts: CheckupFacts,
): { readonly reason: UnknownReason; readonly needs?: string } {
  const { session, details, status } = facts;
  const { command = 'srvr', keeper } = REQUIREMENTS[point];
  const release = findRequiredRelease(point, facts);
  if (['acl', 'quotas', 'path'].includes(point)) return { reason: session === 'stands' ? 'nodes' : 'noSession' };
  if (status.isKeeper === true && keeper === 'unreported') return { reason: 'keeper' };
  if (release !== undefined && details.some((one) => releaseOrder(one.status.version ?? '') < releaseOrder(release)))
    return { reason: 'release', needs: release };
  if (['voters', 'hosts', 'listed'].includes(point)) return { reason: session === 'stands' ? 'members' : 'noSession' };
  if (details.length === 0) return { reason: 'noServer' };
  const missing = command.split(', ').filter((each) => !isAnsweredByAll(each, facts));
  return missing.length > 0
    ? { reason: 'untold', needs: missing.join(', ') }
    : { reason: 'unreported', needs: command };
}
