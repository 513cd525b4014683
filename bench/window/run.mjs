/// <reference lib="dom" />
/** Operates the window or the command of one checkout, and measures single steps. */
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { LOOPBACK_HOST } from '../../scripts/golden/launch.mjs';
import { createFileName } from '../far/setup.mjs';
import { startWebHostWithHomeDirectory } from '../lib/app.mjs';
import { readCpuMicros, runProgramAndMeasureUsage } from '../lib/measured-run.mjs';

const LIMIT_MS = 300_000;
const POLL_MS = 20;
const SETTLE_MS = 150;
const MAX_SETTLE_CHECKS = 20;
const MAX_CPU_MS_AT_REST = 10;

/**
 * @typedef {object} Usage
 * @property {number} ms
 * @property {number} backendMs The CPU time of `zooscope serve`, or of a command.
 * @property {number} [pageMs] The CPU time of the page's process.
 * @property {number} [frameMs] The longest frame. Chromium reports none below 50 ms.
 * @property {number} [taskMs] The CPU time of the page's longest task, which a busy machine hardly changes.
 */
/** @typedef {ReturnType<typeof createRun>} Run */
/** @typedef {Awaited<ReturnType<Run['openWindow']>>} AppWindow */
/** @typedef {import('playwright-core').Browser} Browser */
/** @typedef {import('playwright-core').Page} Page */

/** @param {Pick<Usage, 'backendMs' | 'pageMs'>} usage */
export const addCpuTimes = ({ backendMs, pageMs = 0 }) => backendMs + pageMs;

/** Playwright's locators would search the whole page, and poll only every 500 ms. @param {Page} page */
const createWaiter = (page) => (/** @type {string} */ selector, /** @type {RegExp} */ pattern) =>
  page.waitForFunction(
    (wanted) => [...document.querySelectorAll(wanted.selector)].some((each) => wanted.pattern.test(each.textContent)),
    { selector, pattern },
    { polling: POLL_MS },
  );

/** Runs in the page. */
const waitUntilDrawn = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

/** Runs in the page. The result's function returns the longest frame so far. */
function observeFrames() {
  let longestMs = 0;
  const note = (/** @type {PerformanceEntry[]} */ frames) =>
    (longestMs = Math.max(longestMs, ...frames.map(({ duration }) => duration)));
  const observer = new PerformanceObserver((list) => note(list.getEntries()));
  observer.observe({ type: 'long-animation-frame' });
  return { getLongestMs: () => note(observer.takeRecords()) };
}

/** @param {Buffer} trace */
function findLongestTaskMs(trace) {
  /** @type {{ name: string, tid: number, tdur?: number, args?: { name?: string } }[]} */
  const events = JSON.parse(trace.toString()).traceEvents;
  const threads = new Set(events.filter(({ args }) => args?.name === 'CrRendererMain').map(({ tid }) => tid));
  return events.reduce((longest, { tid, tdur = 0 }) => (threads.has(tid) ? Math.max(longest, tdur) : longest), 0) / 1e3;
}

