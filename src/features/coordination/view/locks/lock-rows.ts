/** What the views of locks and services make of a report: names, groups, filters. Pure. */

import { allowsDestructiveAdvice } from '../../../../core/model/confidence.ts';
import { isWithin, nodeName } from '../../../../core/model/zpath.ts';
import type { Coordination, CoordinationReport, Finding, Participant } from '../store.ts';

export type LockGroup = 'locks' | 'elections' | 'others';

const GROUPS: Readonly<Record<Coordination['kind'], LockGroup | null>> = {
  lock: 'locks',
  readWriteLock: 'locks',
  semaphore: 'locks',
  lease: 'locks',
  election: 'elections',
  barrier: 'others',
  queue: 'others',
  group: 'others',
  service: null,
  nameTable: null,
  sequence: null,
};

export const groupOf = ({ kind }: Coordination): LockGroup | null => GROUPS[kind];

/** Whether "Break the lock…" may be offered. For a product's znodes, only its lens recommends changes. */
export const isBreakable = (one: Coordination): boolean =>
  (groupOf(one) === 'locks' || groupOf(one) === 'elections') &&
  one.holders.length > 0 &&
  one.product === null &&
  allowsDestructiveAdvice(one.confidence);

/** Who somebody is, by the best name that is known. */
export const nameOf = ({ who, address, session, node }: Participant): string =>
  who ?? address ?? (session === null ? nodeName(node) : `0x${BigInt.asUintN(64, session).toString(16)}`);

/** The machine of a client: its address without the port. */
export const machineOf = ({ address }: Participant): string =>
  address?.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1') ?? '';

/** A lock as people call it: its path below the folder of locks. */
export function lockName(path: string, places: readonly string[]): string {
  const place = places
    .filter((each) => each !== path && each !== '/' && isWithin(path, each))
    .toSorted((a, b) => b.length - a.length)[0];
  return place === undefined ? nodeName(path) : path.slice(place.length + 1);
}

/** The longest wait there: the first in the line came first. */
export const longestWaitMs = ({ waiting }: Coordination, nowMs: number): number =>
  waiting[0]?.sinceMs == null ? -1 : nowMs - waiting[0].sinceMs;

/** Whether a finding is about it. */
export const concerns = ({ subject, facts, paths }: Finding, { path }: Coordination): boolean =>
  (subject.kind === 'node' && subject.path === path) || facts['path'] === path || paths.includes(path);

/** Those whose path, clients or machines hold a text. */
export function matching(found: readonly Coordination[], typed: string): readonly Coordination[] {
  const wanted = typed.trim().toLowerCase();
  if (wanted === '') return found;
  const words = (one: Participant): string[] => [
    one.who ?? '',
    one.address ?? '',
    one.instance?.address ?? '',
    one.instance?.id ?? '',
    ...(one.instance?.says.map(({ value }) => value) ?? []),
  ];
  return found.filter(({ path, holders, waiting }) =>
    [path, ...holders.flatMap(words), ...waiting.flatMap(words)].some((word) => word.toLowerCase().includes(wanted)),
  );
}

/** What is wrong first, then the longest wait, in the groups' own order. */
export function inUrgency(
  found: readonly Coordination[],
  findings: readonly Finding[],
  nowMs: number,
): readonly Coordination[] {
  const order = ['locks', 'elections', 'others'];
  const wrong = new Set(found.filter((one) => findings.some((each) => each.tone === 'wrong' && concerns(each, one))));
  return found.toSorted(
    (a, b) =>
      order.indexOf(groupOf(a) ?? '') - order.indexOf(groupOf(b) ?? '') ||
      Number(wrong.has(b)) - Number(wrong.has(a)) ||
      longestWaitMs(b, nowMs) - longestWaitMs(a, nowMs),
  );
}

/** Findings about locks, or about services: each view has its own. */
export function findingsOf({ found, findings }: CoordinationReport, ofServices: boolean): readonly Finding[] {
  const services = found.filter(({ kind }) => kind === 'service');
  return findings.filter((each) => services.some((one) => concerns(each, one)) === ofServices);
}
