/**
 * Compares `export --consistent` with a plain export on one Apache server, while another client writes at fixed rates.
 *
 * node bench/consistent-export.mjs [--znodes 100000] [--runs 3] [--rates 0,1000,5000,20000] [--rtt-ms 0] [--gzip]
 *
 * For each rate, prints the writes per second that were sent, the median times and their ratio, the ratio of the CPU
 * times, the peak memory, and how many consistent exports converged. Half of the writes set a random znode, a tenth set
 * the root, and the rest create znodes and delete them 100 creations later. Requires a build in out/.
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
import {
  encodeCreateRequest,
  encodeMultiRequest,
  encodePathAndIntFields,
  encodeSetDataRequest,
  OpCode,
} from '../scripts/golden/raw.mjs';
import { PipelinedSession } from '../scripts/lib/pipelined-session.mjs';
import { startSlowLink } from './lib/slow-link.mjs';
import { runProgramAndMeasureUsage } from './lib/measured-run.mjs';
import { computeMedian, printTable } from './lib/table.mjs';

const { values } = parseArgs({
  options: {
    znodes: { type: 'string', default: '100000' },
    runs: { type: 'string', default: '3' },
    rates: { type: 'string', default: '0,1000,5000,20000' },
    'rtt-ms': { type: 'string', default: '0' },
    gzip: { type: 'boolean', default: false },
  },
});
const size = Number(values.znodes);
const cli = new URL('../out/main/cli.js', import.meta.url).pathname;
const ROOT = '/bench';
const CHILDREN = 1_000;
const QUEUE_LENGTH = 100;
const DATA = Buffer.alloc(100, '{"host":"10.0.0.1"} ');

process.env['ZOOSCOPE_HOME'] = join(tempWorkDirectory, 'home');

const getParent = (/** @type {number} */ n) => `${ROOT}/group-${Math.floor(n / CHILDREN)}`;
const getPath = (/** @type {number} */ n) => (n % CHILDREN === 0 ? getParent(n) : `${getParent(n)}/node-${n}`);

/** @type {string[]} */
const queue = [];
let writes = 0;

/** @param {PipelinedSession} session */
function sendWrite(session) {
  const n = Math.floor(Math.random() * size);
  const turn = writes++ % 10;
  if (turn < 6) return session.send(OpCode.setData, encodeSetDataRequest(turn === 0 ? ROOT : getPath(n), DATA));
  if (queue.length > QUEUE_LENGTH) return session.send(OpCode.delete, encodePathAndIntFields(queue.shift() ?? '', -1));
  const path = `${getParent(n)}/job-${writes}`;
  queue.push(path);
  return session.send(OpCode.create, encodeCreateRequest(path, DATA));
}

/**
 * Writes at a rate until the returned function is called, which resolves with the rate that was reached.
 * @param {PipelinedSession} session @param {number} rate
 */
function startWriting(session, rate) {
  const startMs = performance.now();
  const before = writes;
  let isStopped = false;
  const writing = (async () => {
    while (!isStopped) {
      if (writes - before < ((performance.now() - startMs) * rate) / 1000) await sendWrite(session);
      else await delay(1);
    }
  })();
  return async () => {
    isStopped = true;
    await writing;
    return ((writes - before) * 1000) / (performance.now() - startMs);
  };
}

/** Resolves with null if consistency could not be proved. @param {number} port @param {string[]} flags */
function runExport(port, ...flags) {
  const file = join(tempWorkDirectory, values.gzip ? 'export.jsonl.gz' : 'export.jsonl');
  const args = [cli, 'export', `${LOOPBACK_HOST}:${port}`, ROOT, '-o', file, '--overwrite-file', '--quiet', ...flags];
  return runProgramAndMeasureUsage(process.execPath, args).catch((/** @type {Error} */ error) => {
    if (error.message.includes('changes faster')) return null;
    throw error;
  });
}

/** @param {PipelinedSession} session @param {number} port @param {number} rate */
async function measureRate(session, port, rate) {
  const stop = startWriting(session, rate);
  const pairs = [];
  for (let n = 0; n < Number(values.runs); n++)
    pairs.push({ plain: await runExport(port, '--no-consistent'), consistent: await runExport(port, '--consistent') });
  const reached = await stop();
  const plain = pairs.flatMap((pair) => pair.plain ?? []);
  const consistent = pairs.flatMap((pair) => pair.consistent ?? []);
  const median = (/** @type {typeof plain} */ runs, /** @type {'ms' | 'micros'} */ key) =>
    runs.length === 0 ? NaN : computeMedian(runs.map((run) => run[key]));
  return [
    reached.toFixed(0),
    ...[plain, consistent].map((runs) => (median(runs, 'ms') / 1000).toFixed(1)),
    (median(consistent, 'ms') / median(plain, 'ms')).toFixed(2),
    (median(consistent, 'micros') / median(plain, 'micros')).toFixed(2),
    [plain, consistent].map((runs) => Math.max(0, ...runs.map(({ peak }) => peak / 1e6)).toFixed(0)).join('/'),
    `${consistent.length} of ${pairs.length}`,
  ];
}

try {
  const config = { snapCount: '10000000', forceSync: 'no' };
  const server = await startApacheServer({ name: 'bench', options: ['-Xmx2g', '-XX:TieredStopAtLevel=4'], config });
  const rttMs = Number(values['rtt-ms']);
  const proxy = rttMs > 0 ? await startSlowLink(server.port, rttMs) : null;
  const session = await PipelinedSession.open(LOOPBACK_HOST, server.port);
  await session.send(OpCode.create, encodeCreateRequest(ROOT, DATA));
  for (let first = 0; first < size; first += CHILDREN) {
    const paths = Array.from({ length: Math.min(CHILDREN, size - first) }, (_, n) => getPath(first + n));
    await session.send(
      OpCode.multi,
      encodeMultiRequest(paths.map((path) => [OpCode.create, encodeCreateRequest(path, DATA)])),
    );
  }
  await session.waitForReplies();
  // A new JVM is still compiling, which would slow down the export that runs first.
  if (Number(values.runs) > 1) await runExport(server.port, '--no-consistent');
  const rows = [['writes/s', 'plain, s', 'consistent, s', 'ratio', 'CPU ratio', 'peak MB', 'converged']];
  for (const rate of values.rates.split(','))
    rows.push(await measureRate(session, (proxy ?? server).port, Number(rate)));
  printTable(rows);
  await session.close();
  proxy?.close();
  await server.kill();
} finally {
  cleanUpProcessesAndFiles();
}
