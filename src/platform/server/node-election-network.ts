/**
 * Sends and receives leader election messages over TCP, in plaintext or with TLS. The election state machine tells this
 * class what to do on the network, and this class reports network events back to the state machine.
 *
 * After a connection is closed, no more events are reported for it. After `close()`, no socket, listener or timer
 * remains.
 */

import { createServer, type Server, type Socket } from 'node:net';
import type { ElectionNetworkEffect, ElectionNetworkEvent } from '../../server/replication/election/network.ts';
import { listenExclusively } from '../network/listen-exclusively.ts';
import { ListenError } from './node-listener.ts';
import { connectToPeer } from './peer-socket.ts';
import type { QuorumTls } from '../tls/quorum-tls.ts';
import type { TlsAcceptor } from '../tls/tls-acceptor.ts';

/** After a graceful close has started, the socket is destroyed if the peer has not closed its side within this time. */
const LINGER_MS = 1_000;

type ConnectEffect = Extract<ElectionNetworkEffect, { readonly kind: 'connect' }>;

export class TcpElectionNetwork {
  readonly #onInput: (input: ElectionNetworkEvent) => void;
  readonly #tls: QuorumTls | null;
  readonly #proxyPort: number | undefined;
  readonly #sockets = new Map<number, Socket>();
  /** Every socket that is not closed yet, including those that are still connecting or closing. */
  readonly #allSockets = new Set<Socket>();
  #server: Server | null = null;
  #tlsAcceptor: TlsAcceptor | null = null;
  #nextLink = 1;
  #closed = false;

  /**
   * Creates the network without opening any socket.
   *
   * @param onInput Receives network events. It is never called synchronously from `perform`.
   * @param tls The quorum TLS configuration, or null for plaintext.
   */
  constructor(onInput: (input: ElectionNetworkEvent) => void, tls: QuorumTls | null = null, proxyPort?: number) {
    this.#proxyPort = proxyPort;
    this.#onInput = onInput;
    this.#tls = tls;
  }

  /**
   * Starts accepting connections on the election port.
   *
   * @param host The address to bind, or null for all addresses.
   * @throws ListenError if the port cannot be bound.
   */
  async listen(host: string | null, port: number): Promise<void> {
    const admit = (socket: Socket): void => {
      if (this.#closed) socket.destroy();
      else this.#onInput({ kind: 'accepted', link: this.#register(socket) });
    };
    this.#tlsAcceptor = this.#tls?.createAcceptor('the election port', admit) ?? null;
    const server = createServer({ noDelay: true }, this.#tlsAcceptor?.accept ?? admit);
    this.#server = server;
    await listenExclusively(server, { host, port }).catch((error: unknown) => {
      const { message, code = 'unknown' } = error as NodeJS.ErrnoException;
      throw new ListenError(`cannot listen on the election port ${host ?? ''}:${port}: ${message}`, code);
    });
    // `close()` may have been called while `listenExclusively` was still pending.
    if (this.#closed) server.close();
  }

  /** Performs, in order, the network actions that the election state machine has requested: connect, write or close. */
  perform(effects: readonly ElectionNetworkEffect[]): void {
    for (const effect of effects) {
      switch (effect.kind) {
        case 'connect':
          this.#connect(effect, 0);
          break;
        case 'write':
          this.#write(effect.link, effect.bytes);
          break;
        case 'close':
          this.#end(effect.link);
      }
    }
  }

  /** Closes the listener and all sockets immediately. */
  async close(): Promise<void> {
    this.#closed = true;
    const server = this.#server;
    for (const socket of this.#allSockets) socket.destroy();
    this.#sockets.clear();
    this.#tlsAcceptor?.close();
    if (server !== null) await new Promise<void>((resolve) => server.close(() => resolve()));
  }

  #connect(effect: ConnectEffect, index: number, reason = 'the server has no address'): void {
    const { sid, addresses, timeoutMs } = effect;
    const address = addresses[index];
    if (address === undefined || this.#closed) {
      this.#emit({ kind: 'connectFailed', sid, reason });
      return;
    }
    const tls = this.#tls?.settings.callsOverTls === true ? this.#tls : null;
    const attempt = connectToPeer(
      { to: address, timeoutMs, tls, proxyPort: this.#proxyPort },
      (socket) => {
        const link = this.#register(socket);
        this.#emit({ kind: 'connected', sid, link });
      },
      (failure) => {
        this.#allSockets.delete(attempt);
        this.#connect(effect, index + 1, `${address.host}:${address.port}: ${failure}`);
      },
    );
    this.#allSockets.add(attempt);
  }

  #register(socket: Socket): number {
    const link = this.#nextLink++;
    this.#allSockets.add(socket);
    this.#sockets.set(link, socket);
    socket.on('error', () => undefined);
    socket.on('data', (chunk) => {
      if (this.#sockets.has(link)) {
        this.#emit({ kind: 'data', link, bytes: new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.byteLength) });
      }
    });
    socket.on('end', () => socket.destroy());
    socket.on('close', () => {
      this.#allSockets.delete(socket);
      if (this.#sockets.delete(link)) this.#emit({ kind: 'closed', link });
    });
    return link;
  }

  #write(link: number, bytes: Uint8Array): void {
    this.#sockets.get(link)?.write(bytes, (error) => {
      if (error == null && this.#sockets.has(link)) this.#emit({ kind: 'flushed', link });
    });
  }

  #end(link: number): void {
    const socket = this.#sockets.get(link);
    if (socket === undefined) return;
    this.#sockets.delete(link);
    socket.end();
    const timer = setTimeout(() => socket.destroy(), LINGER_MS);
    socket.once('close', () => clearTimeout(timer));
  }

  #emit(input: ElectionNetworkEvent): void {
    if (this.#closed) return;
    // A connection attempt can fail synchronously inside `perform`, so that failure is reported asynchronously.
    if (input.kind === 'connectFailed') setImmediate(() => this.#closed || this.#onInput(input));
    else this.#onInput(input);
  }
}
