/** The menu bar, the context menus and the shortcuts in real Electron. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  getPathField,
  getToast,
  getTreeRow,
  getValueEditor,
  readEditorText,
  retryUntilPasses,
  runPaletteCommand,
  navigateToNode,
  waitUntilConnected,
  getZnodeDetailPane,
  waitForEditorText,
} from '../e2e/support/workbench.ts';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../support/embedded.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { clickWithMouse, createDataDirectoryWithProfile, launchApp } from './support/app.ts';
import { callBackend } from './support/bridge.ts';
import {
  listMenuHeights,
  pressKeysInNativeDialog,
  pressKeysInNativeMenu,
  readPixelBrightness,
  readClipboard,
  runMenuItem,
  setClipboard,
} from './support/native-ui.ts';
import { DesktopSession } from './support/session.ts';
import { openSavedConnection } from './support/window.ts';

const EDIT = { undo: 0, redo: 1, cut: 2, copy: 3, paste: 4, selectAll: 5 };
const HELP = { manual: 0, shortcuts: 1, about: 4, updates: 5 };
/**
 * The height that is available on a screen that is 768 pixels high, after subtracting the title bar and the menu bar.
 */
const MAX_MENU_HEIGHT = 710;
const PATH = '/greeting';

let server: ServerGroupHandle;
let session: DesktopSession;
let page: Page;

const runEdit = (item: keyof typeof EDIT): Promise<void> => runMenuItem(session, 'alt+e', EDIT[item]);
const expectEditorText = (text: string): Promise<void> =>
  retryUntilPasses(async () => expect(await readEditorText(page, PATH)).toBe(text));
const expectValue = (field: Locator, text: string): Promise<void> =>
  retryUntilPasses(async () => expect(await field.inputValue()).toBe(text));
const expectFocus = (target: Locator): Promise<void> =>
  retryUntilPasses(async () => expect(await target.evaluate((element) => element.matches(':focus-within'))).toBe(true));

