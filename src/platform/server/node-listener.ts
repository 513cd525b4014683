/**
 * Implements the client port with Node's TCP sockets. All writes to a connection within one event loop iteration are
 * combined into one system call. A handler receives no events after its `onClose`.
 */

import { createServer, type AddressInfo, type Socket } from 'node:net';
import { getErrorMessage } from '../../core/base/error-info.ts';
import type {
  ClientSocket,
  SocketListenerFactory,
  SocketListener,
  ListenOptions,
  SocketHandler,
  TlsListenOptions,
  TlsPeer,
} from '../../server/clients/listener.ts';
import { listenExclusively } from '../network/listen-exclusively.ts';
import { stripIpv4MappedPrefix } from '../network/socket-address.ts';
import { watchKeyStoreFiles } from '../tls/store-watch.ts';
import { loadSecureContextOptions } from '../tls/stores.ts';
import { createTlsAcceptor, type TlsAcceptor } from '../tls/tls-acceptor.ts';
import { SocketWriteBatcher } from './socket-write-batcher.ts';

/** After a graceful close has started, the socket is destroyed if the peer has not closed its side within this time. */
const LINGER_MS = 1_000;

/** Thrown if an address cannot be bound. The message is a single line. */
export class ListenError extends Error {
  override readonly name = 'ListenError';
  readonly code: string;

  constructor(message: string, code: string) {
    super(message);
    this.code = code;
  }
}

/**
 * Listens on a TCP port, with TLS if it is configured.
 *
 * @throws ListenError if the port cannot be bound.
 * @throws UsageError if the keys or certificates cannot be used.
 */
export const listenTcpWithNode: SocketListenerFactory = async (options, accept) => {
  const { tls } = options;
  const acceptor =
    tls === undefined ? null : await openTlsAcceptor(tls, (socket, peer) => attachSocketHandler(socket, accept, peer));
  return listenForSockets(
    options,
    acceptor === null ? (socket) => attachSocketHandler(socket, accept) : acceptor.accept,
    () => acceptor?.close(),
  );
};

/**
 * Listens on a TCP port and passes each accepted socket to `onSocket`.
 *
 * @param onClose Called when the listener closes or fails to bind.
 * @throws ListenError if the port cannot be bound.
 */
export async function listenForSockets(
  options: ListenOptions,
  onSocket: (socket: Socket) => void,
  onClose: () => void,
): Promise<SocketListener> {
  const server = createServer({ noDelay: true, pauseOnConnect: false }, onSocket);
  const { host, backlog } = options;
  try {
    await listenExclusively(server, { host, port: options.port, ...(backlog < 0 ? {} : { backlog }) });
  } catch (error) {
    onClose();
    throw toListenError(error as NodeJS.ErrnoException, host, options.port);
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

/** Creates a TLS acceptor. If reloading is enabled, it reloads its keys and certificates when their files change. */
async function openTlsAcceptor(
  tls: TlsListenOptions,
  admit: (socket: Socket, peer: TlsPeer | null) => void,
): Promise<TlsAcceptor> {
  const { settings, handshakes } = tls;
  const acceptor = createTlsAcceptor(tls, await loadSecureContextOptions(settings), admit);
  if (!settings.reload) return acceptor;
  const files = [settings.keyStore, settings.trustStore].flatMap((store) => (store === null ? [] : [store.location]));
  const stop = watchKeyStoreFiles(files, async () => {
    try {
      acceptor.updateCredentials(await loadSecureContextOptions(settings));
      handshakes.onCertificatesReloaded(null);
    } catch (error) {
      handshakes.onCertificatesReloaded(getErrorMessage(error));
    }
  });
  return {
    ...acceptor,
    close: () => {
      stop();
      acceptor.close();
    },
  };
}

function toListenError(error: NodeJS.ErrnoException, host: string | null, port: number): ListenError {
  const where = host === null ? `port ${port}` : `${host}, port ${port}`;
  const reasons: Readonly<Record<string, string>> = {
    EADDRINUSE: 'address already in use',
    EACCES: 'permission denied',
    EADDRNOTAVAIL: 'the address is not available on this host',
    ENOTFOUND: 'unknown host',
  };
  const code = error.code ?? 'unknown';
  return new ListenError(`cannot listen on ${where}: ${reasons[code] ?? error.message}`, code);
}

/**
 * Connects an open socket to the handler that `accept` returns, or destroys it if `accept` returns null.
 *
 * @param peer The TLS identity of the peer, or null for a plaintext connection.
 */
export function attachSocketHandler(
  socket: Socket,
  accept: (socket: ClientSocket) => SocketHandler | null,
  peer: TlsPeer | null = null,
): void {
  const clientSocket = new NodeClientSocket(socket, peer);
  const handler = accept(clientSocket);
  if (handler === null) {
    socket.destroy();
    return;
  }
  socket.on('data', (chunk: Uint8Array) => {
    // Pass a plain Uint8Array instead of the Buffer. The handler expects `slice()` to copy the bytes, but
    // `Buffer.slice()` does not copy.
    if (!clientSocket.closing) handler.onData(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.byteLength));
  });
  clientSocket.onDrain = () => handler.onDrain();
  socket.on('drain', () => handler.onDrain());
  // Without this, Node would close the writing side as soon as the peer closes its own, before a slow reply is sent.
  socket.allowHalfOpen = true;
  // The peer has finished sending. Close the socket, unless the handler still has a reply to send.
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
  readonly #outgoing: SocketWriteBatcher;
  #closing = false;
  #paused = false;
  /**
   * Tells the handler that the pending output has been written. It is called after a flush if reading is paused, in the
   * cases in which Node emits no `drain` event.
   */
  onDrain: () => void = () => undefined;

  constructor(socket: Socket, peer: TlsPeer | null) {
    this.remoteAddress = stripIpv4MappedPrefix(socket.remoteAddress ?? '');
    if (peer !== null) this.tls = peer;
    this.remotePort = socket.remotePort ?? 0;
    this.#socket = socket;
    this.#outgoing = new SocketWriteBatcher(socket);
  }

  get closing(): boolean {
    return this.#closing;
  }

  get bufferedBytes(): number {
    return this.#outgoing.length + this.#socket.writableLength;
  }

  write(bytes: Uint8Array): void {
    if (this.#closing) return;
    if (this.#outgoing.length === 0) process.nextTick(this.#flushPending);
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
    // Resume reading, because a paused socket would never see the peer's close.
    socket.resume();
    socket.end();
  }

  destroy(): void {
    this.#closing = true;
    this.#socket.destroy();
  }

  /**
   * Writes the batched bytes to the socket. If a connection has too many unsent bytes, the server pauses it and waits
   * for `onDrain`. But Node emits `drain` only after a write has filled the socket's buffer. If the buffer was not
   * filled, this function calls `onDrain` itself.
   */
  readonly #flushPending = (): void => {
    this.#outgoing.flush();
    if (this.#paused && !this.#closing && !this.#socket.writableNeedDrain) this.onDrain();
  };
}
