/**
 * A raw-socket client that writes continuously and keeps its session when its server goes down. It tries the next
 * server every few milliseconds, so that its own reconnect delay does not add to the measured downtime.
 */
import { once } from 'node:events';
import { connect } from 'node:net';
import { LOOPBACK_HOST, sleep } from '../../scripts/golden/launch.mjs';
import { createFrameSplitter } from '../../scripts/golden/recorder.mjs';
import { encodeConnectRequest, encodeInt, OpCode, encodeSetDataRequest } from '../../scripts/golden/raw.mjs';

const PAUSE_MS = 2;
const RETRY_INTERVAL_MS = 5;
/**
 * The handshake needs a timeout, because Apache's server sometimes never replies on a connection that it accepted
 * during startup.
 */
const HANDSHAKE_TIMEOUT_MS = 250;
const REPLY_TIMEOUT_MS = 1_000;
const WRITE = Buffer.concat([encodeInt(1), encodeInt(OpCode.setData), encodeSetDataRequest('/', 'x')]);

export class ContinuousWriter {
  #ports;
  #nextServerIndex;
  #ended = false;
  #sessionId = 0n;
  /** @type {Buffer} */
  #password = Buffer.alloc(16);
  /** @type {{ after: number, resolve: (ms: number) => void }[]} */
  #waiting = [];
  #running;
  /**
   * The port of the server that the client is connected to, or null while it is disconnected.
   * @type {number | null}
   */
  port = null;

  /**
   * @param {readonly number[]} ports The client ports of all servers.
   * @param {number} first The index of the server to connect to first.
   */
  constructor(ports, first) {
    this.#ports = ports;
    this.#nextServerIndex = first;
    this.#running = this.#run();
  }

  /**
   * Waits for the first write that is sent at or after the time `after`, and returns the time of its acknowledgement.
   * Both times are `performance.now()` values.
   * @param {number} after @returns {Promise<number>}
   */
  waitForWrite(after) {
    return new Promise((resolve) => this.#waiting.push({ after, resolve }));
  }

  async stop() {
    this.#ended = true;
    await this.#running;
  }

  async #run() {
    while (!this.#ended) {
      const port = /** @type {number} */ (this.#ports[this.#nextServerIndex++ % this.#ports.length]);
      await this.#writeUntilDisconnected(port);
      this.port = null;
      await sleep(RETRY_INTERVAL_MS);
    }
  }

  /**
   * Connects to one server and writes until the connection closes.
   * @param {number} port
   */
  async #writeUntilDisconnected(port) {
    const socket = connect({ host: LOOPBACK_HOST, port, noDelay: true });
    const closed = once(socket, 'close').then(
      () => null,
      () => null,
    );
    socket.on('error', () => undefined);
    /** @type {(frame: Buffer) => void} */
    let onFrame = () => undefined;
    socket.on(
      'data',
      createFrameSplitter((frame) => onFrame(frame)),
    );
    const sendAndWait = (/** @type {Uint8Array} */ payload, /** @type {number} */ timeoutMs) => {
      const replyFrame = /** @type {Promise<Buffer>} */ (new Promise((resolve) => (onFrame = resolve)));
      socket.write(Buffer.concat([encodeInt(payload.length), payload]));
      socket.setTimeout(timeoutMs, () => socket.destroy());
      return Promise.race([replyFrame, closed]);
    };
    const connectRequest = encodeConnectRequest({
      timeoutMs: 30_000,
      sessionId: this.#sessionId,
      password: this.#password,
    });
    const connectResponse = await sendAndWait(connectRequest, HANDSHAKE_TIMEOUT_MS);
    if (connectResponse !== null) {
      this.#sessionId = connectResponse.readBigInt64BE(8);
      this.#password = Buffer.from(connectResponse.subarray(20, 36));
      this.port = port;
    }
    for (let isOk = connectResponse !== null; isOk && !this.#ended;) {
      const sentMs = performance.now();
      const reply = await sendAndWait(WRITE, REPLY_TIMEOUT_MS);
      isOk = reply !== null && reply.readInt32BE(12) === 0;
      if (isOk) this.#notifyWaiters(sentMs);
      await sleep(PAUSE_MS);
    }
    socket.destroy();
    await closed;
  }

  /** @param {number} sentMs */
  #notifyWaiters(sentMs) {
    const nowMs = performance.now();
    this.#waiting = this.#waiting.filter(({ after, resolve }) => {
      if (sentMs < after) return true;
      resolve(nowMs);
      return false;
    });
  }
}
