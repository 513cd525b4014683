/// <reference lib="dom" />
/**
 * Measures the Watches view during a flood of events, in the whole app in Chromium against an Apache server. One
 * session writes at a fixed rate to the children of a znode that the app watches recursively.
 *
 * npm run build && node bench/watch-flood.mjs [--rate 5000] [--seconds 10] [--znodes 2000]
 *
 * For each half of the run, prints the achieved write rate, the app's requests per second, the frame durations, the age
 * of the newest row, the CPU time of the page's main thread and of the app, and the memory. The halves should have
 * similar figures. Then prints how long Pause takes during the flood, how long the list needs to catch up after it, and
 * what the view says it dropped. On a busy machine, only the CPU times are meaningful.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { cleanUpProcessesAndFiles, sendFourLetterCommand, startApacheServer } from '../scripts/golden/launch.mjs';
import { startWebHost } from './lib/app.mjs';
import { findElement } from './lib/find-element.mjs';
import { readCpuMicros } from './lib/measured-run.mjs';
import { launchUninstrumentedTab } from './lib/plain-tab.mjs';
import { computeMedian, printTable } from './lib/table.mjs';
import { openSession, toConnectString } from './lib/health-monitor.mjs';

const { values } = parseArgs({
  options: {
    rate: { type: 'string', default: '5000' },
    seconds: { type: 'string', default: '10' },
    znodes: { type: 'string', default: '2000' },
  },
});
const rate = Number(values.rate);
const seconds = Number(values.seconds);
const znodes = Number(values.znodes);
/** The writes are sent as transactions of this size, so that the writer needs little CPU time. */
const WRITES_PER_MULTI = 50;
const SET_DATA = 5;

/** Returns the duration of each animation frame, and the age of the newest row in it. @param {number} durationMs */
async function recordFrames(durationMs) {
  const frames = [];
  const ages = [];
  const startMs = Date.now();
  for (let last = performance.now(), end = last + durationMs; last < end;) {
    await new Promise(requestAnimationFrame);
    frames.push(performance.now() - last);
    last = performance.now();
    // A row shows the time at which the app received the event. The seconds are enough to compute a short age.
    const rowSeconds = document.querySelector('.events [aria-posinset="1"] time')?.textContent?.slice(-6);
    const age = (Date.now() - Number(rowSeconds) * 1_000) % 60_000;
    // Until the first event of this run is listed, its age is the time since the start.
    ages.push(Math.min(Date.now() - startMs, Number.isNaN(age) ? Infinity : age));
  }
  return { frames, ages };
}

/** Waits until the newest row is the event for a path. @param {string} path */
async function waitForNewestRow(path) {
  const deadline = performance.now() + 60_000;
  while (document.querySelector('.events [aria-posinset="1"] .path')?.textContent?.trim() !== path) {
    if (performance.now() > deadline) throw new Error(`The event for ${path} was not listed within a minute.`);
    await new Promise(requestAnimationFrame);
  }
}

