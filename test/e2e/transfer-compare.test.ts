/** Tests in the browser, on an Apache server: comparing a subtree with a file or with another connection. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { PROFILE_DEFAULTS } from '../../src/app/connections/contract/connections.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import {
  chooseCopyTarget,
  getActivityRows,
  getDifferenceRow,
  getJobTab,
  getReview,
  toggleReviewRow,
  openActivity,
  waitForJobAndOpenDetail,
} from './support/activity.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshot, captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { selectDropdownOption, retryUntilPasses, getTreeRow, clickTreeRowMenuItem } from './support/workbench.ts';

const ANYONE = { perms: 31, scheme: 'world', id: 'anyone' };

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'comparisons', () => {
  const suite = setUpBrowserSuite();
  const readValue = async (path: string): Promise<string> => (await suite.other.get(path)).data.toString('utf8');

  async function createTree(top: string, childCount: number): Promise<void> {
    await suite.other.create(top, 'top');
    for (const name of ['database', 'limits']) {
      await suite.other.create(`${top}/${name}`, name);
      await Promise.all(
        Array.from({ length: childCount }, (_, i) => suite.other.create(`${top}/${name}/n-${i}`, `value ${i}`)),
      );
    }
  }

  async function startExport(page: Page, path: string, file: string): Promise<void> {
    await getTreeRow(page, path).waitFor();
    await clickTreeRowMenuItem(page, path, 'Export…');
    const exportDialog = page.getByRole('dialog', { name: /^Export / });
    // Wait for the suggested file name first. Otherwise the typed name would be appended to it.
    await retryUntilPasses(async () =>
      expect(await exportDialog.getByLabel('File on this machine').inputValue()).not.toBe(''),
    );
    await exportDialog.getByLabel('File on this machine').fill(file);
    await exportDialog.getByRole('button', { name: 'Export', exact: true }).click();
  }

  test('restores changed znodes from a comparison with their export, without modifying the file', async () => {
    const { page, app } = await suite.open();
    const { other } = suite;
    await createTree('/kept', 3);
    const file = join(app.home, 'kept.jsonl.gz');
    await startExport(page, '/kept', file);
    await waitForJobAndOpenDetail(page, 'Export');
    const before = readFileSync(file);
    await other.set('/kept/database/n-1', 'changed');
    await other.delete('/kept/database/n-2');
    await other.setAcl('/kept/limits', [{ perms: 19, scheme: 'world', id: 'anyone' }]);

    await clickTreeRowMenuItem(page, '/kept', 'Compare with…');
    const compareDialog = page.getByRole('dialog', { name: 'Compare kept' });
    await selectDropdownOption(compareDialog, 'Compare with', 'File');
    await compareDialog.getByLabel('File on this machine').fill(join(app.home, 'nowhere.jsonl'));
    await compareDialog.getByText('This file cannot be imported').waitFor();
    expect(await compareDialog.getByRole('button', { name: 'Compare', exact: true }).isDisabled()).toBe(true);
    await compareDialog.getByLabel('File on this machine').fill(file);
    await compareDialog.getByText(/^Zooscope export, /).waitFor();
    await compareDialog.getByRole('button', { name: 'Compare', exact: true }).click();
    await getDifferenceRow(page, 'limits').getByText('ACL', { exact: true }).waitFor();
    await getDifferenceRow(page, 'database/n-2').getByText('Only in kept.jsonl.gz').waitFor();
    await getDifferenceRow(page, 'database/n-1').getByText('value 1').waitFor();
    await getDifferenceRow(page, 'database/n-1').getByText('changed').waitFor();
    expect(await page.getByRole('radio', { name: /^Copy to/ }).allTextContents()).toEqual(['Copy to orders']);
    await chooseCopyTarget(page, 'orders');
    await page.getByRole('checkbox', { name: 'Select all differences' }).click();
    await page.getByText('1 existing znode gets a more permissive ACL: /kept/limits').waitFor();
    await captureScreenshot(page, 'transfer-compare-file');
    await page.getByRole('button', { name: 'Import 3 znodes' }).click();
    await waitForJobAndOpenDetail(page, 'Import');
    expect(await readValue('/kept/database/n-1')).toBe('value 1');
    expect(await readValue('/kept/database/n-2')).toBe('value 2');
    expect((await other.getAcl('/kept/limits')).acl).toEqual([ANYONE]);
    expect(readFileSync(file).equals(before)).toBe(true);
  });

  async function compareForCopy(from: string, to: string): Promise<Page> {
    const { page } = await suite.open();
    await clickTreeRowMenuItem(page, from, 'Compare with…');
    await page.getByRole('dialog').getByRole('combobox', { name: 'Path' }).fill(to);
    await page.getByRole('dialog').getByRole('button', { name: 'Compare', exact: true }).click();
    await chooseCopyTarget(page, to);
    return page;
  }

  test('skips a deletion that an ephemeral child prevents, and writes the other rows', async () => {
    const { other } = suite;
    const values = { 'a/flag': 'on', 'b/flag': 'off', 'b/old/child': 'x', 'b/service': '' };
    for (const [path, value] of Object.entries(values)) await other.create(`/busy-${path}`, value, { makepath: true });
    await other.create('/busy-b/service/instance', '', { ephemeral: true });
    const page = await compareForCopy('/busy-a', '/busy-b');

    await page.getByRole('checkbox', { name: 'Select all differences' }).click();
    await page.getByText('1 selected znode is skipped: /busy-b/service').waitFor();
    await page.getByRole('button', { name: 'Copy 1 znode and delete 2 znodes' }).click();
    await retryUntilPasses(async () => expect(await other.children('/busy-b')).toEqual(['flag', 'service']));
    expect(await readValue('/busy-b/flag')).toBe('on');
  });

  test('compares and restores one subtree of an export of /, on production without a typed name', async () => {
    const { other } = suite;
    await createTree('/nightly', 2);
    const { page, app } = await suite.open(undefined, { environment: 'production' }, { width: 1000, height: 700 });
    const file = join(app.home, 'orders-2027-01-09.jsonl.gz');
    await startExport(page, '/', file);
    await waitForJobAndOpenDetail(page, 'Export');
    for (const name of ['database', 'limits']) await other.set(`/nightly/${name}/n-1`, 'changed');
    await other.set('/nightly/database/n-0', 'changed');

    const dialog = page.getByRole('dialog');
    await clickTreeRowMenuItem(page, '/nightly', 'Compare with…');
    await selectDropdownOption(dialog, 'Compare with', 'File');
    await dialog.getByLabel('File on this machine').fill(file);
    await dialog.getByText('Only the subtree /nightly of the export is used.').waitFor();
    await dialog.getByRole('button', { name: 'Compare', exact: true }).click();
    await getJobTab(page, 'Compare').getByText('3 differences').waitFor();
    await captureScreenshotVariants(app, page, 'subtree-compare');
    expect(await findAxeViolations(page)).toEqual([]);

    await clickTreeRowMenuItem(page, '/nightly', 'Import here…');
    await dialog.getByLabel('File on this machine').fill(file);
    await dialog.getByText('Only the subtree /nightly of the export is used.').waitFor();
    await captureScreenshotVariants(app, page, 'subtree-import');
    await dialog.getByRole('button', { name: 'Choose subtree' }).click();
    await dialog.getByLabel('Subtree of the export').fill('/nightly/database');
    await dialog.getByRole('button', { name: 'Original path: /nightly/database' }).waitFor();
    await captureScreenshotVariants(app, page, 'subtree-choice');
    await dialog.getByRole('button', { name: 'Original path: /nightly/database' }).click();
    await dialog.getByRole('button', { name: 'Preview' }).click();

    const apply = getReview(page).getByRole('button', { name: 'Import 2 znodes' });
    await apply.waitFor();
    await captureScreenshotVariants(app, page, 'subtree-review');
    await apply.click();
    await waitForJobAndOpenDetail(page, 'Import');
    expect(await readValue('/nightly/database/n-1')).toBe('value 1');
    expect(await readValue('/nightly/limits/n-1')).toBe('changed');
  });

  test('keeps a sequence counter from the footer, if the copy would leave it lower', async () => {
    const { other } = suite;
    await other.create('/counted-a/jobs/first', '', { makepath: true });
    await other.create('/counted-b');
    const page = await compareForCopy('/counted-a', '/counted-b');

    for (const path of ['jobs', 'jobs/first']) await toggleReviewRow(page, path);
    await page.getByText('is lower in the target').waitFor();
    await page.getByRole('button', { name: 'Keep all counters' }).click();
    await page.getByText('Advancing 1 sequence counter').waitFor();
    await page.getByRole('button', { name: 'Copy 1 znode' }).click();

    await waitForJobAndOpenDetail(page, 'Copy');
    expect(await other.create('/counted-b/jobs/n-', '', { sequence: true })).toBe('/counted-b/jobs/n-0000000001');
  });

  test('copies three differences from staging to production while showing both, and undoes that in Activity', async () => {
    const { other } = suite;
    const trees = {
      prod: { legacy: 'enabled=false', log: 'log.level=INFO', retry: 'false', db: 'host=db\npassword=one' },
      staging: {
        checkout: 'true',
        log: 'log.level=DEBUG',
        retry: 'true',
        db: 'host=db\npassword=two',
        ranking: 'model: bm25',
      },
    };
    const stagingServers = await startApacheStandalone();
    onTestFinished(() => stagingServers.stopAll());
    await other.create('/config', '');
    for (const [name, value] of Object.entries(trees.prod)) await other.create(`/config/${name}`, value);
    const readProduction = async (): Promise<Record<string, string>> => {
      const names = await other.children('/config');
      return Object.fromEntries(
        await Promise.all(names.map(async (name) => [name, await readValue(`/config/${name}`)] as const)),
      );
    };
    const { page, app } = await suite.open(undefined, { name: 'prod', environment: 'production' });
    const api = await app.api();
    const staging = { name: 'staging', connectString: stagingServers.connectString, environment: 'staging' } as const;
    const { id: profileId } = await api.call('profiles.save', { ...PROFILE_DEFAULTS, auth: [], id: null, ...staging });
    const { connectionId } = await api.call('connections.open', { profileId });
    const znode = { connectionId, kind: 'persistent', acl: null, ttlMs: null, parents: true } as const;
    await retryUntilPasses(() => api.call('node.stat', { connectionId, path: '/' }));
    await api.call('node.create', { ...znode, path: '/config', data: new Uint8Array() });
    for (const [name, value] of Object.entries(trees.staging))
      await api.call('node.create', { ...znode, path: `/config/${name}`, data: new TextEncoder().encode(value) });
    await page.getByRole('tab', { name: /^staging/ }).waitFor();

    await clickTreeRowMenuItem(page, '/config', 'Compare with…');
    await page.getByRole('dialog').getByRole('button', { name: 'Compare', exact: true }).click();
    const compare = getJobTab(page, 'Compare');
    await compare.getByText('6 differences').waitFor();
    await getDifferenceRow(page, 'password').getByText('••••••').first().waitFor();
    for (const path of ['ranking', 'retry', 'checkout']) await toggleReviewRow(page, path);
    await compare.getByText('prod: does not exist').waitFor();
    await compare.getByRole('button', { name: 'Open znode in staging' }).click();
    const editor = page.getByRole('region', { name: 'Znode /config/checkout (staging)', exact: true });
    await editor.locator('.view-lines').getByText('true', { exact: true }).waitFor();
    await captureScreenshotVariants(app, page, 'compare-split');
    expect(await findAxeViolations(page)).toEqual([]);
    await chooseCopyTarget(page, 'prod');
    const copy = compare.getByRole('button', { name: 'Copy 3 znodes' });
    await copy.click({ trial: true });
    await captureScreenshot(page, 'compare-copy');
    // A repeated click must not start a second job.
    await copy.evaluate((button: HTMLElement) => {
      button.click();
      button.click();
    });
    await waitForJobAndOpenDetail(page, 'Copy');
    const jobs = await api.call('jobs.list', {});
    expect(jobs.filter(({ work, dryRun }) => work.kind === 'write' && !dryRun)).toHaveLength(1);
    expect(await readProduction()).toEqual({
      ...trees.prod,
      checkout: 'true',
      ranking: 'model: bm25',
      retry: 'true',
    });

    await openActivity(page);
    const row = getActivityRows(page, 'Copy from staging /config');
    expect(await row.textContent()).toContain('2 created, 1 updated');
    await row.getByRole('button', { name: /Copy from staging/ }).click();
    await page.getByRole('complementary', { name: 'Copy from staging' }).getByText('checkout').waitFor();
    await captureScreenshotVariants(app, page, 'activity-split');
    expect(await findAxeViolations(page)).toEqual([]);
    const activity = getJobTab(page, 'Activity');
    expect(await activity.evaluate((view) => view.scrollWidth - view.clientWidth)).toBe(0);
    await row.getByRole('button', { name: 'Undo…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('listbox', { name: 'Differences' }).getByText('/config/retry').waitFor();
    const undo = dialog.getByRole('button', { name: 'Undo 3 changes' });
    expect(await undo.isDisabled()).toBe(true);
    await dialog.getByLabel(/^Type “config” to confirm/).fill('config');
    await captureScreenshotVariants(app, page, 'activity-undo');
    await undo.click();
    await waitForJobAndOpenDetail(page, 'Undo');
    expect(await readProduction()).toEqual(trees.prod);
    await openActivity(page);
    await row.getByText(/^Undone at/).waitFor({ state: 'attached' });
    await getActivityRows(page, 'Undo: Copy /config').getByRole('button', { name: 'Redo…' }).waitFor();
  });
});
