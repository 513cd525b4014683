/**
 * Tests the key/value table in the browser, which edits several znodes in one table and saves or undoes them
 * together.
 */

import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { waitForJobAndOpenDetail } from './support/activity.ts';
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
  waitUntilConnected,
  getTreeRow,
  clickTreeRowMenuItem,
  getStatusLine,
  getToast,
} from './support/workbench.ts';
import { openViewInWindow } from './support/window-reuse.ts';

const VALUES = {
  'db/url': 'jdbc:mysql://db-1/shop',
  'db/pool': '10',
  'db/password': 'hunter2',
  'features.json': '{\n  "cart": true\n}',
  greeting: 'hello',
};

describeWithPrerequisites(['chromium', 'kazoo'], 'the key/value table on the embedded server', () => {
  let app: WebAppProcess;
  let opened: AppPage;
  let otherClient: KazooClient;

  captureScreenshotOnFailure(() => opened?.page);
  beforeAll(async () => {
    app = await startWebApp(null);
    opened = await openAppPage(app.url);
    await waitUntilConnected(opened.page);
    otherClient = await startKazoo(
      (await getStatusLine(opened.page)
        .getByText(/^127\.0\.0\.1:\d+$/)
        .textContent()) ?? '',
    );
    for (const path of ['/shop', '/shop/db']) await otherClient.create(path, '');
    for (const [name, value] of Object.entries(VALUES)) await otherClient.create(`/shop/${name}`, value);
  });
  afterAll(async () => {
    await otherClient?.close();
    await closeAppPages();
    await app?.stop();
  });

  const readValue = async (name: string): Promise<string> =>
    (await otherClient.get(`/shop/${name}`)).data.toString('utf8');
  const configurationView = (page: Page): Locator => page.getByRole('region', { name: 'Key/value table', exact: true });
  async function typeValue(page: Page, name: string, value: string): Promise<void> {
    await configurationView(page).getByRole('button', { name, exact: true }).click();
    const editor = page.getByRole('textbox', { name: `Value of /shop/${name}`, exact: true });
    await editor.focus();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.type(value);
  }

  test('null, empty and trailing whitespace look different, and a null value stays null', async () => {
    const { page } = opened;
    await otherClient.run(
      "for name, data in [('null', None), ('empty', b''), ('padded', b'long ' * 60 + b'\\t\\n')]: zk.create('/blank/' + name, data, makepath=True)",
    );
    await clickTreeRowMenuItem(page, '/blank', 'Show as key/value table');
    for (const name of [/^null null/, /^empty empty/])
      await configurationView(page).getByRole('row', { name }).waitFor();
    const trailing = configurationView(page).getByRole('img', { name: 'Trailing whitespace' });
    expect(await trailing.innerText()).toBe('·→↵');
    await configurationView(page).getByRole('button', { name: 'null', exact: true }).click();
    await page.getByRole('textbox', { name: 'Value of /blank/null', exact: true }).focus();
    await page.keyboard.type('x ');
    const review = configurationView(page).getByRole('button', { name: 'Review 1 change…' });
    await review.waitFor();
    // Monaco draws the marks for whitespace in an overlay.
    await page.locator('.monaco-editor .view-overlays svg').waitFor();
    await captureScreenshotVariants(app, page, 'configuration-whitespace');
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.press('Delete');
    await review.waitFor({ state: 'detached' });
  });

  test('a double click edits a value in its cell, also where the side editor would open', async () => {
    const { page } = opened;
    await otherClient.run("zk.create('/cell/port', b'5432', makepath=True)");
    await clickTreeRowMenuItem(page, '/cell', 'Show as key/value table');
    const cell = configurationView(page).getByRole('cell', { name: '5432' });
    const { width = 0 } = (await cell.boundingBox()) ?? {};
    await cell.dblclick({ position: { x: width - 4, y: 4 } });
    await page.keyboard.type('6432');
    await captureScreenshotVariants(app, page, 'configuration-cell');
    await page.keyboard.press('Enter');
    await page.keyboard.press('F2');
    await page.keyboard.type('discarded');
    await page.keyboard.press('Escape');
    await page.keyboard.press('ControlOrMeta+s');
    await page.getByRole('button', { name: 'Change 1 value' }).click();
    await retryUntilPasses(async () => expect((await otherClient.get('/cell/port')).data.toString()).toBe('6432'));
  });

  test('saves and undoes two edits together, after resolving a conflict with another client', async () => {
    const { page } = opened;
    await getTreeRow(page, '/shop').waitFor();
    await clickTreeRowMenuItem(page, '/shop', 'Show as key/value table');
    await configurationView(page).getByRole('heading', { name: '5 values below /shop' }).waitFor();
    await configurationView(page)
      .getByRole('row', { name: /db\/password hidden/ })
      .waitFor();
    await typeValue(page, 'db/pool', '20');
    await typeValue(page, 'greeting', 'welcome');
    await captureScreenshot(page, 'configuration');
    await otherClient.set('/shop/greeting', 'good day');
    await configurationView(page).getByRole('button', { name: 'Review 2 changes…' }).waitFor();
    await page.keyboard.press('Control+s');
    const dialog = page.getByRole('dialog', { name: /^Change 2 values on / });
    const confirmButton = dialog.getByRole('button', { name: 'Change 2 values' });
    const change = dialog.getByRole('listitem', { name: '/shop/greeting' });
    await change.getByText('good day').waitFor();
    expect(await confirmButton.isDisabled()).toBe(true);
    await captureScreenshot(page, 'configuration-review');
    await change.getByRole('button', { name: 'Keep mine' }).click();
    await confirmButton.click();
    await dialog.waitFor({ state: 'detached' });
    expect([await readValue('db/pool'), await readValue('greeting')]).toEqual(['20', 'welcome']);

    await getToast(page, 'Changed 2 values').waitFor();
    await page.getByRole('list', { name: 'Notifications' }).getByRole('button', { name: 'Undo' }).last().click();
    await page
      .getByRole('dialog', { name: /^Undo: .*\/shop/ })
      .getByRole('button', { name: /^Undo [\d,]+ change/ })
      .click();
    await retryUntilPasses(async () =>
      expect([await readValue('db/pool'), await readValue('greeting')]).toEqual(['10', 'good day']),
    );
    await configurationView(page)
      .getByRole('row', { name: /greeting good day/ })
      .waitFor();
    await waitForJobAndOpenDetail(page, 'Undo');
  });

  test('copies a value from another environment after comparing them', async () => {
    const { page } = opened;
    await page.getByRole('tablist', { name: 'Open tabs' }).getByRole('tab', { name: 'shop', exact: true }).click();
    for (const [path, value] of [
      ['/staging', ''],
      ['/staging/greeting', 'hi there'],
      ['/staging/db', ''],
      ['/staging/db/pool', '10'],
      ['/staging/limit', '5'],
    ])
      await otherClient.create(path as string, value);
    await configurationView(page).getByRole('button', { name: 'Compare…' }).click();
    const bar = page.getByRole('group', { name: 'Compare with' });
    await bar.getByLabel('Path to compare').fill('/staging');
    await bar.getByLabel('Path to compare').press('Enter');
    await configurationView(page).getByRole('heading', { name: '5 values differ from /staging' }).waitFor();
    await bar.getByRole('checkbox', { name: 'Differences only' }).click();
    await configurationView(page)
      .getByRole('row', { name: /^db\/pool/ })
      .waitFor({ state: 'detached' });
    await page.getByRole('button', { name: 'Use this value' }).click();
    await captureScreenshotVariants(app, page, 'configuration-compare');
    await configurationView(page).getByRole('button', { name: 'Review 1 change…' }).click();
    await captureScreenshotVariants(app, page, 'configuration-take-over');
    await page.getByRole('dialog').getByRole('button', { name: 'Change 1 value' }).click();
    await retryUntilPasses(async () => expect(await readValue('greeting')).toBe('hi there'));
    await configurationView(page).getByRole('heading', { name: '4 values differ from /staging' }).waitFor();
    await page.reload();
    await getTreeRow(page, '/shop').waitFor();
    // Older saved layouts contain the tab `configuration`.
    await openViewInWindow(page, 'configuration');
    await configurationView(page).getByRole('heading', { name: '5 values below /shop' }).waitFor();
    expect(await page.getByRole('tab', { name: 'Configuration' }).count()).toBe(0);
    expect(opened.complaints).toEqual([]);
  });

  test('masks secrets below a secret root, in the editor and in the review', async () => {
    const { page } = opened;
    const table = configurationView(page);
    for (const [path, value] of [
      ['/tokens', 'hunter2'],
      ['/tokens/mail', 'hunter2'],
      ['/pools', 'password=hunter2\nsize=1'],
    ] as const)
      await otherClient.create(path, value);
    // This row moves the row of /tokens when it appears.
    await getTreeRow(page, '/pools').waitFor();
    await clickTreeRowMenuItem(page, '/tokens', 'Show as key/value table');
    await table.getByRole('row', { name: /mail hidden/ }).waitFor();
    expect(await page.content()).not.toContain('hunter2');

    await clickTreeRowMenuItem(page, '/pools', 'Show as key/value table');
    await table
      .getByRole('row', { name: /password=•+ size=1/ })
      .getByRole('button')
      .click();
    await page.locator('.secret-mask').waitFor();
    await page.getByRole('textbox', { name: 'Value of /pools', exact: true }).focus();
    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.type('db.');
    await page.keyboard.press('Delete');
    await table.getByRole('row', { name: /db\.assword=•+ size/ }).waitFor();
    await page.keyboard.type('p');
    expect(await page.locator('.secret-mask').textContent()).toBe('hunter2');
    // The rendered text has dots in place of a masked secret.
    expect(await page.locator('.view-lines:visible').innerText()).not.toContain('hunter2');
    await captureScreenshotVariants(app, page, 'configuration-secret');
    await table.getByRole('button', { name: 'Review 1 change…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText(/db\.password=•+/).waitFor();
    expect(await dialog.innerText()).not.toContain('hunter2');
    await dialog.getByRole('button', { name: 'Show secrets' }).click();
    await dialog.getByText('db.password=hunter2').waitFor();
    expect(opened.complaints).toEqual([]);
  });
});
