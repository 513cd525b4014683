/** What is confirmed about a lock, what is only inferred, and what a product's lens overrules. */

import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lockFields, locksNotes, locksTable } from '../../../../src/features/coordination/cli/locks-text.ts';
import { BUILT_IN } from '../../../../src/features/lenses/core/built-in.ts';
import type { Lens } from '../../../../src/features/lenses/core/kit/lens.ts';
import { SERVER_TRAITS } from '../../../../src/core/model/capabilities.ts';
import { findAll, readOne } from '../../../../src/features/coordination/service/finder.ts';
import type { FindPlaces } from '../../../../src/features/coordination/service/report.ts';
import { isBreakable } from '../../../../src/features/coordination/view/locks/lock-rows.ts';
import { NOW_MS, recorded, RECORDINGS_FOLDER } from '../../../support/products/scene.ts';
import { guarded, hex } from '../../recipes/nodes.ts';
import { CONTEXT, listFindings, listRecipes, searchTree, toTree } from './report.ts';
import { Tree } from './tree.ts';

const ephemerals = (parent: string, ...names: string[]): Record<string, bigint> =>
  Object.fromEntries(names.map((name, at) => [`${parent}/${name}`, BigInt(at + 1)]));

describe('recognition', () => {
  test.each([
    ['/hbase/rs', 'a,16020,1700000000001', 'b,16020,1700000000002'],
    ['/hbase/backup-masters', 'a,16000,1700000000001', 'b,16000,1700000000002'],
    ['/hive-leader', 'serverUri=a:10000;version=4;sequence=0000000001', 'serverUri=b:10000;sequence=0000000002'],
    ['/aurora/web', 'member_0000000001', 'member_0000000002'],
    ['/app/workers', guarded(1, 'worker-0000000001'), guarded(2, 'worker-0000000002')],
    ['/table/block_numbers/all', 'block-0000000001', 'block-0000000002'],
    ['/selectors', 'a-0000000001', 'b-0000000002'],
  ])('the sequential ephemeral znodes of %s are a group', async (parent, ...names) => {
    const { found, findings } = await searchTree(new Tree(ephemerals(parent, ...names)));
    expect(found).toMatchObject([{ path: parent, kind: 'group', holdersTotal: 2, waitingTotal: 0 }]);
    expect([findings, found.filter(isBreakable)]).toEqual([[], []]);
  });

  test.each([
    [guarded(1, 'lock-0000000001'), 'lock'],
    [guarded(1, 'latch-0000000001'), 'election'],
    [guarded(1, '__WRIT__0000000001'), 'readWriteLock'],
    [`${hex(1)}__lock__0000000001`, 'lock'],
    ['x-72057594037927937-0000000001', 'lock'],
    ['guid-lock-0000000001', 'lock'],
    ['n_0000000001', 'election'],
  ])('an ephemeral %s is a confirmed %s', async (name, kind) => {
    const report = await searchTree(new Tree(ephemerals('/app/nightly', name)));
    expect(listRecipes(report)).toEqual([`/app/nightly ${kind} confirmed`]);
    expect(report.found.filter(isBreakable)).toHaveLength(1);
  });

  test('a lock that only its path suggests is labelled in the table and in JSON', async () => {
    const report = await searchTree(new Tree({ '/locks/a/job-0000000001': {}, '/locks/a/job-0000000002': 2n }));
    expect(locksTable(report)).toMatch(/^\/locks\/a +lock \[inferred\] /m);
    expect(locksNotes(report)).toMatch(/^\/locks\/a\/job-0000000001 is persistent.* \[inferred\]\n$/);
    expect(lockFields(report.found[0]!, report.findings)).toMatchObject({
      confidence: 'inferred',
      product: null,
      findings: ['lastingNode'],
      findingDetails: [{ code: 'lastingNode', tone: 'risky', confidence: 'inferred' }],
    });
  });

  test('a lock within a lock, and a semaphore at a well-known path without its locks container, are found', async () => {
    const tree = new Tree({
      [`/locks/a/${guarded(1, 'lock-0000000001')}`]: 1n,
      [`/locks/a/b/${guarded(1, 'lock-0000000001')}`]: 1n,
      [`/slots/leases/${guarded(1, 'lease-0000000001')}`]: 1n,
      '/shop/leases': {},
    });
    expect(listRecipes(await searchTree(tree))).toEqual([
      '/locks/a lock confirmed',
      '/locks/a/b lock confirmed',
      '/slots semaphore confirmed',
    ]);
  });
});

