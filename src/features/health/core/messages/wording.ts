/**
 * Formats health findings as text for the UI, the CLI and alert notifications, and links each finding to a view and to
 * Apache's documentation.
 */

import type { Checkup, CheckupPoint, HealthFinding } from '../../contract.ts';
import { formatConfidenceLabel, type Confidence } from '../../../../core/model/confidence.ts';
import { oneLine, visible } from '../../../../core/model/visible-text.ts';
import { formatValue, type Unit } from '../units.ts';
import { FINDINGS } from './findings.ts';
import { KEEPER_FINDINGS } from './keeper-findings.ts';
import { POINTS, REASONS, type PointName } from './points.ts';

export type FindingCode = keyof typeof FINDINGS;

/** The four-letter commands that health monitoring sends to ClickHouse Keeper. All of them are read-only. */
export const KEEPER_COMMANDS = 'srvr,mntr,lgif,conf,cons,dirs';

const KEEPER_TEXTS: Partial<Record<FindingCode, Partial<FindingText>>> = KEEPER_FINDINGS;
const NAMED_MAX = 3;
const listed = (names: readonly string[]): string =>
  names.slice(0, NAMED_MAX).join(', ') + (names.length > NAMED_MAX ? ', …' : '');

/**
 * Returns the parameters for a finding's text templates. `server` is the worst affected server, followed by the number
 * of other servers.
 */
export function paramsOf(
  { facts, servers, paths }: HealthFinding,
  nameOf = (server: string): string => server,
): Record<string, string> {
  const unit = (facts['unit'] ?? 'count') as Unit;
  const params = Object.entries(facts).map(([name, fact]): [string, string] => [
    name,
    typeof fact === 'string' ? fact : formatValue(fact, name === 'value' || name === 'limit' ? unit : 'count'),
  ]);
  const server = nameOf(servers[0] ?? '') + (servers.length > 1 ? ` (+${servers.length - 1})` : '');
  return {
    ...Object.fromEntries(params),
    server,
    servers: listed(servers.map(nameOf)),
    paths: listed(paths.map(visible)),
  };
}

export interface FindingText {
  readonly title: string;
  readonly why: string;
  readonly next: string;
}

/** Fills in the English templates of a finding code. */
export function fillIn(code: FindingCode, params: Readonly<Record<string, string>>): FindingText {
  const fill = (text: string): string =>
    oneLine(text.replace(/\{(\w+)\}/g, (_whole, name: string) => params[name] ?? ''));
  const { title, why, next } = { ...FINDINGS[code], ...(params['product'] === 'keeper' && KEEPER_TEXTS[code]) };
  return { title: fill(title), why: fill(why), next: fill(next) };
}

/** Returns a finding's English title, explanation and next step. */
export const findingText = (finding: HealthFinding): FindingText =>
  fillIn(finding.code as FindingCode, paramsOf(finding));

const VIEWS = {
  cluster: [
    'unreachable',
    'noLeader',
    'twoLeaders',
    'down',
    'noAnswer',
    'hangs',
    'closes',
    'diverged',
    'outside',
    'unseen',
    'observers',
    'missing',
    'lag',
    'differs',
    'probeFailed',
  ],
  sessions: [
    'flood',
    'outstanding',
    'latency',
    'expired',
    'descriptors',
    'connections',
    'watches',
    'clientLimit',
    'flapping',
    'reconnecting',
  ],
  space: ['packet', 'nodes', 'data', 'memory', 'quota'],
  node: ['forbidden', 'tooFew', 'tooMany', 'noPath', 'unchecked', 'openAcl'],
} satisfies Record<string, FindingCode[]>;

const keyWith = <Key extends string>(table: Record<Key, readonly string[]>, entry: string): Key | undefined =>
  (Object.keys(table) as Key[]).find((key) => table[key].includes(entry));

/** Returns the view in which the user can investigate a finding. `node` means the znode at the finding's first path. */
export const viewOf = ({ code }: HealthFinding): keyof typeof VIEWS | 'health' => keyWith(VIEWS, code) ?? 'health';

