/**
 * Files with keys and certificates of any usual kind. What a file is shows in what it holds: names end in anything, and
 * keytool of today writes PKCS#12 into what people call .jks.
 */

import { createPublicKey, X509Certificate, type KeyObject } from 'node:crypto';
import { derElement, derElements, DerTag } from '../../core/base/der.ts';
import { keyFromDer, Unreadable, type KeyFileContents } from './contents.ts';
import { JKS_MAGIC, readJks } from './jks.ts';
import { isPem, readPem, textOf } from './pem.ts';
import { readPkcs12 } from './pkcs12.ts';
import { checkKeyType, decryptPkcs8, requirePassword } from './private-key.ts';

const JCEKS_MAGIC = 0xcececece;
const CONVERT =
  'convert it with: keytool -importkeystore -srckeystore FILE -destkeystore FILE.p12 -deststoretype PKCS12';

/**
 * @param password null: none is known
 * @throws Unreadable
 */
export function readKeyFile(bytes: Uint8Array, password: string | null): KeyFileContents {
  if (bytes.length === 0) throw new Unreadable('it is empty');
  const magic = bytes.length < 4 ? 0 : new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
  if (magic === JKS_MAGIC) return readJks(bytes, password);
  if (magic === JCEKS_MAGIC) throw new Unreadable(`it is a JCEKS key store; ${CONVERT}`);
  if (bytes[0] === DerTag.sequence) return readDer(bytes, password);
  const text = textOf(bytes);
  if (isPem(text)) return readPem(text, password);
  throw new Unreadable('it is neither PEM nor PKCS#12 nor JKS');
}

/** A certificate or a key by itself begins with other elements than PKCS#12 does: the version 3, and contents. */
function readDer(bytes: Uint8Array, password: string | null): KeyFileContents {
  const [first, second] = derElements(derElement(bytes)?.contents ?? new Uint8Array([0])) ?? [];
  if (first === undefined) throw new Unreadable('it is cut off or damaged');
  // An encrypted PKCS#8 key consists of an algorithm identifier and the ciphertext.
  if (first.tag === DerTag.sequence && second?.tag === DerTag.octetString)
    return { certificates: [], keys: [() => decryptPkcs8(bytes, requirePassword(password))] };
  if (first.tag === DerTag.sequence) return { certificates: [derCertificate(bytes)], keys: [] };
  if (first.tag === DerTag.integer && first.contents[0] === 3 && second?.tag === DerTag.sequence)
    return pkcs12(bytes, password);
  return { certificates: [], keys: [() => derKey(bytes)] };
}

function pkcs12(bytes: Uint8Array, password: string | null): KeyFileContents {
  try {
    return readPkcs12(bytes, password ?? '');
  } catch (error) {
    if (password === null && error instanceof Unreadable && error.password)
      throw new Unreadable('it needs its password', { password: true });
    throw error;
  }
}

function derCertificate(bytes: Uint8Array): string {
  try {
    return new X509Certificate(bytes).toString();
  } catch {
    throw new Unreadable('it is neither a certificate nor PKCS#12');
  }
}

function derKey(bytes: Uint8Array): KeyObject {
  for (const type of ['pkcs8', 'pkcs1', 'sec1'] as const) {
    try {
      return keyFromDer(bytes, type);
    } catch {
      // The next kind.
    }
  }
  checkKeyType(bytes);
  throw new Unreadable('it is neither a key nor PKCS#12');
}

/** A key with its certificate and those who signed it, in PEM. */
export interface Identity {
  readonly key: string;
  readonly certificates: readonly string[];
}

/**
 * The key and the certificate that belong together, of what may be several.
 *
 * @param certificates of the same file, or of another one
 * @throws Unreadable
 */
export function identityOf(keys: KeyFileContents['keys'], certificates: readonly string[]): Identity {
  if (keys.length === 0) throw new Unreadable('it holds no private key');
  const all = certificates.map((pem) => new X509Certificate(pem));
  for (const unlock of keys) {
    const key = unlock();
    const own = all.find((certificate) => belongs(certificate, key));
    if (own === undefined) continue;
    return {
      key: key.export({ type: 'pkcs8', format: 'pem' }).toString(),
      certificates: chainOf(own, all).map(String),
    };
  }
  throw new Unreadable('the key does not belong to any of the certificates');
}

function belongs(certificate: X509Certificate, key: KeyObject): boolean {
  try {
    return certificate.publicKey.equals(createPublicKey(key));
  } catch {
    // The runtime does not support this certificate's key type, so it cannot match a key that the runtime has read.
    return false;
  }
}

/** The certificate, and behind it who signed it, as far as they are there. */
function chainOf(own: X509Certificate, all: readonly X509Certificate[]): X509Certificate[] {
  const chain = [own];
  for (let last = own; ;) {
    const signer = all.find((other) => !chain.includes(other) && last.checkIssued(other));
    if (signer === undefined) return chain;
    chain.push(signer);
    last = signer;
  }
}
