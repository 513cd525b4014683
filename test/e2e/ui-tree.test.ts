/** The tree in a real browser: an ARIA tree, worked by keyboard, at any width, kept current. */

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { connect, Op } from '../../src/hosts/library/client.ts';
import type { Api } from '../../src/app/view/api/api-client.ts';
import { describeWith } from '../support/requirements.ts';
import { startApp, type WebApp } from './support/app.ts';
import { closePages, gallery, openPage, shot, shotWhenFailed, type OpenPage } from './support/browser.ts';
import { eventually, expand, goTo, isConnected, node, noteBelow, row, rowMenu, tree } from './support/workbench.ts';

const WIDE = 3_000;
const ASK_ABOVE = 1_000;

/** Fills /wide in one transaction. Creating the children through the app would journal and render each one. */
async function createWideChildren(connectString: string): Promise<void> {
  const client = await connect(connectString);
  try {
    await client.multi(
      Array.from({ length: WIDE }, (_, n) => Op.create(`/wide/item-${String(n).padStart(5, '0')}`, null)),
    );
  } finally {
    await client.close();
  }
}

describeWith(['chromium'], 'the tree', () => {
  let app: WebApp;
  let api: Api;
  let connectionId: string;
  let open: OpenPage;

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

  shotWhenFailed(() => open?.page);
  beforeAll(async () => {
    app = await startApp(null);
    api = await app.api();
    open = await openPage(app.url, { width: 1280, height: 720 });
    await isConnected(open.page);
    const [connection] = await api.call('connections.list', {});
    connectionId = connection?.connectionId ?? '';
    for (const path of ['/keys/alpha/one', '/keys/alpha/two', '/keys/beta/three', '/keys/bravo', '/wide'])
      await create(path);
    await createWideChildren(connection?.servers.join() ?? '');
    await api.call('settings.set', { wideNodeChildren: ASK_ABOVE });
    await row(open.page, '/wide').waitFor();
  });
  afterAll(async () => {
    await closePages();
    await app?.stop();
  });

  /** The row that the keyboard is on, as assistive technology is told. */
  const active = (page: Page): Promise<string | null> =>
    tree(page).evaluate((element) => {
      const id = element.getAttribute('aria-activedescendant');
      return id === null ? null : (document.getElementById(id)?.getAttribute('data-key') ?? null);
    });
  const press = async (page: Page, key: string, leadsTo: string): Promise<void> => {
    await page.keyboard.press(key);
    await eventually(async () => expect(await active(page)).toBe(leadsTo));
  };

  test('says to assistive technology what it shows', async () => {
    const { page } = open;
    await expand(page, '/keys');
    const alpha = row(page, '/keys/alpha');
    await eventually(async () => expect(await alpha.getAttribute('aria-label')).toBe('alpha, 2 children'));
    expect(await alpha.getAttribute('aria-level')).toBe('3');
    expect(await alpha.getAttribute('aria-setsize')).toBe('3');
    expect(await alpha.getAttribute('aria-posinset')).toBe('1');
    expect(await alpha.getAttribute('aria-expanded')).toBe('false');
    await eventually(async () => expect(await row(page, '/keys/bravo').getAttribute('aria-expanded')).toBeNull());
    await alpha.click();
    expect(await alpha.getAttribute('aria-selected')).toBe('true');
  });

  test('is worked by keyboard alone', async () => {
    const { page } = open;
    await page.keyboard.press('Control+Shift+E');
    await press(page, 'Home', '/');
    await page.keyboard.type('keys');
    await eventually(async () => expect(await active(page)).toBe('/keys'));
    await press(page, 'ArrowRight', '/keys/alpha');
    await page.keyboard.press('ArrowRight');
    await row(page, '/keys/alpha/one').waitFor();
    await press(page, 'ArrowRight', '/keys/alpha/one');
    await press(page, 'ArrowDown', '/keys/alpha/two');
    await press(page, 'ArrowLeft', '/keys/alpha');
    await page.keyboard.press('ArrowLeft');
    await row(page, '/keys/alpha/one').waitFor({ state: 'detached' });
    await press(page, 'ArrowLeft', '/keys');
    await press(page, 'ArrowRight', '/keys/alpha');
    await page.keyboard.press('*');
    await row(page, '/keys/alpha/one').waitFor();
    await row(page, '/keys/beta/three').waitFor();
    await page.keyboard.press('Enter');
    await page
      .getByRole('tablist', { name: 'Open nodes' })
      .getByRole('tab', { name: 'alpha', selected: true })
      .waitFor();
    await page.keyboard.press('Shift+F10');
    await page.getByRole('menuitem', { name: 'Create a child…' }).waitFor();
    await page.keyboard.press('Escape');
  });

  test('a single click previews, a double click keeps', async () => {
    const { page } = open;
    // Beside those that a first start opens.
    const tabs = page
      .getByRole('tablist', { name: 'Open nodes' })
      .getByRole('tab')
      .filter({ hasNotText: /Overview|readme/ });
    await row(page, '/keys/bravo').click();
    await tabs.filter({ hasText: 'bravo' }).waitFor();
    await row(page, '/keys/alpha/two').click();
    await eventually(async () =>
      expect((await tabs.allTextContents()).map((text) => text.trim())).toEqual(['alpha', 'two']),
    );
    await row(page, '/keys/alpha/one').dblclick();
    await row(page, '/keys/bravo').click();
    await eventually(async () =>
      expect((await tabs.allTextContents()).map((text) => text.trim())).toEqual(['alpha', 'one', 'bravo']),
    );
  });

  test('a wide node asks first; then a few rows stand for all of them', async () => {
    const { page } = open;
    // The number of its children was read before there were any.
    await row(page, '/wide').click();
    await page.keyboard.press('F5');
    await row(page, '/wide').getByText('3,000').waitFor();
    await row(page, '/wide').locator('.twisty').click();
    await noteBelow(page, '/wide').getByText('3,000 children').waitFor();
    await noteBelow(page, '/wide').getByRole('button', { name: 'List them' }).click();
    await row(page, '/wide/item-00000').waitFor();
    expect(await page.getByRole('treeitem').count()).toBeLessThan(120);
    await page.keyboard.press('Control+Shift+E');
    await page.keyboard.type('item');
    await eventually(async () => expect(await active(page)).toBe('/wide/item-00000'));
    await page.keyboard.press('End');
    await row(page, '/zookeeper').waitFor();
    const scrolled = await tree(page).evaluate(
      (element) => element.scrollHeight - element.scrollTop - element.clientHeight,
    );
    expect(scrolled).toBeLessThan(2);
    await tree(page).evaluate((element) => element.scrollTo(0, element.scrollHeight / 2));
    await eventually(async () => expect(await page.locator('[data-key^="/wide/item-01"]').count()).toBeGreaterThan(10));
    await shot(page, 'tree-wide');
  });

  test('asks for counts of rows on screen only', async () => {
    const { page } = open;
    // Rows that are known to have no children cannot be expanded; a few around the screen are not known.
    const unknown = page.locator('[data-key^="/wide/item-01"][aria-expanded]');
    await eventually(async () => expect(await unknown.count()).toBeLessThanOrEqual(16));
    const log = await api.call('requests.history', { connectionId, afterSeq: 0 });
    const asked = new Set(
      log
        .filter(({ operation, path }) => /exists/i.test(operation) && path?.startsWith('/wide/'))
        .map(({ path }) => path),
    );
    expect(asked.size).toBeGreaterThan(10);
    expect(asked.size).toBeLessThan(400);
  });

  test('what others add arrives, and what is on screen stays where it is', async () => {
    const { page } = open;
    await tree(page).evaluate((element) => element.scrollTo(0, 0));
    await row(page, '/keys/bravo').click();
    const before = await row(page, '/keys/bravo').boundingBox();
    await create('/keys/alpha-too');
    await row(page, '/keys/alpha-too').waitFor();
    expect(await row(page, '/keys/bravo').getAttribute('aria-selected')).toBe('true');
    // At the top of the tree nothing is above the screen: the new row moves it down by its own height.
    expect((await row(page, '/keys/bravo').boundingBox())?.y).toBe((before?.y ?? 0) + 22);
    await tree(page).evaluate((element) => element.scrollTo(0, element.scrollHeight / 2));
    await page.locator('[data-key="/wide/item-01500"]').waitFor();
    const seen = await page.locator('[data-key="/wide/item-01500"]').boundingBox();
    await create('/0-first');
    await eventually(async () => {
      const { length } = await api
        .call('requests.history', { connectionId, afterSeq: 0 })
        .then((log) => log.filter(({ operation, path }) => /children/i.test(operation) && path === '/'));
      expect(length).toBeGreaterThan(1);
      expect((await page.locator('[data-key="/wide/item-01500"]').boundingBox())?.y).toBeCloseTo(seen?.y ?? 0, 0);
    });
    await tree(page).press('Home');
    await row(page, '/0-first').waitFor();
  });

  test('filters the names that are loaded', async () => {
    const { page } = open;
    const filter = page.getByRole('textbox', { name: 'Filters the names that are loaded' });
    await filter.fill('0299');
    await row(page, '/wide/item-02990').waitFor();
    await eventually(async () => expect(await page.getByRole('treeitem').count()).toBe(13));
    await filter.press('Escape');
    await row(page, '/keys').waitFor();
  });

  test('children are chosen by keyboard alone, and deleted with one undo', async () => {
    const { page } = open;
    for (const name of ['a', 'b', 'c/below', 'd']) await create(`/many/${name}`);
    await goTo(page, '/many');
    const list = page.getByRole('listbox', { name: 'Children of /many' });
    const chosen = async (): Promise<string[]> =>
      (await list.getByRole('option', { selected: true }).allTextContents()).map((text) => text.trim().charAt(0));
    await list.getByRole('option').nth(3).waitFor();
    await list.focus();
    for (const key of ['Home', 'ArrowDown', 'Shift+ArrowDown']) await page.keyboard.press(key);
    expect(await chosen()).toEqual(['b', 'c']);
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.press('Home');
    await page.keyboard.press('Space');
    expect(await chosen()).toEqual(['b', 'c', 'd']);
    await page.keyboard.press('Delete');
    const deleting = page.getByRole('dialog', { name: 'Delete 4 nodes of many?' });
    await gallery(app, page, 'children-delete');
    await deleting.getByRole('button', { name: 'Delete 4 nodes' }).click();
    await eventually(async () => expect((await list.getByRole('option').allTextContents()).length).toBe(1));
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).click();
    await page.getByRole('dialog', { name: 'Undo: many' }).getByRole('button', { name: 'Undo', exact: true }).click();
    await page.locator('header .tab').first().click();
    await eventually(async () => expect((await list.getByRole('option').allTextContents()).length).toBe(4));
  });

  test('F2 gives a node another name, which one click takes back', async () => {
    const { page } = open;
    await create('/before/child');
    await row(page, '/before').click();
    await page.keyboard.press('F2');
    const renaming = page.getByRole('dialog', { name: 'Rename before' });
    await renaming.getByText('Copies 2 nodes').waitFor();
    await gallery(app, page, 'rename');
    await renaming.getByLabel('Name').fill('be/hind');
    await renaming.getByText('A name has no slash in it.').waitFor();
    await renaming.getByLabel('Name').fill('behind');
    await renaming.getByLabel('Name').press('Enter');
    await node(page, '/behind').waitFor();
    await row(page, '/before').waitFor({ state: 'detached' });
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).last().click();
    await node(page, '/before').waitFor();
    await row(page, '/behind').waitFor({ state: 'detached' });
  });

  test('no name poses as another, and what is shown can be typed', async () => {
    const { page } = open;
    for (const name of [
      '\u202egpj.exe',
      'lock',
      'lock ',
      'dubbo%3A%2F%2F10.0.0.7%3A20880%2Forders',
      '_c_3f2a71-9b04-4c1e-8d55-write-lock-of-the-orders-table-0000000012',
    ])
      await create(`/names/${name}`);
    await row(page, '/names').dblclick();
    await eventually(async () =>
      expect(await row(page, '/names/\u202egpj.exe').getAttribute('aria-label')).toBe('\\u202egpj.exe'),
    );
    const sequence = await row(page, '/names/_c_3f2a71-9b04-4c1e-8d55-write-lock-of-the-orders-table-0000000012')
      .getByText('0000000012', { exact: true })
      .boundingBox();
    expect((sequence?.x ?? Infinity) + (sequence?.width ?? 0)).toBeLessThan(
      (await tree(page).boundingBox())?.width ?? 0,
    );
    await goTo(page, '/names/lock\\u0020');
    const opened = page.getByRole('tablist', { name: 'Open nodes' }).getByRole('tab', { selected: true });
    expect((await opened.textContent())?.trim()).toBe('lock\\u0020');
    await rowMenu(page, '/names/\u202egpj.exe', 'Delete…');
    await page.getByRole('dialog', { name: '\\u202egpj.exe' }).getByText('/names/\\u202egpj.exe').waitFor();
    await gallery(app, page, 'tree-names');
    await page.keyboard.press('Escape');
    const filter = page.getByRole('textbox', { name: 'Filters the names that are loaded' });
    await filter.fill('10.0.0.7:20880');
    await eventually(async () => expect(await page.getByRole('treeitem').count()).toBe(3));
    await filter.press('Escape');
  });

  test('a double click opens the row of its first click, though rows move in between, and shows children at the lower edge too', async () => {
    const { page } = open;
    // Notifications of earlier tests stand below the tree, whose lower edge would move when their time is up.
    const notifications = page.getByRole('list', { name: 'Notifications' });
    await notifications
      .getByRole('button', { name: 'Dismiss' })
      .evaluateAll((buttons) => buttons.forEach((button) => (button as HTMLElement).click()));
    await eventually(async () => expect(await notifications.getByRole('listitem').count()).toBe(0));
    await Promise.all(Array.from({ length: 50 }, (_, n) => create(`/edge/n-${n}/child`)));
    await goTo(page, '/edge/n-0');
    await row(page, '/edge/n-0').waitFor();
    await goTo(page, '/edge/n-40');
    const list = (await tree(page).boundingBox()) ?? { x: NaN, y: NaN, height: NaN };
    const seenPx = async (path: string): Promise<number> =>
      Math.round(list.y + list.height - ((await row(page, path).boundingBox())?.y ?? NaN));
    await eventually(async () => expect(await seenPx('/edge/n-40')).toBe(22));
    await tree(page).evaluate((element) => element.scrollBy(0, 8));
    await eventually(async () => expect(await seenPx('/edge/n-41')).toBe(8));
    await page.mouse.move(list.x + 120, list.y + list.height - 4);
    await page.mouse.down();
    await page.mouse.up();
    await node(page, '/edge/n-41').waitFor();
    // As a view does that is found meanwhile, and takes its place above the tree.
    await tree(page).evaluate((element) => element.scrollBy(0, -26));
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await eventually(async () => expect(await seenPx('/edge/n-41/child')).toBeGreaterThanOrEqual(22));
    await goTo(page, '/edge');
    await row(page, '/edge').locator('.twisty').click();
  });

  test('where no node is, it says so, and leads to the nearest one', async () => {
    const { page } = open;
    await goTo(page, '/keys/alpha/typo/x');
    await page.getByText('There is no node at this path').waitFor();
    expect(await row(page, '/keys/alpha/typo/x').count()).toBe(0);
    await gallery(app, page, 'tree-no-node');
    await page.getByRole('button', { name: 'Open /keys/alpha', exact: true }).click();
    await node(page, '/keys/alpha').waitFor();
  });

  test('a node that was deleted and made again is there', async () => {
    const { page } = open;
    await create('/names/again');
    await row(page, '/names/again').click();
    await node(page, '/names/again').waitFor();
    const at = { connectionId, path: '/names/again' };
    const { token } = await api.call('node.deletePreview', { ...at, limit: 9, jobId: 'preview' });
    await api.call('node.delete', { ...at, token, jobId: 'delete' });
    await create('/names/again');
    await eventually(async () => expect(await row(page, '/names/again').getAttribute('aria-label')).toBe('again'));
  });

  test('what was open is open after any reload', async () => {
    const { page } = open;
    const branches = ['/keys', '/keys/alpha', '/keys/beta', '/names'];
    for (const path of branches) await expand(page, path);
    await page.reload();
    await page.waitForTimeout(100);
    await page.reload();
    for (const path of branches) await page.locator(`[data-key="${path}"][aria-expanded="true"]`).waitFor();
  });

  test('comfortable rows are higher', async () => {
    await api.call('settings.set', { comfortable: true });
    await eventually(async () =>
      expect((await open.page.getByRole('treeitem').first().boundingBox())?.height).toBe(26),
    );
  });

  test('the browser had nothing to complain about', () => expect(open.complaints).toEqual([]));
});
