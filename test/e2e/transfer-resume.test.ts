/**
 * Tests on an Apache server that a copy resumes after the app is killed, and that a single difference can be copied.
 */

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheStandalone } from '../support/apache.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import {
  getActivityRows,
  chooseCopyTarget,
  getDifferenceRow,
  getJobTab,
  setRateLimit,
  waitForJobAndOpenDetail,
} from './support/activity.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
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

/** At this rate the copy would take longer than the test's timeout, so it cannot end before the test lifts the limit. */
const CHILD_COUNT = 800;
const RATE_LIMIT = '3';

describeWithPrerequisites(
  ['chromium', 'java', 'zookeeper', 'kazoo'],
  'an interrupted transfer on an Apache server',
  () => {
    let servers: ServerGroupHandle;
    let otherClient: KazooClient;
    let opened: AppPage | undefined;
    const home = createTemporaryDirectory();
    const apps: WebAppProcess[] = [];

    captureScreenshotOnFailure(() => opened?.page);
    beforeAll(async () => {
      servers = await startApacheStandalone();
      otherClient = await startKazoo(servers.connectString);
      await otherClient.create('/from', 'top');
      await Promise.all(
        Array.from({ length: CHILD_COUNT }, (_, i) => otherClient.create(`/from/n-${i}`, `value ${i}`)),
      );
    });
    afterAll(async () => {
      await closeAppPages();
      await otherClient?.close();
      await Promise.all(apps.map((app) => app.kill()));
      await servers?.stopAll();
      removeTemporaryDirectory(home);
    });

    /** Starts the app, with the same data directory every time. */
    async function start(): Promise<{ page: Page; app: WebAppProcess }> {
      await opened?.close();
      const app = await startWebApp(servers.connectString, {}, home);
      apps.push(app);
      opened = await openAppPage(app.url);
      return { page: opened.page, app };
    }
    const readValue = async (path: string): Promise<string> => (await otherClient.get(path)).data.toString('utf8');

    test('lists a copy as interrupted after the app is killed, and completes it on resume', async () => {
      const { page, app } = await start();
      await waitUntilConnected(page);
      await getTreeRow(page, '/from').waitFor();
      await clickTreeRowMenuItem(page, '/from', 'Copy to…');
      const copyDialog = page.getByRole('dialog', { name: 'Copy from' });
      await copyDialog.getByRole('combobox', { name: 'Path' }).fill('/to');
      await setRateLimit(copyDialog, RATE_LIMIT);
      await copyDialog.getByRole('button', { name: 'Preview' }).click();
      await page.getByRole('button', { name: 'Copy 801 znodes' }).click();
      await retryUntilPasses(async () => expect((await otherClient.children('/to')).length).toBeGreaterThan(3));
      await captureScreenshot(page, 'transfer-running');
      await app.kill();
      expect((await otherClient.children('/to')).length).toBeLessThan(CHILD_COUNT);

      // The notification expires, so look for it before anything else.
      const { page: restartedPage, app: restartedApp } = await start();
      await getToast(restartedPage, '1 job was interrupted when Zooscope exited').waitFor();
      await waitUntilConnected(restartedPage);
      // The job must remain reachable with no connection open.
      const api = await restartedApp.api();
      for (const { connectionId } of await api.call('connections.list', {}))
        await api.call('connections.close', { connectionId });
      await getTreeRow(restartedPage, '/from').waitFor({ state: 'detached' });
      await restartedPage.getByRole('banner').getByRole('button', { name: 'Activity' }).click();
      const row = getActivityRows(restartedPage, 'Copy /from → /to');
      await row.getByText('Interrupted').waitFor();
      await captureScreenshot(restartedPage, 'activity-no-connection');
      await row.getByRole('button', { name: 'Open' }).click();
      const interruptedJob = getJobTab(restartedPage, 'Copy');
      await interruptedJob.getByText('Zooscope exited while this job was running. Until you resume the job').waitFor();
      await captureScreenshot(restartedPage, 'transfer-interrupted');
      await interruptedJob.getByRole('button', { name: 'Resume' }).click();
      await interruptedJob.getByLabel('Rate limit (znodes/s)').fill('');
      await interruptedJob.getByLabel('Rate limit (znodes/s)').press('Enter');
      await interruptedJob.getByText('Completed', { exact: true }).waitFor();
      expect(await otherClient.children('/to')).toHaveLength(CHILD_COUNT);
      const values = await Promise.all(Array.from({ length: CHILD_COUNT }, (_, i) => readValue(`/to/n-${i}`)));
      expect(values).toEqual(Array.from({ length: CHILD_COUNT }, (_, i) => `value ${i}`));
      await restartedPage.getByRole('button', { name: 'Show Activity' }).click();
      await row.getByRole('button', { name: 'Undo…' }).waitFor();
      expect(await getActivityRows(restartedPage, '').count()).toBe(1);
    });

    test('copies one difference that was selected by keyboard, and refreshes the comparison', async () => {
      if (opened === undefined) throw new TypeError('the app was not started');
      const { page } = opened;
      await otherClient.set('/to/n-7', 'ours');
      await otherClient.set('/to/n-8', 'ours, too');
      await page.locator('header .tab').first().click();
      await clickTreeRowMenuItem(page, '/from', 'Compare with…');
      const compareDialog = page.getByRole('dialog', { name: 'Compare from' });
      await compareDialog.getByRole('combobox', { name: 'Path' }).fill('/to');
      await compareDialog.getByRole('button', { name: 'Compare', exact: true }).click();
      await getJobTab(page, 'Compare').getByText('2 differences').waitFor();
      const differences = page.getByRole('listbox', { name: 'Differences' });
      await differences.press('End');
      await differences.press(' ');
      await captureScreenshot(page, 'transfer-compare-ticked');
      await chooseCopyTarget(page, '/to');
      await page.getByRole('button', { name: 'Copy 1 znode' }).click();
      await waitForJobAndOpenDetail(page, 'Copy');
      await retryUntilPasses(async () => expect(await readValue('/to/n-8')).toBe('value 8'));
      expect(await readValue('/to/n-7')).toBe('ours');
      await page.getByRole('tab', { name: /^Compare/ }).click();
      await getJobTab(page, 'Compare').getByText('1 difference', { exact: true }).waitFor();
      await getDifferenceRow(page, 'n-8').waitFor({ state: 'detached' });
      expect(opened.complaints.filter((line) => !/WebSocket|ERR_CONNECTION/.test(line))).toEqual([]);
    });
  },
);
