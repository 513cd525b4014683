/** Opens this server's connections to other members of its ensemble, in plaintext or over TLS. */

import { connect, type Socket } from 'node:net';
import type { HostPort } from '../../server/replication/quorum/server-spec.ts';
import { connectThroughSocks } from '../network/socks.ts';
import { describeSocketError } from '../network/socket-error.ts';
import type { QuorumTls } from '../tls/quorum-tls.ts';

export interface PeerConnectOptions {
  readonly to: HostPort;
  /** The timeout for connecting, including the TLS handshake. */
  readonly timeoutMs: number;
  /** The quorum TLS configuration, or null for plaintext. */
  readonly tls: QuorumTls | null;
  /**
   * If set, a plaintext connection goes through the Lab's fault-injecting proxy, at this port on 127.0.0.1. A TLS
   * connection ignores this option.
   */
  readonly proxyPort?: number | undefined;
}

/**
 * Connects to another member of the ensemble. Exactly one of `onOpen` and `onFail` is called, once and asynchronously.
 *
 * @returns The socket. Destroy it to cancel the attempt.
 */
export function connectToPeer(
  { to, timeoutMs, tls, proxyPort }: PeerConnectOptions,
  onOpen: (socket: Socket) => void,
  onFail: (reason: string) => void,
): Socket {
  const peerAddress = `${to.host}:${to.port}`;
  let reason: string | null = null;
  const fail = (failure: string): void => {
    clearTimeout(timer);
    if (tls !== null) tls.reportConnectFailure(peerAddress, reason ?? failure);
    onFail(reason ?? failure);
  };
  const succeed = (socket: Socket): void => {
    clearTimeout(timer);
    tls?.reportConnected(peerAddress);
    onOpen(socket);
  };
  const socket =
    tls === null ? connectPlaintext(to, proxyPort, succeed, fail) : tls.connect(to, { onOpen: succeed, onFail: fail });
  const timer = setTimeout(() => {
    reason = 'the connection timed out';
    socket.destroy();
  }, timeoutMs);
  return socket;
}

function connectPlaintext(
  { host, port }: HostPort,
  proxyPort: number | undefined,
  onOpen: (socket: Socket) => void,
  onFail: (reason: string) => void,
): Socket {
  const socket = connect({
    ...(proxyPort === undefined ? { host, port } : { host: '127.0.0.1', port: proxyPort }),
    noDelay: true,
  });
  let reason = 'the connection was closed';
  const reportFailure = (): void => onFail(reason);
  socket.on('error', (error) => {
    reason = describeSocketError(error);
  });
  socket.once('close', reportFailure);
  const handleOpen = (): void => {
    socket.off('close', reportFailure);
    onOpen(socket);
  };
  socket.once('connect', () => {
    if (proxyPort === undefined) handleOpen();
    else
      connectThroughSocks(socket, host, port).then(
        () => socket.destroyed || handleOpen(),
        (error: Error) => socket.destroy(error),
      );
  });
  return socket;
}
