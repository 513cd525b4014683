/** Tests the rules of the dialogs that create and delete znodes. test/e2e/create-acl.test.ts tests their keyboard use. */

import { flushPromises } from '@vue/test-utils';
import { expect, test } from 'vitest';
import { click, fill, findControl, isDisabled, press, selectOption, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

async function openCreateDialog() {
  const { connectionId, logIn, create, showDialog, readAcl } = await openWindow();
  const keeper = await logIn('keeper');
  create('/vault', `${keeper}:cdrwa`);
  create('/shared', `${keeper}:cdrw`, `digest:alice:${'A'.repeat(27)}=:cdrwa`);
  await showDialog({ kind: 'createNode', connectionId, parent: '/' });
  await waitForText('world:anyone:cdrwa');
  await click('Create missing parents');
  return { keeper, readAcl };
}

test('below a masked ACL, a new znode needs a selected ACL, and wider access must be accepted', async () => {
  await openCreateDialog();
  await fill('Path', '/shared/a/b');
  await waitForText('The ACL of /shared cannot be copied');
  expect(await isDisabled('Create')).toBe(true);
  await selectOption('ACL', 'Open (world:anyone:cdrwa)');
  await waitForText('This ACL grants permissions that the ACL of /shared does not grant');
  expect(await isDisabled('Create')).toBe(true);
  await click(/^Accept the ACL shown for the missing parents/);
  expect(await isDisabled('Create')).toBe(false);
  await selectOption('ACL', 'Creator only (auth::cdrwa)');
  await waitForText('will not have the same access to the new parent znodes: digest:alice');
  await waitForText('No client will have ADMIN permission on the new parent znodes');
});

test('the ACL of a new znode and of its missing parents follows the typed path', async () => {
  const { keeper, readAcl } = await openCreateDialog();
  await fill('Path', '/vault/a/b');
  await selectOption('ACL', 'Read-only (world:anyone:r)');
  await waitForText('will not be able to change the ACL');
  await selectOption('ACL', 'Custom…');
  await selectOption('ACL', 'Same as the parent');
  await waitForText(`New znode${keeper}:cdrwa`);
  await click('Create');
  await waitForText('Created /vault/a/b');
  for (const created of ['/vault/a', '/vault/a/b']) expect(readAcl(created)).toEqual([`${keeper}:cdrwa`]);
});

test('the Delete dialog cannot be closed while it runs, and a new preview clears the typed name', async () => {
  const { harness, connectionId, showDialog, holdCalls } = await openWindow({
    environment: 'production',
    readOnly: false,
  });
  const confirmation = /^Type “retired” to confirm/;
  harness.ensemble.put('/retired');
  harness.ensemble.put('/retired/old');
  await showDialog({ kind: 'deleteNode', connectionId, path: '/retired' });
  await fill(confirmation, 'retired');
  harness.ensemble.put('/retired/late');
  const deletion = holdCalls('node.delete');
  await click(/^Delete/);
  await waitFor(() => expect(deletion.count()).toBe(1));
  await press('Close', 'Escape');
  await click('Close');
  expect(document.querySelectorAll('[role=dialog] :is(progress, [role=progressbar])')).toHaveLength(1);
  deletion.release();

  await click(/^Refresh/);
  expect((await findControl(confirmation)).element.value).toBe('');
  expect(await isDisabled('Delete 2 znodes')).toBe(true);
});

test('a bulk edit on a read-only connection allows writes with its own button', async () => {
  const { connectionId, harness, showDialog } = await openWindow({ readOnly: true });
  harness.ensemble.put('/db', 'host=db1');
  await showDialog({ kind: 'changeValues', connectionId, paths: ['/db'] });
  await fill('Find', 'db1');
  await fill('Replace with', 'db2');
  await click('Allow writes and change 1 znode');
  await waitFor(() => expect(Buffer.from(harness.ensemble.node('/db').data ?? []).toString()).toBe('host=db2'));
});

test('a bulk edit asks before it stores a secret mask', async () => {
  const { connectionId, harness, showDialog } = await openWindow();
  harness.ensemble.put('/db', 'password=real');
  const read = (): string => Buffer.from(harness.ensemble.node('/db').data ?? []).toString();
  await showDialog({ kind: 'changeValues', connectionId, paths: ['/db'] });
  await fill('Find', 'real');
  await fill('Replace with', '••••••');
  await click('Change 1 znode');
  await click('Keep editing');
  expect(read()).toBe('password=real');
  await click('Change 1 znode');
  await click('Save anyway');
  await waitFor(() => expect(read()).toBe('password=••••••'));
});

test.for([
  ['deleteNode', 'Allow writes and delete 1 znode', 'Deleted /a'],
  ['renameNode', 'Allow writes and rename', 'Renamed a to b'],
] as const)('in production, %s of a leaf needs one click, which also allows writes', async ([kind, button, result]) => {
  const { harness, connectionId, showDialog } = await openWindow({ environment: 'production', readOnly: true });
  harness.ensemble.put('/a');
  await showDialog({ kind, connectionId, path: '/a' });
  if (kind === 'renameNode') await fill('Name', 'b');
  await click(button);
  await waitForText(result);
});

test.for(['deleteNode', 'renameNode'] as const)(
  'in production, %s of a subtree needs its name, and Enter does not allow writes',
  async (kind) => {
    const { harness, connectionId, showDialog, holdCalls } = await openWindow({
      environment: 'production',
      readOnly: true,
    });
    for (const path of ['/a', '/a/child']) harness.ensemble.put(path);
    const unlocks = holdCalls('connections.allowWrites');
    await showDialog({ kind, connectionId, path: '/a' });
    if (kind === 'renameNode') await fill('Name', 'b');
    await fill(/to confirm/, 'a');
    expect(await isDisabled(/^Allow writes and/)).toBe(false);
    await press(/to confirm/, 'Enter');
    for (const form of document.forms) form.dispatchEvent(new Event('submit'));
    await flushPromises();
    expect([unlocks.count(), document.querySelector('[type=submit], [role=alert]')]).toEqual([0, null]);
  },
);

test('in production, deleting an ephemeral leaf needs its name', async () => {
  const { harness, connectionId, showDialog } = await openWindow({ environment: 'production', readOnly: false });
  await harness.call('node.create', {
    connectionId,
    path: '/a',
    kind: 'ephemeral',
    data: null,
    acl: null,
    ttlMs: null,
    parents: false,
  });
  await showDialog({ kind: 'deleteNode', connectionId, path: '/a' });
  await findControl(/to confirm/);
  expect(await isDisabled('Delete 1 znode')).toBe(true);
});

test('New znode offers to encode a name beside encoded names, and a URL without siblings, but no other', async () => {
  const { harness, connectionId, showDialog } = await openWindow();
  for (const path of ['/encoded', '/encoded/a%3Ab', '/plain', '/plain/a', '/empty']) harness.ensemble.put(path);
  await showDialog({ kind: 'createNode', connectionId, parent: '/' });
  for (const [typed, encoded] of [
    ['/encoded/host:1', '/encoded/host%3A1'],
    ['/empty/route://0.0.0.0/S?rule=a (b)', '/empty/route%3A%2F%2F0.0.0.0%2FS%3Frule%3Da+%28b%29'],
  ] as const) {
    await fill('Path', typed);
    await click('Encode name');
    expect((await findControl('Path')).element.value).toBe(encoded);
    expect(document.body.textContent).not.toContain('Encode name');
  }
  for (const typed of ['/plain/host:1', '/empty/host:1', '/encoded/simple']) {
    await fill('Path', typed);
    await waitFor(async () => expect(await isDisabled('Create')).toBe(false));
    await flushPromises();
    expect(document.body.textContent).not.toContain('Encode name');
  }
});
