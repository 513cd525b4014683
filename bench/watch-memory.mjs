/**
 * Compares the memory per watch of Zooscope's server and Apache's. It measures the live bytes after a full garbage
 * collection, before and after setting many watches. Requires a JDK for jcmd and jstat.
 *
 * npm run build && node bench/watch-memory.mjs [--nodes=100000] [--sessions=200]
 */
import { cleanUpProcessesAndFiles, findFreePort, LOOPBACK_HOST } from '../scripts/golden/launch.mjs';
import { encodeCreateRequest, OpCode, encodePathAndIntFields, encodePathAndWatchFlag } from '../scripts/golden/raw.mjs';
import { PipelinedSession } from '../scripts/lib/pipelined-session.mjs';
import { SERVER_KINDS, startBenchServer } from './lib/bench-servers.mjs';
import { measureJavaHeapBytesAfterGc, measureNodeJsMemoryBytesAfterGc } from './lib/live-memory.mjs';

process.on('exit', cleanUpProcessesAndFiles);

/** @param {string} name @param {number} fallback */
const getNumberOption = (name, fallback) =>
  Number(process.argv.find((argument) => argument.startsWith(`--${name}=`))?.split('=')[1] ?? fallback);
const nodes = getNumberOption('nodes', 100_000);
const sessionCount = getNumberOption('sessions', 200);
const PERSISTENT = 0;
const RECURSIVE = 1;

const nodePath = (/** @type {number} */ n) => `/watched/n${n}`;

/** @typedef {(n: number) => [number, Buffer]} Request */

/** @type {readonly { name: string, sessions: number, request: Request }[]} */
const cases = [
  {
    name: 'data, one session',
    sessions: 1,
    request: (n) => [OpCode.getData, encodePathAndWatchFlag(nodePath(n), true)],
  },
  {
    name: 'children, one session',
    sessions: 1,
    request: (n) => [OpCode.getChildren, encodePathAndWatchFlag(nodePath(n), true)],
  },
  {
    name: 'persistent, one session',
    sessions: 1,
    request: (n) => [OpCode.addWatch, encodePathAndIntFields(nodePath(n), PERSISTENT)],
  },
  {
    name: 'recursive, one session',
    sessions: 1,
    request: (n) => [OpCode.addWatch, encodePathAndIntFields(nodePath(n), RECURSIVE)],
  },
  {
    name: `data, ${sessionCount} sessions on the same nodes`,
    sessions: sessionCount,
    request: (n) => [OpCode.getData, encodePathAndWatchFlag(nodePath(n % Math.floor(nodes / sessionCount)), true)],
  },
];

/** @param {typeof SERVER_KINDS[number]} kind @param {typeof cases[number]} what */
async function measureBytesPerWatch(kind, { sessions, request }) {
  const inspector = await findFreePort();
  const server = await startBenchServer(kind, `watch-${kind}`, [`--inspect=${LOOPBACK_HOST}:${inspector}`]);
  const measureLiveBytes = () =>
    kind === 'apache' ? measureJavaHeapBytesAfterGc(server.pid) : measureNodeJsMemoryBytesAfterGc(inspector);
  const openSessions = [];
  for (let i = 0; i < sessions; i++) openSessions.push(await PipelinedSession.open(LOOPBACK_HOST, server.port));
  const [first] = openSessions;
  await first?.send(OpCode.create, encodeCreateRequest('/watched', ''));
  for (let n = 0; n < nodes; n++) await first?.send(OpCode.create, encodeCreateRequest(nodePath(n), ''));
  // Send one request on every session first, so that the memory of the connections is part of the baseline.
  for (const session of openSessions) {
    await session.send(OpCode.exists, encodePathAndWatchFlag('/'));
    await session.waitForReplies();
  }
  const before = await measureLiveBytes();
  for (let n = 0; n < nodes; n++) {
    const [type, body] = request(n);
    await openSessions[Math.floor((n * sessions) / nodes)]?.send(type, body);
  }
  for (const session of openSessions) await session.waitForReplies();
  const grown = (await measureLiveBytes()) - before;
  await server.stop();
  return grown / nodes;
}

console.log(`live bytes for each of ${nodes} watches`.padEnd(50), 'Apache'.padStart(8), 'ours'.padStart(8));
for (const watchCase of cases) {
  const cells = [];
  for (const kind of SERVER_KINDS) cells.push((await measureBytesPerWatch(kind, watchCase)).toFixed(0).padStart(8));
  console.log(watchCase.name.padEnd(50), ...cells);
}
process.exit(0);
