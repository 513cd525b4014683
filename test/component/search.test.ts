/** Tests the Search view's choice between names and data, and the paths that Go to path keeps from a search. */

import { expect, test, vi } from 'vitest';
import { h } from 'vue';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import { usePathListsStore } from '#app/tree/view/stores/path-lists.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import TitleBarNavigation from '#app/window/view/TitleBarNavigation.vue';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import SearchView from '#features/search/view/SearchView.vue';
import { useSearchStore } from '#features/search/view/store.ts';
import { click, fill, findControl, press, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const PATH_FIELD = 'Go to path or run a command';
const AGE_NOTE = 'Newer znodes may be missing';

async function openSearch(profile: Partial<ProfileDraft> = {}) {
  const window = await openWindow(profile);
  const { harness, connectionId } = window;
  for (const path of ['/apps', '/apps/orders', '/apps/billing', '/topics', '/topics/orders'])
    harness.ensemble.put(path);
  harness.ensemble.put('/apps/orders/pool', 'host=db-7');
  harness.ensemble.put('/topics/orders/db-7');
  await window.show(() => h('div', [h(TitleBarNavigation), h(SearchView, { connectionId })]));
  const state = useSearchStore().of(connectionId).search;
  return {
    ...window,
    async search(text?: string): Promise<string[]> {
      if (text !== undefined) await fill('Filter', text);
      await press('Filter', 'Enter');
      await waitFor(() => expect(state.walk.state.phase).toBe('done'));
      return state.hits.map(({ path }) => path);
    },
    async suggest(text: string): Promise<string[]> {
      const field = await findControl(PATH_FIELD);
      await field.trigger('blur');
      await field.trigger('focus');
      await fill(PATH_FIELD, text);
      return [...document.querySelectorAll('.navigation [role=option]')]
        .map(({ textContent }) => textContent.trim())
        .filter((label) => label.startsWith('/'));
    },
  };
}

const getFilter = async (): Promise<string> => (await findControl('Filter')).element.value;
const isChosen = async (name: string): Promise<boolean> =>
  (await findControl(name)).attributes('aria-checked') === 'true';

test('the switch chooses where words are searched, and writes that into the filter', async () => {
  const { search } = await openSearch();
  expect(await search('db-7')).toEqual(['/topics/orders/db-7']);
  await click('Data');
  expect(await search()).toEqual(['/apps/orders/pool']);
  expect(await getFilter()).toBe('value db-7');
  await search('below /apps host (db-7 or "a/b") not name x');
  expect(await getFilter()).toBe('below /apps value host (value db-7 or value "a/b") not name x');
  await fill('Filter', 'value~db.7 size < 5');
  await click('Names');
  expect(await getFilter()).toBe('name~db.7 size < 5');
  expect(await search()).toEqual(['/topics/orders/db-7']);
});

test('the switch follows a typed keyword, which leaves other words as names', async () => {
  const { search } = await openSearch();
  expect(await isChosen('Names')).toBe(true);
  expect(await search('value db-7 pool')).toEqual(['/apps/orders/pool']);
  expect(await isChosen('Data')).toBe(true);
});

test('Go to path finds every name after one search, and starts no scan by itself', async () => {
  const { harness, search, suggest } = await openSearch();
  const calls = vi.spyOn(harness.dispatcher, 'call');
  expect(await suggest('ord pool')).toEqual([]);
  expect(document.body.textContent).not.toContain(AGE_NOTE);
  expect(calls.mock.calls.map(([, name]) => name)).not.toContain('search.run');
  await search('billing');
  calls.mockClear();
  expect(await suggest('ord pool')).toEqual(['/apps/orders/pool']);
  expect(await suggest('no-such-name')).toEqual([]);
  await waitForText(AGE_NOTE);
  await findControl('Search the whole tree again for “no-such-name”');
  expect(calls.mock.calls.filter(([, name]) => name !== 'tree.stats')).toEqual([]);
});

test('Enter in Go to path searches for the fragments of a path, and then offers to search the data', async () => {
  const { harness, connectionId, suggest } = await openSearch();
  const { search } = useSearchStore().of(connectionId);
  const listHits = (): string[] => (search.walk.isActive ? [] : search.hits.map(({ path }) => path));
  harness.ensemble.put('/apps/billing/url', 'jdbc:mysql://db-9/invoices');

  await suggest('ord/pool');
  await press(PATH_FIELD, 'Enter');
  await waitFor(() => expect(listHits()).toEqual(['/apps/orders/pool']));

  await suggest('db-9/invoices');
  await press(PATH_FIELD, 'Enter');
  await waitForText('No znodes with a matching name');
  await click('Search in data');
  await waitFor(() => expect(listHits()).toEqual(['/apps/billing/url']));
});

test('on production, Enter in Go to path only fills in the filter', async () => {
  const { connectionId, suggest } = await openSearch({ environment: 'production' });
  await suggest('ord/pool');
  await press(PATH_FIELD, 'Enter');
  await waitFor(async () => expect(await getFilter()).toBe('path ord name pool'));
  expect(useSearchStore().of(connectionId).search).toMatchObject({ pendingAction: null, ran: '' });
});

test('a search that skips a subtree keeps no list, and that of a subtree does not replace a larger one', async () => {
  const { harness, connectionId, search, suggest } = await openSearch();
  await search('not below /topics billing');
  expect(usePathListsStore().of(connectionId)).toBeUndefined();
  await search('below /topics billing');
  expect(await suggest('db-7')).toEqual(['/topics/orders/db-7']);
  await waitForText('Names from the last search of /topics');
  await search('billing');
  harness.ensemble.put('/topics/refunds');
  await search('below /topics refunds');
  expect([await suggest('refunds'), await suggest('pool')]).toEqual([['/topics/refunds'], ['/apps/orders/pool']]);
});

test("the list follows the app's writes and the open tree, and forgets a result that no longer exists", async () => {
  const { harness, connectionId, search, suggest } = await openSearch();
  await search('pool');
  await harness.call('node.rename', { connectionId, path: '/apps/orders', to: '/apps/checkout' });
  await waitFor(async () => expect(await suggest('pool')).toEqual(['/apps/checkout/pool']));

  harness.ensemble.put('/fresh');
  const tree = useTreeStore().of(connectionId);
  tree.shownViews.value++;
  await tree.expandTo('/fresh');
  await tree.refresh('/');
  expect(await suggest('fresh')).toEqual(['/fresh']);

  harness.ensemble.remove('/topics/orders/db-7');
  expect(await suggest('db-7')).toEqual(['/topics/orders/db-7']);
  vi.spyOn(useTreeStore(), 'goTo').mockResolvedValue();
  await press(PATH_FIELD, 'Enter');
  await waitFor(async () => expect(await suggest('db-7')).toEqual([]));
});

test('Enter on text that starts with a slash opens exactly that path', async () => {
  const { connectionId, search, suggest } = await openSearch();
  await search('pool');
  await suggest('/pool');
  await press(PATH_FIELD, 'Enter');
  await waitFor(() => expect(useWorkbenchStore().activePath(connectionId)).toBe('/pool'));
});

test('the list names its gaps, survives a new session, and ends with other credentials', async () => {
  const { harness, connectionId, create, logIn, search, suggest } = await openSearch();
  create('/vault', 'digest:other:aGFzaA==:cdrwa');
  create('/vault/key', 'world:anyone:r');
  await search('billing');
  await harness.call('connections.reopen', { connectionId });
  expect(await suggest('pool')).toEqual(['/apps/orders/pool']);
  await waitForText('Some subtrees are not in the list');
  await logIn('ann');
  await waitFor(async () => expect(await suggest('pool')).toEqual([]));
});
