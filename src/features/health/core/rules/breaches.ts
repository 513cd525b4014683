/** Finds the alert rules that are violated in one sample. `AlertTracker` tracks how long the violations last. */

import type { ClusterStatus, ServerStatus } from '../../../../app/contract/cluster.ts';
import type { HealthFinding } from '../../contract.ts';
import { formatId } from '../../../../core/model/zxid.ts';
import { isLeaderless } from '../../../../app/core/cluster/ensemble-status.ts';
import { METRICS, valueOf, type Sample } from '../metrics.ts';
import type { Reading } from '../sampler.ts';
import type { FindingCode } from '../messages/wording.ts';
import { compareNodeCounts } from '../../../../app/core/cluster/divergence.ts';
import {
  RULE_NAMES,
  RULES,
  type PathRule,
  type RuleName,
  type RuleRow,
  type Rules,
  type RuleSetting,
} from './rules.ts';

export interface Breach {
  readonly key: string;
  readonly rule: RuleName | 'path';
  readonly forMs: number;
  readonly finding: HealthFinding;
}

/**
 * The result of a write probe. `refused` means that the server rejected the write, which says nothing about its health.
 */
export type ProbeResult =
  | { readonly kind: 'delivered'; readonly ms: number }
  | { readonly kind: 'failed' }
  | { readonly kind: 'refused'; readonly reason: string };

/**
 * The result of evaluating a path rule. `found` counts the matching or offending znodes, and `paths` lists the first
 * few. `unchecked` says why some znodes could not be examined.
 */
export interface PathResult {
  readonly found: number;
  readonly paths: readonly string[];
  /** Set if the result dates from before an outage. Its alert keeps its state, but the count is not a current value. */
  readonly stale?: true;
  readonly unchecked: string | null;
  /** Set if the znode at the rule's path does not exist. */
  readonly missing?: true;
}

export interface BusiestClient {
  readonly server: string;
  readonly client: string;
  readonly perSecond: number;
}

/** The data against which alert rules are evaluated. */
export interface Evidence extends Pick<Reading, 'status' | 'health' | 'states'> {
  /** The servers' status in the previous poll. */
  readonly previous: readonly ServerStatus[];
  readonly sample: Sample;
  /** The samples in the last ALERT_RULE_WINDOW_MS, including the current one. */
  readonly recent: readonly Sample[];
  /** The results of the write probe, keyed by server. */
  readonly probes: ReadonlyMap<string, ProbeResult>;
  /** The results of the path rules, keyed by each rule's text. */
  readonly paths: ReadonlyMap<string, PathResult>;
  readonly busiest: BusiestClient | null;
}

/**
 * These findings always depend on an assumption. All others are confirmed unless the caller lowers their confidence.
 */
const INFERRED_CODES: ReadonlySet<FindingCode> = new Set([
  // Servers do not report jute.maxbuffer, so the limit is the connection's setting.
  'packet',
  // The used heap includes garbage that has not been collected yet.
  'memory',
  // Behind a proxy, a server that is down looks the same as one that only rejects us.
  'closes',
  // The probe also fails when the server only rejects its session.
  'probeFailed',
  // Distributions backport fixes without changing the version.
  'knownFaults',
  // The uptime restarts with each election, but the count of expired sessions does not.
  'flapping',
  // The age of a connection compares the server's clock with ours.
  'reconnecting',
  // Servers do not report their autopurge settings.
  'noPurge',
] as const);

/** Creates a finding with the default confidence of its code. */
export function findingOf(
  code: FindingCode,
  tone: HealthFinding['tone'],
  servers: readonly string[] = [],
  facts: HealthFinding['facts'] = {},
): HealthFinding {
  const confidence = INFERRED_CODES.has(code) ? 'inferred' : 'confirmed';
  return { code, tone, confidence, servers: [...servers], facts, paths: [] };
}

/** Marks a finding about ClickHouse Keeper, whose texts must not refer to ZooKeeper's settings. */
export function tagProduct(finding: HealthFinding, { isKeeper }: ClusterStatus): HealthFinding {
  return isKeeper === true ? { ...finding, facts: { ...finding.facts, product: 'keeper' } } : finding;
}