describe('findings', () => {
  test.each([
    ['a library’s name', { [`/locks/a/${guarded(1, 'lock-0000000001')}`]: {} }, 'wrong confirmed delete'],
    [
      'an ephemeral waiter',
      { '/locks/a/lock-0000000001': {}, '/locks/a/lock-0000000002': 1n },
      'wrong confirmed delete',
    ],
    ['nothing else', { '/locks/a/lock-0000000001': {} }, 'risky inferred open'],
  ])('a persistent holder with %s', async (_evidence, nodes, expected) => {
    expect(listFindings(await searchTree(new Tree(nodes)))).toEqual([`lastingNode ${expected}`]);
  });

  test('a persistent holder is only inferred if an unreadable ancestor might be a product’s root', async () => {
    const tree = new Tree({ '/app': { locked: true }, [`/app/a/${guarded(1, 'lock-0000000001')}`]: {} });
    expect(listFindings((await readOne(tree, '/app/a', false, CONTEXT))!)).toEqual(['lastingNode risky inferred open']);
  });

  test.each([
    [9_000, 'note'],
    [10_000, 'wrong'],
  ])('a cycle that has lasted %i ms is an inferred deadlock with the tone %s', async (ageMs, tone) => {
    const tree = new Tree({
      ...ephemerals('/locks/a', 'lock-0000000001', 'lock-0000000002'),
      '/locks/b/lock-0000000001': 2n,
      '/locks/b/lock-0000000002': { session: 1n, ctimeMs: NOW_MS - ageMs },
    });
    expect(listFindings(await searchTree(tree))).toEqual([`deadlock ${tone} inferred open`]);
  });

  test.each([
    [false, ['holderGone wrong confirmed open']],
    [true, []],
  ])('a holder without a connection, whose znode has gone meanwhile: %s', async (hasLeft, expected) => {
    const tree = new Tree({ '/locks/a/lock-0000000001': 1n });
    const findPlaces: FindPlaces = () => {
      if (hasLeft) tree.remove('/locks/a/lock-0000000001');
      const place = { session: 1n, address: null, server: null, connected: false, expiresAtMs: null };
      return Promise.resolve({ at: new Map([[1n, place]]), setting: null });
    };
    expect(listFindings(await searchTree(tree, {}, { findPlaces }))).toEqual(expected);
  });

  test('on ClickHouse Keeper, nothing is derived from cversion', async () => {
    const tree = new Tree({
      '/ids/order/id-0000000001': {},
      '/locks/a': { made: 1_000, ctimeMs: NOW_MS - 1_000_000 },
      '/locks/a/lock-0000000001': { session: 1n, ctimeMs: NOW_MS - 600_000 },
      '/locks/a/lock-0000000002': 2n,
    });
    expect(listFindings(await searchTree(tree))).toEqual(['heldLong risky inferred open']);
    const { found, findings } = await searchTree(Object.assign(tree, { getTraits: () => SERVER_TRAITS.keeper }));
    expect(found.map(({ usualMs, nextNumber }) => [usualMs, nextNumber])).toEqual([
      [null, undefined],
      [null, undefined],
    ]);
    expect(findings).toEqual([]);
  });

  test('empty znodes that have nothing to do with locks are not reported', async () => {
    const empty = Object.fromEntries(Array.from({ length: 30 }, (_, at) => [`/orders/${at}`, { made: 1 }]));
    expect((await findAll(new Tree(empty), '/', CONTEXT)).findings).toEqual([]);
  });
});

