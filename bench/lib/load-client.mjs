/**
 * The load generator of the server benchmarks. It writes raw frames to plain sockets, so that neither server's client
 * library affects the results. It runs as a separate process, takes one JSON argument and prints one JSON line.
 */
import { connect } from 'node:net';
import { once } from 'node:events';
import { connectPayload, int } from '../../scripts/golden/raw.mjs';
import { LOADS, PARENT } from './loads.mjs';

/**
 * @typedef {object} Load
 * @property {string} host
 * @property {readonly number[]} ports The connections are spread over these ports.
 * @property {string} kind A key of LOAD_KINDS.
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
const kind = /** @type {import('./loads.mjs').LoadKind} */ (LOADS[load.kind]);
/**
 * The frames are cached, so that the client does not become the bottleneck.
 * @type {Buffer[]}
 */
const framesByNode = [];

let started = 0;
let answered = 0;
let refused = 0;
let measuring = false;
let ending = false;
/** @type {number[]} */
const latencies = [];

/**
 * Builds a request frame with a placeholder for the xid.
 * @param {string} name
 */
function frameFor(name) {
  const [type, body] = kind.request(`${PARENT}/${name}`, data);
  return Buffer.concat([int(body.length + 8), int(0), int(type), body]);
}

/** @param {number} n The index of the request within the whole run. */
const request = (n) =>
  kind.ownNodes === true
    ? frameFor(`${load.prefix}${n}`)
    : (framesByNode[n % load.nodes] ??= frameFor(String(n % load.nodes)));

class Connection {
  #socket;
  /** @type {Buffer} */
  #held = Buffer.alloc(0);
  #welcomed = false;
  #xid = 0;
  /**
   * The send time of each request, oldest first. The outstanding requests start at index `#first`.
   * @type {number[]}
   */
  #sent = [];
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
    const payload = connectPayload({ timeoutMs: 30_000 });
    this.#socket.write(Buffer.concat([int(payload.length), payload]));
    this.#socket.on('data', (chunk) => this.#take(chunk));
    while (!this.#welcomed) await new Promise((resolve) => setImmediate(resolve));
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
      this.#sent.push(performance.now());
    }
    if (frames.length > 0) this.#socket.write(Buffer.concat(frames));
    else if (this.#first === this.#sent.length) this.onIdle?.();
  }

  /** @param {Buffer} chunk */
  #take(chunk) {
    this.#held = this.#held.length === 0 ? chunk : Buffer.concat([this.#held, chunk]);
    let at = 0;
    let count = 0;
    const now = performance.now();
    while (this.#held.length - at >= 4) {
      const length = this.#held.readInt32BE(at);
      if (this.#held.length - at < 4 + length) break;
      if (!this.#welcomed) this.#welcomed = true;
      else {
        if (this.#held.readInt32BE(at + 16) !== (kind.answer ?? 0)) refused++;
        if (measuring) {
          latencies.push(now - /** @type {number} */ (this.#sent[this.#first]));
          answered++;
        }
        this.#first++;
        count++;
      }
      at += 4 + length;
    }
    this.#held = this.#held.subarray(at);
    if (this.#first > 4096) {
      this.#sent = this.#sent.slice(this.#first);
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
const share = (/** @type {number} */ part) =>
  latencies[Math.min(latencies.length - 1, Math.floor(latencies.length * part))] ?? NaN;
process.stdout.write(
  `${JSON.stringify({ perSecond: (answered / tookAllMs) * 1000, p50: share(0.5), p99: share(0.99), refused, started })}\n`,
);
if (load.linger === true) {
  process.stdin.resume();
  await once(process.stdin, 'end');
}
for (const connection of connections) connection.end();
process.exit(0);
