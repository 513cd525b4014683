/** Fixed cases for the subscription mechanism, from the stores down to the server. */

import { describe, expect, test } from 'vitest';
import { ref } from 'vue';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useAclStore } from '#app/acl/view/stores/acl.ts';
import { getStaleResultAtMs } from '#app/subscriptions/view/znode-subscription.ts';
import { OPEN_ACL, Perms, READ_ACL } from '#core/model/acl.ts';
import { ADMIN_ACL, OWNER, OWNER_ACL, SubscriptionWorld } from './world.ts';

const listPaths = (parent: string, length: number): string[] => Array.from({ length }, (_, n) => `${parent}/n-${n}`);
const changeSettings = (changes: object): void =>
  void (useAppStore().settings = { ...useAppStore().settings, ...changes });

async function startWithEditor(path = '/a', isShown = () => true) {
  const world = await SubscriptionWorld.start(['/a', '/p', '/p/c']);
  const editor = world.openEditor(path, isShown);
  expect(editor.data.status.value).toBe('loading');
  await world.advance(10);
  expect(editor.data.status.value).toBe('live');
  return { world, editor, connectionId: world.connectionId };
}

describe('an open znode', () => {
  test('shows a write without waiting for a poll, and a new child or ACL after one round', async () => {
    const { world, editor } = await startWithEditor();
    await world.set('/a', 'two');
    expect(editor.getText()).toBe('two');
    await world.create('/a/first');
    await world.setAcl('/a', READ_ACL);
    await world.advance(2_250);
    expect(editor.getDoc().base?.stat).toMatchObject({ numChildren: 1, aversion: 1 });
    expect(editor.acl.value.value?.acl).toEqual(READ_ACL);
  });

  test('returns without a poll after it and its parent were deleted and recreated', async () => {
    const { world, editor } = await startWithEditor('/p/c');
    await world.delete('/p/c');
    await world.delete('/p');
    expect(editor.data.status.value).toBe('missing');
    await world.create('/p', '/p/c');
    await world.advance(300);
    expect([editor.data.status.value, editor.acl.status.value, editor.getDoc().gone]).toEqual(['live', 'live', false]);
  });

  test.each([
    ['all permissions', OWNER_ACL, 'denied'],
    ['all permissions but ADMIN', ADMIN_ACL, 'live'],
  ])('follows the loss and return of %s, and is not read again meanwhile', async (_name, acl, aclStatus) => {
    const { world, editor } = await startWithEditor();
    await world.openTree(['/']);
    await world.setAcl('/a', acl);
    await world.advance(4_500);
    expect([editor.data.status.value, editor.acl.status.value, editor.getDoc().base]).toEqual([
      'denied',
      aclStatus,
      null,
    ]);
    expect((await world.recordRequests(() => world.advance(10_000))).join()).not.toMatch(/(getData|multiRead) \/a/);
    await world.set('/a', 'two');
    await world.setAcl('/a', OPEN_ACL);
    await world.advance(2_250);
    expect(editor.getText()).toBe('two');
  });

  test('is read again as soon as credentials are added', async () => {
    const { world, editor, connectionId } = await startWithEditor();
    await world.setAcl('/a', OWNER_ACL);
    await world.advance(3_000);
    await world.run(getBackend().call('connections.addAuth', { connectionId, ...OWNER }));
    expect(editor.data.status.value).toBe('live');
  });

  test("shows the app's own ACL change in its stat without waiting for a round", async () => {
    const { world, editor, connectionId } = await startWithEditor();
    const params = { connectionId, path: '/a', acl: [...READ_ACL], aversion: 0 };
    await world.run(getBackend().call('acl.write', params));
    expect(editor.getDoc().base?.stat.aversion).toBe(1);
    expect(useAclStore().doc(connectionId, '/a')?.base?.acl).toEqual(READ_ACL);
  });

  test('never shows its old ACL again after a save, although no watch reports the write', async () => {
    const { world, connectionId } = await startWithEditor();
    const acls = useAclStore();
    // The second save comes too soon for the poll that follows the app's own writes.
    for (const acl of [[{ perms: Perms.READ | Perms.ADMIN, id: { scheme: 'world', id: 'anyone' } }], READ_ACL]) {
      acls.edit(connectionId, '/a', acl);
      expect(await world.run(acls.save(connectionId, '/a'))).toBe(true);
      expect(acls.doc(connectionId, '/a')?.base?.acl).toEqual(acl);
    }
  });

  test('shows the value of a client that resets it right after a save', async () => {
    const { world, editor } = await startWithEditor();
    await world.run(world.other.getData('/a', { watch: () => void world.other.setData('/a', null, -1) }));
    editor.type('TRIGGER');
    expect(await world.run(editor.save())).toBe(true);
    await world.advance(200);
    expect([editor.getText(), editor.getDoc().base?.stat.version]).toEqual(['', 2]);
  });

  test.each([
    ['a disconnect', 3_000],
    ['an expired session', 60_000],
    ['a lost link to the backend', 2_000],
  ])('is stale during %s, then catches up and keeps its draft', async (fault, durationMs) => {
    const { world, editor } = await startWithEditor();
    const setBroken = (is: boolean) => (fault.includes('link') ? world.setLinkOpen(!is) : world.network.setDown(is));
    editor.type('mine');
    setBroken(true);
    await world.set('/a', 'two');
    await world.advance(durationMs);
    expect([editor.data.status.value, editor.getDoc().failure]).toEqual(['stale', null]);
    setBroken(false);
    await world.advance(15_000);
    expect([editor.data.status.value, editor.getDoc().theirs?.stat.version]).toEqual(['live', 1]);
    await world.set('/a', 'three');
    expect([editor.getText(), editor.getDoc().theirs?.stat.version]).toEqual(['mine', 2]);
  });

  test('was current until the disconnect, however long ago it was read', async () => {
    const { world, editor } = await startWithEditor();
    const readAtMs = editor.data.currentAtMs.value ?? NaN;
    await world.advance(60_000);
    world.network.setDown(true);
    await world.advance(10_000);
    expect(((getStaleResultAtMs([editor.data]) ?? NaN) - readAtMs) / 1_000).toBeCloseTo(60, 0);
  });

  test('is stale within five seconds if the server stops replying', async () => {
    const { world, editor } = await startWithEditor();
    const release = world.network.holdReplies();
    await world.advance(5_000);
    expect(editor.data.status.value).toBe('stale');
    release();
    await world.advance(10);
    expect(editor.data.status.value).toBe('live');
  });
});

