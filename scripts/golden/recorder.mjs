/**
 * A TCP proxy that records every frame between ZooKeeper clients and a server, in the format of test/vectors/*.json.
 * Frames are stored exactly as they were sent, without their 4-byte length prefix.
 */
import { createServer, connect } from 'node:net';
import { once } from 'node:events';
import { LOOPBACK_HOST, sleep } from './launch.mjs';

/**
 * @typedef {object} Entry
 * @property {string} name
 * @property {number} connection The number of the connection within one vector file.
 * @property {'connectRequest' | 'connectResponse' | 'request' | 'response' | 'notification'} direction
 * @property {number} [opcode] For a response, this is the opcode of its request.
 * @property {number} [xid]
 * @property {string} [zxid] The zxid in decimal.
 * @property {number} [err]
 * @property {string} hex The payload.
 * @property {string} [note]
 */

/** @typedef {{ label: string, opcode: number, note: string | undefined }} PendingRequest */

const PING = 11;
const CREATE_SESSION = -10;
const REPLY_HEADER_BYTES = 16;

/** @param {number} upstreamPort */
export async function startRecordingProxy(upstreamPort) {
  const recorder = new RecordingProxy(upstreamPort);
  await recorder.listen();
  return recorder;
}

export class RecordingProxy {
  /** @type {Entry[]} */
  entries = [];
  port = 0;
  #upstreamPort;
  #label = '';
  /** @type {string | undefined} */
  #note;
  #connections = 0;
  #lastFrameAt = 0;
  #frames = 0;
  /** @type {Set<string>} */
  #names = new Set();
  /** @type {Set<string>} */
  #pinged = new Set();
  /** @type {Set<import('node:net').Socket>} */
  #sockets = new Set();
  #refusing = false;
  #server = createServer({ noDelay: true }, (client) => this.#accept(client));

  /** @param {number} upstreamPort */
  constructor(upstreamPort) {
    this.#upstreamPort = upstreamPort;
  }

