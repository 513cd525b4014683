/** Edge cases of the subscription mechanism: actions during faults, busy znodes, and changes that no watch reports. */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { ref } from 'vue';
import { useAclStore } from '#app/acl/view/stores/acl.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { OPEN_ACL, READ_ACL } from '#core/model/acl.ts';
import { useConfigSubscription } from '#features/configuration/view/config-subtree.ts';
import { mount } from '../../unit/app/shared/view/connected-stores.ts';
import { toUtf8Bytes } from '../../unit/app/shared/view/fake-api.ts';
import { ADMIN_ACL, OWNER_ACL, SubscriptionWorld, toText } from './world.ts';

const listPaths = (parent: string, length: number): string[] => Array.from({ length }, (_, n) => `${parent}/n-${n}`);
const changeSettings = (changes: object): void =>
  void (useAppStore().settings = { ...useAppStore().settings, ...changes });

function openKeyValues({ connectionId }: SubscriptionWorld, path: string, isShown = () => true) {
  const subtree = { connectionId, path, nodesMax: 20_000 };
  return mount(() => ({ subscription: useConfigSubscription(() => subtree, { isShown }) }));
}

test.each([
  ['data', (world: SubscriptionWorld) => world.set('/a', 'two')],
  ['children', (world: SubscriptionWorld) => world.create('/a/x')],
] as const)("closed tabs leave only the user's %s watch, which still fires", async (kind, change) => {
  const world = await SubscriptionWorld.start(['/a']);
  const idleWatches = await world.countWatches();
  const views = [world.openEditor('/a'), world.openChildren('/a')];
  await world.advance(100);
  await world.run(getBackend().call('watches.add', { connectionId: world.connectionId, path: '/a', kind }));
  for (const view of views) view.close();
  await world.advance(1_000);
  expect(await world.countWatches()).toBe(idleWatches + 1);
  await change(world);
  expect(await world.countWatches()).toBe(idleWatches);
});

// Before 3.9, a server would remove the persistent watch together with the one-time watch.
test("a closed tab sends no removal for a znode that has the user's persistent watch", async () => {
  const world = await SubscriptionWorld.start(['/a']);
  const editor = world.openEditor('/a');
  await world.advance(100);
  await world.run(
    getBackend().call('watches.add', { connectionId: world.connectionId, path: '/a', kind: 'persistent' }),
  );
  const requests = await world.recordRequests(() => {
    editor.close();
    return world.advance(1_000);
  });
  expect(requests.filter((request) => request.includes('Watches'))).toEqual(['checkWatches /a']);
});

describe('after a disconnect', () => {
  test('an empty Children tab that was refreshed meanwhile is live again', async () => {
    const world = await SubscriptionWorld.start(['/a']);
    const table = world.openChildren('/a');
    await world.advance(100);
    world.network.setDown(true);
    await world.advance(1_000);
    void table.list();
    await world.advance(60_000);
    world.network.setDown(false);
    await world.advance(40_000);
    expect([table.isStale.value, table.failure.value]).toEqual([false, null]);
  });

  test('a Children tab whose last child was deleted meanwhile shows no error', async () => {
    const world = await SubscriptionWorld.start(['/a', '/a/member']);
    const table = world.openChildren('/a');
    await world.advance(200);
    world.network.setDown(true);
    await world.advance(1_000);
    void table.list();
    await world.delete('/a/member');
    await world.advance(60_000);
    world.network.setDown(false);
    await world.advance(40_000);
    expect([table.count.value, table.isStale.value, table.failure.value]).toEqual([0, false, null]);
  });

  test('a znode that was opened or expanded meanwhile is loaded', async () => {
    const world = await SubscriptionWorld.start(['/a', '/a/b']);
    const tree = await world.openTree(['/']);
    world.network.setDown(true);
    await world.advance(1_000);
    const editor = world.openEditor('/a');
    void tree.expand(tree.model.locate('/a') ?? expect.unreachable());
    await world.advance(60_000);
    world.network.setDown(false);
    await world.advance(15_000);
    expect([editor.data.status.value, editor.acl.status.value, tree.isStale.value]).toEqual(['live', 'live', false]);
    expect(tree.listVisiblePaths()).toContain('/a/b');
  });
});

