/** The desktop app around its window: start, reload, crash, close, menus, clipboard. On a stand-in for Electron. */

import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Browser, Locator } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { startEmbeddedStandalone, type ServersHandle } from '../support/embedded.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith } from '../support/requirements.ts';
import { launchBrowser, shot } from './support/browser.ts';
import { startDesktop, type Desktop, type DesktopOptions } from './support/desktop/desktop-app.ts';
import {
  edited,
  editor,
  eventually,
  goTo,
  isConnected,
  row,
  rowMenu,
  toast,
  waitForText,
} from './support/workbench.ts';

const EXPORT = fileURLToPath(new URL('../vectors/stored/55e0064/samples.jsonl', import.meta.url));

describeWith(['chromium'], 'the desktop window', () => {
  let servers: ServersHandle;
  const apps: Desktop[] = [];
  const browsers: Browser[] = [];
  const folders: string[] = [];
  const start = async (options?: DesktopOptions): Promise<Desktop> => {
    // One for each: Chromium may end when a context goes whose page was held back from closing before.
    const browser = await launchBrowser();
    browsers.push(browser);
    const app = await startDesktop(browser, options);
    apps.push(app);
    return app;
  };
  /** The page is there and served: it lists what the main process has. */
  const works = (app: Desktop): Promise<unknown> =>
    eventually(() => app.page.getByText('orders').first().waitFor({ timeout: 1_000 }));
  /** With an edit of the root's data that is not saved. */
  const startEdited = async (): Promise<Desktop> => {
    const app = await start({ connect: servers.connectString });
    await works(app);
    await app.page.getByRole('button', { name: 'orders' }).first().dblclick();
    await isConnected(app.page);
    await goTo(app.page, '/zookeeper');
    await waitForText(app.page, '/zookeeper', '');
    await editor(app.page, '/zookeeper').focus();
    await app.page.keyboard.type('typed');
    await edited(app.page, '/zookeeper').waitFor();
    return app;
  };
  const question = (app: Desktop): Locator => app.page.getByRole('alertdialog', { name: 'Close Zooscope?' });

  beforeAll(async () => {
    servers = await startEmbeddedStandalone();
  });
  afterAll(() => servers?.stopAll());
  afterEach(async () => {
    for (const app of apps.splice(0)) await app.stop();
    for (const browser of browsers.splice(0)) await browser.close();
    for (const folder of folders.splice(0)) removeTemporaryDirectory(folder);
  });

  test('lives on when its page is loaded anew, however often and however soon; with nothing to lose it closes at once', async () => {
    const app = await start();
    await works(app);
    // Chromium refuses a reload in the moment in which it swaps the pages.
    for (let i = 0; i < 3; i++) await eventually(() => app.page.reload({ waitUntil: 'commit' }));
    await works(app);
    expect(app.toldOf('spellCheckerLanguages')).toEqual([[[]]]);
    app.clickClose();
    expect(await app.ended).toBe(0);
  });

  test('loads a page that crashed again, three times a minute, and then asks', async () => {
    const app = await start();
    await works(app);
    for (let i = 0; i < 3; i++) {
      await app.crash('oom');
      await works(app);
    }
    app.answers.set('messageBox', () => ({ response: 1 }));
    await app.crash('oom');
    expect(await app.ended).toBe(0);
    expect(JSON.stringify(app.toldOf('messageBox'))).toContain('again and again');
  });

  test('asks before an edit is lost, by whatever way it closes', async () => {
    const app = await startEdited();
    app.clickClose();
    await question(app).getByText('orders /zookeeper').waitFor();
    await shot(app.page, 'desktop-close');
    await question(app).getByRole('button', { name: 'Cancel' }).click();
    await edited(app.page, '/zookeeper').waitFor();
    app.emit('powerMonitor', 'shutdown');
    await question(app).getByRole('button', { name: 'Cancel' }).click();
    expect(app.toldOf('emitted')).toContainEqual(['shutdown', true]);
    app.emit('window', 'query-session-end');
    await question(app).getByRole('button', { name: 'Cancel' }).click();
    app.kill('SIGTERM');
    await question(app).getByRole('button', { name: 'Close' }).click();
    expect(await app.ended).toBe(0);
  });

  test('says how many edits went with a page that crashed', async () => {
    const app = await startEdited();
    await app.crash();
    await eventually(() => app.page.getByText('1 edit that was not saved is lost').waitFor({ timeout: 1_000 }));
  });

  test('fills in a link and does not connect; opens an export that it is given, at its start and later', async () => {
    const folder = temporaryDirectory();
    folders.push(folder);
    const file = join(folder, 'of today.jsonl');
    copyFileSync(EXPORT, file);
    const link = `zk://${servers.connectString}/of-the-link`;
    const app = await start({ connect: servers.connectString, args: [link, pathToFileURL(file).href] });
    const dialog = app.page.getByRole('dialog', { name: 'New connection' });
    const filledIn = (text: string): Promise<void> =>
      eventually(async () => expect(await dialog.getByLabel('Servers', { exact: true }).inputValue()).toBe(text));
    await filledIn(`${servers.connectString}/of-the-link`);
    await shot(app.page, 'desktop-link');
    // The file waits until the dialog has gone. Nothing has connected: its tab is the only one.
    expect(await app.page.getByRole('tab').count()).toBe(0);
    await app.page.keyboard.press('Escape');
    await app.page.getByRole('tab', { name: 'of today.jsonl', selected: true }).waitFor();
    await row(app.page, '/a').waitFor();
    expect(await app.page.getByRole('tab', { name: 'orders' }).count()).toBe(0);

    app.emit('app', 'second-instance', ['zooscope', `zk://${servers.connectString}/second`], '/');
    await filledIn(`${servers.connectString}/second`);
    expect(app.toldOf('focus').length).toBeGreaterThan(0);
    await app.page.keyboard.press('Escape');
    app.emit('app', 'open-url', 'zk://nobody');
    await toast(app.page, 'This link names no ZooKeeper servers: zk://nobody').waitFor();
    app.emit('app', 'open-file', join(folder, 'missing.jsonl'));
    await app.page.getByRole('dialog', { name: 'Open an export' }).getByText('missing.jsonl').first().waitFor();
  });

  test('has menus in its language, and takes text from the clipboard', async () => {
    const app = await start({ env: { STAND_IN_LANGUAGE: 'zh-CN' } });
    await works(app);
    const bar = (): string => JSON.stringify(app.toldOf('menu').at(-1));
    expect(bar()).toContain('粘贴');
    // The page's own commands stand there too, and do what they do by key; none while a dialog asks for something.
    await eventually(() => expect(bar()).toContain('{"label":"Settings…","enabled":true}'));
    app.emit('menuBar', 'click', 'Language: 简体中文');
    await eventually(() => expect(bar()).toContain('{"label":"设置…","enabled":true}'));
    app.emit('menuBar', 'click', '设置…');
    await app.page.getByRole('dialog', { name: '设置' }).waitFor();
    await eventually(() => expect(bar()).toContain('{"label":"设置…","enabled":false}'));
    await app.page.keyboard.press('Escape');
    const flags = { canCopy: false, canUndo: false, canRedo: false, canCut: false, canPaste: true, canSelectAll: true };
    app.contents('context-menu', {}, { isEditable: true, selectionText: '', editFlags: flags });
    await eventually(() =>
      expect(JSON.stringify(app.toldOf('popup'))).toContain('{"role":"paste","label":"粘贴","enabled":true}'),
    );
    expect(
      await app.page.evaluate(async () => {
        await navigator.clipboard.writeText('copied');
        return navigator.clipboard.readText();
      }),
    ).toBe('copied');
  });

  test('asks for files by dialogs that belong to the window, shows an export in the taskbar, and opens a file that is dropped', async () => {
    const app = await start({ connect: servers.connectString });
    const { page } = app;
    await works(app);
    await page.getByRole('button', { name: 'orders' }).first().dblclick();
    await isConnected(page);
    const file = join(app.home, 'small.jsonl.gz');
    writeFileSync(file, 'of yesterday');
    app.answers.set('saveDialog', () => ({ canceled: false, filePath: file }));
    await goTo(page, '/zookeeper');
    await rowMenu(page, '/zookeeper', 'Export…');
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: 'Browse…' }).click();
    await eventually(async () => expect(await dialog.getByLabel('File on this machine').inputValue()).toBe(file));
    expect(app.toldOf('saveDialog')[0]?.[0]).toBe('window 1');
    // The system's dialog has asked whether the file may be replaced.
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await eventually(() => expect(app.toldOf('maySleep')).toHaveLength(1));
    expect(app.toldOf('awake')).toEqual([['prevent-app-suspension']]);
    // Told right after the machine may sleep.
    await eventually(() => expect(app.toldOf('progress').at(-1)?.[0]).toBe(-1));
    expect([...readFileSync(file).subarray(0, 2)]).toEqual([0x1f, 0x8b]);

    await page.evaluate(() => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(['x'], 'gone.jsonl'));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    });
    const opening = page.getByRole('dialog', { name: 'Open an export' });
    await eventually(async () =>
      expect(await opening.getByLabel('File on this machine').inputValue()).toBe('/dropped/gone.jsonl'),
    );
  });

  test('shows its log, and copies what a report needs', async () => {
    const app = await start();
    await works(app);
    for (const name of ['Show the log file', 'Copy details for a report']) {
      await app.page.keyboard.press('ControlOrMeta+Shift+P');
      await app.page.keyboard.type(name);
      await app.page.keyboard.press('Enter');
    }
    await app.page.getByText('Copied').waitFor();
    expect(await app.page.evaluate(() => navigator.clipboard.readText())).toMatch(/^Zooscope \d.*\nElectron .*\n\w+ /);
    const [[file]] = app.toldOf('showItemInFolder') as [[string]];
    expect(readFileSync(file, 'utf8')).toContain('starts');
  });
});
