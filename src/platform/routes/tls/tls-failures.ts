/** What goes wrong with TLS, as one clause for a person that says what to do. */

import type { Certificate, CertificateProblem, CertificateReport } from '../../../core/model/certificate.ts';
import type { TlsCode } from '../../../core/model/failure-codes.ts';
import { socketReason } from '../../network/socket-reason.ts';
import { getTlsReason, USES_BORINGSSL } from '../../runtime/crypto-library.ts';
import { DialError } from '../dial.ts';
import type { Explained } from '../first-words.ts';

const CODES: Readonly<Record<CertificateProblem, TlsCode>> = {
  name: 'CertificateName',
  expired: 'CertificateExpired',
  notYetValid: 'CertificateNotYetValid',
  untrusted: 'CertificateUntrusted',
  selfSigned: 'CertificateSelfSigned',
  other: 'CertificateRefused',
};

const explained = (code: TlsCode, reason: string): Explained => ({ reason, failure: { layer: 'tls', code } });

export const SPEAKS_TLS = explained(
  'SpeaksTls',
  'this port takes TLS alone: turn TLS on for the connection, or use the port in the clear',
);
export const SPEAKS_PLAIN = explained(
  'SpeaksPlain',
  'this port does not speak TLS: turn TLS off for the connection, or use the port for TLS',
);
export const NEEDS_CERTIFICATE = explained(
  'ClientCertificateNeeded',
  'the server asks for a client certificate: choose the file with yours',
);
const REFUSES_CERTIFICATE = 'the server refuses the client certificate';
export const REFUSED_CERTIFICATE = explained(
  'ClientCertificateRefused',
  `${REFUSES_CERTIFICATE}: take one that an authority has signed which the server trusts`,
);

const VERSION = explained(
  'TlsVersion',
  'the server speaks neither TLS 1.2 nor 1.3: allow one of them on the server (ssl.enabledProtocols)',
);
/** A server's handshake_failure alert does not say which algorithm was missing, so the message lists the candidates. */
const NO_CIPHER = explained(
  'TlsCiphers',
  USES_BORINGSSL
    ? 'the server and the desktop app have no cipher suite or certificate type in common. The desktop app does not support DHE suites, most CBC suites with SHA-2, or RSA-PSS, Ed448 and DSA keys. Enable an ECDHE suite with GCM (ssl.ciphersuites) and use an RSA, ECDSA or Ed25519 certificate, or run Zooscope on Node'
    : 'the server and Zooscope have no cipher suite or certificate type in common. Enable an ECDHE suite with GCM (ssl.ciphersuites) and use an RSA, ECDSA or Ed25519 certificate',
);
export const TOO_SLOW = explained(
  'TlsTimeout',
  'the server did not end the TLS handshake in time: try again, and look at the load of the server',
);
/** Apache's server can close the connection without an alert when no cipher suite matches. */
export const ENDED = explained(
  'TlsEnded',
  USES_BORINGSSL
    ? 'the server closed the connection during the TLS handshake. Check its log; it may need an algorithm that the desktop app does not support: DHE suites, most CBC suites with SHA-2, or RSA-PSS, Ed448 and DSA keys'
    : 'the server closed the connection during the TLS handshake. Check its log; it may have no cipher suite or certificate type in common with Zooscope',
);

/** What the alert of a server that does not take a certificate says of it (RFC 8446, 6.2), by the end of OpenSSL's code. */
const REFUSALS: Readonly<Record<string, string>> = {
  ALERT_BAD_CERTIFICATE: 'it is not valid for it',
  ALERT_UNSUPPORTED_CERTIFICATE: 'it is of a kind that it does not take',
  ALERT_CERTIFICATE_REVOKED: 'it was revoked',
  ALERT_CERTIFICATE_EXPIRED: 'it has expired',
  ALERT_CERTIFICATE_UNKNOWN: 'the server does not trust who signed it',
  ALERT_UNKNOWN_CA: 'the server does not know who signed it',
  ALERT_ACCESS_DENIED: 'it gives no access',
  ALERT_CERTIFICATE_REQUIRED: 'it does not count as one',
};

export interface Handshake {
  /** Whether a certificate of one's own was there to be shown. */
  readonly hasOwn: boolean;
  /** Null when the server's certificate had not come. */
  readonly report: CertificateReport | null;
}

export const isTlsError = (error: Error & { readonly code?: string }): boolean =>
  error.code?.startsWith('ERR_SSL_') ?? false;

/** @param error of the socket, during the handshake or after it */
export function handshakeError(error: Error, handshake: Handshake): DialError {
  const { reason, failure } = explain(error, handshake);
  return new DialError(reason, handshake.report === null ? failure : { ...failure, report: handshake.report });
}

/**
 * The server showed its certificate, heard everything of the client and closed without a word: it had nothing left to
 * dislike but the client's certificate.
 */