/** Returns the violations, with causes listed before their symptoms. */
export function breachesOf(rules: Rules, evidence: Evidence): Breach[] {
  const builtIn = RULE_NAMES.filter((rule) => rules.settings[rule].on).flatMap((rule) => {
    const setting = rules.settings[rule];
    // Each server's downtime is tracked separately, because some server is always down during a rolling restart.
    const keyOf = ({ code, servers }: HealthFinding): string =>
      rule === 'down' || code === 'probeFailed' ? [rule, ...servers].join(' ') : code === 'diverged' ? code : rule;
    return findingsOf(rule, setting, evidence).map((finding): Breach => ({
      key: keyOf(finding),
      rule,
      forMs: setting.forMs,
      finding: tagProduct(finding, evidence.status),
    }));
  });
  const ofPaths = rules.paths.flatMap((rule): Breach[] => {
    const finding = pathFinding(rule, evidence.paths.get(rule.text));
    return finding === null ? [] : [{ key: rule.text, rule: 'path', forMs: rule.forMs, finding }];
  });
  return [...builtIn, ...ofPaths];
}

const isUnreached = ({ health }: Evidence): boolean => ['none', 'singleDown', 'singleHangs'].includes(health.verdict);

/**
 * Returns whether a violation that is no longer observed may only be masked by an outage, so that its alert must not
 * resolve.
 */
export function isHidden({ rule, finding }: Breach, evidence: Evidence): boolean {
  if (finding.code === 'diverged') return mayStillDiverge(finding, evidence);
  return (
    rule !== 'unreachable' &&
    (isUnreached(evidence) || (rule === 'down' && isLeaderless(evidence.health) && finding.code !== 'down'))
  );
}

/** Diverged servers have recovered only when all of them have been compared again. */
function mayStillDiverge({ servers }: HealthFinding, { status, previous, states }: Evidence): boolean {
  const isMissing = (server: string): boolean => states.has(server) && states.get(server) !== 'up';
  return servers.some(isMissing) || compareNodeCounts(status.servers, previous).kind === 'incomparable';
}

/**
 * Returns whether the affected servers have no value for the rule's metric in this sample. For example, a server with
 * nothing to write has no fsync time.
 */
export function isUnmeasured({ rule, finding: { code, servers } }: Breach, { sample, probes }: Evidence): boolean {
  const metric = rule === 'path' || code === 'diverged' ? undefined : RULES[rule].metric;
  if (metric === undefined || servers.length === 0 || (metric === 'probe' && probes.size === 0)) return false;
  return servers.every((server) => Number.isNaN(valueOf(sample, server, metric)));
}

function findingsOf(rule: RuleName, { limit }: RuleSetting, evidence: Evidence): HealthFinding[] {
  const { busiest, sample } = evidence;
  switch (rule) {
    case 'unreachable':
      return isUnreached(evidence) ? [findingOf('unreachable', 'wrong', sample.servers)] : [];
    case 'leader':
      return leaderFindings(evidence);
    case 'down':
      return isUnreached(evidence) ? [] : downFindings(evidence);
    case 'errors':
      return [...limitFindings(rule, RULES.errors, limit, evidence), ...(findDivergence(evidence) ?? [])];
    case 'delivery':
      return probeFindings(limit, evidence);
    case 'flood':
      if (busiest === null || busiest.perSecond <= limit) return [];
      return [
        findingOf('flood', RULES.flood.tone, [busiest.server], {
          client: busiest.client,
          value: Math.round(busiest.perSecond),
          limit,
          unit: 'count',
        }),
      ];
    default:
      return limitFindings(rule, RULES[rule], limit, evidence);
  }
}

function leaderFindings({ health, status }: Evidence): HealthFinding[] {
  // For a single server, `health.up` counts it only if it is serving, but a leaderless server is still running.
  const running = health.verdict === 'singleLeaderless' ? 1 : health.up;
  if (isLeaderless(health))
    return [{ ...findingOf('noLeader', 'wrong', [], { up: running, all: health.all }), confidence: health.confidence }];
  const leaders = status.servers.filter(({ role }) => role === 'leader' || role === 'standalone');
  if (leaders.length < 2) return [];
  // A deposed leader keeps reporting its role until it notices that it has lost its quorum.
  const confidence = leaders.some(({ role }) => role === 'standalone') ? 'confirmed' : 'inferred';
  return [
    {
      ...findingOf(
        'twoLeaders',
        'wrong',
        leaders.map(({ server }) => server),
      ),
      confidence,
    },
  ];
}

