/** Converts TLS failures to short messages that tell the user what to do. */

import type { CertificateSummary, CertificateProblem, TlsHandshakeReport } from '../../../core/model/certificate.ts';
import type { TlsErrorCode } from '../../../core/model/failure-codes.ts';
import { describeSocketError } from '../../network/socket-error.ts';
import { getTlsErrorReason, USES_BORINGSSL } from '../../runtime/crypto-library.ts';
import { DialError } from '../dial.ts';
import type { ConnectionDiagnosis } from '../protocol-probe.ts';

const ERROR_CODES_BY_PROBLEM: Readonly<Record<CertificateProblem, TlsErrorCode>> = {
  name: 'CertificateName',
  expired: 'CertificateExpired',
  notYetValid: 'CertificateNotYetValid',
  untrusted: 'CertificateUntrusted',
  selfSigned: 'CertificateSelfSigned',
  other: 'CertificateRefused',
};

const createDiagnosis = (code: TlsErrorCode, reason: string): ConnectionDiagnosis => ({
  reason,
  failure: { layer: 'tls', code },
});

export const TLS_ONLY_PORT_DIAGNOSIS = createDiagnosis(
  'SpeaksTls',
  'this port takes TLS alone: turn TLS on for the connection, or use the port in the clear',
);
export const PLAINTEXT_PORT_DIAGNOSIS = createDiagnosis(
  'SpeaksPlain',
  'this port does not speak TLS: turn TLS off for the connection, or use the port for TLS',
);
export const CLIENT_CERTIFICATE_REQUIRED_DIAGNOSIS = createDiagnosis(
  'ClientCertificateNeeded',
  'the server asks for a client certificate: choose the file with yours',
);
const CERTIFICATE_REFUSED_PREFIX = 'the server refuses the client certificate';
export const CLIENT_CERTIFICATE_REFUSED_DIAGNOSIS = createDiagnosis(
  'ClientCertificateRefused',
  `${CERTIFICATE_REFUSED_PREFIX}: take one that an authority has signed which the server trusts`,
);

const TLS_VERSION_DIAGNOSIS = createDiagnosis(
  'TlsVersion',
  'the server speaks neither TLS 1.2 nor 1.3: allow one of them on the server (ssl.enabledProtocols)',
);
/**
 * The error for a handshake_failure alert from the server. The alert does not say which algorithm was missing, so the
 * message lists the likely ones.
 */
const NO_COMMON_CIPHER_DIAGNOSIS = createDiagnosis(
  'TlsCiphers',
  USES_BORINGSSL
    ? 'the server and the desktop app have no cipher suite or certificate type in common. The desktop app does not support DHE suites, most CBC suites with SHA-2, or RSA-PSS, Ed448 and DSA keys. Enable an ECDHE suite with GCM (ssl.ciphersuites) and use an RSA, ECDSA or Ed25519 certificate, or run Zooscope on Node'
    : 'the server and Zooscope have no cipher suite or certificate type in common. Enable an ECDHE suite with GCM (ssl.ciphersuites) and use an RSA, ECDSA or Ed25519 certificate',
);
export const TLS_HANDSHAKE_TIMEOUT_DIAGNOSIS = createDiagnosis(
  'TlsTimeout',
  'the server did not end the TLS handshake in time: try again, and look at the load of the server',
);
/**
 * The error for a connection that the server closes during the TLS handshake. Apache's server may do this, without
 * sending a TLS alert, when it has no cipher suite in common with the client.
 */
export const TLS_HANDSHAKE_CLOSED_DIAGNOSIS = createDiagnosis(
  'TlsEnded',
  USES_BORINGSSL
    ? 'the server closed the connection during the TLS handshake. Check its log; it may need an algorithm that the desktop app does not support: DHE suites, most CBC suites with SHA-2, or RSA-PSS, Ed448 and DSA keys'
    : 'the server closed the connection during the TLS handshake. Check its log; it may have no cipher suite or certificate type in common with Zooscope',
);