describe('a product’s lens', () => {
  test('Kafka’s persistent /controller during a KRaft migration is no leftover', async () => {
    const report = await searchTree(
      new Tree({
        '/controller': '{"version":2,"brokerid":3000,"timestamp":"1","kraftControllerEpoch":1}',
        '/controller_epoch': '2',
        '/cluster/id': '{"version":"1","id":"abc"}',
        '/brokers/ids/1': { session: 1n, value: '{"host":"k1","port":9092}' },
        '/brokers/topics': {},
      }),
    );
    expect(listRecipes(report)).toEqual(['/brokers/ids group confirmed kafka', '/controller election confirmed kafka']);
    expect(report.found[1]?.holders[0]?.who).toBe('KRaft controller 3000');
    expect([report.findings, report.found.filter(isBreakable)]).toEqual([[], []]);
  });

  test('any lens overrules the znodes that it describes, and no others', async () => {
    const lens: Lens = {
      ...BUILT_IN[0]!,
      id: 'acme',
      nodes: [['own/**', ['Its znodes', '它的节点']]],
      recognise: (_tree, names) => Promise.resolve(names.includes('own') ? { certain: true, brief: '' } : null),
    };
    const tree = new Tree({
      [`/acme/own/a/${guarded(1, 'lock-0000000001')}`]: {},
      '/acme/own/election/job-0000000001': 1n,
      [`/acme/other/${guarded(1, 'lock-0000000001')}`]: 1n,
    });
    const report = await searchTree(tree, {}, { lenses: [lens] });
    expect(listRecipes(report)).toEqual(['/acme/other lock confirmed', '/acme/own/a lock confirmed acme']);
    expect(report.findings).toEqual([]);
    expect(await readOne(tree, '/acme/own/election', false, { ...CONTEXT, lenses: [lens] })).toBeNull();
  });

  const products = readdirSync(RECORDINGS_FOLDER)
    .filter((file) => file.endsWith('.jsonl') && !file.startsWith('curator-'))
    .map((file) => file.replace(/\.jsonl$/, ''));

  test.each(products)('the recording %s has no lock finding and nothing to break', async (name) => {
    const { found, findings } = await findAll(toTree(recorded(name).scene), '/', CONTEXT);
    const services = found.filter(({ kind }) => kind === 'service').map(({ path }) => path);
    expect(found.filter(isBreakable).map(({ path }) => path)).toEqual([]);
    expect(findings.filter(({ facts }) => !services.includes(String(facts['path'])))).toEqual([]);
  });
});

describe('coverage', () => {
  const holder = `/app/nightly/${guarded(1, 'lock-0000000001')}`;
  const createTree = (size: number): Tree =>
    new Tree({ [holder]: 1n, ...Object.fromEntries(Array.from({ length: size }, (_, at) => [`/data/${at}`, 'a:1'])) });

  test.each([20, 500])('a tree of %i znodes is scanned completely, without dump', async (size) => {
    const report = await searchTree(createTree(size), { listEphemerals: () => Promise.reject(new Error('unneeded')) });
    expect(listRecipes(report)).toEqual(['/app/nightly lock confirmed']);
    expect([report.coverage, locksNotes(report)]).toEqual(['tree', '']);
  });

  test('a large tree is not scanned, and dump finds the lock', async () => {
    const report = await searchTree(createTree(5_000), { listEphemerals: () => Promise.resolve([holder]) });
    expect(listRecipes(report)).toEqual(['/app/nightly lock confirmed']);
    expect(report.coverage).toBe('ephemerals');
    expect(report.requests).toBeLessThan(40);
  });

  test('without dump, the result says that it may be incomplete, and the exit code stays 0', async () => {
    const report = await searchTree(createTree(5_000), { listEphemerals: () => Promise.resolve(null) });
    expect(report).toMatchObject({ coverage: 'partial', more: false, unreadableTotal: 0 });
    expect(locksNotes(report)).toContain('the list may be incomplete');
  });

  test('an unreadable znode outside the well-known paths lowers only the coverage', async () => {
    const report = await searchTree(new Tree({ '/app/private/keys': { locked: true } }));
    expect(report).toMatchObject({ coverage: 'partial', more: false, unreadableTotal: 0 });
  });

  test('thousands of locks stay within the request budget', async () => {
    const paths = Array.from({ length: 3_000 }, (_, at) => `/app/jobs/${at}/x/lock-0000000001`);
    const tree = new Tree(Object.fromEntries(paths.map((path) => [path, 1n])));
    const report = await searchTree(tree, { listEphemerals: () => Promise.resolve(paths) });
    expect(report.coverage).toBe('partial');
    expect(report.found.length).toBeGreaterThan(200);
    expect(report.requests).toBe(tree.asked.length);
    expect(report.requests).toBeLessThanOrEqual(1_000);
  });
});
