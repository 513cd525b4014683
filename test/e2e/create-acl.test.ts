/**
 * Tests that the dialogs that create znodes show the inherited ACL and never fall back to an open one, and that a form
 * dialog writes only when the user means it.
 */

import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { formatAcl, parseAcl, type Acl } from '../../src/core/model/acl.ts';
import { startCreateRequestFaultProxy } from '../support/create-fault-proxy.ts';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { interceptCalls } from './support/backend-calls.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  selectDropdownOption,
  navigateToNode,
  getZnodeDetailPane,
  getTreeRow,
  clickTreeRowMenuItem,
  getToast,
  waitForEditorText,
  retryUntilPasses,
  runPaletteCommand,
  waitUntilConnected,
} from './support/workbench.ts';

const waitForFocus = (control: Locator): Promise<void> => control.and(control.page().locator(':focus')).waitFor();

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'creating znodes in the UI', () => {
  const suite = setUpBrowserSuite();
  const submit = (dialog: Locator): Locator => dialog.getByRole('button', { name: 'Create', exact: true });

  /** Opens the app and logs in with the same digest user as the test's own ZooKeeper client. */
  async function openAuthenticated(connect?: string) {
    const { page, app } = await suite.openShared(connect);
    await getTreeRow(page, '/').waitFor();
    const api = await app.api();
    const connectionId = (await api.call('connections.list', {}))[0]?.connectionId ?? '';
    await api.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'keeper', secret: 'of-keys' });
    const keeper = `digest:${(await api.call('acl.digest', { user: 'keeper', password: 'of-keys' })).id}`;
    const defaults = { connectionId, kind: 'persistent', ttlMs: null, parents: true } as const;
    const data = new TextEncoder().encode('value');
    const create = (path: string, ...entries: string[]) =>
      api.call('node.create', { ...defaults, path, data, acl: entries.map((entry) => parseAcl(entry) as Acl) });
    const readAcl = async (path: string) => (await api.call('acl.read', { connectionId, path })).acl.map(formatAcl);
    return { page, app, keeper, create, readAcl };
  }

  async function openCreateDialog(page: Page): Promise<Locator> {
    await clickTreeRowMenuItem(page, '/', 'New child');
    return page.getByRole('dialog', { name: 'New znode' });
  }

  test('a deleted znode and its parent are recreated with the last known ACL', async () => {
    const { page, app, keeper, create, readAcl } = await openAuthenticated();
    await create('/gone', `${keeper}:cdrwa`);
    await create('/gone/item', `${keeper}:cdrwa`);
    await navigateToNode(page, '/gone/item');
    await waitForEditorText(page, '/gone/item', 'value');
    await getTreeRow(page, '/gone/item').waitFor();
    await suite.other.delete('/gone/item');
    await suite.other.delete('/gone');
    await getZnodeDetailPane(page, '/gone/item').getByRole('button', { name: 'Recreate with this data' }).click();
    const dialog = page.getByRole('dialog', { name: 'Recreate /gone/item' });
    await dialog.getByText('Zooscope read this ACL before the znode was deleted').waitFor();
    await captureScreenshotVariants(app, page, 'create-again');
    await submit(dialog).click();
    await dialog.waitFor({ state: 'detached' });
    expect(await readAcl('/gone/item')).toEqual([`${keeper}:cdrwa`]);
    expect(await readAcl('/gone')).toEqual([`${keeper}:cdrwa`]);
  });

  test('no ACL is preselected if the ACL of the deleted znode was masked', async () => {
    const { page, app, keeper, create } = await openAuthenticated();
    await create('/masked', `${keeper}:r`, `digest:alice:${'A'.repeat(27)}=:cdrwa`);
    await navigateToNode(page, '/masked');
    await waitForEditorText(page, '/masked', 'value');
    await suite.other.delete('/masked');
    await getZnodeDetailPane(page, '/masked').getByRole('button', { name: 'Recreate with this data' }).click();
    const dialog = page.getByRole('dialog', { name: 'Recreate /masked' });
    await dialog.getByText('Select “Same as the parent” to copy the ACL of /').waitFor();
    expect(await dialog.getByRole('combobox', { name: 'ACL' }).innerText()).toBe('Select an ACL');
    expect(await submit(dialog).isDisabled()).toBe(true);
    await captureScreenshotVariants(app, page, 'create-again-unknown');
    await selectDropdownOption(dialog, 'ACL', 'Creator only (auth::cdrwa)');
    await submit(dialog).click();
    await dialog.waitFor({ state: 'detached' });
  });

  test('a sequential create with an unknown outcome is not repeated by Enter', async () => {
    const proxy = await startCreateRequestFaultProxy(Number(suite.server.connectString.split(':')[1]));
    onTestFinished(() => proxy.close());
    await suite.other.create('/queue', '');
    const { page, app } = await openAuthenticated(proxy.connectString);
    const dialog = await openCreateDialog(page);
    const path = dialog.getByRole('textbox', { name: 'Path' });
    await path.fill('/queue/job-');
    await selectDropdownOption(dialog, 'Create mode', 'Persistent, sequential');
    proxy.loseNext('reply', () => suite.other.create('/queue/other', ''));
    await submit(dialog).click();
    await dialog.getByText('The znode may or may not have been created').waitFor();
    await path.press('Enter');
    await captureScreenshotVariants(app, page, 'create-unknown');
    await dialog.getByRole('button', { name: 'Create anyway' }).click();
    await getToast(page, 'Created /queue/job-0000000002').waitFor();
    expect((await suite.other.children('/queue')).sort()).toEqual(['job-0000000000', 'job-0000000002', 'other']);
  });

  test('a form dialog writes once, only after its confirmation, and always reports a failure', async () => {
    await using proxy = await startFaultProxy({ port: suite.server.clientPort });
    for (const path of ['/draft', '/draft/child', '/taken']) await suite.other.create(path, '');
    const { page, app } = await suite.openShared(proxy.connectString, { environment: 'production', readOnly: false });
    await clickTreeRowMenuItem(page, '/draft', 'Rename');
    const dialog = page.getByRole('dialog', { name: 'Rename draft' });
    const name = dialog.getByLabel('Name', { exact: true });
    const confirmation = dialog.getByLabel(/^Type “draft” to confirm/);
    const button = dialog.getByRole('button', { name: 'Rename' });
    await confirmation.waitFor();
    const { count: countRenames } = await interceptCalls(page, 'node.rename');

    await name.fill('taken');
    await name.press('Enter');
    await confirmation.fill('draf');
    await confirmation.press('Enter');
    expect([await button.isDisabled(), await countRenames()]).toEqual([true, 0]);

    // The typed name does not override an invalid form.
    await name.fill('a/b');
    await confirmation.fill('draft');
    await confirmation.press('Enter');
    expect([await button.isDisabled(), await countRenames()]).toEqual([true, 0]);
    await name.fill('taken');
    await confirmation.fill('');

    // While a key is down, each further `down` is an automatic repeat.
    await page.keyboard.down('Enter');
    await confirmation.fill('draft');
    for (const field of [confirmation, name]) {
      await field.focus();
      await page.keyboard.down('Enter');
    }
    await page.keyboard.up('Enter');
    expect([await button.isDisabled(), await countRenames()]).toEqual([false, 0]);

    proxy.blackhole('toServer');
    await confirmation.press('Enter');
    await confirmation.press('Enter');
    expect(await countRenames()).toBe(1);
    await proxy.heal();
    await dialog.getByText('The znode was not renamed').waitFor();
    expect([await name.inputValue(), await confirmation.inputValue()]).toEqual(['taken', 'draft']);
    await captureScreenshotVariants(app, page, 'rename-failed');

    proxy.blackhole('toServer');
    await button.click();
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await dialog.waitFor({ state: 'detached' });
    await proxy.heal();
    await getToast(page, 'The znode was not renamed').waitFor();
  });

  test('a bulk edit reports that it is incomplete after its dialog has been closed', async () => {
    for (const path of ['/one', '/two']) await suite.other.create(path, 'old');
    const { page } = await suite.openShared();
    await getTreeRow(page, '/one').click();
    await getTreeRow(page, '/two').click({ modifiers: ['ControlOrMeta'] });
    await clickTreeRowMenuItem(page, '/two', 'Change values…');
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Find').fill('old');
    const write = await interceptCalls(page, 'node.writeValues', { holds: true });
    const button = dialog.getByRole('button', { name: 'Change 2 znodes' });
    await button.waitFor();
    await dialog.getByLabel('Find').press('Enter');
    expect(await write.count()).toBe(0);
    await button.click();
    await suite.other.set('/two', 'newer');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await write.release();
    await getToast(page, 'The bulk edit was stopped').waitFor();
  });

  async function openAt(path: string): Promise<Page> {
    await suite.other.create(path, 'one');
    const { page } = await suite.openShared(undefined, { environment: 'production' });
    await waitUntilConnected(page);
    await navigateToNode(page, path);
    return page;
  }

  /** Presses the button, and closes the dialog before the server responds. */
  async function submitAndClose(button: Locator): Promise<void> {
    await retryUntilPasses(async () => expect(await button.isEnabled()).toBe(true));
    await suite.server.pause();
    try {
      await button.click();
      await button.page().keyboard.press('Escape');
      await button.waitFor({ state: 'detached' });
    } finally {
      suite.server.resume();
    }
  }

  test('Enter submits from a path field, leads to the production prompt, and does nothing while held', async () => {
    const page = await openAt('/keys');
    await suite.other.create('/keys/child', '');
    const dialog = page.getByRole('dialog');
    await runPaletteCommand(page, 'Rename…');
    const prompt = dialog.getByLabel(/to confirm on the production connection/);
    await prompt.waitFor();
    await dialog.getByLabel('Name', { exact: true }).fill('renamed');
    await page.keyboard.press('Enter');
    await waitForFocus(prompt);
    await page.keyboard.press('Escape');

    await runPaletteCommand(page, 'Show Watches');
    await page.getByRole('button', { name: 'Add watch…' }).first().click();
    await dialog.getByRole('combobox', { name: 'Path' }).fill('/keys');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Remove watch on /keys' }).waitFor();

    await runPaletteCommand(page, 'New connection');
    const servers = dialog.getByLabel('Connection string', { exact: true });
    await servers.fill(`127.0.0.1:${suite.server.clientPort}/held`);
    await servers.dispatchEvent('keydown', { key: 'Enter', repeat: true });
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Discard' }).click();
    await dialog.waitFor({ state: 'detached' });
    expect(await page.getByRole('tablist', { name: 'Open connections' }).getByRole('tab').count()).toBe(1);
  });

  test('a failed write keeps the focus, and is reported even after the dialog has closed', async () => {
    const page = await openAt('/late');
    const dialog = page.getByRole('dialog');
    const path = dialog.getByLabel('Path', { exact: true });
    const create = dialog.getByRole('button', { name: 'Create', exact: true });
    await runPaletteCommand(page, 'New child…');
    await suite.other.create('/late/taken', '');
    await path.fill('/late/taken');
    await create.click();
    await dialog.getByText(/already exists/).waitFor();
    await waitForFocus(create);

    // A typed value makes Escape ask before it discards the input, but not once the write is in flight.
    await dialog.getByRole('textbox', { name: 'Data' }).focus();
    await page.keyboard.type('typed');
    await path.press('Escape');
    await page.getByRole('alertdialog').getByRole('button', { name: 'Keep editing' }).click();
    await path.fill('/late/missing/child');
    await submitAndClose(create);
    await getToast(page, 'The znode was not created').waitFor();

    await runPaletteCommand(page, 'Show subtree as key/value table');
    await page.locator('[data-row]:visible').first().click();
    await page.getByRole('textbox', { name: /^Value of/ }).focus();
    await page.keyboard.press('x');
    await page.getByRole('button', { name: 'Review 1 change…' }).click();
    await submitAndClose(dialog.getByRole('button', { name: 'Change 1 value' }));
    await getToast(page, 'Withdrew the save of /late').waitFor();
  });
});