const GUIDE = 'doc/r3.9.3/zookeeperAdmin.html';
const SOURCES: Record<string, PointName[]> = {
  [`${GUIDE}#sc_CrossMachineRequirements`]: ['leader', 'down', 'hosts'],
  [`${GUIDE}#sc_zkMulitServerSetup`]: ['voters'],
  [`${GUIDE}#sc_commonProblems`]: ['settings', 'listed', 'log', 'fsync', 'memory'],
  [`${GUIDE}#sc_maintenance`]: ['purge'],
  [`${GUIDE}#sc_dataFileManagement`]: ['snapshots'],
  [`${GUIDE}#sc_troubleshooting`]: ['errors', 'consistency'],
  [`${GUIDE}#sc_advancedConfiguration`]: ['clients', 'outstanding'],
  [`${GUIDE}#sc_clusterOptions`]: ['lag'],
  [`${GUIDE}#Unsafe+Options`]: ['packet'],
  [`${GUIDE}#sc_4lw`]: ['words'],
  'doc/r3.9.3/zookeeperMonitor.html#Alerting': ['latency', 'descriptors', 'nodes', 'data', 'watches'],
  'doc/r3.9.3/zookeeperProgrammers.html#sc_ZooKeeperAccessControl': ['acl'],
  'doc/r3.9.3/zookeeperProgrammers.html#ch_zkSessions': ['sessions'],
  'doc/r3.9.3/zookeeperQuotas.html': ['quotas'],
  'security.html': ['version'],
};

/** Returns the URL of Apache's documentation for a check or rule, or null if there is none. */
export function sourceOf(point: string): string | null {
  const page = keyWith(SOURCES, point);
  return page === undefined ? null : `https://zookeeper.apache.org/${page}`;
}

/**
 * Like `getHealthCheckDocsUrl`, but returns null for a finding about ClickHouse Keeper, to which Apache's documentation
 * does not apply.
 */
export const findSource = (point: string, { facts }: HealthFinding): string | null =>
  facts['product'] === 'keeper' ? null : sourceOf(point);

/** Formats the parts of a health check report in one language. */
export interface ReportWords {
  readonly heading: (state: CheckupPoint['state']) => string;
  /** Returns the check's title, which states what is true if the check passes. */
  readonly point: (point: PointName) => string;
  readonly notKnown: (point: string, reason: keyof typeof REASONS, needs: string) => string;
  /** Returns the confidence label that follows a statement, with a leading space. It is empty for `confirmed`. */
  readonly confidence: (confidence: Confidence) => string;
  readonly finding: (finding: HealthFinding) => FindingText;
}

export const HEADINGS = {
  wrong: 'Wrong',
  risky: 'Risky',
  note: 'To know',
  unknown: 'Could not be checked',
  fine: 'Fine',
};

/** Explains in English why the result of a check is unknown. */
export const formatReason = (reason: keyof typeof REASONS, needs = ''): string =>
  REASONS[reason].replace('{needs}', needs);

const ENGLISH: ReportWords = {
  heading: (state) => HEADINGS[state],
  point: (point) => POINTS[point],
  notKnown: (point, reason, needs) => `Not known whether ${point}: ${formatReason(reason, needs)}`,
  confidence: formatConfidenceLabel,
  finding: findingText,
};

/**
 * Formats a check that has no findings. A check with an unknown result is worded so that it cannot be mistaken for a
 * pass.
 */
export function pointText({ point, reason, needs = '', confidence }: CheckupPoint, words: ReportWords): string {
  const holds = words.point(point as PointName);
  if (reason === undefined) return holds + words.confidence(confidence);
  return words.notKnown(holds.charAt(0).toLowerCase() + holds.slice(1), reason, needs);
}

/** Formats a health check report as plain text, with the most severe results first. */
export function reportText({ points }: Checkup, words = ENGLISH): string {
  const linesOf = (checked: CheckupPoint): string[] => {
    const { point, findings } = checked;
    const lead = `  ${point.padEnd(13)}`;
    if (findings.length === 0) return [lead + pointText(checked, words)];
    return findings.flatMap((finding) => {
      const { title, why, next } = words.finding(finding);
      const details = [why, next, findSource(point, finding)].filter((line) => line !== null);
      return [
        lead + title + words.confidence(finding.confidence),
        ...details.map((line) => ' '.repeat(lead.length) + line),
      ];
    });
  };
  const states = [...new Set(points.map(({ state }) => state))];
  return states
    .map((state) =>
      [words.heading(state), ...points.filter((each) => each.state === state).flatMap(linesOf), ''].join('\n'),
    )
    .join('\n');
}
