/** What is made of the overview's reading: figures beside the views, and what is worth a look. */

import { expect, test } from 'vitest';
import type { ServerStatus } from '../../../src/app/contract/cluster.ts';
import type { Coordination } from '../../../src/features/coordination/contract.ts';
import type { Inhabitant } from '../../../src/features/overview/contract.ts';
import { useHealthText } from '../../../src/app/view/components/status/use-health-text.ts';
import { heldForGood } from '../../../src/features/overview/view/odd-holders.ts';
import { viewCounts } from '../../../src/features/overview/view/view-counts.ts';
import { newsAfter, sessionsAt } from '../../../src/features/overview/view/store.ts';

const locks = (held: number | null, ephemeral = true): Inhabitant => ({
  kind: 'locks',
  path: '/locks',
  held,
  locks: [{ name: 'a', holder: { who: 'w', ephemeral, confidence: 'confirmed' }, waiting: 2 }],
});
const read = (...inhabitants: Inhabitant[]) => ({ inhabitants, atMs: 10, failure: null, news: [] });

test('only an ensemble that misses nobody is called healthy', () => {
  const { judgement } = useHealthText();
  const health = {
    verdict: 'all',
    tone: 'good',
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
    leader: null,
    observers: 0,
    alarms: [],
    tone: 'good',
    oldSinceMs: null,
  } as const;
  expect(judgement(view)).toBe('Healthy: 3 of 3 servers are up');
  expect(judgement({ ...view, observers: 2 })).toBe('Healthy: 3 of 3 servers that vote are up, and 2 observers');
  expect(
    judgement({
      ...view,
      health: { ...health, tone: 'warning', notes: [{ kind: 'observers', servers: ['o:1'] }] },
      tone: 'warning',
    }),
  ).toMatch(/^3 of 3 up; o:1 is missing/);
});

test('a server that accepts no connection is explained by the cause, without advice to retry', () => {
  const failure = { code: 'ConnectionLoss', message: 'zk:2181: no connection within 3000 ms', hint: 'hint.retry' };
  const server = { server: 'zk:2181', refused: [], failure } as unknown as ServerStatus;
  expect(useHealthText().explainFailure('unreachable', server)).toBe('no connection within 3000 ms');
});

test('the question to a server is none of its sessions', () => {
  expect([null, 1, 5].map((connections) => sessionsAt({ connections }))).toEqual([0, 0, 4]);
});

test('what changes all the time takes one line', () => {
  const queue = (waiting: number): Inhabitant => ({ kind: 'queue', path: '/queue', waiting });
  const news = newsAfter(read(locks(1), queue(1)), [locks(2), queue(2)], 20);
  expect(newsAfter({ ...read(locks(2), queue(2)), news }, [locks(2), queue(3)], 30)).toEqual([
    { atMs: 30, inhabitant: queue(3) },
    { atMs: 20, inhabitant: locks(2) },
  ]);
});

test('a part is not counted as the whole', () => {
  expect(viewCounts(read(locks(1)), null)).toMatchObject({ held: 1, waiting: 2 });
  expect(viewCounts(read(locks(4)), null)).toMatchObject({ held: 4, waiting: 0 });
  expect(viewCounts(read(locks(null)), null)).toMatchObject({ held: 0, waiting: 0 });
});

test('the newer reading counts', () => {
  const report = { found: [], more: false };
  expect([5, 15].map((atMs) => viewCounts(read(locks(1)), { ...report, atMs }).held)).toEqual([1, 0]);
});

test('a lock that the overview does not look at still counts', () => {
  const found = ['/locks/a', '/app/scheduler'].map(
    (path) => ({ path, kind: 'lock', holdersTotal: 1, waitingTotal: 1 }) as Coordination,
  );
  expect(viewCounts(read(locks(1)), { found, more: false, atMs: 5 })).toMatchObject({ held: 2, waiting: 3 });
});

test('a holder that outlives its client is worth a look', () => {
  const election: Inhabitant = {
    kind: 'election',
    path: '/leader',
    leader: { who: 'w', ephemeral: false, confidence: 'inferred' },
    standby: 0,
  };
  expect(heldForGood([locks(1), locks(1, false), election])).toEqual([
    { path: '/locks/a', confidence: 'confirmed' },
    { path: '/leader', confidence: 'inferred' },
  ]);
});
