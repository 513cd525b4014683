/** Measures the latency of another client that is connected directly to the same server. */
import { setTimeout as delay } from 'node:timers/promises';
import { LOOPBACK_HOST } from '../../scripts/golden/launch.mjs';
import { encodeMultiRequest, encodePathAndWatchFlag, encodeSetDataRequest, OpCode } from '../../scripts/golden/raw.mjs';
import { PipelinedSession } from '../../scripts/lib/pipelined-session.mjs';
import { computeMedian, computeQuantile, startTable } from '../lib/table.mjs';
import { startHelper } from './helper-process.mjs';
import { checkCount, createFileName } from './setup.mjs';

const REST_MS = 3_000;
const STALL_MS = 500;
const STALL_INTERVAL_MS = 2_000;
const BURST_SIZES = [128, 256, 512, 1_024, 2_048];
/** Bursts of one size are repeated for this long. */
const BURST_SERIES_MS = 3_000;
const BURST_PAUSE_MS = 150;

/** @typedef {import('./tree.mjs').RawRequest} RawRequest */
/** @typedef {(name: string, work: () => Promise<string | void>) => Promise<void>} RecordRow */

/** @param {readonly number[]} samples */
export const formatLatencies = (samples) => [0.5, 0.99, 1].map((share) => computeQuantile(samples, share).toFixed(1));

/**
 * @param {import('./setup.mjs').Setup} setup @param {import('./tree.mjs').Tree} tree
 * @param {string} source The root of the tree.
 * @param {number} batchSize The number of operations in each request of a burst.
 */
export async function measureBystander(setup, tree, source, batchSize) {
  const probe = await startHelper(new URL('probe-process.mjs', import.meta.url), [setup.loopback.port]);
  // One unrecorded export and import warm up the servers.
  await measureJobs(setup, tree, source, [setup.loopback], async (_name, work) => void (await work()));
  const printRow = startTable([
    "another client's latency, ms".padEnd(30),
    ...['     s', 'read p50', '   p99', '   max', 'write p50', '   p99', '   max', 'writes', 'burst, ms'],
  ]);
  /** @type {RecordRow} */
  const record = async (name, work) => {
    await probe.takeSamples();
    const startMs = performance.now();
    const note = await work();
    const seconds = ((performance.now() - startMs) / 1000).toFixed(1);
    const { read, write } = await probe.takeSamples();
    printRow([name, seconds, ...formatLatencies(read), ...formatLatencies(write), String(write.length), note ?? '']);
  };
  await record('at rest', () => delay(REST_MS));
  await measureJobs(setup, tree, source, [setup.loopback, setup.far], record);
  await setup.link.startStalls(STALL_MS, STALL_INTERVAL_MS);
  await measureJobs(setup, tree, source, [{ ...setup.far, name: 'far with stalls' }], record);
  await setup.link.stopStalls();
  await measureBursts(setup, tree, source, batchSize, record);
  await probe.stop();
  console.log();
}

/**
 * @param {import('./setup.mjs').Setup} setup @param {import('./tree.mjs').Tree} tree @param {string} source
 * @param {readonly import('./setup.mjs').Route[]} routes @param {RecordRow} record
 */
async function measureJobs({ runCommand, inspector }, tree, source, routes, record) {
  const target = '/bystander';
  for (const { name, address } of routes) {
    const file = createFileName();
    await record(`export, ${name}`, async () => void (await runCommand(['export', address, source, '-o', file, '-q'])));
    await record(`import, ${name}`, async () => void (await runCommand(['import', file, address, target, '-q'])));
    checkCount('imported znodes', await inspector.count(target), tree.size);
    await inspector.remove(tree, target);
  }
}

/**
 * Releases bursts directly at the server, as a link does after a stall. The last column is the median time until a
 * burst has all its replies.
 * @param {import('./setup.mjs').Setup} setup @param {import('./tree.mjs').Tree} tree @param {string} source
 * @param {number} batchSize @param {RecordRow} record
 */
async function measureBursts({ loopback }, tree, source, batchSize, record) {
  const getPath = (/** @type {number} */ n) => source + tree.paths[n % tree.size];
  /** @type {[name: string, multiType: number, build: (n: number) => RawRequest][]} */
  const kinds = [
    ['reads', OpCode.multiRead, (n) => [OpCode.getData, encodePathAndWatchFlag(getPath(n))]],
    ['writes', OpCode.multi, (n) => [OpCode.setData, encodeSetDataRequest(getPath(n), tree.getData(n % tree.size))]],
  ];
  const session = await PipelinedSession.open(LOOPBACK_HOST, loopback.port);
  for (const [name, multiType, build] of kinds) {
    /** @param {number} n @returns {RawRequest} */
    const buildMulti = (n) => [
      multiType,
      encodeMultiRequest(Array.from({ length: batchSize }, (_, offset) => build(n * batchSize + offset))),
    ];
    const requests = Array.from({ length: Math.max(...BURST_SIZES) }, (_, n) =>
      (batchSize > 1 ? buildMulti : build)(n),
    );
    const sendBurst = async (/** @type {number} */ size) => {
      const startMs = performance.now();
      await session.sendBurst(requests.slice(0, size));
      await session.waitForReplies();
      return performance.now() - startMs;
    };
    // The jobs have not warmed up the server for this kind of request.
    for (const size of BURST_SIZES) await sendBurst(size);
    for (const size of BURST_SIZES)
      await record(`bursts of ${size} ${batchSize > 1 ? `× ${batchSize} ` : ''}${name}`, async () => {
        const times = [];
        const endMs = performance.now() + BURST_SERIES_MS;
        for (; performance.now() < endMs; await delay(BURST_PAUSE_MS)) times.push(await sendBurst(size));
        return computeMedian(times).toFixed(0);
      });
  }
  await session.close();
}
