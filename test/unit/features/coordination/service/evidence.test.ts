/**
 * Tests the confidence (`confirmed` or `inferred`) that is assigned to detected locks and problems. Also tests that a
 * product-specific lens takes precedence over generic lock detection.
 */

import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  toLockJson,
  formatLockFindingsAndWarnings,
  formatLocksTable,
} from '#features/coordination/cli/format-locks.ts';
import { BUILT_IN_LENSES } from '#features/lenses/core/built-in.ts';
import type { Lens } from '#features/lenses/core/kit/lens.ts';
import { SERVER_TRAITS } from '#core/model/capabilities.ts';
import { findAllRecipesInMemory, readRecipeAtPath } from '#features/coordination/service/recipe-finder.ts';
import type { SessionLocationLookupFn } from '#features/coordination/service/report.ts';
import { canOfferToBreakLock } from '#features/coordination/view/locks/lock-rows.ts';
import {
  FIXTURE_NOW_MS,
  loadProductRecording,
  PRODUCT_RECORDINGS_FOLDER,
} from '#test/support/products/tree-fixture.ts';
import { toProtectedName, createKazooNodeNamePrefix } from '#test/unit/core/recipes/recipe-fixtures.ts';
import {
  TEST_RECIPE_SEARCH_CONTEXT,
  formatFindingLines,
  formatRecipeLines,
  findRecipesInTree,
  createMemoryTreeFromFixture,
} from './finder-helpers.ts';
import { MemoryTree } from './memory-tree.ts';

const ephemerals = (parent: string, ...names: string[]): Record<string, bigint> =>
  Object.fromEntries(names.map((name, index) => [`${parent}/${name}`, BigInt(index + 1)]));

describe('recognition', () => {
  test.each([
    ['/hbase/rs', 'a,16020,1700000000001', 'b,16020,1700000000002'],
    ['/hbase/backup-masters', 'a,16000,1700000000001', 'b,16000,1700000000002'],
    ['/hive-leader', 'serverUri=a:10000;version=4;sequence=0000000001', 'serverUri=b:10000;sequence=0000000002'],
    ['/aurora/web', 'member_0000000001', 'member_0000000002'],
    ['/app/workers', toProtectedName(1, 'worker-0000000001'), toProtectedName(2, 'worker-0000000002')],
    ['/table/block_numbers/all', 'block-0000000001', 'block-0000000002'],
    ['/selectors', 'a-0000000001', 'b-0000000002'],
  ])('the sequential ephemeral znodes of %s are a group', async (parent, ...names) => {
    const { found, findings } = await findRecipesInTree(new MemoryTree(ephemerals(parent, ...names)));
    expect(found).toMatchObject([{ path: parent, kind: 'group', holdersTotal: 2, waitingTotal: 0 }]);
    expect([findings, found.filter(canOfferToBreakLock)]).toEqual([[], []]);
  });

  test.each([
    [toProtectedName(1, 'lock-0000000001'), 'lock'],
    [toProtectedName(1, 'latch-0000000001'), 'election'],
    [toProtectedName(1, '__WRIT__0000000001'), 'readWriteLock'],
    [`${createKazooNodeNamePrefix(1)}__lock__0000000001`, 'lock'],
    ['x-72057594037927937-0000000001', 'lock'],
    ['guid-lock-0000000001', 'lock'],
    ['n_0000000001', 'election'],
  ])('an ephemeral %s is a confirmed %s', async (name, kind) => {
    const report = await findRecipesInTree(new MemoryTree(ephemerals('/app/nightly', name)));
    expect(formatRecipeLines(report)).toEqual([`/app/nightly ${kind} confirmed`]);
    expect(report.found.filter(canOfferToBreakLock)).toHaveLength(1);
  });

  test('a lock that only its path suggests is labelled in the table and in JSON', async () => {
    const report = await findRecipesInTree(
      new MemoryTree({ '/locks/a/job-0000000001': {}, '/locks/a/job-0000000002': 2n }),
    );
    expect(formatLocksTable(report)).toMatch(/^\/locks\/a +lock \[inferred\] /m);
    expect(formatLockFindingsAndWarnings(report)).toMatch(
      /^\/locks\/a\/job-0000000001 is a persistent znode.* \[inferred\]\n$/,
    );
    expect(toLockJson(report.found[0]!, report.findings)).toMatchObject({
      confidence: 'inferred',
      product: null,
      findings: ['lastingNode'],
      findingDetails: [{ code: 'lastingNode', severity: 'warning', confidence: 'inferred' }],
    });
  });

  test('a nested lock is found, and so is a semaphore without its locks container at a well-known path', async () => {
    const tree = new MemoryTree({
      [`/locks/a/${toProtectedName(1, 'lock-0000000001')}`]: 1n,
      [`/locks/a/b/${toProtectedName(1, 'lock-0000000001')}`]: 1n,
      [`/slots/leases/${toProtectedName(1, 'lease-0000000001')}`]: 1n,
      '/shop/leases': {},
    });
    expect(formatRecipeLines(await findRecipesInTree(tree))).toEqual([
      '/locks/a lock confirmed',
      '/locks/a/b lock confirmed',
      '/slots semaphore confirmed',
    ]);
  });
});

