/** Tests a restart of the app without a keychain, after which the passwords from the previous run are not available. */

import type { Page } from 'playwright-core';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import { interceptCalls } from './support/backend-calls.ts';
import { captureScreenshotVariants, openAppPage, type AppPage } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { navigateToNode, waitUntilConnected, waitForEditorText } from './support/workbench.ts';

const CREATOR_ACL_ENTRY = { perms: 31, scheme: 'auth', id: '' };

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'passwords after a restart', () => {
  const suite = setUpBrowserSuite();
  let previousApp: WebAppProcess;
  let app: WebAppProcess;
  let opened: AppPage;

  beforeEach(async () => {
    const { connectString } = suite.server;
    const auth = [
      { id: null, scheme: 'digest', user: 'keeper', secret: 'of-keys' },
      { id: null, scheme: 'digest', user: 'reader', secret: 'x' },
    ];
    previousApp = await startWebApp(connectString, { name: 'orders', environment: 'production', auth });
    await previousApp.end();
    app = await startWebApp(connectString, {}, previousApp.home);
    opened = await openAppPage(app.url);
  });
  afterEach(async () => {
    const { complaints } = opened;
    await opened.close();
    await app.stop();
    await previousApp.stop();
    expect(complaints).toEqual([]);
  });
  const loginDialog = (page: Page) => page.getByRole('dialog', { name: 'Log in to “orders”' });

  test('are requested before the connection opens, and give access to a protected znode', async () => {
    await suite.other.create('/vault', 'gold', { acl: [CREATOR_ACL_ENTRY] });
    const { page } = opened;
    await loginDialog(page).getByLabel('Password for keeper').waitFor();
    expect(await loginDialog(page).getByLabel('Password for reader').count()).toBe(1);
    await captureScreenshotVariants(app, page, 'trouble-secrets-asked');
    await loginDialog(page).getByLabel('Password for keeper').fill('of-keys');
    await page.keyboard.press('Enter');
    await waitUntilConnected(page);
    await navigateToNode(page, '/vault');
    await waitForEditorText(page, '/vault', 'gold');
  });

  test('are shown as not stored after the prompt is cancelled, and the user can connect without them', async () => {
    const { page } = opened;
    await loginDialog(page).getByRole('button', { name: 'Cancel' }).click();
    const row = page.getByRole('row').filter({ hasText: 'orders' });
    await row.click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Edit…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Edit connection' });
    await dialog.getByPlaceholder('Not saved (you will be prompted)').first().waitFor();
    await captureScreenshotVariants(app, page, 'trouble-secrets-edited');
    await dialog.getByRole('button', { name: 'Save and connect' }).click();
    await loginDialog(page).getByRole('button', { name: 'Connect without credentials' }).click();
    await waitUntilConnected(page);
  });

  test('can be unlocked from the login prompt after the first passphrase prompt was dismissed', async () => {
    const { connectString } = suite.server;
    process.env['ZOOSCOPE_PASSPHRASE'] = 'opens all';
    const first = await startWebApp(connectString, {
      name: 'orders',
      auth: [{ id: null, scheme: 'digest', user: 'keeper', secret: 'of-keys' }],
    });
    delete process.env['ZOOSCOPE_PASSPHRASE'];
    await first.end();
    const locked = await startWebApp(connectString, {}, first.home);
    const lockedPage = await openAppPage(locked.url);
    const { page } = lockedPage;
    await page.getByRole('button', { name: 'Not now' }).click();
    await loginDialog(page).getByText('Your saved passwords are locked.').waitFor();
    await captureScreenshotVariants(locked, page, 'trouble-secrets-locked');
    await loginDialog(page).getByRole('button', { name: 'Unlock…' }).click();
    await page.getByLabel('Passphrase', { exact: true }).fill('opens all');
    // Escape means "Not now", which must not overtake the passphrase while that is being checked.
    const unlock = await interceptCalls(page, 'secrets.unlock', { holds: true });
    await page.keyboard.press('Enter');
    await page.keyboard.press('Escape');
    expect([await unlock.count(), await page.getByRole('button', { name: 'Not now' }).isDisabled()]).toEqual([1, true]);
    await unlock.release();
    await waitUntilConnected(page);
    await lockedPage.close();
    await locked.stop();
    await first.stop();
  });
});
