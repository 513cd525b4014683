/** Tests what a window shows when several people use one backend. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { h, type Component } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import * as viewer from '#app/shared/view/base/viewer.ts';
import ConnectionUnreachableView from '#app/window/view/ConnectionUnreachableView.vue';
import { reportOtherWindows } from '#app/window/view/report-other-windows.ts';
import SessionBanner from '#app/window/view/SessionBanner.vue';
import { waitFor, waitForText } from './support/controls.ts';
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
