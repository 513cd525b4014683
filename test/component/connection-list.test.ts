/** Tests collapsing, renaming and reordering the saved connections on the start page. */

import { createPinia } from 'pinia';
import { expect, test } from 'vitest';
import { h } from 'vue';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { getQualifiedProfileName } from '#app/connections/contract/profile-name.ts';
import { useConnectionListStore } from '#app/connections/view/stores/connection-list.ts';
import StartPage from '#app/window/view/pages/StartPage.vue';
import { click, fill, findControl, isDisabled, press, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const STORAGE_KEY = 'zooscope.connectionList';
const SAVED = ['dev/a', 'dev/b', 'prod/c', 'prod/d'];

async function openStartPage(stored?: string) {
  if (stored !== undefined) localStorage.setItem(STORAGE_KEY, stored);
  const { harness, show } = await openWindow({ group: 'dev', name: 'a' });
  for (const [group = '', name = ''] of SAVED.slice(1).map((each) => each.split('/')))
    await harness.call('profiles.save', {
      ...PROFILE_DEFAULTS,
      id: null,
      auth: [],
      connectString: 'zk:2181',
      group,
      name,
    });
  await show(() => h(StartPage));
  await findControl('d');
  return { listSaved: async () => (await harness.call('profiles.list', {})).map(getQualifiedProfileName) };
}

const readList = (): string =>
  [...document.querySelectorAll('.toggle .truncate, .open .truncate')].map(({ textContent }) => textContent).join(' ');

async function move(name: string, key: 'ArrowUp' | 'ArrowDown'): Promise<void> {
  await (await findControl(name)).trigger('keydown', { key, code: key, shiftKey: true, altKey: true });
}

test('connections and groups move with the keyboard, and the saved connections keep their order', async () => {
  const { listSaved } = await openStartPage();
  await move('c', 'ArrowDown');
  await move('d', 'ArrowUp');
  await move('prod', 'ArrowUp');
  expect(readList()).toBe('prod d c dev a b');
  expect(await listSaved()).toEqual(SAVED);

  const { layout } = useConnectionListStore();
  expect(useConnectionListStore(createPinia()).layout).toEqual(layout);
});

test('a collapsed group hides its connections, except from the filter', async () => {
  await openStartPage();
  await click('dev');
  expect(readList()).toBe('dev prod c d');
  await fill(/^Filter by name/, 'dev');
  expect(readList()).toBe('dev a b');
  await fill(/^Filter by name/, '');
  await press(/^dev/, 'ArrowRight');
  expect(readList()).toBe('dev a b prod c d');
});

test('the first control of a filtered list opens the first match', async () => {
  await openStartPage();
  await findControl('Actions for group prod');
  await fill(/^Filter by name/, 'prod');
  expect(document.querySelector('.profiles button:not([disabled])')?.textContent.trim()).toBe('c');
});

test('a rename warns about scripts, refuses a taken name, and keeps the position and folding', async () => {
  const { listSaved } = await openStartPage(
    '{"version":1,"groupNames":["prod","dev"],"profileIds":[],"collapsedKeys":["group dev"]}',
  );
  await press(/^dev/, 'F2');
  await waitForText('GROUP/NAME');
  await fill('Name', 'prod');
  expect(await isDisabled('Rename')).toBe(true);
  await fill('Name', ' ci ');
  await click('Rename');
  await waitFor(() => expect(readList()).toBe('prod c d ci'));
  expect(await listSaved()).toEqual(['ci/a', 'ci/b', 'prod/c', 'prod/d']);
});

test('a damaged layout is ignored', async () => {
  await openStartPage('{"version":1,"groupNames":7}');
  expect(readList()).toBe('dev a b prod c d');
});
