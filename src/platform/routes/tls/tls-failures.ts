/** Converts TLS failures to short messages that tell the user what to do. */

import { joinMessages, type MessageText } from '#core/base/keyed-message.ts';
import { tlsMessages } from '#core/messages/tls.ts';
import type { CertificateSummary, CertificateProblem, TlsHandshakeReport } from '#core/model/certificate.ts';
import type { TlsErrorCode } from '#core/model/failure-codes.ts';
import { getSocketErrorText } from '../../network/socket-error.ts';
import { getTlsErrorReason, USES_BORINGSSL } from '../../runtime/crypto-library.ts';
import { DialError } from '../dial.ts';
import type { ConnectionDiagnosis } from '../protocol-probe.ts';

const ERROR_CODES_BY_PROBLEM: Readonly<Record<CertificateProblem, TlsErrorCode>> = {
  name: 'CertificateName',
  expired: 'CertificateExpired',
  notYetValid: 'CertificateNotYetValid',
  untrusted: 'CertificateUntrusted',
  selfSigned: 'CertificateSelfSigned',
  weak: 'CertificateWeak',
  other: 'CertificateRefused',
};

const createDiagnosis = (code: TlsErrorCode, reason: MessageText): ConnectionDiagnosis => ({
  reason,
  failure: { layer: 'tls', code },
});

export const TLS_ONLY_PORT_DIAGNOSIS = createDiagnosis('SpeaksTls', tlsMessages.tlsOnlyPort());
export const PLAINTEXT_PORT_DIAGNOSIS = createDiagnosis('SpeaksPlain', tlsMessages.plaintextPort());
export const CLIENT_CERTIFICATE_REQUIRED_DIAGNOSIS = createDiagnosis(
  'ClientCertificateNeeded',
  tlsMessages.clientCertificateRequired(),
);
export const CLIENT_CERTIFICATE_REFUSED_DIAGNOSIS = createDiagnosis(
  'ClientCertificateRefused',
  tlsMessages.clientCertificateRejected(),
);

const TLS_VERSION_DIAGNOSIS = createDiagnosis('TlsVersion', tlsMessages.noCommonVersion());
/**
 * The error for a handshake_failure alert from the server. The alert does not say which algorithm was missing, so the
 * message lists the likely ones.
 */
const NO_COMMON_CIPHER_DIAGNOSIS = createDiagnosis(
  'TlsCiphers',
  USES_BORINGSSL ? tlsMessages.noCommonCipherOnDesktop() : tlsMessages.noCommonCipher(),
);
export const TLS_HANDSHAKE_TIMEOUT_DIAGNOSIS = createDiagnosis('TlsTimeout', tlsMessages.handshakeTimedOut());
/**
 * The error for a connection that the server closes during the TLS handshake. Apache's server may do this, without
 * sending a TLS alert, when it has no cipher suite in common with the client.
 */
export const TLS_HANDSHAKE_CLOSED_DIAGNOSIS = createDiagnosis(
  'TlsEnded',
  USES_BORINGSSL ? tlsMessages.handshakeClosedOnDesktop() : tlsMessages.handshakeClosed(),
);

/**
 * Explains the alerts with which a server rejects a client certificate (RFC 8446, 6.2). The keys are suffixes of
 * OpenSSL's error codes.
 */
const MESSAGES_BY_ALERT: Readonly<Record<string, MessageText>> = {
  ALERT_BAD_CERTIFICATE: tlsMessages.alertBadCertificate(),
  ALERT_UNSUPPORTED_CERTIFICATE: tlsMessages.alertUnsupportedCertificate(),
  ALERT_CERTIFICATE_REVOKED: tlsMessages.alertCertificateRevoked(),
  ALERT_CERTIFICATE_EXPIRED: tlsMessages.alertCertificateExpired(),
  ALERT_CERTIFICATE_UNKNOWN: tlsMessages.alertCertificateUnknown(),
  ALERT_UNKNOWN_CA: tlsMessages.alertUnknownCa(),
  ALERT_ACCESS_DENIED: tlsMessages.alertAccessDenied(),
  ALERT_CERTIFICATE_REQUIRED: tlsMessages.alertCertificateRequired(),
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
    return createDiagnosis('ClientCertificateRefused', refusal);
  }
  if (/HANDSHAKE_FAILURE|ALERT_INSUFFICIENT_SECURITY|NO_SHARED_CIPHER/.test(code))
    return report !== null && !hasClientCertificate
      ? CLIENT_CERTIFICATE_REQUIRED_DIAGNOSIS
      : NO_COMMON_CIPHER_DIAGNOSIS;
  return createDiagnosis(
    'TlsFailed',
    tlsMessages.handshakeFailed({ cause: getTlsErrorReason(error) ?? getSocketErrorText(error) }),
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
  return new DialError(tlsMessages.unverifiableChain({ algorithm }), {
    layer: 'tls',
    code: 'CertificateRefused',
    report,
  });
}

const formatDay = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

function describeCertificateProblem(
  { host, chain, weakness }: TlsHandshakeReport,
  problem: CertificateProblem,
  nowMs: number,
  usesTrustFile: boolean,
): MessageText {
  const [leaf] = chain;
  if (leaf === undefined) return tlsMessages.noServerCertificate();
  switch (problem) {
    case 'name':
      return leaf.names.length === 0
        ? tlsMessages.noHostNames({ host })
        : tlsMessages.wrongHost({ names: formatNameList(leaf.names), host });
    case 'expired': {
      const expired = chain.find(({ untilMs }) => untilMs < nowMs) ?? leaf;
      const day = formatDay(expired.untilMs);
      return expired === leaf ? tlsMessages.expired({ day }) : tlsMessages.caExpired({ subject: expired.subject, day });
    }
    case 'notYetValid': {
      const notYetValid = chain.find(({ fromMs }) => fromMs > nowMs) ?? leaf;
      const day = formatDay(notYetValid.fromMs);
      return notYetValid === leaf
        ? tlsMessages.notYetValid({ day })
        : tlsMessages.caNotYetValid({ subject: notYetValid.subject, day });
    }
    case 'selfSigned':
      return tlsMessages.selfSigned();
    case 'untrusted':
      return describeUntrustedChain(chain, usesTrustFile);
    case 'weak':
    case 'other':
      if (weakness === undefined) return tlsMessages.invalidCertificate();
      return tlsMessages[weakness.kind]({ subject: weakness.subject, algorithm: weakness.algorithm });
  }
}

/**
 * Explains why the server's certificate chain is not trusted. If the server sends only its own certificate, a common
 * cause is that its key store lacks the intermediate CA certificate.
 */
function describeUntrustedChain(chain: readonly CertificateSummary[], usesTrustFile: boolean): MessageText {
  const { subject, issuer } = chain.at(-1) as CertificateSummary;
  return joinMessages('sentence', [
    subject === issuer ? tlsMessages.untrustedCa({ issuer }) : tlsMessages.incompleteChain({ subject, issuer }),
    usesTrustFile ? tlsMessages.addToCaFile() : tlsMessages.specifyCaFile(),
  ]);
}

const MAX_NAMES_SHOWN = 3;

function formatNameList(names: readonly string[]): MessageText {
  const shown = names.slice(0, MAX_NAMES_SHOWN).join(', ');
  return names.length <= MAX_NAMES_SHOWN
    ? shown
    : tlsMessages.moreNames({ names: shown, n: names.length - MAX_NAMES_SHOWN });
}
