/// <reference lib="dom" />
/**
 * From the command `zooscope serve` to a usable tree in Chromium: its rows are drawn, and a click on one has shown its
 * children. At the first start, on an empty home, three servers are made, started and given the sample tree; at a later
 * one they are started by a click on the start page.
 *
 *     node bench/start.mjs [--runs 5] [--browser open,launched]
 *
 * Each is measured in a browser that is open, with an empty tab and an empty cache, and in one that is launched when the
 * command has printed its address, with a new profile. For the median run it lists where each 100 ms goes.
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
/** A new browser is busy with itself for a moment. */
const SETTLE_MS = 2_000;
/** Who a process is, by the first that its command line fits. */
const WHO = {
  page: /--type=renderer(?!.*--top-chrome-webui)/,
  browser: /chrom/,
  servers: /zoo\.cfg/,
  app: / serve /,
  'guard, sample clients': /./,
};
const ROWS = 'rows are drawn';
const USABLE = 'a click has shown children';

/** @typedef {Record<string, number>} Marks when what happened, by the wall clock */
/** @typedef {{ marks: Marks, steps: Record<string, number>[] }} Run */

/** Within the page, so that no message to and from the browser is in the figures. @param {{ later: boolean, names: string[] }} how */
async function usePage({ later, names: [rows = '', usable = ''] }) {
  /** @param {string} selector @returns {Promise<Element>} after the frame that has it */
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

/** Notes who had the processors in each step. @returns what ends it, and gives the steps */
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

/** From the times of the servers' files. @param {string} home @returns {Marks} */
function serverMarks(home) {
  const files = readdirSync(home, { recursive: true, encoding: 'utf8' });
  const written = (/** @type {RegExp} */ name) =>
    Math.max(...files.filter((file) => name.test(file)).map((file) => statSync(join(home, file)).mtimeMs));
  return { 'three servers are started': written(/running/), 'they have a leader': written(/currentEpoch$/) };
}

/** @param {string} home @param {boolean} later @param {boolean} open whether the browser is @returns {Promise<Run>} */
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
