/** Tests on an Apache server that UI actions affect exactly the selected znodes, and are applied once. */

import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { chooseCopyTarget, getDifferenceRow, toggleReviewRow, waitForJobAndOpenDetail } from './support/activity.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  getViewSummary,
  expandTreeRow,
  waitUntilConnected,
  getTreeRow,
  clickTreeRowMenuItem,
  getToast,
  navigateToNode,
  pasteIntoEditor,
  saveNodeValue,
  getSaveButton,
} from './support/workbench.ts';

/**
 * Starts a proxy that loses one reply. It forwards the first request that contains `marker`, and then closes the
 * connection when the next reply arrives.
 */
async function startReplyDropper(
  port: number,
  marker: string,
  beforeDrop?: () => Promise<unknown>,
): Promise<{ address: string; dropped: () => boolean }> {
  let state: 'waiting' | 'sent' | 'dropped' = 'waiting';
  const sockets: Socket[] = [];
  const proxy = createServer((client) => {
    const server = connect(port, '127.0.0.1');
    sockets.push(client, server);
    let dropsReply = false;
    client.on('data', (bytes: Buffer) => {
      if (state === 'waiting' && bytes.includes(marker)) {
        state = 'sent';
        dropsReply = true;
      }
      server.write(bytes);
    });
    server.on('data', (bytes: Buffer) => {
      if (!dropsReply) return void client.write(bytes);
      if (state === 'dropped') return;
      state = 'dropped';
      void Promise.resolve(beforeDrop?.()).then(() => client.destroy());
    });
    client.on('error', () => undefined).on('close', () => server.end());
    server.on('error', () => undefined).on('close', () => client.destroy());
  });
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    proxy.close();
  });
  return { address: `127.0.0.1:${(proxy.address() as AddressInfo).port}`, dropped: () => state === 'dropped' };
}

