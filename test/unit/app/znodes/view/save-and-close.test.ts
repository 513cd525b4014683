/** Tests that Save on closing a tab never closes it with an edit unsaved, and never writes without being asked. */

import { beforeEach, expect, test, vi } from 'vitest';
import { computed, reactive, ref, shallowRef, toRef } from 'vue';
import { saveAndCloseRequest, type NodeViewTab } from '#app/explorer/view/node-tabs.ts';
import { useSaveAndClose } from '#app/explorer/view/use-save-and-close.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { connectStores, mount } from '../../shared/view/connected-stores.ts';
import { createFakeApi } from '../../shared/view/fake-api.ts';
import '../../shared/view/load-features.ts';

const onScreen = ref(true);

const settle = () => vi.advanceTimersByTimeAsync(0);
const isOpen = (): boolean =>
  useWorkbenchStore()
    .tabsOf('c')
    .some(({ path }) => path === '/a');

/** Mounts an editor whose saves stay in flight until the test calls `finish`. */
function openEditor(edited: NodeViewTab[]) {
  const state = reactive({
    edited,
    active: 'history' as NodeViewTab,
    canSave: true,
    isSaving: false,
    isWaiting: false,
  });
  const saved: NodeViewTab[] = [];
  const saveAction = shallowRef({
    canSave: () => state.canSave,
    isSaving: () => state.isSaving,
    isWaiting: () => state.isWaiting,
    save() {
      saved.push(state.active);
      state.isSaving = true;
    },
  });
  const { close } = mount(() => {
    useSaveAndClose('c', '/a', {
      editedTabs: computed(() => state.edited),
      activeTab: toRef(state, 'active'),
      saveAction,
      isShown: onScreen,
      showEdits: (tab) => (state.active = tab),
    });
    return {};
  });
  const change = (fields: Partial<typeof state>) => (Object.assign(state, fields), settle());
  const finish = (stillEdited: NodeViewTab[]) => change({ isSaving: false, edited: stillEdited });
  return { saved, change, finish, close };
}

function request(connectionId = 'c', path = '/a') {
  saveAndCloseRequest.value = { connectionId, path };
  return settle();
}

beforeEach(() => {
  vi.stubGlobal('localStorage', { getItem: () => null, setItem: () => undefined });
  vi.stubGlobal('window', new EventTarget());
  vi.useFakeTimers();
  onScreen.value = true;
  saveAndCloseRequest.value = null;
  connectStores(createFakeApi(), 'c');
  useWorkbenchStore().show('c');
  useWorkbenchStore().openNode('c', '/a', true);
  return () => void vi.useRealTimers();
});

test('each edited sub-tab is saved after the previous one, and the tab closes last', async () => {
  const { saved, finish } = openEditor(['data', 'acl']);
  await request();
  expect(saved).toEqual(['data']);
  await finish(['acl']);
  expect([saved, isOpen(), saveAndCloseRequest.value]).toEqual([['data', 'acl'], true, null]);
  await finish([]);
  expect(isOpen()).toBe(false);
});

test('a failed or cancelled save keeps the tab, and the ACL is not written', async () => {
  const { saved, finish } = openEditor(['data', 'acl']);
  await request();
  await finish(['data', 'acl']);
  expect([saved, isOpen()]).toEqual([['data'], true]);
});

test('a save waits for its review', async () => {
  const { change, finish } = openEditor(['data']);
  await request();
  await change({ isSaving: false, isWaiting: true });
  await change({ isSaving: true, isWaiting: false });
  await finish([]);
  expect(isOpen()).toBe(false);
});

test('an edit that is made during the save keeps the tab', async () => {
  const { finish } = openEditor(['data']);
  await request();
  await finish(['acl']);
  expect(isOpen()).toBe(true);
});

test('a draft that cannot be saved keeps the tab and says so', async () => {
  const { saved, change } = openEditor(['data']);
  await change({ canSave: false });
  await request();
  expect([saved, isOpen(), useToastsStore().toasts.length]).toEqual([[], true, 1]);
});

test('a sub-tab that an earlier save has already written is skipped', async () => {
  const { saved, change, finish } = openEditor(['data']);
  await change({ isSaving: true });
  await request();
  await finish([]);
  expect([saved, isOpen()]).toEqual([[], false]);
});

test.each(['sub-tab', 'tab', 'connection'])('nothing more is written after the user has left the %s', async (left) => {
  const { saved, change, finish, close } = openEditor(['data', 'acl']);
  await request();
  if (left === 'sub-tab') await change({ active: 'history', isSaving: false, edited: ['acl'] });
  else if (left === 'tab') onScreen.value = false;
  else close();
  await finish(['acl']);
  expect([saved, isOpen()]).toEqual([['data'], true]);
});

test.each([
  ['d', '/a'],
  ['c', '/b'],
])('a request for connection %s and %s does not save this znode', async (connectionId, path) => {
  const { saved } = openEditor(['data']);
  await request(connectionId, path);
  expect(saved).toEqual([]);
});

test('a request waits until the tab is on screen', async () => {
  onScreen.value = false;
  const { saved } = openEditor(['data']);
  await request();
  expect(saved).toEqual([]);
  onScreen.value = true;
  await settle();
  expect(saved).toEqual(['data']);
});
