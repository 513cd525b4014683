/** Tests favourites and saved watches, from the UI's stores to the stored document. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWatchesStore } from '#app/watches/view/stores/watches.ts';
import { MAX_LABEL_LENGTH } from '#app/workbench/contract/bookmark-limits.ts';
import { findFavouritesByLabel } from '#app/workbench/core/bookmarks.ts';
import { useBookmarksStore } from '#app/workbench/view/stores/bookmarks.ts';
import { loadLegacyBookmarks } from '#app/workbench/view/stores/legacy-bookmarks.ts';
import { DEFAULT_WORKBENCH_LAYOUT, saveWorkbenchLayout } from '#app/workbench/view/stores/layout.ts';
import { createProfileDraft, createServiceHarness, type ServiceHarness } from '../../shared/service/service-harness.ts';
import { openHarnessWindow } from '../../shared/view/harness-window.ts';
import '../../shared/view/load-features.ts';

/** As b1b6aa7a stored them. */
const WATCHES = '{"version":1,"watches":[{"path":"/a","kind":"recursive"},{"path":"/b","kind":"persistent"}]}';
const MIGRATED = {
  favourites: ['/config', '/配置'],
  watches: [
    { path: '/a', kind: 'recursive' },
    { path: '/b', kind: 'persistent' },
  ],
};

const items = new Map<string, string>();
let harness: ServiceHarness;
let connectionId: string;
let profileId: string;

const settle = () => new Promise((resolve) => setTimeout(resolve));
const listStored = () => harness.call('bookmarks.list', {});

function storeLegacy(id: string, layout: object = { version: 2 }): void {
  items.set(`zooscope.layout.${id}`, JSON.stringify({ ...layout, tabs: ['/a'], favourites: MIGRATED.favourites }));
  items.set(`zooscope.watches.${id}`, WATCHES);
}

async function openWindow() {
  await openHarnessWindow(harness);
  const bookmarks = useBookmarksStore();
  bookmarks.start();
  await bookmarks.waitUntilLoaded(connectionId);
  await settle();
  return bookmarks;
}

beforeEach(async () => {
  items.clear();
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
    removeItem: (key: string) => items.delete(key),
  });
  harness = createServiceHarness();
  connectionId = await harness.open();
  profileId = (await harness.call('profiles.list', {}))[0]!.id;
});
afterEach(() => vi.unstubAllGlobals());

test.each([{}, { version: 2 }])('the entries of the layout %o move to the data folder, once', async (layout) => {
  storeLegacy(profileId, layout);
  const bookmarks = await openWindow();
  expect(bookmarks.of(connectionId)).toMatchObject(MIGRATED);
  expect([...items]).toEqual([[`zooscope.layout.${profileId}`, JSON.stringify({ ...layout, tabs: ['/a'] })]]);
  bookmarks.toggleFavourite(connectionId, '/config');
  await settle();
  expect((await openWindow()).of(connectionId).favourites).toEqual(['/配置']);
});

test("a closed connection is migrated too, but not another data folder's", async () => {
  const { id } = await harness.call('profiles.save', createProfileDraft({ name: 'closed' }));
  storeLegacy(id);
  storeLegacy('foreign');
  await openWindow();
  expect(await listStored()).toEqual([{ profileId: id, ...MIGRATED }]);
  expect(loadLegacyBookmarks('foreign')).toEqual(MIGRATED);
});

test('a migration merges with what another port has stored', async () => {
  await harness.call('bookmarks.change', { profileId, add: { favourites: ['/other', '/config'] } });
  storeLegacy(profileId);
  expect((await openWindow()).of(connectionId).favourites).toEqual(['/配置', '/other', '/config']);
});

test('a failed migration is reported and loses nothing, even if the layout is saved', async () => {
  storeLegacy(profileId);
  harness.stores.bookmarks.failing = true;
  await openWindow();
  expect(useToastsStore().toasts).toMatchObject([{ failure: { code: 'StoreFailed' } }]);
  saveWorkbenchLayout(profileId, DEFAULT_WORKBENCH_LAYOUT);
  harness.stores.bookmarks.failing = false;
  expect((await openWindow()).of(connectionId)).toMatchObject(MIGRATED);
});

test.each([
  '{',
  'null',
  WATCHES.replace(':1', ':2'),
  '{"version":1,"watches":[null,{"path":"a","kind":"recursive"},{"path":"/a"}]}',
])('invalid saved watches are ignored: %s', (text) => {
  items.set('zooscope.watches.p', text);
  expect(loadLegacyBookmarks('p')).toBeNull();
});