/** Clicks a button of the view, and waits for the frame that shows the result. @param {string} label */
async function clickAndWaitForFrame(label) {
  const button = [...document.querySelectorAll('button')].find((each) => each.textContent?.trim() === label);
  if (button === undefined) throw new Error(`Found no button "${label}".`);
  button.click();
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

/** Returns the duration of an action in ms. @param {() => Promise<unknown>} action */
async function measureMs(action) {
  const startMs = performance.now();
  await action();
  return (performance.now() - startMs).toFixed(0);
}

const server = await startApacheServer({ name: 'flood', options: ['-Dzookeeper.forceSync=no'] });
const hosts = toConnectString([server.port]);
const writer = await openSession(hosts);
let written = 0;

/** Writes at the configured rate, and returns the number of requests. @param {number} durationMs */
async function flood(durationMs) {
  const startMs = performance.now();
  const requests = [];
  while (performance.now() < startMs + durationMs) {
    while (requests.length * WRITES_PER_MULTI < ((performance.now() - startMs) * rate) / 1_000) {
      const ops = Array.from({ length: WRITES_PER_MULTI }, () => {
        const data = Buffer.from(JSON.stringify({ weight: ++written, zone: 'eu-west-1' }));
        return /** @type {const} */ ({
          type: SET_DATA,
          request: { path: `/flood/n${written % znodes}`, data, version: -1 },
        });
      });
      requests.push(writer.multi(ops));
    }
    await delay(10);
  }
  return (await Promise.all(requests)).length;
}

const queryReceivedCount = async () =>
  Number(/Received: (\d+)/.exec(await sendFourLetterCommand(server.port, 'srvr'))?.[1]);

await writer.create('/flood', null);
await Promise.all(Array.from({ length: znodes }, (_, n) => writer.create(`/flood/n${n}`, Buffer.from('{"weight":0}'))));
const [app, page] = await Promise.all([startWebHost(hosts), launchUninstrumentedTab()]);
const table = [
  [
    '',
    'writes/s',
    'app requests/s',
    'median frame, ms',
    'longest frame, ms',
    'median lag, ms',
    'longest lag, ms',
    'page CPU, ms/s',
    'app CPU, ms/s',
    'page heap, MB',
    'app, MB',
  ],
];

/** Returns the CPU time in ms that the page's main thread and the app have used so far. */
async function readCpuMs() {
  /** @type {{ metrics: { name: string, value: number }[] }} */
  const { metrics } = await page.call('Performance.getMetrics', {});
  return {
    page: (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? NaN) * 1_000,
    app: readCpuMicros(app.pid) / 1_000,
  };
}

try {
  await page.call('Performance.enable', {});
  await page.goto(app.url);
  await delay(2_000);
  await page.evaluate(findElement, { selector: '[data-key="/flood"]', text: 'flood', click: true });
  await page.evaluate(findElement, { selector: 'header button', text: 'Watch', click: true });
  await page.evaluate(findElement, { selector: '.rail button', text: 'Watches', click: true });
  await page.evaluate(findElement, {
    selector: '.watch-table .table-cell',
    text: znodes < 1_000 ? 'znodes' : 'incomplete',
  });
  for (const name of ['first half', 'second half']) {
    const cpuBefore = await readCpuMs();
    const received = await queryReceivedCount();
    const startMs = performance.now();
    const [multis, { frames, ages }] = await Promise.all([
      flood(seconds * 500),
      page.evaluate(recordFrames, seconds * 500),
    ]);
    const elapsed = (performance.now() - startMs) / 1_000;
    const appRequests = (await queryReceivedCount()) - received - multis;
    const cpu = await readCpuMs();
    await page.call('HeapProfiler.collectGarbage', {});
    const { usedSize } = await page.call('Runtime.getHeapUsage', {});
    const figures = [
      (multis * WRITES_PER_MULTI) / elapsed,
      appRequests / elapsed,
      computeMedian(frames),
      Math.max(...frames),
      computeMedian(ages),
      Math.max(...ages),
      (cpu.page - cpuBefore.page) / elapsed,
      (cpu.app - cpuBefore.app) / elapsed,
    ];
    table.push([name, ...[...figures, usedSize / 1e6, app.hostBytes() / 1e6].map((figure) => figure.toFixed(0))]);
  }
  printTable(table);
  const flooding = flood(4_000);
  for (const label of ['Pause', 'Resume']) {
    await delay(1_000);
    console.log(`${label}: ${await measureMs(() => page.evaluate(clickAndWaitForFrame, label))} ms`);
  }
  await flooding;
  await writer.create('/flood/last', null);
  written++;
  console.log(`Last event listed after ${await measureMs(() => page.evaluate(waitForNewestRow, '/flood/last'))} ms`);
  await delay(1_000);
  console.log(
    `${written} writes.`,
    await page.evaluate(findElement, { selector: '.watches-view .about', text: 'since' }),
  );
  console.log(await page.evaluate(findElement, { selector: '.events-footer', text: '' }));
} finally {
  await Promise.all([page.close(), app.stop(), writer.close()]);
  cleanUpProcessesAndFiles();
}
