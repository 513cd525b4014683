/** Tests history and undo in the browser on the embedded server: saves, conflicts, creates and deletions. */

import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { getActivityRows, getJobTab, openActivity, waitForJobAndOpenDetail } from './support/activity.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  closeAppPages,
  captureScreenshotVariants,
  openAppPage,
  captureScreenshot,
  captureScreenshotOnFailure,
  type AppPage,
} from './support/browser.ts';
import {
  selectDropdownOption,
  getValueEditor,
  navigateToNode,
  waitUntilConnected,
  getZnodeDetailPane,
  selectNodeTab,
  pasteIntoEditor,
  getTreeRow,
  clickTreeRowMenuItem,
  saveNodeValue,
  getStatusLine,
  waitForEditorText,
} from './support/workbench.ts';

describeWithPrerequisites(['chromium', 'kazoo'], 'history on the embedded server', () => {
  let app: WebAppProcess;
  let opened: AppPage;
  let otherClient: KazooClient;

  captureScreenshotOnFailure(() => opened?.page);
  beforeAll(async () => {
    app = await startWebApp(null);
    opened = await openAppPage(app.url);
    await waitUntilConnected(opened.page);
    otherClient = await startKazoo(
      (await getStatusLine(opened.page)
        .getByText(/^127\.0\.0\.1:\d+$/)
        .textContent()) ?? '',
    );
  });
  afterAll(async () => {
    await otherClient?.close();
    await closeAppPages();
    await app?.stop();
  });

  const readValue = async (path: string): Promise<string> => (await otherClient.get(path)).data.toString('utf8');
  const undoToast = (page: Page): Locator =>
    page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).last();

  test('undoes a save from its notification', async () => {
    const { page } = opened;
    await otherClient.create('/kept', 'first');
    await navigateToNode(page, '/kept');
    await waitForEditorText(page, '/kept', 'first');
    await pasteIntoEditor(page, '/kept', 'second');
    await saveNodeValue(page, '/kept');
    expect(await readValue('/kept')).toBe('second');
    await undoToast(page).click();
    await waitForJobAndOpenDetail(page, 'Undo');
    expect(await readValue('/kept')).toBe('first');
  });

  test('skips a znode that another client has changed since, unless the user selects overwrite', async () => {
    const { page } = opened;
    await navigateToNode(page, '/kept');
    await waitForEditorText(page, '/kept', 'first');
    await pasteIntoEditor(page, '/kept', 'third');
    await saveNodeValue(page, '/kept');
    await otherClient.set('/kept', 'theirs');
    await waitForEditorText(page, '/kept', 'theirs');
    await selectNodeTab(page, 'History');
    const history = getZnodeDetailPane(page, '/kept');
    const versions = history.getByRole('list', { name: 'Versions of this znode' }).getByRole('listitem');
    await versions.filter({ hasText: /current.*third.*theirs/ }).waitFor();
    await versions
      .filter({ hasText: /first.*third/ })
      .getByText('You', { exact: true })
      .click();
    await captureScreenshot(page, 'history-node');
    // Check that the UI is not caught in a read loop. Each read updates the connection's request counters, and that
    // update must not trigger another read.
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    const countReads = async (): Promise<number> =>
      (await api.call('requests.history', { connectionId, afterSeq: 0 })).filter(
        ({ operation, path }) => operation === 'getData' && path === '/kept',
      ).length;
    const before = await countReads();
    await page.waitForTimeout(1_500);
    expect((await countReads()) - before).toBeLessThan(2);
    await history.getByRole('button', { name: 'Undo…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Undo: Set data /kept' });
    await dialog.getByRole('listbox', { name: 'Differences' }).getByText('modified in the meantime').waitFor();
    expect(await dialog.getByRole('button', { name: /^Undo/ }).count()).toBe(0);
    expect(await dialog.getByText(/^Restores /).count()).toBe(0);
    await captureScreenshot(page, 'history-conflict');
    expect(await readValue('/kept')).toBe('theirs');
    await selectDropdownOption(dialog, 'If a znode was changed later', 'Overwrite');
    await dialog.getByRole('button', { name: 'Undo 1 change' }).click();
    await waitForJobAndOpenDetail(page, 'Undo');
    expect(await readValue('/kept')).toBe('first');
    await navigateToNode(page, '/kept');
    await selectNodeTab(page, 'Data');
    await waitForEditorText(page, '/kept', 'first');
    await getValueEditor(page, '/kept').waitFor({ state: 'attached' });
  });

  test('a create is undone with its parents, except for a znode that another client has added a child to', async () => {
    const { page } = opened;
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    const znode = { path: '/new/a/b', kind: 'persistent', data: null, acl: null, ttlMs: null } as const;
    await api.call('node.create', { connectionId, ...znode, parents: true });
    await otherClient.create('/new/theirs', '');
    await openActivity(page);
    await getActivityRows(page, 'Create /new').getByRole('button', { name: 'Undo…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Undo: Create /new' });
    await dialog.getByText('Deletes 2 znodes.').waitFor();
    await captureScreenshotVariants(app, page, 'history-undo-create');
    await dialog.getByRole('button', { name: /^Undo [\d,]+ change/ }).click();
    await getJobTab(page, 'Undo')
      .getByRole('listbox', { name: 'Znodes in this job' })
      .getByText('has children')
      .waitFor();
    await getJobTab(page, 'Undo').getByText('Incomplete', { exact: true }).waitFor();
    await captureScreenshotVariants(app, page, 'history-undo-incomplete');
    expect(await otherClient.children('/new')).toEqual(['theirs']);
  });

  test('History marks a deleted ephemeral znode as one that cannot be undone', async () => {
    const { page } = opened;
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    const znode = { path: '/lock/holder', kind: 'ephemeral', data: null, acl: null, ttlMs: null } as const;
    await api.call('node.create', { connectionId, ...znode, parents: true });
    const target = { connectionId, path: '/lock', jobId: 'lock' };
    const { token } = await api.call('node.deletePreview', { ...target, limit: 10 });
    await api.call('node.delete', { ...target, token });
    await openActivity(page);
    await getActivityRows(page, 'Delete /lock').getByText('2 znodes deleted').click();
    await page.getByRole('button', { name: 'Show changes' }).click();
    await page.getByRole('option', { name: /cannot be undone, because the znode was ephemeral/ }).waitFor();
    await captureScreenshotVariants(app, page, 'history-obstacle');
  });

  test('restores one znode of a deletion and then the rest, which needs no typed name on production', async () => {
    const { page } = opened;
    await otherClient.create('/branch', 'top');
    for (const name of ['a', 'b', 'c']) await otherClient.create(`/branch/${name}`, name);
    await getTreeRow(page, '/branch').waitFor();
    await clickTreeRowMenuItem(page, '/branch', 'Delete…');
    const deleteDialog = page.getByRole('dialog', { name: 'Delete branch?' });
    await deleteDialog.getByRole('button', { name: 'Delete 4 znodes' }).click();
    await deleteDialog.waitFor({ state: 'detached' });
    expect(await otherClient.exists('/branch')).toBeNull();
    await openActivity(page);
    await page.getByRole('searchbox', { name: 'Filter by path' }).fill('/branch');
    await getActivityRows(page, 'Delete /branch').getByText('4 znodes deleted').click();
    expect(await getActivityRows(page, '').count()).toBe(1);
    await page.getByRole('button', { name: 'Show changes' }).click();
    const operation = page.getByRole('region', { name: '/branch', exact: true });
    const entries = operation.getByRole('listbox', { name: 'Changed znodes' });
    await entries.getByRole('option', { name: /^\/branch deleted/ }).click();
    await captureScreenshot(page, 'history-entries');
    await operation.getByRole('button', { name: 'Restore znode…' }).click();
    const undoDialog = page.getByRole('dialog', { name: /^Undo: .*\/branch$/ });
    await undoDialog.getByText('Recreates 1 znode.').waitFor();
    await undoDialog.getByRole('button', { name: /^Undo [\d,]+ change/ }).click();
    await waitForJobAndOpenDetail(page, 'Undo');
    expect(await readValue('/branch')).toBe('top');
    expect(await otherClient.children('/branch')).toEqual([]);

    const api = await app.api();
    const [profile] = await api.call('profiles.list', {});
    if (profile === undefined) throw new TypeError('no profile');
    await api.call('profiles.save', { ...profile, environment: 'production', auth: [] });
    await openActivity(page);
    const deletion = getActivityRows(page, 'Delete /branch');
    await deletion.getByText('Partly undone').waitFor();
    await deletion.getByRole('button', { name: 'Undo…' }).click();
    const undoButton = undoDialog.getByRole('button', { name: /^Undo [\d,]+ change/ });
    await undoDialog.getByText(/^Recreates \d znodes/).waitFor();
    expect(await undoDialog.getByLabel(/to confirm/).count()).toBe(0);
    await captureScreenshotVariants(app, page, 'history-production');
    await undoButton.click();
    await waitForJobAndOpenDetail(page, 'Undo');
    expect((await otherClient.children('/branch')).sort()).toEqual(['a', 'b', 'c']);
    expect(await readValue('/branch/b')).toBe('b');
  });

  test('clears the history after a confirmation', async () => {
    const { page } = opened;
    await openActivity(page);
    await page.getByRole('searchbox', { name: 'Filter by path' }).fill('');
    await captureScreenshotVariants(app, page, 'activity');
    await page.getByRole('button', { name: 'Clear history…' }).click();
    await page
      .getByRole('alertdialog', { name: 'Clear history?' })
      .getByRole('button', { name: 'Clear history' })
      .click();
    await page.getByText('No jobs or changes yet').waitFor();
    await captureScreenshotVariants(app, page, 'history-empty');
    expect(opened.complaints).toEqual([]);
  });
});
