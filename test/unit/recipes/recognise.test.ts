/** Each recipe by its nodes: what it is, who has it, who waits. */

import { describe, expect, test } from 'vitest';
import type { Folder, RecipeNode } from '../../../src/core/recipes/node.ts';
import { recognise } from '../../../src/core/recipes/recognise.ts';
import { encodeUtf8 } from '../../../src/core/base/text.ts';
import { guarded, hex, node, statOf } from './nodes.ts';

/** What is said of a folder, in short. */
function said(
  path: string,
  children: readonly RecipeNode[],
  more: Partial<Folder> = {},
  limit: number | null = null,
): unknown {
  const recipe = recognise({ path, children, ...more }, { limit });
  if (recipe === null) return null;
  const { kind, madeBy, holders, waiting } = recipe;
  return { kind, madeBy, holders: holders.map((place) => place.node), waiting: waiting.map((place) => place.node) };
}

describe('in a line', () => {
  test('a lock of Curator: the lowest number has it, whatever the names begin with', () => {
    const names = [guarded(1, 'lock-0000000009'), guarded(9, 'lock-0000000002'), guarded(5, 'lock-0000000010')];
    expect(
      said(
        '/jobs/nightly',
        names.map((name) => node(name)),
      ),
    ).toStrictEqual({
      kind: 'lock',
      madeBy: 'Curator InterProcessMutex',
      holders: [`/${names[1]}`],
      waiting: [`/${names[0]}`, `/${names[2]}`],
    });
  });

  test('a lock of kazoo, and its election, which is told by the name of its folder alone', () => {
    const children = [node(`${hex(9)}__lock__0000000003`), node(`${hex(1)}__lock__0000000004`)];
    expect(said('/locks/a', children)).toMatchObject({
      kind: 'lock',
      madeBy: 'kazoo Lock',
      holders: [`/${hex(9)}__lock__0000000003`],
    });
    expect(said('/election/scheduler', children)).toMatchObject({ kind: 'election' });
  });

  test('elections of products', () => {
    expect(said('/latch', [node(guarded(2, 'latch-0000000007')), node(guarded(1, 'latch-0000000008'))])).toMatchObject({
      kind: 'election',
      madeBy: 'Curator LeaderLatch',
    });
    expect(
      said('/overseer_elect/election', [node('144-core_node1-n_0000000002'), node('99-core_node2-n_0000000001')]),
    ).toMatchObject({ kind: 'election', madeBy: 'Solr', holders: ['/99-core_node2-n_0000000001'] });
    expect(said('/ledgers/underreplication/auditorelection', [node('V_0000000001')])).toMatchObject({
      kind: 'election',
      madeBy: 'BookKeeper',
    });
  });

  test('readers have a lock together until somebody who writes stands before them', () => {
    const line = (...roles: string[]): RecipeNode[] =>
      roles.map((role, at) => node(guarded(9 - at, `__${role}__000000000${at}`)));
    const count = (children: readonly RecipeNode[]): unknown => {
      const recipe = recognise({ path: '/rw', children });
      return [recipe?.kind, recipe?.holders.map(({ mode }) => mode), recipe?.waiting.map(({ mode }) => mode)];
    };
    expect(count(line('READ', 'READ', 'WRIT', 'READ'))).toStrictEqual([
      'readWriteLock',
      ['read', 'read'],
      ['write', 'read'],
    ]);
    expect(count(line('WRIT', 'READ', 'READ'))).toStrictEqual(['readWriteLock', ['write'], ['read', 'read']]);
  });

  test('a limit that somebody knows makes more than one hold it', () => {
    const children = ['1', '2', '3'].map((digit) => node(guarded(1, `lock-000000000${digit}`)));
    expect(said('/slots', children, {}, 2)).toMatchObject({
      kind: 'semaphore',
      holders: [{}, {}].map((_, at) => `/${guarded(1, `lock-000000000${at + 1}`)}`),
    });
  });

  test('clients of two libraries do not see each other: both have it', () => {
    const recipe = recognise({
      path: '/locks/a',
      children: [
        node(guarded(1, 'lock-0000000001')),
        node(`${hex(1)}__lock__0000000002`),
        node(guarded(1, 'lock-0000000003')),
      ],
    });
    expect(recipe).toMatchObject({ rivals: true, holders: [{}, {}], waiting: [{}] });
  });

  test('sequential znodes with arbitrary names are a lock only if their path suggests one', () => {
    const children = [node('a-0000000002', 5n), node('b-0000000001', 6n)];
    expect(said('/locks/x', children)).toMatchObject({ kind: 'lock', madeBy: null, holders: ['/b-0000000001'] });
    expect(said('/x', children)).toMatchObject({ kind: 'group', waiting: [] });
    expect(said('/orders', [node('a-0000000002', 0n), node('b-0000000001', 0n)])).toMatchObject({ kind: 'sequence' });
    expect(said('/locks/x', [node('a-0000000002', 0n)])).toMatchObject({ kind: 'lock' });
    expect(said('/x', [node('a-0000000002', 5n), node('readme', 0n)])).toBeNull();
  });
});

