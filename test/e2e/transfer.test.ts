/** Tests export, import, copy, compare and apply in the browser, on an Apache server. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { captureScreenshotVariants, captureScreenshot } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  selectDropdownOption,
  retryUntilPasses,
  navigateToNode,
  waitForJobAndOpenDetail,
  getTreeRow,
  clickTreeRowMenuItem,
  getTreeWidget,
} from './support/workbench.ts';

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'transfers', () => {
  const suite = setUpBrowserSuite();
  const readValue = async (path: string): Promise<string> => (await suite.other.get(path)).data.toString('utf8');

  async function createTree(top: string): Promise<void> {
    await suite.other.create(top, 'top');
    for (const name of ['database', 'features', 'limits']) {
      await suite.other.create(`${top}/${name}`, `{"name": "${name}"}`);
      for (let i = 0; i < 20; i++) await suite.other.create(`${top}/${name}/n-${i}`, `value ${i}`);
    }
  }

  /** Locates a job's detail view by its heading. */
  const jobDetail = (page: Page, kind: string): Locator => page.getByRole('region', { name: kind, exact: true });
  const backToTree = (page: Page): Promise<void> => page.locator('header .tab').first().click();

  test('a subtree is exported, deleted and imported again, and a file with an unknown format version is rejected', async () => {
    const { page, app } = await suite.open();
    await createTree('/away');
    const file = join(app.home, 'exports', 'away.jsonl.gz');
    await getTreeRow(page, '/away').waitFor();
    await clickTreeRowMenuItem(page, '/away', 'Export…');
    const exportDialog = page.getByRole('dialog', { name: 'Export away' });
    await retryUntilPasses(async () =>
      expect(await exportDialog.getByLabel('File on this machine').inputValue()).toMatch(
        /away-\d{4}-\d\d-\d\d\.jsonl\.gz$/,
      ),
    );
    await captureScreenshot(page, 'transfer-export');
    await exportDialog.getByLabel('File on this machine').fill(file);
    await exportDialog.getByRole('button', { name: 'Export', exact: true }).click();
    // The browser may run on another machine, so the app offers the file as a download.
    const downloadEvent = page.waitForEvent('download');
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Download' }).click();
    const download = await downloadEvent;
    expect(download.suggestedFilename()).toBe('away.jsonl.gz');
    const downloadPath = await download.path();
    expect(readFileSync(downloadPath).equals(readFileSync(file))).toBe(true);
    await page.getByRole('button', { name: /^Jobs and history/ }).click();
    await jobDetail(page, 'Export').getByText('done', { exact: true }).waitFor();
    await jobDetail(page, 'Export').getByText('64 nodes').waitFor();
    await jobDetail(page, 'Export').getByText('Nothing in it changed while it was read').waitFor();
    await captureScreenshot(page, 'transfer-exported');

    await backToTree(page);
    await suite.other.delete('/away', { recursive: true });
    await getTreeRow(page, '/away').waitFor({ state: 'detached' });
    await suite.other.create('/back', '');
    await getTreeRow(page, '/back').waitFor();
    await clickTreeRowMenuItem(page, '/back', 'Import here…');
    const importDialog = page.getByRole('dialog', { name: 'Import a file' });
    const target = importDialog.getByRole('combobox', { name: 'Path' });
    expect(await target.inputValue()).toBe('/back');
    const damaged = join(app.home, 'damaged.jsonl');
    writeFileSync(damaged, '{"format":"zooscope-export","version":7}\n');
    await importDialog.getByLabel('File on this machine').fill(damaged);
    await importDialog.getByText(/line 1: format version 7/).waitFor();
    await captureScreenshot(page, 'transfer-import-refused');
    const fileChooser = page.waitForEvent('filechooser');
    await importDialog.getByRole('button', { name: 'Upload…' }).click();
    await (
      await fileChooser
    ).setFiles({ name: 'away.jsonl.gz', mimeType: 'application/gzip', buffer: readFileSync(downloadPath) });
    await importDialog.getByText(/^Zooscope export, /).waitFor();
    expect(await importDialog.getByLabel('File on this machine').inputValue()).toBe(
      join(app.home, 'exports', 'away-2.jsonl.gz'),
    );
    // The import path defaults to the path that was exported, and not to the selected znode. The user can switch
    // between the two.
    await retryUntilPasses(async () => expect(await target.inputValue()).toBe('/away'));
    await captureScreenshotVariants(app, page, 'transfer-import');
    await importDialog.getByRole('button', { name: 'Here: /back/away' }).click();
    expect(await target.inputValue()).toBe('/back/away');
    await importDialog.getByRole('button', { name: 'Back to /away' }).click();
    await selectDropdownOption(importDialog, 'A node that is there and differs', 'is overwritten');
    await importDialog.getByRole('button', { name: 'Preview' }).click();
    await importDialog.getByText('Preview: nothing is written yet').waitFor();
    await importDialog.getByRole('button', { name: 'Import 64 nodes' }).waitFor();
    expect(await suite.other.exists('/away')).toBeNull();
    await captureScreenshot(page, 'transfer-preview');
    await importDialog.getByRole('button', { name: 'Import 64 nodes' }).click();
    await waitForJobAndOpenDetail(page, 'Import');
    expect(await readValue('/away/features/n-7')).toBe('value 7');
    expect(await readValue('/away')).toBe('top');
    await captureScreenshot(page, 'transfer-report');
  });

  test("a copy's preview shows the conflict that would stop it, and a stopped copy continues with another policy", async () => {
    const { page, app } = await suite.open();
    await createTree('/plan');
    await suite.other.create('/onto', 'top');
    await suite.other.create('/onto/features', 'theirs');
    // Wait until the row of /onto appears. It is inserted above /plan, and would otherwise move that row during the
    // click.
    await getTreeRow(page, '/onto').waitFor();
    await getTreeRow(page, '/plan').waitFor();
    await clickTreeRowMenuItem(page, '/plan', 'Copy to…');
    const copyDialog = page.getByRole('dialog', { name: 'Copy plan' });
    await copyDialog.getByRole('combobox', { name: 'Path' }).fill('/onto');
    await copyDialog.getByRole('button', { name: 'Preview' }).click();
    await copyDialog.getByText('/onto/features is there already, and its data differs.').waitFor();
    await copyDialog.getByText('is there already, with other data').waitFor();
    expect(await copyDialog.getByRole('button', { name: 'Copy 21 nodes' }).isDisabled()).toBe(true);
    await captureScreenshotVariants(app, page, 'transfer-preview-stops');

    // Remove the conflict for the preview, and create it again afterwards. The running job must then stop and ask for
    // another conflict policy.
    await suite.other.delete('/onto/features');
    await copyDialog.getByRole('button', { name: 'Change the settings' }).click();
    await copyDialog.getByRole('button', { name: 'Preview' }).click();
    await copyDialog.getByRole('button', { name: 'Copy 63 nodes' }).waitFor();
    await suite.other.create('/onto/features', 'theirs');
    await copyDialog.getByRole('button', { name: 'Copy 63 nodes' }).click();
    await jobDetail(page, 'Copy').getByText('/onto/features is there already, and its data differs.').waitFor();
    await captureScreenshotVariants(app, page, 'transfer-stopped');
    expect(await readValue('/onto/features')).toBe('theirs');
    await jobDetail(page, 'Copy').getByRole('button', { name: 'Leave what differs…' }).click();
    await copyDialog.getByRole('button', { name: 'Copy 41 nodes' }).click();
    await waitForJobAndOpenDetail(page, 'Copy');
    expect(await readValue('/onto/features')).toBe('theirs');
    expect(await readValue('/onto/features/n-7')).toBe('value 7');
  });

  test('two subtrees are compared, and the selected differences are applied to one side after a preview', async () => {
    const { page } = await suite.open();
    await createTree('/left');
    await createTree('/right');
    await suite.other.set('/right/features/n-3', 'changed');
    await suite.other.delete('/right/limits/n-4');
    await suite.other.create('/right/database/extra', 'only here');
    await suite.other.setAcl('/right/limits', [{ perms: 23, scheme: 'world', id: 'anyone' }]);
    await suite.other.create('/left/who', 'same', { ephemeral: true });
    await suite.other.create('/right/who', 'same');
    await getTreeRow(page, '/left').waitFor();
    await clickTreeRowMenuItem(page, '/left', 'Compare with…');
    const compareDialog = page.getByRole('dialog', { name: 'Compare left' });
    await compareDialog.getByRole('combobox', { name: 'Path' }).fill('/right');
    await compareDialog.getByRole('checkbox', { name: 'With ephemeral nodes' }).click();
    await compareDialog.getByRole('button', { name: 'Compare', exact: true }).click();
    await jobDetail(page, 'Compare').getByText('done', { exact: true }).waitFor();
    const differences = page.getByRole('tree', { name: 'Differences' });
    await differences.getByText('extra', { exact: true }).click();
    await differences.getByRole('treeitem', { name: 'limits, ACL' }).click();
    await jobDetail(page, 'Compare').getByText('world:anyone:crwa', { exact: true }).waitFor();
    await differences.getByRole('treeitem', { name: 'who, kind' }).click();
    await jobDetail(page, 'Compare').getByText('A /left: ephemeral, 4 B').waitFor();
    await jobDetail(page, 'Compare').getByText('B /right: persistent, 4 B').waitFor();
    await differences.getByText('n-3', { exact: true }).click();
    await retryUntilPasses(async () => {
      const diffText = (await jobDetail(page, 'Compare').locator('.view-lines').allTextContents())
        .join('\n')
        .replaceAll('\u00a0', ' ');
      expect(diffText).toContain('value 3');
      expect(diffText).toContain('changed');
    });
    await captureScreenshot(page, 'transfer-compare');

    await differences.getByRole('checkbox', { name: 'Choose features/n-3' }).click();
    await differences.getByRole('checkbox', { name: 'Choose limits/n-4' }).click();
    await differences.getByRole('checkbox', { name: 'Choose database/extra' }).click();
    await page.getByRole('button', { name: 'Apply 3 differences to B…' }).click();
    const applyDialog = page.getByRole('dialog', { name: 'Apply' });
    await applyDialog.getByRole('button', { name: 'Apply 3 changes' }).waitFor();
    await captureScreenshot(page, 'transfer-apply');
    expect(await readValue('/right/features/n-3')).toBe('changed');
    await applyDialog.getByRole('button', { name: 'Apply 3 changes' }).click();
    await waitForJobAndOpenDetail(page, 'Copy');
    expect(await readValue('/right/features/n-3')).toBe('value 3');
    expect(await readValue('/right/limits/n-4')).toBe('value 4');
    expect(await suite.other.exists('/right/database/extra')).toBeNull();
    expect(await suite.other.exists('/right/database/n-1')).not.toBeNull();
  });

  test('a copy on production requires the typed name, and can be paused, resumed and cancelled', async () => {
    const { page } = await suite.open(undefined, { environment: 'production' });
    await createTree('/source');
    await suite.other.create('/source/owned', 'by a session', { ephemeral: true });
    await getTreeRow(page, '/source').waitFor();
    await clickTreeRowMenuItem(page, '/source', 'Copy to…');
    const copyDialog = page.getByRole('dialog', { name: 'Copy source' });
    await copyDialog.getByLabel('Nodes per second at most').fill('10');
    await copyDialog.getByRole('button', { name: 'Preview' }).click();
    const apply = copyDialog.getByRole('button', { name: 'Copy 64 nodes' });
    await apply.waitFor();
    expect(await apply.isDisabled()).toBe(true);
    await copyDialog.getByText('Left out: 1 ephemeral node').waitFor();
    await copyDialog.getByLabel(/^Type “source-copy” to confirm/).fill('source-copy');
    await captureScreenshot(page, 'transfer-production');
    await apply.click();
    const job = jobDetail(page, 'Copy');
    await job.getByRole('button', { name: 'Pause' }).click();
    await job.getByText('paused', { exact: true }).waitFor();
    await captureScreenshot(page, 'transfer-paused');
    const copiedChildren = await suite.other.children('/source-copy').catch(() => []);
    expect(copiedChildren.length).toBeLessThan(3);
    await job.getByRole('button', { name: 'Resume' }).click();
    await job.getByText('running', { exact: true }).waitFor();
    await job.getByRole('button', { name: 'Cancel' }).click();
    await job.getByText('cancelled', { exact: true }).waitFor();
    await job.getByLabel('Nodes/s at most').waitFor({ state: 'detached' });
    await job.getByRole('button', { name: 'Resume' }).click();
    await job.getByLabel('Nodes/s at most').fill('');
    await job.getByLabel('Nodes/s at most').press('Enter');
    await waitForJobAndOpenDetail(page, 'Copy');
    expect(await readValue('/source-copy/limits/n-19')).toBe('value 19');
  });

  test('a recursive delete of 1,000 znodes is undone from History', async () => {
    const { page } = await suite.open();
    await suite.other.create('/thousand', 'top');
    await Promise.all(Array.from({ length: 999 }, (_, i) => suite.other.create(`/thousand/n-${i}`, 'value')));
    await getTreeRow(page, '/thousand').waitFor();
    await clickTreeRowMenuItem(page, '/thousand', 'Delete…');
    const deleteDialog = page.getByRole('dialog', { name: 'Delete thousand' });
    await deleteDialog.getByText('Can be undone, except').waitFor();
    await deleteDialog.getByRole('button', { name: 'Delete 1,000 znodes' }).click();
    await deleteDialog.waitFor({ state: 'detached' });
    await retryUntilPasses(async () => expect(await suite.other.exists('/thousand')).toBeNull());
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).click();
    const undoDialog = page.getByRole('dialog', { name: 'Undo: thousand' });
    await undoDialog.getByText('Puts back 1,000 nodes').waitFor();
    await captureScreenshot(page, 'history-undo');
    await undoDialog.getByRole('button', { name: 'Undo', exact: true }).click();
    await waitForJobAndOpenDetail(page, 'Undo');
    await jobDetail(page, 'Undo').getByText('created').waitFor();
    expect((await suite.other.children('/thousand')).length).toBe(999);
    expect(await readValue('/thousand')).toBe('top');
    await page.getByRole('tab', { name: 'History' }).click();
    await page.getByText('undone', { exact: true }).first().waitFor();
    await captureScreenshot(page, 'history');
    await backToTree(page);
    await getTreeRow(page, '/thousand').waitFor();
    await navigateToNode(page, '/thousand');
    await getTreeWidget(page).waitFor();
  });
});
