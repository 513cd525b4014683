/** Tests the tree in a real browser: ARIA attributes, keyboard use, wide znodes and live updates. */

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { connect, Op } from '../../src/hosts/library/client.ts';
import type { BackendApiClient } from '../../src/app/shared/view/api/api-client.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import {
  closeAppPages,
  captureScreenshotVariants,
  openAppPage,
  captureScreenshot,
  captureScreenshotOnFailure,
  type AppPage,
} from './support/browser.ts';
import {
  retryUntilPasses,
  expandTreeRow,
  navigateToNode,
  waitUntilConnected,
  getZnodeDetailPane,
  getChildrenPlaceholderRow,
  getTreeRow,
  clickTreeRowMenuItem,
  getTreeWidget,
  saveNodeValue,
  waitForEditorText,
} from './support/workbench.ts';

const WIDE_CHILD_COUNT = 3_000;
const WIDE_NODE_THRESHOLD = 1_000;

/** Creates the children of /wide in one multi. Through the app, each one would be recorded for undo and rendered. */
async function createWideChildren(connectString: string): Promise<void> {
  const client = await connect(connectString);
  try {
    await client.multi(
      Array.from({ length: WIDE_CHILD_COUNT }, (_, n) => Op.create(`/wide/item-${String(n).padStart(5, '0')}`, null)),
    );
  } finally {
    await client.close();
  }
}

