/** Tests the confirmations that wait in a notification because the user was busy when the server replied. */

import { h } from 'vue';
import { flushPromises } from '@vue/test-utils';
import { expect, test, vi } from 'vitest';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import type { TreeTransfer } from '#app/tree/view/paste-plan.ts';
import { reviewTransfer, usePasteStore } from '#app/tree/view/stores/paste.ts';
import { useEndSession } from '#app/window/view/use-end-session.ts';
import { focusView, trackTyping } from '#app/workbench/view/editor-focus.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import { waitFor, isDisabled, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';
import type { TransferJob } from '#app/jobs/contract/jobs.ts';
import { useJobOutcomeReporter } from '#app/jobs/view/use-job-outcome-reporter.ts';

const listDialogs = () => useDialogsStore().requests.map(({ kind }) => kind);
const getLastToast = () => useToastsStore().toasts.at(-1);
const runToastAction = () => useToastsStore().runAction(getLastToast()!.id);

async function postponeTransfer(kind: TreeTransfer['kind'], isTargetTaken = false) {
  const opened = await openWindow({ environment: 'development' });
  const { harness, connectionId } = opened;
  for (const path of ['/a', '/b', ...(isTargetTaken ? ['/b/a'] : [])]) harness.ensemble.put(path, '');
  const mappings = [{ from: '/a', to: '/b/a' }];
  const transfer = { kind, connectionId, sourceConnectionId: connectionId, mappings, isDragged: false };
  const started = usePasteStore().start(transfer);
  focusView();
  await started;
  expect(getLastToast()?.action?.label).toBe('Review…');
  return opened;
}

async function openWithEphemeral() {
  const opened = await openWindow();
  const impact = await useConnectionsStore().getCloseImpact(opened.connectionId);
  const ephemerals = { count: 1, first: ['/lock'] };
  vi.spyOn(useConnectionsStore(), 'getCloseImpact').mockResolvedValue({ ...impact, outdated: true, ephemerals });
  return opened;
}

test.for([
  ['question', false],
  ['review', true],
] as const)('"Review…" opens no %s after its connection was closed', async ([, isTargetTaken]) => {
  const { connectionId } = await postponeTransfer('move', isTargetTaken);
  await useConnectionsStore().close(connectionId);
  await flushPromises();
  runToastAction();
  await flushPromises();
  expect(listDialogs()).toEqual([]);
  expect(getLastToast()?.text).toMatch(/^The connection is closed/);
});

test.for([
  [{ connectString: 'other:2181' }, []],
  [{ connectString: 'zk1:2181,zk2:2181/b' }, []],
  [{ sessionTimeoutMs: 12_345 }, ['confirmTransfer']],
] as const)('"Review…" continues only on the same target after the edit %o', async ([edit, dialogs]) => {
  const { harness, connectionId } = await postponeTransfer('move');
  const { id } = (await harness.call('profiles.list', {}))[0]!;
  await harness.call('profiles.save', createProfileDraft({ id, environment: 'development', ...edit }));
  await useEndSession().renew(connectionId);
  await flushPromises();
  expect(harness.clients).toHaveLength(2);
  expect(getLastToast()?.action?.label).toBe('Review…');
  runToastAction();
  await flushPromises();
  expect(listDialogs()).toEqual(dialogs);
});

test('no review opens if the source connection was closed during the check', async () => {
  const { harness, connectionId, holdCalls } = await openWindow();
  const sourceConnectionId = await harness.open({ name: 'source' });
  const openReview = vi.spyOn(useReviewsStore(), 'open').mockReturnValue();
  const { release } = holdCalls('node.transfer');
  const mappings = [{ from: '/a', to: '/b/a' }];
  const started = usePasteStore().start({ kind: 'copy', connectionId, sourceConnectionId, mappings, isDragged: false });
  await useConnectionsStore().close(sourceConnectionId);
  await flushPromises();
  release();
  await started;
  expect(openReview).not.toHaveBeenCalled();
  expect(getLastToast()?.text).toMatch(/^The connection is closed/);
});

test('"Review…" still asks if the copy no longer needs a review', async () => {
  const { harness } = await postponeTransfer('copy', true);
  await harness.client.delete('/b/a', -1);
  runToastAction();
  await waitFor(() => expect(listDialogs()).toEqual(['confirmTransfer']));
});

test('"Review…" does not focus the tree behind an open dialog', async () => {
  await postponeTransfer('move');
  useDialogsStore().open({ kind: 'settings' });
  const run = vi.spyOn(useCommandsStore(), 'run');
  runToastAction();
  expect(run).not.toHaveBeenCalled();
  expect(listDialogs()).toEqual(['settings', 'confirmTransfer']);
});

test.for(['close', 'renew', 'allowReadOnlyServer'] as const)('%s waits for a user who types', async (action) => {
  const { connectionId } = await openWithEphemeral();
  const ending = useEndSession()[action](connectionId);
  window.dispatchEvent(new KeyboardEvent('keydown', { key: 'x' }));
  await ending;
  expect(listDialogs()).toEqual([]);
  expect(getLastToast()?.text).toContain(action === 'close' ? 'was not closed' : 'was not reconnected');
  runToastAction();
  await flushPromises();
  expect(useDialogsStore().current).toMatchObject({ kind: 'endSession', renew: action !== 'close' });
});