describe('with places for several', () => {
  test("Curator's semaphore: the last lease is that of the first who waits", () => {
    const children = [node('leases'), node('locks')];
    expect(recognise({ path: '/slots', children })).toMatchObject({ kind: 'semaphore', wants: ['/leases', '/locks'] });
    const lease = (at: number): RecipeNode => node(guarded(9 - at, `lease-000000000${at}`));
    const lock = (at: number): RecipeNode => node(guarded(9 - at, `lock-000000000${at}`));
    const full = recognise({
      path: '/slots',
      children,
      beside: { '/leases': [lease(2), lease(1), lease(3)], '/locks': [lock(5), lock(4)] },
    });
    expect(full).toMatchObject({
      limit: 2,
      holders: [{ node: `/leases/${lease(1).name}` }, {}],
      waiting: [{ node: `/locks/${lock(4).name}` }, {}],
    });
    expect(full?.holders).toHaveLength(2);
    // One who has just got it has not given the lock back yet.
    expect(
      recognise({ path: '/slots', children, beside: { '/leases': [lease(1)], '/locks': [lock(4)] } }),
    ).toMatchObject({ limit: null, holders: [{}], waiting: [] });
  });

  test("kazoo's semaphore: its value is the limit", () => {
    const children = [node(hex(2), 5n), node(hex(1), 6n)];
    const beside = { '-__lock__': [node(`${hex(3)}__lock__0000000004`, 7n)] };
    expect(recognise({ path: '/slots', value: encodeUtf8('2'), children, beside })).toMatchObject({
      kind: 'semaphore',
      limit: 2,
      holders: [{}, {}],
      waiting: [{ node: `-__lock__/${hex(3)}__lock__0000000004` }],
    });
    expect(recognise({ path: '/slots', value: encodeUtf8('hello'), children, beside })).toMatchObject({
      kind: 'group',
    });
  });
});

test('queues: by priority, then by number; what is worked on does not wait', () => {
  expect(
    said('/queue', [
      node('entry-100-0000000001', 0n),
      node('entry-005-0000000009', 0n),
      node('entry-100-0000000000', 0n),
    ]),
  ).toStrictEqual({
    kind: 'queue',
    madeBy: 'kazoo Queue',
    holders: [],
    waiting: ['/entry-005-0000000009', '/entry-100-0000000000', '/entry-100-0000000001'],
  });
  const beside = {
    '/entries': [node('entry-100-0000000001'), node('entry-100-0000000002')],
    '/taken': [node('entry-100-0000000001', 5n)],
  };
  expect(said('/q', [node('taken'), node('entries')], { beside })).toStrictEqual({
    kind: 'queue',
    madeBy: 'kazoo LockingQueue',
    holders: ['/taken/entry-100-0000000001'],
    waiting: ['/entries/entry-100-0000000002'],
  });
});

test('a queue is recognised while a put has its receipt there', () => {
  const receipt = node('_c_01234567-89ab-cdef-0123-456789abcdef-put', 5n);
  const beside = { '/entries': [node('entry-100-0000000001')], '/taken': [] };
  expect(said('/q', [node('taken'), receipt, node('entries')], { beside })).toMatchObject({ kind: 'queue' });
});