test('two windows that change favourites concurrently both keep their change, and see the other', async () => {
  const windows = [await openWindow(), await openWindow()];
  windows.forEach((each, at) => each.toggleFavourite(connectionId, `/from-${at}`));
  await settle();
  for (const each of windows) expect(each.of(connectionId).favourites).toEqual(['/from-1', '/from-0']);
});

test('a label makes a favourite, reaches other windows, and can be changed and removed', async () => {
  const one = await openWindow();
  const other = await openWindow();
  one.setLabel(connectionId, '/a', ' Orders\n\tdatabase ');
  await settle();
  expect(other.of(connectionId)).toMatchObject({ favourites: ['/a'], labels: { '/a': 'Orders database' } });

  other.setLabel(connectionId, '/a', '订单库');
  await settle();
  expect((await openWindow()).getLabel(connectionId, '/a')).toBe('订单库');

  one.setLabel(connectionId, '/a', '');
  await settle();
  expect(await listStored()).toEqual([{ profileId, favourites: ['/a'], watches: [] }]);
});

test('a label ends with its favourite, and outlasts other changes', async () => {
  const bookmarks = await openWindow();
  bookmarks.setLabel(connectionId, '/a', 'first');
  bookmarks.setLabel(connectionId, '/b', 'second');
  bookmarks.toggleFavourite(connectionId, '/a');
  bookmarks.toggleFavourite(connectionId, '/a');
  await settle();
  expect((await listStored())[0]?.labels).toEqual({ '/b': 'second' });
});

test('the backend refuses a label that is too long', async () => {
  const setLabel = (length: number) =>
    harness.call('bookmarks.change', {
      profileId,
      add: { favourites: ['/a'] },
      label: { path: '/a', text: 'x'.repeat(length) },
    });
  await setLabel(MAX_LABEL_LENGTH);
  await expect(setLabel(MAX_LABEL_LENGTH + 1)).rejects.toThrow();
  expect((await listStored())[0]?.labels?.['/a']).toHaveLength(MAX_LABEL_LENGTH);
});

test.each([
  ['orders', ['/exact', '/db']],
  ['DATA ord', ['/db']],
  ['订单', ['/cn']],
  ['.*', []],
  [' ', []],
])('the query %j finds the labels of %j', (query, expected) => {
  const labels = { '/db': 'Orders database', '/exact': 'Orders', '/cn': '生产订单库' };
  const favourites = ['/db', '/plain', '/exact', '/cn'];
  expect(findFavouritesByLabel({ favourites, watches: [], labels }, query)).toEqual(expected);
});

test('a favourite that cannot be stored is not shown as one', async () => {
  const bookmarks = await openWindow();
  harness.stores.bookmarks.failing = true;
  bookmarks.toggleFavourite(connectionId, '/a');
  await settle();
  expect([bookmarks.of(connectionId).favourites, useToastsStore().toasts.length]).toEqual([[], 1]);
});

test('saved watches are offered until they are resumed or dismissed, and forgotten when removed', async () => {
  storeLegacy(profileId);
  await openWindow();
  const watches = useWatchesStore();
  await watches.track(connectionId);
  expect(watches.getResumable(connectionId)).toEqual(MIGRATED.watches);
  await watches.add(connectionId, '/a', 'recursive');
  await watches.add(connectionId, '/c', 'persistent');
  expect(watches.getResumable(connectionId)).toMatchObject([{ path: '/b' }]);
  watches.dismissResumable(connectionId);
  await watches.remove(connectionId, watches.of(connectionId)[0]!.watchId);
  await harness.call('connections.close', { connectionId });
  await settle();
  expect(await listStored()).toMatchObject([{ watches: [{ path: '/c', kind: 'persistent' }] }]);

  ({ connectionId } = await harness.call('connections.open', { profileId }));
  await settle();
  await watches.track(connectionId);
  await watches.resume(connectionId);
  expect([watches.of(connectionId), watches.getResumable(connectionId)]).toMatchObject([[{ path: '/c' }], []]);
});

test('deleting a saved connection deletes its entry', async () => {
  await harness.call('bookmarks.change', { profileId, add: { favourites: ['/a'] } });
  await harness.call('connections.close', { connectionId });
  await harness.call('profiles.remove', { id: profileId });
  await settle();
  expect(await listStored()).toEqual([]);
});
