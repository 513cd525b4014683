/** Measures how long a click waits while an export in the same window fills a narrow link. */
import { setTimeout as delay } from 'node:timers/promises';
import { encodeCreateRequest, OpCode } from '../../scripts/golden/raw.mjs';
import { computeMedian, startTable } from '../lib/table.mjs';
import { formatLatencies } from './bystander.mjs';
import { checkCount, createFileName } from './setup.mjs';
import { sendPipelined } from './tree.mjs';
import { exportInWindow } from './window-jobs.mjs';

const BITS_PER_SECOND = 10e6;
const REST_MS = 2_000;
const CLICK_PAUSE_MS = 100;
const LARGE_ROOT = '/large';
const MAX_VALUE_BYTES = 1_000_000;
/** These 28 MB occupy the link for longer than the 20 s after which a client gives up on a silent server. */
const MAX_LARGE_VALUES = 50;

/** Creates values of 100 kB to 1 MB in mixed order. @param {number} port @param {number} count */
async function createLargeValues(port, count) {
  const getBytes = (/** @type {number} */ n) => (MAX_VALUE_BYTES / 10) * (1 + ((n * 3) % 10));
  const bodies = Array.from({ length: count }, (_, n) =>
    encodeCreateRequest(`${LARGE_ROOT}/value-${n}`, Buffer.alloc(getBytes(n), 'x')),
  );
  await sendPipelined(
    port,
    [encodeCreateRequest(LARGE_ROOT), ...bodies].map((body) => [OpCode.create, body]),
  );
}

/**
 * @param {import('./setup.mjs').Setup} setup @param {import('./tree.mjs').Tree} tree
 * @param {string} source The root of the tree.
 */
export async function measureNarrowLink(setup, tree, source) {
  const largeCount = Math.min(MAX_LARGE_VALUES, Math.ceil(tree.size / 100));
  await createLargeValues(setup.loopback.port, largeCount);
  await setup.link.configure({ bitsPerSecond: BITS_PER_SECOND });
  const window = await setup.backend.connect(setup.far);
  const { call, connectionId } = window;
  const printRow = startTable([
    `a click at ${BITS_PER_SECOND / 1e6} Mbit/s, ms`.padEnd(26),
    ...['     s', 'clicks', 'failed', '    p50', '    p99', '    max', 'allowed', 'result', 'sessions lost'],
  ]);
  /**
   * @param {string} name @param {number} allowedMs
   * @param {() => Promise<number>} work Returns the number of sessions that its job has lost.
   */
  const record = async (name, allowedMs, work) => {
    const { sessionId } = await window.getState();
    const startMs = performance.now();
    const stopClicking = startClicking(() => call('node.read', { connectionId, path: source }));
    const lostByJob = await work();
    const seconds = ((performance.now() - startMs) / 1000).toFixed(1);
    const { samples, failed } = await stopClicking();
    const lost = lostByJob + Number((await window.getState()).sessionId !== sessionId);
    const isMet = Math.max(...samples) <= allowedMs && failed + lost === 0;
    const verdict = allowedMs === Infinity ? ['', ''] : [allowedMs.toFixed(0), isMet ? 'met' : 'missed'];
    printRow([name, seconds, `${samples.length}`, `${failed}`, ...formatLatencies(samples), ...verdict, `${lost}`]);
    return computeMedian(samples);
  };
  const runExport = async (/** @type {string} */ path, /** @type {number} */ size) => {
    const job = await exportInWindow(window, path, createFileName());
    checkCount('exported znodes', job.counts.create, size);
    return job.sessionsLost;
  };
  // A click may wait for one more round trip, and for one reply that is already in transit.
  const allowedMs = (await record('at rest', Infinity, () => delay(REST_MS, 0))) + setup.roundTripMs;
  await record('export of small values', allowedMs, () => runExport(source, tree.size));
  const transitMs = (8_000 * MAX_VALUE_BYTES) / BITS_PER_SECOND;
  await record('export of large values', allowedMs + transitMs, () => runExport(LARGE_ROOT, largeCount + 1));
  await setup.link.configure({ bitsPerSecond: Infinity });
  console.log();
}

/** Repeats a click until the returned function is called. @param {() => Promise<unknown>} click */
function startClicking(click) {
  const result = { samples: /** @type {number[]} */ ([]), failed: 0 };
  let isStopped = false;
  const running = (async () => {
    for (; !isStopped; await delay(CLICK_PAUSE_MS)) {
      const startMs = performance.now();
      await click().catch((error) => {
        if (result.failed++ === 0) console.error(`A click failed: ${error.message}`);
      });
      result.samples.push(performance.now() - startMs);
    }
  })();
  return async () => {
    isStopped = true;
    await running;
    return result;
  };
}
