/** Tests what Go to path offers for a name, what Enter opens, and when the names are read. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { h } from 'vue';
import { PROFILE_DEFAULTS, type ProfileDraft } from '#app/connections/contract/connections.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import * as viewer from '#app/shared/view/base/viewer.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import StatusBar from '#app/window/view/StatusBar.vue';
import TitleBarNavigation from '#app/window/view/TitleBarNavigation.vue';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { listPathsFromRoot } from '#core/model/znode-path.ts';
import { useSearchStore } from '#features/search/view/store.ts';
import { click, fill, findControl, press, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const FIELD = 'Go to path or run a command';
const AGE_NOTE = 'Newer znodes may be missing';
const STATE = '/kafka/brokers/topics/orders/partitions/4/state';
const LEAVES = [STATE, '/kafka/brokers/ids/1', '/config/orders/stored.properties', '/config/shop/application.yml'];

const listTexts = (selector: string): string[] =>
  [...document.querySelectorAll(`.navigation ${selector}`)].map(({ textContent }) => textContent.trim());
const listPaths = (): string[] => listTexts('[role=option]').filter((label) => label.startsWith('/'));
const getSelected = (): string | undefined => listTexts('[aria-selected=true]')[0];

/** @param reported The number of znodes that the server reports. */
async function openField(reported: number | null = 5_000, profile: Partial<ProfileDraft> = {}, holdsRead = false) {
  const window = await openWindow(profile);
  const { harness, connectionId } = window;
  function put(path: string): void {
    for (const each of listPathsFromRoot(path)) if (!harness.ensemble.nodes.has(each)) harness.ensemble.put(each);
  }
  LEAVES.forEach(put);
  vi.spyOn(harness.client, 'readServerZnodeCount').mockResolvedValue(reported);
  const reads = window.holdCalls('tree.listPaths');
  if (!holdsRead) reads.release();
  await window.show(() => h(TitleBarNavigation));

  async function focus(): Promise<void> {
    const field = await findControl(FIELD);
    for (const event of ['blur', 'focus', 'focusin']) await field.trigger(event);
  }
  async function type(text: string): Promise<void> {
    await focus();
    await fill(FIELD, text);
  }
  return {
    ...window,
    put,
    focus,
    type,
    reads,
    async expectEnterToOpen(path: string): Promise<void> {
      await press(FIELD, 'Enter');
      await waitFor(() => expect(useWorkbenchStore().activePath(connectionId)).toBe(path));
    },
  };
}

test('Enter on the first name that is typed waits for the names, and opens the match', async () => {
  const { type, reads, connectionId } = await openField(5_000, {}, true);
  expect(reads.count()).toBe(0);
  await type('ord/state');
  await waitForText('Reading names…');
  await press(FIELD, 'Enter');
  reads.release();
  await waitFor(() => expect(useWorkbenchStore().activePath(connectionId)).toBe(STATE));
});

test('Enter opens a typed path that is newer than the list, even if an older path contains its fragments', async () => {
  const { type, put, expectEnterToOpen } = await openField();
  put('/kafka/brokers/ids/14');
  await type('kafka/brokers/ids/4');
  await waitForText(AGE_NOTE);
  await expectEnterToOpen('/kafka/brokers/ids/14');

  put('/kafka/brokers/ids/4');
  await type('kafka/brokers/ids/4');
  await expectEnterToOpen('/kafka/brokers/ids/4');
});

test.for([
  ['redis', '/config/orders/stored.properties'],
  ['app.yml', '/config/shop/application.yml'],
] as const)('the scattered letters of %s are listed and highlighted, but not preselected', async ([text, path]) => {
  const { type } = await openField();
  await type(text);
  await waitFor(() => expect(listPaths()[0]).toBe(path));
  expect(getSelected()).toBe(`Search the whole tree again for “${text}”`);
  expect(listTexts('mark').join('')).toBe(text.repeat(listPaths().length));
});

