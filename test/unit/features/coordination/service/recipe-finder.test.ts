/**
 * Tests the search for locks, elections and services below well-known paths such as /locks: what it finds, and how many
 * requests it sends.
 */

import { expect, test } from 'vitest';
import type { RecipeReport } from '#features/coordination/contract.ts';
import { findRecipesWithinRequestLimit } from '#features/coordination/service/recipe-finder.ts';
import type { SessionConnectionStatus } from '#features/sessions/service/find-sessions.ts';
import { toProtectedName, createKazooNodeNamePrefix } from '#test/unit/core/recipes/recipe-fixtures.ts';
import { MemoryTree, type MemoryTreeNode } from './memory-tree.ts';
import { MAX_RECIPE_SEARCH_REQUESTS } from '#features/coordination/service/find-below.ts';

const NOW_MS = 10_000_000;
const { signal } = new AbortController();

interface FindOptions {
  readonly sessions?: readonly (Partial<SessionConnectionStatus> & { readonly session: bigint })[];
}

async function find(
  nodes: Readonly<Record<string, MemoryTreeNode | bigint | string>>,
  { sessions = [] }: FindOptions = {},
): Promise<RecipeReport> {
  const tree = new MemoryTree({ '/': {}, ...nodes });
  const locations = new Map(
    sessions.map((session) => [
      session.session,
      { address: null, server: null, connected: null, expiresAtMs: null, ...session },
    ]),
  );
  return findRecipesWithinRequestLimit(tree, null, {
    findSessionLocations: () => Promise.resolve({ at: locations, setting: null }),
    nowMs: NOW_MS,
    signal,
  });
}

const summarizeRecipes = ({ found }: RecipeReport): unknown =>
  found.map(({ path, kind, holders, waitingTotal }) => [path, kind, holders.map(({ who }) => who), waitingTotal]);
const summarizeFindings = ({ findings }: RecipeReport): unknown =>
  findings.map(({ code, severity, facts }) => ({ code, severity, facts }));

test.each(['mutex', 'semaphores', 'latch'])('/shop/%s is searched as a well-known path', async (name) => {
  const { found } = await find({
    [`/shop/${name}/invoices/${createKazooNodeNamePrefix(2)}__lock__0000000001`]: { session: 1n, value: 'a' },
  });
  expect(found.map(({ path }) => path)).toEqual([`/shop/${name}/invoices`]);
});

test('finds locks at any depth, elections, groups and services', async () => {
  const report = await find({
    [`/locks/invoices/4711/${toProtectedName(9, 'lock-0000000001')}`]: { session: 1n, value: 'worker-3' },
    [`/locks/invoices/4711/${toProtectedName(1, 'lock-0000000002')}`]: { session: 2n, value: 'worker-9' },
    [`/locks/slots/leases/${toProtectedName(9, 'lease-0000000001')}`]: { session: 1n, value: 'worker-1' },
    '/locks/slots/locks': {},
    [`/semaphores/s`]: { value: '1' },
    [`/semaphores/s/${createKazooNodeNamePrefix(1)}`]: { session: 4n, value: 'a' },
    [`/semaphores/s-__lock__/${createKazooNodeNamePrefix(2)}__lock__0000000001`]: { session: 5n, value: 'b' },
    '/controller': { session: 7n, value: '{"version":1,"brokerid":2}' },
    '/brokers/ids/1': { session: 7n, value: '{"host":"k1"}' },
    '/services/pay/9f': { session: 6n, value: '{"name":"pay","id":"9f","address":"10.0.0.1","port":1}' },
    '/config/secret': 'x',
  });
  expect(summarizeRecipes(report)).toStrictEqual([
    ['/brokers/ids', 'group', ['k1'], 0],
    ['/controller', 'election', ['broker 2'], 0],
    ['/locks/invoices/4711', 'lock', ['worker-3'], 1],
    ['/locks/slots', 'semaphore', ['worker-1'], 0],
    ['/semaphores/s', 'semaphore', ['a'], 1],
    ['/services/pay', 'service', ['pay'], 0],
  ]);
  expect(report).toMatchObject({ findings: [], more: false });
});

test('finds locks below an application’s own znode, and lists unreadable paths', async () => {
  const report = await find({
    '/shop/locks/invoice/x-lock-0000000001': { session: 1n, value: 'worker-4' },
    '/bank': { locked: true },
  });
  expect(summarizeRecipes(report)).toStrictEqual([['/shop/locks/invoice', 'lock', ['worker-4'], 0]]);
  expect(report.unreadable).toStrictEqual(['/bank']);
});

