/**
 * Formats health findings as text for the UI, the CLI and alert notifications, and links each finding to a view and to
 * Apache's documentation.
 */

import { describeIncompleteReasons } from '#core/model/completeness.ts';
import { fillTemplate } from '#core/base/keyed-message.ts';
import type { Forecast, HealthCheckReport, HealthCheckResult, HealthFinding } from '../../contract.ts';
import { formatConfidenceLabel, type Confidence } from '#core/model/confidence.ts';
import { toSingleLine, escapeControlCharacters, escapeForDisplay } from '#core/model/display-escape.ts';
import { formatServerBehindBalancer } from '#app/ensemble/core/member-state.ts';
import { formatMetricValue, formatRate, type MetricUnit } from '../units.ts';
import { BACKUP_FINDING_TEXTS } from './backup-findings.ts';
import { HEALTH_FINDING_TEXTS } from './findings.ts';
import { FORECAST_TEXTS } from './forecasts.ts';
import { formatForecast, type ForecastText } from './format-forecasts.ts';
import { KEEPER_FINDING_TEXT_OVERRIDES } from './keeper-findings.ts';
import {
  HEALTH_CHECK_TITLES,
  HEALTH_CHECK_UNKNOWN_REASON_TEXTS,
  VERIFIED_RESTORE_TEXTS,
  type HealthCheckName,
} from './health-checks.ts';

export type HealthFindingCode = keyof typeof HEALTH_FINDING_TEXTS;

/** The four-letter commands that health monitoring sends to ClickHouse Keeper. All of them are read-only. */
export const CLICKHOUSE_KEEPER_4LW_COMMANDS = 'srvr,mntr,lgif,conf,cons,dirs';

const KEEPER_TEXTS: Partial<Record<HealthFindingCode, Partial<HealthFindingText>>> = KEEPER_FINDING_TEXT_OVERRIDES;
const MAX_LISTED_NAMES = 3;
const formatList = (names: readonly string[]): string =>
  names.slice(0, MAX_LISTED_NAMES).join(', ') + (names.length > MAX_LISTED_NAMES ? ', …' : '');

/**
 * Returns the parameters for a finding's text templates. The `server` parameter names the worst affected server and
 * counts the others, as in `zk-1 (+2)`. A duration such as `periodMs` becomes the parameter `period`, and a fact
 * that ends in `PerSecond` becomes `rate`.
 */
export function getFindingTemplateParams(
  { code, facts, servers, paths }: HealthFinding,
  formatServerName = (server: string): string =>
    facts['via'] === 'balancer' ? formatServerBehindBalancer(server) : server,
  formatValue = formatMetricValue,
): Record<string, string> {
  const unit = (facts['unit'] ?? 'count') as MetricUnit;
  const params = Object.entries(facts).map(([name, fact]): [string, string] => {
    if (typeof fact === 'string') return [name, escapeControlCharacters(toSingleLine(fact))];
    if (name.endsWith('Ms')) return [name.slice(0, -2), formatValue(fact, 'ms')];
    if (name.endsWith('PerSecond'))
      return ['rate', formatRate(fact, name === 'bytesPerSecond' ? 'bytes' : 'count', formatValue)];
    return [name, formatValue(fact, name === 'value' || name === 'limit' ? unit : 'count')];
  });
  const server = formatServerName(servers[0] ?? '') + (servers.length > 1 ? ` (+${servers.length - 1})` : '');
  return {
    ...Object.fromEntries(params),
    // These two titles have “A server behind …” in the middle of the sentence.
    server: code === 'latency' || code === 'fsync' ? server.replace(/^A /, 'a ') : server,
    servers: formatList(servers.map(formatServerName)),
    paths: formatList(paths.map(escapeForDisplay)),
  };
}

export interface HealthFindingText {
  readonly title: string;
  readonly why: string;
  readonly next: string;
}

const fillLine = (text: string, params: Readonly<Record<string, string>>): string =>
  toSingleLine(fillTemplate(text, params, { missing: '' }));

/** Fills in the English templates of a finding code. */
export function renderFindingTemplate(
  code: HealthFindingCode,
  params: Readonly<Record<string, string>>,
): HealthFindingText {
  const fill = (text: string): string => fillLine(text, params);
  const { title, why, next } = {
    ...HEALTH_FINDING_TEXTS[code],
    ...(params['product'] === 'keeper' && KEEPER_TEXTS[code]),
  };
  return { title: fill(title), why: fill(why), next: fill(next) };
}

