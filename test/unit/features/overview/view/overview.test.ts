/** Tests the counts and warnings that the UI derives from the overview of an ensemble. */

import { expect, test } from 'vitest';
import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import { prefixMessage, toTextFields } from '#core/base/keyed-message.ts';
import { networkMessages } from '#core/messages/network.ts';
import type { DetectedRecipe } from '#features/coordination/contract.ts';
import type { DetectedUsage } from '#features/overview/contract.ts';
import { useHealthTextFormatter } from '#app/ensemble/view/status/use-health-text-formatter.ts';
import { findPersistentLockHolders } from '#features/overview/view/persistent-holders.ts';
import { computeViewBadgeCounts } from '#features/overview/view/view-counts.ts';
import { countServerSessions } from '#features/sessions/view/session-text.ts';

const locks = (held: number | null, ephemeral = true): DetectedUsage => ({
  kind: 'locks',
  path: '/locks',
  held,
  locks: [{ name: 'a', holder: { who: 'w', ephemeral, confidence: 'confirmed' }, waiting: 2 }],
});
const overviewOf = (...usages: DetectedUsage[]) => ({ usages, atMs: 10, failure: null });

test('the status sentence names a missing server, and the details give the fault tolerance', () => {
  const { formatSentence, formatDetails } = useHealthTextFormatter();
  const health = {
    verdict: 'all',
    severity: 'ok',
    confidence: 'confirmed',
    up: 3,
    all: 3,
    more: 1,
    weighed: false,
    notes: [],
  } as const;
  const view = {
    health,
    states: new Map(),
    quorum: 'present',
    leader: null,
    observers: 0,
    alerts: [],
    severity: 'ok',
    oldSinceMs: null,
    isStopped: false,
  } as const;
  expect(formatSentence(view)).toBe('3 of 3 servers online.');
  expect(formatDetails({ ...view, observers: 2 })).toEqual(['Tolerates 1 failure', '2 observers online']);
  expect(formatSentence({ ...view, health: { ...health, notes: [{ kind: 'observers', servers: ['o:1'] }] } })).toBe(
    '3 of 3 servers online. Observer o is offline.',
  );
  const notes = [{ kind: 'hangs', servers: ['zk-2.internal:2181'] }] as const;
  const degraded = {
    ...view,
    leader: 'zk-1.internal:2181',
    health: { ...health, verdict: 'stands', up: 4, all: 5, notes },
  } as const;
  expect([formatSentence(degraded), ...formatDetails(degraded)]).toEqual([
    '4 of 5 servers online. zk-2 is not responding.',
    'Tolerates 1 more failure',
  ]);
});

test('a server that accepts no connection is explained by the cause, without advice to retry', () => {
  const failure = {
    code: 'ConnectionLoss',
    ...toTextFields('message', prefixMessage('zk:2181', networkMessages.connectTimedOut({ ms: 3000 }))),
    hint: 'hint.retry',
  };
  const server = { server: 'zk:2181', refused: [], failure } as unknown as ServerStatus;
  expect(useHealthTextFormatter().explainFailure('unreachable', server)).toBe('connection timed out after 3000 ms');
});

test('the connection that queries a server is not counted as a session', () => {
  expect([null, 1, 5].map((connections) => countServerSessions({ connections }))).toEqual([0, 0, 4]);
});

test('a count from a partial list is not shown as the total', () => {
  expect(computeViewBadgeCounts(overviewOf(locks(1)), null)).toMatchObject({ held: 1, waiting: 2 });
  expect(computeViewBadgeCounts(overviewOf(locks(4)), null)).toMatchObject({ held: 4, waiting: 0 });
  expect(computeViewBadgeCounts(overviewOf(locks(null)), null)).toMatchObject({ held: 0, waiting: 0 });
});

test('the counts come from the newer of the overview and the locks report', () => {
  const report = { found: [], more: false };
  expect([5, 15].map((atMs) => computeViewBadgeCounts(overviewOf(locks(1)), { ...report, atMs }).held)).toEqual([1, 0]);
});

test("a lock outside the overview's paths is still counted", () => {
  const found = ['/locks/a', '/app/scheduler'].map(
    (path) => ({ path, kind: 'lock', holdersTotal: 1, waitingTotal: 1 }) as DetectedRecipe,
  );
  expect(computeViewBadgeCounts(overviewOf(locks(1)), { found, more: false, atMs: 5 })).toMatchObject({
    held: 2,
    waiting: 3,
  });
});

test('a persistent holder, which outlives its client, is reported', () => {
  const election: DetectedUsage = {
    kind: 'election',
    path: '/leader',
    leader: { who: 'w', ephemeral: false, confidence: 'inferred' },
    standby: 0,
  };
  expect(findPersistentLockHolders([locks(1), locks(1, false), election])).toEqual([
    { path: '/locks/a', confidence: 'confirmed' },
    { path: '/leader', confidence: 'inferred' },
  ]);
});
