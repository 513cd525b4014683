/** Tests what the Snapshot button shows while it runs, and the writes that wait for it. */

import { flushPromises } from '@vue/test-utils';
import { expect, onTestFinished, test } from 'vitest';
import { h } from 'vue';
import NodeView from '#app/explorer/view/NodeView.vue';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { toTabKey } from '#app/workbench/view/editor-groups.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { toEditRef } from '#app/znodes/core/save-state.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import { useSavesStore } from '#app/znodes/view/stores/saves.ts';
import { findRunningSnapshots, startingSnapshots } from '#features/snapshots/view/running-snapshots.ts';
import { useSnapshotActions } from '#features/snapshots/view/use-snapshot-actions.ts';
import { toUtf8Bytes } from '../unit/app/shared/view/fake-api.ts';
import { click, findControl, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

/** Starts a snapshot of `root` that cannot proceed until `release` is called, and saves an edit of /a/b. */
async function saveDuringSnapshot(root: string) {
  const { harness, connectionId, show, holdCalls } = await openWindow();
  const tab = { connectionId, path: '/a/b' };
  const nodes = useNodeStore();
  for (const path of ['/a', '/a/b', '/a/bc']) harness.ensemble.put(path, 'old');
  useWorkbenchStore().openNode(connectionId, tab.path, true);
  await show(() => h(NodeView, { ...tab, listKeptKeys: () => [toTabKey(tab)] }));
  await waitFor(() => expect(nodes.doc(connectionId, tab.path)?.base).toBeTruthy());
  const { release } = holdCalls('snapshots.take');
  onTestFinished(() => startingSnapshots.clear());
  useSnapshotActions().take(connectionId, root);
  nodes.edit(connectionId, tab.path, toUtf8Bytes('new'));
  await flushPromises();
  await findControl(root === '/a' ? 'Snapshot: 0…' : 'Snapshot');
  useCommandsStore().run('save');
  const read = (): string => Buffer.from(harness.ensemble.node(tab.path).data ?? []).toString();
  return { harness, connectionId, release, read };
}

test('a save below a running snapshot is written after it', async () => {
  const { harness, release, read } = await saveDuringSnapshot('/a');
  await waitForText('Waiting for the snapshot');
  const statesAtWrite: unknown[] = [];
  harness.ensemble.before = (operation) => {
    if (operation === 'setData') statesAtWrite.push(useJobsStore().list[0]?.state);
  };
  release();
  await waitFor(() => expect(read()).toBe('new'));
  expect(statesAtWrite).toEqual(['done']);
  await findControl('Snapshot');
});

test('Write now does not wait', async () => {
  const { read } = await saveDuringSnapshot('/a');
  await click('Write now');
  await waitFor(() => expect(read()).toBe('new'));
});

test('Cancel keeps the edit, which is neither failed nor written later', async () => {
  const { connectionId, release, read } = await saveDuringSnapshot('/a');
  await click('Cancel');
  release();
  await waitForText('Saved a snapshot of /a');
  expect([read(), useSavesStore().getStatus(toEditRef('data', connectionId, '/a/b'))]).toEqual(['old', 'edited']);
});

test('after a snapshot has failed, the user decides about the write', async () => {
  const { harness, release, read } = await saveDuringSnapshot('/a');
  await waitForText('Waiting for the snapshot');
  harness.ensemble.node('/a').acl = [];
  release();
  await waitForText('The snapshot did not complete');
  expect(read()).toBe('old');
  await click('Write anyway');
  await waitFor(() => expect(read()).toBe('new'));
});

test('a write beside or above a running snapshot waits only if it includes descendants', async () => {
  const { connectionId, read } = await saveDuringSnapshot('/a/bc');
  await waitFor(() => expect(read()).toBe('new'));
  const scopes = [{ znodes: ['/a'] }, { subtrees: ['/a/b'] }, { subtrees: ['/a'] }];
  expect(scopes.map((scope) => findRunningSnapshots(connectionId, scope).length)).toEqual([0, 0, 1]);
  expect(findRunningSnapshots('other', { subtrees: ['/'] })).toEqual([]);
});
