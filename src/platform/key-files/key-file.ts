/**
 * Reads key and certificate files in all common formats. The format is detected from the content, because file
 * extensions are unreliable. For example, current versions of keytool write PKCS#12 into files named .jks.
 */

import { createPublicKey, X509Certificate, type KeyObject } from 'node:crypto';
import { keyFileMessages } from '../../core/messages/key-files.ts';
import { decodeTextFileLeniently } from '../../core/values/text-file.ts';
import { readDerElement, readDerElements, DerTag } from '../../core/base/der.ts';
import { explainFileConversion } from '../../core/values/file-conversion.ts';
import { createPrivateKeyFromDer, Unreadable, type KeyFileContents } from './contents.ts';
import { JKS_MAGIC, readJks } from './jks.ts';
import { isPem, readPem } from './pem.ts';
import { readPkcs12 } from './pkcs12.ts';
import { checkKeyTypeSupported, decryptPkcs8, requireKeyPassword } from './private-key.ts';

const JCEKS_MAGIC = 0xcececece;

/**
 * Reads a file in PEM, DER, PKCS#12 or JKS format.
 *
 * @param password The file's password, or null if none is known.
 * @throws Unreadable if the format is unsupported, the file is damaged or the password is wrong.
 */
export function readKeyFile(bytes: Uint8Array, password: string | null): KeyFileContents {
  if (bytes.length === 0) throw new Unreadable(keyFileMessages.empty());
  const magic = bytes.length < 4 ? 0 : new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
  if (magic === JKS_MAGIC) return readJks(bytes, password);
  if (magic === JCEKS_MAGIC) throw new Unreadable(keyFileMessages.jceks());
  const conversion = explainFileConversion(bytes);
  if (conversion !== null) throw new Unreadable(conversion);
  if (bytes[0] === DerTag.sequence) return readDer(bytes, password);
  const text = decodeTextFileLeniently(bytes);
  if (isPem(text)) return readPem(text, password);
  throw new Unreadable(keyFileMessages.unknownFormat());
}

/**
 * Reads a DER file. PKCS#12 starts with the version 3 followed by a sequence, which distinguishes it from a single
 * certificate or key.
 */
function readDer(bytes: Uint8Array, password: string | null): KeyFileContents {
  const [first, second] = readDerElements(readDerElement(bytes)?.contents ?? new Uint8Array([0])) ?? [];
  if (first === undefined) throw new Unreadable(keyFileMessages.corrupt());
  // An encrypted PKCS#8 key consists of an algorithm identifier and the ciphertext.
  if (first.tag === DerTag.sequence && second?.tag === DerTag.octetString)
    return { certificates: [], keys: [() => decryptPkcs8(bytes, requireKeyPassword(password))] };
  if (first.tag === DerTag.sequence) return { certificates: [readDerCertificate(bytes)], keys: [] };
  if (first.tag === DerTag.integer && first.contents[0] === 3 && second?.tag === DerTag.sequence)
    return readPkcs12WithOptionalPassword(bytes, password);
  return { certificates: [], keys: [() => readDerKey(bytes)] };
}

function readPkcs12WithOptionalPassword(bytes: Uint8Array, password: string | null): KeyFileContents {
  try {
    return readPkcs12(bytes, password ?? '');
  } catch (error) {
    if (password === null && error instanceof Unreadable && error.password)
      throw new Unreadable(keyFileMessages.passwordRequired(), { password: true });
    throw error;
  }
}

function readDerCertificate(bytes: Uint8Array): string {
  try {
    return new X509Certificate(bytes).toString();
  } catch {
    throw new Unreadable(keyFileMessages.notCertificateOrPkcs12());
  }
}

function readDerKey(bytes: Uint8Array): KeyObject {
  for (const type of ['pkcs8', 'pkcs1', 'sec1'] as const) {
    try {
      return createPrivateKeyFromDer(bytes, type);
    } catch {
      // Try the next key format.
    }
  }
  checkKeyTypeSupported(bytes);
  throw new Unreadable(keyFileMessages.notKeyOrPkcs12());
}

/** A private key and its certificate chain, in PEM. */
export interface PemKeyWithChain {
  readonly key: string;
  readonly certificates: readonly string[];
}

/**
 * Finds the first key that has a matching certificate, and builds the chain of that certificate.
 *
 * @param certificates PEM certificates from the same file as the keys, or from another file.
 * @throws Unreadable if no key matches a certificate.
 */
export function findKeyWithChain(keys: KeyFileContents['keys'], certificates: readonly string[]): PemKeyWithChain {
  if (keys.length === 0) throw new Unreadable(keyFileMessages.noKey());
  const parsed = certificates.map((pem) => new X509Certificate(pem));
  for (const decryptKey of keys) {
    const key = decryptKey();
    const leaf = parsed.find((certificate) => matchesKey(certificate, key));
    if (leaf === undefined) continue;
    return {
      key: key.export({ type: 'pkcs8', format: 'pem' }).toString(),
      certificates: buildChain(leaf, parsed).map(String),
    };
  }
  throw new Unreadable(keyFileMessages.keyMismatch());
}

function matchesKey(certificate: X509Certificate, key: KeyObject): boolean {
  try {
    return certificate.publicKey.equals(createPublicKey(key));
  } catch {
    // The runtime cannot read the certificate's public key, because it does not support that key type. It did read
    // `key`, so the two keys cannot match.
    return false;
  }
}

/**
 * Builds a certificate chain from the leaf upwards. The chain ends when the next issuer is not among the parsed
 * certificates.
 */
function buildChain(leaf: X509Certificate, parsed: readonly X509Certificate[]): X509Certificate[] {
  const chain = [leaf];
  for (let last = leaf; ;) {
    const signer = parsed.find((other) => !chain.includes(other) && last.checkIssued(other));
    if (signer === undefined) return chain;
    chain.push(signer);
    last = signer;
  }
}
