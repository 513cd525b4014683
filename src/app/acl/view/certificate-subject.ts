/** Reads the ID of an `x509` ACL entry from a certificate file. */

import { readCertificateSubject } from '#core/model/x500-name.ts';
import { decodeTextFileLeniently } from '#core/values/text-file.ts';

const PEM_CERTIFICATE = /-----BEGIN (?:TRUSTED |X509 )?CERTIFICATE-----([A-Za-z\d+/=\s]+)-----END/;

/**
 * Accepts DER, or PEM with other blocks such as a key. Of a chain, the first certificate is the client's own.
 *
 * @returns Null if the file has no certificate.
 */
export function readSubjectOfCertificateFile(bytes: Uint8Array): string | null {
  const base64 = PEM_CERTIFICATE.exec(decodeTextFileLeniently(bytes))?.[1];
  if (base64 === undefined) return readCertificateSubject(bytes);
  try {
    return readCertificateSubject(Uint8Array.fromBase64(base64));
  } catch {
    return null;
  }
}
