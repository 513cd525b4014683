/// <reference lib="dom" />
/**
 * Measures whether long work stalls the desktop app. During an export, a search, a backup verification and the opening
 * of a data directory, it records the window's longest frame and the longest round trip of a trivial backend call. That
 * round trip includes the delay of the main process's event loop, which also sends the session heartbeats.
 *
 * node bench/responsiveness.mjs [--znodes 100000] [--port PORT]
 *
 * With `--port`, it uses a server on the loopback interface that already has the znodes, such as /wide100000.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { cleanUpProcessesAndFiles, startApacheServer, tempWorkDirectory } from '../scripts/golden/launch.mjs';
import { launchConnectedApp } from './lib/connected-app.mjs';
import { startDesktop } from './lib/desktop.mjs';
import { createZnodeWithManyChildren } from './lib/populate.mjs';
import { formatRatio, printTable } from './lib/table.mjs';
import { writeLargeDataDir } from './lib/write-data-dir.mjs';

/** @typedef {import('./lib/connected-app.mjs').BenchWindow & { stopSampling: () => Stalls }} SampledWindow */
/** @typedef {{ frameMs: number, callMs: number }} Stalls */

const { values } = parseArgs({ options: { znodes: { type: 'string', default: '100000' }, port: { type: 'string' } } });
const znodes = Number(values.znodes);
const path = `/wide${znodes}`;
const CLI = join(import.meta.dirname, '../out/main/cli.js');
const IDLE_MS = 3_000;
const POLL_MS = 200;
const LOG_BYTES_PER_ZNODE = 500;

/** Records the longest frame and the longest call in the page, until `stopSampling` is called. */
function startSampling() {
  const page = /** @type {SampledWindow} */ (/** @type {unknown} */ (window));
  const longest = { frameMs: 0, callMs: 0 };
  let isRunning = true;
  let lastFrameMs = performance.now();
  const onFrame = () => {
    longest.frameMs = Math.max(longest.frameMs, performance.now() - lastFrameMs);
    lastFrameMs = performance.now();
    if (isRunning) requestAnimationFrame(onFrame);
  };
  const ping = async () => {
    const sentMs = performance.now();
    await page.callBackend('settings.get', {});
    longest.callMs = Math.max(longest.callMs, performance.now() - sentMs);
    if (isRunning) setTimeout(() => void ping(), 10);
  };
  requestAnimationFrame(onFrame);
  void ping();
  page.stopSampling = () => {
    isRunning = false;
    return longest;
  };
}

/**
 * Runs in the page. It reads the displayed text, because a listener for the backend's reply would receive a copy of
 * every hit and slow the page down.
 * @returns {Promise<number>} The number of scanned znodes, when the search has ended.
 */
function waitForSearch() {
  return new Promise((resolve) => {
    const timer = setInterval(() => {
      const count = /Scanned ([\d,]+) znodes at/.exec(document.body.textContent)?.[1];
      if (count === undefined) return;
      clearInterval(timer);
      resolve(Number(count.replaceAll(',', '')));
    }, 200);
  });
}

async function startPopulatedServer() {
  const { port } = await startApacheServer({ name: 'busy', options: ['-Dzookeeper.forceSync=no', '-Xmx2g'] });
  await createZnodeWithManyChildren(port, path, znodes);
  return port;
}

/** Writes a data directory and its backup archive, and returns a directory with the desktop user's copies of both. */
function prepareFiles() {
  const staged = desktop.createDirectory();
  const source = join(staged, 'version-2');
  const archive = join(staged, 'archive');
  writeLargeDataDir(source, znodes, znodes * LOG_BYTES_PER_ZNODE);
  const env = { ...process.env, ZOOSCOPE_HOME: join(tempWorkDirectory, 'home') };
  execFileSync(process.execPath, [CLI, 'backup', 'run', source, '--to', archive], { env, stdio: 'pipe' });
  execFileSync('chmod', ['-R', 'a+rX', staged]);
  const directory = desktop.createDirectory();
  desktop.run('cp', ['-r', source, archive, directory]);
  return directory;
}

