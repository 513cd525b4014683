/**
 * What stands between a TCP connection and the server on a port for TLS: finds out who comes, in the clear or over
 * TLS, and shows in those who may. Must hold: nobody stays at the door for longer than a handshake takes.
 */

import type { Socket } from 'node:net';
import { createServer, type SecureContextOptions, type TLSSocket } from 'node:tls';
import type { TlsListening, TlsPeer } from '../../server/clients/listener.ts';
import { withoutV4Prefix } from '../network/socket-address.ts';
import { socketReason } from '../network/socket-reason.ts';
import { getTlsReason } from '../runtime/crypto-library.ts';
import { trustProblem } from './trust.ts';

/** As Netty's, on which Apache's port for TLS stands. */
const HANDSHAKE_MS = 10_000;
/** The first byte of a TLS connection: the record type of a handshake (RFC 8446, 5.1). No frame of a client begins so. */
const HANDSHAKE_RECORD = 0x16;

export interface TlsDoor {
  /** A connection has come. */
  readonly take: (socket: Socket) => void;
  /** Other keys and certificates for those who come from now on. */
  readonly renew: (options: SecureContextOptions) => void;
  /** Sends everybody away who is not in yet. */
  readonly close: () => void;
}

interface Visitor {
  readonly socket: Socket;
  /** It is over, one way or the other. */
  settle(failed: string | null, left?: boolean): void;
  reason: string | null;
}

export interface DoorOptions {
  /** How long somebody may stand at the door. */
  readonly handshakeMs?: number;
  /** What is wrong with somebody whose certificate is trusted; null for nothing. */
  readonly check?: (socket: TLSSocket) => Promise<string | null>;
}

/**
 * @param options keys and certificates
 * @param admit called with those who may come in, and who they are; null in the clear
 */
export function tlsDoor(
  { settings, plainToo, handshakes }: TlsListening,
  options: SecureContextOptions,
  admit: (socket: Socket, peer: TlsPeer | null) => void,
  { handshakeMs = HANDSHAKE_MS, check }: DoorOptions = {},
): TlsDoor {
  const visitors = new Map<string, Visitor>();
  // Who has no certificate, or a bad one, is sent away below: a client that is only asked for one may come without.
  let context = options;
  const server = createServer({ ...options, requestCert: settings.clientAuth !== 'none', rejectUnauthorized: false });
  server.on('secureConnection', (socket) => {
    const visitor = visitors.get(keyOf(socket));
    const { peer, refusal } = identify(socket, settings.clientAuth, context);
    judge(socket, refusal, check, (problem) => {
      visitor?.settle(problem);
      if (visitor === undefined || problem !== null || socket.destroyed) socket.destroy();
      else admit(socket, peer);
    });
  });
  server.on('tlsClientError', (error, socket) => {
    const visitor = visitors.get(keyOf(socket));
    if (visitor !== undefined) visitor.reason = tlsReason(error);
    socket.destroy();
  });

  const take = (socket: Socket): void => {
    // Gone before it was noticed: there is no address to count it under.
    if (socket.remoteAddress === undefined || !handshakes.begin(withoutV4Prefix(socket.remoteAddress))) {
      socket.on('error', () => undefined);
      socket.destroy();
      return;
    }
    const address = withoutV4Prefix(socket.remoteAddress);
    const visitor = welcome(socket, handshakeMs, (failed, left) => {
      if (visitors.get(key) === visitor) visitors.delete(key);
      handshakes.end(address, failed, left);
    });
    const key = keyOf(socket);
    visitors.set(key, visitor);
    if (!plainToo) {
      server.emit('connection', socket);
      return;
    }
    peekFirstByte(visitor, settings.detectionTimeoutMs, (byte) => {
      if (byte === HANDSHAKE_RECORD) {
        server.emit('connection', socket);
        return;
      }
      visitor.settle(null);
      admit(socket, null);
      socket.resume();
    });
  };
  return {
    take,
    renew: (renewed) => {
      context = renewed;
      server.setSecureContext(renewed);
    },
    close: () => {
      for (const { socket } of [...visitors.values()]) socket.destroy();
    },
  };
}

/** Reports the first byte without consuming it, and leaves the socket paused. Closes the socket if nothing arrives. */
function peekFirstByte(visitor: Visitor, timeoutMs: number, onByte: (byte: number | undefined) => void): void {
  const { socket } = visitor;
  const timer = setTimeout(() => {
    visitor.reason ??= 'nothing came in time';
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

/** Says what is wrong with somebody: what is known already, or what a closer look shows. */
function judge(
  socket: TLSSocket,
  refusal: string | null,
  check: DoorOptions['check'],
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

function welcome(socket: Socket, handshakeMs: number, over: (failed: string | null, left: boolean) => void): Visitor {
  let settled = false;
  const visitor: Visitor = {
    socket,
    reason: null,
    settle(failed, left = false) {
      if (settled) return;
      settled = true;
      clearTimeout(timer);
      over(failed, left);
    },
  };
  const timer = setTimeout(() => {
    visitor.reason ??= 'it took too long';
    socket.destroy();
  }, handshakeMs);
  socket.on('error', (error) => {
    visitor.reason ??= socketReason(error);
  });
  socket.once('close', () => visitor.settle(visitor.reason ?? 'the connection was closed', visitor.reason === null));
  return visitor;
}

/** The socket within a TLS socket has the same ends. */
const keyOf = ({ remoteAddress, remotePort }: Socket): string => `${remoteAddress} ${remotePort}`;

/** Like Java's trust manager: a certificate that is shown has to be a good one, also where none is needed. */
function identify(
  socket: TLSSocket,
  clientAuth: TlsListening['settings']['clientAuth'],
  context: SecureContextOptions,
): { peer: TlsPeer; refusal: string | null } {
  if (clientAuth === 'none') return { peer: { certificate: null }, refusal: null };
  const shown = socket.getPeerX509Certificate();
  if (shown === undefined) {
    return { peer: { certificate: null }, refusal: clientAuth === 'need' ? 'the client shows no certificate' : null };
  }
  const certificate = new Uint8Array(shown.raw);
  const problem = trustProblem(socket, context);
  return {
    peer: { certificate },
    refusal: problem === null ? null : `the client's certificate is not trusted (${problem})`,
  };
}

/** OpenSSL's reason, without the places in its source. */
function tlsReason(error: Error & { readonly reason?: string }): string {
  return getTlsReason(error) ?? socketReason(error);
}
