/** What a handshake showed, for people (model/certificate.ts). */

import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { ServerAddress } from '../../../core/client/transport.ts';
import type { Certificate, CertificateProblem, CertificateReport } from '../../../core/model/certificate.ts';
import { hasTrustedSigner } from './authorities.ts';
import type { TlsAccess } from './tls-files.ts';

/** How long a chain may be before somebody is joking. */
const CHAIN_MAX = 20;

/** The certificates that the server has sent, in its order; none before they have come. */
export function sentChain(socket: TLSSocket): readonly X509Certificate[] {
  const chain: X509Certificate[] = [];
  let next = socket.getPeerX509Certificate();
  while (next !== undefined && chain.length < CHAIN_MAX) {
    // OpenSSL's list begins with the server's own certificate once more.
    if (chain.at(-1)?.fingerprint256 !== next.fingerprint256) chain.push(next);
    next = next.issuerCertificate;
  }
  return chain;
}

function describeCertificate(certificate: X509Certificate): Certificate {
  return {
    subject: shortName(certificate.subject),
    names: namesOf(certificate),
    issuer: shortName(certificate.issuer),
    fromMs: Date.parse(certificate.validFrom),
    untilMs: Date.parse(certificate.validTo),
    fingerprint: certificate.fingerprint256,
    pem: certificate.toString(),
  };
}

/** The common name, or all of a name without one. Node writes a part a line. */
function shortName(name: string | undefined): string {
  const lines = (name ?? '').split('\n');
  const common = lines
    .filter((line) => line.startsWith('CN='))
    .at(-1)
    ?.slice(3);
  return common ?? lines.join(', ');
}

/** Host names and addresses of subjectAltName; the common name counts only where there is none (RFC 6125, 6.4.4). */
function namesOf(certificate: X509Certificate): string[] {
  // A name with a comma or a quote stands in quotes, as JSON has it.
  const parts = (certificate.subjectAltName ?? '').match(/(?:[^,"]|"(?:[^"\\]|\\.)*")+/g) ?? [];
  const names = parts.flatMap((part) => /^\s*(?:DNS|IP Address):"?(.*?)"?$/.exec(part)?.[1] ?? []);
  const common = /^CN=(.*)$/m.exec(certificate.subject)?.[1];
  return names.length > 0 || common === undefined ? names : [common];
}

export interface Seen {
  readonly protocol: string;
  /** OpenSSL's word, such as CERT_HAS_EXPIRED; null when it has nothing against the chain. */
  readonly verdict: string | null;
  readonly server: ServerAddress;
  /** Authorities, in PEM. */
  readonly trusted: readonly string[];
  readonly accepted: TlsAccess['accepted'];
}

/** @param chain as the server sent it; at least its own certificate */
export function reportOf(
  chain: readonly X509Certificate[],
  { protocol, verdict, server, trusted, accepted }: Seen,
): CertificateReport {
  const problem = problemOf(chain, server.host, verdict, trusted);
  const fingerprint = chain[0]?.fingerprint256;
  return {
    host: server.host,
    protocol,
    chain: chain.map(describeCertificate),
    problem,
    accepted:
      problem !== null &&
      accepted.some((one) => isServer(one.server, server) && one.fingerprint.toUpperCase() === fingerprint),
  };
}

/** `host:port`, an IPv6 address in brackets. */
function isServer(text: string, { host, port }: ServerAddress): boolean {
  return text.toLowerCase() === (host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`).toLowerCase();
}

const DATES: readonly string[] = ['CERT_HAS_EXPIRED', 'CERT_NOT_YET_VALID'];
const STRANGERS: readonly string[] = [
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'CERT_UNTRUSTED',
];

/** The gravest thing first: who is not known can be anybody, whatever the names and dates are. OpenSSL tells the last thing it saw. */
function problemOf(
  chain: readonly X509Certificate[],
  host: string,
  verdict: string | null,
  trusted: readonly string[],
): CertificateProblem | null {
  const own = chain[0] as X509Certificate;
  if (
    verdict !== null &&
    (STRANGERS.includes(verdict) || (DATES.includes(verdict) && !hasTrustedSigner(chain, trusted)))
  ) {
    return own.checkIssued(own) ? 'selfSigned' : 'untrusted';
  }
  if (!isFor(own, host)) return 'name';
  if (verdict === null) return null;
  return verdict === 'CERT_HAS_EXPIRED' ? 'expired' : verdict === 'CERT_NOT_YET_VALID' ? 'notYetValid' : 'other';
}

function isFor(certificate: X509Certificate, host: string): boolean {
  return (isIP(host) === 0 ? certificate.checkHost(host.replace(/\.$/, '')) : certificate.checkIP(host)) !== undefined;
}

/** What OpenSSL would say of a chain, where the handshake ended before it was asked. */
export function verdictOn(chain: readonly X509Certificate[], trusted: readonly string[]): string | null {
  if (!hasTrustedSigner(chain, trusted)) return 'CERT_UNTRUSTED';
  const nowMs = Date.now();
  if (chain.some(({ validTo }) => Date.parse(validTo) < nowMs)) return 'CERT_HAS_EXPIRED';
  return chain.some(({ validFrom }) => Date.parse(validFrom) > nowMs) ? 'CERT_NOT_YET_VALID' : null;
}
