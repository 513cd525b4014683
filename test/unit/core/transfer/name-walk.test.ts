/** Tests the walk that needs only names: it batches child lists, but only where the subtree's count bounds the reply. */

import { expect, test } from 'vitest';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { Perms } from '#core/model/acl.ts';
import { compareInTraversalOrder } from '#core/model/relative-path.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { isSkippedEntry } from '#core/transfer/source.ts';
import { MAX_UNSEEN_NAMES } from '#core/transfer/walk/list-estimator.ts';
import { LiveSubtreeWalker } from '#core/transfer/walk/live-walk.ts';
import type { LiveWalkEntry } from '#core/transfer/walk/slot-record.ts';
import { createFakeEnsembleWithRandomTree, createSeededRandom, FakeTransferEnsemble } from './engine-helpers.ts';

interface WalkOptions {
  readonly stat?: (path: string) => boolean;
  /** Replaces the server's count of the subtree. */
  readonly count?: number | null;
  readonly singleReads?: boolean;
}

async function walk(
  ensemble: FakeTransferEnsemble,
  { stat = () => false, count, singleReads = false }: WalkOptions = {},
): Promise<LiveWalkEntry[]> {
  const source = ensemble.source({ singleReads });
  const endpoint = new TransferEnsembleConnection(source, nodeJsClock, createCancelSource().signal);
  await endpoint.prepare();
  if (count !== undefined) endpoint.countSubtree = () => Promise.resolve(count);
  const options = { ephemerals: true, acl: false, data: false, within: null, kinds: null, since: null, stat };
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

test.each([1, 2])('visits every znode in order, with the names of its children (seed %i)', async (seed) => {
  const ensemble = createFakeEnsembleWithRandomTree(seed, 3_000);
  for (const node of ensemble.nodes.values()) node.acl = ensemble.node('/').acl;
  const entries = await walk(ensemble);
  expect(entries.map(({ path }) => path)).toEqual(listPaths(ensemble));
  expect(entries.map((entry) => (isSkippedEntry(entry) ? null : (entry.children?.count ?? 0)))).toEqual(
    entries.map(({ path }) => ensemble.node(path === '' ? '/src' : `/src/${path}`).children.size),
  );
  expect(ensemble.requests.get('exists')).toBeLessThan(entries.length);
});

test('lists most znodes in batches, and reads the stats that the caller needs', async () => {
  const ensemble = createLevels(1, 5_000);
  const entries = await walk(ensemble, { stat: (path) => path === '/src/999' });
  expect(entries.at(-1)).toMatchObject({ path: '999', stat: { numChildren: 0 } });
  expect([...ensemble.requests.values()].reduce((sum, count) => sum + count)).toBeLessThan(400);
  expect(ensemble.requests.get('getAllChildrenNumber')).toBe(1);
});

test.each<[string, WalkOptions]>([
  ['the server cannot count the subtree', { count: null }],
  ['too many names are still unseen', { count: 2_002 + MAX_UNSEEN_NAMES }],
  ['the server has no multiRead', { singleReads: true }],
])('reads the stat before each child list if %s', async (_title, options) => {
  const ensemble = createLevels(1, 2_000);
  expect(await walk(ensemble, options)).toHaveLength(2_001);
  expect([ensemble.requests.get('exists'), ensemble.requests.get('multiRead')]).toEqual([2_001, undefined]);
});

test('does not make the server count a small subtree', async () => {
  const ensemble = createLevels(2, 400);
  await walk(ensemble);
  expect(ensemble.requests.get('getAllChildrenNumber')).toBeUndefined();
});

test('reports an unreadable parent, but not an unreadable leaf whose stat is readable', async () => {
  const ensemble = createLevels(1, 2_000);
  ensemble.put('/src/999/hidden');
  for (const path of ['/src/998', '/src/999'])
    ensemble.setAcl(path, [{ perms: Perms.ALL, id: { scheme: 'digest', id: 'other:hash' } }]);
  expect((await walk(ensemble)).filter(isSkippedEntry)).toMatchObject([{ path: '999', left: 'unreadable' }]);
});

test('lists a znode again after its list was discarded from the read-ahead', async () => {
  const ensemble = createLevels(5, 5_000);
  for (const parent of ['/src', '/src/0']) ensemble.put(`${parent}/999/child`);
  expect((await walk(ensemble)).map(({ path }) => path)).toEqual(listPaths(ensemble));
});
