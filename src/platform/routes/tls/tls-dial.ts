/**
 * Adds TLS on top of any route to a server. A server with an invalid certificate gets neither the client's certificate
 * nor any data, unless the user has accepted that certificate for that server.
 */

import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { tlsMessages } from '#core/messages/tls.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import type { TlsHandshakeReport } from '#core/model/certificate.ts';
import { DialError, type StreamDialer } from '../dial.ts';
import { HTTP_PORT_DIAGNOSIS, type ProtocolProber } from '../protocol-probe.ts';
import { DeferredStream } from '../deferred-stream.ts';
import { buildCertificateReport, getPeerCertificateChain, inferChainVerificationError } from './certificate-report.ts';
import {
  createServerCertificateError,
  createClientCertificateError,
  createUnverifiableCertificateError,
  TLS_HANDSHAKE_CLOSED_DIAGNOSIS,
  toTlsHandshakeError,
  isTlsError,
  PLAINTEXT_PORT_DIAGNOSIS,
  TLS_HANDSHAKE_TIMEOUT_DIAGNOSIS,
} from './tls-failures.ts';
import type { TlsAccessSettings, TlsCredentialsLoader, TlsClientCredentials } from './tls-files.ts';
import { findUnverifiableAlgorithm } from './unverifiable-chain.ts';

export interface TlsDialOptions {
  /** Opens the unencrypted stream over which TLS runs. */
  readonly dial: StreamDialer;
  readonly files: TlsCredentialsLoader;
  readonly settings: TlsAccessSettings;
  readonly prober: ProtocolProber;
  /** The handshake timeout in milliseconds. The default is 10,000, the same as in Apache's server. */
  readonly handshakeMs?: number;
}

const HANDSHAKE_TIMEOUT_MS = 10_000;

export function createTlsDialer(options: TlsDialOptions): StreamDialer {
  return (server, onStep) => {
    const stream = new DeferredStream();
    const open = async (): Promise<void> => {
      const keys = await options.files.load();
      if (stream.destroyed) return;
      const rawStream = options.dial(server, onStep);
      stream.once('close', () => rawStream.destroy());
      await waitForConnect(rawStream);
      const { socket, report, error } = await new Handshake(options, server, keys).run(rawStream);
      if (report !== null) onStep({ layer: 'tls', report });
      if (error !== null) throw error;
      // In TLS 1.3, the client finishes its handshake before the server checks the client certificate. If the server
      // rejects the certificate, that arrives as a socket error after the handshake.
      stream.attach(socket, (lateError) =>
        isTlsError(lateError)
          ? toTlsHandshakeError(lateError, { hasClientCertificate: keys.hasClientCertificate, report })
          : lateError,
      );
    };
    void open().catch((error: unknown) => stream.destroy(error as Error));
    return stream;
  };
}

/** Resolves when the stream connects. Rejects with the stream's error if it fails or closes first. */
function waitForConnect(stream: Duplex): Promise<void> {
  return new Promise((resolve, reject) => {
    stream.once('connect', resolve);
    stream.on('error', reject);
    stream.once('close', () =>
      reject(new DialError(tlsMessages.closedBeforeHandshake(), { layer: 'socket', code: 'Closed' })),
    );
  });
}

interface HandshakeResult {
  readonly socket: TLSSocket;
  /** The details of the handshake, or null if the server's certificate was never received. */
  readonly report: TlsHandshakeReport | null;
  /** The reason for a failed handshake. If it is set, the socket has been destroyed. */
  readonly error: DialError | null;
}

/** A socket error, or `ended` if the server closed the connection. */
type HandshakeFailure = Error | 'ended';

class Handshake {
  readonly #options: TlsDialOptions;
  readonly #server: ServerAddress;
  readonly #keys: TlsClientCredentials;
  #chain: readonly X509Certificate[] = [];
  #protocol = '';

  constructor(options: TlsDialOptions, server: ServerAddress, keys: TlsClientCredentials) {
    this.#options = options;
    this.#server = server;
    this.#keys = keys;
  }

