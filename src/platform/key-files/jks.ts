/**
 * Java key stores of the kind JKS, as Java 8 writes them (sun.security.provider.JavaKeyStore and KeyProtector; the
 * format is the same since Java 1.2). Certificates stand in the clear in them, keys do not.
 */

import { createHash, X509Certificate, type KeyObject } from 'node:crypto';
import { equalBytes } from '../../core/base/bytes.ts';
import { derElement, derElements, derOid } from '../../core/base/der.ts';
import { passwordBytes, Unreadable, WRONG_PASSWORD, type KeyFileContents } from './contents.ts';
import { parsePrivateKey } from './private-key.ts';

export const JKS_MAGIC = 0xfeedfeed;
const KEY_ENTRY = 1;
const CERTIFICATE_ENTRY = 2;
/** Stands between the password and the contents in what the digest at the end is of. */
const WHITENER = 'Mighty Aphrodite';
const DIGEST_BYTES = 20;
/** The way in which JKS encrypts keys; JCEKS has another one. */
const PROTECTOR = '1.3.6.1.4.1.42.2.17.1.1';

const cutOff = (): Unreadable => new Unreadable('it is cut off or damaged');

/**
 * @param password null: the certificates are taken without it, and nothing tells whether they were changed
 * @throws Unreadable
 */
export function readJks(file: Uint8Array, password: string | null): KeyFileContents {
  const contents = file.subarray(0, Math.max(0, file.length - DIGEST_BYTES));
  if (password !== null && !equalBytes(digestOf(password, WHITENER, contents), file.subarray(contents.length))) {
    throw new Unreadable(WRONG_PASSWORD, { password: true });
  }
  const reader = new Reader(contents);
  reader.int();
  const version = reader.int();
  const certificates: string[] = [];
  const keys: (() => KeyObject)[] = [];
  for (let left = reader.int(); left > 0; left--) {
    const kind = reader.int();
    reader.skipText();
    // When it was put in.
    reader.skip(8);
    if (kind === KEY_ENTRY) {
      const locked = reader.block();
      keys.push(() => unlock(locked, password));
      for (let chain = reader.int(); chain > 0; chain--) certificates.push(reader.certificate(version));
    } else if (kind === CERTIFICATE_ENTRY) {
      certificates.push(reader.certificate(version));
    } else {
      throw cutOff();
    }
  }
  return { certificates, keys };
}

/** EncryptedPrivateKeyInfo: a salt, the key mixed with a row of digests of the password, and a digest of the key. */
function unlock(locked: Uint8Array, password: string | null): KeyObject {
  const [algorithm, octets] = derElements(derElement(locked)?.contents ?? locked) ?? [];
  const [oid] = derElements(algorithm?.contents ?? locked) ?? [];
  if (octets === undefined || oid === undefined || derOid(oid.contents) !== PROTECTOR) throw cutOff();
  const salt = octets.contents.subarray(0, DIGEST_BYTES);
  const text = octets.contents.subarray(DIGEST_BYTES, -DIGEST_BYTES);
  const key = new Uint8Array(text.length);
  let mask = salt;
  for (let at = 0; at < text.length; at++) {
    if (at % DIGEST_BYTES === 0) mask = digestOf(password ?? '', '', mask);
    key[at] = (text[at] as number) ^ (mask[at % DIGEST_BYTES] as number);
  }
  if (!equalBytes(digestOf(password ?? '', '', key), octets.contents.subarray(-DIGEST_BYTES))) {
    throw new Unreadable('the key has another password than the file', { password: true });
  }
  return parsePrivateKey(key);
}

/** SHA-1 of the password in UTF-16, a text and bytes. */
function digestOf(password: string, text: string, bytes: Uint8Array): Uint8Array {
  return new Uint8Array(
    createHash('sha1').update(passwordBytes(password)).update(text, 'latin1').update(bytes).digest(),
  );
}

/** Numbers and texts as Java's DataOutput writes them. */
class Reader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  int(): number {
    return this.#view.getUint32(this.skip(4));
  }

  /** Aliases, and names of what there is only one of: nothing that matters here. */
  skipText(): void {
    this.skip(this.#view.getUint16(this.skip(2)));
  }

  block(): Uint8Array {
    return this.#take(this.int());
  }

  /** Since the second version it is told what kind of certificate it is; there is only one. */
  certificate(version: number): string {
    if (version >= 2) this.skipText();
    const bytes = this.block();
    try {
      return new X509Certificate(bytes).toString();
    } catch {
      throw new Unreadable('a certificate in it is damaged');
    }
  }

  /** @returns where it was */
  skip(count: number): number {
    const at = this.#at;
    if (at + count > this.#bytes.length) throw cutOff();
    this.#at = at + count;
    return at;
  }

  #take(count: number): Uint8Array {
    const at = this.skip(count);
    return this.#bytes.subarray(at, at + count);
  }
}
