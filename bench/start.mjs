/// <reference lib="dom" />
/**
 * Measures the time from the command `zooscope serve` to a usable tree in Chromium. The tree is usable when its rows
 * are drawn and a click on a row has shown its children. On the first start the home directory is empty, so three
 * servers are created, started and filled with the sample tree. On a later start, a click on the start page starts
 * them.
 *
 * node bench/start.mjs [--runs 5] [--browser open,launched]
 *
 * Each start is measured in two browsers: one that is already open, with an empty tab and cache, and one that is
 * launched with a new profile after the command has printed its URL. For the median run, the output shows which
 * processes used the CPU in each 100 ms interval.
 */
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { serveHome } from './lib/app.mjs';
import { launchPlainTab } from './lib/plain-tab.mjs';
import { descendants } from './lib/process-tree.mjs';
import { median, printTable } from './lib/table.mjs';

const { values } = parseArgs({
  options: { runs: { type: 'string', default: '5' }, browser: { type: 'string', default: 'open,launched' } },
});

const STEP_MS = 100;
/** A newly launched browser uses the CPU for a short time. */
const SETTLE_MS = 2_000;
/** A process belongs to the first group whose pattern matches its command line. */
const WHO = {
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
 * Runs inside the page, so that round trips to the browser are not measured.
 * @param {{ later: boolean, names: string[] }} options
 */
async function usePage({ later, names: [rows = '', usable = ''] }) {
  /**
   * @param {string} selector
   * @returns {Promise<Element>} The element, after the first frame that contains it.
   */
  const drawn = (selector) =>
    new Promise((resolve) => {
      const observer = new MutationObserver(() => look());
      const look = () => {
        const found = document.querySelector(selector);
        if (found === null) return;
        observer.disconnect();
        requestAnimationFrame(() => setTimeout(() => resolve(found)));
      };
      observer.observe(document, { childList: true, subtree: true, attributes: true });
      look();
    });
  const click = (/** @type {Element} */ element) => element.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  /** @type {Marks} */
  const marks = { 'the page has come': Date.now() };
  await drawn('.window');
  marks['the window is drawn'] = Date.now();
  if (later) {
    click(await drawn('.start aside button.name'));
    marks['click on the ensemble'] = Date.now();
  }
  const twisty = await drawn('[role=tree] [data-key="/config"] .twisty');
  marks[rows] = Date.now();
  click(twisty);
  await drawn('[role=tree] [data-key^="/config/"]:not([data-key*="//"])');
  return { ...marks, [usable]: Date.now() };
}

/**
 * Samples the CPU time of each process group at every interval.
 * @returns A function that stops the sampling and returns the samples.
 */
function watchProcessors() {
  const before = new Map(descendants().map(({ pid, cpuMs }) => [pid, cpuMs]));
  const beganMs = Date.now();
  /** @type {Run['steps']} */
  const steps = [];
  const note = () => {
    const step = (steps[Math.max(0, Math.round((Date.now() - beganMs) / STEP_MS) - 1)] ??= {});
    for (const { pid, command, cpuMs } of descendants()) {
      const who = Object.entries(WHO).find(([, pattern]) => pattern.test(command))?.[0] ?? '';
      step[who] = (step[who] ?? 0) + cpuMs - (before.get(pid) ?? 0);
      before.set(pid, cpuMs);
    }
  };
  const timer = setInterval(note, STEP_MS).unref();
  return () => {
    clearInterval(timer);
    note();
    return steps;
  };
}

/**
 * Derives the servers' milestones from the modification times of their files.
 * @param {string} home @returns {Marks}
 */
function serverMarks(home) {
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
async function start(home, later, open) {
  const waiting = open ? await launchPlainTab() : null;
  if (waiting !== null) await delay(SETTLE_MS);
  const stopWatching = watchProcessors();
  const beganMs = Date.now();
  const app = await serveHome(home, ['--port', '0']);
  /** @type {Marks} */
  const marks = { 'the address is printed': Date.now() };
  const page = waiting ?? (await launchPlainTab());
  try {
    if (waiting === null) marks['the browser has a tab'] = Date.now();
    await page.goto(app.url);
    const late = delay(30_000, null, { ref: false }).then(() =>
      Promise.reject(new Error('no usable tree within 30 s')),
    );
    Object.assign(marks, await Promise.race([page.evaluate(usePage, { later, names: [ROWS, USABLE] }), late]));
    const steps = stopWatching();
    return {
      steps,
      marks: Object.fromEntries(
        Object.entries({ ...marks, ...serverMarks(home) }).map(([name, ms]) => [name, ms - beganMs]),
      ),
    };
  } finally {
    await Promise.all([app.stop(), page.close()]);
  }
}

/** @param {string} title @param {Run} run */
function printSteps(title, { marks, steps }) {
  console.log(`${title}: processor time in ms, in the median run`);
  const names = Object.keys(WHO);
  const rows = Array.from({ length: Math.floor((marks[USABLE] ?? 0) / STEP_MS) + 1 }, (_, at) => [
    String((at + 1) * STEP_MS),
    ...names.map((who) => String(steps[at]?.[who] || '')),
    Object.keys(marks)
      .filter((name) => Math.floor((marks[name] ?? NaN) / STEP_MS) === at)
      .join('; '),
  ]);
  printTable([
    ['until', ...names, 'by then'],
    ...rows,
    ['in all', ...names.map((who) => String(steps.reduce((sum, step) => sum + (step[who] ?? 0), 0)))],
  ]);
}

const table = [['ms from the command', 'address', 'rows', 'usable', 'usable, slowest']];
for (const kind of values.browser.split(',')) {
  const open = kind === 'open';
  /** @type {Record<'first' | 'later', Run[]>} */
  const runs = { first: [], later: [] };
  for (let run = 0; run < Number(values.runs); run++) {
    const home = mkdtempSync(join(tmpdir(), 'zooscope-bench-'));
    runs.first.push(await start(home, false, open));
    runs.later.push(await start(home, true, open));
    rmSync(home, { recursive: true, force: true });
  }
  for (const [which, list] of Object.entries(runs)) {
    const title = `${which} start, ${open ? 'without' : 'with'} the browser's launch`;
    const times = (/** @type {string} */ name) => list.map(({ marks }) => marks[name] ?? NaN);
    const middle = list.find(({ marks }) => marks[USABLE] === median(times(USABLE)));
    if (middle !== undefined) printSteps(title, middle);
    table.push([
      title,
      ...['the address is printed', ROWS, USABLE].map((name) => String(median(times(name)))),
      String(Math.max(...times(USABLE))),
    ]);
  }
}
printTable(table);