/**
 * Explains the alerts with which a server rejects a client certificate (RFC 8446, 6.2). The keys are suffixes of
 * OpenSSL's error codes.
 */
const MESSAGES_BY_ALERT: Readonly<Record<string, string>> = {
  ALERT_BAD_CERTIFICATE: 'it is not valid for it',
  ALERT_UNSUPPORTED_CERTIFICATE: 'it is of a kind that it does not take',
  ALERT_CERTIFICATE_REVOKED: 'it was revoked',
  ALERT_CERTIFICATE_EXPIRED: 'it has expired',
  ALERT_CERTIFICATE_UNKNOWN: 'the server does not trust who signed it',
  ALERT_UNKNOWN_CA: 'the server does not know who signed it',
  ALERT_ACCESS_DENIED: 'it gives no access',
  ALERT_CERTIFICATE_REQUIRED: 'it does not count as one',
};

export interface TlsHandshakeDetails {
  /** Whether the client had a certificate to present. */
  readonly hasClientCertificate: boolean;
  /** The details of the TLS handshake. Null if the handshake failed before the server's certificate arrived. */
  readonly report: TlsHandshakeReport | null;
}

export const isTlsError = (error: Error & { readonly code?: string }): boolean =>
  error.code?.startsWith('ERR_SSL_') ?? false;

/** Converts a TLS socket error, from during or after the handshake, to a DialError with advice. */
export function toTlsHandshakeError(error: Error, handshake: TlsHandshakeDetails): DialError {
  const { reason, failure } = diagnoseTlsError(error, handshake);
  return new DialError(reason, handshake.report === null ? failure : { ...failure, report: handshake.report });
}

/**
 * Creates the error for a server that closes the connection at the end of the TLS handshake without sending a TLS
 * alert. The cause can only be a missing or rejected client certificate.
 */
export function createClientCertificateError(report: TlsHandshakeReport, hasClientCertificate: boolean): DialError {
  const { reason, failure } = hasClientCertificate
    ? CLIENT_CERTIFICATE_REFUSED_DIAGNOSIS
    : CLIENT_CERTIFICATE_REQUIRED_DIAGNOSIS;
  return new DialError(reason, { ...failure, report });
}

function diagnoseTlsError(
  error: Error & { readonly code?: string; readonly reason?: string },
  { hasClientCertificate, report }: TlsHandshakeDetails,
): ConnectionDiagnosis {
  const code = error.code ?? '';
  if (
    /WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|HTTP_REQUEST|UNKNOWN_PROTOCOL|BAD_RECORD_TYPE|UNEXPECTED_MESSAGE/.test(
      code,
    ) &&
    report === null
  )
    return PLAINTEXT_PORT_DIAGNOSIS;
  if (/ALERT_PROTOCOL_VERSION|UNSUPPORTED_PROTOCOL/.test(code)) return TLS_VERSION_DIAGNOSIS;
  const refusal = Object.entries(MESSAGES_BY_ALERT).find(([suffix]) => code.endsWith(suffix))?.[1];
  if (refusal !== undefined) {
    if (!hasClientCertificate) return CLIENT_CERTIFICATE_REQUIRED_DIAGNOSIS;
    return createDiagnosis('ClientCertificateRefused', `${CERTIFICATE_REFUSED_PREFIX}: ${refusal}`);
  }
  if (/HANDSHAKE_FAILURE|ALERT_INSUFFICIENT_SECURITY|NO_SHARED_CIPHER/.test(code))
    return report !== null && !hasClientCertificate
      ? CLIENT_CERTIFICATE_REQUIRED_DIAGNOSIS
      : NO_COMMON_CIPHER_DIAGNOSIS;
  return createDiagnosis(
    'TlsFailed',
    `the TLS handshake failed: ${getTlsErrorReason(error) ?? describeSocketError(error)}`,
  );
}

