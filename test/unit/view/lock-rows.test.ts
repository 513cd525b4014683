/** What the view of locks makes of a report: what a lock is called, what stands first, what a filter finds. */

import { expect, test } from 'vitest';
import type { Coordination, Participant } from '../../../src/features/coordination/contract.ts';
import { inUrgency, isBreakable, lockName, matching } from '../../../src/features/coordination/view/locks/lock-rows.ts';
import { newInstance } from '../../../src/features/coordination/view/services/new-instance.ts';
import { isSecret } from '../../../src/core/values/secrets.ts';
import { serviceNames, shareOf } from '../../../src/features/coordination/view/services/service-rows.ts';

const somebody = (who: string, sinceMs: number): Participant => ({
  node: '/x',
  session: 1n,
  lasting: false,
  address: '10.0.0.1:5',
  server: null,
  connected: true,
  expiresAtMs: null,
  who,
  sinceMs,
  mode: null,
  instance: null,
});
const lock = (path: string, kind: Coordination['kind'], waitsSinceMs: number | null): Coordination => ({
  path,
  kind,
  confidence: 'confirmed',
  product: null,
  madeBy: null,
  holders: [somebody(`holder of ${path}`, 0)],
  holdersTotal: 1,
  limit: 1,
  untilMs: null,
  usualMs: null,
  waiting: waitsSinceMs === null ? [] : [somebody('next', waitsSinceMs)],
  waitingTotal: waitsSinceMs === null ? 0 : 1,
});

test('only a confirmed, held lock that no product owns can be broken', () => {
  const held = lock('/a', 'lock', null);
  const others: Partial<Coordination>[] = [
    { confidence: 'inferred' },
    { product: { lens: 'kafka', name: 'Kafka', root: '/' } },
    { kind: 'group' },
    { holders: [] },
  ];
  expect(isBreakable(held)).toBe(true);
  expect(others.filter((change) => isBreakable({ ...held, ...change }))).toEqual([]);
});

test('a lock is called by its path below the folder of locks', () => {
  expect(lockName('/locks/invoices/4711', ['/locks', '/election'])).toBe('invoices/4711');
  expect(lockName('/locks', ['/locks'])).toBe('locks');
  expect(lockName('/jobs/a', ['/'])).toBe('a');
});

test('what is wrong stands first, then the longest wait; elections stand behind locks', () => {
  const all = [
    lock('/e', 'election', 1),
    lock('/idle', 'lock', null),
    lock('/short', 'lock', 900),
    lock('/long', 'lock', 100),
    lock('/wrong', 'lock', null),
  ];
  const finding = {
    code: 'holderGone',
    tone: 'wrong',
    confidence: 'confirmed',
    subject: { kind: 'node', path: '/wrong' },
    facts: {},
    paths: [],
    repair: null,
  } as const;
  expect(inUrgency(all, [{ ...finding, paths: [] }], 1_000).map(({ path }) => path)).toStrictEqual([
    '/wrong',
    '/long',
    '/short',
    '/idle',
    '/e',
  ]);
});

test('the filter looks at paths, clients and machines', () => {
  const all = [lock('/a', 'lock', null), lock('/b', 'lock', 5)];
  expect(matching(all, 'NEXT')).toStrictEqual([all[1]]);
  expect(matching(all, '10.0.0')).toStrictEqual(all);
});

test('names of secrets are known, and not taken for others', () => {
  for (const name of ['api-key', 'password', 'db.secret', 'key', 'accessToken', 'private_key'])
    expect(isSecret(name), name).toBe(true);
  for (const name of ['zone', 'monkey', 'keyspace', 'version']) expect(isSecret(name), name).toBe(false);
});

test('shares: in turn with Curator, by weight within a version with Dubbo, unknown where not all were read', () => {
  const offer = (says: Record<string, string>, enabled = true): Participant => ({
    ...somebody('a', 0),
    instance: { id: '', address: 'h:1', enabled, says: Object.entries(says).map(([name, value]) => ({ name, value })) },
  });
  const holders = [
    offer({}),
    offer({ weight: '300' }),
    offer({}, false),
    offer({ version: '2' }),
    offer({ version: '3', loadbalance: 'leastactive' }),
  ];
  const dubbo = { applications: [], instances: 0, exportConfidence: 'confirmed' as const, hasPlainRouting: true };
  const shares = (madeBy: string, holdersTotal = 5): unknown[] =>
    holders.map((one) => shareOf({ ...lock('/s', 'service', null), madeBy, holders, holdersTotal, dubbo }, one, 0));
  expect(shares('Curator')).toStrictEqual([0.25, 0.25, 0, 0.25, 0.25]);
  expect(shares('Dubbo')).toStrictEqual([0.25, 0.75, 0, 1, null]);
  expect(shares('Curator', 60)[0]).toBeNull();
});

test('two services of one name stay apart', () => {
  expect([
    ...serviceNames(['/a/pay', '/b/pay', '/brokers/ids'].map((path) => lock(path, 'service', null))).values(),
  ]).toStrictEqual(['/a/pay', '/b/pay', 'brokers']);
});

test('an instance by hand needs a host and a port; a URL makes a provider of Dubbo', () => {
  const pathOf = (address: string): unknown => newInstance({ folder: '/d/a.Tax', address, lasting: true }, 0)?.path;
  for (const bad of ['', 'h', 'h:0', 'h:65536', 'h:1/x', 'a b:1', '../h:1']) expect(pathOf(bad), bad).toBeUndefined();
  expect(pathOf('[fd00::3]:80')).toBe('/d/a.Tax/[fd00::3]:80');
  expect(pathOf('dubbo://h:1?dynamic=true&version=2')).toBe(
    '/d/a.Tax/providers/dubbo%3A%2F%2Fh%3A1%2Fa.Tax%3Fversion%3D2%26dynamic%3Dfalse',
  );
});
