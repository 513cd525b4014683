/**
 * Formats the output of `zooscope locks`: the table of locks, the wait queue of one lock, and the findings. These
 * functions have no side effects.
 */

import { formatCount, formatTimeSpan, formatQuantity } from '#core/base/units.ts';
import type { DetectedRecipe, RecipeReport, RecipeParticipantDetails } from '../contract.ts';
import type { Finding } from '#app/shared/contract/finding.ts';
import { formatIncompleteLines } from '#core/model/completeness.ts';
import { formatConfidenceLabel } from '#core/model/confidence.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { explainIncompleteConnectionList } from '../../sessions/cli/format-sessions.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';

const KIND_LABELS: Readonly<Record<DetectedRecipe['kind'], string>> = {
  lock: 'lock',
  readWriteLock: 'read-write lock',
  semaphore: 'semaphore',
  election: 'election',
  lease: 'lease',
  barrier: 'barrier',
  queue: 'queue',
  group: 'group',
  service: 'service',
  nameTable: 'name registry',
  sequence: 'ID sequence',
};
/** The label of a holder for each recipe kind other than a lock. For example, the holder of an election is its leader. */
const HOLDER_ROLE_LABELS: Readonly<Partial<Record<DetectedRecipe['kind'], string>>> = {
  election: 'leader',
  barrier: 'entered',
  queue: 'claimed',
  group: 'member',
  service: 'provider',
  nameTable: 'name',
  sequence: 'issued',
};

const PARTICIPANT_FIELDS = [
  'node',
  'session',
  'address',
  'server',
  'connected',
  'expiresAtMs',
  'who',
  'sinceMs',
  'mode',
] as const;
const toParticipantJson = (item: RecipeParticipantDetails): Record<string, unknown> => ({
  ...Object.fromEntries(PARTICIPANT_FIELDS.map((name) => [name, item[name]])),
  ...(item.instance === null ? {} : { at: item.instance.address, enabled: item.instance.enabled }),
});

/** Converts one lock or other recipe to the object that `--json` prints. */
export function toLockJson(item: DetectedRecipe, findings: readonly Finding[]): Record<string, unknown> {
  const {
    path,
    kind,
    madeBy,
    holders,
    holdersTotal,
    waiting,
    waitingTotal,
    limit,
    untilMs,
    usualMs,
    nextNumber = null,
  } = item;
  const [first] = holders;
  const related = findings.filter((each) => isFindingAbout(each, item));
  return {
    path,
    kind,
    holder: first === undefined ? null : toParticipantJson(first),
    waiting: waiting.map(toParticipantJson),
    holders: holders.map(toParticipantJson),
    holdersTotal,
    waitingTotal,
    limit,
    untilMs,
    usualMs,
    nextNumber,
    madeBy,
    findings: related.map(({ code }) => code),
    confidence: item.confidence,
    product: item.product,
    ...(item.dubbo && { applications: item.dubbo.applications, applicationInstances: item.dubbo.instances }),
    findingDetails: related.map(({ code, severity, confidence }) => ({
      code,
      severity,
      confidence,
    })),
  };
}

const isFindingAbout = ({ subject, facts, paths }: Finding, { path }: DetectedRecipe): boolean =>
  (subject.kind === 'node' && subject.path === path) || facts['path'] === path || paths.includes(path);

const formatParticipant = ({ who, session, node, instance }: RecipeParticipantDetails): string =>
  escapeForDisplay(instance?.address || (who ?? (session === null ? getZnodeName(node) : formatHexId(session)))) +
  (instance?.enabled === false ? ' (out of service)' : '');
/** Describes the application instances of a Dubbo interface. Returns an empty string if there are none. */
const formatApplications = ({ dubbo }: DetectedRecipe): string =>
  dubbo?.instances
    ? `${formatQuantity(dubbo.instances, 'instance')} of ${escapeForDisplay(dubbo.applications.join(', '))}${formatConfidenceLabel(dubbo.exportConfidence)}`
    : '';
const formatClientAddress = ({ connected, address, persistent }: RecipeParticipantDetails): string =>
  address ?? (connected === false ? 'disconnected' : persistent === true ? 'persistent znode' : '');
