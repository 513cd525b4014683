/**
 * The server side of one client connection. It splits incoming bytes into requests and writes the replies. Reading
 * pauses while the server is overloaded or the client is not reading its replies (ServerCnxn,
 * ZooKeeperServer.shouldThrottle).
 */

import type { Id } from '../../core/model/acl.ts';
import type { DisconnectReason } from '../../core/model/session-timeline.ts';
import type { ClientSocket, SocketHandler } from './listener.ts';
import { ClientInputDecoder, type DecodedClientMessage } from '../processors/client-input-decoder.ts';
import { ConnectionStats } from '../processors/server-stats.ts';
import { readCertificateSubject } from '#core/model/x500-name.ts';
import type { DigestMd5ServerExchange } from '../../core/wire/sasl/digest-md5-server.ts';
import type { ClientConnectionId } from '../watches/server-watches.ts';

/** The connection stops reading requests while it has more unsent bytes than this. */
const OUTPUT_HIGH_WATER_BYTES = 1024 * 1024;
/** The server closes a connection that has more than this many bytes of unsent replies and watch events. */
const MAX_OUTPUT_BUFFER_BYTES = 256 * 1024 * 1024;

export type ConnectionEndReason = DisconnectReason | 'sessionEnded';

export interface ClientConnectionOwner {
  onMessage(connection: ClientConnection, message: DecodedClientMessage): void;
  /** Called once, as soon as no reply can reach the client. The socket may close later. */
  onEnded(connection: ClientConnection, reason: ConnectionEndReason): void;
  onClosed(connection: ClientConnection): void;
  /** Returns whether the server has too many outstanding requests overall (globalOutstandingLimit). */
  isOverloaded(): boolean;
  /** Returns the monotonic time in milliseconds. */
  nowMs(): number;
}

export interface ClientConnectionOptions {
  readonly key: ClientConnectionId;
  readonly socket: ClientSocket;
  readonly owner: ClientConnectionOwner;
  readonly juteMaxBuffer: number;
  /** Returns whether the server has room for a request of the given size. */
  readonly canAcceptRequest?: (bytes: number) => boolean;
  /** The time at which the connection was established, in milliseconds since the Unix epoch. */
  readonly establishedMs: number;
  /** Whether the client connected to secureClientPort. */
  readonly onSecurePort?: boolean;
  /** Whether the server is in read-only mode. */
  readonly readOnlyServer?: boolean;
}

export class ClientConnection implements SocketHandler {
  readonly key: ClientConnectionId;
  readonly remoteAddress: string;
  readonly remotePort: number;
  readonly establishedMs: number;
  readonly onSecurePort: boolean;
  /** The subject of the client's TLS certificate, or null if the client presented none. */
  readonly certificateOwner: string | null;
  readonly stats = new ConnectionStats();
  identities: readonly Id[];
  /** The SASL exchange, which is created when the client sends its first token. */
  saslExchange: DigestMd5ServerExchange | null = null;
  /** The session id, or 0 until the connection has a session. */
  sessionId = 0n;
  timeoutMs = 0;
  /** Whether the connect request included the read-only flag. If so, the response must include it too. */
  withReadOnly = false;
  /** Whether the connect request has the mark of Zooscope's own sessions. */
  isZooscope = false;
  /** The zxid in the connect request. */
  lastZxidSeen = 0n;
  /** True from the connect request until its response. Other requests from the client wait during that time. */
  connecting = false;
  /** The number of accepted requests that have no reply yet. */
  outstanding = 0;
  lastActivityMs: number;
  readonly #socket: ClientSocket;
  readonly #owner: ClientConnectionOwner;
  readonly #decoder: ClientInputDecoder;
  #ended = false;
  #isSocketClosed = false;
  #paused = false;
  #isProcessing = false;
  #isFourLetterCommand = false;

  constructor(init: ClientConnectionOptions) {
    const { key, socket, owner } = init;

    this.key = key;
    this.remoteAddress = socket.remoteAddress;
    this.remotePort = socket.remotePort;
    this.establishedMs = init.establishedMs;
    this.onSecurePort = init.onSecurePort ?? false;

    this.certificateOwner = socket.tls?.certificate == null ? null : readCertificateSubject(socket.tls.certificate);
    this.identities = [{ scheme: 'ip', id: socket.remoteAddress }];
    this.lastActivityMs = owner.nowMs();

    this.#socket = socket;
    this.#owner = owner;
    this.#decoder = new ClientInputDecoder(init.juteMaxBuffer, init.canAcceptRequest ?? null, init.readOnlyServer);
  }

  get reading(): boolean {
    return !this.#paused && !this.#ended;
  }

  /** Whether the connection is closing or closed, so that no reply can reach the client. */
  get ended(): boolean {
    return this.#ended;
  }

  /** Whether the socket has closed. */
  get isSocketClosed(): boolean {
    return this.#isSocketClosed;
  }

  onData(chunk: Uint8Array): void {
    if (this.#ended) return;
    this.lastActivityMs = this.#owner.nowMs();
    this.#decoder.push(chunk);
    this.processInput();
  }

  onDrain(): void {
    this.processInput();
  }

  /**
   * Called when the client has closed its sending side of the socket. Returns whether to keep the socket open. It stays
   * open after a four-letter command, because a client such as `nc` is still waiting for the response.
   */
  onEnd(): boolean {
    return this.#isFourLetterCommand;
  }

  onClose(): void {
    this.#markEnded('client');
    this.#isSocketClosed = true;
    this.#owner.onClosed(this);
  }

  /** Processes buffered input until none is left or the connection is throttled. */
  processInput(): void {
    if (this.#isProcessing) return;
    this.#isProcessing = true;
    try {
      while (!this.#ended && !this.#isThrottled()) {
        const next = this.#decoder.next();
        if (next === null) break;
        this.#isFourLetterCommand = next.kind === 'word';
        this.#owner.onMessage(this, next);
      }
    } finally {
      this.#isProcessing = false;
    }
    if (!this.#ended) this.#setPaused(this.#isThrottled());
  }

  /** Records that a request has received its reply, and resumes reading if possible. */
  onRequestAnswered(): void {
    this.outstanding--;
    if (this.#paused) this.processInput();
  }

  send(frame: Uint8Array): void {
    if (this.#ended) return;
    this.stats.sent++;
    this.#socket.write(frame);
    if (this.#socket.bufferedBytes > MAX_OUTPUT_BUFFER_BYTES) this.destroy();
  }

  /** Sends raw bytes, which are not counted as a packet in the statistics. */
  sendText(bytes: Uint8Array): void {
    if (!this.#ended) this.#socket.write(bytes);
  }

  /** Flushes the pending output and then closes the connection. */
  end(reason: ConnectionEndReason = 'server'): void {
    if (this.#ended) return;
    this.#markEnded(reason);
    this.#socket.end();
  }

  /** Closes the connection immediately. */
  destroy(reason: ConnectionEndReason = 'server'): void {
    if (this.#isSocketClosed) return;
    this.#markEnded(reason);
    this.#socket.destroy();
  }

  #markEnded(reason: ConnectionEndReason): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#owner.onEnded(this, reason);
  }

  #isThrottled(): boolean {
    if (this.connecting || this.#socket.bufferedBytes > OUTPUT_HIGH_WATER_BYTES) return true;
    return this.outstanding > 0 && this.#owner.isOverloaded();
  }

  #setPaused(paused: boolean): void {
    if (paused === this.#paused) return;
    this.#paused = paused;
    if (paused) this.#socket.pause();
    else this.#socket.resume();
  }
}