/** @returns The findings, or null if the servers could not be compared. */
export function findDivergence({ status, previous }: Evidence): HealthFinding[] | null {
  const result = compareNodeCounts(status.servers, previous);
  if (result.kind !== 'different') return result.kind === 'equal' ? [] : null;
  const { servers, confidence } = result;
  const facts = {
    zxid: formatId(servers[0]?.zxid ?? 0n),
    counts: servers.map(({ server, nodeCount }) => `${nodeCount} (${server})`).join(', '),
  };
  return [
    {
      ...findingOf(
        'diverged',
        'wrong',
        servers.map(({ server }) => server),
        facts,
      ),
      confidence,
    },
  ];
}

function downFindings({ health, states }: Evidence): HealthFinding[] {
  const goneCode = (server: string): FindingCode => (states.get(server) === 'down' ? 'down' : 'noAnswer');
  const facts = { up: health.up, all: health.all };
  const named = health.notes.flatMap(({ kind, servers }) =>
    servers.map((server) =>
      findingOf(
        kind === 'unreachable' ? goneCode(server) : kind,
        kind === 'unseen' || kind === 'observers' ? 'risky' : 'wrong',
        [server],
        facts,
      ),
    ),
  );
  return named.length === 0 && (health.verdict === 'stands' || health.verdict === 'last')
    ? [{ ...findingOf('missing', 'wrong', [], facts), confidence: health.confidence }]
    : named;
}

function probeFindings(limit: number, evidence: Evidence): HealthFinding[] {
  const refusal = [...evidence.probes.values()].find((result) => result.kind === 'refused');
  const failed = [...evidence.probes]
    .filter(([, { kind }]) => kind === 'failed')
    .map(([server]) => findingOf('probeFailed', 'wrong', [server]));
  if (refusal !== undefined) return [...failed, findingOf('probeRefused', 'risky', [], { reason: refusal.reason })];
  return [...failed, ...limitFindings('probeSlow', RULES.delivery, limit, evidence)];
}

/** Returns one finding for all servers that exceed the limit, with the worst server first. */
function limitFindings(
  code: FindingCode,
  { metric, tone }: RuleRow,
  limit: number,
  { sample, recent }: Evidence,
): HealthFinding[] {
  if (metric === undefined) return [];
  const { unit, thin } = METRICS[metric];
  if (thin === 'sum') {
    let value = 0;
    for (const each of recent) for (const server of each.servers) value += valueOf(each, server, metric) || 0;
    return value > limit ? [findingOf(code, tone, [], { value, limit, unit })] : [];
  }
  // Error counters only reset when a server restarts. Count only the increase within the window, so that an old error
  // does not mask a new one.
  const old = (server: string): number[] =>
    metric === 'errors' ? recent.map((each) => valueOf(each, server, metric)).filter((count) => count >= 0) : [];
  const of = (server: string): number => valueOf(sample, server, metric) - (old(server).sort((a, b) => a - b)[0] ?? 0);
  const beyond = sample.servers.filter((server) => of(server) > limit).sort((a, b) => of(b) - of(a));
  return beyond[0] === undefined ? [] : [findingOf(code, tone, beyond, { value: of(beyond[0]), limit, unit })];
}

/** @returns Null if the rule is satisfied or has not been evaluated. */
export function pathFinding(
  { text, path, demand, count }: PathRule,
  result: PathResult | undefined,
): HealthFinding | null {
  if (result === undefined) return null;
  const { found, paths, unchecked } = result;
  const facts = { rule: text, path, value: found, limit: count, unit: 'count' };
  if (demand === 'at least' && found >= count) return null;
  if (result.missing === true)
    return {
      ...findingOf('noPath', demand === 'at least' ? 'wrong' : 'risky', [], { rule: text, path }),
      paths: [path],
    };
  if (demand === 'at most' && found > count) return { ...findingOf('tooMany', 'wrong', [], facts), paths: [path] };
  if (demand !== 'at least' && found > count)
    return { ...findingOf('forbidden', 'wrong', [], facts), paths: [...paths] };
  if (unchecked !== null)
    return { ...findingOf('unchecked', 'risky', [], { rule: text, path, reason: unchecked }), paths: [path] };
  return demand === 'at least' ? { ...findingOf('tooFew', 'wrong', [], facts), paths: [path] } : null;
}
