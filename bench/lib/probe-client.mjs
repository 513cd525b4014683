/** Measures the latency that another client of the server sees. It repeats one read, one write and a short pause. */
import { setTimeout as delay } from 'node:timers/promises';
import {
  encodeCreateRequest,
  OpCode,
  encodePathAndWatchFlag,
  encodeSetDataRequest,
} from '../../scripts/golden/raw.mjs';
import { PipelinedSession } from '../../scripts/lib/pipelined-session.mjs';
import { computeQuantile } from './table.mjs';

const PAUSE_MS = 20;
const PATH = '/bench-probe';
/** @typedef {'read' | 'write'} RequestKind */
/** @type {Record<RequestKind, [type: number, body: Uint8Array]>} */
const REQUESTS = {
  read: [OpCode.getData, encodePathAndWatchFlag(PATH)],
  write: [OpCode.setData, encodeSetDataRequest(PATH, 'y')],
};

/**
 * @param {string} host @param {number} port
 * @param {{ pauseMs?: number, isConcurrent?: boolean }} [options] With `isConcurrent`, reads and writes have separate
 *   sessions, so that both meet every delay of the server.
 */
export async function startLatencyProbe(host, port, { pauseMs = PAUSE_MS, isConcurrent = false } = {}) {
  const session = await PipelinedSession.open(host, port);
  await session.request(OpCode.create, encodeCreateRequest(PATH, 'x'));
  /** @type {Record<RequestKind, number[]>} */
  let times = { read: [], write: [] };
  let ended = false;
  const repeat = async (/** @type {PipelinedSession} */ on, /** @type {RequestKind[]} */ kinds) => {
    while (!ended) {
      const now = times;
      for (const kind of kinds) {
        const beganMs = performance.now();
        await on.request(...REQUESTS[kind]);
        now[kind].push(performance.now() - beganMs);
      }
      await delay(pauseMs);
    }
    await on.close();
  };
  const running = isConcurrent
    ? [repeat(await PipelinedSession.open(host, port), ['read']), repeat(session, ['write'])]
    : [repeat(session, ['read', 'write'])];
  /** Returns all latencies in milliseconds since the last call. */
  const takeSamples = () => {
    const taken = times;
    times = { read: [], write: [] };
    return taken;
  };
  return {
    takeSamples,
    /** Returns the median and p99 latencies in milliseconds since the last call. */
    take() {
      const { read, write } = takeSamples();
      return {
        read: [computeQuantile(read, 0.5), computeQuantile(read, 0.99)],
        write: [computeQuantile(write, 0.5), computeQuantile(write, 0.99)],
      };
    },
    async stop() {
      ended = true;
      await Promise.all(running);
    },
  };
}