test('a command precedes a znode that only the automatic read has found, but not a recent one', async () => {
  const { type, put, connectionId, expectEnterToOpen } = await openField();
  onTestFinished(useCommandsStore().register('themeDark', { run: vi.fn() }));
  put('/services/dark-launch');
  await type('dark');
  await waitFor(() => expect(listPaths()[0]).toBe('/services/dark-launch'));
  expect(getSelected()).toBe('Theme: dark');

  for (const path of ['/services/dark-launch', STATE]) useWorkbenchStore().openNode(connectionId, path);
  await type('dark');
  await expectEnterToOpen('/services/dark-launch');
});

test('the field says how many more paths match, and a reply does not move the chosen row', async () => {
  const { type, put, expectEnterToOpen } = await openField();
  for (let n = 0; n < 12; n++) put(`/jobs/task-${n}`);
  await type('task');
  await waitForText('4 more matches.');

  put('/task-1');
  await fill(FIELD, 'task-1');
  await press(FIELD, 'ArrowDown');
  await waitFor(() => expect(listPaths()[0]).toBe('/task-1'));
  await expectEnterToOpen('/jobs/task-10');
});

test('the names are read at most once in five minutes, and not for a path or a command', async () => {
  const { type, reads } = await openField();
  for (const text of ['/kafka', '>theme']) await type(text);
  expect(reads.count()).toBe(0);

  await type('state');
  await waitForText(AGE_NOTE);
  const startMs = Date.now();
  const now = vi.spyOn(Date, 'now').mockReturnValue(startMs + 280_000);
  onTestFinished(() => now.mockRestore());
  await type('shop');
  expect(reads.count()).toBe(1);

  now.mockReturnValue(startMs + 300_000);
  await type('state');
  await waitFor(() => expect(reads.count()).toBe(2));
  await waitForText(AGE_NOTE);
});

test.for([5_001, null])('if the server reports %s znodes, a row reads the names into the same list', async (count) => {
  const { harness, type, expectEnterToOpen } = await openField(count);
  await type('orders state');
  await findControl('Read all names');
  await waitForText('Only the names that the window has already loaded');
  expect(harness.client.count('getChildren')).toBe(0);

  await click('Read all names');
  await waitFor(() => expect(getSelected()).toBe(STATE));
  expect(listTexts('[role=option]')).not.toContain('Read all names');
  await expectEnterToOpen(STATE);
});

test.for([
  ['shop/application', 'path shop name application'],
  ['orders state', 'path orders name state'],
] as const)('without a match for %s, Enter searches for %s', async ([text, filter]) => {
  const { type, connectionId } = await openField(5_001);
  const { search, names } = useSearchStore().of(connectionId);
  await type(text);
  await findControl('Read all names');

  await press(FIELD, 'Enter');
  await waitFor(() => expect(search).toMatchObject({ pendingAction: 'run', typed: filter }));
  expect(names.state.phase).toBe('idle');
});

test('Enter on an abbreviation of a known path does not search a large tree', async () => {
  const { type, connectionId, expectEnterToOpen } = await openField(5_001);
  for (const path of ['/config/shop/application.yml', STATE]) useWorkbenchStore().openNode(connectionId, path);
  await type('app.yml');
  await findControl('Read all names');
  expect(getSelected()).toBeUndefined();

  await press(FIELD, 'ArrowDown');
  await expectEnterToOpen('/config/shop/application.yml');
});

test('Enter opens a typed path if the server does not say whether it exists', async () => {
  const { harness, type, expectEnterToOpen } = await openField(5_001);
  vi.spyOn(harness.client, 'exists').mockRejectedValue(new Error('no reply'));
  await type('kafka/brokers/ids/1');
  await expectEnterToOpen('/kafka/brokers/ids/1');
});

test('Enter does not read the names of a large tree, and a read can be stopped', async () => {
  const { harness, type } = await openField(5_001);
  await type('orders state');
  await findControl('Read all names');
  expect(getSelected()).toBe('Search the whole tree for “orders state”');

  harness.ensemble.before = () => new Promise(() => undefined);
  await click('Read all names');
  expect(getSelected()).toBeUndefined();
  await click('Stop reading names');
  await findControl('Read all names');
});

