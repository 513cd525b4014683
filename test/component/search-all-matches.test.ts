/** Tests that an action on all matches waits for the search, and says if matches may be missing. */

import { expect, test } from 'vitest';
import { h } from 'vue';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import SearchView from '#features/search/view/SearchView.vue';
import { useSearchStore } from '#features/search/view/store.ts';
import { click, fill, press, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const WARNING = 'These may not be all matches';

/** Starts a search that has reported one of two matches. */
async function startSearch() {
  const { harness, connectionId, show, holdCalls } = await openWindow();
  for (const path of ['/a', '/b']) harness.ensemble.put(path, 'host=db-7');
  await show(() => h(SearchView, { connectionId }));
  const { search } = useSearchStore().of(connectionId);
  const held = holdCalls('search.run');
  await fill('Filter', 'value db-7');
  await press('Filter', 'Enter');
  search.hits = [{ path: '/a', stat: null, excerpt: null }];

  function finish(): void {
    search.hits = [];
    held.release();
  }
  return { harness, finish };
}

const waitForPaths = (paths: string[]) =>
  waitFor(() => expect(useDialogsStore().current).toMatchObject({ kind: 'changeValues', paths }));

test('Replace waits for a running search, and then has all matches', async () => {
  const { finish } = await startSearch();
  await click('Replace…');
  await waitForText('continues when the search has finished');
  expect(useDialogsStore().current).toBeNull();

  finish();
  await waitForPaths(['/a', '/b']);
  expect(useDialogsStore().current).toMatchObject({ found: { warning: undefined } });
});

test('Replace says that the search could not read a znode', async () => {
  const { harness, finish } = await startSearch();
  harness.ensemble.put('/private', 'host=db-7', [{ perms: 31, id: { scheme: 'digest', id: 'app:hash' } }]);
  await click('Replace…');
  finish();
  await waitForText(`${WARNING}. 1 znode could not be read`);
});

test('stopping the search drops a waiting Replace, and the next one says that the search stopped early', async () => {
  const { finish } = await startSearch();
  await click('Replace…');
  await click('Stop');
  expect(useDialogsStore().current).toBeNull();

  await click('Replace…');
  await waitForPaths(['/a']);
  await waitForText(`${WARNING}. Stopped early`);
  finish();
});
