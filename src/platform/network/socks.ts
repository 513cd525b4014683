/**
 * Implements the part of SOCKS 5 (RFC 1928) that the Lab's proxy needs: CONNECT without authentication. Java sockets
 * have built-in SOCKS support, so Apache's servers can use the proxy as well as embedded servers.
 */

import type { Socket } from 'node:net';
import { encodeUtf8 } from '../../core/base/utf8.ts';
import { ConnectionLostError, WireError } from '../../core/model/errors.ts';

const VERSION = 5;
const NO_AUTHENTICATION = 0;
const CONNECT = 1;
const IPV4 = 1;
const DOMAIN_NAME = 3;
const IPV6 = 4;
const SUCCEEDED = 0;
const REFUSED = 5;
const REPLY_BYTES = 10;

/**
 * Reads exactly `count` bytes and leaves the rest in the socket.
 *
 * @throws ConnectionLostError if the socket closes first.
 */
function readExactly(socket: Socket, count: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const tryRead = (): void => {
      const bytes = socket.read(count) as Buffer | null;
      if (bytes === null && !socket.destroyed) return;
      socket.off('readable', tryRead).off('close', tryRead);
      if (bytes?.length === count) resolve(bytes);
      else reject(new ConnectionLostError('the SOCKS proxy closed the connection', false));
    };
    socket.on('readable', tryRead).on('close', tryRead);
    tryRead();
  });
}

/**
 * Asks the SOCKS proxy on `socket` to connect to the given host and port.
 *
 * @throws ConnectionLostError if the proxy refuses or closes the connection.
 */
export async function connectThroughSocks(socket: Socket, host: string, port: number): Promise<void> {
  const name = encodeUtf8(host);
  socket.write(Uint8Array.of(VERSION, 1, NO_AUTHENTICATION));
  await readExactly(socket, 2);
  socket.write(Uint8Array.of(VERSION, CONNECT, 0, DOMAIN_NAME, name.length, ...name, port >> 8, port & 0xff));
  if ((await readExactly(socket, REPLY_BYTES))[1] !== SUCCEEDED)
    throw new ConnectionLostError('connection refused', false);
}

/**
 * Reads a client's greeting and CONNECT request.
 *
 * @returns The requested port. The requested host is ignored.
 * @throws Error if the client sends anything other than a SOCKS 5 CONNECT request.
 */
export async function readSocksRequest(socket: Socket): Promise<number> {
  const [version, methods = 0] = await readExactly(socket, 2);
  if (version !== VERSION || methods === 0) throw new WireError('not a SOCKS 5 request');
  await readExactly(socket, methods);
  socket.write(Uint8Array.of(VERSION, NO_AUTHENTICATION));
  const [, command, , type] = await readExactly(socket, 4);
  if (command !== CONNECT) throw new WireError('not a SOCKS CONNECT request');
  const hostBytes = type === IPV4 ? 4 : type === IPV6 ? 16 : (await readExactly(socket, 1)).readUInt8();
  return (await readExactly(socket, hostBytes + 2)).readUInt16BE(hostBytes);
}

/** Encodes the reply to a CONNECT request. */
export const encodeSocksReply = (connected: boolean): Uint8Array =>
  Uint8Array.of(VERSION, connected ? SUCCEEDED : REFUSED, 0, IPV4, 0, 0, 0, 0, 0, 0);