test('stops at the request limit, reports that there is more, and lists unreadable paths', async () => {
  const manyLocks = Object.fromEntries(
    Array.from({ length: 3_000 }, (_, index) => [`/locks/l${index}/x-0000000001`, 5n]),
  );
  const report = await find({
    ...manyLocks,
    '/hadoop-ha/ns/ActiveStandbyElectorLock': 6n,
    '/election': { locked: true },
  });
  expect(report).toMatchObject({ more: true, unreadable: ['/election'], unreadableTotal: 1 });
  // The stat before each holder's value does not count against the limit.
  expect(report.requests - report.found.length).toBeLessThanOrEqual(MAX_RECIPE_SEARCH_REQUESTS);
  expect(report.found.length).toBeGreaterThan(50);
  // The number of requests is limited. A large subtree must not use them all, so the lock in a small subtree must still
  // be found.
  expect(report.found[0]?.path).toBe('/hadoop-ha/ns/ActiveStandbyElectorLock');
});

test('reports a disconnected holder with its expiry time and the next waiter', async () => {
  const nodes = {
    '/locks/a/x-lock-0000000001': { session: 1n, value: 'worker-7' },
    '/locks/a/x-lock-0000000002': { session: 2n, value: 'worker-4' },
  };
  const disconnected = { session: 1n, connected: false, expiresAtMs: NOW_MS + 12_000 };
  expect(summarizeFindings(await find(nodes, { sessions: [disconnected] }))).toStrictEqual([
    {
      code: 'holderGone',
      severity: 'error',
      facts: { path: '/locks/a', who: 'worker-7', waiting: 1, expiresAtMs: NOW_MS + 12_000, next: 'worker-4' },
    },
  ]);
  // If it is unknown whether the lock holder is connected, no problem is reported.
  expect(summarizeFindings(await find(nodes, { sessions: [{ ...disconnected, connected: null }] }))).toStrictEqual([]);
});

test('reports a persistent znode that blocks a lock, two libraries on one lock, and a deadlock', async () => {
  const report = await find({
    '/locks/a/x-lock-0000000001': { value: 'script' },
    '/locks/a/x-lock-0000000002': 2n,
    '/locks/b/x-lock-0000000001': 3n,
    '/locks/b/x-lock-0000000002': 4n,
    '/locks/c/x-lock-0000000001': 4n,
    '/locks/c/x-lock-0000000002': 3n,
    '/locks/d/x-lock-0000000001': 5n,
    [`/locks/d/${createKazooNodeNamePrefix(1)}__lock__0000000002`]: 6n,
  });
  expect(report.findings.map(({ code, subject, paths }) => [code, subject, paths])).toStrictEqual([
    ['lastingNode', { kind: 'node', path: '/locks/a/x-lock-0000000001' }, []],
    [
      'twoHolders',
      { kind: 'node', path: '/locks/d' },
      ['/locks/d/x-lock-0000000001', `/locks/d/${createKazooNodeNamePrefix(1)}__lock__0000000002`],
    ],
    ['deadlock', { kind: 'node', path: '/locks/c' }, ['/locks/c', '/locks/b']],
  ]);
});

test('reports a lock that is held far longer than usual only while others wait', async () => {
  const lock = {
    '/locks/a': { createdChildren: 1_000, ctimeMs: 0 },
    '/locks/a/x-lock-0000000001': { session: 1n, ctimeMs: NOW_MS - 3_600_000 },
  };
  expect(summarizeFindings(await find(lock))).toStrictEqual([]);
  expect(summarizeFindings(await find({ ...lock, '/locks/a/x-lock-0000000002': 2n }))).toStrictEqual([
    {
      code: 'heldLong',
      severity: 'warning',
      facts: { path: '/locks/a', who: '0x1', heldMs: 3_600_000, usualMs: 10_000, waiting: 1 },
    },
  ]);
  // With 400 waiters, a wait of one hour is normal, so no problem is reported.
  const waiters = Object.fromEntries(
    Array.from({ length: 400 }, (_, index) => [`/locks/a/x-lock-0000000${index + 100}`, 2n]),
  );
  expect(summarizeFindings(await find({ ...lock, ...waiters }))).toStrictEqual([]);
});

test('reports accumulated empty lock parents, and a service without an instance', async () => {
  const empty = Object.fromEntries(
    Array.from({ length: 41 }, (_, index) => [`/locks/carts/${index}`, { createdChildren: 1 }]),
  );
  const instance = { session: 6n, value: '{"name":"pay","id":"9f","address":"10.0.0.1","port":1}' };
  expect(
    summarizeFindings(
      await find({ ...empty, '/services/pay/9f': instance, '/services/stock': { createdChildren: 2 } }),
    ),
  ).toStrictEqual([
    { code: 'noInstance', severity: 'error', facts: { path: '/services/stock' } },
    { code: 'emptyFolders', severity: 'info', facts: { path: '/locks/carts', count: 41 } },
  ]);
});