async function closeDialog(): Promise<void> {
  await session.pressKeys('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

/** Monaco ignores clicks for a moment after its menu opens, so the keyboard selects Paste, the last item. */
async function pasteFromEditorMenu(lines: Locator, label: string): Promise<void> {
  await clickWithMouse(session, lines, 3);
  const item = page.getByRole('menuitem', { name: label });
  await item.waitFor();
  await session.screenshot(`editor-menu-${label}`);
  await session.pressKeys('Up');
  await expectFocus(item);
  await session.pressKeys('Return');
}

describeWithPrerequisites(['electron', 'desktop'], 'menus and shortcuts in Electron', () => {
  beforeAll(async () => {
    [server, session] = await Promise.all([startEmbeddedStandalone(), DesktopSession.start()]);
    const dataDirectory = createDataDirectoryWithProfile(session, server.connectString);
    writeFileSync(join(dataDirectory, 'settings.json'), JSON.stringify({ schema: 1, settings: { theme: 'dark' } }));
    session.giveToUser(join(dataDirectory, 'settings.json'));
    ({ page } = await launchApp(session, { dataDirectory }));
    await openSavedConnection(page);
    const [{ connectionId } = { connectionId: '' }] = await callBackend(page, 'connections.list', {});
    const data = new TextEncoder().encode('hello');
    const options = { kind: 'persistent', acl: null, ttlMs: null, parents: false } as const;
    await callBackend(page, 'node.create', { connectionId, path: PATH, data, ...options });
    await navigateToNode(page, PATH);
    await waitForEditorText(page, PATH, 'hello');
  });
  afterAll(async () => {
    await session?.stop();
    await server?.stopAll();
  });

  test('the menu bar is visible, and dark if the app starts with the dark theme', async () => {
    const { x, y, height } = await page.evaluate(() => ({
      x: screenX + innerWidth - 50,
      y: screenY,
      height: outerHeight - innerHeight,
    }));
    expect(height).toBeGreaterThan(15);
    expect(await readPixelBrightness(session, x, y + Math.round(height / 2))).toBeLessThan(100);
  });

  test.each(['alt+f', 'F10'])('%s opens the File menu while the editor has the focus', async (shortcut) => {
    await getValueEditor(page, PATH).focus();
    await runMenuItem(session, shortcut, 0);
    await page.getByRole('dialog', { name: 'New connection' }).waitFor();
    await closeDialog();
  });

  test.each(['alt+f', 'alt+n', 'alt+n m', 'alt+v', 'alt+g', 'alt+v v'])(
    'the menu at %s fits on a small screen',
    async (keys) => {
      const steps = keys.split(' ');
      let heights: number[] = [];
      for (const [depth, key] of steps.entries()) {
        await session.pressKeys(key);
        await retryUntilPasses(async () => expect((heights = await listMenuHeights(session))).toHaveLength(depth + 1));
      }
      await session.screenshot(`menu-${steps.join('-')}`);
      await pressKeysInNativeMenu(session, ...steps.map(() => 'Escape'));
      expect(Math.max(...heights)).toBeLessThanOrEqual(MAX_MENU_HEIGHT);
    },
  );

  test('every item of the Edit menu works in Monaco', async () => {
    await getValueEditor(page, PATH).focus();
    await session.pressKeys('End', 'x');
    await expectEditorText('hellox');
    await runEdit('undo');
    await expectEditorText('hello');
    await runEdit('redo');
    await expectEditorText('hellox');
    await runEdit('selectAll');
    await getZnodeDetailPane(page, PATH).locator('.selected-text').first().waitFor();
    await runEdit('copy');
    await retryUntilPasses(async () => expect(await readClipboard(session)).toBe('hellox'));
    await runEdit('cut');
    await expectEditorText('');
    await setClipboard(session, 'pasted');
    await runEdit('paste');
    await expectEditorText('pasted');
  });

  test('the Edit menu, Ctrl+Z and the context menu work in a text field of a dialog', async () => {
    await session.pressKeys('ctrl+alt+n');
    const field = page.getByRole('dialog').getByLabel('Name', { exact: true });
    await field.click();
    await setClipboard(session, '订单');
    await clickWithMouse(session, field, 3);
    // In a native menu, typing a letter runs the item that starts with it, if there is only one. Here P runs Paste.
    await pressKeysInNativeMenu(session, 'p');
    await expectValue(field, '订单');
    await runEdit('undo');
    await expectValue(field, '');
    await runEdit('redo');
    await expectValue(field, '订单');
    await runEdit('selectAll');
    await retryUntilPasses(async () =>
      expect(await field.evaluate((input: HTMLInputElement) => input.selectionStart)).toBe(0),
    );
    await session.pressKeys('x');
    await expectValue(field, 'x');
    await session.pressKeys('ctrl+z');
    await expectValue(field, '订单');
    await session.pressKeys('Escape');
    await page.getByRole('alertdialog').getByRole('button', { name: 'Discard' }).click();
    await field.waitFor({ state: 'detached' });
  });

  test('Ctrl+0 resets the zoom, and Ctrl+Shift+E focuses the tree', async () => {
    const readZoom = (): Promise<number> => page.evaluate(() => devicePixelRatio);
    await session.pressKeys('ctrl+equal');
    await retryUntilPasses(async () => expect(await readZoom()).toBeGreaterThan(1));
    await session.pressKeys('ctrl+0');
    await retryUntilPasses(async () => expect(await readZoom()).toBe(1));
    await session.pressKeys('ctrl+shift+e');
    await expectFocus(page.getByRole('tree'));
  });

  test('the command box zooms, and Ctrl+Tab returns to the last used tab', async () => {
    const readZoom = (): Promise<number> => page.evaluate(() => devicePixelRatio);
    await runPaletteCommand(page, 'Zoom in');
    await retryUntilPasses(async () => expect(await readZoom()).toBeGreaterThan(1));
    await runPaletteCommand(page, 'Reset zoom');
    await retryUntilPasses(async () => expect(await readZoom()).toBe(1));

    await navigateToNode(page, '/zookeeper');
    for (const path of [PATH, '/zookeeper', PATH]) {
      await session.pressKeys('ctrl+Tab');
      await getZnodeDetailPane(page, path).waitFor();
    }
  });

  test('a copy in another application replaces copied znodes, and Alt+1 focuses the value', async () => {
    await getTreeRow(page, PATH).click();
    await session.pressKeys('ctrl+c');
    await retryUntilPasses(async () => expect(await readClipboard(session)).toBe(PATH));
    await setClipboard(session, 'newer');
    await session.pressKeys('ctrl+v');
    await getToast(page, 'no longer holds znodes').waitFor();
    await page.locator('.name-field').waitFor({ state: 'detached' });
    await session.pressKeys('alt+1');
    await expectFocus(getValueEditor(page, PATH));
  });

  // The numbers are X keycodes: 25 is W on a US keyboard, 58 is M, 59 is the comma, 28 is T, 45 is K, and 52 is Z.
  test.each([
    ['us(dvorak)', { comma: 25, w: 59, t: 45 }],
    ['fr', { comma: 58, w: 52, t: 28 }],
    ['ru', { comma: 59, w: 25, t: 28 }],
  ])('with the layout %s, Ctrl+comma opens Settings, and a tab closes and reopens', async (layout, keycodes) => {
    const pane = getZnodeDetailPane(page, PATH);
    await session.run('setxkbmap', [layout]);
    try {
      await session.pressKeys(`ctrl+${keycodes.comma}`);
      await page.getByRole('dialog', { name: 'Settings' }).waitFor();
      await closeDialog();
      expect(await pane.count()).toBe(1);
      // A tab with unsaved edits would ask before it closes.
      await navigateToNode(page, '/zookeeper');
      await session.pressKeys(`ctrl+${keycodes.w}`);
      await getZnodeDetailPane(page, '/zookeeper').waitFor({ state: 'detached' });
      await session.pressKeys(`ctrl+shift+${keycodes.t}`);
      await getZnodeDetailPane(page, '/zookeeper').waitFor();
      await navigateToNode(page, PATH);
    } finally {
      await session.run('setxkbmap', ['us']);
    }
  });

  test('the Help menu shows the manual, the shortcuts and the version', async () => {
    const dialog = page.getByRole('dialog');
    await runMenuItem(session, 'alt+h', HELP.manual);
    await dialog.getByRole('link', { name: 'Browse, sort and watch znodes', exact: true }).click();
    await dialog.getByRole('heading', { name: 'Browse and watch znodes' }).waitFor();
    await session.screenshot('manual');
    await dialog.getByRole('button', { name: 'Back' }).click();
    await dialog.getByRole('link', { name: 'Create, edit, rename or delete a znode' }).click();
    await dialog.getByRole('link', { name: "zkCli's default" }).click();
    const heading = dialog.getByRole('heading', { name: 'New znodes', exact: true });
    await retryUntilPasses(async () => expect((await heading.boundingBox())?.y).toBeLessThan(700));
    await dialog.getByRole('textbox').fill('keytab');
    await dialog
      .getByRole('button', { name: /Kerberos/ })
      .first()
      .waitFor();
    await closeDialog();

    await runMenuItem(session, 'alt+h', HELP.shortcuts);
    await dialog.getByRole('row', { name: /^Go back Alt\+←$/ }).waitFor();
    await session.screenshot('shortcuts');
    await closeDialog();

    await runMenuItem(session, 'alt+h', HELP.about);
    await dialog.getByText(/Zooscope \d.*Electron \d/s).waitFor();
    await closeDialog();
  });

  test('"Check for updates" shows its result in a native dialog', async () => {
    await runMenuItem(session, 'alt+h', HELP.updates);
    await pressKeysInNativeDialog(session, /^Cannot check for updates$/, 'Return');
  });

  test("Monaco's context menu pastes, and the menus follow a language change", async () => {
    const lines = page.locator('.view-lines:visible');
    await setClipboard(session, '1');
    await pasteFromEditorMenu(lines, 'Paste');
    await expectEditorText('pasted1');

    await callBackend(page, 'settings.set', { language: 'zh-CN' });
    await page.getByRole('button', { name: '保存', exact: true }).waitFor();
    await pasteFromEditorMenu(lines, '粘贴');
    await retryUntilPasses(async () => expect(await lines.textContent()).toBe('pasted11'));
    await runMenuItem(session, 'alt+h', HELP.about);
    await page.getByRole('dialog', { name: '关于 Zooscope' }).waitFor();
    await closeDialog();

    await callBackend(page, 'settings.set', { language: 'en' });
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await retryUntilPasses(async () =>
      expect(await page.getByText('Unsaved changes', { exact: true }).count()).toBe(0),
    );
  });

  test('with macOS emulated, text fields keep Option and the arrows, and the Mac shortcuts work', async () => {
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Emulation.setUserAgentOverride', { userAgent: 'Macintosh', platform: 'MacIntel' });
    await page.reload();
    await waitUntilConnected(page);
    const { keyboard } = page;
    for (const path of [PATH, '/zookeeper']) {
      await keyboard.press('Meta+p');
      await getPathField(page).and(page.locator(':focus')).fill(path);
      await keyboard.press('Enter');
      await getZnodeDetailPane(page, path).waitFor();
      await expectFocus(page.getByRole('tree'));
    }

    const field = page.getByPlaceholder('Filter by name').first();
    await field.click();
    await expectFocus(field);
    const consumed = await page.evaluateHandle(() => {
      const keys: string[] = [];
      addEventListener('keydown', (event) => event.defaultPrevented && keys.push(event.key));
      return keys;
    });
    for (const keys of ['Alt+ArrowLeft', 'Alt+ArrowRight', 'Alt+ArrowUp', 'Meta+ArrowUp', 'Alt+w'])
      await keyboard.press(keys);
    expect(await consumed.jsonValue()).toEqual([]);
    await field.fill('');

    await keyboard.press('Meta+[');
    await getZnodeDetailPane(page, PATH).waitFor();
    await page.getByRole('tree').press('Meta+i');
    await page.getByRole('dialog', { name: /^(Create|New)/ }).waitFor();
  });
});
