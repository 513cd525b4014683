/** The socket interfaces that the server depends on. The platform layer implements them with Node's sockets. */

import type { TlsSettings } from '../config/tls-settings.ts';

/** The remote end of a TLS connection. */
export interface TlsPeer {
  /** The client's DER-encoded certificate, verified against the trust store, or null if the client presented none. */
  readonly certificate: Uint8Array | null;
}

/** An accepted client connection. */
export interface ClientSocket {
  /** The remote IP address. An IPv4 address has no ::ffff: prefix. */
  readonly remoteAddress: string;
  readonly remotePort: number;
  /** The TLS details, which are absent on a plaintext connection. */
  readonly tls?: TlsPeer;
  /** The number of written bytes that the operating system has not accepted yet. */
  readonly bufferedBytes: number;
  /** Queues a copy of the bytes. Writes from the same event loop turn are sent together. */
  write(bytes: Uint8Array): void;
  /** Stops reading until `resume` is called. */
  pause(): void;
  resume(): void;
  /** Stops reading, flushes the pending output and then closes the connection. */
  end(): void;
  /** Closes the connection immediately. */
  destroy(): void;
}

export interface SocketHandler {
  /** Called with each chunk of incoming data. The handler owns the chunk and may keep it. */
  onData(chunk: Uint8Array): void;
  /** Called when all buffered output has been sent. */
  onDrain(): void;
  /**
   * Called when the peer closes its sending side. If this method is absent, the connection is closed.
   *
   * @returns True to keep the connection open because a response is still due.
   */
  onEnd?(): boolean;
  /** Called once when the connection has closed, regardless of which side closed it. */
  onClose(): void;
}

export interface ListenOptions {
  /** The port to listen on, or 0 for any free port. */
  readonly port: number;
  /** The address to bind to, or null for all addresses. */
  readonly host: string | null;
  /** The listen backlog, or -1 for the system default. */
  readonly backlog: number;
  /** The TLS options, which are absent for a plaintext port. */
  readonly tls?: TlsListenOptions;
}

export interface TlsListenOptions {
  readonly settings: TlsSettings;
  /** Whether the port also accepts plaintext clients. The protocol is detected from the first bytes. */
  readonly plainToo: boolean;
  readonly handshakes: TlsHandshakeGate;
}

/** Tracks the TLS handshakes in progress on a port, and can reject new ones. */
export interface TlsHandshakeGate {
  /** Called for each new connection. Returning false closes it before the expensive handshake starts. */
  begin(remoteAddress: string): boolean;
  /**
   * Called once when a handshake that `begin` allowed has ended, before the connection is accepted.
   *
   * @param failure The reason why the handshake failed, or null if it succeeded.
   * @param closedByPeer Whether the peer closed the connection, for example because it only checked that the port is
   *   open.
   */
  end(remoteAddress: string, failure: string | null, closedByPeer: boolean): void;
  /**
   * Called after an attempt to reload changed key or certificate files.
   *
   * @param failure Why the reload failed, or null if it succeeded. After a failure, the old keys stay in use.
   */
  onCertificatesReloaded(failure: string | null): void;
}

export interface SocketListener {
  readonly host: string;
  readonly port: number;
  /** Stops accepting connections. Existing connections stay open. */
  close(): Promise<void>;
}

/**
 * Starts listening. `accept` is called for each connection, after the handshake on a TLS port, and returns null to
 * reject it.
 *
 * @throws UsageError if the address cannot be bound, or if a key or certificate file is unusable.
 */
export type SocketListenerFactory = (
  options: ListenOptions,
  accept: (socket: ClientSocket) => SocketHandler | null,
) => Promise<SocketListener>;
