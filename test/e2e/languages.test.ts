/** Tests the UI in Chinese, in the dark theme, and without a mouse. */

import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { englishMessages, chineseMessages } from '../support/messages.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { isSoakTestRun } from '../support/soak.ts';
import { findLowContrastTexts, findAxeViolations, checkFocusVisibility } from './support/accessibility.ts';
import { captureScreenshot } from './support/browser.ts';
import { openClusterView } from './support/cluster.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  retryUntilPasses,
  navigateToNode,
  waitUntilConnected,
  openBottomPanel,
  getTreeRow,
  waitForEditorText,
} from './support/workbench.ts';

/**
 * Returns the English messages that differ from their Chinese translation. Messages with parameters are excluded.
 * Single lowercase words are also excluded, because they can be protocol names that appear in every language.
 */
function listTranslatedEnglishMessages(english: object, chinese: object): string[] {
  return Object.entries(english).flatMap(([key, text]: [string, unknown]) => {
    const translation: unknown = Reflect.get(chinese, key);
    if (typeof text === 'object' && text !== null) return listTranslatedEnglishMessages(text, translation as object);
    return typeof text === 'string' && text !== translation && /^[A-Z]|\s/.test(text) && !/[{|]/.test(text)
      ? [text]
      : [];
  });
}

const ENGLISH_MESSAGES = new Set(listTranslatedEnglishMessages(englishMessages, chineseMessages));

/** Returns the English messages on screen, in text nodes, ARIA labels, placeholders and tooltips. */
async function findVisibleEnglishMessages(page: Page): Promise<string[]> {
  const texts = await page.evaluate(() => {
    const out: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      if (node.parentElement?.closest('.monaco-editor, .tree') === null) out.push(node.textContent ?? '');
    }
    for (const element of document.querySelectorAll('*')) {
      if (element.closest('.monaco-editor') !== null) continue;
      for (const name of ['aria-label', 'title', 'placeholder']) out.push(element.getAttribute(name) ?? '');
    }
    return out;
  });
  return [...new Set(texts.map((text) => text.trim()))].filter((text) => ENGLISH_MESSAGES.has(text));
}

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'languages, themes and the keyboard', () => {
  const suite = setUpBrowserSuite();

  test('the console answers in the language of the window', async () => {
    const { page, app } = await suite.open();
    await waitUntilConnected(page);
    await openBottomPanel(page, 'Console');
    await (await app.api()).call('settings.set', { language: 'zh-CN' });
    const input = page.getByRole('textbox', { name: '命令', exact: true });
    await input.fill('get /missing');
    await input.press('Enter');
    await retryUntilPasses(async () =>
      expect(await page.getByRole('log').innerText()).toContain('节点不存在：/missing'),
    );
  });

  test('switching to Chinese and the dark theme leaves no English text on the main screens', async () => {
    await suite.other.create('/zh', '');
    await suite.other.create('/zh/config', '{"limit": 10}');
    const { page } = await suite.open();
    await navigateToNode(page, '/zh/config');
    await waitForEditorText(page, '/zh/config', 'limit');
    expect(await findVisibleEnglishMessages(page)).toContain('Data');
    await page.getByRole('button', { name: 'Settings' }).click();
    await page.getByRole('menuitemcheckbox', { name: 'Dark' }).click();
    await page.getByRole('button', { name: 'Settings' }).click();
    await captureScreenshot(page, 'settings-menu-dark');
    await page.getByRole('menuitemcheckbox', { name: '简体中文' }).click();
    await page.getByRole('tab', { name: '数据' }).waitFor();
    expect(
      await page.evaluate(() => [document.documentElement.lang, document.documentElement.dataset['theme']]),
    ).toEqual(['zh-CN', 'dark']);
    for (const tabName of [
      chineseMessages.node.tabs.data,
      chineseMessages.node.tabs.acl,
      chineseMessages.node.tabs.watch,
    ]) {
      await page.getByRole('tab', { name: tabName, exact: true }).click();
      expect(await findVisibleEnglishMessages(page), tabName).toEqual([]);
      expect(await findLowContrastTexts(page), tabName).toEqual([]);
    }
    await captureScreenshot(page, 'zh-dark-watch');
    await page.keyboard.press('ControlOrMeta+j');
    for (const name of [chineseMessages.view.feed.name, chineseMessages.panels.requests]) {
      await page.getByRole('tab', { name, exact: true }).click();
      expect(await findVisibleEnglishMessages(page), name).toEqual([]);
      await captureScreenshot(page, `zh-dark-${name === chineseMessages.view.feed.name ? 'feed' : 'requests'}`);
    }
    await page.getByRole('navigation').getByRole('button', { name: chineseMessages.view.cluster.name }).click();
    await page.getByText(chineseMessages.cluster.config.title, { exact: true }).waitFor();
    expect(await findVisibleEnglishMessages(page)).toEqual([]);
    await getTreeRow(page, '/zh').click({ button: 'right' });
    expect(await findVisibleEnglishMessages(page)).toEqual([]);
    await page.getByRole('menuitem', { name: chineseMessages.tree.menu.createChild }).click();
    await page.getByRole('dialog').waitFor();
    expect(await findVisibleEnglishMessages(page)).toEqual([]);
    await captureScreenshot(page, 'zh-dark-create');
    await page.keyboard.press('Escape');
    await page.keyboard.press('F1');
    await page.getByRole('listbox').waitFor();
    expect(await findVisibleEnglishMessages(page)).toEqual([]);
    await captureScreenshot(page, 'zh-dark-palette');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: chineseMessages.workbench.home }).click();
    await page.getByRole('button', { name: chineseMessages.start.newConnection }).first().waitFor();
    expect(await findVisibleEnglishMessages(page)).toEqual([]);
    expect(await findLowContrastTexts(page)).toEqual([]);
    await captureScreenshot(page, 'zh-dark-start');
    // The settings survive a page reload.
    await page.reload();
    await page.getByRole('button', { name: chineseMessages.common.settings }).waitFor();
    await retryUntilPasses(async () =>
      expect(await page.evaluate(() => document.documentElement.dataset['theme'])).toBe('dark'),
    );
  });

  test('a connection error from the backend is shown in Chinese', async () => {
    const server = createServer((socket) =>
      socket
        .on('error', () => undefined)
        .resume()
        .end(),
    );
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    const { page } = await suite.open(address);
    await page.getByText(`${address}: the server closed the connection`).first().waitFor();
    await page.getByRole('button', { name: 'Settings', exact: true }).click();
    await page.getByRole('menuitemcheckbox', { name: '简体中文' }).click();
    await page.getByText(`${address}：服务器关闭了连接`).first().waitFor();
  });

  test.each(['light', 'dark'] as const)(
    'every control has an accessible name and every text has enough contrast in the %s theme',
    async (theme) => {
      const path = `/named-${theme}`;
      await suite.other.create(path, '{"limit": 10}');
      const { page } = await suite.openShared(undefined, {}, { theme });
      const checkAccessibility = async (screenName: string): Promise<void> => {
        // The regular suite runs the slow axe check only in the light theme. Only contrast depends on the theme, and
        // `findLowContrastTexts` checks contrast much faster than axe.
        if (theme === 'light' || isSoakTestRun) expect(await findAxeViolations(page), screenName).toEqual([]);
        expect(await findLowContrastTexts(page), screenName).toEqual([]);
      };
      await navigateToNode(page, path);
      await waitForEditorText(page, path, 'limit');
      for (const name of ['ACL', 'Watchers', 'Data']) {
        await page.getByRole('tab', { name, exact: true }).click();
        await checkAccessibility(name);
        await captureScreenshot(page, `${theme}-${name.toLowerCase()}`);
      }
      for (const name of ['Requests', 'Watch events'] as const) {
        await openBottomPanel(page, name);
        await checkAccessibility(name);
        await captureScreenshot(page, `${theme}-${name.toLowerCase()}`);
      }
      await (await openClusterView(page)).getByRole('heading', { name: 'Dynamic configuration' }).waitFor();
      await checkAccessibility('Cluster');
      await getTreeRow(page, path).click({ button: 'right' });
      await captureScreenshot(page, `${theme}-row-menu`);
      await checkAccessibility('the menu of a row');
      await page.keyboard.press('Escape');
      await page.keyboard.press('Control+k');
      await page.getByRole('listbox', { name: 'Go to path' }).waitFor();
      await checkAccessibility('go-to-path');
      await page.keyboard.press('Escape');
      for (const [keys, dialogName, role] of [
        ['F1', 'palette', 'listbox'],
        ['Control+Alt+n', 'connection', 'dialog'],
      ] as const) {
        await page.keyboard.press(keys);
        await page.getByRole(role).waitFor();
        await checkAccessibility(dialogName);
        await captureScreenshot(page, `${theme}-${dialogName}`);
        await page.keyboard.press('Escape');
        await page.getByRole(role).waitFor({ state: 'detached' });
      }
      await page.getByRole('button', { name: 'Start page' }).click();
      await page.getByRole('button', { name: 'Start local server' }).first().waitFor();
      await checkAccessibility('the start page');
      await captureScreenshot(page, `${theme}-start`);
    },
  );

  test('a closing menu returns the focus, unless a shortcut has already moved it', async () => {
    const { page } = await suite.openShared();
    const row = getTreeRow(page, '/zookeeper');
    const menuButton = page.locator('button[aria-haspopup=menu]').first();
    const getFocusedRole = (): Promise<string | undefined> =>
      page.evaluate(async () => {
        // Timers run in order, so the menu's own timers have run after this one.
        await new Promise((resolve) => setTimeout(resolve, 20));
        return document.activeElement?.getAttribute('role') ?? document.activeElement?.tagName;
      });
    await row.click();
    for (const [openMenu, opener] of [
      [() => row.click({ button: 'right' }), 'tree'],
      [() => menuButton.click(), 'BUTTON'],
    ] as const) {
      await openMenu();
      await page.getByRole('menu').press('Escape');
      await retryUntilPasses(async () => expect(await getFocusedRole()).toBe(opener));

      await openMenu();
      await page.getByRole('menu').evaluate(async (menu) => {
        // Press both keys before any timer can run, as happens in a busy browser.
        const press = (target: Element, init: KeyboardEventInit): boolean =>
          target.dispatchEvent(new KeyboardEvent('keydown', { ...init, bubbles: true, cancelable: true }));
        press(menu, { key: 'Escape' });
        for (let tick = 0; tick < 100; tick++) await Promise.resolve();
        press(document.body, { key: 'k', code: 'KeyK', ctrlKey: true });
      });
      await page.getByRole('menu').waitFor({ state: 'detached' });
      expect(await getFocusedRole()).toBe('combobox');
      await page.keyboard.press('Escape');
    }
  });

  test('the focus is visible at every tab stop', async () => {
    const { page } = await suite.openShared();
    await getTreeRow(page, '/zookeeper').waitFor();
    const workbench = await checkFocusVisibility(page, 24);
    expect(workbench.unseen).toEqual([]);
    expect(workbench.seen).toBeGreaterThan(12);
    await page.getByRole('button', { name: 'Start page' }).click();
    await page.getByRole('button', { name: 'Start local server' }).first().waitFor();
    const start = await checkFocusVisibility(page, 14);
    expect(start.unseen).toEqual([]);
    expect(start.seen).toBeGreaterThan(7);
  });

  test('a user can connect, open a znode, edit it and save it with the keyboard alone', async () => {
    await suite.other.create('/journey', '');
    await suite.other.create('/journey/end', 'not yet');
    const { page } = await suite.openShared('127.0.0.1:1');
    const { keyboard } = page;
    await page.getByRole('tab', { name: 'orders' }).waitFor();
    await keyboard.press('Control+Alt+n');
    await page.getByRole('dialog', { name: 'New connection' }).waitFor();
    await retryUntilPasses(async () =>
      expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('TEXTAREA'),
    );
    await keyboard.press('Control+a');
    await keyboard.type(suite.server.connectString);
    await keyboard.press('Tab');
    await keyboard.type('by keyboard');
    await keyboard.press('Enter');
    await page.getByRole('tab', { name: 'by keyboard', selected: true }).waitFor();
    await waitUntilConnected(page);
    await getTreeRow(page, '/journey').waitFor();
    await keyboard.press('Control+Shift+E');
    await keyboard.type('jour');
    await keyboard.press('ArrowRight');
    await getTreeRow(page, '/journey/end').waitFor();
    await keyboard.press('ArrowRight');
    await keyboard.press('Enter');
    await waitForEditorText(page, '/journey/end', 'not yet');
    await keyboard.press('Control+1');
    await keyboard.press('Control+a');
    await keyboard.type('arrived');
    await keyboard.press('Control+s');
    await retryUntilPasses(async () =>
      expect((await suite.other.get('/journey/end')).data.toString('utf8')).toBe('arrived'),
    );
    await keyboard.press('Control+Shift+E');
    await retryUntilPasses(async () =>
      expect(await page.evaluate(() => document.activeElement?.getAttribute('role'))).toBe('tree'),
    );
    await captureScreenshot(page, 'keyboard-journey');
    expect(await getTreeRow(page, '/journey/end').getAttribute('aria-selected')).toBe('true');
  });
});
