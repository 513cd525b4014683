import { expect, test } from 'vitest';
import { h } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { historyMessages } from '#app/history/view/i18n/en/history.ts';
import { useHistoryStore } from '#app/history/view/stores/history.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useUndoToastAction } from '#app/jobs/view/use-undo-toast-action.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { OPEN_ACL } from '#core/model/acl.ts';
import DeletionPreviewPane from '#features/transfer/view/DeletionPreviewPane.vue';
import { click, isDisabled, selectOption, waitFor, waitForText } from './support/controls.ts';
import { stubComponents } from './support/stubs.ts';
import { openWindow } from './support/window.ts';

stubComponents({
  NodeDiff: {
    inheritAttrs: false,
    props: ['b'],
    render: ({ b }: { b: unknown }) => h('p', b === null ? 'deleted afterwards' : 'exists afterwards'),
  },
});

test("a toast's Undo of a rename shows the preview if a child has changed since", async () => {
  const { harness, connectionId, create, show } = await openWindow();
  for (const path of ['/old', '/old/a']) create(path, 'world:anyone:cdrwa');
  const history = useHistoryStore();
  await show();
  await harness.call('node.rename', { connectionId, path: '/old', to: '/new' });
  await waitFor(() => expect(history.newest).not.toBeNull());
  create('/new/a/theirs', 'world:anyone:cdrwa');
  useUndoToastAction()(connectionId, '/old', true)?.run();
  await waitForText('only a part of it can be undone');
  expect(() => harness.ensemble.node('/old')).toThrow();
  await click(/^Undo 2/);
  await waitFor(() => harness.ensemble.node('/old/a'));
});

test.each([
  ['port', false],
  [null, true],
])('the undo of a deletion with the child %s warns of a lower counter: %s', async (child, warns) => {
  const { harness, connectionId, create, show } = await openWindow();
  for (const name of ['', '/gone', ...(child === null ? [] : [`/${child}`])])
    create(`/old${name}`, 'world:anyone:cdrwa');
  harness.ensemble.remove('/old/gone');
  const history = useHistoryStore();
  await show();
  const target = { connectionId, path: '/old' };
  const { token } = await harness.call('node.deletePreview', { ...target, limit: 100, jobId: 'preview' });
  await harness.call('node.delete', { ...target, token, jobId: 'delete' });
  await waitFor(() => expect(history.newest).not.toBeNull());

  useUndoToastAction()(connectionId, '/old', true)?.run();
  const toast = await waitFor(() => useToastsStore().toasts.at(-1) ?? expect.unreachable());
  expect(JSON.stringify(toast).includes('earlier numbers')).toBe(warns);
});

test("a toast's Undo opens its review if the connection has become read-only", async () => {
  const { harness, connectionId, create, show } = await openWindow({ readOnly: true });
  await useConnectionsStore().allowWrites(connectionId, true);
  create('/old', 'world:anyone:cdrwa');
  const history = useHistoryStore();
  await show();
  await harness.call('node.rename', { connectionId, path: '/old', to: '/new' });
  await waitFor(() => expect(history.newest).not.toBeNull());
  const action = useUndoToastAction()(connectionId, '/old', true);
  await useConnectionsStore().allowWrites(connectionId, false);
  expect([action?.label, useUndoToastAction()(connectionId, '/old', true)?.label]).toEqual(['Undo', 'Undo…']);

  action?.run();
  await click(/^Allow writes and undo/);
  await waitFor(() => harness.ensemble.node('/old'));
});

test("a toast's Undo of a deletion creates a missing parent only after the preview has named it", async () => {
  const { harness, connectionId, create, show } = await openWindow();
  for (const path of ['/p', '/p/a']) create(path, 'world:anyone:cdrwa');
  const history = useHistoryStore();
  await show();
  const target = { connectionId, path: '/p/a', jobId: 'j' };
  const { token } = await harness.call('node.deletePreview', { ...target, limit: 10 });
  await harness.call('node.delete', { ...target, token });
  await waitFor(() => expect(history.newest).not.toBeNull());
  harness.ensemble.remove('/p');
  useUndoToastAction()(connectionId, '/p/a')?.run();
  await waitForText('The parent /p has been deleted since');
  expect(() => harness.ensemble.node('/p')).toThrow();
  expect(await harness.call('jobs.list', {})).toEqual([]);
  await click(/^Undo 1/);
  await waitFor(() => harness.ensemble.node('/p/a'));
});

