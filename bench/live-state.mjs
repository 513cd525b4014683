/// <reference lib="dom" />
/**
 * Measures how soon the desktop app shows the state of an Apache server on the loopback interface, and how many
 * requests it sends at rest. The baseline is the time until a bare client has read a change after its watch event.
 * Clicks are also measured across a slow link, against a bare page that only swaps Monaco models.
 *
 *   node bench/live-state.mjs [--samples 30] [--polled-samples 5] [--round-trip 200] [--clicks-only] [--profile DIR]
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { cleanUpProcessesAndFiles, sendFourLetterCommand, startApacheServer } from '../scripts/golden/launch.mjs';
import { launchBareMonacoPage } from './lib/bare-monaco.mjs';
import { launchConnectedApp } from './lib/connected-app.mjs';
import { startDesktop } from './lib/desktop.mjs';
import { openSession } from './lib/health-monitor.mjs';
import { startSlowLink } from './lib/slow-link.mjs';
import { computeMedian, formatRatio, printTable } from './lib/table.mjs';

const { values } = parseArgs({
  options: {
    samples: { type: 'string', default: '30' },
    'polled-samples': { type: 'string', default: '5' },
    'round-trip': { type: 'string', default: '200' },
    'clicks-only': { type: 'boolean', default: false },
    profile: { type: 'string' },
  },
});
const SAMPLES = Number(values.samples);
const POLLED_SAMPLES = Number(values['polled-samples']);
const ROUND_TRIP_MS = Number(values['round-trip']);
const SERVICES = 8;
const REST_MS = 20_000;
const HELD_KEY_MS = 10_000;

/**
 * Runs in the page. Optionally clicks an element, and waits until a frame with the text has been rendered.
 * @param {{ click?: string, within: string, text: string }} options
 * @returns {Promise<{ startMs: number, endMs: number }>} Unix times.
 */
function waitForText({ click, within, text }) {
  return new Promise((resolve, reject) => {
    const getNowMs = () => performance.timeOrigin + performance.now();
    const probe = document.body.appendChild(document.createElement('div'));
    probe.style.cssText = 'position: fixed; height: 1px';
    let frames = 0;
    const requestFrame = () => requestAnimationFrame(() => (probe.style.width = `${++frames}px`));
    // A resize observer runs after all animation frame callbacks, in which Monaco renders, and before the paint.
    const observer = new ResizeObserver(() => {
      const isShown = document.querySelector(within)?.textContent?.includes(text) === true;
      if (!isShown && getNowMs() - startMs < 30_000) return void requestFrame();
      observer.disconnect();
      if (!isShown) return reject(new Error(`${within} did not show ${text}`));
      const { port1, port2 } = new MessageChannel();
      // A message that is posted during a frame arrives after that frame's paint.
      port1.onmessage = () => {
        resolve({ startMs, endMs: getNowMs() });
        probe.remove();
      };
      port2.postMessage(null);
    });
    observer.observe(probe);
    requestFrame();
    const startMs = getNowMs();
    for (const type of click === undefined ? [] : ['mousedown', 'click'])
      document.querySelector(click ?? '')?.dispatchEvent(new MouseEvent(type, { bubbles: true }));
  });
}

const toValue = (/** @type {string} */ owner) => Buffer.from(JSON.stringify({ owner, timeoutMs: 3000 }, null, 2));

process.once('exit', cleanUpProcessesAndFiles);
const { port } = await startApacheServer({ name: 'live', options: ['-Dzookeeper.forceSync=no'] });
const other = await openSession(`127.0.0.1:${port}`);
for (let n = 0; n < SERVICES; n++) await other.create(`/service-${n}`, toValue(`team-${n}`));
for (let n = 0; n < 40; n++) await other.create(`/service-0/key-${n}`, Buffer.from('on'));
await other.create('/uncached', null);
for (let n = 0; n < SAMPLES; n++)
  await other.create(`/uncached/large-${n}`, Buffer.concat([toValue(`large-${n}`), Buffer.alloc(1_100, ' ')]));
const desktop = await startDesktop();

/** @type {[string, number[]][]} */
const results = [];
/** @param {string} name @param {number} count @param {(n: number) => Promise<number>} measure */
async function sample(name, count, measure) {
  const times = [];
  for (let n = 0; n < count; n++) {
    await delay(300 + ((n * 137) % 400));
    times.push(await measure(n));
  }
  results.push([name, times]);
}

