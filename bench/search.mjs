/**
 * Compares searches by name and by value on one Apache server with the method that zk_shell uses. Also measures another
 * client's latency during a search, and the UI's frame times while hits stream in. `lib/name-search.mjs` compares a
 * search by name with other clients.
 *
 * npm run bench:search -- [--parts 20] [--only names|commands|window]
 *
 * A part is a subtree of 50,000 znodes of 100 bytes each. kazoo searches only one part, because the whole tree would
 * take 15 minutes. Zooscope searches one part and then the whole tree. Requires a build in out/.
 */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import {
  cleanUpProcessesAndFiles,
  LOOPBACK_HOST,
  startApacheServer,
  tempWorkDirectory,
} from '../scripts/golden/launch.mjs';
import { encodeCreateRequest, OpCode } from '../scripts/golden/raw.mjs';
import { PipelinedSession } from '../scripts/lib/pipelined-session.mjs';
import { launchBrowser, startWebHost } from './lib/app.mjs';
import { runProgramAndMeasureUsage } from './lib/measured-run.mjs';
import { compareNameSearches } from './lib/name-search.mjs';
import { startLatencyProbe } from './lib/probe-client.mjs';
import { printTable } from './lib/table.mjs';

const { values } = parseArgs({ options: { parts: { type: 'string', default: '20' }, only: { type: 'string' } } });
const cli = new URL('../out/main/cli.js', import.meta.url).pathname;
const script = new URL('lib/kazoo_search.py', import.meta.url).pathname;
const python = process.env['KAZOO_PYTHON'] ?? '/usr/bin/python3';
const PART_NODES = 50_000;
const GROUP_NODES = 1_000;
const PART = '/bench/part-0';
const totalNodes = Number(values.parts) * PART_NODES;

process.env['ZOOSCOPE_HOME'] = join(tempWorkDirectory, 'home');

/** @param {number} port */
async function createTestTree(port) {
  const session = await PipelinedSession.open(LOOPBACK_HOST, port);
  await session.send(OpCode.create, encodeCreateRequest('/bench', ''));
  for (let n = 0; n < totalNodes; n++) {
    const part = `/bench/part-${Math.floor(n / PART_NODES)}`;
    const group = `${part}/group-${Math.floor(n / GROUP_NODES)}`;
    if (n % PART_NODES === 0) await session.send(OpCode.create, encodeCreateRequest(part, ''));
    await session.send(
      OpCode.create,
      encodeCreateRequest(n % GROUP_NODES === 0 ? group : `${group}/node-${n}`, `{"host":"db-${n % 997}"}`.padEnd(100)),
    );
  }
  await session.close();
}

/** @param {number} port */
async function measureCommands(port) {
  const connect = `${LOOPBACK_HOST}:${port}`;
  const buildZooscopeCommand = (/** @type {string} */ verb, /** @type {string[]} */ ...args) => [
    process.execPath,
    cli,
    verb,
    connect,
    ...args,
    '--quiet',
  ];
  const probe = await startLatencyProbe(LOOPBACK_HOST, port);
  const takeProbeLatencies = () => {
    const { read, write } = probe.take();
    return [read, write].map((times) => times.map((ms) => ms.toFixed(1)).join(' / '));
  };
  await delay(4_000);
  const rows = [
    ['', 'nodes', 's', 'nodes/s', 'peak MB', 'other reads, median / p99 ms', 'other writes'],
    ['idle', '', '', '', '', ...takeProbeLatencies()],
  ];
  const run = async (
    /** @type {string} */ name,
    /** @type {number} */ nodes,
    /** @type {string[]} */ [command = '', ...args],
  ) => {
    const { ms, peak } = await runProgramAndMeasureUsage(command, args);
    rows.push([
      name,
      String(nodes),
      (ms / 1000).toFixed(1),
      ((nodes * 1000) / ms).toFixed(0),
      (peak / 1e6).toFixed(0),
      ...takeProbeLatencies(),
    ]);
  };
  for (const [by = '', text = ''] of [
    ['name', 'node-777'],
    ['value', 'db-777'],
  ]) {
    await run(`kazoo by ${by}`, PART_NODES, [python, script, by, connect, PART, text]);
    await run(`zooscope by ${by}`, PART_NODES, buildZooscopeCommand('find', PART, `${by} ${text}`));
    await run(`zooscope by ${by}`, totalNodes, buildZooscopeCommand('find', '/bench', `${by} ${text}`));
  }
  await run('zooscope du --sample', totalNodes, buildZooscopeCommand('du', '/bench', '--sample'));
  await probe.stop();
  printTable(rows);
}

/**
 * Runs in the page. Starts the search, and returns the time to the first hit and the duration of each frame until the
 * search ends.
 */
function measureSearchFrames() {
  return new Promise((resolve) => {
    const began = performance.now();
    const seen = { firstMs: 0, frames: /** @type {number[]} */ ([]) };
    let last = 0;
    const onFrame = (/** @type {number} */ now) => {
      if (last > 0) seen.frames.push(now - last);
      last = now;
      if (document.querySelector('.hits [role=option]') !== null) seen.firstMs ||= performance.now() - began;
      if (document.querySelector('.search .progress.over') === null) requestAnimationFrame(onFrame);
      else resolve(seen);
    };
    document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
    requestAnimationFrame(onFrame);
  });
}

/** @param {number} port */
async function measureWindow(port) {
  const [app, browser] = await Promise.all([startWebHost(`${LOOPBACK_HOST}:${port}`), launchBrowser()]);
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, locale: 'en-US' });
    await page.goto(app.url);
    await page
      .getByRole('button', { name: /^Search/ })
      .first()
      .click();
    const rows = [['in the window', 'hits', 'first after ms', 'frames', 'longest ms', 'over 50 ms']];
    for (const [pace = '', filter = ''] of [
      ['Throttled', 'value db-7'],
      ['Full speed', 'value db-7'],
      ['Full speed', 'value host'],
    ]) {
      await page.getByRole('radio', { name: pace }).click();
      await page.getByRole('combobox', { name: 'Filter' }).fill(`below ${PART} ${filter}`);
      await delay(4_000);
      const { firstMs, frames } = /** @type {{ firstMs: number, frames: number[] }} */ (
        await page.evaluate(measureSearchFrames)
      );
      const hits = await page.locator('.search .view-summary').innerText();
      rows.push([
        `${pace}: ${filter}`,
        hits,
        ...[firstMs, frames.length, Math.max(...frames), frames.filter((ms) => Math.round(ms) > 50).length].map(
          (value) => value.toFixed(0),
        ),
      ]);
    }
    printTable(rows);
  } finally {
    await browser.close();
    await app.stop();
  }
}

try {
  const server = await startApacheServer({
    name: 'bench-search',
    options: ['-Xmx3g', '-XX:TieredStopAtLevel=4'],
    config: { snapCount: '10000000' },
  });
  const { only } = values;
  if (only === undefined || only === 'names') await compareNameSearches(cli, server.port);
  if (only !== 'names') await createTestTree(server.port);
  if (only === undefined || only === 'commands') await measureCommands(server.port);
  if (only === undefined || only === 'window') await measureWindow(server.port);
  await server.kill();
} finally {
  cleanUpProcessesAndFiles();
}
