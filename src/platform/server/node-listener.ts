/**
 * The client port on Node's TCP sockets. What is written to a connection within one turn of the event loop goes to
 * the system in one piece. Must hold: nothing reaches a handler after its onClose.
 */

import { createServer, type AddressInfo, type Socket } from 'node:net';
import { errorMessage } from '../../core/base/thrown.ts';
import type {
  ClientSocket,
  Listen,
  Listener,
  ListenOptions,
  SocketHandler,
  TlsListening,
  TlsPeer,
} from '../../server/clients/listener.ts';
import { listenExclusively } from '../network/listen-exclusively.ts';
import { withoutV4Prefix } from '../network/socket-address.ts';
import { watchStores } from '../tls/store-watch.ts';
import { loadSecureOptions } from '../tls/stores.ts';
import { tlsDoor, type TlsDoor } from '../tls/tls-door.ts';
import { OutgoingBytes } from './outgoing-bytes.ts';

/** After a goodbye, a peer that neither reads nor closes is cut off. */
const LINGER_MS = 1_000;

/** The address cannot be listened on. The message is one line. */
export class ListenError extends Error {
  override readonly name = 'ListenError';
  readonly code: string;

  constructor(message: string, code: string) {
    super(message);
    this.code = code;
  }
}

/** Listens on a TCP port. @throws ListenError, and UsageError when keys or certificates cannot be used */
export const nodeListen: Listen = async (options, accept) => {
  const { tls } = options;
  const door = tls === undefined ? null : await openDoor(tls, (socket, peer) => carrySocket(socket, accept, peer));
  return listenWith(options, door === null ? (socket) => carrySocket(socket, accept) : door.take, () => door?.close());
};

/**
 * Listens, and hands on each connection as it comes.
 *
 * @param onClose called when no more connections are to come
 * @throws ListenError
 */
export async function listenWith(
  options: ListenOptions,
  take: (socket: Socket) => void,
  onClose: () => void,
): Promise<Listener> {
  const server = createServer({ noDelay: true, pauseOnConnect: false }, take);
  const { host, backlog } = options;
  try {
    await listenExclusively(server, { host, port: options.port, ...(backlog < 0 ? {} : { backlog }) });
  } catch (error) {
    onClose();
    throw explain(error as NodeJS.ErrnoException, host, options.port);
  }
  const { address, port } = server.address() as AddressInfo;
  return {
    host: address,
    port,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        onClose();
      }),
  };
}

/** A door whose keys follow their files, where that is asked for. */
async function openDoor(tls: TlsListening, admit: (socket: Socket, peer: TlsPeer | null) => void): Promise<TlsDoor> {
  const { settings, handshakes } = tls;
  const door = tlsDoor(tls, await loadSecureOptions(settings), admit);
  if (!settings.reload) return door;
  const files = [settings.keyStore, settings.trustStore].flatMap((store) => (store === null ? [] : [store.location]));
  const stop = watchStores(files, async () => {
    try {
      door.renew(await loadSecureOptions(settings));
      handshakes.reloaded(null);
    } catch (error) {
      handshakes.reloaded(errorMessage(error));
    }
  });
  return {
    ...door,
    close: () => {
      stop();
      door.close();
    },
  };
}

function explain(error: NodeJS.ErrnoException, host: string | null, port: number): ListenError {
  const where = host === null ? `port ${port}` : `${host}, port ${port}`;
  const reasons: Readonly<Record<string, string>> = {
    EADDRINUSE: 'it is in use',
    EACCES: 'the system forbids it',
    EADDRNOTAVAIL: 'this machine has no such address',
    ENOTFOUND: 'the host is not known',
  };
  const code = error.code ?? 'unknown';
  return new ListenError(`cannot listen on ${where}: ${reasons[code] ?? error.message}`, code);
}

/** Hands a socket that stands to who wants it. @param peer who came over TLS; null in the clear */
export function carrySocket(
  socket: Socket,
  accept: (socket: ClientSocket) => SocketHandler | null,
  peer: TlsPeer | null = null,
): void {
  const own = new NodeClientSocket(socket, peer);
  const handler = accept(own);
  if (handler === null) {
    socket.destroy();
    return;
  }
  socket.on('data', (chunk: Uint8Array) => {
    // A plain view: a Buffer's slice() would not copy.
    if (!own.closing) handler.onData(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.byteLength));
  });
  own.drained = () => handler.onDrain();
  socket.on('drain', () => handler.onDrain());
  // Otherwise Node closes the other half by itself, before an answer that takes a moment.
  socket.allowHalfOpen = true;
  // The peer said its last: unless it waits for an answer, there is nobody any more.
  socket.on('end', () => {
    if (handler.onEnd?.() !== true) socket.destroy();
  });
  socket.on('error', () => undefined);
  socket.on('close', () => handler.onClose());
}

class NodeClientSocket implements ClientSocket {
  readonly remoteAddress: string;
  readonly remotePort: number;
  declare readonly tls?: TlsPeer;
  readonly #socket: Socket;
  readonly #outgoing: OutgoingBytes;
  #closing = false;
  #paused = false;
  /** Called when bytes that had a part in a pause have gone without the socket ever being full. */
  drained: () => void = () => undefined;

  constructor(socket: Socket, peer: TlsPeer | null) {
    this.remoteAddress = withoutV4Prefix(socket.remoteAddress ?? '');
    if (peer !== null) this.tls = peer;
    this.remotePort = socket.remotePort ?? 0;
    this.#socket = socket;
    this.#outgoing = new OutgoingBytes(socket);
  }

  get closing(): boolean {
    return this.#closing;
  }

  get bufferedBytes(): number {
    return this.#outgoing.length + this.#socket.writableLength;
  }

  write(bytes: Uint8Array): void {
    if (this.#closing) return;
    if (this.#outgoing.length === 0) process.nextTick(this.#flushTurn);
    this.#outgoing.add(bytes);
  }

  pause(): void {
    this.#paused = true;
    this.#socket.pause();
  }

  resume(): void {
    this.#paused = false;
    this.#socket.resume();
  }

  end(): void {
    if (this.#closing) return;
    this.#closing = true;
    this.#outgoing.flush();
    const socket = this.#socket;
    const timer = setTimeout(() => socket.destroy(), LINGER_MS);
    socket.once('close', () => clearTimeout(timer));
    // Paused, it would never see the peer's end.
    socket.resume();
    socket.end();
  }

  destroy(): void {
    this.#closing = true;
    this.#socket.destroy();
  }

  /** Node says `drain` only after a write that did not go through at once; a pause over our own bytes ends here. */
  readonly #flushTurn = (): void => {
    this.#outgoing.flush();
    if (this.#paused && !this.#closing && !this.#socket.writableNeedDrain) this.drained();
  };
}
