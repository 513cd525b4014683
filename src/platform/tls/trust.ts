/**
 * Decides whether a peer's certificate is trusted. Normally OpenSSL's result is used.
 *
 * The exception is a certificate with the same subject name as its CA. Apache's gencerts.sh produces such certificates.
 * OpenSSL rejects them as self-signed, but Java accepts them if the CA's signature is valid. This module behaves like
 * Java.
 */

import { X509Certificate } from 'node:crypto';
import type { SecureContextOptions, TLSSocket } from 'node:tls';

const SELF_SIGNED = 'DEPTH_ZERO_SELF_SIGNED_CERT';
/**
 * The DER tags for a SEQUENCE (`SEQUENCE_TAG`) and for the version field of a certificate (`VERSION_TAG`). A
 * certificate without a version field has version 1.
 */
const SEQUENCE_TAG = 0x30;
const VERSION_TAG = 0xa0;

/**
 * Checks whether the peer's certificate is trusted. Returns null if it is, and otherwise a short reason. `ca` must hold
 * the same trusted certificates that the TLS handshake used.
 */
export function findPeerTrustProblem(socket: TLSSocket, { ca }: Pick<SecureContextOptions, 'ca'>): string | null {
  if (socket.authorized) return null;
  const reason = String(socket.authorizationError);
  const peerCertificate = socket.getPeerX509Certificate();
  if (reason !== SELF_SIGNED || peerCertificate === undefined || peerCertificate.verify(peerCertificate.publicKey))
    return reason;
  const authorities = [ca ?? []].flat().map((text) => new X509Certificate(text));
  const now = Date.now();
  if (!authorities.some((authority) => hasSigned(authority, peerCertificate, now)))
    return 'the certificate’s signature does not match any trusted CA that has the same name as its issuer';
  if (!isValidAt(peerCertificate, now)) return 'CERT_HAS_EXPIRED';
  // Accept only version 1 certificates, which have no extensions. Extensions can restrict the use of a certificate, and
  // this code does not evaluate them as OpenSSL would.
  return isVersion1(peerCertificate)
    ? null
    : 'the certificate has the same subject as its CA, so OpenSSL treats it as self-signed. Reissue the certificate with a different subject';
}

function hasSigned(authority: X509Certificate, peerCertificate: X509Certificate, now: number): boolean {
  // As in OpenSSL, a version 1 certificate counts as a CA only if it is self-signed.
  const maySign = authority.ca || (isVersion1(authority) && authority.verify(authority.publicKey));
  return (
    maySign &&
    isValidAt(authority, now) &&
    peerCertificate.checkIssued(authority) &&
    peerCertificate.verify(authority.publicKey)
  );
}

function isValidAt({ validFrom, validTo }: X509Certificate, now: number): boolean {
  return Date.parse(validFrom) <= now && now <= Date.parse(validTo);
}

/** Returns whether a certificate is X.509 version 1, which has no extensions. */
function isVersion1({ raw }: X509Certificate): boolean {
  const inner = getContentOffset(raw, 0);
  return raw[inner] === SEQUENCE_TAG && raw[getContentOffset(raw, inner)] !== VERSION_TAG;
}

/** Returns the offset of the content of the DER element that starts at `offset`. */
function getContentOffset(der: Uint8Array, offset: number): number {
  const length = der[offset + 1] ?? 0;
  return offset + 2 + (length < 0x80 ? 0 : length & 0x7f);
}
