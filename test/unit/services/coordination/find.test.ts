/** What is found below well-known paths, what is odd about it, and what that costs. */

import { expect, test } from 'vitest';
import type { CoordinationReport } from '../../../../src/features/coordination/contract.ts';
import { FIND_REQUESTS_MAX, findKnown } from '../../../../src/features/coordination/service/finder.ts';
import type { SessionPlace } from '../../../../src/features/sessions/service/find-sessions.ts';
import { guarded, hex } from '../../recipes/nodes.ts';
import { Tree, type TreeNode } from './tree.ts';

const NOW_MS = 10_000_000;
const { signal } = new AbortController();

interface Given {
  readonly sessions?: readonly (Partial<SessionPlace> & { readonly session: bigint })[];
}

async function find(
  nodes: Readonly<Record<string, TreeNode | bigint | string>>,
  { sessions = [] }: Given = {},
): Promise<CoordinationReport> {
  const tree = new Tree({ '/': {}, ...nodes });
  const at = new Map(
    sessions.map((each) => [
      each.session,
      { address: null, server: null, connected: null, expiresAtMs: null, ...each },
    ]),
  );
  return findKnown(tree, null, {
    findPlaces: () => Promise.resolve({ at, setting: null }),
    nowMs: NOW_MS,
    signal,
  });
}

const said = ({ found }: CoordinationReport): unknown =>
  found.map(({ path, kind, holders, waitingTotal }) => [path, kind, holders.map(({ who }) => who), waitingTotal]);
const told = ({ findings }: CoordinationReport): unknown =>
  findings.map(({ code, tone, facts }) => ({ code, tone, facts }));

test.each(['mutex', 'semaphores', 'latch'])('/shop/%s is a usual path', async (name) => {
  const { found } = await find({ [`/shop/${name}/invoices/${hex(2)}__lock__0000000001`]: { session: 1n, value: 'a' } });
  expect(found.map(({ path }) => path)).toEqual([`/shop/${name}/invoices`]);
});

test('locks at any depth, elections, groups and services', async () => {
  const report = await find({
    [`/locks/invoices/4711/${guarded(9, 'lock-0000000001')}`]: { session: 1n, value: 'worker-3' },
    [`/locks/invoices/4711/${guarded(1, 'lock-0000000002')}`]: { session: 2n, value: 'worker-9' },
    [`/locks/slots/leases/${guarded(9, 'lease-0000000001')}`]: { session: 1n, value: 'worker-1' },
    '/locks/slots/locks': {},
    [`/semaphores/s`]: { value: '1' },
    [`/semaphores/s/${hex(1)}`]: { session: 4n, value: 'a' },
    [`/semaphores/s-__lock__/${hex(2)}__lock__0000000001`]: { session: 5n, value: 'b' },
    '/controller': { session: 7n, value: '{"version":1,"brokerid":2}' },
    '/brokers/ids/1': { session: 7n, value: '{"host":"k1"}' },
    '/services/pay/9f': { session: 6n, value: '{"name":"pay","id":"9f","address":"10.0.0.1","port":1}' },
    '/config/secret': 'x',
  });
  expect(said(report)).toStrictEqual([
    ['/brokers/ids', 'group', ['k1'], 0],
    ['/controller', 'election', ['broker 2'], 0],
    ['/locks/invoices/4711', 'lock', ['worker-3'], 1],
    ['/locks/slots', 'semaphore', ['worker-1'], 0],
    ['/semaphores/s', 'semaphore', ['a'], 1],
    ['/services/pay', 'service', ['pay'], 0],
  ]);
  expect(report).toMatchObject({ findings: [], more: false });
});

test('an application’s locks are found below its own name, and a folder that may not be read is named', async () => {
  const report = await find({
    '/shop/locks/invoice/x-lock-0000000001': { session: 1n, value: 'worker-4' },
    '/bank': { locked: true },
  });
  expect(said(report)).toStrictEqual([['/shop/locks/invoice', 'lock', ['worker-4'], 0]]);
  expect(report.unreadable).toStrictEqual(['/bank']);
});

test('it stops at its bound, says so, and names what it may not read', async () => {
  const many = Object.fromEntries(Array.from({ length: 3_000 }, (_, index) => [`/locks/l${index}/x-0000000001`, 5n]));
  const report = await find({ ...many, '/hadoop-ha/ns/ActiveStandbyElectorLock': 6n, '/election': { locked: true } });
  expect(report).toMatchObject({ more: true, unreadable: ['/election'], unreadableTotal: 1 });
  expect(report.requests).toBeLessThanOrEqual(FIND_REQUESTS_MAX);
  expect(report.found.length).toBeGreaterThan(50);
  // The many do not use up what the few need.
  expect(report.found[0]?.path).toBe('/hadoop-ha/ns/ActiveStandbyElectorLock');
});

test('a holder without a connection, with its end and who comes next', async () => {
  const nodes = {
    '/locks/a/x-lock-0000000001': { session: 1n, value: 'worker-7' },
    '/locks/a/x-lock-0000000002': { session: 2n, value: 'worker-4' },
  };
  const gone = { session: 1n, connected: false, expiresAtMs: NOW_MS + 12_000 };
  expect(told(await find(nodes, { sessions: [gone] }))).toStrictEqual([
    {
      code: 'holderGone',
      tone: 'wrong',
      facts: { path: '/locks/a', who: 'worker-7', waiting: 1, expiresAtMs: NOW_MS + 12_000, next: 'worker-4' },
    },
  ]);
  // What no server tells is no finding.
  expect(told(await find(nodes, { sessions: [{ ...gone, connected: null }] }))).toStrictEqual([]);
});

