/** What a server shows of itself over TLS, for people to read: names, dates, who signed it, and what is wrong with it. */

/** One certificate of a chain. */
export interface Certificate {
  /** The subject's common name, or all of the subject where it has none. */
  readonly subject: string;
  /** Host names and addresses that it is for. */
  readonly names: readonly string[];
  readonly issuer: string;
  /** Wall clock, ms. */
  readonly fromMs: number;
  /** Wall clock, ms. */
  readonly untilMs: number;
  /** SHA-256 of the whole certificate: upper-case hexadecimal pairs with colons. */
  readonly fingerprint: string;
  /** The whole certificate in PEM. */
  readonly pem: string;
}

/**
 * Why a certificate is refused: it is for other names, its dates do not fit (each may be any certificate of the
 * chain), nobody trusted has signed it, it signed itself, or anything else that the library said.
 */
export type CertificateProblem = 'name' | 'expired' | 'notYetValid' | 'untrusted' | 'selfSigned' | 'other';

/** What a TLS handshake showed. */
export interface CertificateReport {
  /** The host that was asked for, whatever way led there. */
  readonly host: string;
  /** Such as `TLSv1.3`. */
  readonly protocol: string;
  /** The server's own first, then who signed it. */
  readonly chain: readonly Certificate[];
  readonly problem: CertificateProblem | null;
  /** Whether a person has accepted this certificate for this server, in spite of the problem. */
  readonly accepted: boolean;
}