process.once('exit', cleanUpProcessesAndFiles);
const desktop = await startDesktop();
const files = prepareFiles();
const port = values.port === undefined ? await startPopulatedServer() : Number(values.port);
const { page, connectionId, quit } = await launchConnectedApp(desktop, port);

/** Calls the backend, and returns its result with every bigint as a string. @param {string} command */
const call = (command, params = {}) =>
  page.evaluate(
    async (request) => {
      const { callBackend } = /** @type {SampledWindow} */ (/** @type {unknown} */ (window));
      const result = await callBackend(request.command, request.params);
      return JSON.parse(JSON.stringify(result, (_, value) => (typeof value === 'bigint' ? String(value) : value)));
    },
    { command, params },
  );

async function runExport() {
  const target = { file: join(files, 'export.jsonl.gz'), compression: 'gzip', overwriteFile: false };
  const work = { kind: 'export', connectionId, path, ephemerals: true, acl: true, ...target };
  let job = await call('jobs.read', { work, dryRun: false });
  while (job.endedAtMs === null) [job] = await delay(POLL_MS).then(() => call('jobs.list'));
  if (job.state !== 'done' || job.nodes <= znodes) throw new Error(`The export failed: ${JSON.stringify(job)}`);
}

/** Opens the Search view, and types a filter that reads every znode's data and matches every name. */
async function typeSearch() {
  desktop.run('xdotool', ['key', 'ctrl+shift+f']);
  await delay(IDLE_MS / 2);
  await page.call('Input.insertText', { text: `below ${path} not value secret` });
  await delay(IDLE_MS / 3);
}

async function runSearch() {
  const finished = page.evaluate(waitForSearch);
  await page.call('Input.dispatchKeyEvent', { type: 'keyDown', key: 'Enter', windowsVirtualKeyCode: 13, text: '\r' });
  const scanned = await Promise.race([finished, delay(120_000, 0, { ref: false })]);
  if (scanned < znodes) throw new Error(`The search read only ${scanned} znodes.`);
}

async function runVerification() {
  const archive = join(files, 'archive');
  await call('backup.verify', { archive, identityFile: '' });
  while ((await call('backup.tasks')).some((/** @type {any} */ task) => task.isRunning)) await delay(POLL_MS);
  const [result] = (await call('backup.describe', { archive })).verifications;
  if (result?.outcome !== 'restored') throw new Error(`The verification failed: ${JSON.stringify(result)}`);
}

async function openDataDirectory() {
  const opened = await call('connections.openFile', { file: join(files, 'version-2') });
  await call('tree.countNodes', { connectionId: opened.connectionId, path: '/' });
}

/** @param {string} name @param {() => Promise<unknown>} work */
async function measure(name, work) {
  await page.evaluate(startSampling);
  const startMs = performance.now();
  await work();
  const seconds = (performance.now() - startMs) / 1000;
  // The window shows the result after the work has ended.
  await delay(POLL_MS);
  const stalls = await page.evaluate(() =>
    /** @type {SampledWindow} */ (/** @type {unknown} */ (window)).stopSampling(),
  );
  return { name, seconds, ...stalls };
}

await delay(IDLE_MS);
const rest = await measure('at rest', () => delay(IDLE_MS));
const results = [rest, await measure('export', runExport)];
await typeSearch();
results.push(await measure('search', runSearch));
results.push(await measure('backup verification', runVerification));
results.push(await measure('opening a data directory', openDataDirectory));
await quit();
printTable([
  [`${znodes} znodes`, 'seconds', 'longest frame, ms', 'times at rest', 'longest call, ms', 'times at rest'],
  ...results.map(({ name, seconds, frameMs, callMs }) => [
    name,
    seconds.toFixed(1),
    frameMs.toFixed(0),
    formatRatio(frameMs, rest.frameMs),
    callMs.toFixed(0),
    formatRatio(callMs, rest.callMs),
  ]),
]);
process.exit();
