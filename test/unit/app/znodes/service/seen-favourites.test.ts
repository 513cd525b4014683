/** Tests that what the user has seen of favourites survives a restart, but only for its own ensemble. */

import { expect, test } from 'vitest';
import {
  createMemoryDocumentStore,
  createServiceHarness,
  type MemoryDocumentStore,
} from '../../shared/service/service-harness.ts';

const STAMP = { czxid: 2n ** 60n, mzxid: 2n ** 60n + 1n, version: 1, aversion: 0, isEphemeral: false };

/** A harness is seeded, so each one gives its saved connection the same ID. */
async function start(store: MemoryDocumentStore, { ctime = 1n, connectString = 'zk1:2181' } = {}) {
  const harness = createServiceHarness({ stores: { 'seen-favourites': store } });
  harness.ensemble.put('/a', '');
  for (const node of harness.ensemble.nodes.values()) node.stat = { ...node.stat, ctime };
  const connectionId = await harness.open({ connectString });
  const { lineage, favourites } = await harness.call('unread.load', { connectionId, knownLineage: null });
  const save = (path: string, fields = {}) =>
    harness.call('unread.save', { connectionId, lineage, seen: [{ path, stamp: STAMP }], forgotten: [], ...fields });
  return { harness, favourites, save };
}

async function createFilledStore(): Promise<MemoryDocumentStore> {
  const store = createMemoryDocumentStore();
  await (await start(store)).save('/a');
  return store;
}

test('the same ensemble gets the stored stamps, and a save keeps those of other favourites', async () => {
  const store = await createFilledStore();
  const second = await start(store);
  expect(second.favourites).toEqual([{ path: '/a', stamp: STAMP }]);

  await second.save('/b');
  await second.save('/c', { forgotten: ['/b'] });
  expect((await start(store)).favourites.map(({ path }) => path)).toEqual(['/a', '/c']);
});

test.each([
  ['a wiped ensemble', { ctime: 2n }],
  ['a copy at another address', { connectString: 'zk9:2181' }],
])('%s gets no stamps, and replaces them with its own', async (_, options) => {
  const store = await createFilledStore();
  const second = await start(store, options);
  expect(second.favourites).toEqual([]);

  await second.save('/b');
  expect((await start(store, options)).favourites.map(({ path }) => path)).toEqual(['/b']);
});

test('stamps from before a change of the ensemble are not stored', async () => {
  const store = createMemoryDocumentStore();
  await (await start(store)).save('/a', { lineage: 'earlier' });
  expect(store.saves).toBe(0);
});

test('an ephemeral favourite is stored as missing', async () => {
  const store = createMemoryDocumentStore();
  await (await start(store)).save('/a', { seen: [{ path: '/a', stamp: { ...STAMP, isEphemeral: true } }] });
  expect((await start(store)).favourites).toEqual([{ path: '/a', stamp: null }]);
});

test('removing the saved connection removes its stamps', async () => {
  const store = await createFilledStore();
  const { harness } = await start(store);
  await harness.call('profiles.remove', { id: (await harness.call('profiles.list', {}))[0]!.id });
  await harness.clock.advance(1);
  expect(store.stored).toMatchObject({ value: { connections: [] } });
});