const formatKind = ({ kind, confidence, product }: DetectedRecipe): string =>
  `${KIND_LABELS[kind]}${product === null || kind === 'service' ? '' : ` (${escapeForDisplay(product.name)})`}${formatConfidenceLabel(confidence)}`;
const formatParticipantAge = ({ sinceMs }: RecipeParticipantDetails, nowMs: number): string =>
  sinceMs === null ? '' : formatTimeSpan(nowMs - sinceMs);

export function formatLocksTable({ found, atMs }: Pick<RecipeReport, 'found' | 'atMs'>): string {
  return formatTextTable(
    ['PATH', 'TYPE', 'HOLDER', 'ADDRESS', 'AGE', 'WAITERS', 'LONGEST WAIT'],
    found.map((item) => {
      const { path, kind, holders, holdersTotal, waiting, waitingTotal } = item;
      const [first] = holders;
      // Show no waiters for a service. Its `waiting` list holds its consumers, which do not wait for anything.
      const [next] = kind === 'service' ? [] : waiting;
      const others = holdersTotal > 1 ? ` and ${formatCount(holdersTotal - 1)} more` : '';
      return [
        escapeForDisplay(path),
        formatKind(item),
        first === undefined ? formatApplications(item) : `${formatParticipant(first)}${others}`,
        first === undefined ? '' : formatClientAddress(first),
        first === undefined ? '' : formatParticipantAge(first, atMs),
        next === undefined ? '' : formatCount(waitingTotal),
        next === undefined ? '' : formatParticipantAge(next, atMs),
      ];
    }),
  );
}

/** Formats a table with the holders of a recipe, followed by the waiters in queue order. */
export function formatLockQueueTable(recipe: DetectedRecipe, nowMs: number): string {
  const { path, kind, holders, waiting, holdersTotal, waitingTotal, limit, nextNumber } = recipe;
  const row =
    (position: string) =>
    (item: RecipeParticipantDetails): string[] => [
      position,
      formatParticipant(item),
      item.mode ?? '',
      formatClientAddress(item),
      item.session === null ? '' : formatHexId(item.session),
      formatParticipantAge(item, nowMs),
      escapeForDisplay(item.node),
    ];
  const rows = [
    ...holders.map(row(HOLDER_ROLE_LABELS[kind] ?? 'holder')),
    ...waiting.map((item, at) => row(kind === 'service' ? 'consumer' : String(at + 1))(item)),
  ];
  const omitted = holdersTotal + waitingTotal - rows.length;
  const details =
    limit !== null && limit > 1
      ? `, at most ${formatCount(limit)} holders`
      : nextNumber === undefined
        ? ''
        : `, next number ${nextNumber}`;
  return `${escapeForDisplay(path)}: ${formatKind(recipe)}${details}\n${formatTextTable(['POSITION', 'CLIENT', 'MODE', 'ADDRESS', 'SESSION', 'AGE', 'ZNODE'], rows)}${omitted > 0 ? `and ${formatCount(omitted)} more\n` : ''}`;
}

type FindingValues = Finding['facts'];
const formatValue = (facts: FindingValues, name: string): string => escapeForDisplay(String(facts[name] ?? ''));
const formatAgeValue = (facts: FindingValues, name: string): string => formatTimeSpan(Number(facts[name] ?? 0));
const formatWaiterCount = ({ waiting = 0 }: FindingValues): string => formatQuantity(Number(waiting), 'waiter');

