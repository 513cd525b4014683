/** Tests unread changes from the window's stores to the embedded server, with the requests that they cost. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { ref, toRaw, watchEffect, type Ref } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useBookmarksStore } from '#app/workbench/view/stores/bookmarks.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useUnreadStore } from '#app/znodes/view/stores/unread.ts';
import { MAX_FOLLOWED_ZNODES } from '#app/znodes/view/unread/tracker.ts';
import { OPEN_ACL } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { mount } from '../../unit/app/shared/view/connected-stores.ts';
import { toUtf8Bytes } from '../../unit/app/shared/view/fake-api.ts';
import '../../unit/app/shared/view/load-features.ts';
import { OWNER_ACL, SubscriptionWorld } from './world.ts';

async function start(paths: readonly string[], chroot = '') {
  vi.stubGlobal('window', Object.assign(new EventTarget(), { document: { hasFocus: () => true } }));
  vi.stubGlobal('localStorage', { getItem: () => null, setItem: () => undefined, removeItem: () => undefined });
  const world = await SubscriptionWorld.start(paths, chroot);
  const { connectionId } = world;
  const workbench = useWorkbenchStore();
  const unread = useUnreadStore();
  onTestFinished(() => {
    workbench.$dispose();
    vi.unstubAllGlobals();
  });
  workbench.show(connectionId);
  useBookmarksStore().start();
  unread.start();
  await import('#app/znodes/view/unread/track-connection.ts');
  await world.advance(1_000);

  const listMarks = () => Object.fromEntries(paths.flatMap((path) => listMark(path)));
  const listMark = (path: string): [string, string][] => {
    const mark = unread.getMark(connectionId, path);
    return mark === undefined ? [] : [[path, mark]];
  };
  async function open(path: string): Promise<void> {
    workbench.openNode(connectionId, path, true);
    // As in the window, a tab learns that it is shown only when its component is updated.
    const isShown = ref(true);
    mount(() => watchEffect(() => (isShown.value = workbench.activePath(connectionId) === path)));
    world.openEditor(path, () => isShown.value);
    await world.advance(1_000);
  }
  async function addFavourites(favourites: string[]): Promise<void> {
    useBookmarksStore().change(connectionId, { add: { favourites } });
    await world.advance(1_000);
  }
  async function watch(path: string): Promise<void> {
    await world.run(getBackend().call('watches.add', { connectionId, path, kind: 'recursive' }));
    await world.advance(1_000);
  }
  return { world, connectionId, unread, listMarks, open, addFavourites, watch };
}

test('a change in front stays unread until the user leaves the tab in a focused window', async () => {
  const { world, listMarks, open } = await start(['/a', '/b']);
  await open('/a');
  window.dispatchEvent(new Event('blur'));
  await world.set('/a', 'two');
  await world.advance(3_000);
  await open('/b');
  expect(listMarks()).toEqual({ '/a': 'changed' });

  window.dispatchEvent(new Event('focus'));
  await open('/a');
  expect(listMarks()).toEqual({ '/a': 'changed' });
  await open('/b');
  expect(listMarks()).toEqual({});
});

test('a row marks a znode that was opened, and no other', async () => {
  const { world, connectionId, listMarks, open } = await start(['/a', '/b']);
  await world.openTree(['/']);
  await open('/a');
  useWorkbenchStore().closeTab(connectionId, '/a');
  for (const path of ['/a', '/b']) await world.set(path, 'two');
  await world.advance(10_000);
  expect(listMarks()).toEqual({ '/a': 'changed' });
});

test('a minute at rest reads 100 stats and no value, and none while the setting is off', async () => {
  const paths = Array.from({ length: 120 }, (_, index) => `/n${index}`);
  const { world, listMarks, addFavourites } = await start(paths);
  await addFavourites(paths);
  await world.set('/n1', 'two');
  await world.setAcl('/n2', OWNER_ACL);
  const requests = await world.recordRequests(() => world.advance(60_000));
  expect(requests.toSorted()).toEqual(
    paths
      .slice(0, 100)
      .map((path) => `exists ${path}`)
      .sort(),
  );
  expect(listMarks()).toEqual({ '/n1': 'changed' });

  useAppStore().settings = { ...useAppStore().settings, markUnreadChanges: false };
  await vi.dynamicImportSettled();
  expect(await world.recordRequests(() => world.advance(60_000))).toEqual([]);
  expect(listMarks()).toEqual({});
});

test('a hidden window reads no stats until it gets the focus, which can precede its visibility', async () => {
  const { world, listMarks, addFavourites } = await start(['/a']);
  const isVisible = toRaw(isWindowVisible) as Ref<boolean>;
  onTestFinished(() => void (isVisible.value = true));
  await addFavourites(['/a']);
  isVisible.value = false;
  await world.set('/a', 'two');
  expect(await world.recordRequests(() => world.advance(61_000))).toEqual([]);

  window.dispatchEvent(new Event('focus'));
  await world.advance(10);
  isVisible.value = true;
  await world.advance(1_000);
  expect(listMarks()).toEqual({ '/a': 'changed' });
});

test('closing a connection that another window shows keeps what was seen of its favourites', async () => {
  const { world, connectionId, addFavourites } = await start(['/a', '/b']);
  const listStoredPaths = async () => {
    const { favourites } = await world.run(getBackend().call('unread.load', { connectionId, knownLineage: null }));
    return favourites.map(({ path }) => path);
  };
  await addFavourites(['/a', '/b']);
  useBookmarksStore().toggleFavourite(connectionId, '/b');
  await world.advance(1_000);
  expect(await listStoredPaths()).toEqual(['/a']);

  replaceNextResult('connections.close', null);
  await world.run(useConnectionsStore().close(connectionId));
  await world.advance(1_000);
  expect(await listStoredPaths()).toEqual(['/a']);
});

test.for(['', '/root'])("the app's own writes get no mark, with the chroot '%s'", async (chroot) => {
  const own = ['/w/data', '/w/acl', '/w/old', '/w/new'];
  const { world, connectionId, unread, addFavourites, watch } = await start(['/w', ...own.slice(0, 3)], chroot);
  await addFavourites(own);
  await watch('/w');
  const { call } = getBackend();
  await world.run(call('node.write', { connectionId, path: '/w/data', data: toUtf8Bytes('two'), version: 0 }));
  await world.run(call('acl.write', { connectionId, path: '/w/acl', acl: [...OPEN_ACL], aversion: 0 }));
  await world.run(call('node.rename', { connectionId, path: '/w/old', to: '/w/new' }));
  await world.advance(60_000);
  expect(unread.listMarkedPaths(connectionId)).toEqual([]);

  await world.set('/w/data', 'three');
  await world.setAcl('/w/acl', OPEN_ACL);
  await world.delete('/w/new');
  await world.create('/w/old');
  await world.advance(60_000);
  expect(own.map((path) => unread.getMark(connectionId, path))).toEqual([
    'changed',
    'aclChanged',
    'created',
    'deleted',
  ]);
});

test('a watch marks the ancestors of a change, but not of an ephemeral znode or a heartbeat', async () => {
  const paths = ['/w', '/w/config', '/w/config/a', '/w/live', '/w/live/beat', '/w/starred'];
  const { world, connectionId, unread, listMarks, addFavourites, watch } = await start(paths);
  await addFavourites(['/w/starred']);
  await watch('/w');
  await world.set('/w/config/a', 'two');
  await world.run(world.other.create('/w/live/member', null, { mode: CreateMode.EPHEMERAL }));
  for (let beat = 0; beat < 10; beat++) {
    for (const path of ['/w/live/beat', '/w/starred']) await world.set(path, String(beat));
    await world.advance(1_000);
  }
  await world.advance(2_000);

  expect(listMarks()).toEqual({ '/w/config/a': 'changed', '/w/live/beat': 'often', '/w/starred': 'changed' });
  expect(['/w/config', '/w/live'].map((path) => unread.getMark(connectionId, path, 'collapsed'))).toEqual([
    'below',
    undefined,
  ]);
  unread.dismissAll();
  expect(listMarks()).toEqual({});
});

test('a watch marks no item of a queue that comes or goes, unless it was opened', async () => {
  const taken = '/q/n-0000000001';
  const opened = '/q/n-0000000002';
  const edited = '/q/n-0000000003';
  const added = '/q/n-0000000004';
  const { world, connectionId, unread, open, watch } = await start(['/q', taken, opened, edited]);
  await open(opened);
  await open('/q');
  await watch('/q');
  await world.create(added, '/q/settings');
  await world.set(edited, 'two');
  for (const path of [taken, opened]) await world.delete(path);
  await world.advance(3_000);

  expect(unread.listMarkedPaths(connectionId).toSorted()).toEqual([opened, edited, '/q/settings']);
});

test('an expanded row is marked for a deleted child, but not for one that has its own row', async () => {
  const { world, connectionId, unread, watch } = await start(['/w', '/w/a', '/w/b']);
  await watch('/w');
  await world.set('/w/a', 'two');
  await world.advance(3_000);
  expect(unread.getMark(connectionId, '/w', 'expanded')).toBeUndefined();

  await world.delete('/w/b');
  await world.advance(3_000);
  expect(unread.getMark(connectionId, '/w', 'expanded')).toBe('childDeleted');
});

test('a mark survives an outage, and a change during it is found on reconnecting', async () => {
  const { world, listMarks, addFavourites } = await start(['/a', '/b']);
  await addFavourites(['/a', '/b']);
  await world.set('/a', 'two');
  window.dispatchEvent(new Event('focus'));
  await world.advance(1_000);
  world.network.setDown(true);
  await world.set('/b', 'two');
  await world.advance(2_000);
  expect(listMarks()).toEqual({ '/a': 'changed' });

  world.network.setDown(false);
  await world.advance(10_000);
  expect(listMarks()).toEqual({ '/a': 'changed', '/b': 'changed' });
});

/** Replaces the result of the next call with this name. */
function replaceNextResult(replacedName: string, result: unknown): void {
  const backend = getBackend();
  const { call } = backend;
  const spy = vi.spyOn(backend, 'call').mockImplementation(async (name, params, options) => {
    if (name !== replacedName) return call(name, params, options);
    spy.mockRestore();
    return result as never;
  });
}

