/**
 * Tests imports and copies on Apache ZooKeeper: ACL warnings, temporary ACLs after a kill, and undo of created znodes.
 */

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runCliCommand, parseFinalJsonReport, runCliAndKillAfterZnodeCount } from '../interop/transfer/support.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../support/process-guard.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import {
  getActivityRows,
  getDifferenceRow,
  getReview,
  toggleReviewRow,
  waitForJobAndOpenDetail,
} from './support/activity.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  retryUntilPasses,
  waitUntilConnected,
  getToast,
  getTreeRow,
  clickTreeRowMenuItem,
  selectDropdownOption,
} from './support/workbench.ts';

const OPEN = { perms: 31, scheme: 'world', id: 'anyone' };
const READ_ONLY = { ...OPEN, perms: 1 };
const LOOPBACK = { perms: 31, scheme: 'ip', id: '127.0.0.0/8' };

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'safe transfers', () => {
  const suite = setUpBrowserSuite();
  const options = { home: createTemporaryDirectory(), auth: null };
  const address = (): string => `127.0.0.1:${suite.server.clientPort}`;
  const readAcl = async (path: string): Promise<unknown> => (await suite.other.getAcl(path)).acl;
  afterAll(() => removeTemporaryDirectory(options.home));

  test('a killed copy opens nothing to the world, and a new run replaces its temporary ACL', async () => {
    const { other } = suite;
    await other.create('/private', '', { acl: [LOOPBACK] });
    await other.create('/private/frozen');
    for (let i = 0; i < 60; i++) await other.create(`/private/frozen/n${i}`);
    await other.setAcl('/private/frozen', [READ_ONLY]);
    const copy = ['copy', address(), '/private', address(), '/killed'];
    expect(await runCliAndKillAfterZnodeCount(3, options, ...copy, '--rate', '5')).toBe(true);
    expect(await readAcl('/killed')).toEqual([LOOPBACK]);
    expect(await readAcl('/killed/frozen')).toEqual([READ_ONLY, { perms: 20, scheme: 'ip', id: '127.0.0.1' }]);

    const rerun = await runCliCommand(options, ...copy, '--policy', 'skip', '--json');
    expect(rerun.code).toBe(0);
    expect(rerun.err).toContain('has its own archive');
    expect(parseFinalJsonReport(rerun)['warnings']).toEqual([
      { kind: 'lockout', count: 1, paths: ['/killed/frozen'] },
      expect.objectContaining({ kind: 'widerThanParent' }),
    ]);
    expect(await readAcl('/killed/frozen')).toEqual([READ_ONLY]);
    expect(await other.children('/killed/frozen')).toHaveLength(60);
  });

  test('an export is refused if its file exists, and an import if neither its home nor the temporary folder is writable', async () => {
    const file = join(options.home, 'taken.jsonl');
    writeFileSync(file, 'old');
    const command = ['export', address(), '/', '-o', file];
    const dryRun = await runCliCommand(options, ...command, '--dry-run');
    expect([dryRun.code, dryRun.err]).toEqual([2, expect.stringContaining('--overwrite-file')]);
    const unwritable = { ...options, home: file, env: { TMPDIR: file } };
    const unwritableHome = await runCliCommand(unwritable, 'import', file, address(), '/a', '--json');
    expect([unwritableHome.code, parseFinalJsonReport(unwritableHome)['state']]).toEqual([2, 'refused']);
  });

  test('a zkui export is not nested in the znode that it came from', async () => {
    await suite.other.create('/shop');
    await suite.other.create('/shop/key', 'v');
    const file = join(options.home, 'shop.txt');
    await runCliCommand(options, 'export', address(), '/shop', '--format', 'zkui', '-o', file);
    const { page, app } = await suite.openShared();
    await getTreeRow(page, '/shop').waitFor();
    await clickTreeRowMenuItem(page, '/shop', 'Import here…');
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('File on this machine').fill(file);
    await dialog.getByText(/^zkui export/).waitFor();
    await dialog.getByRole('button', { name: '/shop' }).click();
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await getReview(page).getByText('would write to /shop/shop').waitFor();
    await captureScreenshotVariants(app, page, 'transfer-nested-import');
    expect(await suite.other.children('/shop')).toEqual(['key']);
  });

  test('an export asks before it deletes most of a folder, and an import leaves its stray files unselected', async () => {
    await suite.other.create('/work');
    await suite.other.create('/work/config', 'new');
    const folder = join(options.home, 'work');
    mkdirSync(folder);
    for (const name of ['config', 'README.md', 'deploy.sh', '.env']) writeFileSync(join(folder, name), 'mine');
    const { page, app } = await suite.openShared();
    await getTreeRow(page, '/work').waitFor();
    await clickTreeRowMenuItem(page, '/work', 'Export…');
    const dialog = page.getByRole('dialog');
    await selectDropdownOption(dialog, 'Format', 'Folder');
    await dialog.getByLabel('Folder on this machine').fill(folder);
    await dialog.getByRole('checkbox', { name: /^Overwrite/ }).click();
    await dialog.getByRole('checkbox', { name: /^Move files without a znode/ }).click();
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await page.getByText('The export would delete 2 of 3 files:').waitFor();
    expect(readdirSync(folder)).toHaveLength(4);
    await captureScreenshotVariants(app, page, 'transfer-folder-confirm');
    await page.getByRole('button', { name: 'Move 2 files to trash and export' }).click();
    const trash = /is in (.*)/.exec(await page.getByText('The previous content is in').innerText())?.[1] ?? '';
    expect([readdirSync(folder), readdirSync(trash)]).toEqual([
      ['.env', 'config'],
      ['README.md', 'config', 'deploy.sh'],
    ]);
    expect(await page.getByRole('tab', { name: /^(Export work|Activity)/ }).count()).toBe(1);
    await captureScreenshotVariants(app, page, 'transfer-folder-trash');

    writeFileSync(join(folder, 'added'), '');
    await clickTreeRowMenuItem(page, '/work', 'Import here…');
    await dialog.getByLabel('File on this machine').fill(folder);
    await dialog.getByText('Its files and subfolders become znodes').waitFor();
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await getDifferenceRow(page, '.env').getByText('git-ignored or temporary file').waitFor();
    await captureScreenshotVariants(app, page, 'transfer-folder-stray');
    await getReview(page).getByRole('button', { name: 'Import 1 znode' }).click();
    await retryUntilPasses(async () =>
      expect((await suite.other.children('/work')).toSorted()).toEqual(['added', 'config']),
    );
  });

  test('the import of a folder keeps an extra znode that it cannot save without ADMIN', async () => {
    const hidden = [
      { ...OPEN, perms: 15 },
      { perms: 31, scheme: 'digest', id: 'app:hash' },
    ];
    for (const path of ['/owned', '/owned/config', '/owned/open']) await suite.other.create(path);
    await suite.other.create('/owned/hidden', '', { acl: hidden });
    const folder = join(options.home, 'owned');
    mkdirSync(folder);
    writeFileSync(join(folder, 'config'), 'new');
    const { page } = await suite.openShared();
    await getTreeRow(page, '/owned').waitFor();
    await clickTreeRowMenuItem(page, '/owned', 'Import here…');
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('File on this machine').fill(folder);
    await dialog.getByText('Its files and subfolders become znodes').waitFor();
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await toggleReviewRow(page, 'open');
    await getReview(page).locator('.apply').click();
    await getToast(page, 'Deleted 1 znode').waitFor();
    expect((await suite.other.children('/owned')).toSorted()).toEqual(['config', 'hidden']);
  });

  test('an import has exclusions, and does not select an exposed value or erased data', async () => {
    for (const path of ['/git', '/git/shop', '/git/shop/a.xml', '/git/secrets']) await suite.other.create(path, 'old');
    await suite.other.create('/git/db', 'hunter2', { acl: [LOOPBACK] });
    const folder = join(options.home, 'git');
    mkdirSync(join(folder, 'shop'), { recursive: true });
    for (const name of ['shop/a.xml', 'secrets']) writeFileSync(join(folder, name), 'new');
    writeFileSync(join(folder, 'database'), 'hunter2');
    const { app, page } = await suite.openShared();
    await getTreeRow(page, '/git').waitFor();
    await clickTreeRowMenuItem(page, '/git', 'Import here…');
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('File on this machine').fill(folder);
    await dialog.getByText('Its files and subfolders become znodes').waitFor();
    await dialog.getByText('Advanced').click();
    await dialog.getByLabel('Exclude').fill('git/secrets');
    await captureScreenshotVariants(app, page, 'import-exclusions');
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await getReview(page).getByText('nearly matches /secrets').waitFor();
    await captureScreenshotVariants(app, page, 'import-near-miss');
    await getReview(page).getByRole('button', { name: 'Back' }).click();
    await dialog.getByLabel('Exclude').fill('/git/secrets\n*.tmp');
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await getReview(page).getByText('1 exclusion matches no znode: *.tmp').waitFor();
    await getDifferenceRow(page, 'database').getByText('may expose a private value').waitFor();
    await getDifferenceRow(page, 'shop').getByText('erases the data').waitFor();
    await captureScreenshotVariants(app, page, 'import-hazards');
    await getReview(page).locator('.apply').click();
    await getToast(page, 'Imported 1 znode').filter({ hasNotText: 'Deleted' }).waitFor();
  });

  test('a preview warns about ACLs, and undo deletes what the copy created', async () => {
    const { other } = suite;
    await other.create('/from');
    await other.create('/from/dir');
    await other.create('/from/dir/leaf', 'v');
    await other.create('/from/frozen', 'v', { acl: [READ_ONLY] });
    await other.create('/to', '', { acl: [LOOPBACK] });
    const { page, app } = await suite.openShared();
    await waitUntilConnected(page);
    await getTreeRow(page, '/from').waitFor();
    await clickTreeRowMenuItem(page, '/from', 'Copy to…');
    const dialog = page.getByRole('dialog', { name: 'Copy from' });
    await dialog.getByRole('combobox', { name: 'Path' }).fill('/to');
    await dialog.getByRole('button', { name: 'Preview' }).click();
    const review = getReview(page);
    // The wider ACL of the root is not preselected, and the open znodes below it get its present one.
    await getDifferenceRow(page, 'frozen').getByText('Create it (parent’s ACL)').click();
    await review.getByRole('button', { name: 'Use source’s ACL' }).click();
    await review.getByText('The ACL of 1 znode locks this session out: /to/frozen.').waitFor();
    await review.getByText('clear “Include ACLs” in Options').waitFor();
    await review.getByText('Undo may be incomplete').waitFor();
    await review.getByRole('button', { name: 'Copy 3 znodes' }).waitFor();
    await review.getByRole('button', { name: '1 znode differs in its ACL' }).click();
    await toggleReviewRow(page, '/to');
    await review.getByText('1 existing znode gets a more permissive ACL: /to.').waitFor();
    await captureScreenshotVariants(app, page, 'transfer-warnings');
    await review.getByRole('button', { name: 'Copy 4 znodes' }).click();
    const job = await waitForJobAndOpenDetail(page, 'Copy');
    await job.getByRole('button', { name: '3 created' }).waitFor();
    await captureScreenshotVariants(app, page, 'transfer-warnings-job');
    await job.getByRole('button', { name: 'Show in Activity' }).click();
    await getActivityRows(page, 'Copy /from → /to').getByRole('button', { name: 'Undo…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: /^Undo/ }).click();
    await retryUntilPasses(async () =>
      expect([await other.children('/to'), await readAcl('/to')]).toEqual([[], [LOOPBACK]]),
    );
  });
});
