/**
 * Creates a znode with very many children on a server. It sends multis of 1,000 creates over a raw connection, so that
 * the setup does not depend on the client that is being measured.
 */
import { once } from 'node:events';
import { connect } from 'node:net';
import { encodeConnectRequest, encodeCreateRequest, encodeInt, encodeMultiRequest } from '../../scripts/golden/raw.mjs';

const CREATE = 1;
const GET_CHILDREN2 = 12;
const MULTI = 14;
const CLOSE_SESSION = -11;
const BATCH_SIZE = 1000;

/**
 * @param {number} port The port of a server on the loopback interface.
 * @param {string} parent The path of the znode to create.
 * @param {number} children The number of children, which are named child-00000000, child-00000001 and so on.
 */
export async function createZnodeWithManyChildren(port, parent, children) {
  const socket = connect({ host: '127.0.0.1', port, noDelay: true });
  await once(socket, 'connect');
  const replies = readFrames(socket);
  const send = (/** @type {Uint8Array} */ payload) => socket.write(Buffer.concat([encodeInt(payload.length), payload]));
  send(encodeConnectRequest());
  await replies.next();
  let xid = 0;
  const request = async (/** @type {number} */ type, /** @type {Uint8Array} */ body) => {
    send(Buffer.concat([encodeInt(++xid), encodeInt(type), body]));
    const reply = (await replies.next()).value;
    if (reply === undefined || reply.readInt32BE(12) !== 0) throw new Error(`request ${type} failed`);
  };
  await request(CREATE, encodeCreateRequest(parent));
  for (let at = 0; at < children; at += BATCH_SIZE) {
    const operations = [];
    for (let n = at; n < Math.min(at + BATCH_SIZE, children); n++) {
      operations.push(
        /** @type {const} */ ([CREATE, encodeCreateRequest(`${parent}/child-${String(n).padStart(8, '0')}`)]),
      );
    }
    await request(MULTI, encodeMultiRequest(operations));
  }
  await request(CLOSE_SESSION, Buffer.alloc(0));
  socket.destroy();
}

/**
 * Measures how long a plain socket needs to list the children of a znode, from the request to the last byte of the
 * reply. The reply is not parsed.
 * @param {number} port @param {string} path
 * @returns {Promise<number>} The time in milliseconds.
 */
export async function measureRawGetChildrenMs(port, path) {
  const socket = connect({ host: '127.0.0.1', port, noDelay: true });
  const exchange = (/** @type {Uint8Array} */ payload) =>
    new Promise((resolve, reject) => {
      /** @type {number | undefined} */
      let remaining;
      socket
        .removeAllListeners('data')
        .once('error', reject)
        .on('data', (/** @type {Buffer} */ chunk) => {
          remaining = (remaining ?? 4 + chunk.readInt32BE(0)) - chunk.length;
          if (remaining === 0) resolve(undefined);
        });
      socket.write(Buffer.concat([encodeInt(payload.length), payload]));
    });
  await exchange(encodeConnectRequest());
  const beganMs = performance.now();
  await exchange(
    Buffer.concat([encodeInt(1), encodeInt(GET_CHILDREN2), encodeInt(path.length), Buffer.from(path), Buffer.of(0)]),
  );
  const ms = performance.now() - beganMs;
  await exchange(Buffer.concat([encodeInt(2), encodeInt(CLOSE_SESSION)]));
  socket.destroy();
  return ms;
}

/** @param {import('node:net').Socket} socket @returns {AsyncGenerator<Buffer, undefined>} */
async function* readFrames(socket) {
  let buffered = Buffer.alloc(0);
  for await (const chunk of socket) {
    buffered = Buffer.concat([buffered, chunk]);
    while (buffered.length >= 4 && buffered.length >= 4 + buffered.readInt32BE(0)) {
      const end = 4 + buffered.readInt32BE(0);
      yield buffered.subarray(4, end);
      buffered = buffered.subarray(end);
    }
  }
  return undefined;
}
