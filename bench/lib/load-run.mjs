/** Runs the load generator once against a set of servers, and measures their CPU time. */
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { LOOPBACK_HOST, spawnTrackedProcess } from '../../scripts/golden/launch.mjs';
import { encodeCreateRequest, OpCode } from '../../scripts/golden/raw.mjs';
import { PipelinedSession } from '../../scripts/lib/pipelined-session.mjs';
import { LOAD_TEST_PARENT_PATH, MANY_CHILDREN_ZNODE_PATH, MANY_CHILDREN_ZNODE_CHILD_COUNT } from './loads.mjs';

const LOAD_CLIENT_PATH = fileURLToPath(new URL('load-client.mjs', import.meta.url));
const IN_FLIGHT = 8;
const DATA_BYTES = 100;
/** The number of znodes that reads and writes are spread over. */
const NODE_COUNT = 1000;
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
 * @returns The load generator's measurements, and the servers' CPU time per request in µs. If the `linger` option keeps
 *   the generator connected, the returned `end` function stops it.
 */
export async function runLoadTest(target, overrides) {
  const load = {
    host: LOOPBACK_HOST,
    ports: target.ports,
    kind: 'get',
    connections: 1,
    inFlight: IN_FLIGHT,
    nodes: NODE_COUNT,
    dataBytes: DATA_BYTES,
    seconds: 1,
    prefix: `r${++runs}-`,
    ...overrides,
  };
  const child = spawnTrackedProcess(
    process.execPath,
    [LOAD_CLIENT_PATH, JSON.stringify(load)],
    ['pipe', 'pipe', 'inherit'],
  );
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
 * Prepares the tree for a load test. Creates the znodes that the test reads and updates, and the parent under which it
 * creates new znodes.
 * @param {Target} target
 */
export async function createLoadTestNodes({ ports: [port = 0] }, dataBytes = DATA_BYTES) {
  const session = await PipelinedSession.open(LOOPBACK_HOST, port);
  const names = (/** @type {string} */ start, /** @type {number} */ length) =>
    Array.from({ length }, (_, n) => `${start}${n}`);
  const paths = [
    LOAD_TEST_PARENT_PATH,
    MANY_CHILDREN_ZNODE_PATH,
    ...names(`${LOAD_TEST_PARENT_PATH}/`, NODE_COUNT),
    ...names(`${MANY_CHILDREN_ZNODE_PATH}/member-00000000`, MANY_CHILDREN_ZNODE_CHILD_COUNT),
  ];
  for (const path of paths) await session.send(OpCode.create, encodeCreateRequest(path, 'd'.repeat(dataBytes)));
  await session.close();
}
