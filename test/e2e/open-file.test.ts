/** An export opened like an ensemble, in the browser: its tree and nodes, what it does not offer, and the way back to an ensemble. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeWith } from '../support/requirements.ts';
import { faintTexts, axeFindings } from './support/accessible.ts';
import { startApp, type WebApp } from './support/app.ts';
import { closePages, gallery, openPage, shotWhenFailed, type OpenPage } from './support/browser.ts';
import {
  choose,
  eventually,
  expand,
  goTo,
  isConnected,
  jobDone,
  node,
  part,
  row,
  rowMenu,
  waitForText,
} from './support/workbench.ts';

describeWith(['chromium'], 'an opened file', () => {
  let app: WebApp;
  let open: OpenPage;
  let file: string;

  shotWhenFailed(() => open?.page);
  beforeAll(async () => {
    app = await startApp(null);
    open = await openPage(app.url);
    await isConnected(open.page);
    file = join(app.home, 'sample.jsonl.gz');
    const api = await app.api();
    const [state] = await api.call('connections.list', {});
    const connectionId = state?.connectionId ?? '';
    await api.call('node.create', {
      connectionId,
      path: '/greeting',
      kind: 'persistent',
      data: new TextEncoder().encode('{"hello": "file"}'),
      acl: null,
      ttlMs: null,
      parents: false,
    });
    await api.call('node.create', {
      connectionId,
      path: '/greeting/child',
      kind: 'persistent',
      data: null,
      acl: null,
      ttlMs: null,
      parents: false,
    });
    const work = {
      kind: 'export',
      connectionId,
      path: '/',
      file,
      compression: 'gzip',
      overwriteFile: false,
      acl: true,
      ephemerals: false,
    } as const;
    const { jobId } = await api.call('jobs.read', { dryRun: false, work });
    await eventually(async () =>
      expect((await api.call('jobs.list', {})).find((job) => job.jobId === jobId)?.state).toBe('done'),
    );
  });
  afterAll(async () => {
    await closePages();
    await app?.stop();
  });

  async function openFile(page: Page, name: string): Promise<Locator> {
    await page.getByRole('button', { name: 'Start page' }).click();
    await page.getByRole('button', { name: 'Open a file…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Open an export' });
    await dialog.getByLabel('File on this machine').fill(name);
    await dialog.getByRole('button', { name: 'Open', exact: true }).click();
    return dialog;
  }

  test('damage is told with its line', async () => {
    const { page } = open;
    const damaged = join(app.home, 'damaged.jsonl');
    writeFileSync(
      damaged,
      gunzipSync(readFileSync(file)).toString('utf8').replace('"path":"greeting"', '"path":"greeting'),
    );
    const dialog = await openFile(page, damaged);
    await dialog.getByText(/line \d+: no JSON object/).waitFor();
    await gallery(app, page, 'file-damaged');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
  });

  test('shows its tree and its nodes, and offers nothing that a file cannot do', async () => {
    const { page } = open;
    await openFile(page, file);
    await page.getByRole('tab', { name: 'sample.jsonl.gz', selected: true }).waitFor();
    await page.getByText('A file cannot be edited or watched.').waitFor();
    await expand(page, '/greeting');
    await row(page, '/greeting/child').waitFor();
    await goTo(page, '/greeting');
    await waitForText(page, '/greeting', '"hello": "file"');
    expect(await page.getByText(/Too large/).count()).toBe(0);
    const parts = page.getByRole('tablist', { name: 'Parts of the node' }).getByRole('tab');
    expect(await parts.allTextContents()).toEqual(['Children1', 'Data', 'Stat', 'ACL']);
    await gallery(app, page, 'file-node');
    expect(await faintTexts(page)).toEqual([]);
    expect(await axeFindings(page)).toEqual([]);
    await part(page, 'Stat');
    await node(page, '/greeting').getByText('czxid', { exact: true }).waitFor();
    await part(page, 'ACL');
    await node(page, '/greeting').getByText('anyone').first().waitFor();
    await gallery(app, page, 'file-acl');
    await row(page, '/greeting').click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Copy to…' }).waitFor();
    expect(await page.getByRole('menuitem', { name: /Delete|Watch|Create|Import|Export|Move/ }).count()).toBe(0);
    await page.keyboard.press('Escape');
    await page.getByRole('textbox', { name: /^Filter/ }).fill('greet');
    await row(page, '/greeting').waitFor();
    await page.getByRole('textbox', { name: /^Filter/ }).fill('');
    expect(open.complaints).toEqual([]);
  });

  test('a part of it is copied to an ensemble, after a preview', async () => {
    const { page } = open;
    await rowMenu(page, '/greeting', 'Copy to…');
    const copying = page.getByRole('dialog', { name: 'Copy greeting' });
    await choose(copying, 'Connection', 'Local ensemble');
    await copying.getByRole('combobox', { name: 'Path' }).fill('/from-file');
    await gallery(app, page, 'file-copy');
    await copying.getByRole('button', { name: 'Preview' }).click();
    await copying.getByRole('button', { name: 'Copy 2 nodes' }).click();
    // What comes out of a file is an import.
    await jobDone(page, 'Import');
    await page.getByRole('tab', { name: 'Local ensemble' }).click();
    await row(page, '/from-file').waitFor();
  });

  test('is closed like a connection, and stays closed', async () => {
    const { page } = open;
    await page.getByTitle('Close sample.jsonl.gz').click();
    await page.getByRole('tab', { name: 'sample.jsonl.gz' }).waitFor({ state: 'detached' });
    await page.reload();
    await isConnected(page);
    expect(await page.getByRole('tab', { name: 'sample.jsonl.gz' }).count()).toBe(0);
  });
});
