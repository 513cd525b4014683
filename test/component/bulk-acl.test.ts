/** Tests what the dialog for the ACL of several znodes shows if the connection is lost between two writes. */

import { expect, test } from 'vitest';
import { ConnectionLostError } from '#core/model/errors.ts';
import { click, fill, isDisabled, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

test('an unconfirmed write is counted, and the preview is read again after the outage', async () => {
  const { harness, connectionId, create, showDialog } = await openWindow();
  const paths = ['/a', '/b'];
  for (const path of paths) create(path, 'world:anyone:cdrwa');
  await showDialog({ kind: 'changeAcls', connectionId, paths });
  await click(/write perm/i);
  let isOffline = false;
  harness.ensemble.before = (operation, path) => {
    isOffline ||= operation === 'setACL' && path === '/b';
    if (isOffline) throw new ConnectionLostError('the connection was lost', true);
  };
  await click('Change 2 znodes');
  await waitForText('1 znode may have been written');
  await waitForText('Changed 1 znode');
  harness.client.change('connecting', null);
  await harness.clock.advance(2_000);
  await waitFor(async () => expect(await isDisabled('Change 2 znodes')).toBe(true));

  harness.ensemble.before = () => undefined;
  harness.client.connect();
  await harness.clock.advance(2_000);
  expect(await isDisabled('Change 1 znode')).toBe(false);
});

test('a digest user that was typed but not added keeps the dialog from writing', async () => {
  const { harness, connectionId, create, showDialog } = await openWindow();
  create('/a', 'world:anyone:cdrwa');
  await showDialog({ kind: 'changeAcls', connectionId, paths: ['/a'] });
  await click(/write perm/i);
  await click('Add user…');
  await fill('User', 'ann');
  await click('Change 1 znode');
  await waitForText('Add this user, or cancel');
  expect(harness.ensemble.node('/a').stat.aversion).toBe(0);
});

test.each([
  ['narrows', 'world:anyone:cdrwa', '1 change'],
  ['widens', 'world:anyone:cdra', 'widens access'],
])('a change that %s access is marked accordingly', async (_, acl, note) => {
  const { connectionId, create, showDialog } = await openWindow();
  create('/a', acl);
  await showDialog({ kind: 'changeAcls', connectionId, paths: ['/a'] });
  await click(/write perm/i);
  await waitFor(() => expect(document.querySelector('.difference-table [role=option]')?.textContent).toContain(note));
  await waitFor(() => expect(document.querySelectorAll('.acls pre')).toHaveLength(2));
  expect(document.querySelector('.acls .widens') !== null).toBe(note === 'widens access');
});
