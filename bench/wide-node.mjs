/// <reference lib="dom" />
/**
 * Measures opening and scrolling a znode with very many children, in the desktop app against an Apache
 * server. Each run also measures the same listing over a plain socket for comparison.
 *
 * node bench/wide-node.mjs [--sizes 10000,100000,1000000] [--runs 3] [--round-trip MS] [--port PORT]
 *
 * With `--port`, it uses a server on the loopback interface that already has the znodes, such as /wide10000.
 *
 * For each size, prints:
 * - The milliseconds from the click (or from the confirmation, if the app asks for one) to the first frame with rows.
 * - The longest frame while opening, scrolling from end to end, filtering the tree, and listing and filtering the table
 *   of children.
 * - The resident memory of the renderer process and of the main process.
 * - The number of requests that the server counted for the opening, excluding those for the visible rows.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { cleanUpProcessesAndFiles, sendFourLetterCommand, startApacheServer } from '../scripts/golden/launch.mjs';
import { readProcessRssBytes } from './lib/app.mjs';
import { launchConnectedApp } from './lib/connected-app.mjs';
import { startSlowLink } from './lib/slow-link.mjs';
import { startDesktop } from './lib/desktop.mjs';
import { measureRawGetChildrenMs, createZnodeWithManyChildren } from './lib/populate.mjs';
import { computeMedian, printTable, formatRatio } from './lib/table.mjs';

const { values } = parseArgs({
  options: {
    sizes: { type: 'string', default: '10000,100000,1000000' },
    runs: { type: 'string', default: '3' },
    'round-trip': { type: 'string' },
    port: { type: 'string' },
  },
});
const sizes = values.sizes.split(',').map(Number);
const runs = Number(values.runs);

/** How long to wait for the page to become idle. In this time, the page loads the stats of its rows and the editor. */
const SETTLE_MS = 3_000;

const queryReceivedCount = async (/** @type {number} */ port) =>
  Number(/Received: (\d+)/.exec(await sendFourLetterCommand(port, 'srvr'))?.[1] ?? NaN);

/**
 * Clicks an element and waits for the child rows. Runs inside the page, so that round trips to the browser are not
 * measured.
 * @param {{ path: string, selector: string, mayAsk: boolean }} options
 */
function measureClickToRows({ path, selector, mayAsk }) {
  return new Promise((resolve, reject) => {
    const target = document.querySelector(selector);
    if (!(target instanceof HTMLElement || target instanceof SVGElement)) return reject(new Error(`no ${selector}`));
    const start = performance.now();
    let last = start;
    let longest = 0;
    const onFrame = () => {
      const now = performance.now();
      longest = Math.max(longest, now - last);
      last = now;
      const child = document.querySelector(`[data-key^="${path}/child-"]`);
      const asks = mayAsk && document.querySelector(`[data-key="${path}//note"] .action`) !== null;
      if (child !== null || asks) return resolve({ ms: performance.now() - start, longest, asks: child === null });
      if (now - start > 60_000) return reject(new Error(`no rows of ${path} within a minute`));
      requestAnimationFrame(onFrame);
    };
    target.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    requestAnimationFrame(onFrame);
  });
}

/**
 * Scrolls through the whole tree with one step per frame, and returns the frame durations.
 * @param {number} frames
 */
function scrollThrough(frames) {
  return new Promise((resolve) => {
    const tree = /** @type {HTMLElement} */ (document.querySelector('[role=tree]'));
    const maxScrollTop = tree.scrollHeight - tree.clientHeight;
    /** @type {number[]} */
    const lengths = [];
    let n = 0;
    let last = performance.now();
    const step = (/** @type {number} */ now) => {
      if (n > 0) lengths.push(now - last);
      last = now;
      if (n++ >= frames) return resolve(lengths);
      // The first half of the frames jumps between distant positions. The second half scrolls steadily back to the top.
      const share = n < frames / 2 ? ((n * 37) % (frames / 2)) / (frames / 2) : 1 - (n - frames / 2) / (frames / 2);
      tree.scrollTop = maxScrollTop * share;
      requestAnimationFrame(step);
    };
    requestAnimationFrame(step);
  });
}

/**
 * Clicks an element or types into it, and waits until an element matches the selector `until`. Returns the duration of
 * the longest animation frame during that wait, in milliseconds.
 * @param {{ selector: string, text?: string, until: string }} options
 */
function measureLongestFrame({ selector, text, until }) {
  return new Promise((resolve, reject) => {
    const target = /** @type {HTMLInputElement} */ (document.querySelector(selector));
    const start = performance.now();
    let last = start;
    let longest = 0;
    const onFrame = () => {
      const now = performance.now();
      longest = Math.max(longest, now - last);
      last = now;
      if (document.querySelector(until) !== null) return resolve(longest);
      if (now - start > 60_000) return reject(new Error(`no ${until} within a minute`));
      requestAnimationFrame(onFrame);
    };
    if (text === undefined) target.click();
    else Object.assign(target, { value: text }).dispatchEvent(new Event('input', { bubbles: true }));
    requestAnimationFrame(onFrame);
  });
}

