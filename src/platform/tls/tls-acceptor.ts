/**
 * Accepts connections on a TLS port. It detects whether a peer uses TLS or plaintext, performs the handshake, and
 * passes the accepted connections to the server. A connection that does not finish the handshake in time is closed.
 */

import type { Socket } from 'node:net';
import { createServer, type SecureContextOptions, type TLSSocket } from 'node:tls';
import type { TlsListenOptions, TlsPeer } from '../../server/clients/listener.ts';
import { stripIpv4MappedPrefix } from '../network/socket-address.ts';
import { describeSocketError } from '../network/socket-error.ts';
import { getTlsErrorReason } from '../runtime/crypto-library.ts';
import { findPeerTrustProblem } from './trust.ts';

/** The default TLS handshake timeout. It matches Netty, which Apache's TLS port uses. */
const HANDSHAKE_TIMEOUT_MS = 10_000;
/**
 * The first byte of a TLS connection, which is the record type of a handshake (RFC 8446, 5.1). No ZooKeeper client
 * frame starts with it.
 */
const HANDSHAKE_RECORD = 0x16;

export interface TlsAcceptor {
  /** Handles a new TCP connection. */
  readonly accept: (socket: Socket) => void;
  /** Replaces the keys and certificates for future connections. */
  readonly updateCredentials: (options: SecureContextOptions) => void;
  /** Closes all connections that have not been passed to the server yet, such as those in a TLS handshake. */
  readonly close: () => void;
}

interface PendingConnection {
  readonly socket: Socket;
  /** Records that the connection was accepted (`failure` is null) or has failed. Only the first call has an effect. */
  settle(failure: string | null, closedByPeer?: boolean): void;
  reason: string | null;
}

export interface TlsAcceptorOptions {
  /** The handshake timeout in milliseconds. */
  readonly handshakeMs?: number;
  /**
   * An additional check for a peer whose certificate is trusted. It returns the reason for rejecting the peer, or null
   * to accept it.
   */
  readonly check?: (socket: TLSSocket) => Promise<string | null>;
}

/**
 * Creates the acceptor for a TLS port.
 *
 * @param options The server's keys and certificates.
 * @param admit Called with each accepted connection and the peer's TLS identity, which is null for plaintext.
 */
export function createTlsAcceptor(
  { settings, plainToo, handshakes }: TlsListenOptions,
  options: SecureContextOptions,
  admit: (socket: Socket, peer: TlsPeer | null) => void,
  { handshakeMs = HANDSHAKE_TIMEOUT_MS, check }: TlsAcceptorOptions = {},
): TlsAcceptor {
  const pendingByKey = new Map<string, PendingConnection>();
  // Node must not reject clients itself (`rejectUnauthorized: false`), because a client may omit its certificate if the
  // certificate is optional. The handler below checks the certificate instead.
  let context = options;
  const server = createServer({ ...options, requestCert: settings.clientAuth !== 'none', rejectUnauthorized: false });
  server.on('secureConnection', (socket) => {
    const pending = pendingByKey.get(getConnectionKey(socket));
    const { peer, refusal } = identifyPeer(socket, settings.clientAuth, context);
    verifyPeer(socket, refusal, check, (problem) => {
      pending?.settle(problem);
      if (pending === undefined || problem !== null || socket.destroyed) socket.destroy();
      else admit(socket, peer);
    });
  });
  server.on('tlsClientError', (error, socket) => {
    const pending = pendingByKey.get(getConnectionKey(socket));
    if (pending !== undefined) pending.reason = describeTlsError(error);
    socket.destroy();
  });

  const accept = (socket: Socket): void => {
    // Drop the socket in two cases: it has no remote address because it closed before it was accepted, or the limit on
    // concurrent handshakes rejects it.
    if (socket.remoteAddress === undefined || !handshakes.begin(stripIpv4MappedPrefix(socket.remoteAddress))) {
      socket.on('error', () => undefined);
      socket.destroy();
      return;
    }
    const address = stripIpv4MappedPrefix(socket.remoteAddress);
    const pending = trackPendingConnection(socket, handshakeMs, (failure, closedByPeer) => {
      if (pendingByKey.get(key) === pending) pendingByKey.delete(key);
      handshakes.end(address, failure, closedByPeer);
    });
    const key = getConnectionKey(socket);
    pendingByKey.set(key, pending);
    if (!plainToo) {
      server.emit('connection', socket);
      return;
    }
    peekFirstByte(pending, settings.detectionTimeoutMs, (byte) => {
      if (byte === HANDSHAKE_RECORD) {
        server.emit('connection', socket);
        return;
      }
      pending.settle(null);
      admit(socket, null);
      socket.resume();
    });
  };
  return {
    accept,
    updateCredentials: (renewed) => {
      context = renewed;
      server.setSecureContext(renewed);
    },
    close: () => {
      for (const { socket } of [...pendingByKey.values()]) socket.destroy();
    },
  };
}