/** Returns the key of a finding's text. Scripts match the code, so facts distinguish the special cases. */
export function getFindingTextKey({ code, facts, reasonKeyed }: HealthFinding): HealthFindingCode {
  const isReadOnly = facts['mode'] === 'read-only';
  if (code === 'noLeader' && facts['quorum'] === 'unknown') return isReadOnly ? 'noWrites' : 'leaderUnknown';
  if (code === 'unlisted' && 'balancer' in facts) return 'unlistedBehindBalancer';
  if (code === 'unchecked' && reasonKeyed?.key === 'health.noSession') return 'uncheckedNoSession';
  return code === 'outside' && isReadOnly ? 'readOnly' : (code as HealthFindingCode);
}

/** Returns a finding's English title, explanation and next step. */
export const formatHealthFinding = (finding: HealthFinding): HealthFindingText =>
  renderFindingTemplate(getFindingTextKey(finding), getFindingTemplateParams(finding));

const FINDING_CODES_BY_VIEW = {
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
    'refusing',
    'lag',
    'differs',
    'probeFailed',
    'zxidForecast',
    'zxidNearLimit',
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
  backups: Object.keys(BACKUP_FINDING_TEXTS) as HealthFindingCode[],
  space: ['packet', 'packetPeak', 'nodes', 'data', 'memory', 'quota'],
  node: [
    'forbidden',
    'tooFew',
    'tooMany',
    'noPath',
    'unchecked',
    'openAcl',
    'sequenceForecast',
    'sequenceNearLimit',
    'sequenceOverflowed',
    'valueForecast',
    'valueNearLimit',
    'childListForecast',
    'childListNearLimit',
    'childListLong',
  ],
} satisfies Record<string, HealthFindingCode[]>;

const findKeyContaining = <Key extends string>(table: Record<Key, readonly string[]>, entry: string): Key | undefined =>
  (Object.keys(table) as Key[]).find((key) => table[key].includes(entry));

/**
 * Returns the view in which the user can investigate a finding. The result `node` means that the finding's first path
 * is opened in the znode editor.
 */
export const chooseViewToInvestigateFinding = ({
  code,
}: HealthFinding): keyof typeof FINDING_CODES_BY_VIEW | 'health' =>
  findKeyContaining(FINDING_CODES_BY_VIEW, code) ?? 'health';

const ADMIN_GUIDE = 'doc/r3.9.3/zookeeperAdmin.html';
const CHECKS_BY_DOCS_PAGE: Record<string, HealthCheckName[]> = {
  [`${ADMIN_GUIDE}#sc_CrossMachineRequirements`]: ['leader', 'down', 'hosts'],
  [`${ADMIN_GUIDE}#sc_zkMulitServerSetup`]: ['voters'],
  [`${ADMIN_GUIDE}#sc_commonProblems`]: ['settings', 'listed', 'log', 'fsync', 'memory'],
  [`${ADMIN_GUIDE}#sc_maintenance`]: ['purge'],
  [`${ADMIN_GUIDE}#sc_dataFileManagement`]: ['snapshots'],
  [`${ADMIN_GUIDE}#sc_troubleshooting`]: ['errors', 'consistency'],
  [`${ADMIN_GUIDE}#sc_advancedConfiguration`]: ['clients', 'outstanding'],
  [`${ADMIN_GUIDE}#sc_clusterOptions`]: ['lag'],
  [`${ADMIN_GUIDE}#Unsafe+Options`]: ['packet', 'growth'],
  [`${ADMIN_GUIDE}#sc_4lw`]: ['words'],
  'doc/r3.9.3/zookeeperMonitor.html#Alerting': ['latency', 'descriptors', 'nodes', 'data', 'watches'],
  'doc/r3.9.3/zookeeperProgrammers.html#sc_ZooKeeperAccessControl': ['acl'],
  'doc/r3.9.3/zookeeperProgrammers.html#ch_zkSessions': ['sessions'],
  'doc/r3.9.3/zookeeperProgrammers.html#Sequence+Nodes+--+Unique+Naming': ['sequences'],
  'doc/r3.9.3/zookeeperQuotas.html': ['quotas'],
  'security.html': ['version'],
};

/** Returns the URL of Apache's documentation for a check or rule, or null if there is none. */
export function getHealthCheckDocsUrl(checkName: string): string | null {
  const page = findKeyContaining(CHECKS_BY_DOCS_PAGE, checkName);
  return page === undefined ? null : `https://zookeeper.apache.org/${page}`;
}

/**
 * Like `getHealthCheckDocsUrl`, but returns null for a finding about ClickHouse Keeper, to which Apache's documentation
 * does not apply.
 */
export const getFindingDocsUrl = (checkName: string, { facts }: HealthFinding): string | null =>
  facts['product'] === 'keeper' ? null : getHealthCheckDocsUrl(checkName);

/** Why the result of a check is unknown. */
type CheckExplanation = Pick<HealthCheckResult, 'needs' | 'incomplete'> & {
  readonly reason: keyof typeof HEALTH_CHECK_UNKNOWN_REASON_TEXTS;
};