/** Maps each finding code to a function that formats its message. `nowMs` is the time of the report. */
const FINDING_FORMATTERS: Readonly<Record<string, (facts: FindingValues, finding: Finding, nowMs: number) => string>> =
  {
    holderGone: (facts, _finding, nowMs) => {
      const end =
        facts['expiresAtMs'] === undefined
          ? 'after the session timeout'
          : `in ${formatTimeSpan(Number(facts['expiresAtMs']) - nowMs)}`;
      const next = facts['next'] === undefined ? '' : `. The next waiter is ${formatValue(facts, 'next')}`;
      return `${formatValue(facts, 'path')}: the holder ${formatValue(facts, 'who')} is not connected to any server. Unless the client reconnects, its session expires ${end}${next}`;
    },
    lastingNode: (facts, { subject }) =>
      `${subject.kind === 'node' ? escapeForDisplay(subject.path) : ''} is a persistent znode, so it remains after its client exits (${formatWaiterCount(facts)})`,
    lastingInstance: (_facts, { subject }) =>
      `${subject.kind === 'node' ? escapeForDisplay(subject.path) : ''} is a persistent znode, so the instance stays registered after it stops`,
    twoHolders: (facts) =>
      `${formatValue(facts, 'path')}: ${formatValue(facts, 'who')} and ${formatValue(facts, 'other')} may both hold the lock. They use different libraries (${formatValue(facts, 'madeBy')}), which ignore each other's znodes by default`,
    heldLong: (facts) =>
      `${formatValue(facts, 'path')}: the lock has been held much longer than usual (${formatWaiterCount(facts)}). The holder ${formatValue(facts, 'who')} requested it ${formatAgeValue(facts, 'heldMs')} ago. On average, the lock gets a new holder every ${formatAgeValue(facts, 'usualMs')}`,
    deadlock: (facts, { paths }) =>
      `possible deadlock: ${formatValue(facts, 'who')}${Number(facts['clients'] ?? 2) > 2 ? `, ${formatValue(facts, 'other')} and other clients` : ` and ${formatValue(facts, 'other')}`} are waiting for each other on the locks ${paths.map(escapeForDisplay).join(', ')}`,
    emptyFolders: (facts) =>
      `${formatCount(Number(facts['count'] ?? 0))} empty znodes under ${formatValue(facts, 'path')} may be left over from locks that were released`,
    twoLeaders: (facts) =>
      `${formatValue(facts, 'path')}: ${formatValue(facts, 'who')} and ${formatValue(facts, 'other')} both claim to be the leader`,
    registeredTwice: (facts) =>
      `${formatValue(facts, 'path')}: ${formatValue(facts, 'address')} is registered ${formatValue(facts, 'count')} times`,
    noProvider: (facts) => {
      const who = `${formatValue(facts, 'who')}${Number(facts['count']) > 1 ? ' and others' : ''}`;
      return facts['reason'] === 'interfaceOnly'
        ? `${formatValue(facts, 'path')}: no provider URL is available for ${who}. The providers are registered only as application instances, which Dubbo's interface-level discovery cannot use`
        : `${formatValue(facts, 'path')}: no provider has the version, group and protocol requested by ${who}`;
    },
    unverifiedProvider: (facts) =>
      `${formatValue(facts, 'path')}${Number(facts['count']) > 1 ? ` and ${formatCount(Number(facts['count']) - 1)} more` : ''}: cannot determine whether an application instance exports this Dubbo interface`,
    noInstance: (facts) => `${formatValue(facts, 'path')}: the service has no registered instances`,
    noServingInstance: (facts) => `${formatValue(facts, 'path')}: all instances are out of service`,
  };

/** Says why the list is incomplete, and how to get the rest. */
function describeCoverage({ coverage, incomplete }: RecipeReport): string[] {
  const has = (kind: string): boolean => incomplete.some((reason) => reason.kind === kind);
  return [
    ...formatIncompleteLines(incomplete),
    ...(coverage === 'ephemerals' ? ['the parents of all ephemeral znodes were checked too'] : []),
    ...(coverage !== null && (has('scope') || has('limit'))
      ? ['to scan a whole subtree, add its path after the connection string']
      : []),
    ...(has('denied') ? ['to read more znodes, pass credentials with --auth'] : []),
  ];
}

/**
 * Formats the text that `zooscope locks` prints on standard error: the detected problems, and notes about what could
 * not be examined.
 */
export function formatLockFindingsAndWarnings(report: RecipeReport): string {
  const { found, findings, incomplete, gap, setting, atMs } = report;
  return [
    ...findings.map(
      (finding) =>
        (FINDING_FORMATTERS[finding.code]?.(finding.facts, finding, atMs) ?? finding.code) +
        formatConfidenceLabel(finding.confidence),
    ),
    ...(found.length > 0
      ? []
      : [
          `no locks, elections, queues or services found${incomplete.length === 0 ? '' : ' in the znodes that were read'}`,
        ]),
    ...describeCoverage(report),
    ...explainIncompleteConnectionList(gap),
    ...(setting === null
      ? []
      : [`to see the address and connection state of each holder, set this in zoo.cfg on every server: ${setting}`]),
  ]
    .map((line) => `${line}\n`)
    .join('');
}
