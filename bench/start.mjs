/// <reference lib="dom" />
/**
 * Measures how long the desktop app takes to launch, relative to an empty Electron window.
 *
 * node bench/start.mjs [--runs 7] [--only first|restored]
 *
 * A first launch has an empty data directory. It ends when the tree of three new local servers is drawn. A later launch
 * restores a connection to a running Apache server, and ends when its tree and the value of its open znode are drawn.
 * Each time runs from the start of the process to the first frame with that content. Each launch is compared with an
 * empty window whose profile is as old as its own.
 */
import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { cleanUpProcessesAndFiles, startApacheServer } from '../scripts/golden/launch.mjs';
import { launchConnectedApp } from './lib/connected-app.mjs';
import { startDesktop } from './lib/desktop.mjs';
import { openSession } from './lib/health-monitor.mjs';
import { computeMedian, formatRatio, printTable } from './lib/table.mjs';

const { values } = parseArgs({ options: { runs: { type: 'string', default: '7' }, only: { type: 'string' } } });

const TIMEOUT_MS = 30_000;
/** The unit of the CPU times in /proc. */
const TICK_MS = 10;
/** The selectors of what a launch shows, each with a part of its text. @typedef {Record<string, string>} Content */
const EMPTY_WINDOW = { p: 'Empty' };
const SAMPLE_TREE = { '[role=tree] [data-key="/config"]': 'config' };
const RESTORED_TREE = { '[role=tree] [data-key="/service-1"]': 'service-1' };
const RESTORED_VALUE = { ...RESTORED_TREE, '.monaco-host': '"team-1"' };
/** The value is plain text until Monaco has loaded. */
const RESTORED_EDITOR = { '.view-lines': '"team-1"' };
/** A process belongs to the first group whose pattern matches its command line. */
const PROCESS_GROUPS = { servers: /zoo\.cfg/, Chromium: /--type=/, main: /--remote-debugging-pipe/, other: /^/ };

/** @typedef {{ ms: number, cpuMs: Record<string, number> }} Measurement */

/**
 * Runs in the page.
 * @param {Content} content
 * @returns {Promise<number>} The time after the first frame with the content.
 */
function waitForContent(content) {
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => check());
    const check = () => {
      for (const [selector, text] of Object.entries(content))
        if (document.querySelector(selector)?.textContent?.includes(text) !== true) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => resolve(Date.now())));
    };
    observer.observe(document, { childList: true, subtree: true });
    check();
  });
}

/** @param {number} pid */
function readCpuMs(pid) {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/^.*\) /s, '')
      .split(' ');
    return (Number(fields[11]) + Number(fields[12])) * TICK_MS;
  } catch {
    // The process has exited.
    return 0;
  }
}

const desktop = await startDesktop();

/**
 * @param {'app' | 'empty'} program @param {string} dataDirectory @param {Content} content
 * @returns {Promise<Measurement>}
 */
async function measureLaunch(program, dataDirectory, content) {
  const app = await desktop.launch(program, { dataDirectory });
  const timeout = delay(TIMEOUT_MS, null, { ref: false });
  const drawnAtMs = await Promise.race([app.page.evaluate(waitForContent, content), timeout]);
  if (drawnAtMs === null) throw new Error(`The page did not show ${JSON.stringify(content)} in ${TIMEOUT_MS} ms.`);
  /** @type {Measurement['cpuMs']} */
  const cpuMs = {};
  for (const { pid, command } of app.listProcesses()) {
    const group = Object.entries(PROCESS_GROUPS).find(([, pattern]) => pattern.test(command))?.[0] ?? '';
    cpuMs[group] = (cpuMs[group] ?? 0) + readCpuMs(pid);
  }
  await app.quit();
  return { ms: drawnAtMs - app.startedAtMs, cpuMs };
}

/** Returns a data directory in which the app was quit with an open connection and a znode tab. */
async function prepareRestoredLaunch() {
  const { port } = await startApacheServer({ name: 'start', options: ['-Dzookeeper.forceSync=no'] });
  const session = await openSession(`127.0.0.1:${port}`);
  for (let n = 0; n < 20; n++)
    await session.create(`/service-${n}`, Buffer.from(JSON.stringify({ owner: `team-${n}` }, null, 2)));
  await session.close();
  const { page, quit, dataDirectory } = await launchConnectedApp(desktop, port);
  await page.evaluate(waitForContent, RESTORED_TREE);
  // A preview tab is not restored. The double click keeps the tab, once the row is known to be a leaf.
  for (const type of ['click', 'dblclick']) {
    await page.evaluate(
      ([row, name]) => void document.querySelector(row)?.dispatchEvent(new MouseEvent(name, { bubbles: true })),
      /** @type {const} */ ([Object.keys(RESTORED_TREE).join(), type]),
    );
    await page.evaluate(waitForContent, RESTORED_EDITOR);
  }
  await quit();
  // This launch completes the code caches.
  await measureLaunch('app', dataDirectory, RESTORED_EDITOR);
  return dataDirectory;
}

/**
 * @param {string} name @param {string} target @param {Content} content
 * @param {() => { app: string, empty: string }} getDirectories
 */
async function compareLaunches(name, target, content, getDirectories) {
  const app = [];
  const empty = [];
  for (let run = 0; run < Number(values.runs); run++) {
    const directories = getDirectories();
    empty.push(await measureLaunch('empty', directories.empty, EMPTY_WINDOW));
    app.push(await measureLaunch('app', directories.app, content));
  }
  return { name, target, app, empty };
}

process.once('exit', cleanUpProcessesAndFiles);
// The first launch of Electron also fills the disk and font caches, so it is not counted.
const usedEmptyDirectory = desktop.createDirectory();
await measureLaunch('empty', usedEmptyDirectory, EMPTY_WINDOW);
const results = [];
if (values.only !== 'restored') {
  const createDirectories = () => ({ app: desktop.createDirectory(), empty: desktop.createDirectory() });
  results.push(await compareLaunches('first launch to the tree', '3.50', SAMPLE_TREE, createDirectories));
}
if (values.only !== 'first') {
  const used = { app: await prepareRestoredLaunch(), empty: usedEmptyDirectory };
  results.push(await compareLaunches('later launch to the restored value', '2.50', RESTORED_VALUE, () => used));
  results.push(await compareLaunches('the same, to the loaded editor', '', RESTORED_EDITOR, () => used));
}

/** @param {readonly Measurement[]} runs */
const computeMedianMs = (runs) => computeMedian(runs.map(({ ms }) => ms));
printTable([
  ['median, ms', 'Zooscope', 'empty window', 'ratio', 'target'],
  ...results.map(({ name, app, empty, target }) => {
    const appMs = computeMedianMs(app);
    const emptyMs = computeMedianMs(empty);
    return [name, String(appMs), String(emptyMs), formatRatio(appMs, emptyMs), target];
  }),
]);

const groups = Object.keys(PROCESS_GROUPS);
/** @param {string} name @param {readonly Measurement[]} runs */
const toCpuRow = (name, runs) => [
  name,
  ...groups.map((group) => String(computeMedian(runs.map(({ cpuMs }) => cpuMs[group] ?? 0)))),
];
printTable([
  ['median CPU time, ms', ...groups],
  ...results.map(({ name, app }) => toCpuRow(name, app)),
  toCpuRow('empty window', results.at(-1)?.empty ?? []),
]);
cleanUpProcessesAndFiles();
