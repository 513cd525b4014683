/** Runs the load generator once against a set of servers, and measures their CPU time. */
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { host, spawnTied } from '../../scripts/golden/launch.mjs';
import { createBody, op } from '../../scripts/golden/raw.mjs';
import { PipelinedSession } from '../../scripts/lib/pipelined-session.mjs';
import { PARENT, WIDE, WIDE_NAMES } from './loads.mjs';

const CLIENT = fileURLToPath(new URL('load-client.mjs', import.meta.url));
const IN_FLIGHT = 8;
const DATA_BYTES = 100;
/** The number of znodes that reads and writes are spread over. */
const NODES = 1000;
let runs = 0;

/**
 * @typedef {object} Target
 * @property {readonly number[]} ports
 * @property {() => number} cpuMicros
 */

/**
 * Puts the servers under load. By default, each connection keeps 8 requests in flight and values are 100 bytes.
 * @param {Target} target
 * @param {Partial<import('./load-client.mjs').Load>} overrides
 * @returns The client's measurements, the servers' CPU time per request in µs, and a function that ends a lingering
 *   client.
 */
export async function runLoad(target, what) {
  const load = {
    host,
    ports: target.ports,
    kind: 'get',
    connections: 1,
    inFlight: IN_FLIGHT,
    nodes: NODES,
    dataBytes: DATA_BYTES,
    seconds: 1,
    prefix: `r${++runs}-`,
    ...what,
  };
  const child = spawnTied(process.execPath, [CLIENT, JSON.stringify(load)], ['pipe', 'pipe', 'inherit']);
  let out = '';
  const cpuBefore = target.cpuMicros();
  child.stdout?.setEncoding('utf8').on('data', (text) => (out += text));
  const exit = once(child, 'exit');
  while (!out.includes('\n') && child.exitCode === null)
    await Promise.race([exit, once(/** @type {import('node:stream').Readable} */ (child.stdout), 'data')]);
  const result = /** @type {{ perSecond: number, p50: number, p99: number, refused: number, started: number }} */ (
    JSON.parse(out)
  );
  if (result.refused > 0) throw new Error(`${result.refused} requests of ${load.kind} were refused`);
  const cpu = (target.cpuMicros() - cpuBefore) / result.started;
  return {
    ...result,
    cpu,
    end: async () => {
      child.stdin?.end();
      await exit;
    },
  };
}

/**
 * Creates the znodes that the loads read and set, and the parent of the znodes that the loads create.
 * @param {Target} target
 */
export async function plantNodes({ ports: [port = 0] }, dataBytes = DATA_BYTES) {
  const session = await PipelinedSession.open(host, port);
  const names = (/** @type {string} */ start, /** @type {number} */ length) =>
    Array.from({ length }, (_, n) => `${start}${n}`);
  const paths = [PARENT, WIDE, ...names(`${PARENT}/`, NODES), ...names(`${WIDE}/member-00000000`, WIDE_NAMES)];
  for (const path of paths) await session.send(op.create, createBody(path, 'd'.repeat(dataBytes)));
  await session.close();
}
