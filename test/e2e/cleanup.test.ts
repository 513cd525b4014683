/** Tests deleting the matches of a search, and copying and comparing sequence counters, in the browser. */

import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { getReview, toggleReviewOption, waitForJobAndOpenDetail } from './support/activity.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  getTreeRow,
  retryUntilPasses,
  waitUntilConnected,
  revealDeleteMatches,
} from './support/workbench.ts';

const CREATE_TREE_SCRIPT = `
for path in ['/jobs/job-1', '/jobs/job-2/notes', '/jobs/job-3', '/jobs/job-4', '/jobs/job-5', '/table/blocks']:
    zk.create(path, b'done', makepath=True)
for parent in ['/jobs/job-1'] + ['/table/blocks'] * 5:
    zk.delete(zk.create(parent + '/n-', sequence=True))
`;

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'cleanup and sequence counters', () => {
  const suite = setUpBrowserSuite();

  test('a near miss in Search blocks writes, and the previews explain the corrected filter', async () => {
    await suite.other.run("for name in ['keep-1/a', 'old']: zk.create('/near/' + name, b'x', makepath=True)", null);
    const { page, app } = await suite.openShared();
    await waitUntilConnected(page);
    const dialog = page.getByRole('dialog');
    const getButton = (name: string | RegExp) => page.locator('section.search').getByRole('button', { name });
    const search = async (filter: string): Promise<void> => {
      await page.getByRole('combobox', { name: 'Filter' }).fill(`below /near value x age < 1 d ${filter}`);
      await page.keyboard.press('Enter');
    };
    await page.keyboard.press('ControlOrMeta+Shift+F');
    await search('name != keep-*');
    await page.getByText('treats its wildcards as ordinary characters').waitFor();
    await page.locator('section.search').getByRole('checkbox').first().click();
    for (const name of [/^Replace/, 'Delete…', /ACL/]) expect(await getButton(name).isDisabled()).toBe(true);
    expect(await (await revealDeleteMatches(page)).isDisabled()).toBe(true);
    await page.keyboard.press('Escape');
    await captureScreenshotVariants(app, page, 'near-miss-search');
    await search('not name keep-* name != typo');
    await (await revealDeleteMatches(page)).click();
    await dialog.getByRole('textbox', { name: 'Keep newest' }).fill('0');
    await dialog.getByText('Enter a whole number above 0').waitFor();
    await dialog.getByRole('textbox', { name: 'Keep newest' }).fill('');
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await dialog.getByText('To keep, for example: /near/keep-1').waitFor();
    await captureScreenshotVariants(app, page, 'near-miss-preview');
    for (const [at, name] of [/^Replace/, 'Delete…', /ACL/].entries()) {
      await dialog.getByRole('button', { name: 'Cancel' }).click();
      await getButton(name).click();
      await dialog.getByText('Not matched, for example: /near/keep-1').waitFor();
      await dialog.getByText('means created at or after').waitFor();
      await captureScreenshotVariants(app, page, `near-miss-selection-${at}`);
    }
  });

  test('Delete matches asks about large values, and deletes them without an undo', async () => {
    await suite.other.run('for n in range(5): zk.create("/blobs/blob%d" % n, b"x" * 900000, makepath=True)', null);
    const { page, app } = await suite.openShared();
    await waitUntilConnected(page);
    const dialog = page.getByRole('dialog');
    await page.keyboard.press('ControlOrMeta+Shift+F');
    await page.getByRole('combobox', { name: 'Filter' }).fill('below /blobs name blob*');
    await page.keyboard.press('Enter');
    await (await revealDeleteMatches(page)).click();
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await dialog.getByText('heap is almost full').waitFor();
    expect(await dialog.getByRole('button', { name: 'Delete 5 znodes' }).isDisabled()).toBe(true);

    await dialog.getByRole('radio', { name: 'Delete without undo' }).click();
    await dialog.getByText('It cannot be undone.').waitFor();
    await captureScreenshotVariants(app, page, 'cleanup-large-values');
    await dialog.getByRole('button', { name: 'Delete 5 znodes' }).click();

    await retryUntilPasses(async () => expect(await suite.other.children('/blobs')).toEqual([]));
  });

  test('Search deletes what the preview showed and undoes it, and a copy keeps counters', async () => {
    const { other } = suite;
    await other.run(CREATE_TREE_SCRIPT, null);
    const { page, app } = await suite.openShared();
    await waitUntilConnected(page);
    const dialog = page.getByRole('dialog');
    const listJobs = async (): Promise<string[]> => (await other.children('/jobs')).toSorted();
    await page.keyboard.press('ControlOrMeta+Shift+F');
    await page.getByRole('combobox', { name: 'Filter' }).fill('below /jobs name job*');
    await page.keyboard.press('Enter');
    await (await revealDeleteMatches(page)).click();
    await dialog.getByRole('textbox', { name: 'Keep newest' }).fill('1');
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'cleanup-form');
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await dialog.getByText('The deletion resets the sequence counter of 1 znode: /jobs/job-1.').waitFor();
    await captureScreenshotVariants(app, page, 'cleanup-preview');
    await other.set('/jobs/job-3', 'running again');
    await dialog.getByRole('button', { name: 'Delete 3 znodes' }).click();
    const job = await waitForJobAndOpenDetail(page, 'Delete');
    await job.getByRole('button', { name: '2 deleted' }).waitFor();
    expect(await listJobs()).toEqual(['job-2', 'job-3', 'job-5']);
    await captureScreenshotVariants(app, page, 'cleanup-job');
    await job.getByRole('button', { name: 'Undo…' }).click();
    await dialog.getByRole('button', { name: /^(Undo|Restore)/ }).click();
    await retryUntilPasses(async () => expect(await listJobs()).toHaveLength(5));

    await getTreeRow(page, '/table').waitFor();
    await clickTreeRowMenuItem(page, '/table', 'Copy to…');
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await getReview(page).getByText('/table-copy/blocks (source 5, target 0)').waitFor();
    await captureScreenshotVariants(app, page, 'counters-warning');
    await toggleReviewOption(page, 'Require all counters');
    await getReview(page).getByText('Advancing 1 sequence counter takes 10 create and delete operations').waitFor();
    await captureScreenshotVariants(app, page, 'counters-cost');
    await getReview(page).getByRole('button', { name: 'Copy 2 znodes' }).click();
    await waitForJobAndOpenDetail(page, 'Copy');
    await page.getByText('Advanced 1 sequence counter').waitFor();
    expect(await other.run("result = zk.create('/table-copy/blocks/n-', sequence=True); zk.delete(result)", null)).toBe(
      '/table-copy/blocks/n-0000000005',
    );

    await clickTreeRowMenuItem(page, '/table', 'Compare with…');
    await dialog.getByRole('combobox', { name: 'Path' }).fill('/table-copy');
    await dialog.getByRole('button', { name: 'Compare' }).click();
    await page.getByText('The sequence counter of 1 znode differs: /blocks.').waitFor();
    await captureScreenshotVariants(app, page, 'counters-compare-note');
    await page.locator('.compare-view').getByRole('button', { name: 'Options' }).click();
    await page.getByRole('menuitemcheckbox', { name: 'Compare sequence counters' }).click();
    await page.locator('.compare-view').getByRole('button', { name: 'Compare', exact: true }).click();
    await page.getByText('0000000006').waitFor();
    await captureScreenshotVariants(app, page, 'counters-compare');
  });

  test('a rename warns about a counter that its transaction cannot keep, and a move keeps it', async () => {
    const { other } = suite;
    await other.run(`
for path, steps in [('/queues/busy', 1001), ('/queues/huge', 10001)]:
    zk.create(path, makepath=True)
    for done in range(0, steps, 500):
        transaction = zk.transaction()
        for _ in range(min(500, steps - done)):
            transaction.create(path + '/x')
            transaction.delete(path + '/x')
        transaction.commit()`);
    const { page, app } = await suite.openShared();
    await waitUntilConnected(page);
    const dialog = page.getByRole('dialog');
    await clickTreeRowMenuItem(page, '/queues', 'Rename');
    await page.locator('.name-field input:focus').fill('renamed');
    await page.keyboard.press('Enter');
    await dialog.getByText('Renaming resets the sequence counters of /queues/busy, /queues/huge').waitFor();
    await captureScreenshotVariants(app, page, 'counters-rename');
    await dialog.getByRole('button', { name: 'Cancel' }).click();

    await clickTreeRowMenuItem(page, '/queues', 'Move to…');
    await dialog.getByRole('combobox', { name: 'Path' }).fill('/moved');
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await getReview(page).getByText('is not kept: /moved/huge (source 10001, target 0)').waitFor();
    await captureScreenshotVariants(app, page, 'counters-move');
    await toggleReviewOption(page, 'Require all counters');
    await getReview(page).getByText('Advancing 2 sequence counters').waitFor();
    await toggleReviewOption(page, 'Keep sequence counters');
    await getReview(page).getByText('counters of 2 znodes are lower in the target').waitFor();
    await toggleReviewOption(page, 'Keep sequence counters');
    await getReview(page).getByText('Advancing 1 sequence counter').waitFor();
    await getReview(page).getByRole('button', { name: 'Move 3 znodes' }).click();
    await retryUntilPasses(async () => expect(await other.exists('/queues')).toBeNull());
    expect(await other.run("result = zk.create('/moved/busy/n-', sequence=True)", null)).toBe(
      '/moved/busy/n-0000001001',
    );
  });

  test('a rename and a move keep the version of an altered ClickHouse table, and only mention an unused counter', async () => {
    await suite.other.run(`
for path in ['metadata', 'replicas/ch1/metadata_version', 'hosts/web1', 'hosts/web2']:
    zk.create('/orders/' + path, b'0', makepath=True)
zk.set('/orders/metadata', b'1')
zk.set('/orders/replicas/ch1/metadata_version', b'1')
zk.delete('/orders/hosts/web2')`);
    const { page, app } = await suite.openShared();
    await waitUntilConnected(page);
    const dialog = page.getByRole('dialog');

    await clickTreeRowMenuItem(page, '/orders', 'Rename');
    await page.locator('.name-field input:focus').fill('renamed');
    await page.keyboard.press('Enter');
    await dialog.getByText('cannot be renamed in one transaction').waitFor();
    await captureScreenshotVariants(app, page, 'counters-table-rename');
    await dialog.getByRole('button', { name: 'Cancel' }).click();

    await clickTreeRowMenuItem(page, '/orders', 'Move to…');
    await dialog.getByRole('combobox', { name: 'Path' }).fill('/archived');
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await getReview(page).getByText('1 znode keeps its data version').waitFor();
    expect(await getReview(page).getByText('no child is sequential').count()).toBe(0);
    await captureScreenshotVariants(app, page, 'counters-table-move');
  });

  test('a copy of a counter in use above the limit waits for a choice', async () => {
    await suite.other.run(`
zk.create('/ledgers/idgen', makepath=True)
for done in range(21):
    transaction = zk.transaction()
    for _ in range(500):
        transaction.create('/ledgers/idgen/x')
        transaction.delete('/ledgers/idgen/x')
    transaction.commit()`);
    const { page, app } = await suite.openShared();
    await waitUntilConnected(page);

    await clickTreeRowMenuItem(page, '/ledgers', 'Copy to…');
    await page.getByRole('dialog').getByRole('button', { name: 'Preview' }).click();
    await getReview(page).getByText('Choose whether to keep the counters').waitFor();
    await captureScreenshotVariants(app, page, 'counters-choice');

    await getReview(page).getByRole('button', { name: 'Keep all counters' }).click();
    await getReview(page).getByText('Advancing 1 sequence counter takes 21,000').waitFor();
    expect(await suite.other.exists('/ledgers-copy')).toBeNull();
  });
});