/** @param {() => Promise<unknown>} write @param {string} within @param {string} text */
async function measureWrite(write, within, text) {
  const shown = page.evaluate(waitForText, { within, text });
  await delay(20);
  const startMs = Date.now();
  await write();
  return (await shown).endMs - startMs;
}

/** @typedef {Awaited<ReturnType<typeof desktop.launch>>['page']} Page */

/**
 * Clicks through znodes, after one round to warm up. The main thread's CPU time includes the work after the paint.
 * @param {Page} target @param {string} name @param {string} prefix The start of the znodes' paths.
 */
async function sampleClicks(target, name, prefix) {
  // A click also expands the znode, and the children of the first service would push the others out of view.
  const click = async (/** @type {number} */ n) => {
    const at = 1 + (n % (SERVICES - 1));
    const options = { click: `[data-key="${prefix}${at}"]`, within: '.view-lines', text: `"team-${at}"` };
    const { startMs, endMs } = await target.evaluate(waitForText, options);
    return endMs - startMs;
  };
  const readCpuMs = async () => {
    /** @type {{ metrics: { name: string, value: number }[] }} */
    const { metrics } = await target.call('Performance.getMetrics');
    return 1000 * (metrics.find((metric) => metric.name === 'ThreadTime')?.value ?? NaN);
  };
  for (let n = 0; n < SERVICES - 1; n++) await click(n).then(() => delay(2 * ROUND_TRIP_MS));
  await target.call('Performance.enable');
  if (values.profile !== undefined) for (const step of ['enable', 'start']) await target.call(`Profiler.${step}`);
  const beforeMs = await readCpuMs();
  await sample(name, SAMPLES, click);
  cpuTimes.set(name, ((await readCpuMs()) - beforeMs) / SAMPLES);
  if (values.profile === undefined) return;
  mkdirSync(values.profile, { recursive: true });
  const { profile } = await target.call('Profiler.stop');
  writeFileSync(join(values.profile, `${name.replaceAll(/\W+/g, '-')}.cpuprofile`), JSON.stringify(profile));
}

/** Clicks each znode once. Their values are too large to be read ahead. @param {Page} target @param {string} name */
async function sampleUncachedClicks(target, name) {
  await target.evaluate(waitForText, { click: '[data-key="/uncached"]', within: '[role=tree]', text: 'large-0' });
  await sample(name, SAMPLES, async (n) => {
    const click = `[data-key="/uncached/large-${n}"]`;
    await target.evaluate((row) => document.querySelector(row)?.scrollIntoView({ block: 'center' }), click);
    await delay(2 * ROUND_TRIP_MS);
    const { startMs, endMs } = await target.evaluate(waitForText, {
      click,
      within: '.view-lines',
      text: `"large-${n}"`,
    });
    return endMs - startMs;
  });
}

/** The main thread's CPU time per click, by the name of the row. @type {Map<string, number>} */
const cpuTimes = new Map();
async function measureClicks() {
  const texts = Object.fromEntries(
    Array.from({ length: SERVICES }, (_, n) => [`/service-${n}`, String(toValue(`team-${n}`))]),
  );
  const bare = await launchBareMonacoPage(desktop, texts);
  await sampleClicks(bare.page, 'bare Monaco page', '/service-');
  await bare.quit();
  const slowLink = await startSlowLink(port, ROUND_TRIP_MS);
  for (const [link, linkPort] of Object.entries({ loopback: port, [`${ROUND_TRIP_MS} ms`]: slowLink.port })) {
    const app = await launchConnectedApp(desktop, linkPort);
    await delay(3_000);
    await sampleClicks(app.page, `cached znode, ${link}`, '/service-');
    await sampleUncachedClicks(app.page, `uncached znode, ${link}`);
    await app.quit();
  }
  await slowLink.close();
  const clicks = results.splice(0);
  const bareMs = computeMedian(clicks[0]?.[1] ?? []);
  printTable([
    ['click', 'median, ms', 'longest, ms', 'times the bare page', 'main thread, ms'],
    ...clicks.map((result) => [...formatResult(result, bareMs), cpuTimes.get(result[0])?.toFixed(1) ?? '']),
  ]);
}

/** @param {[string, number[]]} result @param {number} baselineMs */
const formatResult = ([name, times], baselineMs) => [
  name,
  computeMedian(times).toFixed(1),
  Math.max(...times).toFixed(0),
  formatRatio(computeMedian(times), baselineMs),
];

const countReceived = async () => Number(/Received: (\d+)/.exec(await sendFourLetterCommand(port, 'srvr'))?.[1]);