test('barriers, parties and groups', () => {
  expect(said('/b', [node('ready', 0n), node(hex(1), 5n)])).toMatchObject({ kind: 'barrier', holders: [`/${hex(1)}`] });
  expect(said('/p', [node(`${hex(1)}__party__`), node(`${hex(2)}__party__`)])).toMatchObject({
    kind: 'group',
    madeBy: 'kazoo Party',
  });
  expect(said('/live_nodes', [node('10.0.0.1:8983_solr', 5n), node('10.0.0.2:8983_solr', 6n)])).toMatchObject({
    kind: 'group',
    madeBy: null,
  });
  expect(said('/config', [node('a', 0n), node('b', 0n)])).toBeNull();
});

test('a lease has an end, and whoever reads it has a clock', () => {
  const value = '{"version": 1, "holder": "host-1", "end": "2026-01-02T03:04:05"}';
  expect(recognise({ path: '/lease', children: [node('lease_holder', 0n, value)] })).toMatchObject({
    kind: 'lease',
    ephemeral: false,
    untilMs: Date.UTC(2026, 0, 2, 3, 4, 5),
    holders: [{ who: 'host-1' }],
  });
  for (const end of ['1970-01-01T00:00:00', '2024-02-29T23:59:59', '2100-03-01T12:00:00.5', '1999-12-31T00:00:01']) {
    const lease = recognise({ path: '/lease', children: [node('lease_holder', 0n, JSON.stringify({ end }))] });
    expect(lease?.untilMs).toBe(Math.floor(Date.parse(`${end}Z`) / 1000) * 1000);
  }
  expect(recognise({ path: '/lease', children: [node('lease_holder', 0n, '{"end": 5}')] })).toMatchObject({
    untilMs: null,
  });
});

test('a node that is the whole election', () => {
  const value = Uint8Array.of(
    0x0a,
    3,
    ...encodeUtf8('ns1'),
    0x12,
    3,
    ...encodeUtf8('nn1'),
    0x1a,
    6,
    ...encodeUtf8('host-1'),
    0x20,
    0xd4,
    0x3e,
    0x28,
    0xd3,
    0x3e,
  );
  const path = '/hadoop-ha/ns1/ActiveStandbyElectorLock';
  expect(recognise({ path, value, stat: statOf({ ephemeralOwner: 7n }), children: [] })).toMatchObject({
    kind: 'election',
    madeBy: 'Hadoop ActiveStandbyElector',
    holders: [{ node: '', who: 'host-1', stat: { ephemeralOwner: 7n } }],
  });
  expect(
    recognise({ path: '/controller', value: encodeUtf8('{"version":1,"brokerid":2,"timestamp":"1"}'), children: [] }),
  ).toMatchObject({ holders: [{ who: 'broker 2' }] });
});

test('instances of a service', () => {
  const value =
    '{"name":"pay","id":"9f","address":"10.0.0.1","port":8443,"payload":{"@class":"X","zone":"b"},"registrationTimeUTC":5,"serviceType":"DYNAMIC"}';
  expect(said('/services/pay', [node('9f', 5n, value)])).toMatchObject({
    kind: 'service',
    madeBy: 'Curator',
    holders: ['/9f'],
  });
  expect(said('/dubbo/com.Api/providers', [node('dubbo%3A%2F%2F10.0.0.1%3A20880%2Fcom.Api')])).toMatchObject({
    kind: 'service',
    madeBy: 'Dubbo',
  });
  const [one, other] = ['instance-0000000003', 'instance-0000000001'].map((name, at) =>
    node(name, 5n, `{"address":"10.0.0.${at}","port":80}`),
  ) as [RecipeNode, RecipeNode];
  expect(said('/services/shop', [one, other])).toMatchObject({
    kind: 'service',
    madeBy: null,
    holders: ['/instance-0000000003', '/instance-0000000001'],
  });
  // Who waits for a lock may say its address, too.
  expect(said('/x', [{ ...one, name: 'lock-0000000003' }])).toMatchObject({ kind: 'lock' });
});
