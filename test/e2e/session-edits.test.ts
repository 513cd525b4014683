/** Tests that the app never discards unsaved edits or the session's ephemeral znodes without asking the user. */

import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import type { WebAppProcess } from './support/app.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  createAndOpenConnection,
  getEditedBadge,
  getPathField,
  getToast,
  getTreeRow,
  getValueEditor,
  getZnodeDetailPane,
  navigateToNode,
  pasteIntoEditor,
  readDisplayedSessionId,
  retryUntilPasses,
  runPaletteCommand,
  waitForEditorText,
  waitUntilConnected,
} from './support/workbench.ts';

const CREATOR_ACL_ENTRY = { perms: 31, scheme: 'auth', id: '' };
const LARGE_VALUE_BYTES = 300_000;

/** Creates an ephemeral znode in the session that the page shows. */
async function createEphemeral(app: WebAppProcess, path: string): Promise<void> {
  const api = await app.api();
  const [connection] = await api.call('connections.list', {});
  const connectionId = connection?.connectionId ?? '';
  await api.call('node.create', {
    connectionId,
    path,
    kind: 'ephemeral',
    data: null,
    acl: null,
    ttlMs: null,
    parents: false,
  });
}
const confirmDialog = (page: Page, name: string | RegExp): Locator => page.getByRole('alertdialog', { name });

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'unsaved edits and ephemeral znodes', () => {
  const suite = setUpBrowserSuite();

  test('a save or tab close immediately after a keystroke in a large value takes that keystroke into account', async () => {
    await suite.other.create(
      '/large',
      'x'
        .repeat(99)
        .concat('\n')
        .repeat(LARGE_VALUE_BYTES / 100),
    );
    const { page } = await suite.openShared();
    await navigateToNode(page, '/large');
    await waitForEditorText(page, '/large', 'xxx');
    await getValueEditor(page, '/large').focus();
    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.press('A');
    await page.keyboard.press('ControlOrMeta+s');
    await getToast(page, 'Saved /large').waitFor();
    expect((await suite.other.get('/large')).data.toString().slice(0, 3)).toBe('Axx');
    await getEditedBadge(page, '/large').waitFor({ state: 'detached' });
    await page.keyboard.press('B');
    await page.getByTitle('Close /large').click();
    await confirmDialog(page, 'Save before closing?').getByRole('button', { name: 'Cancel' }).click();
    await getEditedBadge(page, '/large').waitFor();
  });

  test('a save on production shows the diff first, and Escape followed by Tab leaves the editor', async () => {
    await suite.other.create('/limits', 'rate = 100\nburst = 20\n');
    const { page, app } = await suite.openShared(undefined, { environment: 'production' });
    await navigateToNode(page, '/limits');
    await waitForEditorText(page, '/limits', 'rate');
    await getValueEditor(page, '/limits').focus();
    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.type('base_');
    await page.getByText('To leave, press Escape and then Tab').last().waitFor();
    const confirmation = page.getByRole('dialog', { name: /^Save \/.*limits\?$/ });
    await page.keyboard.press('ControlOrMeta+s');
    await confirmation.getByText('Now: version 0, 22 B').waitFor();
    await confirmation.getByText('base_rate').first().waitFor();
    await captureScreenshotVariants(app, page, 'production-save');
    await page.keyboard.press('Escape');
    await confirmation.waitFor({ state: 'detached' });
    expect((await suite.other.get('/limits')).data.toString()).toContain('\nburst');
    expect((await suite.other.get('/limits')).data.toString()).not.toContain('base_');
    await page.keyboard.type('line_');
    await page.keyboard.press('ControlOrMeta+s');
    await confirmation.getByRole('button', { name: 'Save' }).and(page.locator(':focus')).waitFor();
    await page.keyboard.press('Enter');
    await getToast(page, 'Saved /limits').waitFor();
    expect((await suite.other.get('/limits')).data.toString()).toBe('base_line_rate = 100\nburst = 20\n');

    const focused = page.locator(':focus');
    expect(await getValueEditor(page, '/limits').and(focused).count()).toBe(1);
    await page.keyboard.press('Escape');
    await page.keyboard.press('Tab');
    await retryUntilPasses(async () => expect(await getValueEditor(page, '/limits').and(focused).count()).toBe(0));
    expect(await getEditedBadge(page, '/limits').count()).toBe(0);
    await getValueEditor(page, '/limits').focus();
    await page.keyboard.press('Tab');
    await getEditedBadge(page, '/limits').waitFor();
  });

  test("the palette's first command is harmless, and closing a connection lists the ephemeral znodes that will be deleted", async () => {
    const { page, app } = await suite.openShared();
    await waitUntilConnected(page);
    const session = await readDisplayedSessionId(page);
    await createEphemeral(app, '/lock-1');
    await page.keyboard.press('ControlOrMeta+Shift+P');
    await captureScreenshotVariants(app, page, 'session-palette');
    await page.keyboard.press('Enter');
    await getPathField(page).and(page.locator(':focus')).waitFor();
    await page.keyboard.press('Escape');
    expect(await readDisplayedSessionId(page)).toBe(session);
    await page.getByTitle('Close orders').click();
    await confirmDialog(page, 'Close “orders”?').getByText('/lock-1').waitFor();
    await captureScreenshotVariants(app, page, 'session-close');
    await confirmDialog(page, 'Close “orders”?').getByRole('button', { name: 'Close' }).click();
    await retryUntilPasses(async () => expect(await suite.other.exists('/lock-1')).toBeFalsy());
  });

  test('new credentials reopen the session after listing its ephemeral znodes, and keep the unsaved edit', async () => {
    await suite.other.create('/gold', 'bars', { acl: [CREATOR_ACL_ENTRY] });
    await suite.other.create('/open', 'yes');
    const { page, app } = await suite.openShared();
    await waitUntilConnected(page);
    await createEphemeral(app, '/lock-2');
    await navigateToNode(page, '/open');
    await waitForEditorText(page, '/open', 'yes');
    await getValueEditor(page, '/open').focus();
    await page.keyboard.type('oh ');
    const session = await readDisplayedSessionId(page);
    await page.keyboard.press('F1');
    await page.keyboard.type('edit conn');
    await page.keyboard.press('Enter');
    const dialog = page.getByRole('dialog', { name: 'Edit connection' });
    await dialog.getByRole('radio', { name: 'Digest' }).click();
    await dialog.getByLabel('User').fill('keeper');
    await dialog.getByLabel('Password').fill('of-keys');
    await dialog.getByRole('button', { name: 'Save and connect' }).click();
    const confirmation = confirmDialog(page, /new settings/);
    await confirmation.getByText('/lock-2').waitFor();
    await captureScreenshotVariants(app, page, 'session-renew');
    await confirmation.getByRole('button', { name: 'Reconnect' }).click();
    await retryUntilPasses(async () => expect(await readDisplayedSessionId(page)).not.toBe(session));
    await waitUntilConnected(page);
    expect(await getEditedBadge(page, '/open').count()).toBe(1);
    await navigateToNode(page, '/gold');
    await waitForEditorText(page, '/gold', 'bars');
    await getZnodeDetailPane(page, '/gold').waitFor();
  });

  test('two editor groups show two connections, and Save reaches only the focused one', async () => {
    const paths = ['/split-prod/app', '/split-staging/app'];
    await suite.other.run('for path in args: zk.create(path, b"old", makepath=True)', paths);
    const readValues = () => suite.other.run('result = [zk.get(path)[0].decode() for path in args]', paths);
    const address = suite.server.connectString;
    const { page, app } = await suite.openShared(`${address}/split-staging`, {
      name: 'staging',
      environment: 'staging',
    });
    const left = page.locator('[data-side=left]');
    const right = page.locator('[data-side=right]');
    const getConnectionTab = (name: string, selected: boolean) =>
      page.getByRole('tablist', { name: 'Open connections' }).getByRole('tab', { name, selected });
    await waitUntilConnected(page);
    await navigateToNode(page, '/app');
    await waitForEditorText(page, '/app', 'old');
    await pasteIntoEditor(page, '/app', 'for staging');
    await page.keyboard.press('Control+\\');
    await right.locator('.view-line').getByText('for staging').waitFor();

    await createAndOpenConnection(page, { name: 'prod', connectString: `${address}/split-prod` });
    await getTreeRow(page, '/app').click();
    await left.locator('.view-line').getByText('old').click();
    await page.keyboard.press('End');
    await page.keyboard.type('2');
    await left.getByRole('tab', { name: /app prod unsaved/ }).waitFor();
    await page.keyboard.press('F6');
    await getConnectionTab('staging', true).waitFor();
    await captureScreenshotVariants(app, page, 'split');
    expect(await findAxeViolations(page)).toEqual([]);
    await page.keyboard.press('Control+s');
    await retryUntilPasses(async () => expect(await readValues()).toEqual(['old', 'for staging']));

    await left.getByRole('tab', { name: /^app/ }).dragTo(right, { force: true });
    await right.locator('.view-line').getByText('old2').waitFor();
    await getConnectionTab('prod', true).waitFor();
    await page.keyboard.press('Control+s');
    await retryUntilPasses(async () => expect(await readValues()).toEqual(['old2', 'for staging']));

    await right.getByRole('tab', { name: 'app prod', exact: true }).waitFor();
    await page.reload();
    await right.getByRole('tab', { name: 'app prod', selected: true }).waitFor();
    await getConnectionTab('prod', true).getByTitle('Close prod').click();
    await getConnectionTab('staging', true).waitFor();
    await right.locator('.view-line').getByText('for staging').waitFor();
    expect(await right.getByRole('tablist').first().getByRole('tab').count()).toBe(1);
    await right.getByRole('tab', { name: 'app' }).click({ button: 'middle' });
    await right.waitFor({ state: 'detached' });
  });

  test('moving tabs between groups keeps Save and live updates working, and region names unique', async () => {
    await suite.other.create('/moved', 'first');
    const { page } = await suite.openShared();
    const left = page.locator('[data-side=left]');
    const right = page.locator('[data-side=right]');
    const openView = (name: string) =>
      page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name, exact: true }).click();
    await navigateToNode(page, '/moved');
    await waitForEditorText(page, '/moved', 'first');
    await left.getByRole('button', { name: 'Move to right group' }).click();
    await right.getByRole('button', { name: 'Move to left group' }).click();
    await right.waitFor({ state: 'detached' });
    await suite.other.set('/moved', 'second');
    await waitForEditorText(page, '/moved', 'second');

    await createAndOpenConnection(page, { name: 'other', connectString: suite.server.connectString });
    await left.getByRole('button', { name: 'Move to right group' }).click();
    await page.getByRole('tablist', { name: 'Open connections' }).getByRole('tab', { name: 'orders' }).click();
    await pasteIntoEditor(page, '/moved', 'third');
    await page.keyboard.press('Control+s');
    await getToast(page, 'Saved /moved').waitFor();

    await openView('Overview');
    await left.getByRole('region', { name: 'Overview (orders)' }).waitFor();
    expect(await findAxeViolations(page)).toEqual([]);
    await openView('Cluster');
    await page.keyboard.press('F6');
    await openView('Cluster');
    await right.getByRole('heading', { name: 'Dynamic configuration' }).waitFor();
    expect(await findAxeViolations(page)).toEqual([]);
  });

  test('the rail reuses one preview tab, which using a view pins and a reload restores', async () => {
    await suite.other.create('/browsed', 'value');
    const { page } = await suite.openShared();
    await waitUntilConnected(page);
    const rail = page.getByRole('navigation', { name: 'Views' });
    const openView = (name: string) => rail.getByRole('button', { name, exact: true }).click();
    const expectTabs = (...expected: string[]) =>
      retryUntilPasses(async () => {
        const names = await page
          .locator('.tab-bar [role=tab]')
          .evaluateAll((all) => all.map((tab) => `${tab.textContent.trim()}${tab.matches('.preview') ? '~' : ''}`));
        expect(names).toEqual(expected);
      });
    for (const button of await rail.locator('button:not([aria-haspopup])').all()) await button.click();
    await openView('Health');
    await page.getByRole('tab', { name: 'Checks' }).click();
    await page.getByRole('heading', { name: 'Health', exact: true }).click();
    await expectTabs('Overview', 'Health~');

    await openView('Search');
    await page.locator('.editor-group .view input').first().fill('name browsed');
    await openView('Watches');
    await page.getByRole('button', { name: 'Add watch…' }).first().click();
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
    await rail.getByRole('button', { name: 'Cluster' }).dblclick();
    await openView('Sessions');
    await navigateToNode(page, '/browsed');
    await expectTabs('Overview', 'Search', 'Watches', 'Cluster', 'browsed~');
    await page.getByRole('tab', { name: 'Search' }).click();
    await page.reload();
    await expectTabs('Overview', 'Search', 'Watches', 'Cluster', 'browsed~');
  });

  test('after a reload, the restored znode is in view in the tree, and commands act on it', async () => {
    await suite.other.run("for n in range(100, 200): zk.ensure_path(f'/restored/n{n}')");
    const { page } = await suite.openShared();
    await navigateToNode(page, '/restored/n190');
    const row = page.locator('[data-key="/restored/n190"][aria-selected=true]');
    await row.waitFor();
    await page.reload();
    await row.waitFor();
    await runPaletteCommand(page, 'Delete…');
    await page.getByRole('dialog', { name: 'Delete n190?' }).waitFor();
  });

  test('Escape in a path field closes its dialog, and the active tab stays visible in a narrower window', async () => {
    const { page } = await suite.openShared();
    await waitUntilConnected(page);
    for (const name of ['Cluster', 'Search', 'Health', 'Activity', 'Watches'])
      await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name }).dblclick();
    await page.getByRole('button', { name: 'Add watch…' }).first().click();
    const dialog = page.getByRole('dialog', { name: 'Add watch' });
    await dialog.getByRole('combobox', { name: 'Path' }).press('Escape');
    await dialog.waitFor({ state: 'detached' });

    await page.setViewportSize({ width: 800, height: 700 });
    const tabs = page.locator('[data-side=left]').getByRole('tablist').first();
    await retryUntilPasses(async () => {
      const strip = (await tabs.boundingBox())!;
      const tab = (await tabs.getByRole('tab', { selected: true }).boundingBox())!;
      expect(strip.width).toBeLessThan(800);
      expect(tab.x + tab.width).toBeLessThanOrEqual(strip.x + strip.width + 1);
    });
  });

  test("favourites and saved watches move from the browser's storage to the data folder", async () => {
    const { page, app } = await suite.open();
    await waitUntilConnected(page);
    const api = await app.api();
    const profileId = (await api.call('profiles.list', {}))[0]!.id;
    await page.evaluate((id) => {
      localStorage.setItem(`zooscope.layout.${id}`, '{"version":2,"favourites":["/zookeeper/quota"]}');
      localStorage.setItem(`zooscope.watches.${id}`, '{"version":1,"watches":[{"path":"/","kind":"persistent"}]}');
    }, profileId);
    await page.reload();
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Resume' }).waitFor();
    await page.keyboard.press('ControlOrMeta+p');
    await page.getByRole('option', { name: '/zookeeper/quota Favourite' }).waitFor();
    expect(await api.call('bookmarks.list', {})).toEqual([
      { profileId, favourites: ['/zookeeper/quota'], watches: [{ path: '/', kind: 'persistent' }] },
    ]);
    expect(await page.evaluate(() => Object.values(localStorage).join())).not.toMatch(/favourites|persistent/);
  });
});
