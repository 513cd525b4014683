/**
 * Performs the scenarios that the README's pictures show, starting from the app's first launch. If ZOOSCOPE_PICTURES
 * names a folder, the screenshots and animation frames are saved there. `npm run pictures` sets that variable, runs
 * this test, and then compresses the images.
 */

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { createTreeOnServer } from '../support/products/tree-fixture.ts';
import { BROKEN_PRODUCT_TREES } from '../support/products/trees.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { startWebApp, type WebAppProcess } from './support/app.ts';
import { closeAppPages, openAppPage, captureScreenshotOnFailure } from './support/browser.ts';
import {
  getViewSummary,
  navigateToNode,
  waitUntilConnected,
  getStatusLine,
  waitForEditorText,
} from './support/workbench.ts';

const OUTPUT_FOLDER = process.env['ZOOSCOPE_PICTURES'];
const SETTLE_MS = 400;
const COMPRESSED_NODE_PATH = '/config/app/shards.json';
const SHARDS = {
  name: 'orders',
  shards: [1, 2, 3].map((n) => ({
    name: `shard${n}`,
    url: `jdbc:postgresql://db-${n}.internal:5432/orders?sslmode=require`,
    poolSize: 20 * n,
    readOnly: n === 3,
  })),
};
let app: WebAppProcess;
let page: Page;
let complaints: readonly string[];
let kafka: KazooClient | undefined;
let frameCount = 0;

async function saveScreenshot(name: string): Promise<void> {
  if (!OUTPUT_FOLDER) return;
  await page.mouse.move(0, 0);
  await page.waitForTimeout(SETTLE_MS);
  await page.screenshot({ path: join(OUTPUT_FOLDER, `${name}.png`), animations: 'disabled' });
}

/** Saves one frame of the animation, and appends its duration to the list that ffmpeg's `concat` reads. */
async function recordFrame(seconds: number): Promise<void> {
  if (!OUTPUT_FOLDER) return;
  const name = `frames/${String(++frameCount).padStart(2, '0')}`;
  await saveScreenshot(name);
  appendFileSync(join(OUTPUT_FOLDER, 'film.txt'), `file ${name}.png\nduration ${seconds}\n`);
}

/** Screenshots do not show the mouse pointer, so an outline marks the element that is clicked. */
async function highlightAndClick(target: Locator): Promise<void> {
  await target.evaluate(
    ({ style }) => void Object.assign(style, { outline: '3px solid orange', outlineOffset: '-2px' }),
  );
  await recordFrame(0.8);
  await target.evaluate(({ style }) => void Object.assign(style, { outline: '', outlineOffset: '' }));
  await target.click();
}

const viewButton = (name: string): Locator =>
  page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name });
const waitForServing = (count: string): Promise<void> =>
  getViewSummary(page, `is the leader, ${count} online`).waitFor();
const waitForEvent = (text: RegExp): Promise<void> =>
  page.getByRole('list', { name: 'Events, newest first' }).getByText(text).first().waitFor();

describeWithPrerequisites(['chromium', 'kazoo'], 'the README images', () => {
  captureScreenshotOnFailure(() => page);
  beforeAll(async () => {
    app = await startWebApp(null);
    ({ page, complaints } = await openAppPage(app.url));
    page.setDefaultTimeout(45_000);
  });
  afterAll(async () => {
    await kafka?.close();
    await closeAppPages();
    await app?.stop();
  });

  test('the animation starts with a lock holder and a search', async () => {
    await page.getByRole('button', { name: /^Locks .*held by worker-\d, 2 clients waiting/ }).waitFor();
    await recordFrame(3);
    await highlightAndClick(viewButton('Locks'));
    await page.getByRole('region', { name: 'Locks', exact: true }).getByText('nightly-report').first().click();
    await page.getByRole('button', { name: 'Force release…' }).waitFor();
    await getViewSummary(page, '2 clients wait').waitFor();
    await recordFrame(3);
    await highlightAndClick(viewButton('Search'));
    const field = page.getByRole('region', { name: 'Search', exact: true }).getByRole('combobox', { name: 'Filter' });
    for (const word of ['kind ', 'ephemeral ', 'value ', '10.0']) {
      await field.pressSequentially(word);
      await recordFrame(0.4);
    }
    await field.press('Enter');
    await page.getByText(/^Scanned .* znodes/).waitFor();
    await getViewSummary(page, /^[1-9]\d* found/).waitFor();
    await recordFrame(2.5);
  });

  test('the animation ends with a killed leader that rejoins as a follower', async () => {
    await highlightAndClick(viewButton('Lab'));
    await page.getByRole('button', { name: 'Open Lab' }).click();
    await waitForServing('3 of 3');
    await waitUntilConnected(page);
    await recordFrame(1.5);
    const name = await page
      .getByRole('group', { name: /^Server \d$/ })
      .filter({ hasText: /lead/i })
      .getAttribute('aria-label');
    const leader = page.getByRole('group', { name: name ?? '', exact: true });
    await highlightAndClick(leader.getByRole('button', { name: 'Kill' }));
    await waitForServing('2 of 3');
    await waitForEvent(/is killed/);
    await waitUntilConnected(page);
    await recordFrame(4);
    await highlightAndClick(leader.getByRole('button', { name: 'Start' }));
    await waitForServing('3 of 3');
    expect(await leader.innerText()).toMatch(/follow/i);
    await recordFrame(4);
  });

  test('the screenshots show a Kafka problem, and a compressed value in the dark theme in Chinese', async () => {
    kafka = await startKazoo(
      await getStatusLine(page)
        .getByText(/^127\.0\.0\.1:\d+$/)
        .innerText(),
    );
    await createTreeOnServer(kafka, BROKEN_PRODUCT_TREES.kafka);
    await kafka.create(COMPRESSED_NODE_PATH, gzipSync(JSON.stringify(SHARDS, null, 2)));
    await viewButton('Overview').click();
    await page.reload();
    await viewButton('Kafka').click();
    await getViewSummary(page, '1 of 16 partitions has no leader').waitFor();
    await saveScreenshot('kafka');
    await navigateToNode(page, COMPRESSED_NODE_PATH);
    await waitForEditorText(page, COMPRESSED_NODE_PATH, 'shard1');
    await (await app.api()).call('settings.set', { theme: 'dark', language: 'zh-CN' });
    await page.locator('html[lang="zh-CN"][data-theme="dark"]').waitFor();
    await page.locator('.view-line [class^=mtk]:not(.mtk1)', { hasText: 'shard1' }).waitFor(); // Highlighting is asynchronous.
    await saveScreenshot('value');
    expect(complaints).toEqual([]);
  });
});
