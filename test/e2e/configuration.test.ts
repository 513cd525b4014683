/** Settings kept as nodes, in the browser: several edited in one table, one changed by somebody else meanwhile, written as one, undone as one. */

import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { describeWith } from '../support/requirements.ts';
import { startApp, type WebApp } from './support/app.ts';
import { closePages, gallery, openPage, shot, shotWhenFailed, type OpenPage } from './support/browser.ts';
import { eventually, isConnected, jobDone, row, rowMenu, statusLine, toast } from './support/workbench.ts';

const VALUES = {
  'db/url': 'jdbc:mysql://db-1/shop',
  'db/pool': '10',
  'db/password': 'hunter2',
  'features.json': '{\n  "cart": true\n}',
  greeting: 'hello',
};

describeWith(['chromium', 'kazoo'], 'configuration on the embedded server', () => {
  let app: WebApp;
  let open: OpenPage;
  let other: KazooClient;

  shotWhenFailed(() => open?.page);
  beforeAll(async () => {
    app = await startApp(null);
    open = await openPage(app.url);
    await isConnected(open.page);
    other = await startKazoo(
      (await statusLine(open.page)
        .getByText(/^127\.0\.0\.1:\d+$/)
        .textContent()) ?? '',
    );
    for (const path of ['/shop', '/shop/db']) await other.create(path, '');
    for (const [name, value] of Object.entries(VALUES)) await other.create(`/shop/${name}`, value);
  });
  afterAll(async () => {
    await other?.close();
    await closePages();
    await app?.stop();
  });

  const text = async (name: string): Promise<string> => (await other.get(`/shop/${name}`)).data.toString('utf8');
  const view = (page: Page): Locator => page.getByRole('region', { name: 'Configuration', exact: true });
  async function type(page: Page, name: string, value: string): Promise<void> {
    await view(page).getByRole('button', { name, exact: true }).click();
    const editor = page.getByRole('textbox', { name: `Value of /shop/${name}`, exact: true });
    await editor.focus();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.type(value);
  }

  test('two values are edited, one is changed by somebody else meanwhile, both are written as one and undone as one', async () => {
    const { page } = open;
    await row(page, '/shop').waitFor();
    await rowMenu(page, '/shop', 'Show as configuration');
    await view(page).getByRole('heading', { name: '5 values below /shop' }).waitFor();
    await view(page)
      .getByRole('row', { name: /db\/password hidden/ })
      .waitFor();
    await type(page, 'db/pool', '20');
    await type(page, 'greeting', 'welcome');
    await shot(page, 'configuration');
    await other.set('/shop/greeting', 'good day');
    await view(page).getByRole('button', { name: 'Review 2 changes…' }).waitFor();
    await page.keyboard.press('Control+s');
    const dialog = page.getByRole('dialog', { name: /^Change 2 values on / });
    const go = dialog.getByRole('button', { name: 'Change 2 values' });
    const change = dialog.getByRole('listitem', { name: '/shop/greeting' });
    await change.getByText('good day').waitFor();
    expect(await go.isDisabled()).toBe(true);
    await shot(page, 'configuration-review');
    await change.getByRole('button', { name: 'Keep mine' }).click();
    await go.click();
    await dialog.waitFor({ state: 'detached' });
    expect([await text('db/pool'), await text('greeting')]).toEqual(['20', 'welcome']);

    await toast(page, 'Changed 2 values').waitFor();
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).last().click();
    await page
      .getByRole('dialog', { name: /^Undo: shop/ })
      .getByRole('button', { name: 'Undo', exact: true })
      .click();
    await eventually(async () => expect([await text('db/pool'), await text('greeting')]).toEqual(['10', 'good day']));
    await view(page)
      .getByRole('row', { name: /greeting good day/ })
      .waitFor();
    await jobDone(page, 'Undo');
  });

  test('a value of another environment is taken over', async () => {
    const { page } = open;
    await page.locator('header .tab').first().click();
    for (const [path, value] of [
      ['/staging', ''],
      ['/staging/greeting', 'hi there'],
      ['/staging/db', ''],
      ['/staging/db/pool', '10'],
      ['/staging/limit', '5'],
    ])
      await other.create(path as string, value);
    await view(page).getByRole('button', { name: 'Compare…' }).click();
    const bar = page.getByRole('group', { name: 'Compare with' });
    await bar.getByLabel('Path there').fill('/staging');
    await bar.getByLabel('Path there').press('Enter');
    await view(page).getByRole('heading', { name: '5 values differ from /staging' }).waitFor();
    await bar.getByRole('checkbox', { name: 'Only what differs' }).click();
    await view(page)
      .getByRole('row', { name: /^db\/pool/ })
      .waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Take this value over' }).click();
    await gallery(app, page, 'configuration-compare');
    await view(page).getByRole('button', { name: 'Review 1 change…' }).click();
    await gallery(app, page, 'configuration-take-over');
    await page.getByRole('dialog').getByRole('button', { name: 'Change 1 value' }).click();
    await eventually(async () => expect(await text('greeting')).toBe('hi there'));
    await view(page).getByRole('heading', { name: '4 values differ from /staging' }).waitFor();
    await page.reload();
    await view(page).getByRole('heading', { name: '5 values below /shop' }).waitFor();
    await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Configuration' }).waitFor();
    expect(open.complaints).toEqual([]);
  });
});
