/** Tests which child lists a walk requests. */

import { setTimeout as delay } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { Perms } from '#core/model/acl.ts';
import { CancelledError } from '#core/model/errors.ts';
import { HEAVY_LIST_CHILDREN } from '#core/model/read-cost.ts';
import { compareInTraversalOrder } from '#core/model/relative-path.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { isSkippedEntry } from '#core/transfer/source.ts';
import { LiveSubtreeWalker, type LiveWalkOptions } from '#core/transfer/walk/live-walk.ts';
import { getReadTime } from '#core/transfer/walk/name-bound.ts';
import type { LiveWalkEntry } from '#core/transfer/walk/slot-record.ts';
import { createFakeEnsembleWithRandomTree, createSeededRandom, FakeTransferEnsemble } from './engine-helpers.ts';

const OPTIONS = { ephemerals: true, acl: false, data: false, within: null, kinds: null, since: null, names: true };

async function walk(ensemble: FakeTransferEnsemble, scope: Partial<LiveWalkOptions> = {}): Promise<LiveWalkEntry[]> {
  const source = ensemble.source();
  const endpoint = new TransferEnsembleConnection(source, nodeJsClock, createCancelSource().signal);
  await endpoint.prepare();
  const options = { ...OPTIONS, ...scope };
  const entries: LiveWalkEntry[] = [];
  for await (const batch of new LiveSubtreeWalker(endpoint, '/src', options).read(null)) entries.push(...batch);
  return entries;
}

/** Creates `levels` levels of `width` znodes. The first znode of each level is the parent of the next level. */
function createLevels(levels: number, width: number): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.put('/src');
  for (let level = 0, path = '/src'; level < levels; level++, path += '/0')
    for (let index = 0; index < width; index++) ensemble.put(`${path}/${index}`);
  return ensemble;
}

const listPaths = (ensemble: FakeTransferEnsemble): string[] =>
  [...ensemble.dump('/src').keys()].sort(compareInTraversalOrder);

test.each([1, 2])(
  'visits every znode in order, with the names of its children (seed %i)',
  { tags: 'slow' },
  async (seed) => {
    const ensemble = createFakeEnsembleWithRandomTree(seed, 3_000);
    for (const node of ensemble.nodes.values()) node.acl = ensemble.node('/').acl;
    const entries = await walk(ensemble);
    expect(entries.map(({ path }) => path)).toEqual(listPaths(ensemble));
    expect(entries.map((entry) => (isSkippedEntry(entry) ? null : (entry.children?.count ?? 0)))).toEqual(
      entries.map(({ path }) => ensemble.node(path === '' ? '/src' : `/src/${path}`).children.size),
    );
  },
);

test('reads one stat for each znode, and neither lists a leaf nor makes the server count', async () => {
  const ensemble = createLevels(1, 2_000);
  expect(await walk(ensemble)).toHaveLength(2_001);
  expect(ensemble.requests.get('exists')).toBe(2_001);
  expect([...ensemble.requests.values()].reduce((sum, count) => sum + count)).toBe(2_002);
});

test('visits only the given subtrees, and a parent that it does not list is not marked as changed', async () => {
  const entries = await walk(createLevels(4, 2), { subtrees: ['1', '0/0'], descends: (path) => path !== '0/0/0' });
  expect(entries).toMatchObject(['0/0', '0/0/0', '0/0/1', '1'].map((path) => ({ path, changed: false })));
});

test('reports an unreadable parent, but not an unreadable leaf whose stat is readable', async () => {
  const ensemble = createLevels(1, 2_000);
  ensemble.put('/src/999/hidden');
  for (const path of ['/src/998', '/src/999'])
    ensemble.setAcl(path, [{ perms: Perms.ALL, id: { scheme: 'digest', id: 'other:hash' } }]);
  expect((await walk(ensemble)).filter(isSkippedEntry)).toMatchObject([{ path: '999', left: 'unreadable' }]);
});

test('lists a znode again after its list was discarded from the read-ahead', { tags: 'slow' }, async () => {
  const ensemble = createLevels(5, 5_000);
  for (const parent of ['/src', '/src/0']) ensemble.put(`${parent}/999/child`);
  expect((await walk(ensemble)).map(({ path }) => path)).toEqual(listPaths(ensemble));
});

/** Cancels a walk just before `/src/b`, like a search at its last hit. Returns whether the list of `/src/b` was requested. */
async function isListedAhead(childCount: number, scope: Partial<LiveWalkOptions>): Promise<boolean> {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/src', '/src/a', '/src/a/child', '/src/b']) ensemble.put(path);
  for (let index = 0; index < childCount; index++) ensemble.put(`/src/b/${index}`);

  const search = createCancelSource();
  const endpoint = new TransferEnsembleConnection(ensemble.source(), nodeJsClock, search.signal);
  const listings = vi.spyOn(await endpoint.prepare(), 'getChildrenRaw');
  const knownRoot = { time: getReadTime(endpoint), count: endpoint.countSubtree('/src') };

  try {
    for await (const batch of new LiveSubtreeWalker(endpoint, '/src', { ...OPTIONS, ...scope, knownRoot }).read(null)) {
      // Replies keep arriving while a search prints its hits.
      await delay(5);
      if (batch.some(({ path }) => path === 'a/child')) search.cancel();
    }
  } catch (error) {
    expect(error).toBeInstanceOf(CancelledError);
  }
  return listings.mock.calls.some(([path]) => path === '/src/b');
}

test.each([
  { walk: 'a search by name', childCount: HEAVY_LIST_CHILDREN, isListed: false, needsStat: () => false },
  { walk: 'a search by size', childCount: HEAVY_LIST_CHILDREN, isListed: false },
  { walk: 'a search by size', childCount: HEAVY_LIST_CHILDREN - 1, isListed: true },
  { walk: 'an export', childCount: HEAVY_LIST_CHILDREN, isListed: true, mayStopEarly: false },
])('$walk reads a list of $childCount names ahead: $isListed', async ({ childCount, isListed, ...scope }) => {
  expect(await isListedAhead(childCount, { mayStopEarly: true, ...scope })).toBe(isListed);
});

test('a walk that may stop early still lists each heavy parent when it gets there', async () => {
  const ensemble = createLevels(3, HEAVY_LIST_CHILDREN);
  const entries = await walk(ensemble, { mayStopEarly: true, needsStat: () => false });
  expect(entries.map(({ path }) => path)).toEqual(listPaths(ensemble));
});
