/**
 * Whether the certificate at the other end is trusted. OpenSSL decides, but for one kind: a certificate whose owner has
 * the name of the authority that signed it, as those of Apache's gencerts.sh. OpenSSL takes it for signed by itself
 * and looks no further; Java looks at the signature, and so does this.
 */

import { X509Certificate } from 'node:crypto';
import type { SecureContextOptions, TLSSocket } from 'node:tls';

const SELF_SIGNED = 'DEPTH_ZERO_SELF_SIGNED_CERT';
/** DER: a sequence, and the first field of a certificate that tells its version; one without is of version 1. */
const SEQUENCE = 0x30;
const VERSION = 0xa0;

/**
 * @param trusted the context that the handshake had
 * @returns null when it is trusted; or why not, as one clause for a person
 */
export function trustProblem(socket: TLSSocket, { ca }: Pick<SecureContextOptions, 'ca'>): string | null {
  if (socket.authorized) return null;
  const reason = String(socket.authorizationError);
  const shown = socket.getPeerX509Certificate();
  if (reason !== SELF_SIGNED || shown === undefined || shown.verify(shown.publicKey)) return reason;
  const authorities = [ca ?? []].flat().map((text) => new X509Certificate(text));
  const now = Date.now();
  if (!authorities.some((authority) => hasSigned(authority, shown, now)))
    return 'none of the trusted authorities of its issuer’s name has signed it';
  if (!isLasting(shown, now)) return 'CERT_HAS_EXPIRED';
  // What it may be used for, and all else that could speak against it, stands in extensions, which only OpenSSL judges.
  return isPlain(shown)
    ? null
    : 'it has the same name as the authority that signed it, which OpenSSL takes for signed by itself; give it a name of its own';
}

function hasSigned(authority: X509Certificate, shown: X509Certificate, now: number): boolean {
  // Of version 1 only one that has signed itself counts as an authority, for OpenSSL as here.
  const maySign = authority.ca || (isPlain(authority) && authority.verify(authority.publicKey));
  return maySign && isLasting(authority, now) && shown.checkIssued(authority) && shown.verify(authority.publicKey);
}

function isLasting({ validFrom, validTo }: X509Certificate, now: number): boolean {
  return Date.parse(validFrom) <= now && now <= Date.parse(validTo);
}

/** Of version 1, which has no extensions. */
function isPlain({ raw }: X509Certificate): boolean {
  const inner = contentAt(raw, 0);
  return raw[inner] === SEQUENCE && raw[contentAt(raw, inner)] !== VERSION;
}

/** Where the content of the element begins that begins there. */
function contentAt(der: Uint8Array, at: number): number {
  const length = der[at + 1] ?? 0;
  return at + 2 + (length < 0x80 ? 0 : length & 0x7f);
}
