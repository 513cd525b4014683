/** Tests when a watch reads the value of a new znode without asking for its size first. */

import { expect, test } from 'vitest';
import { STAT_FIRST_MS } from '#app/connections/service/watches/read-scheduler.ts';
import { DistantApp } from './app.ts';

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
