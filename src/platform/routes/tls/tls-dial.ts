/**
 * TLS on top of any way to a server. Must hold: not a byte of the client's goes to a server whose certificate does not
 * fit, unless a person has accepted that certificate for that server.
 */

import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import type { ServerAddress } from '../../../core/client/transport.ts';
import type { CertificateReport } from '../../../core/model/certificate.ts';
import { DialError, type Dial } from '../dial.ts';
import { SPEAKS_HTTP, type Looks } from '../first-words.ts';
import { LateStream } from '../late-stream.ts';
import { reportOf, sentChain, verdictOn } from './certificate-report.ts';
import {
  certificateError,
  closedAfterAll,
  createUnverifiableError,
  ENDED,
  handshakeError,
  isTlsError,
  SPEAKS_PLAIN,
  TOO_SLOW,
} from './tls-failures.ts';
import type { TlsAccess, TlsFiles, TlsKeys } from './tls-files.ts';
import { findUnverifiableAlgorithm } from './unverifiable-chain.ts';

export interface TlsDialOptions {
  /** What TLS goes over. */
  readonly dial: Dial;
  readonly files: TlsFiles;
  readonly settings: TlsAccess;
  readonly looks: Looks;
  /** How long a handshake may take, in ms. Default 10,000, as long as Apache's server gives it. */
  readonly handshakeMs?: number;
}

const HANDSHAKE_MS = 10_000;

export function tlsDial(options: TlsDialOptions): Dial {
  return (server, onStep) => {
    const stream = new LateStream();
    const open = async (): Promise<void> => {
      const keys = await options.files.keys();
      if (stream.destroyed) return;
      const under = options.dial(server, onStep);
      stream.once('close', () => under.destroy());
      await opened(under);
      const { socket, report, error } = await new Handshake(options, server, keys).shake(under);
      if (report !== null) onStep({ layer: 'tls', report });
      if (error !== null) throw error;
      // Over TLS 1.3 a server looks at the client's certificate when the client takes the handshake for done.
      stream.attach(socket, (late) =>
        isTlsError(late) ? handshakeError(late, { hasOwn: keys.hasOwn, report }) : late,
      );
    };
    void open().catch((error: unknown) => stream.destroy(error as Error));
    return stream;
  };
}

/** @throws what the stream ended with */
function opened(stream: Duplex): Promise<void> {
  return new Promise((resolve, reject) => {
    stream.once('connect', resolve);
    stream.on('error', reject);
    stream.once('close', () => reject(new DialError('the connection was closed', { layer: 'socket', code: 'Closed' })));
  });
}

interface Shaken {
  readonly socket: TLSSocket;
  /** Null when the server's certificate never came. */
  readonly report: CertificateReport | null;
  /** The socket is gone then. */
  readonly error: DialError | null;
}

/** An error of the socket, or that the server closed the connection. */
type Failed = Error | 'ended';

class Handshake {
  readonly #options: TlsDialOptions;
  readonly #server: ServerAddress;
  readonly #keys: TlsKeys;
  #chain: readonly X509Certificate[] = [];
  #protocol = '';

  constructor(options: TlsDialOptions, server: ServerAddress, keys: TlsKeys) {
    this.#options = options;
    this.#server = server;
    this.#keys = keys;
  }

  async shake(under: Duplex): Promise<Shaken> {
    const { host } = this.#server;
    const socket = connectTls({
      socket: under,
      secureContext: this.#keys.context,
      // Judged below, where it can be told what is wrong, and what a person has accepted.
      rejectUnauthorized: false,
      checkServerIdentity: () => undefined,
      ...(isIP(host) === 0 ? { servername: host.replace(/\.$/, '') } : {}),
    });
    // Told before the handshake ends: the only moment to see the certificate of a server that goes on to refuse the client.
    const look = (): void => this.#look(socket);
    socket.on('keylog', look);
    const failed = await this.#finish(socket);
    socket.off('keylog', look);
    if (failed === null) look();
    // Node's type says Error; it is OpenSSL's word.
    const verdict =
      failed === null
        ? ((socket.authorizationError as unknown as string | null | undefined) ?? null)
        : verdictOn(this.#chain, this.#keys.trusted);
    const report = this.#chain.length === 0 ? null : this.#report(verdict);
    const error = await this.#judge(failed, report);
    if (error !== null) {
      socket.destroy();
      under.destroy();
    }
    return { socket, report, error };
  }

  #look(socket: TLSSocket): void {
    if (this.#chain.length === 0) this.#chain = sentChain(socket);
    this.#protocol = socket.getProtocol() ?? this.#protocol;
  }

  /** @returns what went wrong until the handshake was over */
  #finish(socket: TLSSocket): Promise<Failed | null> {
    return new Promise((resolve) => {
      const timer = setTimeout(
        () => resolve(new DialError(TOO_SLOW.reason, TOO_SLOW.failure)),
        this.#options.handshakeMs ?? HANDSHAKE_MS,
      );
      const settle = (result: Failed | null): void => {
        clearTimeout(timer);
        resolve(result);
      };
      socket.once('secureConnect', () => settle(null));
      socket.on('error', settle);
      socket.once('close', () => settle('ended'));
    });
  }

  #report(verdict: string | null): CertificateReport {
    const { settings } = this.#options;
    return reportOf(this.#chain, {
      protocol: this.#protocol,
      verdict,
      server: this.#server,
      trusted: this.#keys.trusted,
      accepted: settings.accepted,
    });
  }

  async #judge(failed: Failed | null, report: CertificateReport | null): Promise<DialError | null> {
    // Also where the server refuses the client: to a stranger no certificate has to be shown.
    if (report !== null && report.problem !== null && !report.accepted) {
      const mayBeValid = report.problem === 'other' || report.problem === 'untrusted';
      const algorithm = mayBeValid ? findUnverifiableAlgorithm(this.#chain, this.#keys.trusted) : null;
      return algorithm === null
        ? certificateError(report, this.#options.settings.trustFile !== null)
        : createUnverifiableError(report, algorithm);
    }
    if (failed === null || failed instanceof DialError) return failed;
    const error =
      failed !== 'ended' && isTlsError(failed) ? handshakeError(failed, { hasOwn: this.#keys.hasOwn, report }) : null;
    if (error !== null && error.failure.code !== 'SpeaksPlain') return error;
    if (report !== null) return closedAfterAll(report, this.#keys.hasOwn);
    const { dial, looks } = this.#options;
    const answer = await looks.ask('plain', dial, this.#server);
    if (error !== null && answer !== 'http') return error;
    const { reason, failure } = answer === 'http' ? SPEAKS_HTTP : answer === 'plain' ? SPEAKS_PLAIN : ENDED;
    return new DialError(reason, failure);
  }
}
