/** Describes a server's TLS certificates for display: names, validity dates, issuers and verification problems. */

/** One certificate in a chain. */
export interface CertificateSummary {
  /** The subject's common name, or the full subject if it has no common name. */
  readonly subject: string;
  /** The host names and IP addresses for which the certificate is valid. */
  readonly names: readonly string[];
  readonly issuer: string;
  /** The start of the validity period, as Unix time in milliseconds. */
  readonly fromMs: number;
  /** The end of the validity period, as Unix time in milliseconds. */
  readonly untilMs: number;
  /** The SHA-256 hash of the certificate, as uppercase hex pairs separated by colons. */
  readonly fingerprint: string;
  /** The certificate in PEM format. */
  readonly pem: string;
}

/**
 * The reason why a certificate was rejected. `name` is a host name mismatch. `expired` and `notYetValid` may refer to
 * any certificate in the chain. `other` covers all remaining errors of the TLS library.
 */
export type CertificateProblem = 'name' | 'expired' | 'notYetValid' | 'untrusted' | 'selfSigned' | 'weak' | 'other';

/** A key that is too short, or a signature whose digest is broken. */
export interface CertificateWeakness {
  readonly kind: 'weakKey' | 'weakDigest';
  /** For example `RSA-1024` or `SHA-1`. */
  readonly algorithm: string;
  readonly subject: string;
}

export interface TlsHandshakeReport {
  /** The requested host name, even if the connection went through a tunnel. */
  readonly host: string;
  /** The negotiated protocol, such as `TLSv1.3`. */
  readonly protocol: string;
  /** The server's certificate, followed by its issuers. */
  readonly chain: readonly CertificateSummary[];
  readonly problem: CertificateProblem | null;
  /** Set if the problem is `weak`. */
  readonly weakness?: CertificateWeakness | undefined;
  /** Whether the user has accepted this certificate for this server despite the problem. */
  readonly accepted: boolean;
}
