/** Recognizes certificate chains that OpenSSL can verify and BoringSSL cannot. */

import { X509Certificate } from 'node:crypto';
import { readDerElement, readDerElements, DerTag, type DerElement } from '#core/base/der.ts';
import { getDerOid } from '../../key-files/asn1.ts';
import { findUnsupportedKeyType } from '../../key-files/private-key.ts';
import { USES_BORINGSSL } from '../../runtime/crypto-library.ts';

const RSA_PSS = '1.2.840.113549.1.1.10';
/** Matches the object identifiers of DSA, ECDSA and RSA signatures with SHA-3. */
const SHA3_SIGNATURE = /^2\.16\.840\.1\.101\.3\.4\.3\.([5-9]|1[0-6])$/;
const PSS_SALT_LENGTH_TAG = 0xa2;
/** BoringSSL accepts RSA-PSS only with SHA-256, SHA-384 or SHA-512, and a salt as long as the digest. */
const PSS_SALT_BYTES: ReadonlyMap<string, number> = new Map([
  ['2.16.840.1.101.3.4.2.1', 32],
  ['2.16.840.1.101.3.4.2.2', 48],
  ['2.16.840.1.101.3.4.2.3', 64],
]);

const listChildren = (element: DerElement | null | undefined): readonly DerElement[] =>
  element == null ? [] : (readDerElements(element.contents) ?? []);

function findUnsupportedKey({ raw }: X509Certificate): string | null {
  const [body] = listChildren(readDerElement(raw));
  // After the optional version come the serial number, signature algorithm, issuer, validity, subject and public key.
  const publicKey = listChildren(body).filter(({ tag }) => tag !== DerTag.context0)[5];
  return findUnsupportedKeyType(listChildren(publicKey)[0]);
}

/** Returns the object identifier of a certificate's signature, and its parameters. */
export const listSignatureAlgorithmFields = ({ raw }: X509Certificate): readonly DerElement[] =>
  listChildren(listChildren(readDerElement(raw))[1]);

/** @param trusted The trusted CA certificates, in PEM. */
export const listTrustedIssuers = (chain: readonly X509Certificate[], trusted: readonly string[]): X509Certificate[] =>
  trusted
    .map((pem) => new X509Certificate(pem))
    .filter(({ subject }) => chain.some(({ issuer }) => issuer === subject));

function findUnsupportedSignature(certificate: X509Certificate): string | null {
  const [type, parameters] = listSignatureAlgorithmFields(certificate);
  if (SHA3_SIGNATURE.test(getDerOid(type))) return 'SHA-3';
  if (getDerOid(type) !== RSA_PSS) return null;
  const getField = (tag: number): DerElement | undefined =>
    listChildren(listChildren(parameters).find((field) => field.tag === tag))[0];
  const expected = PSS_SALT_BYTES.get(getDerOid(listChildren(getField(DerTag.context0))[0]));
  const salt = getField(PSS_SALT_LENGTH_TAG)?.contents;
  return salt?.length === 1 && salt[0] === expected ? null : 'RSA-PSS';
}

/**
 * Returns the name of an algorithm in the chain, or in its trusted issuer, that this runtime cannot verify. Returns
 * null if there is none.
 *
 * @param chain The certificates that the server sent.
 * @param trusted The trusted CA certificates, in PEM.
 */
export function findUnverifiableAlgorithm(
  chain: readonly X509Certificate[],
  trusted: readonly string[],
): string | null {
  if (!USES_BORINGSSL) return null;
  const issuers = listTrustedIssuers(chain, trusted);
  // If no trusted CA issued the chain, the real problem is missing trust and not an algorithm. Return null, so that the
  // normal "untrusted" error is reported.
  if (issuers.length === 0) return null;
  const names = [...[...chain, ...issuers].map(findUnsupportedKey), ...chain.map(findUnsupportedSignature)];
  return names.find((name) => name !== null) ?? null;
}
