/** Pure helpers that name, group, filter and sort the recipes for the Locks and Services views. */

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

/**
 * Whether the UI may offer to break the lock. For znodes of a detected application, only that application's lens
 * recommends changes.
 */
export const isBreakable = (one: Coordination): boolean =>
  (groupOf(one) === 'locks' || groupOf(one) === 'elections') &&
  one.holders.length > 0 &&
  one.product === null &&
  allowsDestructiveAdvice(one.confidence);

/** Returns the best available name for a participant: its client name, address, session ID or znode name. */
export const nameOf = ({ who, address, session, node }: Participant): string =>
  who ?? address ?? (session === null ? nodeName(node) : `0x${BigInt.asUintN(64, session).toString(16)}`);

/** Returns a participant's address without the port. */
export const machineOf = ({ address }: Participant): string =>
  address?.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1') ?? '';

/** Returns a lock's path relative to the nearest scanned ancestor, or else its znode name. */
export function lockName(path: string, places: readonly string[]): string {
  const place = places
    .filter((each) => each !== path && each !== '/' && isWithin(path, each))
    .toSorted((a, b) => b.length - a.length)[0];
  return place === undefined ? nodeName(path) : path.slice(place.length + 1);
}

/** Returns the wait time of the first waiter, who has waited longest, or -1 if it is unknown. */
export const longestWaitMs = ({ waiting }: Coordination, nowMs: number): number =>
  waiting[0]?.sinceMs == null ? -1 : nowMs - waiting[0].sinceMs;

export const concerns = ({ subject, facts, paths }: Finding, { path }: Coordination): boolean =>
  (subject.kind === 'node' && subject.path === path) || facts['path'] === path || paths.includes(path);

/** Returns the recipes whose path, client names, addresses or instance metadata contain the filter text. */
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

/** Sorts by table group. Within a group, recipes with errors come first, and the rest are sorted by longest wait. */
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

/** Returns either the findings about services, for the Services view, or all other findings, for the Locks view. */
export function findingsOf({ found, findings }: CoordinationReport, ofServices: boolean): readonly Finding[] {
  const services = found.filter(({ kind }) => kind === 'service');
  return findings.filter((each) => services.some((one) => concerns(each, one)) === ofServices);
}