export function closedAfterAll(report: CertificateReport, hasOwn: boolean): DialError {
  const { reason, failure } = hasOwn ? REFUSED_CERTIFICATE : NEEDS_CERTIFICATE;
  return new DialError(reason, { ...failure, report });
}

function explain(
  error: Error & { readonly code?: string; readonly reason?: string },
  { hasOwn, report }: Handshake,
): Explained {
  const code = error.code ?? '';
  if (
    /WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|HTTP_REQUEST|UNKNOWN_PROTOCOL|BAD_RECORD_TYPE|UNEXPECTED_MESSAGE/.test(
      code,
    ) &&
    report === null
  )
    return SPEAKS_PLAIN;
  if (/ALERT_PROTOCOL_VERSION|UNSUPPORTED_PROTOCOL/.test(code)) return VERSION;
  const refusal = Object.entries(REFUSALS).find(([end]) => code.endsWith(end))?.[1];
  if (refusal !== undefined) {
    if (!hasOwn) return NEEDS_CERTIFICATE;
    return explained('ClientCertificateRefused', `${REFUSES_CERTIFICATE}: ${refusal}`);
  }
  if (/HANDSHAKE_FAILURE|ALERT_INSUFFICIENT_SECURITY|NO_SHARED_CIPHER/.test(code))
    return report !== null && !hasOwn ? NEEDS_CERTIFICATE : NO_CIPHER;
  return explained('TlsFailed', `the TLS handshake failed: ${getTlsReason(error) ?? socketReason(error)}`);
}

/** What is wrong with a server's certificate. @param trustsFile whether a person has chosen whom to trust */
export function certificateError(report: CertificateReport, trustsFile: boolean): DialError {
  const problem = report.problem ?? 'other';
  return new DialError(certificateClause(report, problem, Date.now(), trustsFile), {
    layer: 'tls',
    code: CODES[problem],
    report,
  });
}

/** The chain may be valid, but the desktop app cannot check one of its signatures. */
export function createUnverifiableError(report: CertificateReport, algorithm: string): DialError {
  return new DialError(
    `the desktop app cannot verify the server's certificate, because its chain uses ${algorithm}. Compare the fingerprint and accept the certificate, or run Zooscope on Node`,
    { layer: 'tls', code: 'CertificateRefused', report },
  );
}

const day = (ms: number): string => new Date(ms).toISOString().slice(0, 10);
const AUTHORITY = 'the certificate of the authority';

function certificateClause(
  { host, chain }: CertificateReport,
  problem: CertificateProblem,
  nowMs: number,
  trustsFile: boolean,
): string {
  const [own] = chain;
  if (own === undefined) return 'the server shows no certificate';
  const theirs = (one: Certificate): string =>
    one === own ? 'the certificate of the server' : `${AUTHORITY} ${one.subject}`;
  switch (problem) {
    case 'name':
      return `the certificate is for ${listed(own.names)} and not for ${host}: connect by such a name, or accept this certificate for this server`;
    case 'expired': {
      const old = chain.find(({ untilMs }) => untilMs < nowMs) ?? own;
      return `${theirs(old)} ended on ${day(old.untilMs)}: it has to be renewed on the server`;
    }
    case 'notYetValid': {
      const young = chain.find(({ fromMs }) => fromMs > nowMs) ?? own;
      return `${theirs(young)} begins on ${day(young.fromMs)}: look at the clocks of this machine and of the server`;
    }
    case 'selfSigned':
      return 'the certificate of the server is signed by nobody but itself: compare its fingerprint, then accept it or add it to the trusted ones';
    case 'untrusted':
      return strangerClause(chain, trustsFile);
    case 'other':
      return 'the certificate of the server cannot be used for this: it has to be made anew';
  }
}

/** A server that shows its own certificate alone has often been given no other, although an authority in between has signed it. */
function strangerClause(chain: readonly Certificate[], trustsFile: boolean): string {
  const last = chain.at(-1) as Certificate;
  const add = trustsFile
    ? 'add its certificate to the file of trusted authorities'
    : 'choose a file with its certificate as the trusted authorities';
  if (last.subject === last.issuer)
    return `the certificate of the server comes from ${last.issuer}, which is not trusted: ${add}`;
  return (
    `the server does not send the certificate of ${last.issuer}, which has signed ${chain.length === 1 ? 'its own' : last.subject}, and it is not trusted here: ` +
    `if that is an intermediate authority, the server has to send it too; else ${add}`
  );
}

const NAMES_SHOWN = 3;

function listed(names: readonly string[]): string {
  if (names.length === 0) return 'no name at all';
  return names.length <= NAMES_SHOWN
    ? names.join(', ')
    : `${names.slice(0, NAMES_SHOWN).join(', ')} and ${names.length - NAMES_SHOWN} more`;
}
