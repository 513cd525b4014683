/** What was overwritten is kept and put back, in the browser, on the embedded server: a save, a conflict, an ACL, one of many. */

import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { describeWith } from '../support/requirements.ts';
import { startApp, type WebApp } from './support/app.ts';
import { closePages, gallery, openPage, shot, shotWhenFailed, type OpenPage } from './support/browser.ts';
import {
  choose,
  editor,
  eventually,
  goTo,
  isConnected,
  jobDone,
  node,
  part,
  paste,
  row,
  rowMenu,
  save,
  statusLine,
  waitForText,
} from './support/workbench.ts';

describeWith(['chromium', 'kazoo'], 'history on the embedded server', () => {
  let app: WebApp;
  let open: OpenPage;
  let other: KazooClient;

  shotWhenFailed(() => open?.page);
  beforeAll(async () => {
    app = await startApp(null);
    open = await openPage(app.url);
    await isConnected(open.page);
    other = await startKazoo(
      (await statusLine(open.page)
        .getByText(/^127\.0\.0\.1:\d+$/)
        .textContent()) ?? '',
    );
  });
  afterAll(async () => {
    await other?.close();
    await closePages();
    await app?.stop();
  });

  const text = async (path: string): Promise<string> => (await other.get(path)).data.toString('utf8');
  const job = (page: Page, kind: string): Locator => page.getByRole('region', { name: kind, exact: true });
  const backToTree = (page: Page): Promise<void> => page.locator('header .tab').first().click();
  const undoToast = (page: Page): Locator =>
    page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).last();

  test('a save is undone from its message', async () => {
    const { page } = open;
    await other.create('/kept', 'first');
    await goTo(page, '/kept');
    await waitForText(page, '/kept', 'first');
    await paste(page, '/kept', 'second');
    await save(page, '/kept');
    expect(await text('/kept')).toBe('second');
    await undoToast(page).click();
    await jobDone(page, 'Undo');
    expect(await text('/kept')).toBe('first');
  });

  test('what somebody else wrote since is left, and overwritten only when that is chosen', async () => {
    const { page } = open;
    await backToTree(page);
    await goTo(page, '/kept');
    await waitForText(page, '/kept', 'first');
    await paste(page, '/kept', 'third');
    await save(page, '/kept');
    await other.set('/kept', 'theirs');
    await waitForText(page, '/kept', 'theirs');
    await part(page, 'History');
    const history = node(page, '/kept');
    await history
      .getByRole('button', { name: /^Saved \/kept/ })
      .first()
      .waitFor();
    await eventually(async () => {
      const lines = (await history.locator('.view-lines').allTextContents()).join('\n');
      expect(lines).toContain('first');
      expect(lines).toContain('theirs');
    });
    await shot(page, 'history-node');
    // Each read changes the counters of the connection, which is no reason to read again.
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    const reads = async (): Promise<number> =>
      (await api.call('requests.history', { connectionId, afterSeq: 0 })).filter(
        ({ operation, path }) => operation === 'getData' && path === '/kept',
      ).length;
    const before = await reads();
    await page.waitForTimeout(1_500);
    expect((await reads()) - before).toBeLessThan(2);
    const undo = async (conflicts: string): Promise<void> => {
      await history
        .getByRole('button', { name: /^Saved \/kept/ })
        .first()
        .click();
      await history.getByRole('button', { name: 'Undo', exact: true }).click();
      const dialog = page.getByRole('dialog', { name: 'Undo: kept' });
      await choose(dialog, 'A node that somebody has changed since', conflicts);
      await dialog.getByRole('button', { name: 'Undo', exact: true }).click();
      await jobDone(page, 'Undo');
    };
    await undo('is left alone and reported');
    await job(page, 'Undo').getByRole('listbox', { name: 'Nodes of this job' }).getByText('changed since').waitFor();
    await job(page, 'Undo').getByText('incomplete', { exact: true }).waitFor();
    await gallery(app, page, 'history-undo-incomplete');
    await shot(page, 'history-conflict');
    expect(await text('/kept')).toBe('theirs');
    await backToTree(page);
    await undo('is overwritten');
    await eventually(async () => expect(await text('/kept')).toBe('first'));
    await backToTree(page);
    await part(page, 'Data');
    await waitForText(page, '/kept', 'first');
    await editor(page, '/kept').waitFor({ state: 'attached' });
  });

  test('a create is undone with its parents, except for a znode that another client has added a child to', async () => {
    const { page } = open;
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    const znode = { path: '/new/a/b', kind: 'persistent', data: null, acl: null, ttlMs: null } as const;
    await api.call('node.create', { connectionId, ...znode, parents: true });
    await other.create('/new/theirs', '');
    await page.getByRole('button', { name: /^Jobs and history/ }).click();
    await page.getByRole('tab', { name: 'History' }).click();
    await page.getByRole('button', { name: /^Created \/new/ }).click();
    await page.getByRole('button', { name: 'Undo this operation' }).click();
    const dialog = page.getByRole('dialog', { name: 'Undo: new' });
    await dialog.getByText('Deletes 3 created znodes').waitFor();
    await gallery(app, page, 'history-undo-create');
    await dialog.getByRole('button', { name: 'Undo', exact: true }).click();
    await job(page, 'Undo').getByText('has children').waitFor();
    expect(await other.children('/new')).toEqual(['theirs']);
    await backToTree(page);
  });

  test('History marks a deleted ephemeral znode as one that cannot be undone', async () => {
    const { page } = open;
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    const znode = { path: '/lock/holder', kind: 'ephemeral', data: null, acl: null, ttlMs: null } as const;
    await api.call('node.create', { connectionId, ...znode, parents: true });
    const target = { connectionId, path: '/lock', jobId: 'lock' };
    const { token } = await api.call('node.deletePreview', { ...target, limit: 10 });
    await api.call('node.delete', { ...target, token });
    await page.getByRole('button', { name: /^Jobs and history/ }).click();
    await page.getByRole('tab', { name: 'History' }).click();
    await page.getByRole('button', { name: /^Deleted \/lock/ }).click();
    await page.getByRole('option', { name: /cannot be undone: ephemeral/ }).waitFor();
    await gallery(app, page, 'history-obstacle');
    await backToTree(page);
  });

  test('one node of a deletion is put back, then the rest; production asks for the name', async () => {
    const { page } = open;
    await other.create('/branch', 'top');
    for (const name of ['a', 'b', 'c']) await other.create(`/branch/${name}`, name);
    await row(page, '/branch').waitFor();
    await rowMenu(page, '/branch', 'Delete…');
    const deleting = page.getByRole('dialog', { name: 'Delete branch?' });
    await deleting.getByRole('button', { name: 'Delete 4 nodes' }).click();
    await deleting.waitFor({ state: 'detached' });
    expect(await other.exists('/branch')).toBeNull();
    await page.getByRole('button', { name: /^Jobs and history/ }).click();
    await page.getByRole('tab', { name: 'History' }).click();
    await page.getByRole('searchbox', { name: 'Filter by path' }).fill('/branch');
    const operation = page.getByRole('region', { name: '/branch', exact: true });
    const entries = operation.getByRole('listbox', { name: 'Nodes as they were' });
    await entries.getByRole('option', { name: /^\/branch deleted/ }).click();
    await shot(page, 'history-entries');
    await operation.getByRole('button', { name: 'Put this node back' }).click();
    const undoing = page.getByRole('dialog', { name: 'Undo: branch' });
    await undoing.getByText('Puts back 1 node as it was.').waitFor();
    await undoing.getByRole('button', { name: 'Undo', exact: true }).click();
    await jobDone(page, 'Undo');
    expect(await text('/branch')).toBe('top');
    expect(await other.children('/branch')).toEqual([]);

    const api = await app.api();
    const [profile] = await api.call('profiles.list', {});
    if (profile === undefined) throw new TypeError('no profile');
    await api.call('profiles.save', { ...profile, environment: 'production', auth: [] });
    await page.getByRole('tab', { name: 'History' }).click();
    await page.getByText('undone in part').first().waitFor();
    await operation.getByRole('button', { name: 'Undo this operation' }).click();
    const go = undoing.getByRole('button', { name: 'Undo', exact: true });
    await undoing.getByLabel(/^Type “branch” to confirm/).waitFor();
    expect(await go.isDisabled()).toBe(true);
    await undoing.getByLabel(/^Type “branch” to confirm/).fill('branch');
    await gallery(app, page, 'history-production');
    await go.click();
    await jobDone(page, 'Undo');
    expect((await other.children('/branch')).sort()).toEqual(['a', 'b', 'c']);
    expect(await text('/branch/b')).toBe('b');
  });

  test('history is forgotten after a question', async () => {
    const { page } = open;
    await page.getByRole('tab', { name: 'History' }).click();
    await page.getByRole('searchbox', { name: 'Filter by path' }).fill('');
    await page.getByRole('button', { name: 'Forget all…' }).click();
    await page
      .getByRole('alertdialog', { name: 'Forget the history?' })
      .getByRole('button', { name: 'Forget' })
      .click();
    await page.getByText('No changes have been recorded yet').waitFor();
    await gallery(app, page, 'history-empty');
    expect(open.complaints).toEqual([]);
  });
});