/**
 * Filters the tree, then lists and filters the table of the znode's children.
 * @param {Awaited<ReturnType<typeof launchConnectedApp>>['page']} page @param {string} path
 */
async function measureFilterAndTable(page, path) {
  const field = '.pane .filter input';
  const filtering = await page.evaluate(measureLongestFrame, {
    selector: field,
    text: '00009999',
    until: `[data-key="${path}/child-00009999"]`,
  });
  // The znode has no data, so it opens on Children.
  await page.evaluate(measureLongestFrame, {
    selector: `[data-key="${path}"]`,
    until: '.children .list, .children button',
  });
  await delay(SETTLE_MS / 4);
  const asks = await page.evaluate(() => document.querySelector('.children .list') === null, null);
  const listing = asks
    ? await page.evaluate(measureLongestFrame, { selector: '.children button', until: '.children .named' })
    : 0;
  const narrowing = await page.evaluate(measureLongestFrame, {
    selector: '.children input',
    text: '00009999',
    until: '.children [title="child-00009999"]',
  });
  return { filtering, table: Math.max(listing, narrowing) };
}

/**
 * Performs one run with a new app.
 * @param {number} port @param {string} path
 */
async function measure(port, path) {
  const { page, pid, listProcesses, quit } = await launchConnectedApp(desktop, port);
  // A sandboxed renderer has the command line of its zygote, so only its size identifies it.
  const readRendererBytes = () =>
    Math.max(...listProcesses().map((each) => (each.pid === pid ? 0 : readProcessRssBytes(each.pid))));
  try {
    await delay(SETTLE_MS);
    const bareSamples = [];
    for (let n = 0; n < 3; n++) bareSamples.push(await measureRawGetChildrenMs(port, path));
    const before = await queryReceivedCount(port);
    let seen = await page.evaluate(measureClickToRows, {
      path,
      selector: `[data-key="${path}"] .twisty`,
      mayAsk: true,
    });
    if (seen.asks)
      seen = await page.evaluate(measureClickToRows, {
        path,
        selector: `[data-key="${path}//note"] .action`,
        mayAsk: false,
      });
    const requests = (await queryReceivedCount(port)) - before - 1;
    const opened = readRendererBytes();
    const scrolling = Math.max(...(await page.evaluate(scrollThrough, 120)));
    const memory = { page: Math.max(opened, readRendererBytes()) / 1e6, app: readProcessRssBytes(pid) / 1e6 };
    return {
      bare: computeMedian(bareSamples),
      rows: seen.ms,
      opening: seen.longest,
      scrolling,
      ...memory,
      requests,
      ...(await measureFilterAndTable(page, path)),
    };
  } finally {
    await quit();
  }
}

async function startPopulatedServer() {
  const { port } = await startApacheServer({ name: 'wide', options: ['-Dzookeeper.forceSync=no', '-Xmx3g'] });
  for (const children of sizes) await createZnodeWithManyChildren(port, `/wide${children}`, children);
  return { port };
}

process.once('exit', cleanUpProcessesAndFiles);
const desktop = await startDesktop();
const server = values.port === undefined ? await startPopulatedServer() : { port: Number(values.port) };
const proxy =
  values['round-trip'] === undefined ? null : await startSlowLink(server.port, Number(values['round-trip']));
const table = [
  [
    'children',
    'bare socket, ms',
    'click to rows, ms',
    'times',
    'longest frame opening, ms',
    'scrolling',
    'filtering',
    'table',
    'page, MB',
    'main, MB',
    'requests',
  ],
];
try {
  for (const children of sizes) {
    const path = `/wide${children}`;
    // Warm up the server's JIT compiler and response cache, so that the first measurement is not slower than the
    // others.
    for (let warm = 0; warm < 3; warm++) await measureRawGetChildrenMs(server.port, path);
    /** @type {Record<string, number>[]} */
    const all = [];
    for (let run = 0; run < runs; run++) all.push(await measure((proxy ?? server).port, path));
    const medianOf = (/** @type {string} */ name) => computeMedian(all.map((result) => result[name] ?? NaN));
    const formatMedian = (/** @type {string} */ name) => medianOf(name).toFixed(0);
    table.push([
      String(children),
      medianOf('bare').toFixed(1),
      formatMedian('rows'),
      formatRatio(medianOf('rows'), medianOf('bare')),
      ...['opening', 'scrolling', 'filtering', 'table', 'page', 'app', 'requests'].map(formatMedian),
    ]);
  }
} finally {
  proxy?.close();
  cleanUpProcessesAndFiles();
}
printTable(table);
