/// <reference lib="dom" />
/**
 * Measures the time from the command `zooscope serve` to a usable tree in Chromium. The tree is usable when its rows
 * are drawn and a click on a row has shown its children. On the first start the home directory is empty, so three
 * servers are created, started and filled with the sample tree. On a later start, the benchmark clicks the existing
 * ensemble on the start page.
 *
 * node bench/start.mjs [--runs 5] [--browser open,launched]
 *
 * Each start is measured in two browsers. One is already open, with an empty tab and cache. The other is launched with
 * a new profile after the command has printed its URL. For the median run, the output shows which processes used the
 * CPU in each 100 ms interval.
 */
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { startWebHostWithHomeDirectory } from './lib/app.mjs';
import { launchUninstrumentedTab } from './lib/plain-tab.mjs';
import { listDescendantProcesses } from './lib/process-tree.mjs';
import { computeMedian, printTable } from './lib/table.mjs';

const { values } = parseArgs({
  options: { runs: { type: 'string', default: '5' }, browser: { type: 'string', default: 'open,launched' } },
});

const STEP_MS = 100;
/** How long to wait for a newly launched browser to become idle. */
const SETTLE_MS = 2_000;
/**
 * The groups by which CPU time is reported. A process belongs to the first group whose pattern matches its command
 * line.
 */
const PROCESS_GROUPS = {
  page: /--type=renderer(?!.*--top-chrome-webui)/,
  browser: /chrom/,
  servers: /zoo\.cfg/,
  app: / serve /,
  'guard, sample clients': /./,
};
const ROWS = 'rows are drawn';
const USABLE = 'a click has shown children';

/**
 * The wall-clock time of each milestone, by name.
 * @typedef {Record<string, number>} Marks
 */
/** @typedef {{ marks: Marks, steps: Record<string, number>[] }} Run */

/**
 * Clicks through the UI until the tree is usable, and returns the time of each milestone. This function runs inside the
 * page, so that round trips to the browser are not measured.
 * @param {{ later: boolean, names: string[] }} options
 */
async function drivePage({ later, names: [rows = '', usable = ''] }) {
  /**
   * @param {string} selector
   * @returns {Promise<Element>} The element, after the first frame that contains it.
   */
  const waitForElement = (selector) =>
    new Promise((resolve) => {
      const observer = new MutationObserver(() => check());
      const check = () => {
        const found = document.querySelector(selector);
        if (found === null) return;
        observer.disconnect();
        requestAnimationFrame(() => setTimeout(() => resolve(found)));
      };
      observer.observe(document, { childList: true, subtree: true, attributes: true });
      check();
    });
  const click = (/** @type {Element} */ element) => element.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  /** @type {Marks} */
  const marks = { 'the page has come': Date.now() };
  await waitForElement('.window');
  marks['the window is drawn'] = Date.now();
  if (later) {
    click(await waitForElement('.start aside button.name'));
    marks['click on the ensemble'] = Date.now();
  }
  const twisty = await waitForElement('[role=tree] [data-key="/config"] .twisty');
  marks[rows] = Date.now();
  click(twisty);
  await waitForElement('[role=tree] [data-key^="/config/"]:not([data-key*="//"])');
  return { ...marks, [usable]: Date.now() };
}

/**
 * Samples the CPU time of each process group at every interval.
 * @returns A function that stops the sampling and returns the samples.
 */
function startCpuSampling() {
  const before = new Map(listDescendantProcesses().map(({ pid, cpuMs }) => [pid, cpuMs]));
  const beganMs = Date.now();
  /** @type {Run['steps']} */
  const steps = [];
  const takeSample = () => {
    const step = (steps[Math.max(0, Math.round((Date.now() - beganMs) / STEP_MS) - 1)] ??= {});
    for (const { pid, command, cpuMs } of listDescendantProcesses()) {
      const group = Object.entries(PROCESS_GROUPS).find(([, pattern]) => pattern.test(command))?.[0] ?? '';
      step[group] = (step[group] ?? 0) + cpuMs - (before.get(pid) ?? 0);
      before.set(pid, cpuMs);
    }
  };
  const timer = setInterval(takeSample, STEP_MS).unref();
  return () => {
    clearInterval(timer);
    takeSample();
    return steps;
  };
}

