/** Tests that every view decodes the name of a Dubbo provider and masks its password. */

import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { openActivity } from './support/activity.ts';
import { captureScreenshot } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { clickButton, getTrafficRows, openTrafficTab } from './support/traffic.ts';
import {
  clickTreeRowMenuItem,
  getPathField,
  getTreeRow,
  navigateToNode,
  openBottomPanel,
  runPaletteCommand,
  selectDropdownOption,
  selectNodeTab,
} from './support/workbench.ts';
import { openViewInWindow } from './support/window-reuse.ts';

const PASSWORD = 'hunter2';
const ADDRESS = '192.0.2.14:20880';
const SERVICE = 'com.example.commerce.order.api.OrderQueryService';
const PROVIDERS = `/dubbo/${SERVICE}/providers`;
/** The encoded name does not show this password as a parameter of its own. */
const BACKEND = 'jdbc:sqlserver://db-1;password=hunter2';
const getProvider = (pid: number): string =>
  `${PROVIDERS}/${encodeURIComponent(`dubbo://admin:${PASSWORD}@${ADDRESS}/${SERVICE}?backend=${BACKEND}&dubbo=2.0.2&password=${PASSWORD}&pid=${pid}&side=provider`)}`;

/** Waits for the decoded name, then searches the page's text and attributes. `data-key` is never shown or spoken. */
async function checkView(name: string, view: Locator, text = ADDRESS): Promise<void> {
  await view.getByText(text).filter({ visible: true }).first().waitFor();
  const html = (await view.page().content()).replace(/data-key="[^"]*"/g, '');
  expect.soft(html.match(new RegExp(`.{0,200}${PASSWORD}`, 'g')), name).toBeNull();
  await captureScreenshot(view.page(), `names-${name}`);
}

async function readDownload(page: Page, menuItem: string): Promise<string> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: menuItem }).click(),
  ]);
  return readFileSync(await download.path(), 'utf8');
}

async function checkConsole(page: Page, path: string): Promise<void> {
  const panel = await openBottomPanel(page, 'Console');
  const input = panel.getByRole('textbox');
  const run = async (line: string, text: string): Promise<void> => {
    await input.fill(line);
    await page.keyboard.press('Enter');
    await panel.locator('.prompt[aria-busy=false]').waitFor();
    await checkView('console', panel, text);
  };
  await run(`ls ${PROVIDERS}`, 'pid=2');
  await run(`stat ${path}/missing`, 'provider/missing');
  await run(`cd ${path}`, 'provider>');
  await run(`delete ${path}`, 'Delete');
  await run('n', 'provider>');
  await input.fill(`get ${PROVIDERS}/`);
  await page.keyboard.press('Tab');
  await expect.poll(() => input.inputValue()).toBe(`get ${path.slice(0, path.lastIndexOf('pid%3D') + 6)}`);
  await input.fill('');
}

async function checkTraffic(page: Page, dataDir: string): Promise<void> {
  await openTrafficTab(page);
  await selectDropdownOption(page, 'Source', 'Transaction logs');
  await page.getByLabel('Data directory, transaction log or backup archive').fill(dataDir);
  await clickButton(page, 'Analyse');
  const rows = getTrafficRows(page, 'Top path patterns');
  await rows.first().click();
  await checkView('traffic', rows, 'providers/');
  await clickButton(page.locator('.traffic-tools'), 'Export');
  const csv = await readDownload(page, 'CSV');
  expect(csv).toContain('&password=••••••&pid=1');
  expect(csv).not.toContain(PASSWORD);
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium'], 'znode names', () => {
  const suite = setUpBrowserSuite();

  test('every view decodes a provider URL and masks its password, and copying gives the stored path', async () => {
    const path = getProvider(1);
    await suite.other.run('zk.create(args[0], makepath=True)\nzk.create(args[1], ephemeral=True)', [
      path,
      getProvider(2),
    ]);
    const { page } = await suite.open(undefined, { environment: 'production' }, { width: 1366, height: 720 });
    const getView = (name: string): Locator => page.getByRole('region', { name, exact: true }).locator('..');
    const dialog = page.getByRole('dialog');
    const panel = page.getByRole('region', { name: 'Panel' });

    await navigateToNode(page, PROVIDERS);
    await selectNodeTab(page, 'Children');
    await getPathField(page).fill(`${PROVIDERS}/`);
    await checkView('palette', page.locator('.choice'), `${ADDRESS} pid=2`);
    await checkView('children', page.locator('.children'), `${ADDRESS} pid=2`);
    await page.locator('.choice').getByText('pid=1').click();
    await checkView('znode', page.locator('.node-header'));
    await clickTreeRowMenuItem(page, path, 'Copy path');
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(path);
    await clickButton(page.locator('.node-header'), 'Watch');
    await expect
      .poll(
        async () => {
          await suite.other.run('zk.set(args, b"up")', path);
          return panel.locator('.event').count();
        },
        { timeout: 15_000 },
      )
      .toBeGreaterThan(0);
    await checkView('watch', panel);
    await checkView('requests', await openBottomPanel(page, 'Requests'));
    await checkConsole(page, path);

    await page.keyboard.press('ControlOrMeta+Shift+F');
    await getView('Search').getByRole('combobox', { name: 'Filter' }).fill('below /dubbo ');
    await page.keyboard.press('Enter');
    await checkView('search', getView('Search'));
    await clickButton(getView('Search'), 'Export');
    const csv = await readDownload(page, 'CSV');
    expect([csv.includes('pid=2'), csv.includes(PASSWORD)]).toEqual([true, false]);
    await clickButton(getView('Search'), 'Export');
    expect(await readDownload(page, 'Paths, including their passwords')).toContain(`${path}\n`);
    for (const name of ['Watches', 'Sessions']) {
      await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name }).click();
      if (name === 'Sessions') await getView(name).getByRole('button', { name: /^0x/ }).first().click();
      await checkView(name, getView(name));
    }
    await openViewInWindow(page, 'space');
    await page.getByRole('button', { name: 'Scan all znodes' }).click();
    await page.locator('.which').getByText('Largest znodes').click();
    await checkView('size', getView('Size analysis'));
    await runPaletteCommand(page, 'Show services');
    await checkView('services', getView('Services'));
    await checkTraffic(page, suite.server.dataDir);

    // Only a subtree needs the typed name.
    await suite.other.run('zk.create(args)', `${path}/child`);
    await getTreeRow(page, path).click();
    await page.keyboard.press('Delete');
    await dialog.getByRole('textbox').fill(ADDRESS);
    await checkView('delete', dialog, '&pid=1');
    expect(await findAxeViolations(page)).toEqual([]);
    await clickButton(dialog, 'Show stored path');
    await dialog.getByText(path).waitFor();
    await dialog.getByRole('button', { name: /^Delete/ }).click();
    await dialog.waitFor({ state: 'detached' });
    const activity = await openActivity(page);
    await activity.locator('.node-name').first().click();
    await checkView('activity', page.locator('.activity-detail'));
    await page.locator('.activity-detail').getByRole('button', { name: /^Undo/ }).first().click();
    await checkView('undo', dialog.locator('.undo-preview'));
  });
});
