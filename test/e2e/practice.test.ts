/** Somebody who wants to know what a lock does takes one, lets a second client wait for it, and crashes. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { startEmbeddedStandalone, type ServersHandle } from '../support/embedded.ts';
import { describeWith } from '../support/requirements.ts';
import { axeFindings, faintTexts } from './support/accessible.ts';
import { startApp, type WebApp } from './support/app.ts';
import { closePages, gallery, openPage, shotWhenFailed, type OpenPage } from './support/browser.ts';
import { isConnected } from './support/workbench.ts';

describeWith(['chromium'], 'trying a lock', () => {
  let servers: ServersHandle;
  let app: WebApp;
  let open: OpenPage;

  shotWhenFailed(() => open?.page);
  beforeAll(async () => {
    // A crashed client is given up soon, and not before it was looked at.
    servers = await startEmbeddedStandalone({ config: { maxSessionTimeout: '4000' } });
    app = await startApp(servers.connectString);
    open = await openPage(app.url, { width: 1280, height: 720 });
  });
  afterAll(async () => {
    await closePages();
    await app?.stop();
    await servers?.stopAll();
  });

  test('the second client waits, and has the lock when the session of the crashed one has ended; the view Locks shows it', async () => {
    const { page } = open;
    await isConnected(page);
    await page.keyboard.press('Control+Shift+P');
    await page.keyboard.type('Show who holds locks');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Try a lock…' }).click();
    const you = page.getByRole('region', { name: 'You', exact: true });
    const second = page.getByRole('region', { name: 'Second client' });
    await you.getByRole('button', { name: 'Take the lock' }).click();
    await you.getByText(/^Holding the lock for/).waitFor();
    await second.getByRole('button', { name: 'Take the lock' }).click();
    await second.getByText(/1 client comes first$/).waitFor();
    await page.getByRole('heading', { name: '1 lock held, 1 client waits' }).waitFor();
    await gallery(app, page, 'practice');
    expect(await faintTexts(page)).toEqual([]);
    expect(await axeFindings(page)).toEqual([]);

    await you.getByRole('button', { name: 'Crash' }).click();
    await you.getByText(/^Crashed\. The servers end the session/).waitFor();
    expect(await second.getByText(/1 client comes first$/).count()).toBe(1);
    await second.getByText(/^Holding the lock for/).waitFor();
    await you.getByText('The session has ended, and its node is gone').waitFor();
    await page.getByRole('heading', { name: '1 lock held', exact: true }).waitFor();
  });
});
