/** What a window reads by itself stays within the connection's read policy. */

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Ref } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { NATURAL_NAME_ORDER } from '#app/shared/view/names/name-order.ts';
import { subscribeToChildList } from '#app/tree/view/stores/child-list.ts';
import { usePathCompletionStore } from '#app/tree/view/stores/path-completion.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { FIRST_PAUSE_MS } from '#core/client/large-read-loss.ts';
import { MAX_LOSSES, ONE_ADDRESS_WAIT_MS } from '#core/client/loss-backoff.ts';
import { createReadAccount, ReadPolicy } from '#core/client/read-policy.ts';
import { AUTOMATIC_BURST_BYTES, AUTOMATIC_BYTES_PER_MINUTE, WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { mount } from '../../unit/app/shared/view/connected-stores.ts';
import { SubscriptionWorld } from './world.ts';

vi.mock('#app/shared/view/base/window-visibility.ts', async () => ({
  isWindowVisible: (await import('vue')).ref(true),
}));

const getItemPath = (n: number): string => `/queue/${'item-'.repeat(8)}${String(n).padStart(10, '0')}`;
const getState = ({ connectionId }: SubscriptionWorld) => useConnectionsStore().byId.get(connectionId);
const countLists = ({ requests }: SubscriptionWorld): number =>
  requests.filter((request) => /^getChildren2? \/queue$/.test(request)).length;

async function startWithQueue(length: number): Promise<SubscriptionWorld> {
  const world = await SubscriptionWorld.start(['/a', '/queue']);
  const paths = Array.from({ length }, (_, n) => getItemPath(n));
  for (let at = 0; at < length; at += 2_000) await world.create(...paths.slice(at, at + 2_000));
  return world;
}

async function countBytes({ network }: SubscriptionWorld, work: () => Promise<unknown>): Promise<number> {
  const before = network.receivedBytes;
  await work();
  return network.receivedBytes - before;
}

/** Cuts the connection while the replies of a round trip of `start` are in flight, and lets the session reconnect. */
async function loseConnection(world: SubscriptionWorld, roundTrip: number, start: () => unknown): Promise<void> {
  let release = world.network.holdReplies();
  start();
  await world.advance(20);
  for (let n = 1; n < roundTrip; n++) {
    release();
    release = world.network.holdReplies();
    await world.advance(20);
  }
  world.network.setDown(true);
  release();
  world.network.setDown(false);
  await world.advance(5_000);
}

describe('a busy queue', () => {
  test('of 18,000 children stays within the budget and catches up, while a small znode stays live', async () => {
    const world = await startWithQueue(18_000);
    const tree = await world.openTree(['/']);
    void tree.expand(tree.model.locate('/queue') ?? expect.unreachable());
    const table = world.openChildren('/queue');
    const editor = world.openEditor('/a');
    await world.advance(5_000);
    const bytes = await countBytes(world, async () => {
      for (let n = 0; n < 60; n++) {
        await world.delete(getItemPath(n));
        await world.set('/a', `${n}`);
        await world.advance(1_000);
        expect([editor.data.status.value, editor.getText()]).toEqual(['live', `${n}`]);
      }
    });
    expect(bytes).toBeLessThan(AUTOMATIC_BYTES_PER_MINUTE);
    expect([table.isStale.value, table.staleResultAtMs.value]).toEqual([true, expect.any(Number)]);
    await world.advance(60_000);
    expect([table.isStale.value, table.count.value, tree.getChildList('/queue')?.count]).toEqual([
      false,
      17_940,
      17_940,
    ]);
  });

  test('does not count the rows that it moves into view as requested', async () => {
    const world = await startWithQueue(100);
    world.openChildren('/queue');
    await world.advance(5_000);
    const getRequested = () => getState(world)?.traffic?.find(({ purpose }) => purpose === 'interactive')?.requests;
    const before = getRequested();
    for (let n = 0; n < 5; n++) await world.delete(getItemPath(n)).then(() => world.advance(1_000));
    expect(getRequested()).toBe(before ?? expect.unreachable());
  });
});

test('a list that may exceed the budget is only counted for a restored view, Refresh tree and completion', async () => {
  const world = await startWithQueue(8_000);
  vi.spyOn(useWorkbenchStore(), 'isRestoredTab').mockReturnValue(true);
  const table = world.openChildren('/queue');
  const tree = await world.openTree(['/', '/queue']);
  await world.run(tree.refreshAll());
  const completion = usePathCompletionStore().getChildNames(world.connectionId, '/queue', new AbortController().signal);
  expect(await world.run(completion)).toEqual({ kind: 'wide', count: 8_000 });
  await world.advance(60_000);
  expect([countLists(world), table.isWide.value]).toEqual([0, true]);
  expect(tree.getChildList('/queue')).toMatchObject({ count: 8_000, bytes: 512_000, listed: null });
  void tree.listAnyway('/queue');
  await world.advance(3_000);
  expect(tree.getChildList('/queue')?.listed?.names).toHaveLength(8_000);
});

test.each([
  { outcome: 'waits for', children: 400, listed: 400 },
  { outcome: 'only counts', children: 4_000, listed: undefined },
])('after a huge mntr reply, a restored tree $outcome $children children', async ({ children, listed }) => {
  const record = vi.spyOn(ReadPolicy.prototype, 'record');
  onTestFinished(() => record.mockRestore());
  const world = await startWithQueue(children);
  for (const policy of new Set(record.mock.contexts as ReadPolicy[]))
    policy.record(createReadAccount('status'), 4, AUTOMATIC_BURST_BYTES);
  const tree = await world.openTree(['/', '/queue']);
  const list = tree.getChildList('/queue');
  expect([list?.count, list?.listed?.names.length]).toEqual([children, listed]);
});

test('a wide parent is listed once for each request, despite a higher setting, Refresh or a lost connection', async () => {
  const world = await startWithQueue(WIDE_PARENT_CHILDREN + 1);
  useAppStore().settings = { ...useAppStore().settings, wideNodeChildren: 1_000_000 };
  const table = world.openChildren('/queue');
  await world.advance(500);
  expect([countLists(world), table.isWide.value]).toEqual([0, true]);
  await loseConnection(world, 2, () => table.list(true));
  expect(getState(world)?.largeReadLoss).toMatchObject({ server: '127.0.0.1:2181' });
  void table.list();
  await world.advance(60_000);
  expect([countLists(world), table.isWide.value]).toEqual([1, true]);
  await useConnectionsStore().resumeLargeReads(world.connectionId);
  await world.advance(5_000);
  expect(countLists(world)).toBe(1);
  void table.list(true);
  await world.advance(5_000);
  expect([countLists(world), table.isWide.value]).toEqual([2, false]);
  expect(world.requests).not.toContain('getChildren2 /queue');
});

describe('a large value', () => {
  async function startWithLargeValue(bytes = 900_000): Promise<SubscriptionWorld> {
    const world = await SubscriptionWorld.start(['/a']);
    await world.set('/a', 'x'.repeat(bytes));
    await world.openTree(['/']);
    return world;
  }

  test('is read again without a notice after its click lost the connection', async () => {
    const world = await startWithLargeValue(400_000);
    await loseConnection(world, 1, () => world.openEditor('/a'));
    const editor = world.openEditor('/a');
    await world.advance(500);
    expect([editor.data.status.value, getState(world)?.largeReadLoss]).toEqual(['live', undefined]);
  });

  test('that is heavy waits after its loss, says why, and catches up by itself', async () => {
    const world = await startWithLargeValue();
    const editor = world.openEditor('/a');
    await world.advance(500);
    await loseConnection(world, 1, () => editor.data.refresh());
    await world.set('/a', 'y'.repeat(900_000));
    expect(await countBytes(world, () => world.advance(ONE_ADDRESS_WAIT_MS / 2))).toBeLessThan(50_000);
    expect(getState(world)?.largeReadLoss?.reason.text).toContain('wait for at least a minute');
    await world.advance(ONE_ADDRESS_WAIT_MS);
    expect([editor.data.status.value, getState(world)?.largeReadLoss]).toEqual(['live', undefined]);
  });

  test('is not read by itself during a pause, and catches up when that ends', async () => {
    const world = await startWithLargeValue(400_000);
    const editor = world.openEditor('/a');
    await world.advance(500);
    for (let n = 0; n < MAX_LOSSES; n++) await loseConnection(world, 1, () => editor.data.refresh());
    await world.set('/a', 'y'.repeat(400_000));
    expect(await countBytes(world, () => world.advance(60_000))).toBeLessThan(50_000);
    expect(editor.data.failure.value?.code).toBe('ReadWithheld');
    await world.advance(FIRST_PAUSE_MS);
    expect([editor.data.status.value, getState(world)?.largeReadLoss]).toEqual(['live', undefined]);
  });

  test('is read within the budget when the window is shown repeatedly, and a request does not wait for that', async () => {
    const world = await startWithLargeValue();
    const editor = world.openEditor('/a');
    await world.advance(100);
    const bytes = await countBytes(world, async () => {
      for (let n = 0; n < 10; n++) {
        for (const isVisible of [false, true]) (isWindowVisible as Ref<boolean>).value = isVisible;
        await world.advance(1_250);
      }
    });
    expect(bytes).toBeLessThan(2_000_000);
    expect([editor.data.status.value, editor.data.failure.value]).toEqual(['stale', null]);
    void editor.data.update();
    await world.advance(20);
    expect(editor.data.status.value).toBe('live');
  });
});

test('polls of 500 rows of 1 kB slow down, and do not delay the open znode', async () => {
  const world = await startWithQueue(500);
  for (let n = 0; n < 500; n++) await world.set(getItemPath(n), 'x'.repeat(1_000));
  const table = world.openChildren('/queue');
  table.order.value = { key: 'size', reversed: false };
  const editor = world.openEditor('/a');
  await world.advance(1_000);
  expect(await countBytes(world, () => world.advance(60_000))).toBeLessThan(AUTOMATIC_BYTES_PER_MINUTE / 2);
  expect([table.isDelayed.value, table.isStale.value, editor.acl.isDelayed.value]).toEqual([true, false, false]);
});

test('polls that the budget has stopped do not mark a watched list as delayed', async () => {
  const world = await SubscriptionWorld.start(['/a']);
  const options = {
    connectionId: world.connectionId,
    path: '/a',
    isShown: () => true,
    getOrder: () => NATURAL_NAME_ORDER,
  };
  const { subscription } = mount(() => subscribeToChildList(options));
  await world.advance(100);
  const wait = vi.spyOn(ReadPolicy.prototype, 'getWaitMs').mockReturnValue(5_000);
  onTestFinished(() => wait.mockRestore());
  expect(await world.recordRequests(() => world.advance(20_000))).toEqual([]);
  expect([subscription.status.value, subscription.isDelayed.value]).toEqual(['live', false]);
});

test('counting the subtree of a leaf does not make the server scan its znodes', async () => {
  const world = await SubscriptionWorld.start(['/a', '/a/b']);
  const count = (path: string) =>
    world.run(getBackend().call('tree.countNodes', { connectionId: world.connectionId, path }));
  expect([await count('/a/b'), await count('/a')]).toEqual([{ nodes: 1 }, { nodes: 2 }]);
  expect(world.requests.filter((request) => request.startsWith('getAll'))).toEqual(['getAllChildrenNumber /a']);
});
