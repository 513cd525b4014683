/** What `locks` prints: a table of locks, one queue in its order, and what is odd. Pure. */

import type { Coordination, CoordinationReport, Participant } from '../contract.ts';
import type { Finding } from '../../../app/contract/finding.ts';
import { formatConfidenceLabel } from '../../../core/model/confidence.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { nodeName } from '../../../core/model/zpath.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { countText, ageText } from '../../../app/cli/text-format.ts';
import { describeGap } from '../../sessions/cli/text.ts';
import { table } from '../../../app/cli/table.ts';

const KINDS: Readonly<Record<Coordination['kind'], string>> = {
  lock: 'lock',
  readWriteLock: 'read-write lock',
  semaphore: 'semaphore',
  election: 'election',
  lease: 'lease',
  barrier: 'barrier',
  queue: 'queue',
  group: 'group',
  service: 'service',
  nameTable: 'name table',
  sequence: 'sequence',
};
/** What its holders do, where that is not to have it. */
const PARTS: Readonly<Partial<Record<Coordination['kind'], string>>> = {
  election: 'leads',
  barrier: 'inside',
  queue: 'taken',
  group: 'member',
  service: 'offers',
  nameTable: 'name',
  sequence: 'given',
};

const PLACE_FIELDS = [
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
const fieldsOf = (one: Participant): Record<string, unknown> => ({
  ...Object.fromEntries(PLACE_FIELDS.map((name) => [name, one[name]])),
  ...(one.instance === null ? {} : { at: one.instance.address, enabled: one.instance.enabled }),
});

/** One lock as a line of JSON has it. */
export function lockFields(one: Coordination, findings: readonly Finding[]): Record<string, unknown> {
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
  } = one;
  const [first] = holders;
  const related = findings.filter((each) => concerns(each, one));
  return {
    path,
    kind,
    holder: first === undefined ? null : fieldsOf(first),
    waiting: waiting.map(fieldsOf),
    holders: holders.map(fieldsOf),
    holdersTotal,
    waitingTotal,
    limit,
    untilMs,
    usualMs,
    nextNumber,
    madeBy,
    findings: related.map(({ code }) => code),
    confidence: one.confidence,
    product: one.product,
    ...(one.dubbo && { applications: one.dubbo.applications, applicationInstances: one.dubbo.instances }),
    findingDetails: related.map(({ code, tone, confidence }) => ({ code, tone, confidence })),
  };
}

const concerns = ({ subject, facts, paths }: Finding, { path }: Coordination): boolean =>
  (subject.kind === 'node' && subject.path === path) || facts['path'] === path || paths.includes(path);

const whoText = ({ who, session, node, instance }: Participant): string =>
  visible(instance?.address || (who ?? (session === null ? nodeName(node) : formatId(session)))) +
  (instance?.enabled === false ? ' (out of service)' : '');
/** Empty unless a Dubbo interface has application instances. */
const applicationsText = ({ dubbo }: Coordination): string =>
  dubbo?.instances
    ? `${countText(dubbo.instances)} ${dubbo.instances === 1 ? 'instance' : 'instances'} of ${visible(dubbo.applications.join(', '))}${formatConfidenceLabel(dubbo.exportConfidence)}`
    : '';
const whereText = ({ connected, address, lasting }: Participant): string =>
  address ?? (connected === false ? 'not connected' : lasting === true ? 'persistent znode' : '');
const kindText = ({ kind, confidence, product }: Coordination): string =>
  `${KINDS[kind]}${product === null || kind === 'service' ? '' : ` of ${visible(product.name)}`}${formatConfidenceLabel(confidence)}`;
const sinceText = ({ sinceMs }: Participant, nowMs: number): string =>
  sinceMs === null ? '' : ageText(nowMs - sinceMs);

export function locksTable({ found, atMs }: Pick<CoordinationReport, 'found' | 'atMs'>): string {
  return table(
    ['PATH', 'KIND', 'HOLDER', 'CLIENT', 'FOR', 'WAITING', 'LONGEST'],
    found.map((one) => {
      const { path, kind, holders, holdersTotal, waiting, waitingTotal } = one;
      const [first] = holders;
      // Consumers do not wait.
      const [next] = kind === 'service' ? [] : waiting;
      const others = holdersTotal > 1 ? ` and ${countText(holdersTotal - 1)} more` : '';
      return [
        visible(path),
        kindText(one),
        first === undefined ? applicationsText(one) : `${whoText(first)}${others}`,
        first === undefined ? '' : whereText(first),
        first === undefined ? '' : sinceText(first, atMs),
        next === undefined ? '' : countText(waitingTotal),
        next === undefined ? '' : sinceText(next, atMs),
      ];
    }),
  );
}

/** Those who have it, then those who wait, in their order. */
export function queueTable(recipe: Coordination, nowMs: number): string {
  const { path, kind, holders, waiting, holdersTotal, waitingTotal, limit, nextNumber } = recipe;
  const row =
    (place: string) =>
    (one: Participant): string[] => [
      place,
      whoText(one),
      one.mode ?? '',
      whereText(one),
      one.session === null ? '' : formatId(one.session),
      sinceText(one, nowMs),
      visible(one.node),
    ];
  const rows = [
    ...holders.map(row(PARTS[kind] ?? 'has it')),
    ...waiting.map((one, at) => row(kind === 'service' ? 'calls' : String(at + 1))(one)),
  ];
  const left = holdersTotal + waitingTotal - rows.length;
  const places =
    limit !== null && limit > 1
      ? `, ${countText(limit)} places`
      : nextNumber === undefined
        ? ''
        : `, next number ${nextNumber}`;
  return `${visible(path)}: ${kindText(recipe)}${places}\n${table(['PLACE', 'WHO', 'MODE', 'CLIENT', 'SESSION', 'FOR', 'NODE'], rows)}${left > 0 ? `and ${countText(left)} more\n` : ''}`;
}

