/**
 * Compares the CLI's export and import of whole subtrees with a simple pipelined kazoo script, and every kind of
 * recursive delete with the import. All run in turns against one Apache server, while a probe measures another client's
 * latency. The window's last deletion is undone, and the benchmark fails unless that restores the tree.
 *
 * npm run bench:transfer -- [--znodes 100000] [--runs 1]
 *
 * For each operation, prints the znodes per second (median of the runs), the CPU time of the program and of the server,
 * the peak resident memory, and the probe's read and write latencies (median / p99) next to those of an idle server.
 * The window's CPU time and memory are those of its main process. ZooKeeper cannot batch getACL, so the
 * row "bare getACL" is the limit for export and for the window's preview. Requires a build in out/.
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
import { encodeCreateRequest, encodeString, OpCode } from '../scripts/golden/raw.mjs';
import { PipelinedSession } from '../scripts/lib/pipelined-session.mjs';
import { readCpuMicros, readPeakBytes, runProgramAndMeasureUsage } from './lib/measured-run.mjs';
import { startLatencyProbe } from './lib/probe-client.mjs';
import { computeMedian, printTable } from './lib/table.mjs';
import { MAX_WINDOW_DELETE_NODES } from './lib/window-connection.mjs';
import { openConnectedWindow } from './lib/window-delete.mjs';

const { values } = parseArgs({
  options: {
    znodes: { type: 'string', default: '100000' },
    runs: { type: 'string', default: '1' },
  },
});
const size = Number(values.znodes);
const runs = Number(values.runs);
const cli = new URL('../out/main/cli.js', import.meta.url).pathname;
const script = new URL('lib/kazoo_transfer.py', import.meta.url).pathname;
const python = process.env['KAZOO_PYTHON'] ?? '/usr/bin/python3';
/** Enables the optimizing JIT compiler, as in production. The tests disable it so that servers start faster. */
const PRODUCTION_JVM_OPTIONS = ['-XX:TieredStopAtLevel=4'];
const IDLE_MS = 2_000;
const CHILDREN = 1_000;
const DATA_BYTES = 100;

process.env['ZOOSCOPE_HOME'] = join(tempWorkDirectory, 'home');

/** Yields the paths of the test tree, parents first. @param {string} root */
function* listPaths(root) {
  yield root;
  for (let n = 1; n < size; n++) {
    const parent = `${root}/group-${Math.floor(n / CHILDREN)}`;
    yield n % CHILDREN === 0 || n === 1 ? parent : `${parent}/node-${n}`;
  }
}

/**
 * Sends one request for each znode over a bare pipelined socket.
 * @param {number} port @param {string} root @param {number} opCode @param {(path: string) => Uint8Array} encode
 */
async function sendForEachZnode(port, root, opCode, encode) {
  const startMs = performance.now();
  const startUsage = process.cpuUsage();
  const session = await PipelinedSession.open(LOOPBACK_HOST, port);
  for (const path of listPaths(root)) await session.send(opCode, encode(path));
  await session.close();
  const { user, system } = process.cpuUsage(startUsage);
  return { ms: performance.now() - startMs, peak: readPeakBytes(process.pid), micros: user + system };
}

const formatLatencies = (/** @type {number[]} */ [p50, p99]) => `${p50?.toFixed(1)}/${p99?.toFixed(1)}`;

/** @typedef {{ ms: number, peak: number, micros: number, serverMicros: number, read: number[], write: number[] }} Run */

/** @param {ReadonlyMap<string, readonly Run[]>} rows */
function report(rows) {
  printTable([
    ['', 'znodes/s', 'CPU µs/znode', 'server', 'peak MB', "probe's read, ms", 'write'],
    ...[...rows].map(([name, runs]) => [
      name,
      computeMedian(runs.map(({ ms }) => (size * 1000) / ms)).toFixed(0),
      computeMedian(runs.map(({ micros }) => micros / size)).toFixed(0),
      computeMedian(runs.map(({ serverMicros }) => serverMicros / size)).toFixed(0),
      Math.max(...runs.map(({ peak }) => peak / 1e6)).toFixed(0),
      formatLatencies([0, 1].map((at) => computeMedian(runs.map(({ read }) => read[at] ?? NaN)))),
      formatLatencies([0, 1].map((at) => computeMedian(runs.map(({ write }) => write[at] ?? NaN)))),
    ]),
  ]);
  const getMs = (/** @type {string} */ name) => computeMedian((rows.get(name) ?? []).map(({ ms }) => ms));
  const printRatio = (/** @type {string[]} */ names, /** @type {string} */ baseline) => {
    if (!names.every((name) => rows.has(name))) return;
    const ratio = getMs(baseline) / names.reduce((sum, name) => sum + getMs(name), 0);
    console.log(`${names.join(' + ')}: ${ratio.toFixed(2)} times the rate of ${baseline}`);
  };
  printRatio(['export'], 'kazoo export');
  printRatio(['export'], 'bare getACL');
  printRatio(['import'], 'kazoo import');
  for (const names of [['delete'], ['delete --where'], ['window delete'], ['window preview', 'window delete']])
    printRatio(names, 'import');
  printRatio(['window undo'], 'import');
}

