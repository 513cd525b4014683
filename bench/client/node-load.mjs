/**
 * Generates load with one Node.js ZooKeeper client library. The benchmark controls this process through the line-based
 * protocol that clients.mjs describes. Each library is called through its API with the lowest overhead.
 *
 * Usage: node-load.mjs CLIENT HOST:PORT VALUE_BYTES
 */
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import {
  encodeConnectRequest,
  encodeCreateRequest,
  encodeInt,
  OpCode,
  encodePathAndWatchFlag,
  encodeSetDataRequest,
} from '../../scripts/golden/raw.mjs';

/** @typedef {(failure?: unknown) => void} Done */
/**
 * Maps an operation name to a factory. The function that the factory returns sends one request.
 * @typedef {Record<string, (path: string, done: Done) => () => unknown>} Operations
 */

const [name = '', server = '', valueBytes] = process.argv.slice(2);
const value = Buffer.alloc(Number(valueBytes));
const load = createRequire(import.meta.url);
const SEQUENTIAL = 2;
const SESSION_TIMEOUT_MS = 40_000;

/** @returns {Promise<Operations>} */
async function openZooscopeClient() {
  const library = await import(
    process.env['ZOOSCOPE_CLIENT'] ?? new URL('../../out/main/client.js', import.meta.url).href
  );
  const client = await library.connect(server, { sessionTimeoutMs: SESSION_TIMEOUT_MS, maxInFlight: 256 });
  return {
    get: (path, done) => () => client.getData(path).then(() => done(), done),
    set: (path, done) => () => client.setData(path, value, -1).then(() => done(), done),
    create: (path, done) => () => client.create(path, value, { mode: SEQUENTIAL }).then(() => done(), done),
    list: (path, done) => () => client.getChildren(path).then(() => done(), done),
  };
}

/** @returns {Promise<Operations>} */
async function openNodeZooKeeperClient() {
  const client = load('node-zookeeper-client').createClient(server, { sessionTimeout: SESSION_TIMEOUT_MS });
  client.connect();
  await once(client, 'connected');
  return {
    get: (path, done) => () => client.getData(path, done),
    set: (path, done) => () => client.setData(path, value, -1, done),
    create: (path, done) => () => client.create(path, value, SEQUENTIAL, done),
    list: (path, done) => () => client.getChildren(path, done),
  };
}

/** @returns {Promise<Operations>} */
async function openNativeClient() {
  const ZooKeeper = load('zookeeper');
  const client = new ZooKeeper({
    connect: server,
    timeout: SESSION_TIMEOUT_MS,
    debug_level: ZooKeeper.constants.ZOO_LOG_LEVEL_ERROR,
    host_order_deterministic: false,
  });
  // Raise `response_counter_limit`. With the default, this client library ends its session when receiving one reply
  // takes more than a few socket reads.
  client.init({ response_counter_limit: 100_000 });
  await once(client, 'connect');
  return {
    get: (path, done) => () => client.a_get(path, false, done),
    set: (path, done) => () => client.a_set(path, value, -1, done),
    create: (path, done) => () => client.a_create(path, value, SEQUENTIAL, done),
    list: (path, done) => () => client.a_get_children(path, false, done),
  };
}

/**
 * A baseline without a client library, which sends prebuilt frames and counts the replies. It measures the cost of
 * Node's socket and the kernel alone.
 * @returns {Promise<Operations>}
 */
async function openBareSocket() {
  const [host = '', port] = server.split(':');
  const toFrame = (/** @type {Uint8Array} */ payload) => Buffer.concat([encodeInt(payload.length), payload]);
  const socket = connect({ host, port: Number(port), noDelay: true });
  socket.write(toFrame(encodeConnectRequest({ timeoutMs: SESSION_TIMEOUT_MS })));
  await once(socket, 'data');
  /** @type {Done} */
  let onReply = () => {};
  let headBytes = 0;
  let left = 0;
  socket.on('close', () => onReply('the server closed the connection'));
  socket.on('data', (chunk) => {
    socket.cork();
    for (let at = 0; at < chunk.length;) {
      for (; headBytes < 4 && at < chunk.length; headBytes++) left = (left << 8) | (chunk[at++] ?? 0);
      const consumed = Math.min(left, chunk.length - at);
      at += consumed;
      left -= consumed;
      if (headBytes < 4 || left > 0) break;
      headBytes = 0;
      onReply();
    }
    socket.uncork();
  });
  const createSender = (/** @type {number} */ type, /** @type {Uint8Array} */ body, /** @type {Done} */ done) => {
    const frame = toFrame(Buffer.concat([encodeInt(1), encodeInt(type), body]));
    onReply = done;
    return () => socket.write(frame);
  };
  return {
    get: (path, done) => createSender(OpCode.getData, encodePathAndWatchFlag(path), done),
    set: (path, done) => createSender(OpCode.setData, encodeSetDataRequest(path, value), done),
    create: (path, done) => createSender(OpCode.create, encodeCreateRequest(path, value, SEQUENTIAL), done),
    list: (path, done) => createSender(OpCode.getChildren, encodePathAndWatchFlag(path), done),
  };
}

/**
 * @param {Operations[string]} operation
 * @param {string} path
 * @param {number} inFlight
 * @param {number} ms
 * @returns {Promise<number>} The number of replies received.
 */
function keepBusy(operation, path, inFlight, ms) {
  return new Promise((resolve, reject) => {
    let onReply = 0;
    let open = inFlight;
    let isOver = false;
    setTimeout(() => (isOver = true), ms);
    const send = operation(path, (failure) => {
      onReply++;
      if (failure) reject(new Error(`${path}: ${failure}`));
      else if (!isOver) send();
      else if (--open === 0) resolve(onReply);
    });
    for (let n = 0; n < inFlight; n++) send();
  });
}

const open = new Map([
  ['zooscope', openZooscopeClient],
  ['node-zookeeper-client', openNodeZooKeeperClient],
  ['zookeeper', openNativeClient],
  ['bare-socket', openBareSocket],
]).get(name);
if (open === undefined) throw new Error('no client has this name');
const operations = await open();
console.log('ready');
for await (const line of createInterface(process.stdin)) {
  const [operationName = '', path = '', inFlight, ms] = line.split(' ');
  const operation = operations[operationName];
  if (operation === undefined) throw new Error(`no operation ${operationName}`);
  const before = process.cpuUsage();
  const onReply = await keepBusy(operation, path, Number(inFlight), Number(ms));
  const { user, system } = process.cpuUsage(before);
  console.log(`${onReply} ${user + system}`);
}
process.exit(0);