test('the status bar shows and stops a read of the names after the field has closed', async () => {
  const { harness, connectionId, show, type } = await openField(5_001);
  const connection = useWorkbenchStore().shown ?? expect.unreachable();
  await show(() => h(StatusBar, { connection }));
  await type('orders state');
  await findControl('Read all names');
  harness.ensemble.before = () => new Promise(() => undefined);
  await click('Read all names');
  await (await findControl(FIELD)).trigger('blur');

  await click('Stop reading names (0 read)');
  expect(useSearchStore().of(connectionId).names.state.phase).toBe('stopped');
  expect(document.querySelector('.status-bar')?.textContent).not.toContain('Stop reading names');
});

test.for([
  [450, true],
  [451, false],
] as const)('a parent of %i children is listed automatically: %s', async ([children, isListed]) => {
  const { harness, type } = await openField();
  harness.ensemble.put('/queue');
  for (let n = 0; n < children; n++) harness.ensemble.put(`/queue/item-${n}`);
  await type('item-449');
  await waitForText(AGE_NOTE);
  expect(listPaths()).toEqual(isListed ? ['/queue/item-449'] : []);
  expect(listTexts('[role=option]').includes('Read all names')).toBe(!isListed);

  await type('orders state');
  expect(getSelected()).toBe(STATE);
});

test('a tree that has outgrown the reported size is read only in part', async () => {
  const { harness, type, put } = await openField();
  for (let parent = 0; parent < 13; parent++) put(`/p${parent}`);
  for (let n = 0; n < 5_200; n++) harness.ensemble.put(`/p${n % 13}/item-${n}`);
  await type('item');
  await waitForText('4,792 more matches.');
  await findControl('Read all names');
});

test('a viewer gets the row, but no automatic read', async () => {
  const { type, reads } = await openField();
  const spy = vi.spyOn(viewer, 'isViewer').mockReturnValue(true);
  onTestFinished(() => spy.mockRestore());
  await type('orders state');
  await findControl('Read all names');
  expect(reads.count()).toBe(0);
});

test('a recent znode is dropped once the list or the tree lacks it, unless it is only newer than the list', async () => {
  const { harness, connectionId, put, focus, type } = await openField();
  const workbench = useWorkbenchStore();
  const listRecent = () => workbench.getWorkspace(connectionId)?.recent;
  for (const path of [STATE, '/kafka/brokers/ids/1']) workbench.openNode(connectionId, path);
  harness.ensemble.remove(STATE);
  await type('orders state');
  await waitFor(() => expect(listRecent()).toEqual(['/kafka/brokers/ids/1']));
  expect(listPaths()).toEqual([]);

  put('/config/new');
  workbench.openNode(connectionId, '/config/new');
  harness.ensemble.remove('/kafka/brokers/ids/1');
  const tree = useTreeStore().of(connectionId);
  tree.shownViews.value++;
  await tree.expandTo('/kafka/brokers/ids/1');
  await focus();
  await waitFor(() => expect(listPaths()).toEqual(['/config/new']));
});

test('F1 lists the commands without a request', async () => {
  const { connectionId } = await openField();
  useWorkbenchStore().openNode(connectionId, STATE);
  useWorkbenchStore().openNode(connectionId, '/config');
  const calls = vi.spyOn(getBackend(), 'call');

  useCommandsStore().run('showPalette');
  await waitFor(() => expect(getSelected()).toContain('Go to path or run a command…'));
  expect(document.activeElement).toMatchObject({ value: '>', selectionStart: 1 });
  await fill(FIELD, '>state');
  expect(calls).not.toHaveBeenCalled();
});

test('a saved connection is listed, and never takes Enter from the search', async () => {
  const { harness, type } = await openField();
  await harness.call('profiles.save', {
    ...PROFILE_DEFAULTS,
    id: null,
    auth: [],
    name: 'ledger',
    connectString: 'zk:2181',
  });
  await useProfilesStore().load();

  await type('ledger');
  await waitForText(AGE_NOTE);
  expect(listTexts('[role=option]')).toEqual([
    expect.stringMatching(/^Search/),
    expect.stringMatching(/^Connect to ledger/),
  ]);
  expect(getSelected()).toMatch(/^Search/);
});
