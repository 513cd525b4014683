/**
 * A minimal ZooKeeper session that sends manually encoded requests without waiting for each reply. Tests and benchmarks
 * use it because it is fast and does not depend on the client under test.
 */
import { once } from 'node:events';
import { connect } from 'node:net';
import { encodeAuthPacket, encodeConnectRequest, encodeInt, OpCode } from '../golden/raw.mjs';

const MAX_IN_FLIGHT_REQUESTS = 1000;
/** Limits the total size of outstanding requests, so that large values are not all sent together. */
const MAX_IN_FLIGHT_BYTES = 8 * 1024 * 1024;
const REPLY_HEADER_BYTES = 16;
const AUTH_XID = -4;
const SESSION_TIMEOUT_MS = 40_000;
const PING_INTERVAL_MS = 2_000;

export class PipelinedSession {
  #socket;
  /** @type {Buffer} */
  #buffered = Buffer.alloc(0);
  /** @type {Buffer} */
  #lastReply = Buffer.alloc(0);
  #xid = 0;
  /** The size in bytes of each outstanding request. @type {number[]} */
  #pending = [];
  #pendingBytes = 0;
  /** @type {(() => void) | null} */
  #wake = null;
  /** @type {Error | null} */
  #failure = null;
  #handshaken = false;
  /** @type {ReturnType<typeof setInterval>} */
  #ping;

  /** @param {import('node:net').Socket} socket */
  constructor(socket) {
    this.#socket = socket;
    socket.on('data', (chunk) => this.#onData(chunk));
    socket.on('error', (error) => this.#fail(error));
    socket.on('close', () => this.#fail(new Error('the server closed the connection')));
    this.#ping = setInterval(
      () => this.#write(Buffer.concat([encodeInt(-2), encodeInt(OpCode.ping)])),
      PING_INTERVAL_MS,
    );
    this.#ping.unref();
  }

  /**
   * @param {string} host @param {number} port
   * @param {readonly (readonly [scheme: string, credentials: string])[]} [auth]
   */
  static async open(host, port, auth = []) {
    const socket = connect({ host, port, noDelay: true });
    await once(socket, 'connect');
    const session = new PipelinedSession(socket);
    session.#write(encodeConnectRequest({ timeoutMs: SESSION_TIMEOUT_MS }));
    for (const [scheme, credentials] of auth)
      session.#write(
        Buffer.concat([encodeInt(AUTH_XID), encodeInt(OpCode.auth), encodeAuthPacket(scheme, credentials)]),
      );
    return session;
  }

  /**
   * Sends a request, after waiting if too many are outstanding. It does not wait for the reply.
   * @param {number} type
   * @param {Uint8Array} body
   */
  async send(type, body) {
    while (
      this.#pending.length >= MAX_IN_FLIGHT_REQUESTS ||
      (this.#pendingBytes + body.length > MAX_IN_FLIGHT_BYTES && this.#pending.length > 0)
    )
      await this.#waitForReply();
    if (this.#failure !== null) throw this.#failure;
    this.#pending.push(body.length);
    this.#pendingBytes += body.length;
    this.#write(Buffer.concat([encodeInt(++this.#xid), encodeInt(type), body]));
    if (this.#socket.writableLength > MAX_IN_FLIGHT_BYTES) await once(this.#socket, 'drain');
  }

  /**
   * Sends requests in one write, as soon as they fit into the given limit. It does not wait for the replies.
   * @param {readonly (readonly [type: number, body: Uint8Array])[]} requests
   * @param {number} maxInFlight
   */
  async sendBurst(requests, maxInFlight = requests.length) {
    while (this.#pending.length > 0 && this.#pending.length + requests.length > maxInFlight) await this.#waitForReply();
    if (this.#failure !== null) throw this.#failure;
    const parts = [];
    for (const [type, body] of requests) {
      this.#pending.push(body.length);
      this.#pendingBytes += body.length;
      parts.push(encodeInt(body.length + 8), encodeInt(++this.#xid), encodeInt(type), body);
    }
    this.#socket.write(Buffer.concat(parts));
  }

  /**
   * Sends a request and returns the body of its reply. No other request may be sent in the meantime.
   * @param {number} type
   * @param {Uint8Array} body
   */
  async request(type, body) {
    await this.send(type, body);
    await this.waitForReplies();
    return this.#lastReply.subarray(REPLY_HEADER_BYTES);
  }

  /**
   * Waits for the replies to all outstanding requests.
   * @throws Error if a request failed or the connection was lost.
   */
  async waitForReplies() {
    while (this.#pending.length > 0) await this.#waitForReply();
    if (this.#failure !== null) throw this.#failure;
  }

  /** Waits for the outstanding replies, then closes the session. */
  async close() {
    await this.waitForReplies();
    await this.send(OpCode.closeSession, Buffer.alloc(0));
    await this.waitForReplies();
    clearInterval(this.#ping);
    this.#socket.destroy();
  }

  #waitForReply() {
    if (this.#failure !== null) throw this.#failure;
    return /** @type {Promise<void>} */ (new Promise((resolve) => (this.#wake = resolve)));
  }

  /** @param {Uint8Array} payload */
  #write(payload) {
    this.#socket.write(Buffer.concat([encodeInt(payload.length), payload]));
  }

  /** @param {Error} error */
  #fail(error) {
    clearInterval(this.#ping);
    this.#failure ??= error;
    this.#wake?.();
  }

  /** @param {Buffer} chunk */
  #onData(chunk) {
    this.#buffered = this.#buffered.length === 0 ? chunk : Buffer.concat([this.#buffered, chunk]);
    while (this.#buffered.length >= 4 && this.#buffered.length >= 4 + this.#buffered.readInt32BE(0)) {
      const frame = this.#buffered.subarray(4, 4 + this.#buffered.readInt32BE(0));
      this.#buffered = this.#buffered.subarray(4 + frame.length);
      if (this.#handshaken) this.#onReply(frame);
      this.#handshaken = true;
    }
  }

  /** @param {Buffer} frame */
  #onReply(frame) {
    const xid = frame.readInt32BE(0);
    const err = frame.readInt32BE(12);
    if (xid === AUTH_XID && err !== 0) this.#fail(new Error('the credentials were refused'));
    if (xid < 0) return;
    this.#lastReply = frame;
    this.#pendingBytes -= this.#pending.shift() ?? 0;
    if (err !== 0) this.#fail(new Error(`request ${xid} was refused: ${err}`));
    this.#wake?.();
  }
}
