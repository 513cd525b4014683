/** Tests what a window shows when several people use one backend. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { h, type Component } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import * as viewer from '#app/shared/view/base/viewer.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import ConnectionUnreachableView from '#app/window/view/ConnectionUnreachableView.vue';
import { reportOtherWindows } from '#app/window/view/report-other-windows.ts';
import SessionBanner from '#app/window/view/SessionBanner.vue';
import { useBrowserAddressStore } from '#app/window/view/stores/browser-address.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { click, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const listButtons = () =>
  [...document.querySelectorAll('button')].flatMap(({ textContent }) => textContent.trim() || []);

test.each<['authFailed' | 'connecting', Component, string]>([
  ['authFailed', SessionBanner, 'Reopen'],
  ['connecting', ConnectionUnreachableView, 'Retry now'],
])('in the state %s, a viewer can only reopen the connection', async (state, component, label) => {
  const { harness, connectionId, show } = await openWindow();
  const spy = vi.spyOn(viewer, 'isViewer').mockReturnValue(true);
  onTestFinished(() => spy.mockRestore());
  harness.client.change(state, null);
  await harness.clock.advance(300);
  await show(() => h(component, { connection: useConnectionsStore().byId.get(connectionId)! }));
  await waitFor(() => expect(listButtons()).toEqual([label]));
});

test('a window says that another one has edited, and then removed, its connection', async () => {
  const { harness, connectionId, show } = await openWindow({ name: 'prod' });
  reportOtherWindows();
  await show(() => h(SessionBanner, { connection: useConnectionsStore().byId.get(connectionId)! }));
  const [profile] = await harness.call('profiles.list', {});
  await harness.call('profiles.save', { ...profile!, connectString: 'other:2181' });
  await harness.clock.advance(300);
  await waitForText('The settings of this connection were changed');
  await harness.call('profiles.remove', { id: profile!.id });
  await waitForText('“prod” was removed from the saved connections');
  expect(useConnectionsStore().byId.has(connectionId)).toBe(true);
});

test('the text of a lost edit comes before a later warning, can be copied twice, and survives Dismiss all', async () => {
  const { show } = await openWindow();
  await show();
  const toasts = useToastsStore();
  const run = vi.fn();
  const action = { label: 'Copy my text', run, holdsWork: true, isRepeatable: true };
  toasts.showSticky('Your edit was not saved', action, undefined, 'warning');
  toasts.showSticky('Another connection was closed', undefined, undefined, 'warning');
  await click('Copy my text');
  await click('Copy my text');
  expect(run).toHaveBeenCalledTimes(2);
  await click('Notifications');
  await click('Dismiss all');
  expect(toasts.toasts.map(({ text }) => text)).toEqual(['Your edit was not saved']);
});

test("a viewer's link to a connection that is not shared shows no other connection", async () => {
  const { connectionId } = await openWindow();
  const spy = vi.spyOn(viewer, 'isViewer').mockReturnValue(true);
  onTestFinished(() => {
    spy.mockRestore();
    location.hash = '';
  });
  useWorkbenchStore().show(connectionId);
  location.hash = '#connection=unshared';
  expect(await useBrowserAddressStore().openCurrent()).toBe(true);
  expect(useWorkbenchStore().shownId).toBeNull();
  expect(useToastsStore().toasts).toMatchObject([{ text: expect.stringContaining('not shared'), isSticky: true }]);
});
