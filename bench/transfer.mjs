/**
 * Compares the CLI's export and import of whole subtrees with a simple pipelined kazoo script. The two run in turns
 * against one Apache server, while a probe measures another client's latency.
 *
 * npm run bench:transfer -- [--sizes 100000,1000000] [--runs 2] [--data 100] [--no-kazoo] [--no-delete]
 *
 * For each size and program, prints the znodes per second (median of the runs), the CPU time of the program and of the
 * server, the peak resident memory, and the probe's read and write latencies (median / p99) next to those of an idle
 * server. Requires a build in out/.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { cleanUp, host, startServer, workDirectory } from '../scripts/golden/launch.mjs';
import { createBody, op } from '../scripts/golden/raw.mjs';
import { PipelinedSession } from '../scripts/lib/pipelined-session.mjs';
import { cpuMicros, measuredRun } from './lib/measured-run.mjs';
import { startProbe } from './lib/probe-client.mjs';
import { median, printTable } from './lib/table.mjs';

const { values } = parseArgs({
  options: {
    sizes: { type: 'string', default: '100000' },
    runs: { type: 'string', default: '2' },
    data: { type: 'string', default: '100' },
    'no-kazoo': { type: 'boolean', default: false },
    'no-delete': { type: 'boolean', default: false },
    heap: { type: 'string', default: '2g' },
  },
});
const cli = process.env['ZOOSCOPE_CLI'] ?? new URL('../out/main/cli.js', import.meta.url).pathname;
const script = new URL('lib/kazoo_transfer.py', import.meta.url).pathname;
const python = process.env['KAZOO_PYTHON'] ?? '/usr/bin/python3';
/** Enables the optimizing JIT compiler, as in production. The tests disable it so that servers start faster. */
const AS_USUAL = ['-XX:TieredStopAtLevel=4'];
const IDLE_MS = 2_000;
const CHILDREN = 1_000;

process.env['ZOOSCOPE_HOME'] = join(workDirectory, 'home');

/** @param {number} port @param {string} root @param {number} nodes @param {number} bytes */
async function plantPlain(port, root, nodes, bytes) {
  const session = await PipelinedSession.open(host, port);
  const data = Buffer.alloc(bytes, '{"host":"10.0.0.1"} ');
  await session.send(op.create, createBody(root, ''));
  for (let n = 1, parent = ''; n < nodes; n++) {
    const group = Math.floor(n / CHILDREN);
    if (n % CHILDREN === 0 || parent === '') parent = `${root}/group-${group}`;
    await session.send(op.create, createBody(n % CHILDREN === 0 || n === 1 ? parent : `${parent}/node-${n}`, data));
  }
  await session.close();
}

const times = (/** @type {number[]} */ [half, most]) => `${half?.toFixed(1)}/${most?.toFixed(1)}`;

/** @typedef {{ ms: number, peak: number, micros: number, serverMicros: number, read: number[], write: number[] }} Run */

/** @param {ReadonlyMap<string, readonly Run[]>} rows @param {number} size */
function report(rows, size) {
  printTable([
    ['', 'nodes/s', 'µs a node', "the server's", 'peak MB', "another's read, ms", 'write'],
    ...[...rows].map(([name, runs]) => [
      name,
      median(runs.map(({ ms }) => (size * 1000) / ms)).toFixed(0),
      median(runs.map(({ micros }) => micros / size)).toFixed(0),
      median(runs.map(({ serverMicros }) => serverMicros / size)).toFixed(0),
      Math.max(...runs.map(({ peak }) => peak / 1e6)).toFixed(0),
      times([0, 1].map((at) => median(runs.map(({ read }) => read[at] ?? NaN)))),
      times([0, 1].map((at) => median(runs.map(({ write }) => write[at] ?? NaN)))),
    ]),
  ]);
  for (const what of ['export', 'import']) {
    const ours = rows.get(`zooscope ${what}`);
    const theirs = rows.get(`kazoo ${what}`);
    if (ours && theirs)
      console.log(
        `${what}, run by run: ${ours.map(({ ms }, n) => ((theirs[n]?.ms ?? NaN) / ms).toFixed(1)).join(', ')} times kazoo's rate`,
      );
  }
}

/** @param {{ port: number, pid(): number }} server @param {number} size */
async function measureSize({ port, pid }, size) {
  const connect = `${host}:${port}`;
  const root = `/bench-${size}`;
  await plantPlain(port, root, size, Number(values.data));
  const probe = await startProbe(host, port);
  await delay(IDLE_MS);
  const idle = probe.take();
  console.log(
    `\n${size} nodes of ${values.data} bytes; another client, idle: read ${times(idle.read)} ms, write ${times(idle.write)} ms`,
  );
  /** @type {Map<string, Run[]>} */
  const rows = new Map();
  const run = async (/** @type {string} */ name, /** @type {string} */ command, /** @type {string[]} */ args) => {
    probe.take();
    const before = cpuMicros(pid());
    const measured = await measuredRun(command, args);
    rows.set(name, [
      ...(rows.get(name) ?? []),
      { ...measured, ...probe.take(), serverMicros: cpuMicros(pid()) - before },
    ]);
  };
  const zooscope = (/** @type {string} */ name, /** @type {string[]} */ args) =>
    run(`zooscope ${name}`, process.execPath, [cli, ...args, '--quiet']);
  const kazoo = (/** @type {string} */ name, /** @type {string[]} */ args) =>
    run(`kazoo ${name}`, python, [script, ...args]);
  // Warm up the server. A new JVM is still compiling its read path, which would slow down the program that runs first.
  if (!values['no-kazoo'])
    await measuredRun(process.execPath, [
      cli,
      'export',
      connect,
      root,
      '-o',
      join(workDirectory, `warm-${size}`),
      '--quiet',
    ]);
  for (let n = 0; n < Number(values.runs); n++) {
    const ours = join(workDirectory, `ours-${n}`);
    const theirs = join(workDirectory, `theirs-${n}`);
    await zooscope('export', ['export', connect, root, '-o', ours]);
    if (!values['no-kazoo']) await kazoo('export', ['export', connect, root, theirs]);
    await zooscope('import', ['import', ours, connect, `${root}-ours-${n}`]);
    if (!values['no-kazoo']) await kazoo('import', ['import', theirs, connect, `${root}-theirs-${n}`]);
    rmSync(ours, { force: true });
    rmSync(theirs, { force: true });
  }
  if (!values['no-delete']) await zooscope('delete', ['delete', connect, root, '--recursive', '--yes']);
  await probe.stop();
  report(rows, size);
}

try {
  for (const size of values.sizes.split(',').map(Number)) {
    const server = await startServer({
      name: `bench-${size}`,
      options: [`-Xmx${values.heap}`, ...AS_USUAL],
      config: { snapCount: '1000000' },
    });
    await measureSize(server, size);
    await server.kill();
  }
} finally {
  cleanUp();
}
