/**
 * Reads Java key stores in the JKS format, as Java 8 writes them (sun.security.provider.JavaKeyStore and KeyProtector).
 * The format has not changed since Java 1.2. Certificates are stored in plaintext, and keys are encrypted.
 */

import { createHash, X509Certificate, type KeyObject } from 'node:crypto';
import { keyFileMessages } from '../../core/messages/key-files.ts';
import { areBytesEqual } from '../../core/base/bytes.ts';
import { readDerElement, readDerElements, decodeDerOid } from '../../core/base/der.ts';
import { createWrongPasswordError, encodePasswordUtf16Be, Unreadable, type KeyFileContents } from './contents.ts';
import { parsePrivateKey } from './private-key.ts';

export const JKS_MAGIC = 0xfeedfeed;
const KEY_ENTRY = 1;
const CERTIFICATE_ENTRY = 2;
/** The integrity digest at the end of the file is computed over the password, this text and the contents. */
const INTEGRITY_SALT = 'Mighty Aphrodite';
const DIGEST_BYTES = 20;
/** Identifies the algorithm with which JKS encrypts keys. JCEKS uses a different one. */
const KEY_PROTECTOR_OID = '1.3.6.1.4.1.42.2.17.1.1';

const createTruncatedError = (): Unreadable => new Unreadable(keyFileMessages.corrupt());

/**
 * Reads a JKS key store.
 *
 * @param password If null, the certificates are read without checking the integrity of the file.
 * @throws Unreadable if the file is damaged or the password is wrong.
 */
export function readJks(file: Uint8Array, password: string | null): KeyFileContents {
  // The entries are read before the digest is checked, because a damaged file would look like a wrong password.
  const reader = new DataInputReader(file);
  reader.readInt();
  const version = reader.readInt();
  const certificates: string[] = [];
  const keys: (() => KeyObject)[] = [];
  for (let remaining = reader.readInt(); remaining > 0; remaining--) {
    const kind = reader.readInt();
    reader.skipText();
    // Skip the entry's creation time.
    reader.skip(8);
    if (kind === KEY_ENTRY) {
      const encryptedKey = reader.readBlock();
      keys.push(() => decryptKey(encryptedKey, password));
      for (let chain = reader.readInt(); chain > 0; chain--) certificates.push(reader.readCertificate(version));
    } else if (kind === CERTIFICATE_ENTRY) {
      certificates.push(reader.readCertificate(version));
    } else {
      throw createTruncatedError();
    }
  }
  // Like Java, ignore anything after the digest, such as a newline.
  const end = reader.skip(DIGEST_BYTES);
  const digest = file.subarray(end, end + DIGEST_BYTES);
  if (password !== null && !areBytesEqual(computeDigest(password, INTEGRITY_SALT, file.subarray(0, end)), digest))
    throw createWrongPasswordError();
  return { certificates, keys };
}

/**
 * Decrypts a private key of a JKS file (an EncryptedPrivateKeyInfo). The encrypted data has three parts: a salt, the
 * encrypted key, and a digest of the plain key. The key is encrypted by XOR with a chain of digests of the password.
 */
function decryptKey(encryptedKey: Uint8Array, password: string | null): KeyObject {
  const [algorithm, octets] = readDerElements(readDerElement(encryptedKey)?.contents ?? encryptedKey) ?? [];
  const [oid] = readDerElements(algorithm?.contents ?? encryptedKey) ?? [];
  if (octets === undefined || oid === undefined || decodeDerOid(oid.contents) !== KEY_PROTECTOR_OID)
    throw createTruncatedError();
  const salt = octets.contents.subarray(0, DIGEST_BYTES);
  const text = octets.contents.subarray(DIGEST_BYTES, -DIGEST_BYTES);
  const key = new Uint8Array(text.length);
  let mask = salt;
  for (let offset = 0; offset < text.length; offset++) {
    if (offset % DIGEST_BYTES === 0) mask = computeDigest(password ?? '', '', mask);
    key[offset] = (text[offset] as number) ^ (mask[offset % DIGEST_BYTES] as number);
  }
  if (!areBytesEqual(computeDigest(password ?? '', '', key), octets.contents.subarray(-DIGEST_BYTES))) {
    throw new Unreadable(keyFileMessages.keyPasswordDiffers(), { password: true });
  }
  return parsePrivateKey(key);
}

/** Returns the SHA-1 digest of the UTF-16 password, followed by `text` and `bytes`. */
function computeDigest(password: string, text: string, bytes: Uint8Array): Uint8Array {
  return new Uint8Array(
    createHash('sha1').update(encodePasswordUtf16Be(password)).update(text, 'latin1').update(bytes).digest(),
  );
}

/** Reads numbers and strings in the format of Java's DataOutput. */
class DataInputReader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #offset = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  readInt(): number {
    return this.#view.getUint32(this.skip(4));
  }

  /** Skips a string. The only strings are aliases and certificate types, and neither is needed. */
  skipText(): void {
    this.skip(this.#view.getUint16(this.skip(2)));
  }

  readBlock(): Uint8Array {
    return this.#readBytes(this.readInt());
  }

  /**
   * Reads a certificate and returns it as PEM. In JKS version 2 and later, each certificate is preceded by its type.
   * The type is always X.509, so it is skipped.
   */
  readCertificate(version: number): string {
    if (version >= 2) this.skipText();
    const bytes = this.readBlock();
    try {
      return new X509Certificate(bytes).toString();
    } catch {
      throw new Unreadable(keyFileMessages.corruptCertificate());
    }
  }

  /** Skips `count` bytes and returns the offset at which they start. */
  skip(count: number): number {
    const offset = this.#offset;
    if (offset + count > this.#bytes.length) throw createTruncatedError();
    this.#offset = offset + count;
    return offset;
  }

  #readBytes(count: number): Uint8Array {
    const offset = this.skip(count);
    return this.#bytes.subarray(offset, offset + count);
  }
}
