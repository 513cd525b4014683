/**
 * The load generator of the server benchmarks. It writes raw frames to plain sockets, so that neither server's client
 * library affects the results. It runs as a separate process, takes one JSON argument and prints one JSON line.
 */
import { connect } from 'node:net';
import { once } from 'node:events';
import { encodeConnectRequest, encodeInt } from '../../scripts/golden/raw.mjs';
import { LOAD_TEST_REQUEST_KINDS, LOAD_TEST_PARENT_PATH } from './loads.mjs';

/**
 * @typedef {object} Load
 * @property {string} host
 * @property {readonly number[]} ports The connections are spread over these ports.
 * @property {string} kind A key of LOAD_TEST_REQUEST_KINDS.
 * @property {number} connections
 * @property {number} inFlight The number of outstanding requests per connection.
 * @property {number} nodes The number of znodes to read and set. If each request has its own znode, this is the total
 *   number of requests.
 * @property {number} dataBytes
 * @property {number} seconds The duration of the run. 0 means that the run ends after `nodes` requests.
 * @property {string} prefix
 * @property {boolean} [linger] Whether to stay connected until standard input closes.
 */

/** @type {Load} */
const load = JSON.parse(process.argv[2] ?? '{}');
const data = Buffer.alloc(load.dataBytes, 'd');
const kind = /** @type {import('./loads.mjs').LoadKind} */ (LOAD_TEST_REQUEST_KINDS[load.kind]);
/**
 * Caches the request frame for each znode, so that the load generator does not become the bottleneck.
 * @type {Buffer[]}
 */
const framesByNode = [];

let started = 0;
let replyCount = 0;
let failedCount = 0;
let measuring = false;
let ending = false;
/** @type {number[]} */
const latencies = [];

/**
 * Builds a request frame with a placeholder for the xid.
 * @param {string} name
 */
function buildFrame(name) {
  const [type, body] = kind.request(`${LOAD_TEST_PARENT_PATH}/${name}`, data);
  return Buffer.concat([encodeInt(body.length + 8), encodeInt(0), encodeInt(type), body]);
}

/** @param {number} n The index of the request within the whole run. */
const request = (n) =>
  kind.ownNodes === true
    ? buildFrame(`${load.prefix}${n}`)
    : (framesByNode[n % load.nodes] ??= buildFrame(String(n % load.nodes)));

class Connection {
  #socket;
  /** @type {Buffer} */
  #buffered = Buffer.alloc(0);
  #isHandshakeDone = false;
  #xid = 0;
  /**
   * The send time of each request, oldest first. The outstanding requests start at index `#first`.
   * @type {number[]}
   */
  #sendTimes = [];
  #first = 0;

  /** @param {number} port */
  constructor(port) {
    this.#socket = connect({ host: load.host, port, noDelay: true });
  }

  /** @param {() => void} onIdle Called when no request is outstanding any more. */
  async open(onIdle) {
    this.onIdle = onIdle;
    this.#socket.on('error', (error) => {
      throw error;
    });
    await once(this.#socket, 'connect');
    const payload = encodeConnectRequest({ timeoutMs: 30_000 });
    this.#socket.write(Buffer.concat([encodeInt(payload.length), payload]));
    this.#socket.on('data', (chunk) => this.#onData(chunk));
    while (!this.#isHandshakeDone) await new Promise((resolve) => setImmediate(resolve));
  }

  begin() {
    this.#send(load.inFlight);
  }

  end() {
    this.#socket.destroy();
  }

  /** @param {number} count */
  #send(count) {
    /** @type {Buffer[]} */
    const frames = [];
    for (let i = 0; i < count; i++) {
      if (ending || (load.seconds === 0 && started >= load.nodes)) break;
      const frame = request(started++);
      frame.writeInt32BE(++this.#xid, 4);
      frames.push(frame);
      this.#sendTimes.push(performance.now());
    }
    if (frames.length > 0) this.#socket.write(Buffer.concat(frames));
    else if (this.#first === this.#sendTimes.length) this.onIdle?.();
  }

  /** @param {Buffer} chunk */
  #onData(chunk) {
    this.#buffered = this.#buffered.length === 0 ? chunk : Buffer.concat([this.#buffered, chunk]);
    let at = 0;
    let count = 0;
    const now = performance.now();
    while (this.#buffered.length - at >= 4) {
      const length = this.#buffered.readInt32BE(at);
      if (this.#buffered.length - at < 4 + length) break;
      if (!this.#isHandshakeDone) this.#isHandshakeDone = true;
      else {
        if (this.#buffered.readInt32BE(at + 16) !== (kind.answer ?? 0)) failedCount++;
        if (measuring) {
          latencies.push(now - /** @type {number} */ (this.#sendTimes[this.#first]));
          replyCount++;
        }
        this.#first++;
        count++;
      }
      at += 4 + length;
    }
    this.#buffered = this.#buffered.subarray(at);
    if (this.#first > 4096) {
      this.#sendTimes = this.#sendTimes.slice(this.#first);
      this.#first = 0;
    }
    if (count > 0) this.#send(count);
  }
}

const connections = Array.from(
  { length: load.connections },
  (_, n) => new Connection(/** @type {number} */ (load.ports[n % load.ports.length])),
);
let busy = connections.length;
/** @type {() => void} */
let allIdle = () => undefined;
const done = /** @type {Promise<void>} */ (new Promise((resolve) => (allIdle = resolve)));
await Promise.all(
  connections.map((connection) =>
    connection.open(() => {
      if (--busy === 0) allIdle();
    }),
  ),
);
for (const connection of connections) connection.begin();
// Exclude the first 200 ms from the measurement, while the clients connect and the request pipeline fills.
if (load.seconds > 0) await new Promise((resolve) => setTimeout(resolve, 200));
measuring = true;
const beganMs = performance.now();
if (load.seconds > 0) {
  await new Promise((resolve) => setTimeout(resolve, load.seconds * 1000));
  measuring = false;
}
const tookMs = performance.now() - beganMs;
ending = load.seconds > 0;
await done;
const tookAllMs = load.seconds > 0 ? tookMs : performance.now() - beganMs;
latencies.sort((a, b) => a - b);
const percentile = (/** @type {number} */ fraction) =>
  latencies[Math.min(latencies.length - 1, Math.floor(latencies.length * fraction))] ?? NaN;
process.stdout.write(
  `${JSON.stringify({ perSecond: (replyCount / tookAllMs) * 1000, p50: percentile(0.5), p99: percentile(0.99), refused: failedCount, started })}\n`,
);
if (load.linger === true) {
  process.stdin.resume();
  await once(process.stdin, 'end');
}
for (const connection of connections) connection.end();
process.exit(0);
