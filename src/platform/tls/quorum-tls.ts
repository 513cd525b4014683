/**
 * Implements TLS between the members of an ensemble, like Apache's QuorumX509Util and UnifiedServerSocket. It manages
 * this server's keys, accepts connections on its ports and connects to peers. Each rejected or failed peer is logged in
 * one line, and repeats are throttled so that retries cannot flood the log.
 */

import type { Socket } from 'node:net';
import { connect, type SecureContextOptions, type TLSSocket } from 'node:tls';
import type { Logger } from '../../core/base/logger.ts';
import { getErrorMessage } from '../../core/base/error-info.ts';
import type { QuorumTlsSettings } from '../../server/config/quorum-tls-settings.ts';
import type { HostPort } from '../../server/replication/quorum/server-spec.ts';
import { getTlsErrorReason } from '../runtime/crypto-library.ts';
import { nodeJsClock } from '../runtime/node-clock.ts';
import { describeSocketError } from '../network/socket-error.ts';
import { verifyPeerHostname } from './host-check.ts';
import { DeduplicatingLogger } from '../../core/base/deduplicating-logger.ts';
import { watchKeyStoreFiles } from './store-watch.ts';
import { loadSecureContextOptions } from './stores.ts';
import { createTlsAcceptor, type TlsAcceptor } from './tls-acceptor.ts';
import { findPeerTrustProblem } from './trust.ts';

const PLAINTEXT_REJECTED_MESSAGE =
  'the peer connected in plaintext, but this server accepts only TLS (sslQuorum without portUnification)';

/** The callbacks for an outgoing TLS connection. Exactly one of them is called, once. */
export interface TlsConnectCallbacks {
  readonly onOpen: (socket: TLSSocket) => void;
  /** Called with a short description of the failure. The socket is already closed. */
  readonly onFail: (reason: string) => void;
}

export class QuorumTls {
  readonly settings: QuorumTlsSettings;
  readonly #logger: Logger;
  readonly #throttledLog: DeduplicatingLogger;
  readonly #acceptors = new Set<TlsAcceptor>();
  #options: SecureContextOptions;
  #stopWatching: () => void = () => undefined;

  private constructor(settings: QuorumTlsSettings, options: SecureContextOptions, logger: Logger) {
    this.settings = settings;
    this.#options = options;
    this.#logger = logger;
    this.#throttledLog = new DeduplicatingLogger(logger, () => nodeJsClock.monotonicMs());
  }

  /**
   * Loads the key store and the trust store, and watches them for changes if sslQuorumReloadCertFiles is set.
   *
   * @throws UsageError that names the setting and the file if a store cannot be used.
   */
  static async open(settings: QuorumTlsSettings, logger: Logger): Promise<QuorumTls> {
    const { tls } = settings;
    const quorumTls = new QuorumTls(settings, await loadSecureContextOptions(tls), logger);
    if (tls.reload) {
      const files = [tls.keyStore, tls.trustStore].flatMap((store) => (store === null ? [] : [store.location]));
      quorumTls.#stopWatching = watchKeyStoreFiles(files, () => quorumTls.#reload());
    }
    return quorumTls;
  }