describe('an open znode', () => {
  test('shows quota statistics that change without changing their length', async () => {
    const world = await SubscriptionWorld.start(['/a', '/zookeeper/quota/a']);
    const path = '/zookeeper/quota/a/zookeeper_stats';
    await world.run(world.other.create('/zookeeper/quota/a/zookeeper_limits', toUtf8Bytes('count=9,bytes=-1')));
    await world.run(world.other.create(path, toUtf8Bytes('count=0,bytes=0')));
    const editor = world.openEditor(path);
    await world.advance(100);
    await world.create('/a/b');
    await world.advance(30_000);
    const { data } = await world.run(world.other.getData(path));
    expect([editor.data.status.value, editor.getText()]).toEqual(['live', toText(data)]);
  });

  test('does not read its large data again when only its children change', async () => {
    const world = await SubscriptionWorld.start(['/a']);
    await world.set('/a', 'x'.repeat(500_000));
    await world.openTree(['/', '/a']);
    world.openEditor('/a');
    await world.advance(100);
    const requests = await world.recordRequests(async () => {
      for (const path of listPaths('/a', 50)) {
        await world.create(path);
        await world.advance(100);
      }
    });
    expect(requests.filter((request) => /^(getData|multiRead) \/a$/.test(request)).length).toBe(0);
  });

  test('gets a watch although a key/value table has used up the limit', async () => {
    const world = await SubscriptionWorld.start(['/a', '/config', ...listPaths('/config', 2_000)]);
    openKeyValues(world, '/config');
    await world.advance(2_250);
    const editor = world.openEditor('/a');
    await world.advance(50);
    await world.set('/a', 'two');
    await world.advance(100);
    expect(editor.getText()).toBe('two');
  });

  test.each(['persistent', 'recursive'] as const)("leaves the user's %s watch when it closes", async (kind) => {
    const world = await SubscriptionWorld.start(['/a']);
    const { connectionId } = world;
    const editor = world.openEditor('/a');
    await world.advance(100);
    await world.run(getBackend().call('watches.add', { connectionId, path: '/a', kind }));
    editor.close();
    await world.advance(1_000);
    await world.set('/a', 'two');
    await world.set('/a', 'three');
    expect(await getBackend().call('watches.list', { connectionId })).toMatchObject([{ events: 2 }]);
  });

  test('keeps the entries for a recursive ACL change when another client changes its ACL', async () => {
    const world = await SubscriptionWorld.start(['/a', '/a/b']);
    world.openEditor('/a');
    await world.advance(100);
    const acls = useAclStore();
    acls.setSubtreeMode(world.connectionId, '/a', 'replace');
    await world.setAcl('/a', READ_ACL);
    await world.advance(2_500);
    const doc = acls.doc(world.connectionId, '/a');
    expect(doc?.draft ?? doc?.base?.acl).toEqual(OPEN_ACL);
  });
});

describe('visible rows', () => {
  async function startWithDeniedRows() {
    const paths = listPaths('/a', 36);
    const world = await SubscriptionWorld.start(['/a', ...paths]);
    world.openEditor('/a');
    const table = world.openChildren('/a');
    await world.advance(1_000);
    for (const path of paths) await world.setAcl(path, OWNER_ACL);
    return { world, table, paths };
  }

  test('show within ten seconds that a recursive ACL change has made them unreadable', async () => {
    const { world, table, paths } = await startWithDeniedRows();
    await world.advance(10_000);
    const denied = paths.filter((_path, n) => table.summaryOf(`n-${n}`)?.value.kind === 'denied');
    expect([denied.length, table.isStale.value]).toEqual([36, false]);
  });

  test('are polled in one request again once they are readable again', async () => {
    const { world, paths } = await startWithDeniedRows();
    await world.advance(40_000);
    for (const path of paths) await world.setAcl(path, OPEN_ACL);
    await world.advance(40_000);
    expect((await world.recordRequests(() => world.advance(10_000))).length).toBe(5);
  });

  test('are marked as delayed if 200 large children are sorted by size', async () => {
    const paths = listPaths('/a', 200);
    const world = await SubscriptionWorld.start(['/a', ...paths]);
    for (const path of paths) await world.set(path, 'x'.repeat(1_500));
    const table = world.openChildren('/a');
    table.visibleRange.value = [0, 19];
    table.order.value = { key: 'size', reversed: false };
    await world.advance(1_000);
    expect(table.isDelayed.value).toBe(false);
    await world.advance(12_000);
    expect(table.isDelayed.value).toBe(true);
    table.order.value = { key: 'name', reversed: false };
    await world.advance(20_000);
    expect(table.isDelayed.value).toBe(false);
  });

  test.each(['name', 'size'] as const)(
    'keep the cursor and the scroll position when others add a child, in descending order of %s',
    async (by) => {
      const world = await SubscriptionWorld.start(['/a', '/a/b', '/a/c', '/a/d']);
      const table = world.openChildren('/a');
      table.order.value = { key: by, reversed: by === 'name' };
      await world.advance(500);
      table.active.value = 1;
      table.visibleRange.value = [1, 2];
      await world.create('/a/e');
      await world.advance(500);
      expect([table.active.value, table.names.value?.at(2)]).toEqual([2, 'c']);
      expect(table.shift.value).toEqual({ rows: 1 });
      await world.delete('/a/c');
      await world.advance(500);
      expect(table.active.value).toBe(-1);
    },
  );

  test('of a busy queue cause at most 100 requests per second after the first burst', async () => {
    const paths = listPaths('/queue', 3_100);
    const world = await SubscriptionWorld.start(['/queue', ...paths.slice(0, 100)]);
    await world.openTree(['/', '/queue']);
    world.openChildren('/queue');
    await world.advance(1_000);
    const turnOver = async (from: number, to: number): Promise<void> => {
      for (let at = from; at < to; at += 20) {
        await world.create(...paths.slice(100 + at, 120 + at));
        await world.run(Promise.all(paths.slice(at, at + 20).map((path) => world.other.delete(path, -1))));
        await world.advance(100);
      }
    };
    await turnOver(0, 1_000);
    const startMs = world.nowMs;
    const requests = await world.recordRequests(() => turnOver(1_000, 3_000));
    expect(requests.length / ((world.nowMs - startMs) / 1_000)).toBeLessThanOrEqual(100);
  });
});

