/** Tests the playground: the user acquires a lock, lets a second client wait for it, and simulates a crash. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../support/embedded.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations, findLowContrastTexts } from './support/accessibility.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  closeAppPages,
  captureScreenshotVariants,
  openAppPage,
  captureScreenshotOnFailure,
  type AppPage,
} from './support/browser.ts';
import { getViewSummary, waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['chromium'], 'the lock playground', () => {
  let servers: ServerGroupHandle;
  let app: WebAppProcess;
  let opened: AppPage;

  captureScreenshotOnFailure(() => opened?.page);
  beforeAll(async () => {
    // The test crashes a lock holder and waits for its session to expire, so the session timeout is short. It is still
    // long enough for the test to see the other client waiting first.
    servers = await startEmbeddedStandalone({ config: { maxSessionTimeout: '4000' } });
    app = await startWebApp(servers.connectString);
    opened = await openAppPage(app.url, { width: 1280, height: 720 });
  });
  afterAll(async () => {
    await closeAppPages();
    await app?.stop();
    await servers?.stopAll();
  });

  test("passes the lock to the waiting client when the crashed holder's session expires, as the Locks view shows", async () => {
    const { page } = opened;
    await waitUntilConnected(page);
    await page.keyboard.press('Control+Shift+P');
    await page.keyboard.type('Show locks');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Try locks…' }).click();
    const you = page.getByRole('region', { name: 'Client A', exact: true });
    const second = page.getByRole('region', { name: 'Client B' });
    await you.getByRole('button', { name: 'Acquire lock' }).click();
    await you.getByText(/^Holding the lock for/).waitFor();
    await second.getByRole('button', { name: 'Acquire lock' }).click();
    await second.getByText(/1 client ahead$/).waitFor();
    await getViewSummary(page, '1 lock held, 1 client waiting').waitFor();
    await captureScreenshotVariants(app, page, 'practice');
    expect(await findLowContrastTexts(page)).toEqual([]);
    expect(await findAxeViolations(page)).toEqual([]);

    await you.getByRole('button', { name: 'Simulate crash' }).click();
    await you.getByText(/^Crashed\. The session (expires|is about to expire)/).waitFor();
    expect(await second.getByText(/1 client ahead$/).count()).toBe(1);
    await second.getByText(/^Holding the lock for/).waitFor();
    await you.getByText('The session has ended, and its znode was deleted').waitFor();
    await getViewSummary(page, /^1 lock held$/).waitFor();
  });
});
