/** As much of SOCKS 5 (RFC 1928) as the lab needs: CONNECT without a login. Java's sockets speak it, so both engines do. */

import type { Socket } from 'node:net';
import { encodeUtf8 } from '../../core/base/text.ts';
import { ConnectionLostError, WireError } from '../../core/model/errors.ts';

const VERSION = 5;
const NO_LOGIN = 0;
const CONNECT = 1;
const IPV4 = 1;
const NAME = 3;
const IPV6 = 4;
const SUCCEEDED = 0;
const REFUSED = 5;
const REPLY_BYTES = 10;

/** Exactly so many bytes; what follows stays in the socket. @throws Error when it ends before */
function take(socket: Socket, count: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const look = (): void => {
      const bytes = socket.read(count) as Buffer | null;
      if (bytes === null && !socket.destroyed) return;
      socket.off('readable', look).off('close', look);
      if (bytes?.length === count) resolve(bytes);
      else reject(new ConnectionLostError('the proxy connection ended', false));
    };
    socket.on('readable', look).on('close', look);
    look();
  });
}

/** Asks a proxy for a connection. @throws Error when there is none */
export async function socksConnect(socket: Socket, host: string, port: number): Promise<void> {
  const name = encodeUtf8(host);
  socket.write(Uint8Array.of(VERSION, 1, NO_LOGIN));
  await take(socket, 2);
  socket.write(Uint8Array.of(VERSION, CONNECT, 0, NAME, name.length, ...name, port >> 8, port & 0xff));
  if ((await take(socket, REPLY_BYTES))[1] !== SUCCEEDED) throw new ConnectionLostError('connection refused', false);
}

/** Hears a caller out. @returns the port that it wants; the host is not looked at @throws Error for anything else */
export async function socksRequest(socket: Socket): Promise<number> {
  const [version, methods = 0] = await take(socket, 2);
  if (version !== VERSION || methods === 0) throw new WireError('no SOCKS 5');
  await take(socket, methods);
  socket.write(Uint8Array.of(VERSION, NO_LOGIN));
  const [, command, , type] = await take(socket, 4);
  if (command !== CONNECT) throw new WireError('no CONNECT');
  const hostBytes = type === IPV4 ? 4 : type === IPV6 ? 16 : (await take(socket, 1)).readUInt8();
  return (await take(socket, hostBytes + 2)).readUInt16BE(hostBytes);
}

/** The answer to a request. */
export const socksReply = (connected: boolean): Uint8Array =>
  Uint8Array.of(VERSION, connected ? SUCCEEDED : REFUSED, 0, IPV4, 0, 0, 0, 0, 0, 0);
