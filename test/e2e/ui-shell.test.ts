/** Tests the app shell: the start page, commands, path navigation, languages, themes and restored layout. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  closeAppPages,
  openAppPage,
  captureScreenshot,
  captureScreenshotOnFailure,
  type AppPage,
} from './support/browser.ts';
import {
  getPathField,
  selectDropdownOption,
  retryUntilPasses,
  expandTreeRow,
  fillConnectionDialog,
  waitUntilConnected,
  getZnodeDetailPane,
  openBottomPanel,
  getToast,
  getTreeRow,
  navigateToNode,
  clickTreeRowMenuItem,
} from './support/workbench.ts';

describeWithPrerequisites(['chromium'], 'the shell', () => {
  let app: WebAppProcess;
  let opened: AppPage;

  captureScreenshotOnFailure(() => opened?.page);
  beforeAll(async () => {
    app = await startWebApp(null);
    opened = await openAppPage(app.url);
    await waitUntilConnected(opened.page);
  });
  afterAll(async () => {
    await closeAppPages();
    await app?.stop();
  });

  test('the palette finds a command by keywords, shows its shortcut and runs it', async () => {
    const { page } = opened;
    await page.keyboard.press('Control+Shift+P');
    const palette = page.getByRole('navigation', { name: 'Path' });
    await palette.getByRole('option', { name: 'Go to path or run a command… Ctrl+K' }).waitFor();
    await palette.getByRole('combobox').fill('>rmr');
    await palette.getByRole('option', { name: 'Delete…' }).waitFor();
    await palette.getByRole('combobox').fill('>dark theme');
    await retryUntilPasses(async () =>
      expect(await palette.getByRole('option').allTextContents()).toEqual(['Theme: dark']),
    );
    await palette.getByRole('combobox').press('Enter');
    await palette.getByRole('listbox').waitFor({ state: 'detached' });
    await page.locator('html[data-theme=dark]').waitFor();
    await captureScreenshot(page, 'shell-dark');
  });

  test('the application menu works by keyboard, shows shortcuts and checked states, and restores the focus', async () => {
    const { page } = opened;
    await getTreeRow(page, '/readme').click();
    const focused = (): Promise<string | undefined> =>
      page.evaluate(() => (document.activeElement as HTMLElement | null)?.outerHTML.slice(0, 80));
    const before = await focused();
    await page.keyboard.press('F10');
    await page.getByRole('menuitem', { name: 'File', exact: true }).waitFor();
    await captureScreenshot(page, 'shell-menu');
    await page.keyboard.press('Escape');
    await retryUntilPasses(async () => expect(await focused()).toBe(before));
    await page.keyboard.press('F10');
    await page.getByRole('menuitem', { name: 'View', exact: true }).press('ArrowRight');
    await page.getByRole('menuitem', { name: 'Show all commands F1' }).waitFor();
    await page.getByRole('menuitem', { name: 'Theme', exact: true }).press('ArrowRight');
    await captureScreenshot(page, 'shell-submenu');
    await page.getByRole('menuitemcheckbox', { name: 'Theme: dark', checked: true }).waitFor();
    await page.getByRole('menuitemcheckbox', { name: 'Theme: light', checked: false }).press('Enter');
    await retryUntilPasses(async () =>
      expect(await page.evaluate(() => getComputedStyle(document.documentElement).colorScheme)).toBe('light'),
    );
  });

  test('the path field completes a path from the children of its parent', async () => {
    const { page } = opened;
    await page.keyboard.press('Control+p');
    const field = getPathField(page).and(page.locator(':focus'));
    await field.fill('/conf');
    await page.getByRole('option', { name: '/config', exact: true }).waitFor();
    await field.press('Tab');
    expect(await field.inputValue()).toBe('/config/');
    await page.getByRole('option', { name: '/config/app', exact: true }).waitFor();
    await field.press('ArrowDown');
    await field.press('Enter');
    await getZnodeDetailPane(page, '/config/app').waitFor();
    await getTreeRow(page, '/config/app').waitFor();
    expect(await getTreeRow(page, '/config/app').getAttribute('aria-selected')).toBe('true');
  });

  test('the path field rejects an invalid path, and runs a command', async () => {
    const { page } = opened;
    const bar = getPathField(page);
    await bar.fill('/a/../b');
    await page.getByRole('alert').getByText('must not contain the name ..').waitFor();
    await bar.press('Escape');
    expect(await bar.inputValue()).toBe('');
    await bar.fill('copy link');
    await page.getByRole('option', { name: 'Copy link', selected: true }).waitFor();
    await bar.press('Enter');
    await getToast(page, 'Link copied').waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    expect(link).toMatch(/^zk:\/\/[\w.:,]+\/\?path=\/config\/app$/);
    await navigateToNode(page, '/queue');
    await bar.fill(link);
    await bar.press('Enter');
    await getZnodeDetailPane(page, '/config/app').waitFor();
  });

  test('back, forward and up navigate between znodes', async () => {
    const { page } = opened;
    await getTreeRow(page, '/readme').click();
    await getZnodeDetailPane(page, '/readme').waitFor();
    await page.keyboard.press('Alt+ArrowLeft');
    await getZnodeDetailPane(page, '/config/app').waitFor();
    await page.keyboard.press('Alt+ArrowRight');
    await getZnodeDetailPane(page, '/readme').waitFor();
    await page.keyboard.press('Alt+ArrowUp');
    await page.getByRole('tablist', { name: 'Open tabs' }).getByRole('tab', { name: '/', selected: true }).waitFor();
  });

  test("the URL follows the tab, and the browser's Back and reload return to it", async () => {
    const { page } = opened;
    await getTreeRow(page, '/queue').click();
    await page.waitForURL(/\/#connection=[\w-]+&path=\/queue$/);
    await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Search' }).click();
    await page.waitForURL(/&view=search$/);
    await page.goBack();
    await getZnodeDetailPane(page, '/queue').waitFor();
    await page.reload();
    await getZnodeDetailPane(page, '/queue').waitFor();
    await page.goForward();
    await page.getByRole('tab', { name: 'Search', selected: true }).waitFor();
  });

  test('keys during IME composition run no command and close no dialog, and a missing parent is reported', async () => {
    const { page } = opened;
    const cdpSession = await page.context().newCDPSession(page);
    const pressDuringComposition = async (key: string): Promise<void> => {
      await cdpSession.send('Input.imeSetComposition', { text: 'pei', selectionStart: 3, selectionEnd: 3 });
      await cdpSession.send('Input.dispatchKeyEvent', {
        type: 'rawKeyDown',
        key,
        code: key,
        windowsVirtualKeyCode: 229,
      });
      await cdpSession.send('Input.insertText', { text: '配' });
    };
    await page.keyboard.press('F1');
    const palette = page.getByRole('navigation', { name: 'Path' }).getByRole('combobox');
    await palette.and(page.locator(':focus')).waitFor();
    await pressDuringComposition('Enter');
    expect(await palette.inputValue()).toBe('>配');
    await palette.press('Escape');

    await clickTreeRowMenuItem(page, '/', 'New child');
    const dialog = page.getByRole('dialog', { name: 'New znode' });
    await dialog.getByRole('textbox', { name: 'Data' }).focus();
    await pressDuringComposition('Escape');
    await dialog.locator('.view-line').getByText('配').waitFor();
    const path = dialog.getByRole('textbox', { name: 'Path' });
    await path.fill('/nowhere/');
    await pressDuringComposition('Escape');
    expect(await path.inputValue()).toBe('/nowhere/配');
    await path.press('Enter');
    await dialog.getByText('/nowhere does not exist. Select “Create missing parents”').waitFor();
    await path.press('Escape');
    await page.getByRole('button', { name: 'Keep editing' }).click();
    await dialog.locator('.view-line').getByText('配').waitFor();
    await path.press('Escape');
    await page.getByRole('button', { name: 'Discard', exact: true }).click();
    await dialog.waitFor({ state: 'detached' });
  });

  test('a reload restores the tabs, the panel and the expanded rows', async () => {
    const { page } = opened;
    await getTreeRow(page, '/readme').dblclick();
    await expandTreeRow(page, '/queue');
    // Return through the tab, because the row of /readme moves whenever the children of /queue load or change.
    await page.getByRole('tablist', { name: 'Open tabs' }).getByRole('tab', { name: 'readme' }).click();
    await getZnodeDetailPane(page, '/readme').waitFor();
    await openBottomPanel(page, 'Requests');
    const readLocalStorage = (): Promise<string> => page.evaluate(() => Object.values(localStorage).join());
    await retryUntilPasses(async () =>
      expect(await readLocalStorage()).toMatch(
        /"tabs":\[[^\]]*"\/readme".*"panel":"requests".*"expanded":\[[^\]]*"\/queue"/,
      ),
    );
    await page.reload();
    await getZnodeDetailPane(page, '/readme').waitFor();
    await page.locator('[data-key="/queue"][aria-expanded="true"]').waitFor();
    await page.getByRole('tab', { name: 'Requests', selected: true }).waitFor();
  });

  test('switching to Chinese translates the UI immediately', async () => {
    const { page } = opened;
    await page.getByRole('button', { name: 'Settings' }).click();
    await page.getByRole('menuitemcheckbox', { name: '简体中文' }).click();
    await page.getByRole('tab', { name: '控制台' }).waitFor();
    expect(await page.evaluate(() => document.documentElement.lang)).toBe('zh-CN');
    await captureScreenshot(page, 'shell-chinese');
    await page.getByRole('button', { name: '起始页' }).click();
    await page.getByRole('heading', { name: '本地服务器' }).waitFor();
    const english = await page
      .locator('main')
      .evaluate((main) => (main as HTMLElement).innerText.match(/[A-Za-z]{3,} [a-z]{3,}/g) ?? []);
    expect(english.filter((words) => !/Apache ZooKeeper/.test(words))).toEqual([]);
    await page.getByRole('button', { name: '设置' }).click();
    await page.getByRole('menuitemcheckbox', { name: 'English' }).click();
    await page.getByRole('heading', { name: 'Local servers' }).waitFor();
  });

  test('the connection dialog shows errors next to their fields, and asks before discarding input', async () => {
    const { page } = opened;
    const dialog = await fillConnectionDialog(page, { name: '', connectString: 'zk1:2181,zk2:99999' });
    await dialog.getByRole('button', { name: 'Save', exact: true }).click();
    await dialog.getByText('The port of “zk2:99999” must be a number from 1 to 65535.').waitFor();
    await retryUntilPasses(async () =>
      expect(
        await dialog
          .getByLabel('Connection string', { exact: true })
          .evaluate((input) => input === document.activeElement),
      ).toBe(true),
    );
    await dialog.getByLabel('Connection string', { exact: true }).fill('zk1,zk2:2182/app');
    await dialog.getByText('2 servers, chroot /app').waitFor();
    await page.keyboard.press('Escape');
    await page
      .getByRole('alertdialog', { name: 'Discard unsaved changes?' })
      .getByRole('button', { name: 'Keep editing' })
      .click();
    await dialog.getByLabel('Name', { exact: true }).fill('orders');
    await dialog.getByRole('button', { name: 'Advanced' }).click();
    await dialog.getByLabel('Group').fill('Shop');
    // Selecting an environment also sets the colour, but only until the user has picked a colour.
    await dialog.getByRole('radio', { name: 'Staging' }).click();
    await dialog.getByRole('radio', { name: 'Yellow', checked: true }).waitFor();
    await dialog.getByRole('radio', { name: 'Pink' }).click();
    await dialog.getByRole('radio', { name: 'Development' }).click();
    await dialog.getByRole('radio', { name: 'Pink', checked: true }).waitFor();
    await dialog
      .getByRole('region', { name: 'Authentication' })
      .getByRole('button', { name: 'Add other credentials' })
      .click();
    await selectDropdownOption(dialog, 'Scheme', 'digest');
    await dialog.getByLabel('User').fill('ann');
    await dialog.getByLabel('Password').fill('secret');
    await dialog.getByRole('button', { name: 'Save', exact: true }).click();
    await dialog.waitFor({ state: 'detached' });
    await page.getByRole('row', { name: /orders.*zk1 \+1 \/app/ }).waitFor();
  });

  test('a saved password is never shown again', async () => {
    const { page } = opened;
    const saved = page.getByRole('row', { name: /orders/ });
    await saved.getByRole('button', { name: 'More actions' }).click();
    await page.getByRole('menuitem', { name: 'Edit…' }).click();
    const dialog = page.getByRole('dialog', { name: 'Edit connection' });
    expect(await dialog.getByLabel('User').inputValue()).toBe('ann');
    expect(await dialog.getByLabel('Password', { exact: true }).inputValue()).toBe('');
    expect(await dialog.getByLabel('Password', { exact: true }).getAttribute('placeholder')).toBe(
      'Saved (type to replace)',
    );
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
  });

  test('saved connections can be filtered, duplicated and removed', async () => {
    const { page } = opened;
    const rows = page
      .getByRole('region', { name: 'Connections' })
      .getByRole('row')
      .filter({ has: page.getByRole('button', { name: 'More actions' }) });
    await page.getByRole('row', { name: /orders/ }).click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Duplicate' }).click();
    const dialog = page.getByRole('dialog', { name: 'New connection' });
    expect(await dialog.getByLabel('Name', { exact: true }).inputValue()).toBe('orders (copy)');
    await dialog.getByLabel('Password').fill('other');
    await dialog.getByRole('button', { name: 'Save', exact: true }).click();
    await retryUntilPasses(async () => expect(await rows.count()).toBe(2));
    await page.getByRole('searchbox', { name: 'Filter by name, group or server' }).fill('shop copy');
    await retryUntilPasses(async () => expect(await rows.count()).toBe(1));
    await captureScreenshot(page, 'start-page-search');
    await rows.first().getByRole('button', { name: 'More actions' }).click();
    await page.getByRole('menuitem', { name: 'Remove…' }).click();
    await page
      .getByRole('alertdialog', { name: 'Remove “orders (copy)”?' })
      .getByRole('button', { name: 'Remove' })
      .click();
    await page.getByText('Nothing matches the filter').waitFor();
    await page.getByRole('searchbox', { name: 'Filter by name, group or server' }).press('Escape');
    await retryUntilPasses(async () => expect(await rows.count()).toBe(1));
  });

  test('the browser console has no errors or warnings', () => expect(opened.complaints).toEqual([]));
});
