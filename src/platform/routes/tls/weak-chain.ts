/** Finds the key or the signature for which OpenSSL's default security level rejects a certificate chain. */

import type { X509Certificate } from 'node:crypto';
import type { CertificateWeakness } from '#core/model/certificate.ts';
import { getDerOid } from '../../key-files/asn1.ts';
import { listSignatureAlgorithmFields, listTrustedIssuers } from './unverifiable-chain.ts';

const MIN_MODULUS_BITS = 2048;

/** By the object identifiers of the signatures with RSA, DSA and ECDSA. */
const WEAK_DIGESTS: ReadonlyMap<string, string> = new Map([
  ['1.2.840.113549.1.1.4', 'MD5'],
  ['1.2.840.113549.1.1.5', 'SHA-1'],
  ['1.2.840.10040.4.3', 'SHA-1'],
  ['1.2.840.10045.4.1', 'SHA-1'],
]);

function findWeakKey(certificate: X509Certificate): string | undefined {
  try {
    const { asymmetricKeyType = '', asymmetricKeyDetails } = certificate.publicKey;
    const bits = asymmetricKeyDetails?.modulusLength ?? Infinity;
    return bits < MIN_MODULUS_BITS ? `${asymmetricKeyType.toUpperCase()}-${bits}` : undefined;
  } catch {
    // The desktop app cannot read every type of key.
    return undefined;
  }
}

/** The signature of a root is not checked, because the root is trusted as it is. */
const findWeakDigest = (certificate: X509Certificate): string | undefined =>
  certificate.subject === certificate.issuer
    ? undefined
    : WEAK_DIGESTS.get(getDerOid(listSignatureAlgorithmFields(certificate)[0]));

/**
 * Returns the first weakness of a chain or of its trusted issuer. `subject` is the whole distinguished name.
 *
 * @param trusted The trusted CA certificates, in PEM.
 */
export function findChainWeakness(
  chain: readonly X509Certificate[],
  trusted: readonly string[],
): CertificateWeakness | undefined {
  for (const certificate of [...chain, ...listTrustedIssuers(chain, trusted)]) {
    const { subject } = certificate;
    const key = findWeakKey(certificate);
    if (key !== undefined) return { kind: 'weakKey', algorithm: key, subject };

    const digest = findWeakDigest(certificate);
    if (digest !== undefined) return { kind: 'weakDigest', algorithm: digest, subject };
  }
  return undefined;
}
