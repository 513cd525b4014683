/** Tests what the znode pane does with a request to save. test/sim/subscriptions/saves.test.ts tests the stores. */
// @module-tag slow

import { flushPromises } from '@vue/test-utils';
import { expect, test } from 'vitest';
import { h } from 'vue';
import { useAclStore } from '#app/acl/view/stores/acl.ts';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import NodeView from '#app/explorer/view/NodeView.vue';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { toTabKey } from '#app/workbench/view/editor-groups.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import { READ_ACL } from '#core/model/acl.ts';
import { toUtf8Bytes } from '../unit/app/shared/view/fake-api.ts';
import { click, findControl, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const NOT_CONNECTED = 'There was no connection';
const PRODUCTION = { environment: 'production', readOnly: false } as const;

async function disconnect(): Promise<void> {
  useAppStore().link = { ...useAppStore().link, kind: 'lost' };
  await flushPromises();
}

async function pressSave(): Promise<void> {
  useCommandsStore().run('save');
  await flushPromises();
}

/** Shows /a with an edit of its data. */
async function openEditedZnode(profile: Partial<ProfileDraft> = {}) {
  const { harness, connectionId, show, holdCalls } = await openWindow(profile);
  const tab = { connectionId, path: '/a' };
  const nodes = useNodeStore();
  harness.ensemble.put('/a', 'old');
  useWorkbenchStore().openNode(connectionId, '/a', true);
  await show(() => h(NodeView, { ...tab, listKeptKeys: () => [toTabKey(tab)] }));
  await waitFor(() => expect(nodes.doc(connectionId, '/a')?.base).toBeTruthy());
  // The pane remembers the sub-tab of an earlier test.
  useCommandsStore().run('showDataTab');
  await flushPromises();
  const type = (text: string): void => nodes.edit(connectionId, '/a', toUtf8Bytes(text));
  type('mine');
  return {
    connectionId,
    type,
    holdCalls,
    async writeTheirs(): Promise<void> {
      harness.ensemble.put('/a', 'theirs');
      await nodes.refresh(connectionId, '/a');
    },
  };
}

test('Ctrl+S without a connection says that the data was not saved, and opens no review', async () => {
  await openEditedZnode(PRODUCTION);
  await disconnect();
  await pressSave();
  await waitForText(NOT_CONNECTED);
  expect(document.querySelector('[role=dialog]')).toBeNull();
});

test('a review whose connection is lost does not close silently', async () => {
  await openEditedZnode(PRODUCTION);
  await pressSave();
  await waitForText('Save /a?');
  await disconnect();
  await click('Save');
  await waitForText(NOT_CONNECTED);
});

test('Ctrl+S without a connection says that the ACL was not saved', async () => {
  const { connectionId } = await openEditedZnode();
  useCommandsStore().run('showAclTab');
  await findControl('Add entry');
  useAclStore().edit(connectionId, '/a', READ_ACL);
  await disconnect();
  await pressSave();
  await waitForText(`The ACL was not saved. Your changes are still in the editor.${NOT_CONNECTED}`);
});

test('a conflict ends with the same buttons as a save, but does not recommend Overwrite', async () => {
  const listButtons = () =>
    [...document.querySelectorAll('[role=dialog] > footer button')].map(
      (button) => `${button.textContent.trim()}${button.matches('.secondary') ? '' : '!'}`,
    );
  const { writeTheirs } = await openEditedZnode(PRODUCTION);
  await pressSave();
  await waitFor(() => expect(listButtons()).toEqual(['Keep editing', 'Save!']));
  await click('Keep editing');
  await writeTheirs();
  await click('Compare');
  await waitFor(() => expect(listButtons()).toEqual(['Take theirs', 'Keep editing', 'Overwrite version 1']));
});

test('Keep editing tries to withdraw an overwrite, and a save that follows it still needs its review', async () => {
  const { type, writeTheirs, holdCalls } = await openEditedZnode(PRODUCTION);
  await writeTheirs();
  await click('Compare');
  const { release, count } = holdCalls('node.write');
  await click(/^Overwrite/);
  await waitFor(() => expect(count()).toBe(1));
  await click('Keep editing');
  type('later');
  await pressSave();
  // The held call has missed the cancellation, like a write that was already sent.
  release();
  await waitForText('It was too late to withdraw the save of /a');
  await waitForText('Save /a?');
  expect(count()).toBe(1);
});

test('Save all offers no way out of a conflict while a save of that value is running', async () => {
  const { connectionId, writeTheirs, holdCalls } = await openEditedZnode();
  await writeTheirs();
  const { release } = holdCalls('node.write');
  await pressSave();
  useDialogsStore().open({ kind: 'saveAll', connectionId });
  await waitForText('Waiting to be sent');
  expect(document.querySelector('.theirs')?.querySelectorAll('button')).toHaveLength(0);
  release();
  await findControl('Keep mine');
});

test('the review of a read-only connection has the warnings, allows writes and saves', async () => {
  const { type } = await openEditedZnode({ readOnly: true });
  type('password=••••••');
  await pressSave();
  await waitForText('Applications would read these dots');
  await click('Allow writes and save anyway');
  await waitForText('Saved /a');
});

test('a conflict on a read-only connection is resolved in one dialog', async () => {
  const { writeTheirs } = await openEditedZnode({ readOnly: true });
  await writeTheirs();
  await pressSave();
  await click(/^Allow writes and overwrite/);
  await waitForText('Saved /a');
});
