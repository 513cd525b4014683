/**
 * Tests on three real servers that a copy resumes after the app is killed, and that a single difference can be applied.
 */

import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheEnsemble } from '../support/apache.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { parsePrintedUrl, spawnCli, type CliProcess } from './cli-process.ts';
import {
  closeAppPages,
  openAppPage,
  captureScreenshot,
  captureScreenshotOnFailure,
  type AppPage,
} from './support/browser.ts';
import {
  retryUntilPasses,
  waitUntilConnected,
  getTreeRow,
  clickTreeRowMenuItem,
  getToast,
} from './support/workbench.ts';

describeWithPrerequisites(
  ['chromium', 'java', 'zookeeper', 'kazoo'],
  'an interrupted transfer on three Apache servers',
  () => {
    let ensemble: ServerGroupHandle;
    let otherClient: KazooClient;
    let opened: AppPage | undefined;
    const home = createTemporaryDirectory();
    const runs: CliProcess[] = [];

    captureScreenshotOnFailure(() => opened?.page);
    beforeAll(async () => {
      ensemble = await startApacheEnsemble({ servers: 3 });
      otherClient = await startKazoo(ensemble.connectString);
      await otherClient.create('/from', 'top');
      for (let i = 0; i < 60; i++) await otherClient.create(`/from/n-${i}`, `value ${i}`);
    });
    afterAll(async () => {
      await closeAppPages();
      await otherClient?.close();
      for (const run of runs) run.child.kill('SIGKILL');
      await Promise.all(runs.map(({ ended }) => ended));
      await ensemble?.stopAll();
      removeTemporaryDirectory(home);
    });

    /** Starts the app, with the same data directory every time. */
    async function start(): Promise<{ page: Page; run: CliProcess }> {
      const run = spawnCli(home, ['serve', '--port', '0', '--connect', ensemble.connectString]);
      runs.push(run);
      const url = await retryUntilPasses(() => {
        const address = parsePrintedUrl(run.out());
        expect(address, run.err()).toBeDefined();
        return address as string;
      }, 60_000);
      await opened?.close();
      opened = await openAppPage(url);
      await waitUntilConnected(opened.page);
      return { page: opened.page, run };
    }
    const job = (page: Page, kind: string): Locator => page.getByRole('region', { name: kind, exact: true });

    test('lists a copy as interrupted after the app is killed, and completes it on resume', async () => {
      const { page, run } = await start();
      await getTreeRow(page, '/from').waitFor();
      await clickTreeRowMenuItem(page, '/from', 'Copy to…');
      const copyDialog = page.getByRole('dialog', { name: 'Copy from' });
      await copyDialog.getByRole('combobox', { name: 'Path' }).fill('/to');
      await copyDialog.getByLabel('Nodes per second at most').fill('15');
      await copyDialog.getByRole('button', { name: 'Preview' }).click();
      await copyDialog.getByRole('button', { name: 'Copy 61 nodes' }).click();
      await retryUntilPasses(async () => expect((await otherClient.children('/to')).length).toBeGreaterThan(3));
      await captureScreenshot(page, 'transfer-running');
      run.child.kill('SIGKILL');
      await run.ended;
      const copiedCount = (await otherClient.children('/to')).length;
      expect(copiedCount).toBeLessThan(60);

      const { page: restartedPage } = await start();
      await getToast(restartedPage, '1 job was interrupted when Zooscope ended last').waitFor();
      await restartedPage.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Show' }).click();
      const interruptedJob = job(restartedPage, 'Copy');
      await interruptedJob.getByText('interrupted', { exact: true }).waitFor();
      await interruptedJob.getByText('Zooscope ended while it ran. You can resume it.').waitFor();
      await captureScreenshot(restartedPage, 'transfer-interrupted');
      await interruptedJob.getByRole('button', { name: 'Resume' }).click();
      await interruptedJob.getByLabel('Nodes/s at most').fill('');
      await interruptedJob.getByLabel('Nodes/s at most').press('Enter');
      await interruptedJob.getByText('done', { exact: true }).waitFor();
      const names = await otherClient.children('/to');
      expect(names).toHaveLength(60);
      for (const name of names)
        expect((await otherClient.get(`/to/${name}`)).data.toString('utf8')).toBe(`value ${name.slice(2)}`);
    });

    test('applies one difference of a comparison immediately, and leaves the others unchanged', async () => {
      if (opened === undefined) throw new TypeError('the app was not started');
      const { page } = opened;
      await otherClient.set('/to/n-7', 'ours');
      await otherClient.set('/to/n-8', 'ours, too');
      await page.locator('header .tab').first().click();
      await clickTreeRowMenuItem(page, '/from', 'Compare with…');
      const compareDialog = page.getByRole('dialog', { name: 'Compare from' });
      await compareDialog.getByRole('combobox', { name: 'Path' }).fill('/to');
      await compareDialog.getByRole('button', { name: 'Compare', exact: true }).click();
      const differences = page.getByRole('tree', { name: 'Differences' });
      await differences.getByText('n-7', { exact: true }).click();
      await page.getByRole('button', { name: 'Make B like A' }).click();
      await getToast(page, 'The node is written; the comparison shows how it was').waitFor();
      await retryUntilPasses(async () =>
        expect((await otherClient.get('/to/n-7')).data.toString('utf8')).toBe('value 7'),
      );
      expect((await otherClient.get('/to/n-8')).data.toString('utf8')).toBe('ours, too');
      await page.getByRole('button', { name: 'Compare again' }).click();
      await differences.getByText('n-7', { exact: true }).waitFor({ state: 'detached' });
      // Move to the znode with the keyboard, and select it with the space bar.
      await differences.focus();
      await differences.press('End');
      await differences.press(' ');
      await page.getByRole('button', { name: 'Apply 1 difference to B…' }).waitFor();
      await captureScreenshot(page, 'transfer-compare-ticked');
      expect(opened.complaints.filter((line) => !/WebSocket|ERR_CONNECTION/.test(line))).toEqual([]);
    });
  },
);