describe('without Auto-refresh', () => {
  test("another client's change marks the view as stale until the setting is turned on", async () => {
    const { world, editor } = await startWithEditor();
    changeSettings({ liveRefresh: false });
    await world.set('/a', 'two');
    await world.advance(3_000);
    expect([editor.data.status.value, editor.getText()]).toEqual(['stale', 'one']);
    changeSettings({ liveRefresh: true });
    await world.advance(10);
    expect([editor.data.status.value, editor.getText()]).toEqual(['live', 'two']);
  });

  test("the app's own write is still shown", async () => {
    const { world, connectionId } = await startWithEditor();
    changeSettings({ liveRefresh: false });
    const tree = await world.openTree(['/', '/p']);
    await world.run(getBackend().call('node.rename', { connectionId, path: '/p/c', to: '/p/d' }));
    await world.advance(500);
    expect(tree.listVisiblePaths()).toEqual(['/', '/a', '/p', '/p/d', '/zookeeper']);
    expect(tree.isStale.value).toBe(false);
  });
});

describe('the load on the server', () => {
  test.each(['closed', 'hidden', 'gone with its window'])('is zero once a view is %s', async (ending) => {
    const isShown = ref(true);
    const { world, editor } = await startWithEditor('/a', () => isShown.value);
    const before = await world.countWatches();
    if (ending === 'closed') editor.close();
    else if (ending === 'hidden') isShown.value = false;
    else world.setLinkOpen(false);
    expect(await world.recordRequests(() => world.advance(20_000))).toEqual(['removeWatches /a']);
    expect(await world.countWatches()).toBe(before - 1);
  });

  test('includes no watch of a view that closed before its first reply', async () => {
    const { world } = await startWithEditor();
    const before = await world.countWatches();
    const release = world.network.holdReplies();
    const editor = world.openEditor('/p');
    await world.advance(10);
    editor.close();
    await world.advance(500);
    release();
    await world.advance(500);
    expect(await world.countWatches()).toBe(before);
  });

  test('is reduced without removing a watch that the user is setting on the same path', async () => {
    const { world, editor, connectionId } = await startWithEditor();
    const release = world.network.holdReplies();
    const adding = getBackend().call('watches.add', { connectionId, path: '/a', kind: 'data' });
    editor.close();
    await world.advance(500);
    release();
    await world.run(adding);
    await world.advance(500);
    await world.set('/a', 'two');
    expect(await getBackend().call('watches.list', { connectionId })).toMatchObject([{ events: 1 }]);
  });

  test('is one request per round for a full window, and a changed row is read alone', async () => {
    const world = await SubscriptionWorld.start(['/a', '/b', ...listPaths('/a', 400), ...listPaths('/b', 400)]);
    await world.openTree(['/', '/a']);
    world.openEditor('/b');
    const table = world.openChildren('/b');
    await world.advance(1_000);
    expect(await world.recordRequests(() => world.advance(20_000))).toEqual(Array(10).fill('multiRead'));
    await world.set('/b/n-7', 'two');
    const requests = await world.recordRequests(() => world.advance(2_000));
    expect(requests).toEqual(['multiRead', 'exists /b/n-7', 'multiRead /b/n-7']);
    expect(table.summaryOf('n-7')?.value).toEqual({ kind: 'text', text: 'two' });
  });

  test('is at most four requests per second for 35 rows that cannot be batched, each polled within ten seconds', async () => {
    const paths = listPaths('/a', 35);
    const world = await SubscriptionWorld.start(['/a', ...paths]);
    for (const path of paths) await world.set(path, 'x'.repeat(2_000));
    world.openEditor('/a');
    world.openChildren('/a');
    await world.advance(1_000);
    for (let period = 0; period < 3; period++) {
      const requests = await world.recordRequests(() => world.advance(10_000));
      expect(requests.length).toBeLessThanOrEqual(40);
      expect(requests).toEqual(expect.arrayContaining(paths.map((path) => `exists ${path}`)));
    }
  });

  test('is one read a second for a value that keeps changing, which is never marked as stale', async () => {
    const { world, editor } = await startWithEditor();
    const statuses = new Set<string>();
    const requests = await world.recordRequests(async () => {
      for (let n = 1; n <= 100; n++) {
        await world.set('/a', `value ${n}`);
        await world.advance(100);
        statuses.add(editor.data.status.value);
      }
    });
    expect(requests.filter((request) => request === 'getData /a').length).toBeLessThan(20);
    expect([...statuses]).toEqual(['live']);

    await world.advance(3_000);
    expect(editor.getText()).toBe('value 100');
    await world.set('/a', 'after a pause');
    expect(editor.getText()).toBe('after a pause');
  });

  test('is shared by all child lists that keep changing', async () => {
    const parents = listPaths('', 10);
    const world = await SubscriptionWorld.start(parents);
    const tree = await world.openTree(['/', ...parents]);
    const requests = await world.recordRequests(async () => {
      for (let n = 0; n < 100; n++) {
        await world.create(...parents.map((parent) => `${parent}/c-${n}`));
        await world.advance(50);
      }
    });
    expect(requests.filter((request) => request.startsWith('getChildren')).length).toBeLessThan(70);
    await world.advance(2_000);
    expect(tree.model.rowCount).toBe(2 + 10 * 101);
  });

  test('includes no second listing of a wide znode until the user asks for it', async () => {
    const world = await SubscriptionWorld.start(['/a', ...listPaths('/a', 20)]);
    changeSettings({ wideNodeChildren: 10 });
    const isShown = ref(true);
    const table = world.openChildren('/a', () => isShown.value);
    await world.advance(10);
    expect([table.isWide.value, table.count.value]).toEqual([true, 20]);
    await world.run(table.list(true));
    const requests = await world.recordRequests(async () => {
      isShown.value = false;
      isShown.value = true;
      await world.advance(1_000);
      expect(table.isStale.value).toBe(false);
      await world.create('/a/new');
      await world.advance(10_000);
    });
    expect(requests.filter((request) => request.startsWith('getChildren'))).toEqual([]);
    expect([table.isStale.value, table.count.value, table.names.value?.length]).toEqual([true, 21, 20]);
    await world.run(table.list());
    expect([table.isStale.value, table.names.value?.length]).toEqual([false, 21]);
  });
});
