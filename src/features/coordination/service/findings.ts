/**
 * Derives findings about locks, elections and groups, sorted by severity. Missing data produces no finding, and a
 * finding never has a higher confidence than its recipe.
 */

import type { Coordination, Participant } from '../contract.ts';
import type { Finding } from '../../../app/contract/finding.ts';
import { allowsDestructiveAdvice } from '../../../core/model/confidence.ts';
import { nodeName, parentPath } from '../../../core/model/zpath.ts';
import { findDeadlocks, type Held, type Step } from '../../../core/recipes/deadlock.ts';
import { suggestsLock } from '../../../core/recipes/line.ts';
import type { Found } from './look.ts';
import { checkServices } from './service-findings.ts';

/**
 * A hold is reported as long if others are waiting and it has lasted both this many times the average and at least
 * MIN_LONG_HOLD_MS.
 */
const TIMES_USUAL = 5;
const HELD_LONG_MIN_MS = 60_000;
/**
 * Under contention, threads that share a session form short-lived cycles. A cycle younger than this is reported only as
 * information.
 */
const DEADLOCK_MIN_MS = 10_000;
/** The number of empty sibling znodes from which they are unlikely to be a coincidence. */
const EMPTY_MIN = 20;
const PATHS_MAX = 100;

export interface Judged {
  readonly found: readonly Found[];
  readonly empty: readonly string[];
  /** The current wall-clock time, in milliseconds since the epoch. */
  readonly nowMs: number;
}

type Facts = Finding['facts'];

/** Creates a finding. Its confidence is `inferred` unless `overrides` sets another. */
const finding = (
  code: string,
  tone: Finding['tone'],
  path: string,
  facts: Facts,
  more: Partial<Pick<Finding, 'confidence' | 'paths' | 'repair'>> = {},
): Finding => ({
  code,
  tone,
  confidence: 'inferred',
  subject: { kind: 'node', path },
  facts,
  paths: [],
  repair: 'open',
  ...more,
});

/** The recipes in which a holder excludes others, who wait for it or follow it. */
const EXCLUSIVE: readonly Coordination['kind'][] = ['lock', 'readWriteLock', 'semaphore', 'election'];

const RANK = { wrong: 0, risky: 1, note: 2 } as const;

export function findingsOf({ found, empty, nowMs }: Judged): Finding[] {
  // A product's znodes are checked only by its lens. The exception is a disconnected holder, which concerns the session
  // and applies to every product.
  const generic = found.filter(({ coordination }) => coordination.product === null);
  const all = [
    ...found.flatMap(({ coordination }) => gone(coordination)),
    ...generic.flatMap((one) => [
      ...lasting(one),
      ...rivals(one),
      ...twoLeaders(one),
      ...heldLong(one.coordination, nowMs),
    ]),
    ...deadlocks(
      generic.map(({ coordination }) => coordination),
      nowMs,
    ),
    ...emptyFolders(empty, generic),
    ...checkServices(found, nowMs),
  ];
  return all.sort((a, b) => RANK[a.tone] - RANK[b.tone]);
}

/** Returns the best available name for a participant: its self-reported name, address, session id or znode path. */
export const nameOf = ({ who, address, session, node }: Participant): string =>
  who ?? address ?? (session === null ? node : `0x${BigInt.asUintN(64, session).toString(16)}`);

/** Finds holders whose session has no connection to any server. Their znodes disappear when the session expires. */
function gone({ path, kind, confidence, holders, waiting, waitingTotal }: Coordination): Finding[] {
  if (!EXCLUSIVE.includes(kind)) return [];
  return holders
    .filter(({ connected }) => connected === false)
    .map((holder) => {
      const [next] = waiting;
      const facts: Facts = {
        path,
        who: nameOf(holder),
        waiting: waitingTotal,
        ...(holder.expiresAtMs === null ? {} : { expiresAtMs: holder.expiresAtMs }),
        ...(next === undefined ? {} : { next: nameOf(next) }),
      };
      return finding('holderGone', 'wrong', path, facts, { confidence, paths: [holder.node] });
    });
}

/** Finds persistent znodes in a recipe that uses ephemeral ones. Such a znode remains after its client has exited. */
function lasting({ recipe, coordination }: Found): Finding[] {
  const { path, kind, confidence, holders, waiting, waitingTotal } = coordination;
  if (!recipe.ephemeral || kind === 'service') return [];
  const blocks =
    confidence === 'confirmed' && EXCLUSIVE.includes(kind) && holders.some((each) => each.lasting === true);
  const repair = allowsDestructiveAdvice(confidence) ? 'delete' : 'open';
  return [...holders, ...waiting]
    .filter((each) => each.lasting === true)
    .slice(0, PATHS_MAX)
    .map((each) => {
      const facts = {
        path,
        who: nameOf(each),
        waiting: waitingTotal,
        ...(each.sinceMs === null ? {} : { sinceAtMs: each.sinceMs }),
      };
      return finding('lastingNode', blocks ? 'wrong' : 'risky', each.node, facts, { confidence, repair });
    });
}