/**
 * Derives the servers' milestones from the modification times of their files.
 * @param {string} home @returns {Marks}
 */
function readServerMarks(home) {
  const files = readdirSync(home, { recursive: true, encoding: 'utf8' });
  const written = (/** @type {RegExp} */ name) =>
    Math.max(...files.filter((file) => name.test(file)).map((file) => statSync(join(home, file)).mtimeMs));
  return { 'three servers are started': written(/running/), 'they have a leader': written(/currentEpoch$/) };
}

/**
 * @param {string} home
 * @param {boolean} later
 * @param {boolean} open Whether the browser is already open when the command starts.
 * @returns {Promise<Run>}
 */
async function measureStart(home, later, open) {
  const waiting = open ? await launchUninstrumentedTab() : null;
  if (waiting !== null) await delay(SETTLE_MS);
  const stopWatching = startCpuSampling();
  const beganMs = Date.now();
  const app = await startWebHostWithHomeDirectory(home, ['--port', '0']);
  /** @type {Marks} */
  const marks = { 'the address is printed': Date.now() };
  const page = waiting ?? (await launchUninstrumentedTab());
  try {
    if (waiting === null) marks['the browser has a tab'] = Date.now();
    await page.goto(app.url);
    const timeout = delay(30_000, null, { ref: false }).then(() =>
      Promise.reject(new Error('no usable tree within 30 s')),
    );
    Object.assign(marks, await Promise.race([page.evaluate(drivePage, { later, names: [ROWS, USABLE] }), timeout]));
    const steps = stopWatching();
    return {
      steps,
      marks: Object.fromEntries(
        Object.entries({ ...marks, ...readServerMarks(home) }).map(([name, ms]) => [name, ms - beganMs]),
      ),
    };
  } finally {
    await Promise.all([app.stop(), page.close()]);
  }
}

/** @param {string} title @param {Run} run */
function printSteps(title, { marks, steps }) {
  console.log(`${title}: processor time in ms, in the median run`);
  const names = Object.keys(PROCESS_GROUPS);
  const rows = Array.from({ length: Math.floor((marks[USABLE] ?? 0) / STEP_MS) + 1 }, (_, at) => [
    String((at + 1) * STEP_MS),
    ...names.map((group) => String(steps[at]?.[group] || '')),
    Object.keys(marks)
      .filter((name) => Math.floor((marks[name] ?? NaN) / STEP_MS) === at)
      .join('; '),
  ]);
  printTable([
    ['until', ...names, 'by then'],
    ...rows,
    ['in all', ...names.map((group) => String(steps.reduce((sum, step) => sum + (step[group] ?? 0), 0)))],
  ]);
}

const table = [['ms from the command', 'address', 'rows', 'usable', 'usable, slowest']];
for (const kind of values.browser.split(',')) {
  const open = kind === 'open';
  /** @type {Record<'first' | 'later', Run[]>} */
  const runs = { first: [], later: [] };
  for (let run = 0; run < Number(values.runs); run++) {
    const home = mkdtempSync(join(tmpdir(), 'zooscope-bench-'));
    runs.first.push(await measureStart(home, false, open));
    runs.later.push(await measureStart(home, true, open));
    rmSync(home, { recursive: true, force: true });
  }
  for (const [which, list] of Object.entries(runs)) {
    const title = `${which} start, ${open ? 'without' : 'with'} the browser's launch`;
    const times = (/** @type {string} */ name) => list.map(({ marks }) => marks[name] ?? NaN);
    const medianRun = list.find(({ marks }) => marks[USABLE] === computeMedian(times(USABLE)));
    if (medianRun !== undefined) printSteps(title, medianRun);
    table.push([
      title,
      ...['the address is printed', ROWS, USABLE].map((name) => String(computeMedian(times(name)))),
      String(Math.max(...times(USABLE))),
    ]);
  }
}
printTable(table);