  /**
   * Creates the TLS acceptor for one of this server's quorum ports.
   *
   * @param port The name of the port in log messages.
   * @param admit Called with each accepted connection.
   */
  createAcceptor(port: string, admit: (socket: Socket) => void): TlsAcceptor {
    const { tls, plainToo, checksCallers, reverseLookup } = this.settings;
    let pendingHandshakes = 0;
    const logRejection = (remote: string, reason: string): void => {
      this.#throttledLog.warn(`${port} ${remote}`, 'rejected a connection from another server', {
        port,
        remote,
        reason,
      });
    };
    const handshakes = {
      begin: (remote: string): boolean => {
        if (pendingHandshakes >= tls.handshakesMax) {
          logRejection(remote, 'too many TLS handshakes are in progress');
          return false;
        }
        pendingHandshakes++;
        return true;
      },
      end: (remote: string, failure: string | null): void => {
        pendingHandshakes--;
        if (failure !== null) logRejection(remote, failure);
      },
      onCertificatesReloaded: (): void => undefined,
    };
    // Always check the first byte for a plaintext peer, even if plaintext is not allowed. Such a peer is rejected below
    // with a clear message, because OpenSSL's own error is not helpful.
    const acceptor = createTlsAcceptor(
      { settings: tls, plainToo: true, handshakes },
      this.#options,
      (socket, peer) => {
        if (peer !== null || plainToo) {
          admit(socket);
          return;
        }
        logRejection(socket.remoteAddress ?? '', PLAINTEXT_REJECTED_MESSAGE);
        socket.destroy();
      },
      checksCallers ? { check: (socket) => this.#verifyHostname(socket, null, reverseLookup) } : {},
    );
    this.#acceptors.add(acceptor);
    return {
      ...acceptor,
      close: () => {
        this.#acceptors.delete(acceptor);
        acceptor.close();
      },
    };
  }

  /**
   * Connects to a peer and verifies its certificate. There is no timeout: the caller destroys the socket to give up.
   */
  connect({ host, port }: HostPort, { onOpen, onFail }: TlsConnectCallbacks): TLSSocket {
    const { checksCalled, reverseLookup } = this.settings;
    const context = this.#options;
    const socket = connect({ ...context, host, port, rejectUnauthorized: false, checkServerIdentity: () => undefined });
    socket.setNoDelay(true);

    let settled = false;
    let isTcpConnected = false;
    const fail = (reason: string): void => {
      if (settled) return;
      settled = true;
      socket.destroy();
      onFail(reason);
    };

    socket.once('connect', () => {
      isTcpConnected = true;
    });
    socket.on('error', (error: Error & { readonly reason?: string }) =>
      fail(isTcpConnected ? describeHandshakeError(error) : describeSocketError(error)),
    );
    socket.once('close', () =>
      fail(isTcpConnected ? 'the connection was closed during the TLS handshake' : 'the connection was closed'),
    );
    socket.once('secureConnect', () => {
      const trustError = findPeerTrustProblem(socket, context);
      if (trustError !== null) {
        fail(`the server's certificate is not trusted (${trustError})`);
        return;
      }
      void (checksCalled ? this.#verifyHostname(socket, host, reverseLookup) : Promise.resolve(null)).then(
        (problem) => {
          if (problem !== null) fail(problem);
          if (settled) return;
          settled = true;
          onOpen(socket);
        },
      );
    });

    return socket;
  }

  /** Logs a failed outgoing connection. Repeats are throttled, because the connection is retried continuously. */
  reportConnectFailure(peerAddress: string, reason: string): void {
    this.#throttledLog.warn(`call ${peerAddress}`, 'cannot connect to another server over TLS', {
      server: peerAddress,
      reason,
    });
  }

  reportConnected(peerAddress: string): void {
    this.#throttledLog.reset(`call ${peerAddress}`);
  }

  close(): void {
    this.#stopWatching();
    for (const acceptor of this.#acceptors) acceptor.close();
  }

  async #verifyHostname(socket: TLSSocket, host: string | null, reverseLookup: boolean): Promise<string | null> {
    const certificate = socket.getPeerX509Certificate();
    return certificate === undefined
      ? null
      : verifyPeerHostname(certificate, socket.remoteAddress, host, reverseLookup);
  }

  async #reload(): Promise<void> {
    try {
      this.#options = await loadSecureContextOptions(this.settings.tls);
      for (const acceptor of this.#acceptors) acceptor.updateCredentials(this.#options);
      this.#logger.log('info', 'reloaded the quorum TLS keys and certificates', {});
    } catch (error) {
      const reason = getErrorMessage(error);
      this.#logger.log(
        'error',
        'cannot load the new quorum TLS keys or certificates. The previous ones remain in use',
        {
          reason,
        },
      );
    }
  }
}

/** Describes a handshake error, and recognizes the errors caused by a peer that responds in plaintext. */
function describeHandshakeError(error: Error & { readonly reason?: string }): string {
  const reason = getTlsErrorReason(error) ?? describeSocketError(error);
  return /wrong version number|packet length too long|unknown protocol/i.test(reason)
    ? 'the peer did not respond with TLS'
    : `the TLS handshake failed: ${reason}`;
}
