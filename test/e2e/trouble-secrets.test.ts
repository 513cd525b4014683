/** The app was ended, and with it the passwords that it had no keychain for. */

import type { Page } from 'playwright-core';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { describeWith } from '../support/requirements.ts';
import { startApp, type WebApp } from './support/app.ts';
import { gallery, openPage, type OpenPage } from './support/browser.ts';
import { useSuite } from './support/suite.ts';
import { goTo, isConnected, waitForText } from './support/workbench.ts';

const KEEPER = { perms: 31, scheme: 'auth', id: '' };

describeWith(['chromium', 'java', 'zookeeper', 'kazoo'], 'passwords that were lost', () => {
  const suite = useSuite();
  let before: WebApp;
  let app: WebApp;
  let open: OpenPage;

  beforeEach(async () => {
    const { connectString } = suite.server;
    const auth = [
      { id: null, scheme: 'digest', user: 'keeper', secret: 'of-keys' },
      { id: null, scheme: 'digest', user: 'reader', secret: 'x' },
    ];
    before = await startApp(connectString, { name: 'orders', environment: 'production', auth });
    await before.end();
    app = await startApp(connectString, {}, before.home);
    open = await openPage(app.url);
  });
  afterEach(async () => {
    const { complaints } = open;
    await open.close();
    await app.stop();
    await before.stop();
    expect(complaints).toEqual([]);
  });
  const question = (page: Page) => page.getByRole('dialog', { name: 'Log in to “orders”' });

  test('are asked for before the connection is opened, and the locked node can be read', async () => {
    await suite.other.create('/vault', 'gold', { acl: [KEEPER] });
    const { page } = open;
    await question(page).getByLabel('Password of keeper').waitFor();
    expect(await question(page).getByLabel('Password of reader').count()).toBe(1);
    await gallery(app, page, 'trouble-secrets-asked');
    await question(page).getByLabel('Password of keeper').fill('of-keys');
    await page.keyboard.press('Enter');
    await isConnected(page);
    await goTo(page, '/vault');
    await waitForText(page, '/vault', 'gold');
  });

  test('given up, nothing is opened; the dialog of the connection says that they are not stored; without them it opens on request', async () => {
    const { page } = open;
    await question(page).getByRole('button', { name: 'Cancel' }).click();
    const row = page.getByRole('row').filter({ hasText: 'orders' });
    await row.click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Edit…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Edit connection' });
    await dialog.getByPlaceholder('Not stored; will be asked for').first().waitFor();
    await gallery(app, page, 'trouble-secrets-edited');
    await dialog.getByRole('button', { name: 'Save and open' }).click();
    await question(page).getByRole('button', { name: 'Connect without logging in' }).click();
    await isConnected(page);
  });

  test('that are locked under a passphrase can be unlocked later than they were asked for', async () => {
    const { connectString } = suite.server;
    process.env['ZOOSCOPE_PASSPHRASE'] = 'opens all';
    const first = await startApp(connectString, {
      name: 'orders',
      auth: [{ id: null, scheme: 'digest', user: 'keeper', secret: 'of-keys' }],
    });
    delete process.env['ZOOSCOPE_PASSPHRASE'];
    await first.end();
    const locked = await startApp(connectString, {}, first.home);
    const window = await openPage(locked.url);
    const { page } = window;
    await page.getByRole('button', { name: 'Not now' }).click();
    await question(page).getByText('The saved passwords are locked.').waitFor();
    await gallery(locked, page, 'trouble-secrets-locked');
    await question(page).getByRole('button', { name: 'Unlock…' }).click();
    await page.getByLabel('Passphrase', { exact: true }).fill('opens all');
    await page.keyboard.press('Enter');
    await isConnected(page);
    await window.close();
    await locked.stop();
    await first.stop();
  });
});