async function searchAndSelectAll(page: Page, filter: string, hits: number): Promise<Locator> {
  await waitUntilConnected(page);
  await page.keyboard.press('ControlOrMeta+Shift+F');
  const search = page.getByRole('region', { name: 'Search', exact: true });
  await search.getByRole('combobox', { name: 'Filter' }).fill(filter);
  await search.getByRole('combobox', { name: 'Filter' }).press('Enter');
  await search.getByText(/^Scanned .* znodes/).waitFor();
  await getViewSummary(search, `${hits} found`).waitFor();
  await search.getByRole('checkbox', { name: 'Select all' }).click();
  return search;
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'actions on a selection', () => {
  const suite = setUpBrowserSuite();
  const create = (nodes: Record<string, string>): Promise<unknown> =>
    suite.other.run('for path, value in args.items(): zk.create(path, value.encode(), makepath=True)', nodes);
  const listChildren = (path: string): Promise<unknown> =>
    suite.other.run('result = sorted(zk.get_children(args))', path);
  const readValue = async (path: string): Promise<string> => (await suite.other.get(path)).data.toString();

  test('copying and deleting search results leaves out descendants that did not match', async () => {
    await create({ '/jobs/done': 'old', '/jobs/done/1': 'old', '/jobs/done/2': 'old', '/jobs/done/3': 'old' });
    await create({ '/jobs/done/fresh': 'new', '/jobs/done/fresh/4': 'old', '/jobs/archive': '' });
    const { page, app } = await suite.openShared(undefined, { environment: 'development' });
    const search = await searchAndSelectAll(page, 'below /jobs/done value old', 5);
    const dialog = page.getByRole('dialog');
    await create({ '/jobs/done/late': 'new' });

    await search.getByRole('button', { name: /^Copy to/ }).click();
    await dialog.getByRole('combobox', { name: 'Path' }).fill('/jobs/archive');
    await captureScreenshotVariants(app, page, 'selection-copy');
    await dialog.getByRole('button', { name: 'Preview' }).click();
    await page.getByRole('button', { name: 'Copy 6 znodes' }).click();
    await waitForJobAndOpenDetail(page, 'Copy');
    expect(await listChildren('/jobs/archive/done')).toEqual(['1', '2', '3', 'fresh']);

    await page.getByRole('tab', { name: 'Search' }).click();
    await suite.other.set('/jobs/done/3', 'running again');
    await page.keyboard.press('ControlOrMeta+Shift+P');
    await page.keyboard.insertText('Delete');
    await page
      .getByRole('option', { name: /^Delete/ })
      .first()
      .click();
    const deleteDialog = page.getByRole('dialog', { name: /^Delete/ });
    await page.getByRole('dialog', { name: 'Delete 3 znodes under jobs?' }).waitFor();
    await deleteDialog.getByText(/has descendants that are not being deleted: \/jobs\/done$/).waitFor();
    await deleteDialog.getByText(/changed after the search\. .*: \/jobs\/done\/3$/).waitFor();
    await captureScreenshotVariants(app, page, 'selection-delete');
    await deleteDialog.getByRole('button', { name: 'Delete 3 znodes' }).click();
    await getToast(page, 'Deleted 3 znodes under /jobs').waitFor();
    expect(await listChildren('/jobs/done')).toEqual(['3', 'fresh', 'late']);

    await search.getByRole('button', { name: 'Search again' }).click();
    await getViewSummary(search, '1 found').waitFor();
    await search.getByRole('checkbox', { name: 'Select all' }).click();
    await search.getByRole('listbox').press('Delete');
    await deleteDialog.getByText('There is nothing to delete.').waitFor();
    await captureScreenshotVariants(app, page, 'selection-delete-nothing');
    await deleteDialog.getByRole('checkbox', { name: 'Also delete descendants that are not selected' }).click();
    await deleteDialog
      .getByText(/^The deletion includes 3 descendants that are not selected: \S+, \S+, \S+$/)
      .waitFor();
    await captureScreenshotVariants(app, page, 'selection-delete-descendants');
    await deleteDialog.getByRole('button', { name: 'Delete 4 znodes' }).click();
    await getToast(page, 'Deleted 4 znodes under /jobs').waitFor();
    expect(await listChildren('/jobs')).toEqual(['archive']);
  });

  test('keys in the tree and the buttons of Compare act on the selected rows, not on the highlighted one', async () => {
    await create({ '/sides/a/x': '1', '/sides/a/y': '1', '/sides/b/x': '2', '/sides/b/y': '2' });
    const { page, app } = await suite.openShared(undefined, { environment: 'development' });
    const dialog = page.getByRole('dialog');
    await expandTreeRow(page, '/sides');
    await getTreeRow(page, '/sides/a').click();
    // The click also expands the row, which moves the rows below it.
    await getTreeRow(page, '/sides/a/y').waitFor();
    await getTreeRow(page, '/sides/b').click({ modifiers: ['ControlOrMeta'] });
    await getTreeRow(page, '/sides/b').click({ modifiers: ['ControlOrMeta'] });
    await page.keyboard.press('F2');
    expect(await page.getByRole('textbox', { name: 'New name' }).inputValue()).toBe('a');
    await page.keyboard.press('Escape');

    await page.getByRole('tree').press('Escape');
    await clickTreeRowMenuItem(page, '/sides/a', 'Compare with…');
    await dialog.getByRole('combobox', { name: 'Path' }).fill('/sides/b');
    await dialog.getByRole('button', { name: 'Compare', exact: true }).click();
    await getDifferenceRow(page, 'x').waitFor();
    await chooseCopyTarget(page, '/sides/a');
    expect(await page.getByRole('button', { name: 'Copy 0 znodes' }).isDisabled()).toBe(true);
    await toggleReviewRow(page, 'y');
    await captureScreenshotVariants(app, page, 'selection-compare');
    await page.getByRole('button', { name: 'Copy 1 znode' }).click();
    await waitForJobAndOpenDetail(page, 'Copy');
    expect([await readValue('/sides/a/x'), await readValue('/sides/a/y')]).toEqual(['1', '2']);
  });

  test('a bulk replacement whose reply is lost is applied once and reported as done', async () => {
    await create({ '/apps/a': 'host=db\r\n', '/apps/b': 'host=db\r\n' });
    const proxy = await startReplyDropper(suite.server.clientPort, 'db-2');
    const { page } = await suite.openShared(proxy.address, { environment: 'development' });
    const search = await searchAndSelectAll(page, 'below /apps value db', 2);
    await search.getByRole('button', { name: 'Change values…' }).click();
    await page.getByRole('dialog').getByLabel('Replace with').fill('db-2');
    await page.getByRole('dialog').getByRole('button', { name: 'Change 2 znodes' }).click();
    await getToast(page, 'Changed 2 znodes').waitFor();
    expect(proxy.dropped()).toBe(true);
    expect([await readValue('/apps/a'), await readValue('/apps/b')]).toEqual(['host=db-2\r\n', 'host=db-2\r\n']);
  });

  test('a save whose reply is lost is shown as saved', async () => {
    await create({ '/saved': 'old' });
    const proxy = await startReplyDropper(suite.server.clientPort, 'my edit');
    const { page } = await suite.openShared(proxy.address, { environment: 'development' });
    await navigateToNode(page, '/saved');
    await pasteIntoEditor(page, '/saved', 'my edit');
    await saveNodeValue(page, '/saved');
    expect([proxy.dropped(), await readValue('/saved')]).toEqual([true, 'my edit']);
    expect(await page.getByText('not saved').count()).toBe(0);
  });

  test('a save whose outcome a later write hides is shown as unconfirmed', async () => {
    await create({ '/hidden': 'old' });
    const overwrite = () => suite.other.run('zk.set("/hidden", b"theirs")');
    const proxy = await startReplyDropper(suite.server.clientPort, 'my edit', overwrite);
    const { page, app } = await suite.openShared(proxy.address, { environment: 'development' });
    await navigateToNode(page, '/hidden');
    await pasteIntoEditor(page, '/hidden', 'my edit');
    await getSaveButton(page, '/hidden').click();
    await page.getByText('the data may or may not have changed').waitFor();
    await captureScreenshotVariants(app, page, 'save-unconfirmed');
  });
});