/** Reports the first byte without consuming it, and leaves the socket paused. Closes the socket if nothing arrives. */
function peekFirstByte(
  pending: PendingConnection,
  timeoutMs: number,
  onByte: (byte: number | undefined) => void,
): void {
  const { socket } = pending;
  const timer = setTimeout(() => {
    pending.reason ??= 'timed out waiting for data from the client';
    socket.destroy();
  }, timeoutMs);
  socket.once('close', () => clearTimeout(timer));
  socket.once('data', (chunk: Buffer) => {
    clearTimeout(timer);
    socket.pause();
    socket.unshift(chunk);
    onByte(chunk[0]);
  });
}

/**
 * Decides whether to accept a peer. If `refusal` is set, the peer is rejected for that reason. Otherwise the optional
 * `check` runs. `decide` receives the reason for a rejection, or null if the peer is accepted.
 */
function verifyPeer(
  socket: TLSSocket,
  refusal: string | null,
  check: TlsAcceptorOptions['check'],
  decide: (problem: string | null) => void,
): void {
  if (refusal === null && check === undefined) {
    decide(null);
    return;
  }
  socket.on('error', () => undefined);
  if (refusal === null && check !== undefined) void check(socket).then(decide);
  else decide(refusal);
}

function trackPendingConnection(
  socket: Socket,
  handshakeMs: number,
  onSettled: (failure: string | null, closedByPeer: boolean) => void,
): PendingConnection {
  let settled = false;
  const pending: PendingConnection = {
    socket,
    reason: null,
    settle(failure, closedByPeer = false) {
      if (settled) return;
      settled = true;
      clearTimeout(timer);
      onSettled(failure, closedByPeer);
    },
  };
  const timer = setTimeout(() => {
    pending.reason ??= 'the TLS handshake timed out';
    socket.destroy();
  }, handshakeMs);
  socket.on('error', (error) => {
    pending.reason ??= describeSocketError(error);
  });
  socket.once('close', () => pending.settle(pending.reason ?? 'the connection was closed', pending.reason === null));
  return pending;
}

/** Identifies a connection by its remote address and port, which a TLS socket shares with its underlying socket. */
const getConnectionKey = ({ remoteAddress, remotePort }: Socket): string => `${remoteAddress} ${remotePort}`;

/**
 * Checks the client certificate. If the client presents a certificate, the certificate must be trusted, even when
 * client certificates are optional. Java's trust manager does the same.
 */
function identifyPeer(
  socket: TLSSocket,
  clientAuth: TlsListenOptions['settings']['clientAuth'],
  context: SecureContextOptions,
): { peer: TlsPeer; refusal: string | null } {
  if (clientAuth === 'none') return { peer: { certificate: null }, refusal: null };
  const peerCertificate = socket.getPeerX509Certificate();
  if (peerCertificate === undefined) {
    return {
      peer: { certificate: null },
      refusal: clientAuth === 'need' ? 'the client did not present a certificate' : null,
    };
  }
  const certificate = new Uint8Array(peerCertificate.raw);
  const problem = findPeerTrustProblem(socket, context);
  return {
    peer: { certificate },
    refusal: problem === null ? null : `the client's certificate is not trusted (${problem})`,
  };
}

/** Returns OpenSSL's reason for an error, without the source locations in its message. */
function describeTlsError(error: Error & { readonly reason?: string }): string {
  return getTlsErrorReason(error) ?? describeSocketError(error);
}