describeWithPrerequisites(['chromium'], 'the tree', () => {
  let app: WebAppProcess;
  let api: BackendApiClient;
  let connectionId: string;
  let appPage: AppPage;

  const create = async (path: string): Promise<void> => {
    await api.call('node.create', {
      connectionId,
      path,
      kind: 'persistent',
      data: null,
      acl: null,
      ttlMs: null,
      parents: true,
    });
  };

  captureScreenshotOnFailure(() => appPage?.page);
  beforeAll(async () => {
    app = await startWebApp(null);
    api = await app.api();
    appPage = await openAppPage(app.url, { width: 1280, height: 720 });
    await waitUntilConnected(appPage.page);
    const [connection] = await api.call('connections.list', {});
    connectionId = connection?.connectionId ?? '';
    for (const path of ['/keys/alpha/one', '/keys/alpha/two', '/keys/beta/three', '/keys/bravo', '/wide'])
      await create(path);
    await createWideChildren(connection?.servers.join() ?? '');
    await api.call('settings.set', { wideNodeChildren: WIDE_NODE_THRESHOLD });
    await getTreeRow(appPage.page, '/wide').waitFor();
  });
  afterAll(async () => {
    await closeAppPages();
    await app?.stop();
  });

  /** Returns the path of the active row, according to `aria-activedescendant`. */
  const readActivePath = (page: Page): Promise<string | null> =>
    getTreeWidget(page).evaluate((element) => {
      const id = element.getAttribute('aria-activedescendant');
      return id === null ? null : (document.getElementById(id)?.getAttribute('data-key') ?? null);
    });
  const pressAndExpectActive = async (page: Page, key: string, expectedPath: string): Promise<void> => {
    await page.keyboard.press(key);
    await retryUntilPasses(async () => expect(await readActivePath(page)).toBe(expectedPath));
  };

  test('exposes the name, level, position and state of each row through ARIA', async () => {
    const { page } = appPage;
    await expandTreeRow(page, '/keys');
    const alpha = getTreeRow(page, '/keys/alpha');
    await retryUntilPasses(async () => expect(await alpha.getAttribute('aria-label')).toBe('alpha, 2 children'));
    expect(await alpha.getAttribute('aria-level')).toBe('3');
    expect(await alpha.getAttribute('aria-setsize')).toBe('3');
    expect(await alpha.getAttribute('aria-posinset')).toBe('1');
    expect(await alpha.getAttribute('aria-expanded')).toBe('false');
    await retryUntilPasses(async () =>
      expect(await getTreeRow(page, '/keys/bravo').getAttribute('aria-expanded')).toBeNull(),
    );
    await alpha.click();
    expect(await alpha.getAttribute('aria-selected')).toBe('true');
    await getTreeRow(page, '/keys/alpha/one').waitFor();
    await alpha.click();
    expect(await alpha.getAttribute('aria-expanded')).toBe('false');
  });

  test('can be operated with the keyboard alone', async () => {
    const { page } = appPage;
    await page.keyboard.press('Control+Shift+E');
    await pressAndExpectActive(page, 'Home', '/');
    await page.keyboard.type('keys');
    await retryUntilPasses(async () => expect(await readActivePath(page)).toBe('/keys'));
    await pressAndExpectActive(page, 'ArrowRight', '/keys/alpha');
    await page.keyboard.press('ArrowRight');
    await getTreeRow(page, '/keys/alpha/one').waitFor();
    await pressAndExpectActive(page, 'ArrowRight', '/keys/alpha/one');
    await pressAndExpectActive(page, 'ArrowDown', '/keys/alpha/two');
    await pressAndExpectActive(page, 'ArrowLeft', '/keys/alpha');
    await page.keyboard.press('ArrowLeft');
    await getTreeRow(page, '/keys/alpha/one').waitFor({ state: 'detached' });
    await pressAndExpectActive(page, 'ArrowLeft', '/keys');
    await pressAndExpectActive(page, 'ArrowRight', '/keys/alpha');
    await page.keyboard.press('*');
    await getTreeRow(page, '/keys/alpha/one').waitFor();
    await getTreeRow(page, '/keys/beta/three').waitFor();
    await page.keyboard.press('Enter');
    await page
      .getByRole('tablist', { name: 'Open tabs' })
      .getByRole('tab', { name: 'alpha', selected: true })
      .waitFor();
    await page.locator('.node-view :focus').waitFor({ state: 'attached' });
    await page.keyboard.press('ControlOrMeta+Shift+e');
    await page.keyboard.press('Shift+F10');
    await page.getByRole('menuitem', { name: 'New child…' }).waitFor();
    await page.keyboard.press('Escape');
  });

  test('opens a preview tab on a single click, and a permanent tab on a double click', async () => {
    const { page } = appPage;
    // Ignore the Overview and readme tabs, which the app opens automatically on its first start.
    const tabs = page
      .getByRole('tablist', { name: 'Open tabs' })
      .getByRole('tab')
      .filter({ hasNotText: /Overview|readme/ });
    await getTreeRow(page, '/keys/bravo').click();
    await tabs.filter({ hasText: 'bravo' }).waitFor();
    await getTreeRow(page, '/keys/alpha/two').click();
    await retryUntilPasses(async () =>
      expect((await tabs.allTextContents()).map((text) => text.trim())).toEqual(['alpha', 'two']),
    );
    await getTreeRow(page, '/keys/alpha/one').dblclick();
    await getTreeRow(page, '/keys/bravo').click();
    await retryUntilPasses(async () =>
      expect((await tabs.allTextContents()).map((text) => text.trim())).toEqual(['alpha', 'one', 'bravo']),
    );
  });

  test('asks before listing a wide znode, and then renders only the visible rows', async () => {
    const { page } = appPage;
    // Refresh, because the child count was read before the children were created.
    await getTreeRow(page, '/wide').click();
    await page.keyboard.press('F5');
    await getTreeRow(page, '/wide').getByText('3,000').waitFor();
    await getChildrenPlaceholderRow(page, '/wide').getByText('3,000 children').waitFor();
    await getChildrenPlaceholderRow(page, '/wide').getByRole('button', { name: 'List (~' }).click();
    await getTreeRow(page, '/wide/item-00000').waitFor();
    expect(await page.getByRole('treeitem').count()).toBeLessThan(120);
    await page.keyboard.press('Control+Shift+E');
    await page.keyboard.type('item');
    await retryUntilPasses(async () => expect(await readActivePath(page)).toBe('/wide/item-00000'));
    await page.keyboard.press('End');
    await getTreeRow(page, '/zookeeper').waitFor();
    const scrolled = await getTreeWidget(page).evaluate(
      (element) => element.scrollHeight - element.scrollTop - element.clientHeight,
    );
    expect(scrolled).toBeLessThan(2);
    await getTreeWidget(page).evaluate((element) => element.scrollTo(0, element.scrollHeight / 2));
    await retryUntilPasses(async () =>
      expect(await page.locator('[data-key^="/wide/item-01"]').count()).toBeGreaterThan(10),
    );
    await captureScreenshot(page, 'tree-wide');
  });

  test('requests child counts only for the visible rows', async () => {
    const { page } = appPage;
    // A row has `aria-expanded` until its stat is loaded and shows that the znode has no children. Wait until the stats
    // of all visible rows are loaded. A few rows just outside the viewport may stay unloaded.
    const unloadedRows = page.locator('[data-key^="/wide/item-01"][aria-expanded]');
    await retryUntilPasses(async () => expect(await unloadedRows.count()).toBeLessThanOrEqual(16));
    const log = await api.call('requests.history', { connectionId, afterSeq: 0 });
    const requestedPaths = new Set(
      log
        .filter(({ operation, path }) => /exists/i.test(operation) && path?.startsWith('/wide/'))
        .map(({ path }) => path),
    );
    expect(requestedPaths.size).toBeGreaterThan(10);
    expect(requestedPaths.size).toBeLessThan(400);
  });

  test('shows znodes that others add without moving the scroll position', async () => {
    const { page } = appPage;
    await getTreeWidget(page).evaluate((element) => element.scrollTo(0, 0));
    await getTreeRow(page, '/keys/bravo').click();
    const before = await getTreeRow(page, '/keys/bravo').boundingBox();
    await create('/keys/alpha-too');
    await getTreeRow(page, '/keys/alpha-too').waitFor();
    expect(await getTreeRow(page, '/keys/bravo').getAttribute('aria-selected')).toBe('true');
    // The tree is scrolled to the top, so the new row pushes the selected row down by one row height.
    expect((await getTreeRow(page, '/keys/bravo').boundingBox())?.y).toBe((before?.y ?? 0) + 22);
    await getTreeWidget(page).evaluate((element) => element.scrollTo(0, element.scrollHeight / 2));
    await page.locator('[data-key="/wide/item-01500"]').waitFor();
    const boxBefore = await page.locator('[data-key="/wide/item-01500"]').boundingBox();
    await create('/0-first');
    await retryUntilPasses(async () => {
      const { length } = await api
        .call('requests.history', { connectionId, afterSeq: 0 })
        .then((log) => log.filter(({ operation, path }) => /children/i.test(operation) && path === '/'));
      expect(length).toBeGreaterThan(1);
      expect((await page.locator('[data-key="/wide/item-01500"]').boundingBox())?.y).toBeCloseTo(boxBefore?.y ?? 0, 0);
    });
    await getTreeWidget(page).press('Home');
    await getTreeRow(page, '/0-first').waitFor();
  });

  test('filters the loaded names', async () => {
    const { page } = appPage;
    const filter = page.getByRole('textbox', { name: 'Filter loaded znodes by name' });
    await filter.fill('0299');
    await getTreeRow(page, '/wide/item-02990').waitFor();
    await retryUntilPasses(async () => expect(await page.getByRole('treeitem').count()).toBe(13));
    await filter.press('Escape');
    await getTreeRow(page, '/keys').waitFor();
  });

  test('selects children with the keyboard, deletes them and restores them with one undo', async () => {
    const { page } = appPage;
    for (const name of ['a', 'b', 'c/below', 'd']) await create(`/many/${name}`);
    await navigateToNode(page, '/many');
    const list = page.getByRole('listbox', { name: 'Children of /many' });
    const readSelectedNames = async (): Promise<string[]> =>
      (await list.getByRole('option', { selected: true }).allTextContents()).map((text) => text.trim().charAt(0));
    await list.getByRole('option').nth(3).waitFor();
    await list.focus();
    for (const key of ['Home', 'ArrowDown', 'Shift+ArrowDown']) await page.keyboard.press(key);
    expect(await readSelectedNames()).toEqual(['b', 'c']);
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.press('Home');
    await page.keyboard.press('Space');
    expect(await readSelectedNames()).toEqual(['b', 'c', 'd']);
    await page.keyboard.press('Delete');
    const deleteDialog = page.getByRole('dialog', { name: 'Delete 4 znodes under many?' });
    await deleteDialog
      .getByText(/^The deletion includes 1 descendant that is not selected: \/many\/c\/below$/)
      .waitFor();
    await captureScreenshotVariants(app, page, 'children-delete');
    await deleteDialog.getByRole('button', { name: 'Delete 4 znodes' }).click();
    await retryUntilPasses(async () => expect((await list.getByRole('option').allTextContents()).length).toBe(1));
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).click();
    await page
      .getByRole('dialog', { name: /^Undo: .*\/many$/ })
      .getByRole('button', { name: /^Undo [\d,]+ change/ })
      .click();
    await page.locator('header .tab').first().click();
    await retryUntilPasses(async () => expect((await list.getByRole('option').allTextContents()).length).toBe(4));
  });

  test('renames a znode with F2, and undoes that with one click', async () => {
    const { page } = appPage;
    await create('/before/child');
    await getTreeRow(page, '/before').click();
    await page.keyboard.press('F2');
    const name = page.getByRole('textbox', { name: 'New name' });
    await page.getByText('Clients see the old path as deleted').waitFor();
    await captureScreenshotVariants(app, page, 'rename');
    await name.fill('be/hind');
    await page.getByText('A name cannot contain a slash.').waitFor();
    await name.fill('behind');
    await name.press('Enter');
    await getZnodeDetailPane(page, '/behind').waitFor();
    await getTreeRow(page, '/before').waitFor({ state: 'detached' });
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).last().click();
    await getZnodeDetailPane(page, '/before').waitFor();
    await getTreeRow(page, '/behind').waitFor({ state: 'detached' });
  });

  test('creates, edits and deletes a znode with the toolbars, and keeps the escapes of properties', async () => {
    const { page } = appPage;
    const path = '/escaped/app.properties';
    await create('/escaped');
    await navigateToNode(page, '/escaped');
    await page.getByRole('button', { name: 'New znode…' }).click();
    const dialog = page.getByRole('dialog', { name: 'New znode' });
    await dialog.getByRole('textbox', { name: 'Path' }).fill(path);
    await dialog.getByRole('button', { name: 'Create', exact: true }).click();
    await dialog.waitFor({ state: 'detached' });
    const data = new TextEncoder().encode('level=INFO\ntitle=\\u8BA2');
    await api.call('node.write', { connectionId, path, data, version: 0 });
    await navigateToNode(page, path);
    const editor = getZnodeDetailPane(page, path);
    await waitForEditorText(page, path, 'title=');
    await editor.getByRole('radio', { name: 'Decoded' }).click();
    await waitForEditorText(page, path, 'title=订');
    await editor.getByRole('textbox', { name: `Data of ${path}, formatted` }).focus();
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.insertText('单');
    await saveNodeValue(page, path);
    const saved = await api.call('node.read', { connectionId, path });
    expect(new TextDecoder().decode(saved.data ?? undefined)).toBe('level=INFO\ntitle=\\u8BA2\\u5355');
    await editor.getByRole('button', { name: 'More znode actions' }).click();
    await page.getByRole('menuitem', { name: 'Delete…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Delete 1 znode' }).click();
    await editor.waitFor({ state: 'detached' });
  });

  test('escapes misleading characters in names, and accepts the escaped form as input', async () => {
    const { page } = appPage;
    for (const name of [
      '\u202egpj.exe',
      'lock',
      'lock ',
      'dubbo%3A%2F%2F10.0.0.7%3A20880%2Forders',
      '_c_3f2a71-9b04-4c1e-8d55-write-lock-of-the-orders-table-0000000012',
    ])
      await create(`/names/${name}`);
    await getTreeRow(page, '/names').dblclick();
    await retryUntilPasses(async () =>
      expect(await getTreeRow(page, '/names/\u202egpj.exe').getAttribute('aria-label')).toBe('\\u202egpj.exe'),
    );
    const sequence = await getTreeRow(page, '/names/_c_3f2a71-9b04-4c1e-8d55-write-lock-of-the-orders-table-0000000012')
      .getByText('0000000012', { exact: true })
      .boundingBox();
    expect((sequence?.x ?? Infinity) + (sequence?.width ?? 0)).toBeLessThan(
      await getTreeWidget(page).evaluate((tree) => tree.getBoundingClientRect().right),
    );
    await getTreeRow(page, '/names/dubbo%3A%2F%2F10.0.0.7%3A20880%2Forders')
      .getByText('10.0.0.7:20880', { exact: true })
      .waitFor();
    await navigateToNode(page, '/names/lock\\u0020');
    const opened = page.getByRole('tablist', { name: 'Open tabs' }).getByRole('tab', { selected: true });
    expect((await opened.textContent())?.trim()).toBe('lock\\u0020');
    await clickTreeRowMenuItem(page, '/names/\u202egpj.exe', 'Delete…');
    await page.getByRole('dialog', { name: '\\u202egpj.exe' }).getByText('/names/\\u202egpj.exe').waitFor();
    await captureScreenshotVariants(app, page, 'tree-names');
    await page.keyboard.press('Escape');
    const filter = page.getByRole('textbox', { name: 'Filter loaded znodes by name' });
    await filter.fill('10.0.0.7:20880');
    await retryUntilPasses(async () => expect(await page.getByRole('treeitem').count()).toBe(3));
    await filter.press('Escape');
  });

  test('opens the row of the first click of a double click even if rows move, and scrolls its children into view', async () => {
    const { page } = appPage;
    await Promise.all(Array.from({ length: 50 }, (_, n) => create(`/edge/n-${n}/child`)));
    await navigateToNode(page, '/edge/n-0');
    await getTreeRow(page, '/edge/n-0').waitFor();
    await navigateToNode(page, '/edge/n-40');
    const list = (await getTreeWidget(page).boundingBox()) ?? { x: NaN, y: NaN, height: NaN };
    const measureVisiblePx = async (path: string): Promise<number> =>
      Math.round(list.y + list.height - ((await getTreeRow(page, path).boundingBox())?.y ?? NaN));
    await retryUntilPasses(async () => expect(await measureVisiblePx('/edge/n-40')).toBe(22));
    await getTreeWidget(page).evaluate((element) => element.scrollBy(0, 8));
    await retryUntilPasses(async () => expect(await measureVisiblePx('/edge/n-41')).toBe(8));
    await page.mouse.move(list.x + 120, list.y + list.height - 4);
    await page.mouse.down();
    await page.mouse.up();
    await getZnodeDetailPane(page, '/edge/n-41').waitFor();
    await retryUntilPasses(async () => expect(await measureVisiblePx('/edge/n-41/child')).toBeGreaterThanOrEqual(22));
    // Move the rows between the two clicks of a double click. In real use, this happens when a new entry appears above
    // the tree.
    await getTreeWidget(page).evaluate((element) => element.scrollBy(0, -26));
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    expect(await getTreeRow(page, '/edge/n-41').getAttribute('aria-selected')).toBe('true');
    await navigateToNode(page, '/edge');
    await getTreeRow(page, '/edge').locator('.twisty').click();
  });

  test('reports a path that does not exist, and offers its nearest ancestor', async () => {
    const { page } = appPage;
    await navigateToNode(page, '/keys/alpha/typo/x');
    await page.getByText('This znode does not exist').waitFor();
    expect(await getTreeRow(page, '/keys/alpha/typo/x').count()).toBe(0);
    await captureScreenshotVariants(app, page, 'tree-no-node');
    await page.getByRole('button', { name: 'Open /keys/alpha', exact: true }).click();
    await getZnodeDetailPane(page, '/keys/alpha').waitFor();
  });

  test('shows a znode that was deleted and recreated as existing', async () => {
    const { page } = appPage;
    await create('/names/again');
    await getTreeRow(page, '/names/again').click();
    await getZnodeDetailPane(page, '/names/again').waitFor();
    const target = { connectionId, path: '/names/again' };
    const { token } = await api.call('node.deletePreview', { ...target, limit: 9, jobId: 'preview' });
    await api.call('node.delete', { ...target, token, jobId: 'delete' });
    await create('/names/again');
    await retryUntilPasses(async () =>
      expect(await getTreeRow(page, '/names/again').getAttribute('aria-label')).toBe('again'),
    );
  });

  test('restores the expanded rows after repeated reloads', async () => {
    const { page } = appPage;
    const branches = ['/keys', '/keys/alpha', '/keys/beta', '/names'];
    for (const path of branches) await expandTreeRow(page, path);
    await page.reload();
    await page.waitForTimeout(100);
    await page.reload();
    for (const path of branches) await page.locator(`[data-key="${path}"][aria-expanded="true"]`).waitFor();
  });

  test('uses taller rows in comfortable mode', async () => {
    await api.call('settings.set', { comfortable: true });
    await retryUntilPasses(async () =>
      expect((await appPage.page.getByRole('treeitem').first().boundingBox())?.height).toBe(26),
    );
  });

  test('logs no errors or warnings to the browser console', () => expect(appPage.complaints).toEqual([]));
});
