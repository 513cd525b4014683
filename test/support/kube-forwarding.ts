/**
 * Implements the kubelet's side of a port forward over SPDY/3.1. It does not parse stream headers, so all ports of a
 * pod lead to the same target. For the same reason, it guesses the type of each stream. A stream that kubectl closes
 * without sending data is the error stream. A stream with data is a forwarded connection.
 */

import { connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';

const SYN_STREAM = 0x80030001;
const SYN_REPLY = 0x80030002;
const RST_STREAM = 0x80030003;
const PING = 0x80030006;
const CONTROL = 0x80000000;
const FIN = 1;
const HEADER_BYTES = 8;
const ZLIB_START = Buffer.from('7801', 'hex');
/**
 * A SPDY header block without headers. The bytes are an uncompressed deflate block that holds the header count 0,
 * followed by a deflate flush marker.
 */
const NO_HEADERS = Buffer.from('000400fbff00000000' + '000000ffff', 'hex');
const REFUSED = 'error forwarding port 2181 to pod: dial tcp4 127.0.0.1:2181: connect: connection refused';

/**
 * Serves one `kubectl port-forward` connection.
 *
 * @param port The target port on 127.0.0.1, or null to simulate a pod in which nothing listens.
 */
export function serveKubectlPortForward(socket: Duplex, port: number | null): void {
  const streams = new Map<number, Socket>();
  let start = ZLIB_START;
  const send = (frameId: number, flags: number, body: Buffer = Buffer.alloc(0)): void => {
    const head = Buffer.alloc(HEADER_BYTES);
    head.writeUInt32BE(frameId);
    head.writeUInt32BE(flags * 2 ** 24 + body.length, 4);
    socket.write(Buffer.concat([head, body]));
  };
  const onData = (id: number, flags: number, body: Buffer): void => {
    if (!streams.has(id) && body.length > 0 && port !== null) {
      streams.set(
        id,
        connect(port, '127.0.0.1')
          .on('data', (chunk) => send(id, 0, chunk))
          .on('error', () => undefined)
          .on('close', () => send(id, FIN)),
      );
    }
    const stream = streams.get(id);
    if (stream === undefined) send(id, FIN, Buffer.from(port === null && body.length === 0 ? REFUSED : ''));
    else if (flags === FIN) stream.end(body);
    else stream.write(body);
  };
  const onFrame = (frameId: number, flags: number, body: Buffer): void => {
    if (frameId < CONTROL) onData(frameId, flags, body);
    else if (frameId === PING) send(PING, 0, body);
    else if (frameId === RST_STREAM) streams.get(body.readUInt32BE())?.destroy();
    else if (frameId === SYN_STREAM) {
      send(SYN_REPLY, 0, Buffer.concat([body.subarray(0, 4), start, NO_HEADERS]));
      start = Buffer.alloc(0);
    }
  };
  let unread = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => {
    unread = Buffer.concat([unread, chunk]);
    while (unread.length >= HEADER_BYTES && unread.length >= HEADER_BYTES + unread.readUIntBE(5, 3)) {
      const end = HEADER_BYTES + unread.readUIntBE(5, 3);
      onFrame(unread.readUInt32BE(), unread.readUInt8(4), unread.subarray(HEADER_BYTES, end));
      unread = unread.subarray(end);
    }
  });
  socket.on('close', () => streams.forEach((stream) => stream.destroy()));
  socket.write(
    'HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: portforward.k8s.io\r\n\r\n',
  );
}
