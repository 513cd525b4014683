/** Tests the removal of a saved connection. */

import { expect, test, vi } from 'vitest';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { reportOtherWindows } from '#app/window/view/report-other-windows.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import { click, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

async function openWithEdit() {
  const opened = await openWindow({ name: 'prod' });
  const { connectionId, show, create } = opened;
  create('/edited', 'world:anyone:cdrwa');
  useWorkbenchStore().openNode(connectionId, '/edited');
  useWorkbenchStore().setDirty(connectionId, '/edited', true);
  reportOtherWindows();
  await show();
  return { ...opened, profileId: useProfilesStore().profiles[0]!.id };
}

const listOpenNames = () => useConnectionsStore().list.map(({ name }) => name);
const listSavedNames = () => useProfilesStore().profiles.map(({ name }) => name);

test('removing an open connection lists what is lost, and closes it', async () => {
  const { harness, connectionId, profileId } = await openWithEdit();
  const impact = await useConnectionsStore().getCloseImpact(connectionId);
  const ephemerals = { count: 1, first: ['/lock'] };
  vi.spyOn(useConnectionsStore(), 'getCloseImpact').mockResolvedValue({ ...impact, ephemerals });

  useDialogsStore().open({ kind: 'removeProfile', profileId });
  await waitForText('1 unsaved edit will be lost:/edited');
  await waitForText('its session ends:/lock');
  await click('Remove');

  await waitFor(() => expect(listSavedNames()).toEqual([]));
  expect([listOpenNames(), await harness.call('connections.list', {})]).toEqual([[], []]);
  expect(useToastsStore().toasts).toEqual([]);
});

test('cancelling the removal keeps the connection open', async () => {
  const { profileId } = await openWithEdit();
  useDialogsStore().open({ kind: 'removeProfile', profileId });
  await click('Cancel');
  expect([listSavedNames(), listOpenNames()]).toEqual([['prod'], ['prod']]);
});

test('removing another connection closes nothing', async () => {
  await openWithEdit();
  const other = await useProfilesStore().save(createProfileDraft({ name: 'other' }));
  useDialogsStore().open({ kind: 'removeProfile', profileId: other.id });
  await waitForText('Remove “other”?');
  expect(document.body.textContent).not.toMatch(/will be closed|will be lost/);

  await click('Remove');
  await waitFor(() => expect(listSavedNames()).toEqual(['prod']));
  expect(listOpenNames()).toEqual(['prod']);
});
