/** Tests when a watch reads a value without asking for its size first. */
// @module-tag slow

import { expect, onTestFinished, test, vi } from 'vitest';
import { STAT_FIRST_MS } from '#app/connections/service/watches/read-scheduler.ts';
import { MAX_WATCH_VALUE_BYTES } from '#app/watches/contract/watches.ts';
import { ONE_ADDRESS_WAIT_MS } from '#core/client/loss-backoff.ts';
import { ReadPolicy } from '#core/client/read-policy.ts';
import { HEAVY_LIST_CHILDREN } from '#core/model/read-cost.ts';
import { DistantApp } from './app.ts';
import { listTreePaths } from './server.ts';

async function watchQueue() {
  const app = await DistantApp.start(['/queue'], 150);
  const { connectionId, server } = app;
  const all = { connectionId, afterSeq: 0 };
  await app.call('watches.add', { connectionId, path: '/queue', kind: 'recursive' });
  await app.sleep(1_000);
  const producer = server.connectDirectly();
  /** Returns the first request for each of the new znodes. */
  const create = async (bytes: number, ...names: string[]) => {
    await server.run(Promise.all(names.map((name) => producer.create(`/queue/${name}`, new Uint8Array(bytes)))));
    await app.sleep(250);
    await server.run(Promise.all(names.map((name) => producer.delete(`/queue/${name}`, -1))));
    await app.sleep(1_000);
    const requests = await app.call('requests.history', all);
    return names.map((name) => requests.find(({ path }) => path === `/queue/${name}`)?.operation);
  };
  return { app, create, listEvents: () => app.call('feed.history', all) };
}

test('queue items that live 250 ms have their values, at a round trip of 150 ms', async () => {
  const { create, listEvents } = await watchQueue();
  for (let n = 0; n < 15; n++) await create(30, `item-${n}`);
  const created = (await listEvents()).filter(({ type }) => type === 'NodeCreated');
  expect(created.map(({ after }) => after?.length)).toEqual(Array(15).fill(30));
});

test('only two values of unknown size are in flight, and none for a while after a large one', async () => {
  const { app, create } = await watchQueue();
  expect(await create(500_000, 'a', 'b', 'c', 'd')).toEqual(['multiRead', 'multiRead', 'exists', 'exists']);
  expect(await create(30, 'e')).toEqual(['exists']);
  await app.sleep(STAT_FIRST_MS);
  expect(await create(30, 'f')).toEqual(['multiRead']);
});

test.each([
  [120_000, 1],
  [MAX_WATCH_VALUE_BYTES + 1, 1],
  [MAX_WATCH_VALUE_BYTES, 10],
])('of ten queue items of %i bytes, a watch downloads %i', async (bytes, downloads) => {
  const { create } = await watchQueue();
  const operations = [];
  for (let n = 0; n < 10; n++) operations.push(...(await create(bytes, `item-${n}`)));
  expect(operations.filter((operation) => operation === 'multiRead')).toHaveLength(downloads);
});

async function watchRollout() {
  const paths = Array.from({ length: 50 }, (_, n) => `/rollout/app-${n}`);
  const app = await DistantApp.start(['/rollout', ...paths]);
  const { connectionId, server } = app;
  await app.call('watches.add', { connectionId, path: '/rollout', kind: 'recursive' });
  await app.sleep(2_000);
  const writer = server.connectDirectly();
  /** Changes the znodes together. Returns the number of values that were downloaded, and the new size in each event. */
  const change = async (bytes: number, changed = paths) => {
    const requestSeq = (await app.call('requests.history', { connectionId, afterSeq: 0 })).at(-1)?.seq ?? 0;
    const eventSeq = (await app.call('feed.history', { connectionId, afterSeq: 0 })).at(-1)?.seq ?? 0;
    await server.run(Promise.all(changed.map((path) => writer.setData(path, new Uint8Array(bytes), -1))));
    await app.sleep(1_500);
    const requests = await app.call('requests.history', { connectionId, afterSeq: requestSeq });
    const events = await app.call('feed.history', { connectionId, afterSeq: eventSeq });
    const count = (name: string): number =>
      requests.filter(({ operation, path }) => operation === name && path?.startsWith('/rollout')).length;
    return { stats: count('exists'), downloads: count('multiRead'), events };
  };
  return { app, paths, change };
}

test('when 50 small znodes grow to 900 kB together, only six are downloaded, and each event has its size', async () => {
  const { change } = await watchRollout();
  const { downloads, events } = await change(900_000);
  expect(downloads).toBe(6);
  expect(events.map(({ afterStat }) => afterStat?.dataLength)).toEqual(Array(50).fill(900_000));
});

test('after one small znode has grown, the others are read stat first for a while', async () => {
  const { app, paths, change } = await watchRollout();
  expect(await change(900_000, paths.slice(0, 1))).toMatchObject({ stats: 0, downloads: 1 });
  expect(await change(900_000, paths.slice(1, 2))).toMatchObject({ stats: 1, downloads: 0 });
  await app.sleep(STAT_FIRST_MS);
  // A znode that is known to be large says nothing about the others.
  expect(await change(900_000, paths.slice(0, 1))).toMatchObject({ stats: 1, downloads: 0 });
  expect(await change(30, paths.slice(2, 8))).toMatchObject({ stats: 0, downloads: 6 });
});

test('when 50 small znodes change together and stay small, each event has its value', async () => {
  const { change } = await watchRollout();
  const { events } = await change(30);
  expect(events.map(({ after }) => after?.length)).toEqual(Array(50).fill(30));
});

test('an emulated watch lists a heavy parent again once the wait for a spare server is over', async () => {
  const app = await DistantApp.start(listTreePaths('/queue', [HEAVY_LIST_CHILDREN]), 20, '3.5.10');
  const { connectionId, server } = app;
  await app.call('watches.add', { connectionId, path: '/queue', kind: 'persistent' });
  await app.sleep(3_000);
  const admit = vi.spyOn(ReadPolicy.prototype, 'admit');
  onTestFinished(() => admit.mockRestore());
  await server.run(server.connectDirectly().create('/queue/first', null));
  await server.runUntil(() => admit.mock.calls.some(([{ size }]) => size.isHeavy));
  server.clock.after(5, () => server.disconnect());
  await app.sleep(5_000);
  expect((await app.call('connections.list', {}))[0]?.largeReadLoss).toBeDefined();
  await app.sleep(ONE_ADDRESS_WAIT_MS);
  const afterSeq = (await app.call('feed.history', { connectionId, afterSeq: 0 })).at(-1)?.seq ?? 0;
  await server.populate(['/queue/new']);
  await app.sleep(1_000);
  expect(await app.call('feed.history', { connectionId, afterSeq })).toMatchObject([{ type: 'NodeChildrenChanged' }]);
});
