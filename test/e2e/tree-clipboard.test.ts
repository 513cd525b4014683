/** Tests cut, copy, paste, drag and Ctrl+Z in the tree against an Apache server. */

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { PROFILE_DEFAULTS } from '../../src/app/connections/contract/connections.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations, findLowContrastTexts } from './support/accessibility.ts';
import { getActivityRows, getReview, openActivity } from './support/activity.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  expandTreeRow,
  getToast,
  getTreeRow,
  pasteIntoEditor,
  retryUntilPasses,
  runPaletteCommand,
  saveNodeValue,
  waitForEditorText,
  waitUntilConnected,
} from './support/workbench.ts';

async function confirm(page: Page, name: string | RegExp): Promise<void> {
  const preview = page.getByRole('dialog').or(getReview(page));
  await preview.getByRole('button', { name }).click();
  await preview.waitFor({ state: 'hidden' });
}

async function expectAccessible(page: Page): Promise<void> {
  await retryUntilPasses(async () =>
    expect([...(await findAxeViolations(page)), ...(await findLowContrastTexts(page))]).toEqual([]),
  );
}

async function select(page: Page, first: string, ...others: string[]): Promise<void> {
  await getTreeRow(page, first).click();
  for (const path of others) await getTreeRow(page, path).click({ modifiers: ['ControlOrMeta'] });
}

const expectSelected = (page: Page, paths: string[]): Promise<void> =>
  retryUntilPasses(async () => {
    const rows = page.locator('[role=treeitem][aria-selected=true]');
    expect((await rows.evaluateAll((all) => all.map((row) => row.dataset['key']))).sort()).toEqual(paths);
  });

