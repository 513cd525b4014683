/** What `locks` prints: a table of locks, one queue in its order, and what is odd. Pure. */

import type { Coordination, CoordinationReport, Participant } from '../../../contract/coordination.ts';
import type { Finding } from '../../../contract/finding.ts';
import { visible } from '../../../model/visible-text.ts';
import { nodeName } from '../../../model/zpath.ts';
import { formatId } from '../../../model/zxid.ts';
import { countText } from '../transfer/text-format.ts';
import { ageText, table } from './text.ts';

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
  ...(one.instance === null ? {} : { at: one.instance.address }),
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
    findings: findings.filter((each) => concerns(each, one)).map(({ code }) => code),
  };
}

const concerns = ({ subject, facts, paths }: Finding, { path }: Coordination): boolean =>
  (subject.kind === 'node' && subject.path === path) || facts['path'] === path || paths.includes(path);

const whoText = ({ who, session, node, instance }: Participant): string =>
  visible(instance?.address || (who ?? (session === null ? nodeName(node) : formatId(session))));
const whereText = ({ connected, address, lasting }: Participant): string =>
  address ?? (connected === false ? 'not connected' : lasting === true ? 'persistent node' : '');
const sinceText = ({ sinceMs }: Participant, nowMs: number): string =>
  sinceMs === null ? '' : ageText(nowMs - sinceMs);

export function locksTable({ found, atMs }: Pick<CoordinationReport, 'found' | 'atMs'>): string {
  return table(
    ['PATH', 'KIND', 'HOLDER', 'CLIENT', 'FOR', 'WAITING', 'LONGEST'],
    found.map(({ path, kind, holders, holdersTotal, waiting, waitingTotal }) => {
      const [first] = holders;
      // Consumers do not wait.
      const [next] = kind === 'service' ? [] : waiting;
      const others = holdersTotal > 1 ? ` and ${countText(holdersTotal - 1)} more` : '';
      return [
        visible(path),
        KINDS[kind],
        first === undefined ? '' : `${whoText(first)}${others}`,
        first === undefined ? '' : whereText(first),
        first === undefined ? '' : sinceText(first, atMs),
        next === undefined ? '' : countText(waitingTotal),
        next === undefined ? '' : sinceText(next, atMs),
      ];
    }),
  );
}

/** Those who have it, then those who wait, in their order. */
export function queueTable(
  { path, kind, holders, waiting, holdersTotal, waitingTotal, limit, nextNumber }: Coordination,
  nowMs: number,
): string {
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
  return `${visible(path)}: ${KINDS[kind]}${places}\n${table(['PLACE', 'WHO', 'MODE', 'CLIENT', 'SESSION', 'FOR', 'NODE'], rows)}${left > 0 ? `and ${countText(left)} more\n` : ''}`;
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
    return `${text(facts, 'path')}: ${text(facts, 'who')} has it and no connection to any server; its session ends ${end}${next}`;
  },
  lastingNode: (facts, { subject }) =>
    `${subject.kind === 'node' ? visible(subject.path) : ''} is persistent: it stays until somebody deletes it, and ${countText(Number(facts['waiting'] ?? 0))} wait`,
  lastingInstance: (_facts, { subject }) =>
    `${subject.kind === 'node' ? visible(subject.path) : ''} is persistent: clients try it whether it lives or not`,
  twoHolders: (facts) =>
    `${text(facts, 'path')}: ${text(facts, 'who')} and ${text(facts, 'other')} may both have it: their libraries do not see each other's nodes (${text(facts, 'madeBy')})`,
  heldLong: (facts) =>
    `${text(facts, 'path')}: ${text(facts, 'who')} has it for ${age(facts, 'heldMs')}, and ${countText(Number(facts['waiting'] ?? 0))} wait; on average it goes on after ${age(facts, 'usualMs')}`,
  deadlock: (facts, { paths }) =>
    `deadlock: ${text(facts, 'who')} and ${text(facts, 'other')}${Number(facts['clients'] ?? 2) > 2 ? ' and others' : ''} wait for each other at ${paths.map(visible).join(', ')}`,
  emptyFolders: (facts) =>
    `${countText(Number(facts['count'] ?? 0))} folders below ${text(facts, 'path')} are empty and were never cleaned up`,
  twoLeaders: (facts) =>
    `${text(facts, 'path')}: ${text(facts, 'who')} and ${text(facts, 'other')} both say that they lead`,
  registeredTwice: (facts) =>
    `${text(facts, 'path')}: ${text(facts, 'address')} is registered ${text(facts, 'count')} times`,
  noProvider: (facts) =>
    `${text(facts, 'path')}: no provider has the version and group that ${text(facts, 'who')}${Number(facts['count']) > 1 ? ' and others ask' : ' asks'} for`,
  noInstance: (facts) => `${text(facts, 'path')}: nobody offers this service`,
};

/** What is odd, and what was not seen; for standard error. @param path as in LocksOptions */
export function locksNotes(
  { found, findings, places, unreadable, unreadableTotal, more, setting, atMs }: CoordinationReport,
  path: string | null,
): string {
  const looked =
    places.length === 0 ? 'there is no well-known path for them' : `looked below ${places.map(visible).join(', ')}`;
  const left = unreadableTotal - unreadable.length;
  return [
    ...findings.map((finding) => SENTENCES[finding.code]?.(finding.facts, finding, atMs) ?? finding.code),
    ...(found.length > 0 ? [] : [`no locks, elections, queues or services found; ${looked}`]),
    ...(path === null && (more || found.length === 0)
      ? ['a path behind the connect string searches everything below it']
      : []),
    ...(more ? ['there is more than was looked at'] : []),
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
