/** Tests export, import, copy, compare and apply in the browser, on an Apache server. */

import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import {
  getActivityRows,
  chooseCopyTarget,
  getDifferenceRow,
  getJobTab,
  getReview,
  openActivity,
  setRateLimit,
  toggleReviewRow,
  waitForJobAndOpenDetail,
} from './support/activity.ts';
import { captureScreenshotVariants, captureScreenshot } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  selectDropdownOption,
  retryUntilPasses,
  navigateToNode,
  getTreeRow,
  clickTreeRowMenuItem,
  getTreeWidget,
} from './support/workbench.ts';

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'transfers', () => {
  const suite = setUpBrowserSuite();
  const readValue = async (path: string): Promise<string> => (await suite.other.get(path)).data.toString('utf8');

  async function createTree(top: string): Promise<void> {
    const znodes = [[top, 'top']];
    for (const name of ['database', 'features', 'limits']) {
      znodes.push([`${top}/${name}`, `{"name": "${name}"}`]);
      for (let i = 0; i < 20; i++) znodes.push([`${top}/${name}/n-${i}`, `value ${i}`]);
    }
    await suite.other.run(
      't = zk.transaction()\nfor path, data in args: t.create(path, data.encode())\nt.commit()',
      znodes,
    );
  }

  test('a subtree is exported, deleted and imported again, and a file with an unknown format version is rejected', async () => {
    const { page, app } = await suite.openShared();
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
    await openActivity(page);
    await getActivityRows(page, 'Export /away').getByRole('button', { name: 'Open' }).click();
    await getJobTab(page, 'Export').getByText('Completed', { exact: true }).waitFor();
    await getJobTab(page, 'Export').getByText('64 znodes').waitFor();
    await getJobTab(page, 'Export')
      .getByText(/^Consistent at zxid 0x/)
      .waitFor();
    await captureScreenshot(page, 'transfer-exported');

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
    await importDialog.getByText(/Line 1: the file has format version 7/).waitFor();
    await captureScreenshot(page, 'transfer-import-refused');
    const fileChooser = page.waitForEvent('filechooser');
    await importDialog.getByRole('button', { name: 'Upload…' }).click();
    await (
      await fileChooser
    ).setFiles({ name: 'away.jsonl.gz', mimeType: 'application/gzip', buffer: readFileSync(downloadPath) });
    await importDialog.getByText(/^Zooscope export, /).waitFor();
    expect(await importDialog.getByLabel('File on this machine').inputValue()).toBe(
      join(app.home, 'exports', 'away-upload-2.jsonl.gz'),
    );
    // The import path defaults to the path that was exported, and not to the selected znode. The user can switch
    // between the two.
    await retryUntilPasses(async () => expect(await target.inputValue()).toBe('/away'));
    await captureScreenshotVariants(app, page, 'transfer-import');
    await importDialog.getByRole('button', { name: 'Under the selected znode: /back/away' }).click();
    expect(await target.inputValue()).toBe('/back/away');
    // Returning from the preview must not replace the user's target with the default.
    await target.fill('/back');
    await importDialog.getByLabel('File on this machine').press('Enter');
    const review = getReview(page);
    await getDifferenceRow(page, '/back').getByText('Overwrite the data').waitFor();
    await review.getByRole('button', { name: 'Back', exact: true }).click();
    await importDialog.getByText(/^Zooscope export, /).waitFor();
    expect(await target.inputValue()).toBe('/back');
    await importDialog.getByRole('button', { name: 'Original path: /away' }).click();
    await importDialog.getByRole('button', { name: 'Preview' }).click();
    await review.getByRole('button', { name: 'Import 64 znodes' }).waitFor();
    expect(await suite.other.exists('/away')).toBeNull();
    await captureScreenshot(page, 'transfer-preview');
    await review.getByRole('button', { name: 'Import 64 znodes' }).click();
    await waitForJobAndOpenDetail(page, 'Import');
    expect(await readValue('/away/features/n-7')).toBe('value 7');
    expect(await readValue('/away')).toBe('top');
    await captureScreenshot(page, 'transfer-report');
  });

  test('an edited export is imported below a missing parent', async () => {
    const { page, app } = await suite.openShared();
    await suite.other.create('/edit', 'old');
    await getTreeRow(page, '/edit').waitFor();
    await clickTreeRowMenuItem(page, '/edit', 'Export…');
    const file = join(app.home, 'edit.jsonl');
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('File on this machine').fill(file);
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await dialog.waitFor({ state: 'detached' });
    await page.getByText('Exported 1 znode').first().waitFor();
    writeFileSync(file, readFileSync(file, 'utf8').replace('"old"', '"edited"'));

    await clickTreeRowMenuItem(page, '/edit', 'Import here…');
    await dialog.getByLabel('File on this machine').fill(file);
    await dialog.getByText(/^Zooscope export, /).waitFor();
    await dialog.getByRole('combobox', { name: 'Path' }).fill('/missing/parent/edit');
    await dialog.getByRole('button', { name: 'Preview' }).click();
    const review = getReview(page);
    const createParent = review.getByRole('button', { name: 'Create parent znode' });
    await createParent.waitFor();
    expect(await suite.other.exists('/missing')).toBeNull();
    await captureScreenshotVariants(app, page, 'transfer-missing-parent');
    await createParent.click();
    await review.getByText('Use this file only if you edited it on purpose.').waitFor();
    await review.getByRole('button', { name: 'Accept edited file' }).click();
    await review.getByRole('button', { name: 'Import 1 znode' }).click();
    await waitForJobAndOpenDetail(page, 'Import');
    expect(await readValue('/missing/parent/edit')).toBe('edited');
  });

  test('a subtree is exported to a folder, and the edited folder is imported', async () => {
    const { page, app } = await suite.openShared();
    await suite.other.create('/conf', '');
    await suite.other.create('/conf/schema.xml', '<old/>');
    await getTreeRow(page, '/conf').waitFor();
    await clickTreeRowMenuItem(page, '/conf', 'Export…');
    const folder = join(app.home, 'conf');
    const dialog = page.getByRole('dialog');
    await selectDropdownOption(dialog, 'Format', 'Folder');
    await dialog.getByLabel('Folder on this machine').fill(folder);
    await dialog.getByRole('checkbox', { name: 'Overwrite existing files' }).click();
    await captureScreenshotVariants(app, page, 'transfer-export-folder');
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await waitForJobAndOpenDetail(page, 'Export');
    expect(readdirSync(folder)).toEqual(['schema.xml']);
    for (const name of ['schema.xml', 'new.txt']) writeFileSync(join(folder, name), '<new/>');

    await clickTreeRowMenuItem(page, '/conf', 'Import here…');
    await dialog.getByLabel('File on this machine').fill(folder);
    await dialog.getByText('Its files and subfolders become znodes').waitFor();
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await getReview(page).getByRole('button', { name: 'Import 2 znodes' }).click();
    await waitForJobAndOpenDetail(page, 'Import');
    expect([await readValue('/conf/schema.xml'), await readValue('/conf/new.txt')]).toEqual(['<new/>', '<new/>']);
  });

  test("a copy's review lists every conflict, and a conflict that is cleared stays as it is", async () => {
    const { page, app } = await suite.openShared();
    await createTree('/plan');
    await suite.other.create('/onto', 'top');
    for (const name of ['features', 'limits']) await suite.other.create(`/onto/${name}`, 'theirs');
    // Wait until the row of /onto appears. It is inserted above /plan, and would otherwise move that row during the
    // click.
    await getTreeRow(page, '/onto').waitFor();
    await getTreeRow(page, '/plan').waitFor();
    await clickTreeRowMenuItem(page, '/plan', 'Copy to…');
    const copyDialog = page.getByRole('dialog', { name: 'Copy plan' });
    await copyDialog.getByRole('combobox', { name: 'Path' }).fill('/onto');
    await copyDialog.getByRole('button', { name: 'Preview' }).click();
    const review = getReview(page);
    await review.getByRole('button', { name: 'Copy 63 znodes' }).waitFor();
    await captureScreenshotVariants(app, page, 'transfer-conflicts');
    // Rows 0 to 20 are `database` and its children.
    const list = review.getByRole('listbox', { name: 'Differences' });
    for (let row = 0; row < 21; row++) await list.press('ArrowDown');
    await list.press(' ');
    await getDifferenceRow(page, 'features').getByText('Keep it').waitFor();
    await review.getByRole('button', { name: 'Copy 62 znodes' }).click();
    await waitForJobAndOpenDetail(page, 'Copy');
    expect(await readValue('/onto/features')).toBe('theirs');
    expect(await readValue('/onto/limits')).toBe('{"name": "limits"}');
    expect(await readValue('/onto/features/n-7')).toBe('value 7');
  });

  test('two subtrees are compared, and the selected differences are applied to one side', async () => {
    const { page } = await suite.openShared();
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
    await compareDialog.getByRole('checkbox', { name: 'Include ephemeral znodes' }).click();
    await compareDialog.getByRole('button', { name: 'Compare', exact: true }).click();
    const compare = getJobTab(page, 'Compare');
    await compare.getByText('4 differences').waitFor();
    await compare.getByRole('button', { name: '1 znode differs in its ACL' }).click();
    const diffs = compare.getByRole('region', { name: 'Difference', exact: true });
    await getDifferenceRow(page, 'limits').click();
    await diffs.getByText('world:anyone:crwa', { exact: true }).waitFor();
    await getDifferenceRow(page, 'who').click();
    await diffs.getByText('/left: ephemeral, 4 B, version 0').waitFor();
    await diffs.getByText('/right: persistent, 4 B, version 0').waitFor();
    await getDifferenceRow(page, 'features/n-3').click();
    await diffs.locator('.editor.original .view-line', { hasText: 'value' }).waitFor();
    await diffs.locator('.editor.modified .view-line', { hasText: 'changed' }).waitFor();
    await compare.getByRole('button', { name: 'Swap sides' }).click();
    await diffs.locator('.editor.original .view-line', { hasText: 'changed' }).waitFor();
    await captureScreenshot(page, 'transfer-compare');

    // The rows that were only looked at are not selected, and the footer's warnings move no row.
    await chooseCopyTarget(page, '/right');
    const findLastRow = () => getDifferenceRow(page, 'who').boundingBox();
    const lastRow = await findLastRow();
    for (const path of ['features/n-3', 'limits/n-4', 'database/extra']) await toggleReviewRow(page, path);
    const apply = compare.getByRole('button', { name: 'Copy 2 znodes and delete 1 znode' });
    await compare.getByRole('alert').getByText('/right/limits/n-4').waitFor();
    expect(await findLastRow()).toEqual(lastRow);
    await apply.waitFor();
    await captureScreenshot(page, 'transfer-apply');
    expect(await readValue('/right/features/n-3')).toBe('changed');
    await apply.click();
    await waitForJobAndOpenDetail(page, 'Copy');
    expect(await readValue('/right/features/n-3')).toBe('value 3');
    expect(await readValue('/right/limits/n-4')).toBe('value 4');
    expect(await suite.other.exists('/right/database/extra')).toBeNull();
    expect(await suite.other.exists('/right/database/n-1')).not.toBeNull();
  });

  test('a comparison asks with the numbers before it deletes most of the target', async () => {
    const { page, app } = await suite.openShared();
    for (const path of ['/few', '/few/config', '/most', '/most/config', '/most/a', '/most/b'])
      await suite.other.create(path, 'same');
    await getTreeRow(page, '/few').waitFor();
    await clickTreeRowMenuItem(page, '/few', 'Compare with…');
    const compareDialog = page.getByRole('dialog', { name: 'Compare few' });
    await compareDialog.getByRole('combobox', { name: 'Path' }).fill('/most');
    await compareDialog.getByRole('button', { name: 'Compare', exact: true }).click();
    await chooseCopyTarget(page, '/most');
    for (const name of ['a', 'b']) await toggleReviewRow(page, name);
    const apply = getJobTab(page, 'Compare').getByRole('button', { name: 'Delete 2 znodes' });
    const question = page.getByRole('alertdialog', { name: 'Delete most of the target?' });
    await apply.click();
    await question.getByText('This deletes 2 of the 3 znodes in /most.').waitFor();
    await captureScreenshotVariants(app, page, 'transfer-mass-deletion');
    await page.keyboard.press('Escape');
    await question.waitFor({ state: 'hidden' });
    expect(await suite.other.exists('/most/a')).not.toBeNull();
    await apply.click();
    await question.getByRole('button', { name: 'Delete 2 znodes' }).click();
    await expect.poll(() => suite.other.exists('/most/b'), { timeout: 20_000 }).toBeNull();
  });

  test('a copy on production requires the typed name, and can be paused, resumed and cancelled', async () => {
    const { page } = await suite.openShared(undefined, { environment: 'production' });
    await createTree('/source');
    await suite.other.create('/source/owned', 'by a session', { ephemeral: true });
    await getTreeRow(page, '/source').waitFor();
    await clickTreeRowMenuItem(page, '/source', 'Copy to…');
    const copyDialog = page.getByRole('dialog', { name: 'Copy source' });
    await setRateLimit(copyDialog, '10');
    await copyDialog.getByRole('button', { name: 'Preview' }).click();
    const review = getReview(page);
    const apply = review.getByRole('button', { name: 'Copy 64 znodes' });
    await apply.waitFor();
    expect(await apply.isDisabled()).toBe(true);
    await review.getByText('1 ephemeral znode skipped').waitFor();
    await review.getByLabel(/^Type “source-copy” to confirm/).fill('source-copy');
    await captureScreenshot(page, 'transfer-production');
    await apply.click();
    const job = getJobTab(page, 'Copy');
    await job.getByRole('button', { name: 'Pause' }).click();
    await job.getByText('Paused', { exact: true }).waitFor();
    await captureScreenshot(page, 'transfer-paused');
    const copiedChildren = await suite.other.children('/source-copy').catch(() => []);
    expect(copiedChildren.length).toBeLessThan(3);
    await job.getByRole('button', { name: 'Resume' }).click();
    await job.getByText('Running', { exact: true }).waitFor();
    await job.getByRole('button', { name: 'Cancel' }).click();
    await job.getByText('Cancelled', { exact: true }).waitFor();
    await job.getByLabel('Rate limit (znodes/s)').waitFor({ state: 'detached' });
    await job.getByRole('button', { name: 'Resume' }).click();
    await job.getByLabel('Rate limit (znodes/s)').fill('');
    await job.getByLabel('Rate limit (znodes/s)').press('Enter');
    await waitForJobAndOpenDetail(page, 'Copy');
    expect(await readValue('/source-copy/limits/n-19')).toBe('value 19');
  });

  test('a recursive delete of 1,000 znodes is listed once in Activity, and is undone from its notification', async () => {
    const { page } = await suite.openShared();
    await suite.other.create('/thousand', 'top');
    await suite.other.run(
      "t = zk.transaction()\nfor i in range(999): t.create(f'/thousand/n-{i}', b'value')\nt.commit()",
    );
    await getTreeRow(page, '/thousand').waitFor();
    await clickTreeRowMenuItem(page, '/thousand', 'Delete…');
    const deleteDialog = page.getByRole('dialog', { name: 'Delete thousand' });
    await deleteDialog.getByText('You can undo this deletion.').waitFor();
    await deleteDialog.getByRole('button', { name: 'Delete 1,000 znodes' }).click();
    await deleteDialog.waitFor({ state: 'detached' });
    await retryUntilPasses(async () => expect(await suite.other.exists('/thousand')).toBeNull());
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).click();
    const undoDialog = page.getByRole('dialog', { name: /^Undo: .*\/thousand$/ });
    await undoDialog.getByText('Restores 1,000 znodes').waitFor();
    await captureScreenshot(page, 'history-undo');
    await undoDialog.getByRole('button', { name: /^Undo [\d,]+ change/ }).click();
    await waitForJobAndOpenDetail(page, 'Undo');
    await getJobTab(page, 'Undo').getByText('created').waitFor();
    expect((await suite.other.children('/thousand')).length).toBe(999);
    expect(await readValue('/thousand')).toBe('top');
    await openActivity(page);
    await getActivityRows(page, 'Delete /thousand')
      .getByText(/^Undone at/)
      .waitFor();
    expect(await getActivityRows(page, '').count()).toBe(2);
    await captureScreenshot(page, 'history');
    await getTreeRow(page, '/thousand').waitFor();
    await navigateToNode(page, '/thousand');
    await getTreeWidget(page).waitFor();
  });
});