/** Overwrites a private value, opens its znode to everyone, and shows the undo of the save. */
async function showUndoOfPrivateValue(laterValue?: string) {
  const { harness, connectionId, create, logIn, showDialog } = await openWindow();
  create('/a', `${await logIn('alice')}:cdrwa`);
  harness.ensemble.put('/a', 'password');
  const target = { connectionId, path: '/a' };
  const { czxid, ctime, version, aversion } = harness.ensemble.node('/a').stat;
  await harness.call('node.write', { ...target, data: new Uint8Array([1]), version, shown: { czxid, ctime } });
  await harness.call('acl.write', { ...target, acl: [...OPEN_ACL], aversion, shown: { czxid, ctime } });
  if (laterValue !== undefined) harness.ensemble.put('/a', laterValue);
  const query = { profileId: null, path: null, below: true, from: 1, count: 1 };
  const operation = (await harness.call('history.list', query)).operations[0]!;
  await showDialog({ kind: 'undo', connectionId, operation, indexes: null });
  return harness;
}

test('the undo of a save restores a private value into an open znode only after the user has accepted that', async () => {
  const harness = await showUndoOfPrivateValue();
  await waitForText('a private value would get more readers');
  await waitForText('This change cannot be undone as it is.');
  await click(/^Undo anyway/);
  await click(/^Undo 1/);
  await waitFor(() => expect(decodeUtf8(harness.ensemble.node('/a').data!)).toBe('password'));
});

test('another choice for changed znodes withdraws the consent to more readers', async () => {
  const choose = (option: 'leave' | 'overwrite') =>
    selectOption(historyMessages.conflicts, historyMessages.conflictChoices[option]);
  await showUndoOfPrivateValue('later');
  await choose('overwrite');
  await click(/^Undo anyway/);
  await waitForText('Restores 1 znode');

  await choose('leave');
  await waitForText('This change cannot be undone as it is.');
  await choose('overwrite');
  await waitForText('a private value would get more readers');
});

test.for([true, false])(
  'in production, the undo of a rename of a leaf focuses its button only while writes are allowed: %s',
  async (isAllowed) => {
    const { harness, connectionId, create, show } = await openWindow({ environment: 'production', readOnly: true });
    create('/old', 'world:anyone:cdrwa');
    const history = useHistoryStore();
    await show();
    await useConnectionsStore().allowWrites(connectionId, true);
    await harness.call('node.rename', { connectionId, path: '/old', to: '/new' });
    await waitFor(() => expect(history.newest).not.toBeNull());
    await useConnectionsStore().allowWrites(connectionId, isAllowed);
    useUndoToastAction()(connectionId, '/old', true)?.run();
    await waitForText('Recreates 1 znode.');
    const button = isAllowed ? /^Undo \d/ : /^Allow writes and undo/;
    expect(await isDisabled(button)).toBe(false);
    expect(document.activeElement?.textContent.trim()).toMatch(isAllowed ? button : 'Cancel');
    await click(button);
    await waitFor(() => harness.ensemble.node('/old'));
  },
);

test.each([
  ['parent', 'exists afterwards'],
  ['leaf', 'deleted afterwards'],
])('the preview of Delete matches shows that the %s %s', async (name, text) => {
  const { harness, connectionId, create, show } = await openWindow();
  for (const path of ['/t', '/t/parent', '/t/parent/leaf']) create(path, 'world:anyone:cdrwa');
  const options = { ephemerals: false, acl: true, keepNewest: 0, includeInUse: false, zoneMinutes: 0, baseline: null };
  const work = { kind: 'deleteMatches', connectionId, path: '/t', filter: `name = ${name}`, ...options } as const;
  const { jobId } = await harness.call('jobs.read', { work, dryRun: true });
  const job = await useJobsStore().waitForEnd(jobId);
  await show(() => h(DeletionPreviewPane, { job: job ?? expect.unreachable(), noArchive: false }));
  await waitForText(text);
});