describe('findings', () => {
  test.each([
    ['a library’s name', { [`/locks/a/${toProtectedName(1, 'lock-0000000001')}`]: {} }, 'error confirmed delete'],
    [
      'an ephemeral waiter',
      { '/locks/a/lock-0000000001': {}, '/locks/a/lock-0000000002': 1n },
      'error confirmed delete',
    ],
    ['nothing else', { '/locks/a/lock-0000000001': {} }, 'warning inferred open'],
  ])('a persistent holder is rated by its evidence: %s', async (_evidence, nodes, expected) => {
    expect(formatFindingLines(await findRecipesInTree(new MemoryTree(nodes)))).toEqual([`lastingNode ${expected}`]);
  });

  test('a persistent holder is only inferred if an unreadable ancestor might be a product’s root', async () => {
    const tree = new MemoryTree({ '/app': { locked: true }, [`/app/a/${toProtectedName(1, 'lock-0000000001')}`]: {} });
    expect(formatFindingLines((await readRecipeAtPath(tree, '/app/a', false, TEST_RECIPE_SEARCH_CONTEXT))!)).toEqual([
      'lastingNode warning inferred open',
    ]);
  });

  test.each([
    [9_000, 'info'],
    [10_000, 'error'],
  ])('a cycle that has lasted %i ms is an inferred deadlock with the severity %s', async (ageMs, severity) => {
    const tree = new MemoryTree({
      ...ephemerals('/locks/a', 'lock-0000000001', 'lock-0000000002'),
      '/locks/b/lock-0000000001': 2n,
      '/locks/b/lock-0000000002': { session: 1n, ctimeMs: FIXTURE_NOW_MS - ageMs },
    });
    expect(formatFindingLines(await findRecipesInTree(tree))).toEqual([`deadlock ${severity} inferred open`]);
  });

  test.each([
    [false, ['holderGone error confirmed open']],
    [true, []],
  ])('a disconnected holder is reported only if its znode still exists (deleted: %s)', async (isDeleted, expected) => {
    const tree = new MemoryTree({ '/locks/a/lock-0000000001': 1n });
    const findSessionLocations: SessionLocationLookupFn = () => {
      if (isDeleted) tree.remove('/locks/a/lock-0000000001');
      const location = { session: 1n, address: null, server: null, connected: false, expiresAtMs: null };
      return Promise.resolve({ at: new Map([[1n, location]]), setting: null });
    };
    expect(formatFindingLines(await findRecipesInTree(tree, {}, { findSessionLocations }))).toEqual(expected);
  });

  test('on ClickHouse Keeper, nothing is derived from cversion', async () => {
    const tree = new MemoryTree({
      '/ids/order/id-0000000001': {},
      '/locks/a': { createdChildren: 1_000, ctimeMs: FIXTURE_NOW_MS - 1_000_000 },
      '/locks/a/lock-0000000001': { session: 1n, ctimeMs: FIXTURE_NOW_MS - 600_000 },
      '/locks/a/lock-0000000002': 2n,
    });
    expect(formatFindingLines(await findRecipesInTree(tree))).toEqual(['heldLong warning inferred open']);
    const { found, findings } = await findRecipesInTree(Object.assign(tree, { getTraits: () => SERVER_TRAITS.keeper }));
    expect(found.map(({ usualMs, nextNumber }) => [usualMs, nextNumber])).toEqual([
      [null, undefined],
      [null, undefined],
    ]);
    expect(findings).toEqual([]);
  });

  test('empty znodes that have nothing to do with locks are not reported', async () => {
    const empty = Object.fromEntries(
      Array.from({ length: 30 }, (_, index) => [`/orders/${index}`, { createdChildren: 1 }]),
    );
    expect((await findAllRecipesInMemory(new MemoryTree(empty), '/', TEST_RECIPE_SEARCH_CONTEXT)).findings).toEqual([]);
  });
});