  async listen() {
    this.#server.listen(0, LOOPBACK_HOST);
    await once(this.#server, 'listening');
    this.port = /** @type {import('node:net').AddressInfo} */ (this.#server.address()).port;
  }

  /**
   * Sets the label under which the following frames are recorded.
   * @param {string} label
   * @param {string} [note]
   */
  label(label, note) {
    this.#label = label;
    this.#note = note;
  }

  /** Adds a note to the last entry, for example that the connection closed after it. @param {string} note */
  annotateLastEntry(note) {
    const last = this.entries.at(-1);
    if (last) last.note = last.note === undefined ? note : `${last.note}; ${note}`;
  }

  /**
   * Destroys every connection. If `refuse` is true, new connections are refused until `accept()` is called.
   * @param {boolean} [refuse]
   */
  dropConnections(refuse = false) {
    this.#refusing = refuse;
    for (const socket of this.#sockets) socket.destroy();
  }

  accept() {
    this.#refusing = false;
  }

  /**
   * Waits until at least `atLeast` new frames have arrived and the connections have then been idle for `ms`.
   * @param {number} [ms]
   * @param {number} [atLeast]
   */
  async waitUntilIdle(ms = 150, atLeast = 1) {
    const before = this.#frames;
    const deadline = Date.now() + 15_000;
    while (this.#frames - before < atLeast || Date.now() - this.#lastFrameAt < ms) {
      if (Date.now() > deadline) throw new Error(`nothing was sent in step "${this.#label}"`);
      await sleep(10);
    }
  }

  async close() {
    this.dropConnections(true);
    this.#server.close();
    await once(this.#server, 'close');
  }

  /** @param {import('node:net').Socket} client */
  #accept(client) {
    if (this.#refusing) {
      client.destroy();
      return;
    }
    const connection = ++this.#connections;
    const server = connect({ host: LOOPBACK_HOST, port: this.#upstreamPort, noDelay: true });
    /** @type {Map<number, PendingRequest[]>} */
    const pendingByXid = new Map();
    const fromClient = createFrameSplitter((payload, index) =>
      this.#onClientFrame(connection, index, payload, pendingByXid),
    );
    const fromServer = createFrameSplitter((payload, index) =>
      this.#onServerFrame(connection, index, payload, pendingByXid),
    );
    for (const [from, to, parse] of /** @type {const} */ ([
      [client, server, fromClient],
      [server, client, fromServer],
    ])) {
      this.#sockets.add(from);
      from.on('data', (bytes) => {
        parse(bytes);
        to.write(bytes);
      });
      from.on('end', () => to.end());
      from.on('error', () => to.destroy());
      from.on('close', () => {
        this.#sockets.delete(from);
        to.destroySoon();
      });
    }
  }

  /**
   * @param {number} connection
   * @param {number} index
   * @param {Buffer} payload
   * @param {Map<number, PendingRequest[]>} pendingByXid
   */
  #onClientFrame(connection, index, payload, pendingByXid) {
    const label = this.#label;
    const note = this.#note;
    if (index === 0) {
      getPendingQueue(pendingByXid, 'connect').push({ label, opcode: 0, note });
      this.#add({ connection, direction: 'connectRequest', label, payload, note });
      return;
    }
    const xid = payload.readInt32BE(0);
    const opcode = payload.readInt32BE(4);
    getPendingQueue(pendingByXid, xid).push({ label, opcode, note });
    this.#add({ connection, direction: 'request', label, payload, note, opcode, xid });
  }

  /**
   * @param {number} connection
   * @param {number} index
   * @param {Buffer} payload
   * @param {Map<number, PendingRequest[]>} pendingByXid
   */
  #onServerFrame(connection, index, payload, pendingByXid) {
    if (index === 0) {
      const request = getPendingQueue(pendingByXid, 'connect').shift();
      const label = request?.label ?? this.#label;
      if (payload.length === REPLY_HEADER_BYTES) {
        // A read-only server refuses a session by sending a reply header instead of a ConnectResponse.
        this.#add({
          connection,
          direction: 'response',
          label,
          payload,
          note: request?.note,
          opcode: CREATE_SESSION,
          ...parseReplyHeader(payload),
        });
        return;
      }
      this.#add({ connection, direction: 'connectResponse', label, payload, note: request?.note });
      return;
    }
    const header = parseReplyHeader(payload);
    const { xid } = header;
    if (xid === -1) {
      this.#add({ connection, direction: 'notification', label: this.#label, payload, note: this.#note, ...header });
      return;
    }
    const request = getPendingQueue(pendingByXid, xid).shift();
    if (request === undefined) {
      // The xid matches no request, so this frame has no reply header. Only one reply lacks the header: the reply to a
      // createSession request that a client sent.
      const createSessionRequest = [...pendingByXid.values()].flat().find((one) => one.opcode === CREATE_SESSION);
      this.#add({
        connection,
        direction: 'connectResponse',
        label: createSessionRequest?.label ?? this.#label,
        payload,
        note: createSessionRequest?.note,
      });
      return;
    }
    const { label, opcode, note } = request;
    this.#add({ connection, direction: 'response', label, payload, note, opcode, ...header });
  }

  /**
   * @param {{ connection: number, direction: Entry['direction'], label: string, payload: Buffer,
   *   note?: string | undefined, opcode?: number, xid?: number, zxid?: string, err?: number }} frame
   */
  #add({ connection, direction, label, payload, note, opcode, xid, zxid, err }) {
    const isPing = xid === -2 && opcode === PING;
    if (isPing) {
      // Clients ping periodically. Record only the first ping request and the first ping reply.
      if (this.#pinged.has(direction)) return;
      this.#pinged.add(direction);
    }
    this.#frames += 1;
    this.#lastFrameAt = Date.now();
    this.entries.push({
      name: this.#uniqueName(`${isPing ? 'ping' : label} ${formatDirection(direction)}`),
      connection,
      direction,
      ...(opcode === undefined ? {} : { opcode }),
      ...(xid === undefined ? {} : { xid }),
      ...(zxid === undefined ? {} : { zxid }),
      ...(err === undefined ? {} : { err }),
      hex: payload.toString('hex'),
      ...(note === undefined ? {} : { note }),
    });
  }

  /** @param {string} baseName */
  #uniqueName(baseName) {
    let name = baseName;
    for (let count = 2; this.#names.has(name); count += 1) name = `${baseName} ${count}`;
    this.#names.add(name);
    return name;
  }
}

/** @param {Buffer} payload */
const parseReplyHeader = (payload) => ({
  xid: payload.readInt32BE(0),
  zxid: payload.readBigInt64BE(4).toString(),
  err: payload.readInt32BE(12),
});

/** @param {Entry['direction']} direction */
function formatDirection(direction) {
  return (
    { connectRequest: 'connect request', connectResponse: 'connect response' }[/** @type {string} */ (direction)] ??
    direction
  );
}

/**
 * Returns the queue of outstanding requests with this xid. The handshake has no xid, so it has a separate key.
 * @param {Map<number, PendingRequest[]>} pendingByXid
 * @param {number | 'connect'} xid
 * @returns {PendingRequest[]}
 */
function getPendingQueue(pendingByXid, xid) {
  const key = xid === 'connect' ? Number.MAX_SAFE_INTEGER : xid;
  const queue = pendingByXid.get(key) ?? [];
  pendingByXid.set(key, queue);
  return queue;
}

/**
 * Returns a function that splits a byte stream into length-prefixed frames.
 * @param {(payload: Buffer, index: number) => void} onFrame
 * @returns {(bytes: Buffer) => void}
 */
export function createFrameSplitter(onFrame) {
  /** @type {Buffer} */
  let pending = Buffer.alloc(0);
  let index = 0;
  return (bytes) => {
    pending = Buffer.concat([pending, bytes]);
    while (pending.length >= 4) {
      const length = pending.readInt32BE(0);
      if (length < 0 || pending.length < 4 + length) return;
      onFrame(pending.subarray(4, 4 + length), index++);
      pending = pending.subarray(4 + length);
    }
  };
}