  async run(rawStream: Duplex): Promise<HandshakeResult> {
    const { host } = this.#server;
    const socket = connectTls({
      socket: rawStream,
      secureContext: this.#keys.context,
      // Disable Node's certificate check, because the code below verifies the certificate itself. That allows specific
      // error messages, and lets certificates pass that the user has accepted.
      rejectUnauthorized: false,
      checkServerIdentity: () => undefined,
      ...(isIP(host) === 0 ? { servername: host.replace(/\.$/, '') } : {}),
    });

    // Read the server's certificate on the `keylog` event, which fires before the handshake ends. If the server then
    // rejects the client, there is no later chance to read the certificate.
    let earlyVerdict: string | null | undefined;
    const onKeylog = (): void => {
      if (socket.destroyed) return;
      this.#capturePeerInfo(socket);
      earlyVerdict = this.#findReasonToWithholdCertificate(socket);
      if (earlyVerdict === undefined) return;
      // The client's certificate has not been written to the stream yet.
      socket.destroy();
      rawStream.destroy();
    };

    socket.on('keylog', onKeylog);
    const handshakeFailure = await this.#waitForCompletion(socket);
    socket.off('keylog', onKeylog);
    if (handshakeFailure === null) this.#capturePeerInfo(socket);

    // Node's type declarations say that `authorizationError` is an Error, but it is really a string with OpenSSL's
    // error code.
    const findFinalVerdict = (): string | null =>
      handshakeFailure === null
        ? ((socket.authorizationError as unknown as string | null | undefined) ?? null)
        : inferChainVerificationError(this.#chain, this.#keys.trusted);
    const verdict = earlyVerdict === undefined ? findFinalVerdict() : earlyVerdict;
    const report = this.#chain.length === 0 ? null : this.#buildReport(verdict);
    const error = await this.#toError(handshakeFailure, report);

    if (error !== null) {
      socket.destroy();
      rawStream.destroy();
    }
    return { socket, report, error };
  }

  /**
   * Returns OpenSSL's verdict if the server must not get the client's certificate, and otherwise undefined. Node has no
   * public way to read that verdict before the handshake ends, when the certificate has already been sent.
   */
  #findReasonToWithholdCertificate(socket: TLSSocket): string | null | undefined {
    const { ssl } = socket as { ssl?: { verifyError?: () => { code?: string } | null | undefined } | null };
    if (!this.#keys.hasClientCertificate || this.#chain.length === 0 || ssl?.verifyError === undefined)
      return undefined;
    const verdict = ssl.verifyError()?.code ?? null;
    const { problem, accepted } = this.#buildReport(verdict);
    return problem === null || accepted ? undefined : verdict;
  }

  #capturePeerInfo(socket: TLSSocket): void {
    if (this.#chain.length === 0) this.#chain = getPeerCertificateChain(socket);
    this.#protocol = socket.getProtocol() ?? this.#protocol;
  }

  /** Waits for the handshake to end, and returns its failure or null on success. */
  #waitForCompletion(socket: TLSSocket): Promise<HandshakeFailure | null> {
    return new Promise((resolve) => {
      const timer = setTimeout(
        () => resolve(new DialError(TLS_HANDSHAKE_TIMEOUT_DIAGNOSIS.reason, TLS_HANDSHAKE_TIMEOUT_DIAGNOSIS.failure)),
        this.#options.handshakeMs ?? HANDSHAKE_TIMEOUT_MS,
      );
      const settle = (result: HandshakeFailure | null): void => {
        clearTimeout(timer);
        resolve(result);
      };
      socket.once('secureConnect', () => settle(null));
      socket.on('error', settle);
      socket.once('close', () => settle('ended'));
    });
  }

  #buildReport(verdict: string | null): TlsHandshakeReport {
    const { settings } = this.#options;
    return buildCertificateReport(this.#chain, {
      protocol: this.#protocol,
      verdict,
      server: this.#server,
      trusted: this.#keys.trusted,
      accepted: settings.accepted,
      skipsHostCheck: settings.skipsHostCheck === true && settings.trustFile !== null,
    });
  }

  async #toError(
    handshakeFailure: HandshakeFailure | null,
    report: TlsHandshakeReport | null,
  ): Promise<DialError | null> {
    // If the server's certificate is invalid, report that problem, even if the server also rejected the client.
    // Otherwise, the error would advise the user to present a client certificate to an untrusted server.
    if (report !== null && report.problem !== null && !report.accepted) {
      const mayBeValid = report.problem === 'other' || report.problem === 'untrusted';
      const algorithm = mayBeValid ? findUnverifiableAlgorithm(this.#chain, this.#keys.trusted) : null;
      return algorithm === null
        ? createServerCertificateError(report, this.#options.settings.trustFile !== null)
        : createUnverifiableCertificateError(report, algorithm);
    }
    if (handshakeFailure === null || handshakeFailure instanceof DialError) return handshakeFailure;
    const error =
      handshakeFailure !== 'ended' && isTlsError(handshakeFailure)
        ? toTlsHandshakeError(handshakeFailure, { hasClientCertificate: this.#keys.hasClientCertificate, report })
        : null;
    if (error !== null && error.failure.code !== 'SpeaksPlain') return error;
    if (report !== null) return createClientCertificateError(report, this.#keys.hasClientCertificate);
    const { dial, prober } = this.#options;
    const probeResult = await prober.sendRuok('plain', dial, this.#server);
    if (error !== null && probeResult !== 'http') return error;
    const { reason, failure } =
      probeResult === 'http'
        ? HTTP_PORT_DIAGNOSIS
        : probeResult === 'plain'
          ? PLAINTEXT_PORT_DIAGNOSIS
          : TLS_HANDSHAKE_CLOSED_DIAGNOSIS;
    return new DialError(reason, failure);
  }
}
