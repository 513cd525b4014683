/**
 * A proxy for one server's election and quorum ports. It forwards the bytes unchanged and records both directions of
 * each connection. The other servers are configured with the proxy's ports.
 *
 * A ZooKeeper server closes an election connection from a server with a smaller id, and then connects back to that
 * server's real address. That second connection would not be recorded. The proxy therefore closes such a connection
 * itself, without forwarding it.
 */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { LOOPBACK_HOST } from './launch.mjs';

/**
 * @typedef {object} RecordedConnection
 * @property {'election' | 'quorum'} port
 * @property {number} from The caller's server id, or 0 if it never sent one.
 * @property {number} to
 * @property {string} toListener The bytes in hex.
 * @property {string} toCaller The bytes in hex.
 */

/**
 * @typedef {object} ProxiedConnection
 * @property {'election' | 'quorum'} port
 * @property {Record<'toListener' | 'toCaller', Buffer>} bytes
 */

/**
 * The byte offset of the sender's server id in the first message on each port. On the election port, the id follows the
 * protocol version. On the quorum port (FOLLOWERINFO), it follows the type, the zxid and the length.
 */
const SID_OFFSET = { election: 8, quorum: 16 };
/** The maximum number of bytes to record per connection and direction. It is enough to capture every message type. */
const MAX_RECORDED_BYTES = 24_000;

/**
 * @param {number} id
 * @param {{ quorum: number, election: number }} realPorts
 */
export async function startQuorumRecorder(id, realPorts) {
  /** @type {ProxiedConnection[]} */
  const connections = [];
  /** @param {'election' | 'quorum'} port */
  const listen = async (port) => {
    const server = createServer({ noDelay: true }, (caller) => relay(caller, port, realPorts[port], id, connections));
    server.listen(0, LOOPBACK_HOST);
    await once(server, 'listening');
    return /** @type {import('node:net').AddressInfo} */ (server.address()).port;
  };
  const election = await listen('election');
  const quorum = await listen('quorum');
  return {
    election,
    quorum,
    /** Returns the recorded bytes of each connection. @returns {RecordedConnection[]} */
    recorded: () =>
      connections
        .filter(({ bytes }) => bytes.toListener.length > 0)
        .map((connection) => ({
          port: connection.port,
          from: readCallerId(connection),
          to: id,
          toListener: connection.bytes.toListener.toString('hex'),
          toCaller: connection.bytes.toCaller.toString('hex'),
        })),
  };
}

/** @param {ProxiedConnection} line */
function readCallerId({ port, bytes: { toListener } }) {
  return toListener.length < SID_OFFSET[port] + 8 ? 0 : Number(toListener.readBigInt64BE(SID_OFFSET[port]));
}

/**
 * @param {import('node:net').Socket} caller
 * @param {'election' | 'quorum'} port
 * @param {number} upstreamPort
 * @param {number} id
 * @param {ProxiedConnection[]} connections
 */
function relay(caller, port, upstreamPort, id, connections) {
  /** @type {ProxiedConnection} */
  const connection = { port, bytes: { toListener: Buffer.alloc(0), toCaller: Buffer.alloc(0) } };
  connections.push(connection);
  /** @type {import('node:net').Socket | undefined} */
  let listener;
  caller.on('error', () => {});
  caller.on('close', () => listener?.destroy());
  caller.on('data', (bytes) => {
    recordBytes(connection, 'toListener', bytes);
    if (listener === undefined) {
      const from = readCallerId(connection);
      if (from === 0) return;
      if (port === 'election' && from < id) {
        caller.destroy();
        return;
      }
      listener = connect({ host: LOOPBACK_HOST, port: upstreamPort, noDelay: true });
      listener.on('error', () => caller.destroy());
      listener.on('close', () => caller.destroy());
      listener.on('data', (reply) => {
        recordBytes(connection, 'toCaller', reply);
        caller.write(reply);
      });
      listener.write(connection.bytes.toListener);
      return;
    }
    listener.write(bytes);
  });
}

/** @param {ProxiedConnection} connection @param {'toListener' | 'toCaller'} direction @param {Buffer} bytes */
function recordBytes(connection, direction, bytes) {
  const before = connection.bytes[direction];
  if (before.length < MAX_RECORDED_BYTES) connection.bytes[direction] = Buffer.concat([before, bytes]);
}
