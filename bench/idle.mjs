/**
 * Measures the CPU time and memory of the desktop app at rest, after a first launch: three local servers and their demo
 * clients run, and the Overview is open. The baseline is an empty Electron window.
 *
 *   node bench/idle.mjs [--settle SECONDS] [--seconds SECONDS] [--no-baseline] [--app CHECKOUT]
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { startDesktop } from './lib/desktop.mjs';
import { formatRatio, printTable } from './lib/table.mjs';

const { values: options } = parseArgs({
  options: {
    app: { type: 'string' },
    settle: { type: 'string', default: '40' },
    seconds: { type: 'string', default: '30' },
    'no-baseline': { type: 'boolean', default: false },
  },
});
const SETTLE_MS = Number(options.settle) * 1000;
const SAMPLE_MS = Number(options.seconds) * 1000;
/** An empty window has nothing to warm up, so it needs less time. */
const BASELINE_MS = 5_000;

/** @typedef {Awaited<ReturnType<Awaited<ReturnType<typeof startDesktop>>['launch']>>} App */

/** @param {App} app @param {{ pid: number, command: string }} process */
function nameProcess(app, { pid, command }) {
  if (pid === app.pid) return 'main';
  // A child of a zygote can keep the zygote's command line, so it is recognised by its threads.
  const { stdout: threads } = spawnSync('sh', ['-c', `cat /proc/${pid}/task/*/comm`], { encoding: 'utf8' });
  if (/^VizCompositor/m.test(threads)) return 'gpu-process';
  if (/^Compositor$/m.test(threads)) return 'renderer';
  return /--type=(\S+)/.exec(command)?.[1] ?? /\b(guard|server)\b/.exec(command)?.[1] ?? 'other';
}

/** Returns the user and system time, which Linux counts in ticks of 10 ms. @param {number} pid */
function readCpuMs(pid) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ');
  return (Number(fields[11]) + Number(fields[12])) * 10;
}

/** @param {number} pid */
const readPssMb = (pid) => Number(/^Pss: +(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))?.[1]) / 1024;

/** Returns each process's share of one core in percent, and its PSS at the end. @param {App} app @param {number} ms */
async function sample(app, ms) {
  const before = new Map(app.listProcesses().map(({ pid }) => [pid, readCpuMs(pid)]));
  await delay(ms);
  return app.listProcesses().map((each) => ({
    name: nameProcess(app, each),
    cpu: (100 * (readCpuMs(each.pid) - (before.get(each.pid) ?? 0))) / ms,
    pss: readPssMb(each.pid),
  }));
}

/** @param {App} app @param {() => boolean} condition @param {string} description */
async function waitInPage(app, condition, description) {
  for (const deadline = Date.now() + 60_000; !(await app.page.evaluate(condition)); await delay(250))
    if (Date.now() > deadline) throw new Error(`Timed out while waiting for ${description}.`);
}

/** @param {Awaited<ReturnType<typeof sample>>} rows @param {'cpu' | 'pss'} field @param {string} [name] */
const sum = (rows, field, name) =>
  rows.filter((row) => name === undefined || row.name === name).reduce((total, row) => total + row[field], 0);

const desktop = await startDesktop(options.app);
const app = await desktop.launch('app');
await waitInPage(app, () => document.querySelectorAll('ul.cards > li').length === 3, 'three servers in the Overview');
await delay(SETTLE_MS);
const visible = await sample(app, SAMPLE_MS);
desktop.run('xdotool', ['getactivewindow', 'windowminimize']);
await waitInPage(app, () => document.hidden, 'the window to be minimized');
await delay(2_000);
const minimized = await sample(app, SAMPLE_MS);
await app.quit();

/** @param {string} [name] */
const formatRow = (name) => [
  name ?? 'all',
  String(visible.filter((row) => name === undefined || row.name === name).length),
  ...[visible, minimized].map((rows) => sum(rows, 'cpu', name).toFixed(2)),
  ...[visible, minimized].map((rows) => sum(rows, 'pss', name).toFixed(0)),
];
printTable([
  ['process', 'count', 'CPU %', 'minimized', 'PSS MB', 'minimized'],
  ...[...new Set(visible.map(({ name }) => name)), undefined].map(formatRow),
]);

if (!options['no-baseline']) {
  const empty = await desktop.launch('empty');
  await delay(BASELINE_MS);
  const baseline = await sample(empty, BASELINE_MS);
  await empty.quit();
  console.log(
    `An empty window uses ${sum(baseline, 'cpu').toFixed(2)}% of a core and ${sum(baseline, 'pss').toFixed(0)} MB. ` +
      `The app uses ${formatRatio(sum(visible, 'pss'), sum(baseline, 'pss'))} times its memory.`,
  );
}
