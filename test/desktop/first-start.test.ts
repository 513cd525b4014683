/** Tests the first start of the app, in a real Electron process. */

import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { retryUntilPasses } from '../e2e/support/workbench.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { clickWithMouse, launchApp, type DesktopApp } from './support/app.ts';
import { DesktopSession } from './support/session.ts';

/** Returns the /proc status of every renderer process of the app. */
async function readRendererStatuses({ page }: DesktopApp): Promise<string[]> {
  const devtools = await page.context().browser()!.newBrowserCDPSession();
  const { processInfo } = await devtools.send('SystemInfo.getProcessInfo');
  return processInfo
    .filter(({ type }) => type === 'renderer')
    .map(({ id }) => readFileSync(`/proc/${id}/status`, 'utf8'));
}

describeWithPrerequisites(['electron', 'desktop'], 'the first start in Electron', () => {
  let session: DesktopSession;
  let app: DesktopApp;

  beforeAll(async () => {
    session = await DesktopSession.start();
    app = await launchApp(session, { dataDirectory: session.createDirectory('data') });
  });
  afterAll(() => session.stop());

  test('starts local servers and opens their sample tree', async () => {
    const row = app.page.getByRole('treeitem').nth(2);
    await row.waitFor({ timeout: 90_000 });
    await clickWithMouse(session, row);
    await retryUntilPasses(async () => expect(await row.getAttribute('aria-selected')).toBe('true'));
    await session.screenshot('first-start');
  });

  test('runs the renderer without root, in a PID namespace and under a seccomp filter', async () => {
    const statuses = await readRendererStatuses(app);
    expect(statuses.length).toBeGreaterThan(0);
    for (const status of statuses) {
      expect(status).toMatch(/^Uid:\t[1-9]/m);
      expect(status).toMatch(/^NSpid:\t\d+\t\d+/m);
      expect(status).toMatch(/^Seccomp:\t2$/m);
    }
  });

  test('exits with code 0 when the window manager closes the window', async () => {
    await session.run('wmctrl', ['-i', '-c', await session.waitForWindow(/Zooscope/)]);
    expect(await app.exited).toBe(0);
  });
});
