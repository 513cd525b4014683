/**
 * Findings about locks, elections and groups, the worst first. Pure. Unknown data produces no finding, and a finding is
 * never more certain than its recipe.
 */

import type { Coordination, Participant } from '../contract.ts';
import type { Finding } from '../../../app/contract/finding.ts';
import { allowsDestructiveAdvice } from '../../../core/model/confidence.ts';
import { nodeName, parentPath } from '../../../core/model/zpath.ts';
import { findDeadlocks, type Held, type Step } from '../../../core/recipes/deadlock.ts';
import { suggestsLock } from '../../../core/recipes/line.ts';
import type { Found } from './look.ts';
import { checkServices } from './service-findings.ts';

/** Held so many times longer than usual, and at least so long, while others wait. */
const TIMES_USUAL = 5;
const HELD_LONG_MIN_MS = 60_000;
/** Under contention, threads that share a session form short-lived cycles. A younger cycle is only a note. */
const DEADLOCK_MIN_MS = 10_000;
/** So many empty folders beside each other are no chance. */
const EMPTY_MIN = 20;
const PATHS_MAX = 100;

export interface Judged {
  readonly found: readonly Found[];
  readonly empty: readonly string[];
  /** Wall clock, ms. */
  readonly nowMs: number;
}

type Facts = Finding['facts'];

/** A finding is inferred unless `more` says otherwise. */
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

/** Where one has it, and others wait or look to it. */
const EXCLUSIVE: readonly Coordination['kind'][] = ['lock', 'readWriteLock', 'semaphore', 'election'];

const RANK = { wrong: 0, risky: 1, note: 2 } as const;

export function findingsOf({ found, empty, nowMs }: Judged): Finding[] {
  // Only its lens judges a product's znodes. A disconnected holder is a fact about a session, and holds for any product.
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

/** Who somebody is, by the best name that is known. */
export const nameOf = ({ who, address, session, node }: Participant): string =>
  who ?? address ?? (session === null ? node : `0x${BigInt.asUintN(64, session).toString(16)}`);

/** No server has a connection for it: it ends by itself when its session does. */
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

/** Persistent znodes in a recipe that uses ephemeral ones. They stay after their client has ended. */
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

/** Clients of two libraries at one path: each sees its own nodes alone. */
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

/** Members that each say of themselves that they lead. Those of different shards may do so rightly. */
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
  // The age of its node has its wait in it, in a line that was about as long as it is now.
  if (heldMs < Math.max(HELD_LONG_MIN_MS, usualMs * (TIMES_USUAL + waitingTotal))) return [];
  return [finding('heldLong', 'risky', path, { path, who: nameOf(holder), heldMs, usualMs, waiting: waitingTotal })];
}

/** A cycle is always inferred: threads may share a session, and a waiter may time out. */
function deadlocks(all: readonly Coordination[], nowMs: number): Finding[] {
  const sessions = (participants: readonly Participant[]): bigint[] =>
    participants.flatMap(({ session }) => session ?? []);
  // Of several places, any that comes free will do.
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

/** Empty znodes are common, so they count only beside a lock or below a path that suggests locks. */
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
