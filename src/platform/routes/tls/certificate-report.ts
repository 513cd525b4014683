/** Builds the report about a server's certificate that is shown to the user after a TLS handshake. */

import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { formatAddress } from '#core/model/server-address.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import type { CertificateSummary, CertificateProblem, TlsHandshakeReport } from '#core/model/certificate.ts';
import { USES_BORINGSSL } from '../../runtime/crypto-library.ts';
import { hasTrustedSigner } from './ca-certificates.ts';
import type { TlsAccessSettings } from './tls-files.ts';
import { findChainWeakness } from './weak-chain.ts';

/** Limits the length of a chain, because no legitimate chain is longer. */
const MAX_CHAIN_LENGTH = 20;

/** Returns the certificates that the server sent, in the order sent. The list is empty until they have arrived. */
export function getPeerCertificateChain(socket: TLSSocket): readonly X509Certificate[] {
  const chain: X509Certificate[] = [];
  let next = socket.getPeerX509Certificate();
  while (next !== undefined && chain.length < MAX_CHAIN_LENGTH) {
    // OpenSSL's chain repeats the server's own certificate, so skip the duplicate.
    if (chain.at(-1)?.fingerprint256 !== next.fingerprint256) chain.push(next);
    next = next.issuerCertificate;
  }
  return chain;
}

function describeCertificate(certificate: X509Certificate): CertificateSummary {
  return {
    subject: getDisplayName(certificate.subject),
    names: listHostNames(certificate),
    issuer: getDisplayName(certificate.issuer),
    fromMs: Date.parse(certificate.validFrom),
    untilMs: Date.parse(certificate.validTo),
    fingerprint: certificate.fingerprint256,
    pem: certificate.toString(),
  };
}

/**
 * Returns the common name (CN) in a distinguished name, or the whole distinguished name if it has no CN. Node.js
 * formats `name` with one attribute per line.
 */
function getDisplayName(name: string | undefined): string {
  const lines = (name ?? '').split('\n');
  const common = lines
    .filter((line) => line.startsWith('CN='))
    .at(-1)
    ?.slice(3);
  return common ?? lines.join(', ');
}

/**
 * Returns the host names and IP addresses in subjectAltName. The common name is used only if there are none (RFC 6125,
 * 6.4.4).
 */
function listHostNames(certificate: X509Certificate): string[] {
  // Split the list at commas, but not inside quotes. Node.js writes a name as a quoted JSON string if the name itself
  // contains a comma or a quote.
  const parts = (certificate.subjectAltName ?? '').match(/(?:[^,"]|"(?:[^"\\]|\\.)*")+/g) ?? [];
  const names = parts.flatMap((part) => /^\s*(?:DNS|IP Address):"?(.*?)"?$/.exec(part)?.[1] ?? []);
  const common = /^CN=(.*)$/m.exec(certificate.subject)?.[1];
  return names.length > 0 || common === undefined ? names : [common];
}

export interface CertificateVerificationInput {
  readonly protocol: string;
  /** OpenSSL's verification error code, such as CERT_HAS_EXPIRED. Null if the chain is valid. */
  readonly verdict: string | null;
  readonly server: ServerAddress;
  /** The trusted CA certificates, in PEM. */
  readonly trusted: readonly string[];
  readonly accepted: TlsAccessSettings['accepted'];
  readonly skipsHostCheck: boolean;
}

/**
 * Checks a server's certificate chain and builds the report.
 *
 * @param chain The chain as the server sent it. It must contain at least the server's own certificate.
 */
export function buildCertificateReport(
  chain: readonly X509Certificate[],
  { protocol, verdict, server, trusted, accepted, skipsHostCheck }: CertificateVerificationInput,
): TlsHandshakeReport {
  const found = findCertificateProblem(chain, skipsHostCheck ? null : server.host, verdict, trusted);
  // Node has no code for a weak key or digest. Another CA file would not help, so a weakness precedes missing trust.
  const isRefusedByLibrary = verdict !== null && (found === 'other' || !USES_BORINGSSL);
  const weakness = isRefusedByLibrary ? findChainWeakness(chain, trusted) : undefined;
  const problem = weakness === undefined ? found : 'weak';
  const fingerprint = chain[0]?.fingerprint256;
  return {
    host: server.host,
    protocol,
    chain: chain.map(describeCertificate),
    problem,
    ...(weakness && { weakness: { ...weakness, subject: getDisplayName(weakness.subject) } }),
    accepted:
      problem !== null &&
      accepted.some((one) => matchesServer(one.server, server) && one.fingerprint.toUpperCase() === fingerprint),
  };
}

/** Returns whether the text is the server's address in the form `host:port`, with an IPv6 address in brackets. */
function matchesServer(text: string, { host, port }: ServerAddress): boolean {
  return text.toLowerCase() === formatAddress({ host, port }).toLowerCase();
}

const DATE_ERROR_CODES: readonly string[] = ['CERT_HAS_EXPIRED', 'CERT_NOT_YET_VALID'];
const UNTRUSTED_ERROR_CODES: readonly string[] = [
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'CERT_UNTRUSTED',
];

/**
 * Returns the most serious problem of a certificate chain. Trust is checked first, because the host names and dates in
 * an untrusted certificate are meaningless. `verdict` alone is not enough, because OpenSSL reports only the last error
 * that it found.
 *
 * @param host Null if the certificate may name any host.
 */
function findCertificateProblem(
  chain: readonly X509Certificate[],
  host: string | null,
  verdict: string | null,
  trusted: readonly string[],
): CertificateProblem | null {
  const leaf = chain[0] as X509Certificate;
  if (
    verdict !== null &&
    (UNTRUSTED_ERROR_CODES.includes(verdict) ||
      (DATE_ERROR_CODES.includes(verdict) && !hasTrustedSigner(chain, trusted)))
  ) {
    return leaf.checkIssued(leaf) ? 'selfSigned' : 'untrusted';
  }
  if (host !== null && !matchesHost(leaf, host)) return 'name';
  if (verdict === null) return null;
  return verdict === 'CERT_HAS_EXPIRED' ? 'expired' : verdict === 'CERT_NOT_YET_VALID' ? 'notYetValid' : 'other';
}

function matchesHost(certificate: X509Certificate, host: string): boolean {
  return (isIP(host) === 0 ? certificate.checkHost(host.replace(/\.$/, '')) : certificate.checkIP(host)) !== undefined;
}

/**
 * Returns the error code that OpenSSL would report for a chain. It is used when the handshake failed before OpenSSL
 * verified the chain.
 */
export function inferChainVerificationError(
  chain: readonly X509Certificate[],
  trusted: readonly string[],
): string | null {
  if (!hasTrustedSigner(chain, trusted)) return 'CERT_UNTRUSTED';
  const nowMs = Date.now();
  if (chain.some(({ validTo }) => Date.parse(validTo) < nowMs)) return 'CERT_HAS_EXPIRED';
  return chain.some(({ validFrom }) => Date.parse(validFrom) > nowMs) ? 'CERT_NOT_YET_VALID' : null;
}
