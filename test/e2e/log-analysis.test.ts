/** Tests the Log analysis view in a browser, on the logs of real failures, while no server responds. */

import { readdirSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { spawnCli } from './cli-process.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  captureScreenshotOnFailure,
  captureScreenshotVariants,
  closeAppPages,
  openAppPage,
  type AppPage,
} from './support/browser.ts';

const SLOW_FSYNC = join(import.meta.dirname, '../vectors/logs/slow-fsync_3.9.7.tar.gz');
const WRONG_PASSWORD = join(import.meta.dirname, '../vectors/logs/wrong-key-store-password_3.9.7.tar.gz');
const FRAGMENT = 'java.io.IOException: No snapshot found, but there are log entries. Something is broken!';

describeWithPrerequisites(['chromium'], 'log analysis', () => {
  const silentServer = createServer((socket) => socket.destroy());
  let app: WebAppProcess;
  let opened: AppPage;
  let page: Page;
  const click = (name: string | RegExp): Promise<void> =>
    page.getByRole('button', { name, exact: true }).first().click();
  const waitForText = (text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();
  const drop = (selector: string, name: string, text: string): Promise<void> =>
    page.locator(selector).evaluate(
      (target, file) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([file.text], file.name));
        target.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
      },
      { name, text },
    );

  captureScreenshotOnFailure(() => page);
  beforeAll(async () => {
    await new Promise<void>((resolve) => silentServer.listen(0, '127.0.0.1', resolve));
    app = await startWebApp(`127.0.0.1:${(silentServer.address() as AddressInfo).port}`);
    opened = await openAppPage(app.url, { width: 1440, height: 900 });
    page = opened.page;
  });
  afterAll(async () => {
    await closeAppPages();
    await app?.stop();
    silentServer.close();
  });

  test('opens from a failing connection, and shows the cause, the timeline and the lines', async () => {
    // The start page, which can appear first, has a button with the same name. This one moves while the app tests the
    // connection, so it is pressed with the keyboard.
    await page.locator('.unreached').getByRole('button', { name: 'Analyse logs…' }).press('Enter');
    await waitForText('Drop or paste ZooKeeper logs here');
    await captureScreenshotVariants(app, page, 'logs-empty');
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click('Add files…')]);
    await chooser.setFiles(SLOW_FSYNC);
    await page.getByRole('heading', { name: /Slow disk/ }).waitFor();
    await page.getByRole('button', { name: /^Evidence 1:/ }).press('Enter');
    await captureScreenshotVariants(app, page, 'logs-incident');
    expect(await findAxeViolations(page)).toEqual([]);

    const ticks = await page.locator('.axis').innerText();
    await page.keyboard.press('+');
    await expect.poll(() => page.locator('.axis').innerText()).not.toBe(ticks);
    await page.keyboard.press('0');
    await page.getByRole('radio', { name: 'All in this range' }).click();
    await page.getByRole('radio', { name: /All in this range \d/ }).waitFor();
    await captureScreenshotVariants(app, page, 'logs-range');
    await page.getByRole('radio', { name: /^Evidence/ }).click();
    await page
      .getByRole('row', { name: /fsync-ing/ })
      .first()
      .getByRole('button')
      .click();
    await page.getByRole('dialog').locator('.target', { hasText: 'fsync-ing' }).waitFor();
    await captureScreenshotVariants(app, page, 'logs-excerpt');
    await page.keyboard.press('Escape');
  });

  test('shows a bundle before saving it, and diagnose gives the same verdict for the bundle', async () => {
    await drop(
      '.log-analysis',
      'app.txt',
      '2026-01-02 03:04:05,678 [myid:] - INFO  [main:ZooKeeper@1] - password=hunter2\n',
    );
    await waitForText('5 log files');
    await click('Export support bundle…');
    await waitForText('Removed: 1 password or token.');
    expect(await page.getByRole('dialog').innerText()).toContain('password=[REDACTED]');
    await captureScreenshotVariants(app, page, 'logs-bundle');
    const [download] = await Promise.all([page.waitForEvent('download'), click('Download bundle')]);
    const copy = join(app.home, 'copy.zip');
    const run = spawnCli(app.home, ['diagnose', await download.path(), '--json', '--bundle', copy, '--yes']);
    expect(await run.ended, run.err()).toBe(1);
    expect(JSON.parse(run.out())).toMatchObject({ cause: 'slow-fsync', bundle: { saved: true, removed: [] } });
  });

  test('shows an error that no rule knows, with the facts about its server', async () => {
    await click('Remove all');
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click('Add files…')]);
    await chooser.setFiles(WRONG_PASSWORD);
    await page.getByRole('heading', { name: 'Errors with an unknown cause' }).waitFor();
    const errors = page.getByRole('region', { name: /^Unexplained errors/ });
    expect(await errors.innerText()).toMatch(/UnrecoverableKeyException[^]*3 times/);
    expect(await page.getByRole('region', { name: /^Servers/ }).innerText()).toContain('server-1');
    await captureScreenshotVariants(app, page, 'logs-errors');
    await errors.getByRole('button', { name: 'Show line' }).click();
    await page.getByRole('dialog').locator('.target', { hasText: 'Failed to create key manager' }).waitFor();
    await page.keyboard.press('Escape');
  });

  test('tells similar servers and files apart, dates the last line, and marks an ongoing outage', async () => {
    await click('Remove all');
    await page.setViewportSize({ width: 1366, height: 768 });
    for (const id of [1, 2]) {
      const lines = [
        `00.000Z zooscope: info: Starting quorum peer, myid=${id}`,
        `01.000Z zooscope: info: Peer state changed: ${id === 1 ? 'leading' : 'following'} - broadcast`,
        ...(id === 1 ? ['30.000Z zooscope: info: stopped leading or following reason="too few followers"'] : []),
      ];
      const text = lines.map((line) => `2026-01-02T03:04:${line}\n`).join('');
      await drop('.log-analysis', `zookeeper-zookeeper-server-zk-prod-euw1-0${id}.acme.internal.out`, text);
      await drop('.log-analysis', 'notes.log', 'note\n'.repeat(id));
    }
    await waitForText('4 log files');
    await waitForText('Logs end without a leader');
    const facts = page.getByRole('table', { name: 'Servers', exact: true });
    for (const area of [facts, page.locator('.log-analysis div.name:has(+ .track)')])
      expect(await area.locator('.distinct').allInnerTexts()).toEqual(['01.acme.internal', '02.acme.internal']);
    expect(await facts.innerText()).toContain('2026-01-02 03:04:30');
    await captureScreenshotVariants(app, page, 'logs-similar-names');
    await page.getByRole('button', { name: 'Remove notes.log (2)' }).scrollIntoViewIfNeeded();
    await captureScreenshotVariants(app, page, 'logs-similar-files');
  });

  test('deletes removed uploads, and analyses a log that is dropped on the start page or pasted', async () => {
    // The second file cancels the analysis when the host has stored the first, but its reply has not arrived.
    let hasReplied = false;
    await page.route(
      /\?name=first\.log$/,
      async (route) => {
        const response = await route.fetch();
        await drop('.log-analysis', 'second.log', 'b\n');
        await route.fulfill({ response });
        hasReplied = true;
      },
      { times: 1 },
    );
    await drop('.log-analysis', 'first.log', 'a\n');
    await vi.waitFor(() => expect(hasReplied).toBe(true), 15_000);
    await waitForText('Logs end without a leader');
    await click('Remove all');
    await vi.waitFor(
      () => expect(readdirSync(join(app.home, 'exports'))).toEqual([expect.stringMatching(/\.zip$/)]),
      15_000,
    );
    await click('Start page');
    await drop('.start', 'notes.log', 'a shopping list\n');
    await waitForText('No line was recognised.');
    await captureScreenshotVariants(app, page, 'logs-unrecognized');
    await click('Add logs…');
    await page.getByRole('menuitem', { name: 'Paste text…' }).click();
    await page.getByLabel('Log lines').fill(FRAGMENT);
    await click('Analyse');
    await waitForText('These lines have no timestamps');
    await waitForText('Likely root cause');
    await captureScreenshotVariants(app, page, 'logs-untimed');
    await click('Start page');
    await page.keyboard.press('F1');
    await page.keyboard.insertText('root cause');
    await page.getByRole('option', { name: 'Analyse logs' }).click();
    await waitForText('Likely root cause');
    expect(opened.complaints).toEqual([]);
  });
});