const dubboPath = (service: string, folder: string, url: string): string =>
  `/dubbo/${service}/${folder}/${encodeURIComponent(url)}`;

test('groups Dubbo consumers under their interface, and reports those with no provider for their version and group', async () => {
  const report = await find({
    [dubboPath('a.Stock', 'providers', 'dubbo://p:1/a.Stock?version=1&group=eu')]: 1n,
    [dubboPath('a.Stock', 'providers', 'dubbo://p:1/a.Stock?version=3')]: 1n,
    [dubboPath('a.Stock', 'consumers', 'consumer://c1/a.Stock?version=*&group=us,eu')]: 2n,
    [dubboPath('a.Stock', 'consumers', 'consumer://c2/a.Stock?version=1&application=shop')]: 3n,
    [dubboPath('a.Stock', 'configurators', 'override://0.0.0.0/a.Stock?weight=5')]: {},
    [dubboPath('a.Tax', 'consumers', 'consumer://c1/a.Tax')]: 2n,
    [dubboPath('a.Closed', 'consumers', 'consumer://c1/a.Closed')]: 2n,
    '/dubbo/a.Closed/providers': { locked: true },
  });
  expect(summarizeRecipes(report)).toStrictEqual([
    ['/dubbo/a.Closed/consumers', 'group', [null], 0],
    ['/dubbo/a.Stock', 'service', [null, null], 2],
    ['/dubbo/a.Tax', 'service', [], 1],
  ]);
  expect(report.findings.map(({ code, facts }) => `${code} ${facts['who']} ${facts['count']}`).sort()).toStrictEqual([
    'noProvider c1 1',
    'noProvider shop c2 1',
  ]);
});

test("reports duplicate registrations, two leaders and a service without instances, but not Kafka's empty znodes", async () => {
  const instance = (port: number, ctimeMs: number): MemoryTreeNode => ({
    session: 6n,
    ctimeMs,
    value: JSON.stringify({ name: 'pay', id: 'x', address: 'h', port }),
  });
  const member = (role: string): MemoryTreeNode => ({ session: 7n, value: JSON.stringify({ role }) });
  const { findings } = await find({
    '/services/pay/new': instance(1, 9),
    '/services/pay/old': instance(1, 5),
    '/services/pay/other': instance(2, 5),
    '/discovery/wanted': {},
    '/discovery/readme': 'text',
    '/groups/db/a': member('master'),
    '/groups/db/b': member('replica'),
    '/groups/db/c': member('primary'),
    '/groups/fine/a': member('master'),
    '/groups/fine/b': member('replica'),
    '/members/brokers/ids/1': { session: 7n, value: '{"host":"k1","port":1}' },
    '/members/brokers/topics': { createdChildren: 1 },
  });
  expect(findings.map(({ code, facts, paths }) => [code, facts['path'], paths])).toStrictEqual([
    ['noInstance', '/discovery/wanted', []],
    ['twoLeaders', '/groups/db', ['/groups/db/a', '/groups/db/c']],
    ['registeredTwice', '/services/pay', ['/services/pay/old', '/services/pay/new']],
  ]);
});

test('finds name tables, and sequences with their newest znodes or only their counter', async () => {
  const ids = Object.fromEntries(
    Array.from({ length: 40 }, (_, index) => [`/ids/order/id-${String(index).padStart(10, '0')}`, { ctimeMs: index }]),
  );
  const { found, findings } = await find({
    ...ids,
    '/ids/user': { createdChildren: 7 },
    '/dns/app/db': '10.0.1.5:5432,db2:5432',
    '/dns/app/cache': 'fd00::3',
    '/dns/notes/a': '10.0.0.1',
    '/dns/notes/b': '12:30',
    '/queue/job-0000000001': 'x',
  });
  expect(found).toMatchObject([
    {
      path: '/dns/app',
      kind: 'nameTable',
      holders: [
        { instance: { id: 'cache', address: 'fd00::3' } },
        { instance: { id: 'db', address: '10.0.1.5:5432, db2:5432' } },
      ],
    },
    {
      path: '/ids/order',
      kind: 'sequence',
      nextNumber: 40,
      holdersTotal: 40,
      holders: [39, 38, 37, 36, 35].map((sinceMs) => ({ sinceMs })),
    },
    { path: '/ids/user', kind: 'sequence', nextNumber: 7 },
    { path: '/queue', kind: 'queue', waitingTotal: 1 },
  ]);
  expect(findings).toStrictEqual([]);
});

test('a lock named "controller" is not mistaken for Kafka\'s controller', async () => {
  expect(await find({ '/locks/controller/x-lock-0000000001': 5n })).toMatchObject({
    found: [{ kind: 'lock' }],
    findings: [],
  });
});
