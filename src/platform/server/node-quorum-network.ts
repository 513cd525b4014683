/** Implements the connections between the members of an ensemble with Node's TCP sockets, in plaintext or over TLS. */

import type { Socket } from 'node:net';
import type { QuorumNetwork } from '../../server/peer/quorum-network.ts';
import { TcpElectionNetwork } from './node-election-network.ts';
import { attachSocketHandler, listenForSockets } from './node-listener.ts';
import { connectToPeer } from './peer-socket.ts';
import type { QuorumTls } from '../tls/quorum-tls.ts';

/** The listen backlog of the leader port. It is enough for all members of an ensemble plus stray connections. */
const BACKLOG = 64;

/**
 * Creates the network for leader election and quorum traffic.
 *
 * @param tls The quorum TLS configuration, or null for plaintext. The caller closes it when the network is no longer
 *   used.
 */
export function createNodeJsQuorumNetwork(tls: QuorumTls | null, proxyPort?: number): QuorumNetwork {
  const outgoingTls = tls?.settings.callsOverTls === true ? tls : null;
  return {
    election: (onInput) => new TcpElectionNetwork(onInput, tls, proxyPort),
    listen({ host, port }, accept) {
      const admit = (socket: Socket): void => attachSocketHandler(socket, accept);
      const acceptor = tls?.createAcceptor('the quorum port', admit) ?? null;
      return listenForSockets({ host, port, backlog: BACKLOG }, acceptor?.accept ?? admit, () => acceptor?.close());
    },
    connect({ to, timeoutMs }, onOpen, onFail) {
      connectToPeer(
        { to, timeoutMs, tls: outgoingTls, proxyPort },
        (socket) => attachSocketHandler(socket, onOpen),
        onFail,
      );
    },
  };
}
