/**
 * Tests how the UI handles denied access: rejected credentials, unreadable znodes, an unreadable root and read-only
 * mode.
 */

import { expect, test } from 'vitest';
import { PROFILE_DEFAULTS } from '../../src/app/connections/contract/connections.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { getReview } from './support/activity.ts';
import { captureScreenshot, captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  getPathField,
  getValueEditor,
  expandTreeRow,
  fillConnectionDialog,
  navigateToNode,
  waitUntilConnected,
  getZnodeDetailPane,
  getChildrenPlaceholderRow,
  selectNodeTab,
  getTreeRow,
  clickTreeRowMenuItem,
  getSaveButton,
  getStatusLine,
  waitForEditorText,
  pasteIntoEditor,
} from './support/workbench.ts';

const CREATOR_ACL_ENTRY = { perms: 31, scheme: 'auth', id: '' };
const BOB_ACL_ENTRY = { perms: 31, scheme: 'digest', id: 'bob:9E0rf2K3eEvmsKk8Lz1uHyOHYxo=' };
const OPEN_ACL_ENTRY = { perms: 31, scheme: 'world', id: 'anyone' };

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'denied access', () => {
  const suite = setUpBrowserSuite();

  test('a znode is unreadable with a wrong password until the right one is added from its view', async () => {
    const { other } = suite;
    await other.create('/secret', 'gold', { acl: [CREATOR_ACL_ENTRY] });
    const auth = [{ id: null, scheme: 'digest', user: 'keeper', secret: 'wrong' }];
    const { page, app } = await suite.openShared(undefined, { auth });
    await navigateToNode(page, '/secret');
    await page.getByText('No permission to read the data').waitFor();
    await captureScreenshot(page, 'trouble-wrong-password');
    // The ACL is unreadable too, so the view offers no button to show it.
    await page.getByText('can read neither the data nor the ACL').waitFor();
    expect(await page.getByRole('button', { name: 'Show ACL' }).count()).toBe(0);
    await selectNodeTab(page, 'Children');
    await page.getByRole('tabpanel', { name: 'Children' }).getByRole('button', { name: 'Add credentials…' }).waitFor();
    await selectNodeTab(page, 'ACL');
    await page.getByText('No permission to read the ACL').waitFor();
    await captureScreenshot(page, 'trouble-wrong-password-acl');

    await page.getByRole('button', { name: 'Add credentials…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Add credentials' });
    await dialog.getByLabel('User').and(page.locator(':focus')).fill('keeper');
    await dialog.getByLabel('Password', { exact: true }).fill('of keys');
    await dialog.getByRole('button', { name: 'Add', exact: true }).click();
    await dialog.getByText('Access to /secret is still denied').waitFor();
    await captureScreenshot(page, 'trouble-add-credentials');
    await dialog.getByLabel('Password', { exact: true }).fill('of-keys');
    await dialog.getByRole('checkbox', { name: 'Replace saved password' }).click();
    await dialog.getByRole('button', { name: 'Add', exact: true }).click();
    await dialog.waitFor({ state: 'detached' });
    await page.getByRole('table', { name: 'ACL of /secret' }).waitFor();
    await selectNodeTab(page, 'Data');
    await page.getByRole('button', { name: 'Show secrets' }).click();
    await waitForEditorText(page, '/secret', 'gold');
    // The new password replaces the wrong one in the profile, and the connection does not need a new session.
    const api = await app.api();
    expect((await api.call('profiles.list', {}))[0]?.auth).toMatchObject([{ user: 'keeper', hasSecret: true }]);
    expect((await api.call('connections.list', {}))[0]?.outdated).toBe(false);
  });

  test('rejected credentials are reported in the workbench and in the connection test', async () => {
    const auth = [{ id: null, scheme: 'nosuchscheme', user: '', secret: 'x' }];
    const { page } = await suite.openShared(undefined, { auth });
    const alert = page.getByRole('alert').filter({ hasText: 'Authentication failed (AuthFailed)' });
    await alert.waitFor();
    await captureScreenshot(page, 'trouble-auth-failed');
    await alert.getByRole('button', { name: 'Edit connection…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Edit connection' });
    await dialog.getByRole('button', { name: 'Test' }).click();
    await dialog.getByText('Connection failed at step “Authenticate”.').waitFor();
    await captureScreenshot(page, 'trouble-auth-failed-test');
    await dialog.getByRole('button', { name: 'Remove credentials' }).click();
    await dialog.getByRole('button', { name: 'Save', exact: true }).click();
    await alert.getByRole('button', { name: 'Reconnect' }).click();
    await waitUntilConnected(page);
  });

  test('the connection test shows the failing step for each unreachable server', async () => {
    const { page } = await suite.openShared();
    const dialog = await fillConnectionDialog(page, {
      name: 'gone',
      connectString: 'no-such-host.invalid:2181,127.0.0.1:1',
    });
    await dialog.getByRole('button', { name: 'Test' }).click();
    await dialog.getByText(/^Connection failed at step/).waitFor();
    const region = dialog.getByRole('region', { name: 'Test' });
    expect(await region.getByText('Host name not found', { exact: true }).count()).toBe(1);
    expect(await region.getByText('Cannot connect to this address').count()).toBe(1);
    await captureScreenshot(page, 'trouble-unreachable-test');
  });

  test('a missing chroot is reported and can be created from the banner', async () => {
    const { page } = await suite.openShared(`${suite.server.connectString}/team/app`);
    const banner = page.getByRole('alert').filter({ hasText: 'The chroot /team/app does not exist' });
    await banner.waitFor();
    await captureScreenshot(page, 'trouble-chroot');
    await banner.getByRole('button', { name: 'Create chroot' }).click();
    await banner.waitFor({ state: 'detached' });
    await waitUntilConnected(page);
    await suite.other.create('/team/app/first', '');
    await getTreeRow(page, '/first').waitFor();
  });

  test('other paths still open when the root is unreadable', async () => {
    const { other } = suite;
    await other.create('/open', '');
    await other.create('/open/door', 'come in');
    await other.setAcl('/', [CREATOR_ACL_ENTRY]);
    try {
      const { page } = await suite.openShared();
      await page.getByText('Cannot list the children of the root').waitFor();
      await page.getByText('No applications detected in the znodes that this session can read.').waitFor();
      await navigateToNode(page, '/open/door');
      await waitForEditorText(page, '/open/door', 'come in');
      await getTreeRow(page, '/open/door').waitFor();
      await captureScreenshot(page, 'trouble-unreadable-root');
      await getChildrenPlaceholderRow(page, '/').getByRole('button', { name: 'Go to path' }).click();
      const pathField = getPathField(page).and(page.locator(':focus'));
      await pathField.fill('/open');
      await pathField.press('Enter');
      await getZnodeDetailPane(page, '/open').waitFor();
      await getTreeRow(page, '/open').waitFor();
    } finally {
      await other.setAcl('/', [OPEN_ACL_ENTRY]);
    }
  });

  test('an unreadable child is shown as locked, and its siblings are unaffected', async () => {
    const { other } = suite;
    await other.create('/mixed', '');
    for (const name of ['a', 'b', 'd', 'e']) await other.create(`/mixed/${name}`, name);
    await other.create('/mixed/c', 'hidden', { acl: [BOB_ACL_ENTRY] });
    await other.create('/mixed/a/below', '');
    const { page } = await suite.openShared();
    await expandTreeRow(page, '/mixed');
    for (const name of ['a', 'b', 'c', 'd', 'e']) await getTreeRow(page, `/mixed/${name}`).waitFor();
    await getTreeRow(page, '/mixed/c').getByLabel('No READ permission').waitFor();
    expect(await getTreeRow(page, '/mixed/b').getByLabel('No READ permission').count()).toBe(0);
    await getTreeRow(page, '/mixed/c').click();
    await page.getByText('No permission to read the data').waitFor();
    await page.getByRole('tree').press('ArrowRight');
    await getChildrenPlaceholderRow(page, '/mixed/c').getByText('No permission to list the children').waitFor();
    await getTreeRow(page, '/mixed/d').waitFor();
    await captureScreenshot(page, 'trouble-locked-child');
    await expandTreeRow(page, '/mixed/a');
    await getTreeRow(page, '/mixed/a/below').waitFor();
  });

  test('a read-only connection takes a draft, but the backend rejects writes until they are allowed', async () => {
    const { other } = suite;
    await other.create('/look', 'but do not touch');
    const { page, app } = await suite.openShared(undefined, { readOnly: true, environment: 'production' });
    await waitUntilConnected(page);
    await getStatusLine(page).getByText('Read-only').waitFor();
    await navigateToNode(page, '/look');
    await waitForEditorText(page, '/look', 'but do not touch');
    await getValueEditor(page, '/look').focus();
    await page.keyboard.type('x');
    await getSaveButton(page, '/look').click();
    await page.getByRole('button', { name: 'Allow writes and save' }).waitFor();
    await captureScreenshot(page, 'trouble-read-only');
    await page.keyboard.press('Enter');
    expect(await other.get('/look')).toMatchObject({ data: Buffer.from('but do not touch') });

    const api = await app.api();
    const [connection] = await api.call('connections.list', {});
    const write = api.call('node.write', {
      connectionId: connection?.connectionId ?? '',
      path: '/look',
      data: new Uint8Array(1),
      version: 0,
    });
    await expect(write).rejects.toMatchObject({ failure: { code: 'ReadOnlyConnection', kind: 'denied' } });
    expect((await other.get('/look')).stat.version).toBe(0);
  });

  test('on a read-only connection, Duplicate, Cut, Paste and Import lead to a review that can allow writes', async () => {
    const { other } = suite;
    for (const path of ['/locked', '/locked/from', '/locked/to']) await other.create(path, 'value');
    const { page, app } = await suite.openShared(undefined, { readOnly: true });
    await navigateToNode(page, '/locked/from');
    await clickTreeRowMenuItem(page, '/locked/from', 'Import');
    await page.getByRole('dialog').getByRole('combobox', { name: 'Connection' }).getByText('orders').waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await getTreeRow(page, '/locked/from').click();
    await page.keyboard.press('ControlOrMeta+d');
    await page.locator('input:focus').press('Enter');
    await getReview(page)
      .getByRole('button', { name: /^Allow writes and copy/, disabled: false })
      .waitFor();
    await getReview(page).getByRole('button', { name: 'Cancel' }).click();
    await getTreeRow(page, '/locked/from').click();
    await page.keyboard.press('ControlOrMeta+x');
    await getTreeRow(page, '/locked/to').click();
    await page.keyboard.press('ControlOrMeta+v');
    const move = getReview(page).getByRole('button', { name: /^Allow writes and move/, disabled: false });
    await move.waitFor();
    await captureScreenshotVariants(app, page, 'locked-paste');
    expect([await other.exists('/locked/from-copy'), await other.exists('/locked/to/from')]).toEqual([null, null]);
    await move.click();
    await getTreeRow(page, '/locked/to/from').waitFor();
    expect(await other.exists('/locked/from')).toBeNull();
  });

  test('a deletion skips a znode with a hidden ACL, and says which permission it needs', async () => {
    const { other } = suite;
    await other.create('/guarded', '');
    await other.create('/guarded/open', '');
    await other.create('/guarded/hidden', 'gold', { acl: [BOB_ACL_ENTRY, { ...OPEN_ACL_ENTRY, perms: 1 }] });
    const { page, app } = await suite.openShared();
    await clickTreeRowMenuItem(page, '/guarded', 'Delete…');
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: /^Delete \d/ }).click();
    const row = dialog.getByRole('status').getByRole('listitem').filter({ hasText: '/guarded/hidden' });
    expect(await row.textContent()).toContain('Add credentials with READ and ADMIN permission');
    await captureScreenshotVariants(app, page, 'delete-hidden-acl');
    expect(await other.exists('/guarded/hidden')).not.toBeNull();
    expect(await other.exists('/guarded/open')).toBeNull();
  });

  test('a production connection is marked, and requires the typed name before a delete', async () => {
    const { other } = suite;
    await other.create('/prod', '');
    await other.create('/prod/child', '');
    const { page } = await suite.openShared(undefined, { environment: 'production' });
    await page.getByRole('note').getByText('Production: orders').waitFor();
    await getTreeRow(page, '/prod').click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Delete…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Delete prod?' });
    const confirm = dialog.getByRole('button', { name: 'Delete 2 znodes' });
    await confirm.waitFor();
    expect(await confirm.isDisabled()).toBe(true);
    await captureScreenshot(page, 'delete-production');
    await dialog.getByLabel('Type “prod” to confirm').fill('prod');
    await confirm.click();
    await getTreeRow(page, '/prod').waitFor({ state: 'detached' });
    expect(await other.exists('/prod')).toBeNull();
  });

  test('a second connection to production servers shows a warning and asks before it saves', async () => {
    await suite.other.create('/limit', Buffer.from('30'));
    const { page, app } = await suite.openShared(undefined, { name: 'scratch', environment: 'development' });
    await navigateToNode(page, '/limit');
    await waitForEditorText(page, '/limit', '30');
    const production = { name: 'orders-prod', environment: 'production', readOnly: true } as const;
    const connectString = `${suite.server.connectString}/orders`;
    const api = await app.api();
    await api.call('profiles.save', { ...PROFILE_DEFAULTS, ...production, id: null, auth: [], connectString });
    await page
      .getByRole('alert')
      .getByText('These servers are marked as production in the connection “orders-prod”')
      .waitFor();
    await captureScreenshotVariants(app, page, 'production-alias');
    await pasteIntoEditor(page, '/limit', '31');
    await getSaveButton(page, '/limit').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Save' }).waitFor();
    expect((await suite.other.get('/limit')).data.toString()).toBe('30');
  });
});