describe('a key/value table', () => {
  test('sends at most 100 requests per second while 300 values change every second', async () => {
    const paths = listPaths('/offsets', 300);
    const world = await SubscriptionWorld.start(['/offsets', ...paths]);
    openKeyValues(world, '/offsets');
    await world.advance(1_000);
    const requests = await world.recordRequests(async () => {
      for (let n = 0; n < 30; n++) {
        await world.run(Promise.all(paths.map((path) => world.other.setData(path, toUtf8Bytes(`${n}`), -1))));
        await world.advance(1_000);
      }
    });
    expect(requests.length / 30).toBeLessThanOrEqual(100);
  });

  test.each([
    ['no permission', OWNER_ACL],
    ['only ADMIN permission', ADMIN_ACL],
  ])('stays within five requests per second beside the tree for znodes with %s', async (_name, acl) => {
    const paths = listPaths('/a', 10);
    const world = await SubscriptionWorld.start(['/a', ...paths]);
    for (const path of paths) await world.setAcl(path, acl);
    await world.openTree(['/', '/a', ...paths]);
    openKeyValues(world, '/a');
    world.openEditor('/a/n-0');
    await world.advance(30_000);
    expect((await world.recordRequests(() => world.advance(20_000))).length).toBeLessThanOrEqual(100);
  });

  test('is marked as delayed if it has too many large values to poll', async () => {
    const paths = listPaths('/a', 200);
    const world = await SubscriptionWorld.start(['/a', ...paths]);
    for (const path of paths) await world.set(path, 'x'.repeat(1_500));
    const { subscription } = openKeyValues(world, '/a');
    await world.advance(1_000);
    await world.advance(12_000);
    expect(subscription.value?.isDelayed.value).toBe(true);
  });

  test('leaves no watch after it is hidden during a disconnect', async () => {
    const world = await SubscriptionWorld.start(['/a', ...listPaths('/a', 300)]);
    const before = await world.countWatches();
    const isShown = ref(true);
    openKeyValues(world, '/a', () => isShown.value);
    await world.advance(1_000);
    world.network.setDown(true);
    isShown.value = false;
    await world.advance(2_000);
    world.network.setDown(false);
    await world.advance(15_000);
    expect(await world.countWatches()).toBe(before);
  });
});

describe('the tree', () => {
  test('keeps its expanded descendants while a znode briefly exceeds the limit for listing', async () => {
    const world = await SubscriptionWorld.start(['/a', ...listPaths('/a', 10), '/a/n-0/b']);
    changeSettings({ wideNodeChildren: 10 });
    const tree = await world.openTree(['/', '/a', '/a/n-0']);
    for (const path of ['/a/x', '/a/y']) await world.create(path).then(() => world.advance(1_000));
    for (const path of ['/a/x', '/a/y']) await world.delete(path);
    await world.advance(12_000);
    expect(tree.listVisiblePaths()).toContain('/a/n-0/b');
  });

  test('expands a znode that is expanded, collapsed and expanded again before the first reply', async () => {
    const world = await SubscriptionWorld.start(['/a', '/a/b']);
    const tree = await world.openTree(['/']);
    const node = tree.model.locate('/a') ?? expect.unreachable();
    const release = world.network.holdReplies();
    void tree.expand(node);
    await world.advance(100);
    tree.collapse(node);
    void tree.expand(node);
    await world.advance(100);
    release();
    await world.advance(1_000);
    expect(tree.listVisiblePaths()).toContain('/a/b');
  });

  test('expands only the clicked row of a znode that is also an extra root', async () => {
    const world = await SubscriptionWorld.start(['/a', '/a/b', '/a/b/c']);
    await world.setAcl('/a', OWNER_ACL);
    const tree = await world.openTree(['/']);
    await world.run(tree.reveal('/a/b'));
    await world.setAcl('/a', OPEN_ACL);
    await world.advance(12_000);
    await world.run(tree.expand(tree.model.locateAll('/a/b')[1] ?? expect.unreachable()));
    expect(tree.model.locateAll('/a/b').map((node) => tree.model.isExpanded(node))).toEqual([false, true]);
  });
});

describe('without Auto-refresh', () => {
  test('a slow reply does not replace stale data', async () => {
    const world = await SubscriptionWorld.start(['/a', '/a/b']);
    changeSettings({ liveRefresh: false });
    const editor = world.openEditor('/a');
    await world.advance(100);
    await world.set('/a', 'two');
    const release = world.network.holdReplies();
    await world.advance(6_000);
    release();
    await world.advance(1_000);
    expect([editor.data.status.value, editor.getText()]).toEqual(['stale', 'one']);
  });
});
