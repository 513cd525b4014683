/// <reference lib="dom" />
/**
 * Measures the CPU time of the page during a steady feed of watch events, in Chromium against an Apache server. The
 * list is full, as it is after a few minutes. Unlike watch-flood.mjs, this runs no code in the page while it measures.
 *
 * npm run build && node bench/watch-feed.mjs [--against CHECKOUT] [--rate 28] [--seconds 30] [--profile DIR]
 *
 * Each checkout has its own browser, and both watch the same writes at the same time. "page" is all threads of the
 * renderer and the GPU process. The other figures are parts of it.
 */
import { randomInt } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { cleanUpProcessesAndFiles, startApacheServer } from '../scripts/golden/launch.mjs';
import { startWebHost } from './lib/app.mjs';
import { findElement } from './lib/find-element.mjs';
import { openSession, toConnectString } from './lib/health-monitor.mjs';
import { launchUninstrumentedTab } from './lib/plain-tab.mjs';
import { printTable } from './lib/table.mjs';

const { values: options } = parseArgs({
  options: {
    against: { type: 'string' },
    rate: { type: 'string', default: '28' },
    seconds: { type: 'string', default: '30' },
    profile: { type: 'string' },
  },
});
const ZNODES = 50;
const RETAINED_EVENTS = 5_000;
const FILL_SECONDS = 15;
const WARM_UP_SECONDS = 10;
const MAIN_THREAD_METRICS = ['ThreadTime', 'ScriptDuration', 'RecalcStyleDuration', 'LayoutDuration'];

/** @typedef {Awaited<ReturnType<typeof launchUninstrumentedTab>>} Page */

/** @param {Page} page @param {string} selector @param {string} [text] */
const click = (page, selector, text = '') => page.evaluate(findElement, { selector, text, click: true });

/** Each situation starts from the one before it. @type {Record<string, (page: Page) => Promise<unknown>>} */
const SITUATIONS = {
  'panel open': async () => undefined,
  'panel closed': (page) => click(page, 'button[aria-label^="Hide panel"]'),
  'Watches view': (page) => click(page, '.rail button', 'Watches'),
  minimized: async (page) => {
    await page.minimize();
    await delay(1_000);
    if (!(await page.evaluate(() => document.hidden))) throw new Error('The minimized page is still visible.');
  },
};

const server = await startApacheServer({ name: 'feed', options: ['-Dzookeeper.forceSync=no'] });
const hosts = toConnectString([server.port]);
const writer = await openSession(hosts);
let written = 0;

const createValue = () => Buffer.from(JSON.stringify({ weight: ++written, zone: 'eu-west-1' }));

/** @param {number} rate The writes per second. @param {number} seconds */
async function write(rate, seconds) {
  const startMs = performance.now();
  const replies = [];
  for (let sent = 0; sent < rate * seconds; sent++) {
    const waitMs = startMs + (sent * 1_000) / rate - performance.now();
    if (waitMs > 0) await delay(waitMs);
    replies.push(writer.setData(`/feed/n${randomInt(ZNODES)}`, createValue(), -1));
  }
  await Promise.all(replies);
}

/** Opens the app of a checkout, and watches `/feed` in it. @param {string} name @param {string} checkout */
async function startWatching(name, checkout) {
  const app = await startWebHost(hosts, resolve(checkout, 'bin/zooscope.js'));
  const page = await launchUninstrumentedTab();
  await page.call('Performance.enable', { timeDomain: 'threadTicks' });
  await page.goto(app.url);
  await delay(2_000);
  await click(page, '[data-key="/feed"]', 'feed');
  await click(page, 'header button', 'Watch');
  await page.evaluate(findElement, { selector: '.watch-events-panel', text: '' });
  return { name, app, page };
}

/** Returns the CPU times so far in ms, in the order of the table's columns. @param {Page} page */
async function readCpuTimes(page) {
  /** @type {{ metrics: { name: string, value: number }[] }} */
  const { metrics } = await page.call('Performance.getMetrics', {});
  const parts = MAIN_THREAD_METRICS.map((wanted) => (metrics.find(({ name }) => name === wanted)?.value ?? NaN) * 1e3);
  return [await page.readCpuMs(), ...parts];
}

/** Starts measuring, and returns a function that ends it with a row of the table. @param {Page} page @param {string} name */
async function startMeasuring(page, name) {
  if (options.profile !== undefined) for (const method of ['enable', 'start']) await page.call(`Profiler.${method}`);
  const before = await readCpuTimes(page);
  const startMs = performance.now();
  return async () => {
    const after = await readCpuTimes(page);
    const minutes = (performance.now() - startMs) / 60_000;
    if (options.profile !== undefined) {
      const { profile } = await page.call('Profiler.stop');
      mkdirSync(options.profile, { recursive: true });
      writeFileSync(join(options.profile, `${name.replaceAll(/\W+/g, '-')}.cpuprofile`), JSON.stringify(profile));
    }
    return [name, ...after.map((ms, at) => ((ms - (before[at] ?? NaN)) / minutes).toFixed(0))];
  };
}

await writer.create('/feed', null);
for (let n = 0; n < ZNODES; n++) await writer.create(`/feed/n${n}`, createValue());
const windows = [await startWatching('this checkout', join(import.meta.dirname, '..'))];
try {
  if (options.against !== undefined) windows.push(await startWatching('the other', options.against));
  await write(RETAINED_EVENTS / FILL_SECONDS, FILL_SECONDS);

  const table = [['CPU time, ms per minute', 'page', 'main thread', 'script', 'style', 'layout']];
  for (const [situation, enter] of Object.entries(SITUATIONS)) {
    await Promise.all(windows.map(({ page }) => enter(page)));
    await write(Number(options.rate), WARM_UP_SECONDS);
    const stops = await Promise.all(windows.map(({ name, page }) => startMeasuring(page, `${situation}, ${name}`)));
    await write(Number(options.rate), Number(options.seconds));
    table.push(...(await Promise.all(stops.map((stop) => stop()))));
  }
  printTable(table);
} finally {
  await Promise.all([...windows.flatMap(({ page, app }) => [page.close(), app.stop()]), writer.close()]);
  cleanUpProcessesAndFiles();
}