/**
 * Creates the error for an invalid server certificate.
 *
 * @param usesTrustFile Whether the user has configured a file of trusted CA certificates.
 */
export function createServerCertificateError(report: TlsHandshakeReport, usesTrustFile: boolean): DialError {
  const problem = report.problem ?? 'other';
  return new DialError(describeCertificateProblem(report, problem, Date.now(), usesTrustFile), {
    layer: 'tls',
    code: ERROR_CODES_BY_PROBLEM[problem],
    report,
  });
}

/** Creates the error for a chain that may be valid, but has a signature that the desktop app cannot check. */
export function createUnverifiableCertificateError(report: TlsHandshakeReport, algorithm: string): DialError {
  return new DialError(
    `the desktop app cannot verify the server's certificate, because its chain uses ${algorithm}. Compare the fingerprint and accept the certificate, or run Zooscope on Node`,
    { layer: 'tls', code: 'CertificateRefused', report },
  );
}

const formatDay = (ms: number): string => new Date(ms).toISOString().slice(0, 10);
const CA_CERTIFICATE_LABEL = 'the certificate of the authority';

function describeCertificateProblem(
  { host, chain }: TlsHandshakeReport,
  problem: CertificateProblem,
  nowMs: number,
  usesTrustFile: boolean,
): string {
  const [leaf] = chain;
  if (leaf === undefined) return 'the server shows no certificate';
  const describeOwner = (one: CertificateSummary): string =>
    one === leaf ? 'the certificate of the server' : `${CA_CERTIFICATE_LABEL} ${one.subject}`;
  switch (problem) {
    case 'name':
      return `the certificate is for ${formatNameList(leaf.names)} and not for ${host}: connect by such a name, or accept this certificate for this server`;
    case 'expired': {
      const expired = chain.find(({ untilMs }) => untilMs < nowMs) ?? leaf;
      return `${describeOwner(expired)} ended on ${formatDay(expired.untilMs)}: it has to be renewed on the server`;
    }
    case 'notYetValid': {
      const notYetValid = chain.find(({ fromMs }) => fromMs > nowMs) ?? leaf;
      return `${describeOwner(notYetValid)} begins on ${formatDay(notYetValid.fromMs)}: look at the clocks of this machine and of the server`;
    }
    case 'selfSigned':
      return 'the certificate of the server is signed by nobody but itself: compare its fingerprint, then accept it or add it to the trusted ones';
    case 'untrusted':
      return describeUntrustedChain(chain, usesTrustFile);
    case 'other':
      return 'the certificate of the server cannot be used for this: it has to be made anew';
  }
}

/**
 * Explains why the server's certificate chain is not trusted. If the server sends only its own certificate, a common
 * cause is that its key store lacks the intermediate CA certificate.
 */
function describeUntrustedChain(chain: readonly CertificateSummary[], usesTrustFile: boolean): string {
  const last = chain.at(-1) as CertificateSummary;
  const advice = usesTrustFile
    ? 'add its certificate to the file of trusted authorities'
    : 'choose a file with its certificate as the trusted authorities';
  if (last.subject === last.issuer)
    return `the certificate of the server comes from ${last.issuer}, which is not trusted: ${advice}`;
  return (
    `the server does not send the certificate of ${last.issuer}, which has signed ${chain.length === 1 ? 'its own' : last.subject}, and it is not trusted here: ` +
    `if that is an intermediate authority, the server has to send it too; else ${advice}`
  );
}

const MAX_NAMES_SHOWN = 3;

function formatNameList(names: readonly string[]): string {
  if (names.length === 0) return 'no name at all';
  return names.length <= MAX_NAMES_SHOWN
    ? names.join(', ')
    : `${names.slice(0, MAX_NAMES_SHOWN).join(', ')} and ${names.length - MAX_NAMES_SHOWN} more`;
}