/** @param {{ port: number, pid: () => number }} server */
async function measure({ port, pid }) {
  const connect = `${LOOPBACK_HOST}:${port}`;
  const root = '/bench';
  const data = Buffer.alloc(DATA_BYTES, '{"host":"10.0.0.1"} ');
  await sendForEachZnode(port, root, OpCode.create, (path) => encodeCreateRequest(path, data));
  const probe = await startLatencyProbe(LOOPBACK_HOST, port);
  await delay(IDLE_MS);
  const { read, write } = probe.take();
  console.log(
    `${size} znodes of ${DATA_BYTES} bytes; idle server: read ${formatLatencies(read)} ms, write ${formatLatencies(write)} ms`,
  );
  /** @type {Map<string, Run[]>} */
  const rows = new Map();
  /** @type {RecordRun} */
  const record = async (name, work) => {
    probe.take();
    const before = readCpuMicros(pid());
    const run = { ...(await work()), ...probe.take(), serverMicros: readCpuMicros(pid()) - before };
    rows.set(name, [...(rows.get(name) ?? []), run]);
  };
  const file = join(tempWorkDirectory, 'export');
  // Warm up the server. A new JVM is still compiling, which would slow down the program that runs first.
  await zooscope('export', connect, root, '-o', file);
  await zooscope('import', file, connect, '/warm');
  await zooscope('delete', connect, '/warm', '--recursive', '--yes');
  for (let n = 0; n < runs; n++) {
    await record('export', () => zooscope('export', connect, root, '-o', `${file}-${n}`));
    await record('bare getACL', () => sendForEachZnode(port, root, OpCode.getACL, encodeString));
    await record('kazoo export', () => kazoo('export', connect, root, `${file}-kazoo`));
    await record('import', () => zooscope('import', file, connect, `/copy-${n}`));
    await record('kazoo import', () => kazoo('import', `${file}-kazoo`, connect, '/kazoo'));
    await record('delete', () => zooscope('delete', connect, '/kazoo', '--recursive', '--yes'));
  }
  if (size <= MAX_WINDOW_DELETE_NODES) await measureWindow(connect, record);
  const lastCopy = `/copy-${runs - 1}`;
  await zooscope('diff', connect, root, connect, lastCopy);
  const filter = ['--where', 'age > 1 s', '--archive', `${file}-archive`];
  await record('delete --where', () => zooscope('delete', connect, lastCopy, ...filter, '--yes'));
  await probe.stop();
  report(rows);
}

/** @typedef {(name: string, work: () => Promise<Pick<Run, 'ms' | 'peak' | 'micros'>>) => Promise<void>} RecordRun */

/** Deletes the imported copies in the window, and restores the last one. @param {string} connect @param {RecordRun} record */
async function measureWindow(connect, record) {
  const window = await openConnectedWindow(connect);
  const recordStep = (/** @type {string} */ name, /** @type {() => Promise<unknown>} */ work) =>
    record(`window ${name}`, async () => {
      const startMs = performance.now();
      const startMicros = readCpuMicros(window.pid);
      await work();
      const micros = readCpuMicros(window.pid) - startMicros;
      return { ms: performance.now() - startMs, peak: readPeakBytes(window.pid), micros };
    });
  for (let n = 0; n < runs; n++) {
    let preview = { token: '', nodes: 0 };
    await recordStep('preview', async () => (preview = await window.preview(`/copy-${n}`)));
    await recordStep('delete', () => window.delete(`/copy-${n}`, preview));
  }
  await recordStep('undo', () => window.undoLastOperation());
  await window.quit();
}

const zooscope = (/** @type {string[]} */ ...args) =>
  runProgramAndMeasureUsage(process.execPath, [cli, ...args, '--quiet']);
const kazoo = (/** @type {string[]} */ ...args) => runProgramAndMeasureUsage(python, [script, ...args]);

try {
  const options = ['-Xmx2g', ...PRODUCTION_JVM_OPTIONS];
  const server = await startApacheServer({ name: 'bench', options, config: { snapCount: '1000000' } });
  await measure(server);
  await server.kill();
} finally {
  cleanUpProcessesAndFiles();
}
