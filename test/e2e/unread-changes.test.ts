/** Tests that a user finds what another client has changed in open, watched and favourite znodes, and nothing else. */

import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { startWebApp } from './support/app.ts';
import { captureScreenshotVariants, openAppPage } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  clickTreeRowMenuItem,
  getToast,
  getTreeRow,
  getZnodeDetailPane,
  navigateToNode,
  openBottomPanel,
  pasteIntoEditor,
  retryUntilPasses,
  runPaletteCommand,
  waitForEditorText,
  waitUntilConnected,
} from './support/workbench.ts';

const getTab = (page: Page, name: string): Locator => page.locator('.tab-bar').getByRole('tab', { name });
const getMark = (within: Page | Locator, kind: string): Locator => within.locator(`[data-unread="${kind}"]`);
const getFavourites = (page: Page): Locator => page.getByRole('region', { name: 'Favourites changed since' });
const regainFocus = (page: Page) => page.evaluate(() => window.dispatchEvent(new Event('focus')));
const waitForNoMarks = (page: Page) =>
  retryUntilPasses(async () => expect(await page.locator('[data-unread]:not(.often)').count()).toBe(0));

async function openInTab(page: Page, path: string): Promise<void> {
  await navigateToNode(page, path);
  await waitForEditorText(page, path, 'pool.max=20');
  await getTab(page, path.slice(1)).dblclick();
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'unread changes', () => {
  const suite = setUpBrowserSuite();

  test('five changes are found without a search, also one that was made while the app was closed', async () => {
    const { other } = suite;
    await other.create('/watched', '');
    for (const path of ['/front', '/back', '/watched/db', '/watched/beat', '/starred', '/doomed', '/own', '/unopened'])
      await other.create(path, 'pool.max=20');

    const first = await suite.open();
    const api = await first.app.api();
    const profileId = (await api.call('profiles.list', {}))[0]!.id;
    await api.call('bookmarks.change', { profileId, add: { favourites: ['/starred', '/doomed', '/own'] } });
    await waitUntilConnected(first.page);
    const input = (await openBottomPanel(first.page, 'Console')).getByRole('textbox');
    await input.fill('set /own pool.max=21');
    await input.press('Enter');
    await retryUntilPasses(async () => {
      const connectionId = (await api.call('connections.list', {}))[0]!.connectionId;
      const { favourites } = await api.call('unread.load', { connectionId, knownLineage: null });
      const versions = Object.fromEntries(favourites.map(({ path, stamp }) => [path, stamp?.version]));
      expect(versions).toEqual({ '/starred': 0, '/doomed': 0, '/own': 1 });
    });
    await first.page.goto('about:blank');
    await first.app.end();
    await other.set('/starred', 'pool.max=80');

    const app = await startWebApp({ savedName: 'orders' }, {}, first.app.home);
    const opened = await openAppPage(app.url);
    const { page } = opened;
    onTestFinished(() => opened.close().then(() => app.stop()));
    await waitUntilConnected(page);
    await runPaletteCommand(page, 'Show Overview');
    await getFavourites(page)
      .getByRole('button', { name: /starred.*Changed/ })
      .waitFor();
    await getTab(page, 'Overview').dblclick();
    await clickTreeRowMenuItem(page, '/watched', 'Watch');
    await openInTab(page, '/back');
    await openInTab(page, '/front');

    // None of these gets a mark.
    await pasteIntoEditor(page, '/front', 'pool.max=21');
    await page.keyboard.press('ControlOrMeta+s');
    await getToast(page, 'Saved /front').waitFor();
    await other.set('/unopened', 'pool.max=80');
    await other.create('/watched/member', '', { ephemeral: true });
    for (let beat = 0; beat < 12; beat++) await other.set('/watched/beat', String(beat));

    for (const path of ['/front', '/back', '/watched/db']) await other.set(path, 'pool.max=80');
    await other.delete('/doomed');
    await regainFocus(page);
    await getMark(getTab(page, 'front'), 'changed').waitFor();
    await getTab(page, 'back Changed since you last saw it').waitFor();
    await getMark(getTreeRow(page, '/watched'), 'below').waitFor();
    expect(await getTreeRow(page, '/starred').getAttribute('aria-label')).toContain('Changed since you last saw it');
    await captureScreenshotVariants(app, page, 'unread-marks');

    for (const path of ['/starred', '/watched/db', '/back', '/doomed']) {
      await page.keyboard.press('F4');
      await getZnodeDetailPane(page, path).waitFor();
      if (path === '/doomed') await page.getByText('does not exist').first().waitFor();
      else await waitForEditorText(page, path, 'pool.max=80');
    }
    await getMark(getTreeRow(page, '/watched/beat'), 'often').waitFor();
    await getTab(page, 'Overview').click();
    await waitForNoMarks(page);
    expect(await getFavourites(page).count()).toBe(0);

    await navigateToNode(page, '/starred');
    await runPaletteCommand(page, 'Label favourite…');
    await page.getByRole('dialog').getByRole('textbox').fill('Orders pool');
    await page.keyboard.press('Enter');
    await getTab(page, 'Overview').click();
    await other.delete('/starred');
    await other.create('/starred', 'pool.max=90');
    await other.delete('/own');
    await regainFocus(page);
    await getFavourites(page)
      .getByRole('button', { name: /own.*Deleted/ })
      .waitFor();
    await getMark(getTreeRow(page, '/'), 'childDeleted').waitFor();
    expect(await findAxeViolations(page)).toEqual([]);
    await captureScreenshotVariants(app, page, 'unread-favourites');
    await getFavourites(page)
      .getByRole('button', { name: /Orders pool.*starred.*Recreated/ })
      .click();
    await getZnodeDetailPane(page, '/starred').getByRole('tab', { name: 'History', selected: true }).waitFor();
    await runPaletteCommand(page, 'Clear all unread changes');
    await waitForNoMarks(page);

    // History compares with the value that was last seen, and not with the one before the last write.
    await clickTreeRowMenuItem(page, '/watched/db', 'Label favourite…');
    await page.getByRole('dialog').getByRole('textbox').fill('Database');
    await page.keyboard.press('Enter');
    await getTab(page, 'Overview').click();
    for (const max of [81, 82]) {
      await other.set('/watched/db', `pool.max=${max}`);
      await page.getByRole('region', { name: 'Panel' }).getByText(String(max), { exact: true }).first().waitFor();
    }
    await getFavourites(page).getByRole('button', { name: 'Database' }).click();
    const detail = page.locator('.timeline .detail').filter({ visible: true });
    await retryUntilPasses(async () => expect(await detail.innerText()).toMatch(/max=80[^]*max=82/));
    expect(opened.complaints).toEqual([]);
  });
});