/**
 * Finds two holders that use different libraries at the same path. Each library sees only its own znodes, so both
 * clients believe that they hold the lock.
 */
function rivals({ recipe, coordination: { path, holders } }: Found): Finding[] {
  const [one, other] = holders;
  if (!recipe.rivals || one === undefined || other === undefined) return [];
  return [
    finding(
      'twoHolders',
      'wrong',
      path,
      { path, who: nameOf(one), other: nameOf(other), madeBy: recipe.madeBy ?? '' },
      { paths: holders.map(({ node }) => node) },
    ),
  ];
}

/**
 * Finds several members that each claim to be the leader. This is only a warning, because members of different shards
 * may all be leaders.
 */
function twoLeaders({ recipe, coordination: { path, kind, holders } }: Found): Finding[] {
  if (kind !== 'group' && kind !== 'service') return [];
  const paths = holders.filter((_, at) => recipe.holders[at]?.claimsLead).map(({ node }) => node);
  const [who, other] = paths.map(nodeName);
  return who === undefined || other === undefined
    ? []
    : [finding('twoLeaders', 'risky', path, { path, who, other }, { paths })];
}

function heldLong({ path, holders, waiting, waitingTotal, usualMs }: Coordination, nowMs: number): Finding[] {
  const [holder] = holders;
  const [next] = waiting;
  if (usualMs === null || holder?.sinceMs == null || next === undefined) return [];
  const heldMs = nowMs - holder.sinceMs;
  // The age of the holder's znode includes its time in the wait queue, which is assumed to have been about as long as
  // it is now.
  if (heldMs < Math.max(HELD_LONG_MIN_MS, usualMs * (TIMES_USUAL + waitingTotal))) return [];
  return [finding('heldLong', 'risky', path, { path, who: nameOf(holder), heldMs, usualMs, waiting: waitingTotal })];
}

/**
 * Reports cycles of sessions that wait for each other. A cycle is only inferred, because threads may share a session
 * and a waiter may time out.
 */
function deadlocks(all: readonly Coordination[], nowMs: number): Finding[] {
  const sessions = (participants: readonly Participant[]): bigint[] =>
    participants.flatMap(({ session }) => session ?? []);
  // A semaphore with several holders is left out, because a waiter can proceed when any one of them releases its lease.
  const locks = all.filter(
    ({ kind, holders }) =>
      kind === 'lock' || kind === 'readWriteLock' || (kind === 'semaphore' && holders.length === 1),
  );
  const held = locks.map(({ path, holders, waiting }): Held => ({
    path,
    holders: sessions(holders),
    waiting: sessions(waiting),
  }));
  const names = new Map(
    locks.flatMap(({ holders, waiting }) =>
      [...waiting, ...holders].flatMap((each) =>
        each.session === null ? [] : [[each.session, nameOf(each)] as const],
      ),
    ),
  );
  const waiters = new Map(locks.map(({ path, waiting }) => [path, waiting]));
  const hasWaitedLong = ({ session, waitsFor }: Step): boolean =>
    waiters
      .get(waitsFor)
      ?.some((each) => each.session === session && nowMs - (each.sinceMs ?? nowMs) >= DEADLOCK_MIN_MS) === true;
  return findDeadlocks(held).map((ring) => {
    const [first, second] = ring.map(({ session }) => names.get(session) ?? '');
    return finding(
      'deadlock',
      ring.every(hasWaitedLong) ? 'wrong' : 'note',
      ring[0]?.holds ?? '/',
      { clients: ring.length, who: first ?? '', other: second ?? '' },
      { paths: ring.map(({ holds }) => holds) },
    );
  });
}

/**
 * Finds many empty sibling znodes. Empty znodes are common, so they are reported only next to a lock or below a path
 * that suggests locks.
 */
function emptyFolders(empty: readonly string[], found: readonly Found[]): Finding[] {
  const lockParents = new Set(
    found
      .filter(({ coordination }) => EXCLUSIVE.includes(coordination.kind))
      .map(({ coordination }) => parentPath(coordination.path)),
  );
  const byParent = new Map<string, string[]>();
  for (const path of empty) {
    const parent = parentPath(path) ?? '/';
    const beside = byParent.get(parent);
    if (beside === undefined) byParent.set(parent, [path]);
    else beside.push(path);
  }
  return [...byParent]
    .filter(([path, paths]) => paths.length >= EMPTY_MIN && (suggestsLock(path) || lockParents.has(path)))
    .map(([path, paths]) =>
      finding('emptyFolders', 'note', path, { path, count: paths.length }, { paths: paths.slice(0, PATHS_MAX) }),
    );
}