test('the mark of an own write whose reply came late goes away when the app reports a write there', async () => {
  const { world, connectionId, listMarks, watch } = await start(['/a', '/a/b']);
  await watch('/a');
  const write = (path: string) =>
    world.run(getBackend().call('node.write', { connectionId, path, data: null, version: 0 }));
  replaceNextResult('unread.findOwn', [false]);
  await write('/a/b');
  await world.advance(2_000);
  expect(listMarks()).toEqual({ '/a/b': 'changed' });

  await write('/a');
  await world.advance(2_000);
  expect(listMarks()).toEqual({});
});

test('a session on another ensemble starts without marks', async () => {
  const { world, listMarks, addFavourites, watch } = await start(['/a']);
  await addFavourites(['/a']);
  await watch('/a');
  await world.set('/a', 'two');
  await world.advance(2_000);
  expect(listMarks()).toEqual({ '/a': 'changed' });

  replaceNextResult('unread.load', { lineage: 'other', favourites: [] });
  world.network.setDown(true);
  await world.advance(2_000);
  world.network.setDown(false);
  await world.advance(10_000);
  expect(listMarks()).toEqual({});
});

test("on another ensemble, a background tab's old value neither gets a mark nor hides a change", async () => {
  const { world, connectionId, listMarks, open } = await start(['/a', '/b']);
  const workbench = useWorkbenchStore();
  const value = await world.run(getBackend().call('node.read', { connectionId, path: '/a' }));
  replaceNextResult('node.read', { ...value, stat: { ...value.stat, czxid: 1_000n, mzxid: 1_000n } });
  await open('/a');
  await open('/b');
  replaceNextResult('unread.load', { lineage: 'other', favourites: [] });
  world.network.setDown(true);
  await world.advance(2_000);
  world.network.setDown(false);
  await world.advance(10_000);

  workbench.openNode(connectionId, '/a');
  await world.advance(1_000);
  expect(listMarks()).toEqual({});
  await world.set('/a', 'two');
  await world.advance(3_000);
  expect(listMarks()).toEqual({ '/a': 'changed' });
});

test('a watch that reports too many znodes displaces the oldest marks, but not that of a favourite', async () => {
  const { world, connectionId, unread, addFavourites, watch } = await start(['/w', '/w/starred']);
  await addFavourites(['/w/starred']);
  await watch('/w');
  await world.set('/w/starred', 'two');
  for (let at = 0; at <= MAX_FOLLOWED_ZNODES; at += 100) {
    await world.create(...Array.from({ length: 100 }, (_, index) => `/w/n${at + index}`));
    await world.advance(1_000);
  }
  expect(unread.listMarkedPaths(connectionId)).toHaveLength(MAX_FOLLOWED_ZNODES);
  expect(['/w/starred', '/w/n0'].map((path) => unread.getMark(connectionId, path))).toEqual(['changed', undefined]);
});