test('closing a connection twice opens one confirmation above the open dialog', async () => {
  const { connectionId } = await openWithEphemeral();
  const closing = Promise.all([useEndSession().close(connectionId), useEndSession().close(connectionId)]);
  useDialogsStore().open({ kind: 'settings' });
  await closing;
  expect(listDialogs()).toEqual(['settings', 'endSession']);
});

test('a second kind of confirmation waits, and does nothing after its connection was closed', async () => {
  const { connectionId } = await openWithEphemeral();
  await Promise.all([useEndSession().renew(connectionId), useEndSession().close(connectionId)]);
  expect(listDialogs()).toEqual(['endSession']);
  expect(getLastToast()?.text).toContain('was not closed');
  await useConnectionsStore().close(connectionId);
  runToastAction();
  expect(useConnectionsStore().getCloseImpact).toHaveBeenCalledTimes(2);
});

test('the confirmation for closing a second connection waits for the first', async () => {
  const { harness, connectionId } = await openWithEphemeral();
  const secondId = await harness.open({ name: 'second' });
  await Promise.all([useEndSession().close(connectionId), useEndSession().close(secondId)]);
  expect(useDialogsStore().requests).toMatchObject([{ kind: 'endSession', connectionId }]);
  expect(getLastToast()?.text).toContain('“second” was not closed');
});

test('a repeated check waits again instead of replacing an open dialog', async () => {
  const { harness } = await postponeTransfer('copy', true);
  await harness.client.delete('/b/a', -1);
  useDialogsStore().open({ kind: 'settings' });
  runToastAction();
  await waitFor(() => expect(getLastToast()?.action?.label).toBe('Review…'));
  expect(listDialogs()).toEqual(['settings']);
});

test('"Review…" stays available while the connection is lost', async () => {
  await postponeTransfer('move', true);
  vi.spyOn(useConnectionsStore().liveSessions, 'has').mockReturnValue(false);
  runToastAction();
  expect(useToastsStore().toasts).toMatchObject([
    { action: { label: 'Review…' } },
    { text: expect.stringContaining('Not connected') },
  ]);
});

test('"Review…" leaves a hidden tree hidden', async () => {
  await postponeTransfer('move');
  useWorkbenchStore().isTreeHidden = true;
  const run = vi.spyOn(useCommandsStore(), 'run');
  runToastAction();
  expect(run).not.toHaveBeenCalled();
});

test.for([
  ['rename', '/b', ['renameNode']],
  ['copy', '/b', []],
  ['copy', '/b/a', ['transfer']],
] as const)('Back in the review of a %s to %s cannot bypass the check of a new name', async ([kind, to, dialogs]) => {
  const { connectionId } = await openWindow();
  vi.spyOn(useReviewsStore(), 'open').mockImplementation(({ goBack }) => goBack?.());
  reviewTransfer({
    kind,
    connectionId,
    sourceConnectionId: connectionId,
    mappings: [{ from: '/a', to }],
    isDragged: false,
  });
  expect(listDialogs()).toEqual(dialogs);
});

test.for([
  [{ key: 'Process' }, true],
  [{ key: 'Backspace' }, true],
  [{ key: '@', ctrlKey: true, altKey: true }, true],
  [{ key: 'v', metaKey: true }, true],
  [{ key: 'c', ctrlKey: true }, false],
  [{ key: 'Shift' }, false],
] as const)('%o counts as typing: %s', ([init, expected]) => {
  const hasTyped = trackTyping();
  window.dispatchEvent(new KeyboardEvent('keydown', init));
  expect(hasTyped()).toBe(expected);
});

test('a waiting move outlasts newer notifications, and cannot be reviewed while another paste runs', async () => {
  const { connectionId, holdCalls, show } = await postponeTransfer('move');
  await show();
  const { release } = holdCalls('node.transfer');
  const mappings = [{ from: '/b', to: '/a/b' }];
  const transfer: TreeTransfer = {
    kind: 'move',
    connectionId,
    sourceConnectionId: connectionId,
    mappings,
    isDragged: false,
  };
  const second = usePasteStore().start(transfer);
  focusView();
  await usePasteStore().start(transfer);
  await waitForText('Another copy or move is still running');
  expect(await isDisabled('Review…')).toBe(true);
  release();
  await second;
  for (const letter of 'abcdefghijk') useToastsStore().show(letter);
  await flushPromises();
  expect(useToastsStore().toasts.filter(({ action }) => action)).toHaveLength(2);
  expect(await isDisabled('Review…')).toBe(false);
});

test.for([true, false])('a failed job opens its tab unless the user is in a text field: %s', async (isTyping) => {
  const { connectionId, show } = await openWindow();
  await show(() => h('input'));
  if (isTyping) document.querySelector('input')?.focus();
  const job = { jobId: 'j', state: 'stopped', work: { kind: 'delete', connectionId, path: '/a' } } as TransferJob;
  await useJobOutcomeReporter()(job, true);
  expect(useWorkbenchStore().activeTab(connectionId) === 'activity:j').toBe(!isTyping);
  expect(getLastToast()?.text).toBe(isTyping ? 'Delete /a: check the result' : undefined);
});