/** Formats the parts of a health check report in one language. */
export interface HealthReportFormatter {
  readonly heading: (state: HealthCheckResult['state']) => string;
  /**
   * Returns the title of a health check. The title describes the healthy state, so it is a true statement if the check
   * passes.
   */
  readonly point: (checkName: HealthCheckName) => string;
  /** Adds the time and the extent of the last verified restore to a title. */
  readonly verified: (title: string, restore: NonNullable<HealthCheckResult['verified']>) => string;
  readonly notKnown: (title: string, explanation: CheckExplanation) => string;
  /**
   * Returns the label that is appended to a statement to show how certain the statement is. The label starts with a
   * space. For `confirmed`, the result is empty.
   */
  readonly confidence: (confidence: Confidence) => string;
  readonly finding: (finding: HealthFinding) => HealthFindingText;
  readonly forecastHeading: string;
  readonly rateAdvice: string;
  readonly forecast: (forecast: Forecast) => ForecastText;
}

export const HEALTH_REPORT_HEADINGS = {
  error: 'Errors',
  warning: 'Warnings',
  info: 'Info',
  unknown: 'Not checked',
  ok: 'Passed',
};

/** Explains in English why the result of a check is unknown. */
export const formatUnknownCheckReason = ({ reason, needs = '', incomplete = [] }: CheckExplanation): string =>
  incomplete.length > 0
    ? toSingleLine(describeIncompleteReasons(incomplete).text)
    : fillTemplate(HEALTH_CHECK_UNKNOWN_REASON_TEXTS[reason], { needs });

const ENGLISH_FORMATTER: HealthReportFormatter = {
  heading: (state) => HEALTH_REPORT_HEADINGS[state],
  point: (checkName) => HEALTH_CHECK_TITLES[checkName],
  verified: (title, { ageMs, zxid }) =>
    fillLine(VERIFIED_RESTORE_TEXTS[zxid === null ? 'export' : 'zxid'], {
      title,
      zxid: zxid ?? '',
      age: formatMetricValue(ageMs, 'ms'),
    }),
  notKnown: (title, explanation) => `Cannot verify that ${title}: ${formatUnknownCheckReason(explanation)}`,
  confidence: formatConfidenceLabel,
  finding: formatHealthFinding,
  forecastHeading: FORECAST_TEXTS.heading,
  rateAdvice: FORECAST_TEXTS.rateAdvice,
  forecast: (forecast) => formatForecast(forecast, (key, params) => fillLine(FORECAST_TEXTS[key], params)),
};

/**
 * Formats the report line for a check that has no findings. An unknown result is worded so that it cannot be mistaken
 * for a pass.
 */
export function formatHealthCheckLine(
  { point: checkName, reason, needs, incomplete, confidence, verified }: HealthCheckResult,
  formatter: HealthReportFormatter,
): string {
  const title = formatter.point(checkName as HealthCheckName);
  if (reason === undefined)
    return (verified ? formatter.verified(title, verified) : title) + formatter.confidence(confidence);
  return formatter.notKnown(title.charAt(0).toLowerCase() + title.slice(1), { reason, needs, incomplete });
}

/** Formats a health check report as plain text, with the most severe results first. */
export function formatHealthCheckReport({ points }: HealthCheckReport, formatter = ENGLISH_FORMATTER): string {
  const formatLines = (result: HealthCheckResult): string[] => {
    const { point: checkName, findings } = result;
    const prefix = `  ${checkName.padEnd(13)}`;
    if (findings.length === 0) return [prefix + formatHealthCheckLine(result, formatter)];
    return findings.flatMap((finding) => {
      const { title, why, next } = formatter.finding(finding);
      const details = [why, next, getFindingDocsUrl(checkName, finding)].filter((line) => line !== null);
      return [
        prefix + title + formatter.confidence(finding.confidence),
        ...details.map((line) => ' '.repeat(prefix.length) + line),
      ];
    });
  };
  const states = [...new Set(points.map(({ state }) => state))];
  const forecastLines = points.flatMap(({ point, forecasts = [] }) =>
    forecasts.map((forecast) => {
      const { subject, usage, growth, outlook } = formatter.forecast(forecast);
      return `  ${point.padEnd(13)}${subject}: ${usage}; ${growth}; ${outlook}${formatter.confidence(forecast.confidence)}`;
    }),
  );
  if (points.some(({ forecasts = [] }) => forecasts.some(({ trend }) => trend === 'unknown')))
    forecastLines.push(`  ${formatter.rateAdvice}`);
  return [
    ...states.map((state) => [
      formatter.heading(state),
      ...points.filter((each) => each.state === state).flatMap(formatLines),
    ]),
    ...(forecastLines.length === 0 ? [] : [[formatter.forecastHeading, ...forecastLines]]),
  ]
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n');
}