describe('a product’s lens', () => {
  test('does not report Kafka’s persistent /controller as a leftover during a KRaft migration', async () => {
    const report = await findRecipesInTree(
      new MemoryTree({
        '/controller': '{"version":2,"brokerid":3000,"timestamp":"1","kraftControllerEpoch":1}',
        '/controller_epoch': '2',
        '/cluster/id': '{"version":"1","id":"abc"}',
        '/brokers/ids/1': { session: 1n, value: '{"host":"k1","port":9092}' },
        '/brokers/topics': {},
      }),
    );
    expect(formatRecipeLines(report)).toEqual([
      '/brokers/ids group confirmed kafka',
      '/controller election confirmed kafka',
    ]);
    expect(report.found[1]?.holders[0]?.who).toBe('KRaft controller 3000');
    expect([report.findings, report.found.filter(canOfferToBreakLock)]).toEqual([[], []]);
  });

  test('overrides recognition only for the znodes that it describes', async () => {
    const lens: Lens = {
      ...BUILT_IN_LENSES[0]!,
      id: 'acme',
      nodes: [['own/**', { en: 'Its znodes' }]],
      recognise: (_tree, names) => Promise.resolve(names.includes('own') ? { certain: true, brief: '' } : null),
    };
    const tree = new MemoryTree({
      [`/acme/own/a/${toProtectedName(1, 'lock-0000000001')}`]: {},
      '/acme/own/election/job-0000000001': 1n,
      [`/acme/other/${toProtectedName(1, 'lock-0000000001')}`]: 1n,
    });
    const report = await findRecipesInTree(tree, {}, { lenses: [lens] });
    expect(formatRecipeLines(report)).toEqual(['/acme/other lock confirmed', '/acme/own/a lock confirmed acme']);
    expect(report.findings).toEqual([]);
    expect(
      await readRecipeAtPath(tree, '/acme/own/election', false, { ...TEST_RECIPE_SEARCH_CONTEXT, lenses: [lens] }),
    ).toBeNull();
  });

  const products = readdirSync(PRODUCT_RECORDINGS_FOLDER)
    .filter((file) => file.endsWith('.jsonl') && !file.startsWith('curator-'))
    .map((file) => file.replace(/\.jsonl$/, ''));

  test.each(products)('prevents lock findings and breakable locks in the recording %s', async (name) => {
    const { found, findings } = await findAllRecipesInMemory(
      createMemoryTreeFromFixture(loadProductRecording(name).scene),
      '/',
      TEST_RECIPE_SEARCH_CONTEXT,
    );
    const services = found.filter(({ kind }) => kind === 'service').map(({ path }) => path);
    expect(found.filter(canOfferToBreakLock).map(({ path }) => path)).toEqual([]);
    expect(findings.filter(({ facts }) => !services.includes(String(facts['path'])))).toEqual([]);
  });
});

describe('coverage', () => {
  const holder = `/app/nightly/${toProtectedName(1, 'lock-0000000001')}`;
  const createTree = (size: number): MemoryTree =>
    new MemoryTree({
      [holder]: 1n,
      ...Object.fromEntries(Array.from({ length: size }, (_, index) => [`/data/${index}`, 'a:1'])),
    });

  test.each([20, 500])('a tree of %i znodes is scanned completely, without dump', async (size) => {
    const report = await findRecipesInTree(createTree(size), {
      listEphemerals: () => Promise.reject(new Error('unneeded')),
    });
    expect(formatRecipeLines(report)).toEqual(['/app/nightly lock confirmed']);
    expect([report.coverage, formatLockFindingsAndWarnings(report)]).toEqual(['tree', '']);
  });

  test('a large tree is not scanned, and dump finds the lock', async () => {
    const report = await findRecipesInTree(createTree(5_000), { listEphemerals: () => Promise.resolve([holder]) });
    expect(formatRecipeLines(report)).toEqual(['/app/nightly lock confirmed']);
    expect(report.coverage).toBe('ephemerals');
    expect(report.requests).toBeLessThan(40);
  });

  test('without dump, the result says that it may be incomplete, and the exit code stays 0', async () => {
    const report = await findRecipesInTree(createTree(5_000), { listEphemerals: () => Promise.resolve(null) });
    expect(report).toMatchObject({ coverage: 'partial', more: false, unreadableTotal: 0 });
    expect(formatLockFindingsAndWarnings(report)).toMatch(
      /^no locks.* in the znodes that were read\nIncomplete result: only commonly used paths were checked/,
    );
  });

  test('an unreadable znode outside the well-known paths lowers only the coverage', async () => {
    const report = await findRecipesInTree(new MemoryTree({ '/app/private/keys': { locked: true } }));
    expect(report).toMatchObject({ coverage: 'partial', more: false, unreadableTotal: 0 });
    expect(report.incomplete).toEqual([{ kind: 'denied', count: 1, path: '/app/private/keys' }]);
  });

  test('the limit on depth is named as such, and not as the limit on requests', async () => {
    const report = await findRecipesInTree(new MemoryTree({ '/locks/a/b/c/d/e/f': 'x' }));
    expect(report.incomplete).toEqual([{ kind: 'limit', unit: 'levels', max: 4, path: '/locks/a/b/c/d' }]);
  });

  test('thousands of locks stay within the request budget', async () => {
    const paths = Array.from({ length: 3_000 }, (_, index) => `/app/jobs/${index}/x/lock-0000000001`);
    const tree = new MemoryTree(Object.fromEntries(paths.map((path) => [path, 1n])));
    const report = await findRecipesInTree(tree, { listEphemerals: () => Promise.resolve(paths) });
    expect(report.coverage).toBe('partial');
    expect(report.incomplete).toContainEqual({ kind: 'limit', unit: 'requests', max: 1_000 });
    expect(report.found.length).toBeGreaterThan(200);
    expect(report.requests).toBe(tree.requestedPaths.length);
    expect(report.requests - tree.valueReads).toBeLessThanOrEqual(1_000);
  });
});