async function pickUp(page: Page, path: string): Promise<void> {
  await getTreeRow(page, path).hover();
  await page.mouse.down();
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'the clipboard and dragging in the tree', () => {
  const suite = setUpBrowserSuite();
  const expectChildren = (path: string, names: string[]) =>
    retryUntilPasses(async () =>
      expect(await suite.other.run('result = sorted(zk.get_children(args))', path)).toEqual(names),
    );

  async function open(root: string) {
    const paths = ['/from/a', '/from/b', '/from/c', '/to/inner'].map((path) => root + path);
    await suite.other.run("for path in args: zk.create(path, b'old', makepath=True)", paths);
    const opened = await suite.openShared(suite.server.connectString + root, { environment: 'development' });
    await expandTreeRow(opened.page, '/from');
    return opened;
  }

  test('the keyboard alone selects several znodes, pastes them over a conflict, and undoes that', async () => {
    const { page } = await open('/arrows');
    await suite.other.run("zk.create('/arrows/to/b', b'other')");
    const pressFocused = async (name: string): Promise<void> => {
      await page.locator('button:focus', { hasText: name }).waitFor();
      await page.keyboard.press('Enter');
      await page.locator('[role=tree]:focus').waitFor();
    };
    await select(page, '/from/a');
    for (const key of ['Shift+ArrowDown', 'ControlOrMeta+c', 'Escape', 'ArrowDown', 'ArrowDown', 'ControlOrMeta+v'])
      await page.keyboard.press(key);
    // A paste that overwrites puts the focus on its rows, so that Enter cannot confirm it unseen.
    await getReview(page).locator('[role=listbox]:focus').waitFor();
    for (const key of ['ArrowDown', ' ']) await page.keyboard.press(key);
    await getReview(page).locator('button:enabled', { hasText: 'Copy 1 znode' }).waitFor();
    // The button is the review's last control.
    for (let tabs = 0; tabs < 10 && (await page.locator('button.apply:focus').count()) === 0; tabs++)
      await page.keyboard.press('Tab');
    await pressFocused('Copy 1 znode');
    await expectChildren('/arrows/to', ['a', 'b', 'inner']);
    expect(await suite.other.run("result = zk.get('/arrows/to/b')[0].decode()")).toBe('other');
    await page.keyboard.press('ControlOrMeta+z');
    await pressFocused('Undo 1 change');
    await expectChildren('/arrows/to', ['b', 'inner']);
  });

  test('cut, paste, Ctrl+Z and mv take a draft along, and duplicates get unused names', async () => {
    const { page, app } = await open('/typed');
    await page.keyboard.press('ControlOrMeta+z');
    await getToast(page, 'There is no write to undo').waitFor();
    await page.keyboard.press('ControlOrMeta+x');
    await page.locator('[data-key="/from/c"][data-cut]').waitFor();
    await page.keyboard.press('Escape');
    expect(await page.locator('[data-cut]').count()).toBe(0);

    await select(page, '/from/a');
    await waitForEditorText(page, '/from/a', 'old');
    await pasteIntoEditor(page, '/from/a', 'draft');
    await select(page, '/from/a', '/from/b');
    await page.keyboard.press('ControlOrMeta+x');
    await expectAccessible(page);
    await getTreeRow(page, '/to').click({ button: 'right' });
    await captureScreenshotVariants(app, page, 'clipboard-menu');
    await page.getByRole('menuitem', { name: 'Paste' }).click();
    await page.getByRole('button', { name: 'Move 2 znodes' }).waitFor();
    await expectAccessible(page);
    await captureScreenshotVariants(app, page, 'clipboard-question');
    await expectChildren('/typed/to', ['inner']);
    await confirm(page, 'Move 2 znodes');
    await expectSelected(page, ['/to/a', '/to/b']);
    await expectChildren('/typed/from', ['c']);
    await select(page, '/to/a');
    await waitForEditorText(page, '/to/a', 'draft');

    await page.keyboard.press('ControlOrMeta+z');
    const undo = page.getByRole('dialog', { name: 'Undo: Move /from/a, /from/b → /to' });
    await undo.getByText('Deletes 2 znodes.', { exact: true }).waitFor();
    await expectAccessible(page);
    await confirm(page, 'Undo 4 changes');
    await expectChildren('/typed/to', ['inner']);
    await select(page, '/from/a');
    await waitForEditorText(page, '/from/a', 'draft');
    expect(await page.locator('[data-cut]').count()).toBe(0);

    await select(page, '/from/b');
    for (const key of ['ControlOrMeta+c', 'ControlOrMeta+v', 'Enter']) await page.keyboard.press(key);
    await waitForEditorText(page, '/from/b-copy', 'old');
    await select(page, '/from/b', '/from/c');
    await page.keyboard.press('ControlOrMeta+d');
    await expectSelected(page, ['/from/b-copy-2', '/from/c-copy']);
    await expectChildren('/typed/from', ['a', 'b', 'b-copy', 'b-copy-2', 'c', 'c-copy']);
    await page.locator('[role=tree]:focus').waitFor();

    await select(page, '/from/a');
    const panel = page.getByRole('region', { name: 'Panel' });
    await panel.getByRole('tab', { name: 'Console' }).click();
    await panel.getByRole('textbox').fill('mv /from/a /moved');
    await page.keyboard.press('Enter');
    await panel.getByRole('alert').getByText('[y/N]').waitFor();
    await page.keyboard.type('y\n');
    await waitForEditorText(page, '/moved', 'draft');
    await saveNodeValue(page, '/moved');
    expect((await suite.other.get('/typed/moved')).data.toString()).toBe('draft');
  });

  test('the name field survives an IME composition and changes of the tree, and only Enter writes', async () => {
    const { page, app } = await open('/name');
    const field = page.getByRole('textbox', { name: 'Name of the copy' });
    const devTools = await page.context().newCDPSession(page);
    await clickTreeRowMenuItem(page, '/from/b', 'Duplicate…');
    await page.locator('.name-field input:focus').waitFor();
    expect(await field.inputValue()).toBe('b-copy');
    await expectAccessible(page);
    await devTools.send('Input.imeSetComposition', { text: 'dingdan', selectionStart: 7, selectionEnd: 7 });
    const { y } = (await field.boundingBox())!;
    await suite.other.run("zk.create('/name/from/a2')");
    await retryUntilPasses(async () => expect((await field.boundingBox())!.y).toBeGreaterThan(y));
    for (const key of ['Enter', 'Escape']) await field.dispatchEvent('keydown', { key, isComposing: true });
    await devTools.send('Input.insertText', { text: '订单' });
    expect(await field.inputValue()).toBe('订单');
    await suite.other.run("zk.create('/name/from/' + args)", '订单');
    await page.getByText('A znode with this name already exists').waitFor();
    await captureScreenshotVariants(app, page, 'clipboard-name');
    await field.fill('free');
    await suite.other.run("zk.delete('/name/from/b')");
    await page.locator('.name-field', { hasText: 'no longer exists' }).waitFor();
    for (const key of ['Enter', 'Escape', 'ArrowDown']) await page.keyboard.press(key);
    await expectSelected(page, ['/from/c']);

    await runPaletteCommand(page, 'Rename…');
    await page.locator('.name-field input:focus').fill('unwanted');
    await getTreeRow(page, '/from/a').click();
    await page.locator('.name-field').waitFor({ state: 'detached' });
    await expectChildren('/name/from', ['a', 'a2', 'c', '订单']);
  });

  test('a rename of a parent that grants no CREATE is reviewed, and keeps its ACL', async () => {
    const acl = [{ perms: 27, scheme: 'world', id: 'anyone' }];
    await suite.other.run("zk.ensure_path('/sealed/old/child')");
    await suite.other.setAcl('/sealed/old', acl);
    const { page, app } = await suite.openShared(`${suite.server.connectString}/sealed`, {
      environment: 'development',
    });
    await select(page, '/old');
    await page.keyboard.press('F2');
    await page.locator('.name-field input:focus').fill('new');
    await page.keyboard.press('Enter');
    await page.getByText('cannot be renamed in one transaction').waitFor();
    await captureScreenshotVariants(app, page, 'rename-by-job');

    await page.getByRole('dialog').getByRole('button', { name: 'Preview' }).click();
    await getReview(page).getByRole('button', { name: 'Move 2 znodes' }).click();
    await expectChildren('/sealed', ['new']);
    await expectChildren('/sealed/new', ['child']);
    expect((await suite.other.getAcl('/sealed/new')).acl).toEqual(acl);
  });

  test('a rename or paste without a connection is refused, and does not run after the reconnection', async () => {
    await suite.other.run("for name in 'ab': zk.ensure_path('/offline/' + name)");
    const network = await startFaultProxy({ port: suite.server.clientPort });
    onTestFinished(() => network.close());
    const { page } = await suite.openShared(`127.0.0.1:${network.port}/offline`, { environment: 'development' });
    await select(page, '/a');
    await page.keyboard.press('ControlOrMeta+c');
    await select(page, '/b');
    await page.keyboard.press('F2');
    await page.locator('.name-field input:focus').fill('renamed');
    await network.refuse();
    network.cut();
    await page.locator('.name-field', { hasText: 'Not connected.' }).waitFor();
    for (const key of ['Enter', 'Escape', 'ControlOrMeta+v']) await page.keyboard.press(key);
    await getToast(page, 'Not connected.').waitFor();
    await network.heal();
    await waitUntilConnected(page);
    for (const key of ['ControlOrMeta+d', 'Enter']) await page.keyboard.press(key);
    await expectChildren('/offline', ['a', 'b', 'b-copy']);
    await expectChildren('/offline/b', []);
  });

  test('a small paste runs immediately and once, and one review covers znodes of different parents', async () => {
    const { page } = await open('/small');
    await select(page, '/from/a');
    await page.keyboard.press('ControlOrMeta+c');
    await select(page, '/to');
    await page.keyboard.down('ControlOrMeta');
    await page.keyboard.down('v');
    await expectSelected(page, ['/to/a']);
    // This is the automatic repeat of the held key.
    await page.keyboard.down('v');
    for (const key of ['v', 'ControlOrMeta']) await page.keyboard.up(key);
    await waitForEditorText(page, '/to/a', 'old');
    await expectChildren('/small/to/a', []);
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).click();
    await expectChildren('/small/to', ['inner']);

    await suite.other.run("zk.create('/small/b', b'other')");
    await getTreeRow(page, '/b').waitFor();
    await getTreeRow(page, '/to/a').waitFor({ state: 'detached' });
    await select(page, '/from/b', '/to/inner');
    await page.keyboard.press('ControlOrMeta+x');
    await clickTreeRowMenuItem(page, '/', 'Paste');
    await getReview(page).getByText('old', { exact: true }).first().waitFor();
    await confirm(page, 'Move 2 znodes');
    await expectSelected(page, ['/b', '/inner']);
    await expectChildren('/small/from', ['a', 'c']);
    await page.getByRole('tree').press('ControlOrMeta+z');
    await confirm(page, /^Undo/);
    await expectChildren('/small/from', ['a', 'b', 'c']);
    await expectChildren('/small/to', ['inner']);
    expect((await suite.other.get('/small/b')).data.toString()).toBe('other');
  });

  test('a drag expands rows, switches connections, and writes only after the preview', async () => {
    const { page, app } = await open('/drag');
    const waitForLabel = (text: string) => page.locator('.drag-label', { hasText: text }).waitFor();
    await suite.other.run("zk.create('/drag/to/lock', ephemeral=True)", null);
    await pickUp(page, '/from/a');
    await getTreeRow(page, '/to').hover();
    await getTreeRow(page, '/to/lock').hover();
    await waitForLabel('An ephemeral znode cannot have children');
    await getTreeRow(page, '/to/inner').hover();
    await waitForLabel('Move 1 znode');
    await page.locator('[data-key="/to/inner"][data-drop-target]').waitFor();
    await expectAccessible(page);
    await captureScreenshotVariants(app, page, 'clipboard-drag');
    await page.keyboard.down('Alt');
    await waitForLabel('Copy 1 znode');
    await page.keyboard.up('Alt');
    await page.keyboard.press('Escape');
    await page.mouse.up();
    expect(await page.locator('.drag-label, [data-drop-target], [role=dialog]').count()).toBe(0);

    const production = await startApacheStandalone();
    onTestFinished(() => production.stopAll());
    const api = await app.api();
    const settings = {
      name: 'live',
      environment: 'production',
      readOnly: false,
      connectString: production.connectString,
    } as const;
    const { id } = await api.call('profiles.save', { ...PROFILE_DEFAULTS, ...settings, id: null, auth: [] });
    const { connectionId } = await api.call('connections.open', { profileId: id });
    const getTab = (name: string) => page.locator('[data-connection-tab]', { hasText: name });
    await select(page, '/from/a', '/from/b');
    await pickUp(page, '/from/a');
    await getTab('live').hover();
    await getTreeRow(page, '/zookeeper').waitFor();
    await getTreeRow(page, '/').hover();
    await waitForLabel('Copy 2 znodes');
    await page.mouse.up();
    await confirm(page, 'Copy 2 znodes');
    await expectSelected(page, ['/a', '/b']);

    // A move out of production deletes there, so it needs the typed name.
    await select(page, '/a');
    await clickTreeRowMenuItem(page, '/a', 'Cut');
    await getTab('orders').click();
    await clickTreeRowMenuItem(page, '/to', 'Paste');
    await getReview(page).getByRole('textbox', { name: /live/ }).fill('a');
    await confirm(page, 'Move 1 znode');
    await expectChildren('/drag/to', ['a', 'inner', 'lock']);

    await openActivity(page);
    await getActivityRows(page, 'Move').first().getByRole('button', { name: 'Undo…' }).click();
    for (const text of ['Recreate on live', 'Delete on orders'])
      await page.getByRole('dialog').getByText(text).waitFor();
    await captureScreenshotVariants(app, page, 'undo-between-ensembles');
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();

    await getTab('live').click();
    // The rows move up when the moved znode disappears, so a click before that could hit the next row.
    await getTreeRow(page, '/b').waitFor();
    await getTreeRow(page, '/a').waitFor({ state: 'detached' });
    await clickTreeRowMenuItem(page, '/b', 'Cut');
    await page.locator('[data-key="/b"][data-cut]').waitFor();
    await getTab('orders').click();
    await clickTreeRowMenuItem(page, '/to', 'Paste');
    await page.getByRole('button', { name: 'Move 1 znode' }).waitFor();
    await api.call('connections.close', { connectionId });
    await getReview(page).waitFor({ state: 'hidden' });
    await getTreeRow(page, '/to').click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Paste', disabled: true }).waitFor();
  });

  test('znodes of an opened export can be pasted', async () => {
    const { page, app } = await open('/file');
    const api = await app.api();
    const { connectionId } = (await api.call('connections.list', {}))[0]!;
    const file = join(app.home, 'from.jsonl');
    const work = {
      kind: 'export',
      connectionId,
      path: '/from',
      file,
      compression: 'none',
      overwriteFile: false,
      acl: true,
      ephemerals: false,
    } as const;
    await api.call('jobs.read', { work, dryRun: false });
    await retryUntilPasses(async () => expect((await api.call('jobs.list', {}))[0]?.state).toBe('done'));
    await api.call('connections.openFile', { file });
    await page.locator('[data-connection-tab]').nth(1).click();
    await select(page, '/a', '/c');
    await page.keyboard.press('ControlOrMeta+c');
    await page.locator('[data-connection-tab]').first().click();
    await clickTreeRowMenuItem(page, '/to', 'Paste');
    await confirm(page, 'Copy 2 znodes');
    await expectChildren('/file/to', ['a', 'c', 'inner']);
  });
});
