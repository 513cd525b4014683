/** A minimal jute encoder, and a client that sends one request at a time and waits for the reply. */
import { connect } from 'node:net';
import { once } from 'node:events';
import { createFrameSplitter } from './recorder.mjs';
import { LOOPBACK_HOST } from './launch.mjs';

export const OpCode = /** @type {const} */ ({
  createSession: -10,
  closeSession: -11,
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getACL: 6,
  setACL: 7,
  getChildren: 8,
  sync: 9,
  ping: 11,
  getChildren2: 12,
  check: 13,
  multi: 14,
  create2: 15,
  reconfig: 16,
  checkWatches: 17,
  removeWatches: 18,
  createContainer: 19,
  deleteContainer: 20,
  createTTL: 21,
  multiRead: 22,
  auth: 100,
  setWatches: 101,
  sasl: 102,
  getEphemerals: 103,
  getAllChildrenNumber: 104,
  setWatches2: 105,
  addWatch: 106,
  whoAmI: 107,
});

/** @typedef {readonly [perms: number, scheme: string, id: string]} Acl */

/** @type {readonly Acl[]} */
export const OPEN_ACL = [[31, 'world', 'anyone']];

/** @param {number} value */
export const encodeInt = (value) => {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
};
/** @param {bigint} value */
export const encodeLong = (value) => {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(value);
  return bytes;
};
/** @param {boolean} value */
export const encodeBool = (value) => Buffer.of(value ? 1 : 0);
/** @param {Uint8Array | null} value */
export const encodeBuffer = (value) =>
  value === null ? encodeInt(-1) : Buffer.concat([encodeInt(value.length), value]);
/** @param {string | null} value */
export const encodeString = (value) => encodeBuffer(value === null ? null : Buffer.from(value, 'utf8'));
/** @param {readonly Uint8Array[] | null} items */
export const encodeVector = (items) =>
  items === null ? encodeInt(-1) : Buffer.concat([encodeInt(items.length), ...items]);
/** @param {readonly string[]} items */
export const encodeStringVector = (items) => encodeVector(items.map(encodeString));
/** @param {readonly Acl[] | null} acls */
export const encodeAclVector = (acls) =>
  encodeVector(
    acls === null
      ? null
      : acls.map(([perms, scheme, id]) => Buffer.concat([encodeInt(perms), encodeString(scheme), encodeString(id)])),
  );

/** @param {string | Uint8Array | null} data */
const encodeData = (data) => encodeBuffer(typeof data === 'string' ? Buffer.from(data, 'utf8') : data);

/**
 * Encodes the body of a create, create2 or createContainer request.
 * @param {string} path
 * @param {string | Uint8Array | null} [data]
 * @param {number} [flags]
 * @param {readonly Acl[] | null} [acls]
 */
export const encodeCreateRequest = (path, data = '', flags = 0, acls = OPEN_ACL) =>
  Buffer.concat([encodeString(path), encodeData(data), encodeAclVector(acls), encodeInt(flags)]);
/** @param {string} path @param {string} data @param {number} flags @param {bigint} ttl */
export const encodeCreateTtlRequest = (path, data, flags, ttl) =>
  Buffer.concat([encodeCreateRequest(path, data, flags), encodeLong(ttl)]);
/** @param {string} path @param {boolean} [watch] */
export const encodePathAndWatchFlag = (path, watch = false) => Buffer.concat([encodeString(path), encodeBool(watch)]);
/** @param {string} path @param {number} number */
export const encodePathAndIntFields = (path, number) => Buffer.concat([encodeString(path), encodeInt(number)]);
/** @param {string} path @param {string | Uint8Array | null} data @param {number} [version] */
export const encodeSetDataRequest = (path, data, version = -1) =>
  Buffer.concat([encodeString(path), encodeData(data), encodeInt(version)]);
/** @param {string} path @param {readonly Acl[] | null} acls @param {number} [version] */
export const encodeSetAclRequest = (path, acls, version = -1) =>
  Buffer.concat([encodeString(path), encodeAclVector(acls), encodeInt(version)]);
/** @param {string} scheme @param {string} credential */
export const encodeAuthPacket = (scheme, credential) =>
  Buffer.concat([encodeInt(0), encodeString(scheme), encodeBuffer(Buffer.from(credential, 'utf8'))]);
/** @param {readonly (readonly [type: number, body: Uint8Array])[]} operations */
export const encodeMultiRequest = (operations) =>
  Buffer.concat([
    ...operations.flatMap(([type, body]) => [encodeInt(type), encodeBool(false), encodeInt(-1), body]),
    encodeInt(-1),
    encodeBool(true),
    encodeInt(-1),
  ]);
