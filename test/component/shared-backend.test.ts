/** Tests what a window shows when several people use one backend. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { h, type Component } from 'vue';
import AddCredentialsButton from '#app/acl/view/AddCredentialsButton.vue';
import { createRoutePromptCallbacks } from '#app/connections/service/route.ts';
import RoutePromptDialog from '#app/connections/view/RoutePromptDialog.vue';
import { editProfile, useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import LostQuorumLink from '#app/ensemble/view/LostQuorumLink.vue';
import { useBulkNodeCommands } from '#app/explorer/view/use-bulk-node-commands.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import WatchEventDetail from '#app/watches/view/WatchEventDetail.vue';
import { createCancelSource } from '#core/tasks/cancel.ts';
import LensSourceLinks from '#features/lenses/view/LensSourceLinks.vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import * as viewer from '#app/shared/view/base/viewer.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import ConnectionUnreachableView from '#app/window/view/ConnectionUnreachableView.vue';
import { reportOtherWindows } from '#app/window/view/report-other-windows.ts';
import SessionBanner from '#app/window/view/SessionBanner.vue';
import { useBrowserAddressStore } from '#app/window/view/stores/browser-address.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { click, isDisabled, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const listButtons = () =>
  [...document.querySelectorAll('button')].flatMap(({ textContent }) => textContent.trim() || []);

test.each<['authFailed' | 'connecting', Component, string]>([
  ['authFailed', SessionBanner, 'Reconnect'],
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

test.for([true, false])('a banner speaks of edits only to those who can edit (viewer: %s)', async (isViewer) => {
  const { harness, connectionId, show } = await openWindow();
  const spy = vi.spyOn(viewer, 'isViewer').mockReturnValue(isViewer);
  onTestFinished(() => spy.mockRestore());
  harness.client.change('connecting', null);
  await harness.clock.advance(300);
  await show(() => h(SessionBanner, { connection: useConnectionsStore().byId.get(connectionId)! }));
  await waitForText('The data shown may be stale.');
  expect(document.body.textContent.includes('Your edits are kept')).toBe(!isViewer);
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

test.each([
  ['Add credentials', true],
  ['Add credentials', false],
  ['the connection dialog', true],
  ['an SSH prompt', true],
])(
  'before %s saves a login, it says that viewers get it only if the connection is shared (%s)',
  async (form, isShared) => {
    const { harness, connectionId, show } = await openWindow({ name: 'prod' });
    const [profile] = await harness.call('profiles.list', {});
    await harness.call('sharing.set', { profileId: profile!.id, isShared });
    if (form === 'Add credentials') {
      await show(() => h(AddCredentialsButton, { connectionId, path: '/' }));
      await click('Add credentials…');
    } else if (form === 'an SSH prompt') {
      const request = {
        kind: 'password',
        through: 'b',
        about: 'b',
        text: '',
        fingerprint: null,
        refused: false,
        canKeep: true,
      } as const;
      void createRoutePromptCallbacks(harness.services.graph, profile!.id, 'prod').ask?.(
        request,
        createCancelSource().signal,
      );
      const [question] = await harness.call('questions.list', {});
      await show(() => h(RoutePromptDialog, { question: question! }));
    } else {
      await show();
      editProfile(profile!);
    }
    if (form !== 'the connection dialog') {
      await waitFor(() => expect(document.querySelector('[role=checkbox]')).not.toBeNull());
      document.querySelector<HTMLElement>('[role=checkbox]')!.click();
    }
    if (isShared) return waitForText('Everyone with the view-only link gets the login');
    await waitFor(() => expect(document.querySelector('[aria-checked=true]')).not.toBeNull());
    await harness.call('sharing.list', {});
    expect(document.body.textContent).not.toContain('view-only link');
  },
);

test.each([true, false])('Save is disabled only if the variables define the connection (%s)', async (isConfigured) => {
  const { harness, show } = await openWindow({ name: 'prod' });
  const [saved] = await harness.call('profiles.list', {});
  const profile = { ...saved!, isConfigured };
  vi.spyOn(useProfilesStore(), 'byId').mockReturnValue(profile);
  await show();
  editProfile(profile);
  expect([await isDisabled('Save'), await isDisabled(/^Save and/)]).toEqual([isConfigured, isConfigured]);
});

test('with viewers, a link names the connection unless that is ambiguous, and an ID still works', async () => {
  const { harness } = await openWindow({ name: 'prod', group: 'shop' });
  const app = useAppStore();
  const profiles = useProfilesStore();
  const profile = profiles.profiles[0]!;
  expect(profiles.getLinkName(profile.id)).toBe(profile.id);
  app.info = { ...app.info!, hasViewers: true };
  expect(profiles.getLinkName(profile.id)).toBe('shop/prod');
  expect(['shop/prod', profile.id, 'prod'].map(profiles.findLinkedId)).toEqual([profile.id, profile.id, undefined]);
  await harness.call('profiles.save', { ...profile, id: null });
  await waitFor(() => expect(profiles.getLinkName(profile.id)).toBe(profile.id));
  expect(profiles.findLinkedId('shop/prod')).toBeUndefined();
});

test.each([
  [false, ['Open znode', 'Restore old value…', 'If a majority is lost for good…', '0x7']],
  [true, ['Open znode']],
])('with a view-only link (%s), the feed, an outage and a report offer %j', async (isViewer, expected) => {
  const { connectionId, show } = await openWindow();
  const spies = [vi.spyOn(viewer, 'isViewer').mockReturnValue(isViewer)];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  const entry = {
    connectionId,
    path: '/a',
    type: 'NodeDataChanged',
    before: Uint8Array.of(49),
    after: Uint8Array.of(50),
  };
  await show(() =>
    h('div', [
      h(WatchEventDetail, { entry: entry as never }),
      h(LostQuorumLink),
      h(LensSourceLinks, { connectionId, paths: [], session: 7n }),
    ]),
  );
  await waitFor(() => expect(listButtons()).toEqual(expected));
  expect(useBulkNodeCommands()(connectionId, ['/a', '/b']).map(({ id }) => id)).toContain('copyPath');
});
