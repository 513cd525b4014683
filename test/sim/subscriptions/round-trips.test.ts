/** Counts the sequential round trips of actions in the window, from the stores down to the server. */

import { expect, test } from 'vitest';
import type { TransferJob } from '#app/jobs/contract/jobs.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { listPathsFromRoot } from '#core/model/znode-path.ts';
import { SubscriptionWorld } from './world.ts';

const listChain = (name: string, depth: number): string[] => listPathsFromRoot(`/${name}`.repeat(depth)).slice(1);
const listChildren = (parent: string, length: number): string[] => Array.from({ length }, (_, n) => `${parent}/${n}`);

test.each([3, 7, 20])('going to a path of depth %i takes two round trips', async (depth) => {
  const chain = listChain('a', depth);
  const path = chain.at(-1) as string;
  const world = await SubscriptionWorld.start(chain);
  const tree = await world.openTree(['/']);
  expect(await world.countRoundTrips(() => tree.reveal(path))).toBe(2);
  expect([tree.cursor.value, tree.rowOf(path) >= 0]).toEqual([path, true]);

  await world.create(`${chain.at(-2)}/new`);
  await world.advance(500);
  expect(tree.rowOf(`${chain.at(-2)}/new`)).toBeGreaterThan(0);
});

test('going to a missing path selects its nearest ancestor, and leaves no watch on the missing znodes', async () => {
  const world = await SubscriptionWorld.start(listChain('a', 3));
  const tree = await world.openTree(['/']);
  const watches = await world.countWatches();
  expect(await world.countRoundTrips(() => tree.reveal('/a/a/typo/x/y/z'))).toBe(3);
  expect(tree.cursor.value).toBe('/a/a');
  await world.advance(1_000);
  expect(await world.countWatches()).toBe(watches + 2);
});

test('a saved layout with 30 expanded znodes reopens in two round trips', async () => {
  const saved = ['a', 'b', 'c'].flatMap((name) => listChain(name, 10));
  const world = await SubscriptionWorld.start(saved);
  const tree = world.createTree();
  expect(await world.countRoundTrips(() => tree.start(['/', ...saved], []))).toBe(2);
  expect(tree.model.expandedPaths(Infinity).sort()).toEqual(['/', ...saved].sort());
});

test('the values of 60 rows take two round trips', async () => {
  const paths = listChildren('/a', 60);
  const world = await SubscriptionWorld.start(['/a', ...paths]);
  await world.openTree(['/']);
  // The first poll identifies the server.
  await world.advance(2_500);
  const read = () => getBackend().call('node.summaries', { connectionId: world.connectionId, paths });
  expect(await world.countRoundTrips(read)).toBe(2);
});

test('a snapshot of seven znodes takes eleven round trips, with connecting and closing', async () => {
  const world = await SubscriptionWorld.start(['/a', ...listChildren('/a', 6)]);
  const backend = getBackend();
  const ended = new Promise<TransferJob>((resolve) => {
    backend.on('jobs.changed', (job) => job.endedAtMs !== null && resolve(job));
  });
  const take = () => backend.call('snapshots.take', { connectionId: world.connectionId, path: '/a' }).then(() => ended);
  expect(await world.countRoundTrips(take)).toBe(11);
  expect(await ended).toMatchObject({ state: 'done', counts: { create: 7 } });
});
