/** Tests that the keyboard alone does a day's work, and that the command box has every toolbar and menu action. */

import { gzipSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { listAvailableCommands } from './support/window-reuse.ts';
import {
  clickTreeRowMenuItem,
  getConnectionTab,
  getPathField,
  getToast,
  getTreeRow,
  getTreeWidget,
  getValueEditor,
  getZnodeDetailPane,
  navigateToNode,
  retryUntilPasses,
  revealMenuItem,
  runPaletteCommand,
  selectNodeTab,
  waitForEditorText,
} from './support/workbench.ts';

const SETTINGS = '{"password":"hunter2","pool":5}';

/** Types a text, and presses the keys in braces. */
async function type(page: Page, input: string): Promise<void> {
  for (const [at, part] of input.split(/[{}]/).entries()) {
    if (at % 2 === 0) await page.keyboard.type(part);
    else await page.keyboard.press(part.replace('Mod', 'ControlOrMeta'));
  }
}

const waitForFocus = (target: Locator): Promise<void> =>
  target.and(target.page().locator(':focus')).waitFor({ state: 'attached' });
const readClipboard = (page: Page): Promise<string> => page.evaluate(() => navigator.clipboard.readText());

/** Returns the command that each enabled control names. One that names none is returned by its label. */
const listControlCommands = (controls: Locator): Promise<string[]> =>
  controls.evaluateAll((all) =>
    all
      .filter((each) => each.checkVisibility({ visibilityProperty: true }))
      .filter((each) => !each.matches(':disabled, [aria-disabled=true], [aria-haspopup=menu]'))
      .map((each) => each.closest<HTMLElement>('[data-command]')?.dataset['command'] ?? each.outerHTML),
  );

/** Opens the submenus of the last open menu, and returns the commands of all items. */
async function readOpenMenu(page: Page): Promise<string[]> {
  const menus = page.getByRole('menu');
  const depth = await menus.count();
  const menu = menus.nth(depth - 1);
  const commands = await listControlCommands(menu.locator('[role^=menuitem]'));
  for (const trigger of await menu.locator('[aria-haspopup=menu]').all()) {
    await trigger.press('ArrowRight');
    await menus.nth(depth).waitFor();
    commands.push(...(await readOpenMenu(page)));
    await menus.nth(depth).press('ArrowLeft');
    await menus.nth(depth).waitFor({ state: 'detached' });
  }
  return commands;
}

async function readMenu(opener: Locator, kind: 'button' | 'context' = 'button'): Promise<string[]> {
  const page = opener.page();
  await (kind === 'button' ? opener.press('Enter') : opener.click({ button: 'right' }));
  await page.getByRole('menu').waitFor();
  const commands = await readOpenMenu(page);
  await page.keyboard.press('Escape');
  await page.getByRole('menu').waitFor({ state: 'detached' });
  return commands;
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'the keyboard and the command box', () => {
  const suite = setUpBrowserSuite();
  const readValue = async (path: string): Promise<string> => String((await suite.other.get(path)).data);
  const expectValue = (path: string, text: string): Promise<void> =>
    retryUntilPasses(async () => expect(await readValue(path)).toBe(text));

  async function create(values: Record<string, string | Buffer>): Promise<void> {
    for (const [path, data] of Object.entries(values)) await suite.other.create(path, Buffer.from(data));
  }

  test('a day’s routine needs no mouse', async () => {
    await create({ '/day': '', '/day/timeout': '30', '/day/region': 'north' });
    const { app, page } = await suite.openShared();
    const api = await app.api();
    const { connectString } = suite.server;
    await api.call('profiles.save', { ...PROFILE_DEFAULTS, id: null, auth: [], name: 'billing', connectString });
    api.close();
    await waitForFocus(getTreeWidget(page));

    // Connect. Enter alone never opens a saved connection.
    await type(page, '{Alt+Home}{Mod+k}billing');
    await page.getByRole('option', { name: 'Connect to billing', selected: false }).waitFor();
    await type(page, '{ArrowDown}{Enter}');
    await waitForFocus(page.getByRole('tree', { name: 'Znodes on billing' }));

    // Find, edit and save.
    await type(page, '{Mod+k}day time');
    await page.getByRole('option', { name: '/day/timeout', selected: true }).waitFor();
    await type(page, '{Enter}');
    await getTreeRow(page, '/day/timeout').waitFor();
    await waitForEditorText(page, '/day/timeout', '30');
    await type(page, '{Enter}{End}0{Mod+s}');
    await expectValue('/day/timeout', '300');

    // Create. The empty znode takes what is typed next.
    await type(page, '{Mod+Shift+e}{ArrowLeft}{Insert}');
    await retryUntilPasses(async () =>
      expect(
        await page
          .getByRole('dialog')
          .locator('input:focus')
          .evaluate((field: HTMLInputElement) => field.selectionStart),
      ).toBe(5),
    );
    await type(page, 'retries{Enter}');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await type(page, 'three{Mod+s}');
    await expectValue('/day/retries', 'three');

    // Search, and open a result.
    await type(page, '{Mod+Shift+f}name region');
    await waitForFocus(page.getByRole('combobox', { name: 'Filter' }));
    await type(page, '{Enter}');
    await page.getByRole('option', { name: /region/ }).waitFor();
    await type(page, '{ArrowDown}{Enter}');
    await waitForFocus(getValueEditor(page, '/day/region'));

    // Watch.
    await type(page, '{F1}watch{Enter}');
    await getZnodeDetailPane(page, '/day/region').getByRole('button', { name: 'Unwatch' }).waitFor();
    await suite.other.set('/day/region', 'south');
    await page.getByRole('region', { name: 'Panel' }).getByText('south').first().waitFor();

    // Undo.
    await type(page, '{Mod+Shift+e}{Mod+z}');
    await waitForFocus(page.getByRole('dialog').getByRole('button', { name: /^Undo/ }));
    await type(page, '{Enter}');
    await expectValue('/day/retries', '');
    await page.getByRole('dialog').waitFor({ state: 'detached' });

    // Switch connections. One that is open comes before a command, such as Export.
    await type(page, '{Mod+k}or');
    await page.getByRole('option', { name: 'Switch to orders', selected: true }).waitFor();
    await type(page, '{Enter}');
    await waitForFocus(page.getByRole('tree', { name: 'Znodes on orders' }));
    await type(page, '{Mod+Alt+PageDown}');
    await waitForFocus(page.getByRole('tree', { name: 'Znodes on billing' }));
    expect(await getConnectionTab(page, 'billing').getAttribute('aria-selected')).toBe('true');
  });

  test('Ctrl+Tab goes by last use, further back while Ctrl is held, and Ctrl+PgDn by position', async () => {
    await create({ '/a': 'a', '/b': 'b', '/c': 'c' });
    const { page } = await suite.openShared();
    for (const path of ['/a', '/b', '/c', '/a']) {
      await navigateToNode(page, path);
      await type(page, '{Enter}');
      await waitForFocus(getValueEditor(page, path));
    }

    for (const path of ['/c', '/a']) {
      await type(page, '{Control+Tab}');
      await waitForFocus(getValueEditor(page, path));
    }
    await page.keyboard.down('Control');
    await type(page, '{Tab}{Tab}');
    await page.keyboard.up('Control');
    await waitForFocus(getValueEditor(page, '/b'));
    await type(page, '{Control+Tab}');
    await waitForFocus(getValueEditor(page, '/a'));
    await type(page, '{Control+PageDown}');
    await waitForFocus(getValueEditor(page, '/b'));
  });

  test('Enter enters the editor before the tree has the row, and the focus follows to the side', async () => {
    await create({ '/far': '', '/far/away': 'text' });
    const link = await startFaultProxy({ port: suite.server.clientPort });
    onTestFinished(() => link.close());
    const { page } = await suite.openShared(link.connectString);
    await getTreeRow(page, '/far').waitFor();

    link.blackhole('toClient');
    await getPathField(page).fill('/far/away');
    await type(page, '{Enter}{Enter}o');
    await link.heal();
    await waitForEditorText(page, '/far/away', 'otext');
    await runPaletteCommand(page, 'Revert unsaved changes');

    await runPaletteCommand(page, 'Open to the side');
    await waitForFocus(getValueEditor(page, '/far/away'));
  });

  test('a dialog whose input is discarded returns the focus', async () => {
    const { page } = await suite.openShared();
    await waitForFocus(getTreeWidget(page));
    await runPaletteCommand(page, 'New connection…');
    await page.getByRole('dialog').getByLabel('Name', { exact: true }).fill('discarded');
    await type(page, '{Escape}');
    await page.getByRole('button', { name: 'Discard' }).click();
    await waitForFocus(getTreeWidget(page));
  });

  test('a held Enter stays where it was pressed, and a right-clicked row is marked behind a view', async () => {
    await create({ '/held': 'text' });
    const { page } = await suite.openShared();
    await getTreeRow(page, '/held').click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Delete…' }).waitFor();
    expect(await getTreeRow(page, '/held').getAttribute('aria-selected')).toBe('true');
    await type(page, '{Escape}');

    await getPathField(page).fill('/held');
    await page.keyboard.down('Enter');
    await waitForEditorText(page, '/held', 'text');
    await page.keyboard.down('Enter');
    await page.keyboard.up('Enter');
    expect(await page.evaluate(() => document.activeElement?.role)).toBe('tree');

    // The press that enters the editor types nothing there, but a new one repeats.
    for (const text of ['a', 'b']) {
      await page.keyboard.down('Enter');
      await waitForFocus(getValueEditor(page, '/held'));
      await page.keyboard.down('Enter');
      await page.keyboard.up('Enter');
      await type(page, text);
    }
    await type(page, '{Mod+s}');
    await expectValue('/held', 'a\n\nbtext');
  });

  test('every toolbar and menu action is a command, and the znode’s menu is the same in three places', async () => {
    await create({ '/menus': SETTINGS });
    const { page } = await suite.openShared();
    await navigateToNode(page, '/menus');
    await waitForEditorText(page, '/menus', 'pool');
    const pane = getZnodeDetailPane(page, '/menus');
    const readLayout = () =>
      pane
        .locator('.monaco-host, [data-command=find]')
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON() as unknown));
    const layout = await readLayout();
    expect(await pane.getByRole('button', { name: 'Revert' }).count()).toBe(0);
    await type(page, '{Enter}{End} ');
    await pane.getByRole('button', { name: 'Revert' }).waitFor();
    expect(await readLayout()).toEqual(layout);

    const bars = page.locator(
      'header.top, .tree-toolbar, .tab-bar, .node-header .toolbar, .node-view .end, .node-view .view-footer',
    );
    for (const subTab of ['Data', 'Children', 'ACL']) {
      await selectNodeTab(page, subTab);
      const commands = await listControlCommands(bars.locator('button'));
      if (subTab === 'Data') {
        for (const opener of await bars.locator('[aria-haspopup=menu]').all())
          commands.push(...(await readMenu(opener)));
        commands.push(...(await readMenu(page.getByRole('tab', { name: 'menus' }), 'context')));
        expect(new Set(commands).size).toBeGreaterThan(90);
      }
      // A list such as "Show as" names a family of commands, such as `showAs.json`.
      const available = (await listAvailableCommands(page)).flatMap((id) => [id, id.split('.')[0]]);
      expect(commands.filter((id) => !available.includes(id))).toEqual([]);
    }

    // Open to the side needs a second connection, and Lock now a writable production one.
    const ofConnection = await readMenu(getConnectionTab(page, 'orders'), 'context');
    expect(ofConnection).toEqual(['editConnection', 'reopenConnection', 'copyConnectionString', 'closeConnection']);
    expect(await listAvailableCommands(page)).toEqual(expect.arrayContaining(ofConnection));

    const inTree = await readMenu(getTreeRow(page, '/menus'), 'context');
    expect(inTree).toContain('copyData');
    expect(await readMenu(pane.getByRole('button', { name: 'More znode actions' }))).toEqual(inTree);
    await type(page, '{F10}');
    await page.getByRole('menuitem', { name: 'Znode', exact: true }).press('ArrowRight');
    await page.getByRole('menuitem', { name: 'Copy data' }).waitFor();
    expect(await readOpenMenu(page)).toEqual(inTree);
    await type(page, '{Escape}');

    await selectNodeTab(page, 'Data');
    await runPaletteCommand(page, 'Show or hide secrets');
    await waitForEditorText(page, '/menus', 'hunter2');
    await runPaletteCommand(page, 'Revert unsaved changes');
    await pane.getByRole('button', { name: 'Revert' }).waitFor({ state: 'hidden' });
  });

  test('Copy data copies the real text, says if it has secrets, and offers the masked text', async () => {
    await create({
      '/secretive': gzipSync(SETTINGS),
      '/plain': 'hello',
      '/bytes': Buffer.from([0xff, 0xfe, 0xfd, 0, 7]),
    });
    const { page } = await suite.openShared();

    await clickTreeRowMenuItem(page, '/secretive', 'Copy data');
    await getToast(page, 'The clipboard now has secrets').waitFor();
    expect(await readClipboard(page)).toBe(SETTINGS);
    await page.getByRole('button', { name: 'Copy masked text' }).click();
    await retryUntilPasses(async () => expect(await readClipboard(page)).toBe('{"password":"••••••","pool":5}'));

    await clickTreeRowMenuItem(page, '/plain', 'Copy data');
    await getToast(page, /^Copied the data of \/plain$/).waitFor();
    await clickTreeRowMenuItem(page, '/bytes', 'Copy data');
    await getToast(page, '/bytes has binary data').waitFor();
    expect(await readClipboard(page)).toBe('hello');

    await navigateToNode(page, '/plain');
    await type(page, '{Enter}{End}!{F1}copy data{Enter}');
    await getToast(page, 'Copied your unsaved edit of /plain').waitFor();
    expect(await readClipboard(page)).toBe('hello!');
    await runPaletteCommand(page, 'Revert unsaved changes');
  });

  test('Copy data knows a secret whose name has been edited, and Duplicate asks while the tree is hidden', async () => {
    await create({ '/renamed': 'password=hunter2' });
    const { page } = await suite.openShared();
    await navigateToNode(page, '/renamed');
    await waitForEditorText(page, '/renamed', 'password');
    await type(page, '{Enter}{Home}{Delete}{Delete}{Delete}{Delete}{F1}copy data{Enter}');
    await getToast(page, 'The clipboard now has secrets').waitFor();
    expect(await readClipboard(page)).toBe('word=hunter2');
    await runPaletteCommand(page, 'Revert unsaved changes');

    await type(page, '{Mod+b}');
    await page.getByRole('button', { name: 'More znode actions' }).click();
    await (await revealMenuItem(page, 'Duplicate…')).click();
    await page.getByRole('alertdialog').or(page.getByRole('dialog')).getByRole('button', { name: 'Cancel' }).click();
    await expect(readValue('/renamed-copy')).rejects.toThrow();
    await type(page, '{Mod+b}');
  });

  test('the box allows writes on a read-only connection after its question', async () => {
    const { page } = await suite.openShared(undefined, { readOnly: true });
    await waitForFocus(getTreeWidget(page));
    await type(page, '{F1}read-only');
    await page.getByRole('option', { name: 'Allow writes…' }).click();
    await page.getByRole('alertdialog').getByRole('button', { name: 'Allow writes' }).click();
    await page.getByText(/^Writable until/).waitFor();
  });
});
