/**
 * Stages the README's pictures on a local ensemble, and saves them in both languages as out/sheet/readme-*.png. Each
 * scene first waits for what the README says about it. scripts/pictures.mjs copies the pictures to docs/images.
 */

import type { Browser, Locator, Page, PageScreenshotOptions } from 'playwright-core';
import { afterAll, beforeAll, test } from 'vitest';
import { toggleReviewRow } from '../e2e/support/activity.ts';
import { startWebApp, type WebAppProcess } from '../e2e/support/app.ts';
import { launchBrowser } from '../e2e/support/browser.ts';
import { openClusterView } from '../e2e/support/cluster.ts';
import { choosePoint, getRestoreButton, getSubtreeChanges, openHistory } from '../e2e/support/history.ts';
import {
  expandTreeRow,
  getToast,
  navigateToNode,
  pasteIntoEditor,
  runPaletteCommand,
  saveNodeValue,
  selectNodeTab,
  waitForEditorText,
} from '../e2e/support/workbench.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { createTreeOnServer } from '../support/products/tree-fixture.ts';
import { BROKEN_PRODUCT_TREES } from '../support/products/trees.ts';
import { sendFourLetterCommand } from '../support/raw-client.ts';
import { IDLE_CALLBACK_POLYFILL, saveScreenshot, type SheetWindow } from './capture.ts';

/** A picture of the editor area is then about as wide as a README on GitHub, so its text keeps its size. */
const WINDOW = { width: 1200, height: 680 };
const TREE_WIDTH_PX = 250;
const HISTORY_WINDOW_HEIGHT_PX = 760;
/** The time for a view to redraw after its language has changed. */
const REDRAW_MS = 700;
const DATABASE = '/config/app/database.properties';

let app: WebAppProcess;
let api: SheetWindow['api'];
let browser: Browser;
let page: Page;
let other: KazooClient;
let connectString: string;

const clickButton = (name: string | RegExp, within: Page | Locator = page): Promise<void> =>
  within.getByRole('button', { name, exact: true }).first().click();
const waitForText = (text: string | RegExp, within: Page | Locator = page): Promise<void> =>
  within.getByText(text).first().waitFor();

/** Saves the window, or one area of it. */
async function capture(name: string, area?: PageScreenshotOptions['clip']): Promise<void> {
  for (const language of ['zh-CN', 'en'] as const) {
    await api.call('settings.set', { language });
    await page.locator(`html[lang=${language}]`).waitFor();
    await page.waitForTimeout(REDRAW_MS);
    await saveScreenshot(page, `readme-${name}.${language}`, area);
  }
}

/** Saves the top of the open view or znode. */
async function captureView(name: string, height: number): Promise<void> {
  const view = (await page.locator('.editor-group > .view').boundingBox())!;
  await capture(name, { ...view, height: Math.min(view.height, height) });
}

async function replaceInZnode(path: string, text: string, replacement: string): Promise<void> {
  await other.set(path, (await other.get(path)).data.toString().replace(text, replacement));
}