test('a persistent node in a line blocks it; a deadlock; two libraries at one lock', async () => {
  const report = await find({
    '/locks/a/x-lock-0000000001': { value: 'script' },
    '/locks/a/x-lock-0000000002': 2n,
    '/locks/b/x-lock-0000000001': 3n,
    '/locks/b/x-lock-0000000002': 4n,
    '/locks/c/x-lock-0000000001': 4n,
    '/locks/c/x-lock-0000000002': 3n,
    '/locks/d/x-lock-0000000001': 5n,
    [`/locks/d/${hex(1)}__lock__0000000002`]: 6n,
  });
  expect(report.findings.map(({ code, subject, paths }) => [code, subject, paths])).toStrictEqual([
    ['lastingNode', { kind: 'node', path: '/locks/a/x-lock-0000000001' }, []],
    [
      'twoHolders',
      { kind: 'node', path: '/locks/d' },
      ['/locks/d/x-lock-0000000001', `/locks/d/${hex(1)}__lock__0000000002`],
    ],
    ['deadlock', { kind: 'node', path: '/locks/c' }, ['/locks/c', '/locks/b']],
  ]);
});

test('held far beyond its usual time, but only while others wait', async () => {
  const lock = {
    '/locks/a': { made: 1_000, ctimeMs: 0 },
    '/locks/a/x-lock-0000000001': { session: 1n, ctimeMs: NOW_MS - 3_600_000 },
  };
  expect(told(await find(lock))).toStrictEqual([]);
  expect(told(await find({ ...lock, '/locks/a/x-lock-0000000002': 2n }))).toStrictEqual([
    {
      code: 'heldLong',
      tone: 'risky',
      facts: { path: '/locks/a', who: '0x1', heldMs: 3_600_000, usualMs: 10_000, waiting: 1 },
    },
  ]);
  // In so long a line, an hour is what everybody waits.
  const line = Object.fromEntries(
    Array.from({ length: 400 }, (_, index) => [`/locks/a/x-lock-0000000${index + 100}`, 2n]),
  );
  expect(told(await find({ ...lock, ...line }))).toStrictEqual([]);
});

test('empty folders that pile up, and a service without an instance', async () => {
  const empty = Object.fromEntries(Array.from({ length: 41 }, (_, index) => [`/locks/carts/${index}`, { made: 1 }]));
  const instance = { session: 6n, value: '{"name":"pay","id":"9f","address":"10.0.0.1","port":1}' };
  expect(told(await find({ ...empty, '/services/pay/9f': instance, '/services/stock': { made: 2 } }))).toStrictEqual([
    { code: 'noInstance', tone: 'wrong', facts: { path: '/services/stock' } },
    { code: 'emptyFolders', tone: 'note', facts: { path: '/locks/carts', count: 41 } },
  ]);
});

const dubbo = (service: string, folder: string, url: string): string =>
  `/dubbo/${service}/${folder}/${encodeURIComponent(url)}`;

test("Dubbo's consumers belong to their interface, and miss a provider by version and group", async () => {
  const report = await find({
    [dubbo('a.Stock', 'providers', 'dubbo://p:1/a.Stock?version=1&group=eu')]: 1n,
    [dubbo('a.Stock', 'providers', 'dubbo://p:1/a.Stock?version=3')]: 1n,
    [dubbo('a.Stock', 'consumers', 'consumer://c1/a.Stock?version=*&group=us,eu')]: 2n,
    [dubbo('a.Stock', 'consumers', 'consumer://c2/a.Stock?version=1&application=shop')]: 3n,
    [dubbo('a.Stock', 'configurators', 'override://0.0.0.0/a.Stock?weight=5')]: {},
    [dubbo('a.Tax', 'consumers', 'consumer://c1/a.Tax')]: 2n,
    [dubbo('a.Closed', 'consumers', 'consumer://c1/a.Closed')]: 2n,
    '/dubbo/a.Closed/providers': { locked: true },
  });
  expect(said(report)).toStrictEqual([
    ['/dubbo/a.Closed/consumers', 'group', [null], 0],
    ['/dubbo/a.Stock', 'service', [null, null], 2],
    ['/dubbo/a.Tax', 'service', [], 1],
  ]);
  expect(report.findings.map(({ code, facts }) => `${code} ${facts['who']} ${facts['count']}`).sort()).toStrictEqual([
    'noProvider c1 1',
    'noProvider shop c2 1',
  ]);
});

test("registered twice, two that say they lead, a service that was only looked for; Kafka's empty folders are none", async () => {
  const instance = (port: number, ctimeMs: number): TreeNode => ({
    session: 6n,
    ctimeMs,
    value: JSON.stringify({ name: 'pay', id: 'x', address: 'h', port }),
  });
  const member = (role: string): TreeNode => ({ session: 7n, value: JSON.stringify({ role }) });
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
    '/members/brokers/topics': { made: 1 },
  });
  expect(findings.map(({ code, facts, paths }) => [code, facts['path'], paths])).toStrictEqual([
    ['noInstance', '/discovery/wanted', []],
    ['twoLeaders', '/groups/db', ['/groups/db/a', '/groups/db/c']],
    ['registeredTwice', '/services/pay', ['/services/pay/old', '/services/pay/new']],
  ]);
});

test('tables of names, and sequences with their newest names, also when the nodes are deleted', async () => {
  const ids = Object.fromEntries(
    Array.from({ length: 40 }, (_, index) => [`/ids/order/id-${String(index).padStart(10, '0')}`, { ctimeMs: index }]),
  );
  const { found, findings } = await find({
    ...ids,
    '/ids/user': { made: 7 },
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

test("a lock that is called like Kafka's controller is a lock", async () => {
  expect(await find({ '/locks/controller/x-lock-0000000001': 5n })).toMatchObject({
    found: [{ kind: 'lock' }],
    findings: [],
  });
});