type Facts = Finding['facts'];
const text = (facts: Facts, name: string): string => visible(String(facts[name] ?? ''));
const age = (facts: Facts, name: string): string => ageText(Number(facts[name] ?? 0));

/** What each finding says to people. @param nowMs when it was made */
const SENTENCES: Readonly<Record<string, (facts: Facts, finding: Finding, nowMs: number) => string>> = {
  holderGone: (facts, _finding, nowMs) => {
    const end =
      facts['expiresAtMs'] === undefined ? 'at its timeout' : `in ${ageText(Number(facts['expiresAtMs']) - nowMs)}`;
    const next = facts['next'] === undefined ? '' : `, then ${text(facts, 'next')} gets it`;
    return `${text(facts, 'path')}: ${text(facts, 'who')} holds it but is not connected to any server; unless it reconnects, its session expires ${end}${next}`;
  },
  lastingNode: (facts, { subject }) =>
    `${subject.kind === 'node' ? visible(subject.path) : ''} is persistent, so it stays after its client has ended; waiting: ${countText(Number(facts['waiting'] ?? 0))}`,
  lastingInstance: (_facts, { subject }) =>
    `${subject.kind === 'node' ? visible(subject.path) : ''} is persistent, so it stays registered when the instance stops`,
  twoHolders: (facts) =>
    `${text(facts, 'path')}: ${text(facts, 'who')} and ${text(facts, 'other')} may both hold it: their libraries ignore each other's znodes by default (${text(facts, 'madeBy')})`,
  heldLong: (facts) =>
    `${text(facts, 'path')}: ${text(facts, 'who')} holds it and requested it ${age(facts, 'heldMs')} ago; the average is ${age(facts, 'usualMs')}; waiting: ${countText(Number(facts['waiting'] ?? 0))}`,
  deadlock: (facts, { paths }) =>
    `deadlock: ${text(facts, 'who')} and ${text(facts, 'other')}${Number(facts['clients'] ?? 2) > 2 ? ' and others' : ''} wait for each other at ${paths.map(visible).join(', ')}`,
  emptyFolders: (facts) =>
    `${countText(Number(facts['count'] ?? 0))} empty znodes below ${text(facts, 'path')} may be left over from locks`,
  twoLeaders: (facts) =>
    `${text(facts, 'path')}: ${text(facts, 'who')} and ${text(facts, 'other')} both claim to be the leader`,
  registeredTwice: (facts) =>
    `${text(facts, 'path')}: ${text(facts, 'address')} is registered ${text(facts, 'count')} times`,
  noProvider: (facts) => {
    const who = `${text(facts, 'who')}${Number(facts['count']) > 1 ? ' and others' : ''}`;
    return facts['reason'] === 'interfaceOnly'
      ? `${text(facts, 'path')}: only application instances are available, but a provider URL is needed by ${who}`
      : `${text(facts, 'path')}: no provider has the version, group and protocol requested by ${who}`;
  },
  unverifiedProvider: (facts) =>
    `${text(facts, 'path')}${Number(facts['count']) > 1 ? ` and ${countText(Number(facts['count']) - 1)} more` : ''}: could not determine whether an application instance exports the interface`,
  noInstance: (facts) => `${text(facts, 'path')}: no instance is registered`,
  noServingInstance: (facts) => `${text(facts, 'path')}: all instances are out of service`,
};

/** Says what a report on the whole tree may have missed. */
function describeCoverage({ coverage, places }: CoordinationReport): string[] {
  if (coverage === null || coverage === 'tree') return [];
  const searched = [
    ...(places.length === 0 ? [] : [places.map(visible).join(', ')]),
    ...(coverage === 'ephemerals' ? ['the parents of all ephemeral znodes'] : []),
  ].join(' and ');
  return [
    `the list may be incomplete: the tree is too large or partly unreadable${searched === '' ? '' : `; searched ${searched}`}`,
    'to search a whole subtree, add its path after the connect string',
  ];
}

/** The findings, and what could not be examined; for standard error. */
export function locksNotes(report: CoordinationReport): string {
  const { found, findings, unreadable, unreadableTotal, more, coverage, gap, setting, atMs } = report;
  const left = unreadableTotal - unreadable.length;
  return [
    ...findings.map(
      (finding) =>
        (SENTENCES[finding.code]?.(finding.facts, finding, atMs) ?? finding.code) +
        formatConfidenceLabel(finding.confidence),
    ),
    ...(found.length > 0 ? [] : ['no locks, elections, queues or services found']),
    ...describeCoverage(report),
    ...(more && coverage === null ? ['the list is incomplete: the search reached its limit'] : []),
    ...describeGap(gap),
    ...(unreadableTotal === 0
      ? []
      : [`may not be read: ${unreadable.map(visible).join(', ')}${left > 0 ? ` and ${countText(left)} more` : ''}`]),
    ...(setting === null
      ? []
      : [`to see where holders are and whether they live, in zoo.cfg of each server: ${setting}`]),
  ]
    .map((line) => `${line}\n`)
    .join('');
}