beforeAll(async () => {
  app = await startWebApp(null);
  api = await app.api();
  ({ connectString } = (await api.call('profiles.list', {}))[0]!);
  other = await startKazoo(connectString);
  await createTreeOnServer(other, BROKEN_PRODUCT_TREES.kafka);
  browser = await launchBrowser();
  page = await browser.newPage({
    viewport: WINDOW,
    deviceScaleFactor: 2,
    locale: 'en-US',
    reducedMotion: 'reduce',
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  page.setDefaultTimeout(60_000);
  await page.addInitScript(IDLE_CALLBACK_POLYFILL);
  await page.goto(app.url);
  await clickButton('Hide this note');
  const tree = (await page.locator('.side').boundingBox())!;
  await page.getByRole('separator', { name: 'Resize tree' }).hover();
  await page.mouse.down();
  await page.mouse.move(tree.x + TREE_WIDTH_PX, WINDOW.height / 2);
  await page.mouse.up();
});

afterAll(async () => {
  await other?.close();
  await browser?.close();
  await app?.stop();
});

test('ensemble', async () => {
  // The average latencies would otherwise be those of loading the sample data.
  for (const address of connectString.split(','))
    await sendFourLetterCommand('127.0.0.1', Number(address.split(':')[1]), 'srst');
  for (const path of ['/locks', '/locks/nightly-report', '/kafka', '/kafka/brokers']) await expandTreeRow(page, path);
  await runPaletteCommand(page, 'Show Overview');
  await waitForText('held by');
  await waitForText('Partition orders-1 is offline');
  await waitForText(/Requests\/s\s*\d/);
  await page.locator('.page:focus').blur();
  await page.mouse.move(0, 0);
  await capture('ensemble');
});

test('history', async () => {
  await navigateToNode(page, '/config');
  await selectNodeTab(page, 'History');
  await clickButton('Take snapshot');
  await clickButton('Add name…');
  await page.getByRole('dialog').getByLabel('Name').fill('release-4.2');
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await replaceInZnode('/config/app/logging.yaml', 'info', 'debug');
  await other.delete('/config/app/routes.xml');
  await other.create('/config/app/canary', 'true');

  await navigateToNode(page, DATABASE);
  await selectNodeTab(page, 'Data');
  await waitForEditorText(page, DATABASE, 'max = 20');
  await pasteIntoEditor(page, DATABASE, (await other.get(DATABASE)).data.toString().replace('max = 20', 'max = 2'));
  await saveNodeValue(page, DATABASE);

  await page.setViewportSize({ ...WINDOW, height: HISTORY_WINDOW_HEIGHT_PX });
  await openHistory(page, '/config');
  await choosePoint(page, 'release-4.2');
  await toggleReviewRow(page, 'db.pool.max');
  await getRestoreButton(page).click({ trial: true });
  await waitForText('max', getSubtreeChanges(page).locator('.view-lines'));
  await page.mouse.move(0, 0);
  await getToast(page, 'Saved').waitFor({ state: 'detached' });
  await captureView('history', HISTORY_WINDOW_HEIGHT_PX);
  await page.setViewportSize(WINDOW);
});

test('local-ensemble', async () => {
  await clickButton('Start page');
  await waitForText('leader', page.getByRole('region', { name: 'Local servers' }));
  await clickButton('New local ensemble…');
  const dialog = page.getByRole('dialog');
  await waitForText('does not need Java', dialog);
  const { x, y, height } = (await dialog.boundingBox())!;
  await capture('local-ensemble', { x, y, width: WINDOW.width - x, height });
  await page.keyboard.press('Escape');
  await page.getByRole('tab', { name: 'Local ensemble' }).click();
});

test('session-timeline', async () => {
  await other.create('/shop/members', '', { makepath: true });
  await other.create('/shop/config', 'one');
  await using checkout = await startKazoo(connectString);
  await checkout.create('/shop/members/checkout', '', { ephemeral: true });
  await checkout.watch('/shop/config', 'data');
  await checkout.watch('/shop/members', 'children');
  await other.set('/shop/config', 'two');
  await checkout.set('/shop/state', 'ready').catch(() => undefined);
  await checkout.run(
    "t = zk.transaction(); t.create('/shop/order-17'); t.set_data('/shop/config', b'', 0); t.commit()",
  );
  await clickButton('Sessions', page.getByRole('navigation', { name: 'Views' }));
  await page.getByRole('row').filter({ hasText: 'checkout' }).last().click();
  const inspector = page.getByRole('region', { name: 'checkout' });
  await waitForText('BadVersion', inspector);
  await page.mouse.move(0, 0);
  await capture('session-timeline', (await inspector.boundingBox())!);
});

test('failover', async () => {
  const captureFrame = (frame: number): Promise<void> => captureView(`failover-${frame}`, 434);
  const cluster = await openClusterView(page);
  const servers = cluster.getByRole('table', { name: /^Servers in/ }).getByRole('rowgroup');
  const leader = servers.filter({ has: page.getByText('Leader', { exact: true }) });
  await waitForText('3 of 3 servers online', cluster);
  await page.mouse.move(0, 0);
  await captureFrame(1);

  await clickButton(/^Actions for server/, leader);
  await page.getByRole('menuitem', { name: 'Kill (kill -9)' }).hover();
  await captureFrame(2);

  await page.getByRole('menuitem', { name: 'Kill (kill -9)' }).click();
  await page.mouse.move(0, 0);
  await waitForText('2 of 3 servers online', cluster);
  await waitForText(/0x2000/, leader);
  await captureFrame(3);

  await clickButton('Start', servers.filter({ hasText: 'You killed this server.' }));
  await page.mouse.move(0, 0);
  await waitForText('3 of 3 servers online', cluster);
  await captureFrame(4);
});