/** @param {string | null} joining @param {string | null} leaving @param {string | null} members @param {bigint} from */
export const encodeReconfigRequest = (joining, leaving, members, from) =>
  Buffer.concat([encodeString(joining), encodeString(leaving), encodeString(members), encodeLong(from)]);

/**
 * @param {{ timeoutMs?: number, sessionId?: bigint, password?: Uint8Array | null, lastZxid?: bigint,
 *   readOnly?: boolean | 'omit' }} [options]
 */
export function encodeConnectRequest(options = {}) {
  const { timeoutMs = 30_000, sessionId = 0n, password = Buffer.alloc(16), lastZxid = 0n, readOnly = false } = options;
  const tail = readOnly === 'omit' ? [] : [encodeBool(readOnly)];
  return Buffer.concat([
    encodeInt(0),
    encodeLong(lastZxid),
    encodeInt(timeoutMs),
    encodeLong(sessionId),
    encodeBuffer(password),
    ...tail,
  ]);
}

/** A client connection that sends manually encoded frames through a recording proxy. */
export class RawProtocolClient {
  /** @type {Buffer[]} */
  #frames = [];
  /** @type {Buffer[]} */
  notifications = [];
  #socket;
  #recorder;
  #xid = 0;
  closed = false;
  sessionId = 0n;
  /** @type {Buffer} */
  password = Buffer.alloc(16);

  /** @param {import('./recorder.mjs').RecordingProxy} recorder */
  constructor(recorder) {
    this.#recorder = recorder;
    this.#socket = connect({ host: LOOPBACK_HOST, port: recorder.port, noDelay: true });
    this.#socket.on(
      'data',
      createFrameSplitter((payload) => this.#frames.push(payload)),
    );
    this.#socket.on('error', () => {});
    this.#socket.on('close', () => {
      this.closed = true;
    });
  }

  /** @param {Uint8Array} payload */
  send(payload) {
    this.#socket.write(Buffer.concat([encodeInt(payload.length), payload]));
  }

  /**
   * Performs the handshake. Resolves with the response, or with null if the server closes the connection.
   * @param {string} label
   * @param {Parameters<typeof encodeConnectRequest>[0]} [options]
   * @param {string} [note]
   */
  async connect(label, options, note) {
    this.#recorder.label(label, note);
    this.send(encodeConnectRequest(options));
    const response = await this.#nextFrame();
    if (response !== null) {
      this.sessionId = response.readBigInt64BE(8);
      this.password = response.subarray(20, 36);
    }
    return response;
  }

  /**
   * Sends a request and resolves with its reply, or with null if the server closes the connection. Notifications that
   * arrive before the reply are queued.
   * @param {string} label
   * @param {number} opcode
   * @param {Uint8Array} [body]
   * @param {{ xid?: number, note?: string }} [options]
   */
  async request(label, opcode, body = Buffer.alloc(0), options = {}) {
    this.#recorder.label(label, options.note);
    const xid = options.xid ?? ++this.#xid;
    this.send(Buffer.concat([encodeInt(xid), encodeInt(opcode), body]));
    for (;;) {
      const frame = await this.#nextFrame();
      if (frame === null) {
        this.#recorder.annotateLastEntry('the server closed the connection without an answer');
        return null;
      }
      if (frame.readInt32BE(0) !== -1 || frame.length < 16)
        return { err: frame.readInt32BE(12), body: frame.subarray(16) };
      this.notifications.push(frame);
    }
  }

  /** Waits until `count` notifications are queued, then removes them from the queue. @param {number} count */
  async waitForNotifications(count) {
    while (this.notifications.length < count) {
      const frame = await this.#nextFrame();
      if (frame === null) throw new Error('the connection ended before the notification');
      this.notifications.push(frame);
    }
    this.notifications.splice(0, count);
  }

  /** Waits until the server has closed the connection. */
  async waitForClose() {
    while (!this.closed) await once(this.#socket, 'close');
  }

  /** Closes the socket without closing the session. */
  async disconnect() {
    this.#socket.destroy();
    await this.waitForClose();
  }

  /** @returns {Promise<Buffer | null>} */
  async #nextFrame() {
    const deadline = Date.now() + 15_000;
    for (;;) {
      const frame = this.#frames.shift();
      if (frame !== undefined) return frame;
      if (this.closed) return null;
      if (Date.now() > deadline) throw new Error('no answer from the server');
      await new Promise((resolve) => setTimeout(resolve, 2));
    }
  }
}