/** Runs in the page. Returns the duration of each frame. @param {number} durationMs @returns {Promise<number[]>} */
async function recordFrames(durationMs) {
  const frames = [];
  const startMs = await new Promise(requestAnimationFrame);
  for (let lastMs = startMs; lastMs - startMs < durationMs;) {
    const nowMs = await new Promise(requestAnimationFrame);
    frames.push(nowMs - lastMs);
    lastMs = nowMs;
  }
  return frames;
}

/** Holds the Down key in a list of parts, with the X server's own key repeat. */
async function measureHeldKey() {
  await page.evaluate(waitForText, { click: '[data-key="/parts"]', within: '[role=tree]', text: '104201' });
  await page.evaluate(() => /** @type {HTMLElement} */ (document.querySelector('[role=tree]')).focus());
  await delay(1_000);
  const before = await countReceived();
  desktop.run('xdotool', ['keydown', 'Down']);
  const frames = await page.evaluate(recordFrames, HELD_KEY_MS);
  desktop.run('xdotool', ['keyup', 'Down']);
  await delay(1_000);
  const rows = await page.evaluate(() => document.querySelector('[role=treeitem].active')?.ariaPosInSet);
  const late = frames.filter((ms) => ms > 1.5 * computeMedian(frames)).length;
  const requests = (await countReceived()) - before - 1;
  return `${rows} rows, ${late} of ${frames.length} frames late, ${requests} requests`;
}

async function measureRequestsPerSecond() {
  await delay(2_000);
  const before = await countReceived();
  await delay(REST_MS);
  return (((await countReceived()) - before - 1) / (REST_MS / 1000)).toFixed(2);
}

await measureClicks();
if (values['clicks-only']) process.exit(0);

const { page, quit } = await launchConnectedApp(desktop, port);
await delay(3_000);
await sample('bare client: write, event and read', SAMPLES, async () => {
  const path = '/service-0/key-39';
  /** @type {() => void} */
  let watch = () => {};
  const fired = new Promise((resolve) => (watch = () => resolve(other.getData(path))));
  await other.getData(path, { watch });
  const startMs = performance.now();
  await Promise.all([other.setData(path, null, -1), fired]);
  return performance.now() - startMs;
});
await sample('child count of a row, no znode open', POLLED_SAMPLES, (n) =>
  measureWrite(() => other.create(`/service-1/c-${n}`, null), '[data-key="/service-1"] .count', String(n + 1)),
);
await page.evaluate(waitForText, { click: '[data-key="/service-0"]', within: '.data-tab', text: 'team-0' });
await sample('data of the open znode', SAMPLES, (n) =>
  measureWrite(() => other.setData('/service-0', toValue(`write-${n}`), -1), '.data-tab', `write-${n}`),
);
await sample('new child in the tree', SAMPLES, async (n) => {
  const ms = await measureWrite(() => other.create(`/added-${n}`, null), '[role=tree]', `added-${n}`);
  await other.delete(`/added-${n}`, -1);
  return ms;
});
await sample('ACL of the open znode', POLLED_SAMPLES, (n) => {
  const acl = ['127.0.0.1', `192.0.2.${n}`].map((id) => ({ perms: 31, id: { scheme: 'ip', id } }));
  return measureWrite(() => other.setACL('/service-0', acl, -1), '.inspector', `192.0.2.${n}`);
});
await page.evaluate(waitForText, { click: '.node-view [role=tab]:nth-of-type(2)', within: '.children', text: 'key-1' });
await sample('value in the Children tab', POLLED_SAMPLES, (n) =>
  measureWrite(() => other.setData('/service-0/key-1', Buffer.from(`off-${n}`), -1), '.children', `off-${n}`),
);
await other.create('/parts', null);
for (let n = 0; n < 400; n++) await other.create(`/parts/20261228_${104_200 + n}_${104_200 + n}_0`, toValue('merge'));
await other.close();

const baselineMs = computeMedian(results[0]?.[1] ?? []);
printTable([
  ['', 'median, ms', 'longest, ms', 'times the bare client'],
  ...results.map((result) => formatResult(result, baselineMs)),
]);
console.log(`requests per second at rest, with pings: ${await measureRequestsPerSecond()}`);
console.log(`Down held for ${HELD_KEY_MS / 1000} s: ${await measureHeldKey()}`);
desktop.run('xdotool', ['getactivewindow', 'windowminimize']);
console.log(`the same, minimized: ${await measureRequestsPerSecond()}`);
await quit();
cleanUpProcessesAndFiles();
