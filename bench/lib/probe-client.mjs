/** Measures the latency that another client of the server sees. It repeats one read, one write and a short pause. */
import { setTimeout as delay } from 'node:timers/promises';
import {
  encodeCreateRequest,
  OpCode,
  encodePathAndWatchFlag,
  encodeSetDataRequest,
} from '../../scripts/golden/raw.mjs';
import { PipelinedSession } from '../../scripts/lib/pipelined-session.mjs';

const PAUSE_MS = 20;

/** @param {number[]} list @param {number} share */
const quantile = (list, share) =>
  [...list].sort((a, b) => a - b)[Math.min(list.length - 1, Math.floor(list.length * share))] ?? NaN;

/** @param {string} host @param {number} port */
export async function startLatencyProbe(host, port) {
  const path = '/bench-probe';
  const session = await PipelinedSession.open(host, port);
  await session.send(OpCode.create, encodeCreateRequest(path, 'x'));
  await session.waitForReplies();
  /** @type {{ read: number[], write: number[] }} */
  let times = { read: [], write: [] };
  let ended = false;
  const timeRequest = async (
    /** @type {number[]} */ into,
    /** @type {number} */ type,
    /** @type {Uint8Array} */ body,
  ) => {
    const beganMs = performance.now();
    await session.send(type, body);
    await session.waitForReplies();
    into.push(performance.now() - beganMs);
  };
  const running = (async () => {
    while (!ended) {
      const now = times;
      await timeRequest(now.read, OpCode.getData, encodePathAndWatchFlag(path));
      await timeRequest(now.write, OpCode.setData, encodeSetDataRequest(path, 'y'));
      await delay(PAUSE_MS);
    }
  })();
  return {
    /** Returns the median and p99 latencies in milliseconds since the last call. */
    take() {
      const { read, write } = times;
      times = { read: [], write: [] };
      return {
        read: [quantile(read, 0.5), quantile(read, 0.99)],
        write: [quantile(write, 0.5), quantile(write, 0.99)],
      };
    },
    async stop() {
      ended = true;
      await running;
      await session.close();
    },
  };
}