/** @param {Browser} browser @param {Page} page @param {number} pid @param {string} [profileDirectory] */
async function createMeter(browser, page, pid, profileDirectory) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable');
  if (profileDirectory !== undefined) await devtools.send('Profiler.enable');

  async function readClocks() {
    const { metrics } = await devtools.send('Performance.getMetrics');
    const pageMs = 1e3 * (metrics.find(({ name }) => name === 'ProcessTime')?.value ?? NaN);
    return { backendMs: readCpuMicros(pid) / 1e3, pageMs };
  }

  /** The work of the start, of the previous step or of opening a dialog must not count for the next step. */
  async function waitUntilAtRest() {
    for (let checks = 0; checks < MAX_SETTLE_CHECKS; checks++) {
      const before = await readClocks();
      const after = await delay(SETTLE_MS).then(readClocks);
      if (addCpuTimes(after) - addCpuTimes(before) <= MAX_CPU_MS_AT_REST) return;
    }
  }

  /** @param {string} name @param {() => Promise<unknown>} step @returns {Promise<Usage>} */
  return async (name, step) => {
    if (profileDirectory !== undefined) await devtools.send('Profiler.start');
    await waitUntilAtRest();
    await browser.startTracing(page, { categories: ['-*', 'toplevel'] });
    const frames = await page.evaluateHandle(observeFrames);
    const start = await readClocks();
    const startMs = performance.now();

    await step();
    await page.evaluate(waitUntilDrawn);
    const ms = performance.now() - startMs;
    const end = await readClocks();

    const frameMs = await frames.evaluate(({ getLongestMs }) => getLongestMs());
    const taskMs = findLongestTaskMs(await browser.stopTracing());
    if (profileDirectory !== undefined) {
      const { profile } = await devtools.send('Profiler.stop');
      mkdirSync(profileDirectory, { recursive: true });
      writeFileSync(join(profileDirectory, `${name}.cpuprofile`), JSON.stringify(profile));
    }
    return { ms, backendMs: end.backendMs - start.backendMs, pageMs: end.pageMs - start.pageMs, frameMs, taskMs };
  };
}

/** @param {{ port: number, checkout: string, browser: Browser | undefined, profileDirectory: string | undefined }} options */
export function createRun({ port, checkout, browser, profileDirectory }) {
  const cli = join(checkout, 'out/main/cli.js');
  const home = createFileName();
  const address = `${LOOPBACK_HOST}:${port}`;
  const resources = new AsyncDisposableStack();
  /** @type {Map<string, Usage>} */
  const rows = new Map();

  /** Without `--connect`, it starts a local ensemble. */
  async function startBackend(args = ['--connect', address]) {
    const host = await startWebHostWithHomeDirectory(home, ['--port', '0', ...args], cli);
    const kill = () => process.kill(host.pid);
    process.prependOnceListener('exit', kill);
    resources.defer(() => host.stop().then(() => void process.off('exit', kill)));
    return host;
  }

  /** @param {{ url: string, pid: number }} backend */
  async function openWindow({ url, pid }) {
    if (browser === undefined) throw new Error('The browser is not running.');
    const page = await browser.newPage({
      locale: 'en-US',
      reducedMotion: 'reduce',
      viewport: { width: 1280, height: 800 },
    });
    resources.defer(() => page.close());
    page.setDefaultTimeout(LIMIT_MS);
    await page.goto(url);
    const meter = await createMeter(browser, page, pid, profileDirectory);
    const waitFor = createWaiter(page);

    /**
     * Measures from a click or a key until an element has the text.
     * @param {string} name @param {() => Promise<unknown>} act @param {string} selector @param {RegExp} text
     */
    async function measure(name, act, selector, text) {
      try {
        rows.set(name, await meter(name, () => act().then(() => waitFor(selector, text))));
      } catch (cause) {
        throw new Error(`“${name}” failed. The page shows:\n${await page.locator('body').innerText()}`, { cause });
      }
    }
    return { page, waitFor, measure };
  }

  /** Returns the command's output. Without a name, it gets no row. @param {string | null} name @param {string[]} args */
  async function runCommand(name, args, exitCode = 0) {
    process.env['ZOOSCOPE_HOME'] = home;
    const file = createFileName();
    const stdout = openSync(file, 'w');
    const flags = name && profileDirectory ? ['--cpu-prof', `--cpu-prof-dir=${join(profileDirectory, name)}`] : [];
    const running = runProgramAndMeasureUsage(process.execPath, [...flags, cli, ...args], { stdout, exitCode });
    const { ms, micros } = await running.finally(() => closeSync(stdout));
    if (name !== null) rows.set(name, { ms, backendMs: micros / 1e3 });
    return readFileSync(file, 'utf8');
  }

  return {
    port,
    address,
    rows,
    resources,
    startBackend,
    openWindow,
    runCommand,
    close: () => resources.disposeAsync(),
  };
}
