/**
 * The certificates and keys of a PKCS#12 file (RFC 7292), also of a trust store as keytool writes it. Node reads PKCS#12
 * only together with a key, and only one.
 */

import { createDecipheriv, hash, pbkdf2Sync, X509Certificate, type KeyObject } from 'node:crypto';
import { concatBytes, NO_BYTES, toHex } from '../../base/bytes.ts';
import { derElement, derElements, derOid, DerTag, type DerElement } from '../../base/der.ts';
import { keyFromDer, passwordBytes, Unreadable, WRONG_PASSWORD, type KeyFileContents } from './contents.ts';
import { decryptRc2 } from './rc2.ts';

const OID = {
  data: '1.2.840.113549.1.7.1',
  encryptedData: '1.2.840.113549.1.7.6',
  keyBag: '1.2.840.113549.1.12.10.1.1',
  shroudedKeyBag: '1.2.840.113549.1.12.10.1.2',
  certBag: '1.2.840.113549.1.12.10.1.3',
  pbes2: '1.2.840.113549.1.5.13',
} as const;

/** Pseudo-random functions of PBKDF2 by their identifiers; SHA-1 where none is named. */
const PRFS: ReadonlyMap<string, string> = new Map([
  ['1.2.840.113549.2.7', 'sha1'],
  ['1.2.840.113549.2.9', 'sha256'],
  ['1.2.840.113549.2.10', 'sha384'],
  ['1.2.840.113549.2.11', 'sha512'],
]);
const CIPHERS: ReadonlyMap<string, { readonly name: string; readonly keyBytes: number }> = new Map([
  ['2.16.840.1.101.3.4.1.2', { name: 'aes-128-cbc', keyBytes: 16 }],
  ['2.16.840.1.101.3.4.1.22', { name: 'aes-192-cbc', keyBytes: 24 }],
  ['2.16.840.1.101.3.4.1.42', { name: 'aes-256-cbc', keyBytes: 32 }],
  ['1.2.840.113549.3.7', { name: 'des-ede3-cbc', keyBytes: 24 }],
]);
/** Ciphers of RFC 7292, appendix C, whose keys are derived in its own way. Those with RC4 are met nowhere. */
const OWN_CIPHERS: ReadonlyMap<string, { readonly name: 'des-ede3-cbc' | 'rc2'; readonly keyBytes: number }> = new Map([
  ['1.2.840.113549.1.12.1.3', { name: 'des-ede3-cbc', keyBytes: 24 }],
  ['1.2.840.113549.1.12.1.5', { name: 'rc2', keyBytes: 16 }],
  ['1.2.840.113549.1.12.1.6', { name: 'rc2', keyBytes: 5 }],
]);
/** Of derivation; more would only keep a starting server busy. */
const ITERATIONS_MAX = 10_000_000;

const malformed = (): Unreadable => new Unreadable('it is no PKCS#12 file');
const wrongPassword = (): Unreadable => new Unreadable(WRONG_PASSWORD, { password: true });
const OLD =
  'it is encrypted in a way that is out of date; make it anew with keytool -importkeystore ... -deststoretype PKCS12, or use PEM';

/** @throws Unreadable */
export function readPkcs12(file: Uint8Array, password: string): KeyFileContents {
  const bags = contentsOf(file).flatMap((content) => bagsIn(content, password));
  return { certificates: bags.flatMap((bag) => bag.certificate ?? []), keys: bags.flatMap((bag) => bag.key ?? []) };
}

interface Bag {
  readonly certificate?: string;
  readonly key?: () => KeyObject;
}

/** PFX: version, authSafe, mac. authSafe is data that holds a row of contents. */
function contentsOf(file: Uint8Array): readonly DerElement[] {
  const [, authSafe] = parts(derElement(file));
  const [type, explicit] = parts(authSafe);
  if (oidOf(type) !== OID.data) throw malformed();
  const [octets] = parts(explicit);
  return parts(derElement(contents(octets)));
}

function bagsIn(content: DerElement, password: string): Bag[] {
  const [type, explicit] = parts(content);
  const [body] = parts(explicit);
  if (oidOf(type) === OID.data) return readBags(contents(body), password);
  if (oidOf(type) !== OID.encryptedData) return [];
  const [, info] = parts(body);
  const [, algorithm, encrypted] = parts(info);
  return readBags(decrypt(algorithm, cipherText(encrypted), password), password);
}

/** [0] IMPLICIT OCTET STRING, in one piece or in several. */
function cipherText(element: DerElement | undefined): Uint8Array {
  if (element === undefined) throw malformed();
  return element.tag === DerTag.context0
    ? concatBytes(parts(element).map((piece) => piece.contents))
    : element.contents;
}

function readBags(bytes: Uint8Array, password: string): Bag[] {
  // What a wrong password makes of the text is no row of bags.
  return parts(derElement(bytes), wrongPassword).flatMap((bag): Bag[] => {
    const [type, explicit] = parts(bag, wrongPassword);
    const kind = oidOf(type);
    if (kind === OID.certBag) return [{ certificate: certificateOf(parts(explicit)[0]) }];
    if (kind === OID.keyBag) return [{ key: () => privateKey(explicit?.contents, malformed) }];
    if (kind !== OID.shroudedKeyBag) return [];
    return [
      {
        key() {
          const [algorithm, encrypted] = parts(parts(explicit)[0]);
          return privateKey(decrypt(algorithm, contents(encrypted), password), wrongPassword);
        },
      },
    ];
  });
}

function certificateOf(bag: DerElement | undefined): string {
  const [, value] = parts(bag);
  const [octets] = parts(value);
  try {
    return new X509Certificate(contents(octets)).toString();
  } catch {
    throw new Unreadable('a certificate in it is damaged');
  }
}

/** @param bytes PrivateKeyInfo of PKCS#8 */
function privateKey(bytes: Uint8Array | undefined, otherwise: () => Unreadable): KeyObject {
  try {
    return keyFromDer(bytes ?? NO_BYTES);
  } catch {
    throw otherwise();
  }
}

function decrypt(algorithm: DerElement | undefined, encrypted: Uint8Array, password: string): Uint8Array {
  const [type, parameters] = parts(algorithm);
  const { cipher, key, iv } =
    oidOf(type) === OID.pbes2 ? fromPbes2(parameters, password) : fromOwnCipher(oidOf(type), parameters, password);
  if (cipher === 'rc2') {
    const plain = decryptRc2(key, iv, encrypted);
    if (plain === null) throw wrongPassword();
    return plain;
  }
  try {
    const decipher = createDecipheriv(cipher, key, iv);
    return concatBytes([decipher.update(encrypted), decipher.final()]);
  } catch {
    throw wrongPassword();
  }
}

interface Decryption {
  readonly cipher: string;
  readonly key: Uint8Array;
  readonly iv: Uint8Array;
}

/** RFC 8018, appendix A: a derivation by PBKDF2, and a cipher. */
function fromPbes2(parameters: DerElement | undefined, password: string): Decryption {
  const [derivation, scheme] = parts(parameters);
  const [, derivationParameters] = parts(derivation);
  const [salt, iterations, ...rest] = parts(derivationParameters);
  const prf = rest.find((element) => element.tag === DerTag.sequence);
  const prfHash = prf === undefined ? 'sha1' : PRFS.get(oidOf(parts(prf)[0]));
  const [cipherType, iv] = parts(scheme);
  const cipher = CIPHERS.get(oidOf(cipherType));
  if (prfHash === undefined || cipher === undefined) throw new Unreadable(OLD);
  const key = pbkdf2Sync(password, contents(salt), iterationsOf(iterations), cipher.keyBytes, prfHash);
  return { cipher: cipher.name, key, iv: contents(iv) };
}

function fromOwnCipher(type: string, parameters: DerElement | undefined, password: string): Decryption {
  const cipher = OWN_CIPHERS.get(type);
  if (cipher === undefined) throw new Unreadable(OLD);
  const [salt, iterations] = parts(parameters);
  const derive = (purpose: number, bytes: number): Uint8Array =>
    pkcs12Key(password, contents(salt), iterationsOf(iterations), purpose, bytes);
  return { cipher: cipher.name, key: derive(1, cipher.keyBytes), iv: derive(2, 8) };
}

const HASH_BYTES = 20;
const BLOCK_BYTES = 64;

/** RFC 7292, appendix B.2, with SHA-1. @param purpose 1 for a key, 2 for an initial vector */
function pkcs12Key(password: string, salt: Uint8Array, iterations: number, purpose: number, bytes: number): Uint8Array {
  const input = concatBytes([filled(salt), filled(passwordBytes(`${password}\0`))]);
  const out: Uint8Array[] = [];
  for (let made = 0; made < bytes; made += HASH_BYTES) {
    let digest: Uint8Array = hash('sha1', concatBytes([new Uint8Array(BLOCK_BYTES).fill(purpose), input]), 'buffer');
    for (let i = 1; i < iterations; i++) digest = hash('sha1', digest, 'buffer');
    out.push(digest);
    const addend = filled(digest);
    for (let block = 0; block < input.length; block += BLOCK_BYTES)
      addWithOne(input.subarray(block, block + BLOCK_BYTES), addend);
  }
  return concatBytes(out).subarray(0, bytes);
}

/** The bytes over and over, up to a whole number of blocks. */
function filled(bytes: Uint8Array): Uint8Array {
  const length = Math.ceil(bytes.length / BLOCK_BYTES) * BLOCK_BYTES;
  return Uint8Array.from({ length }, (_, at) => bytes[at % bytes.length] as number);
}

/** block = block + addend + 1, as numbers of 64 bytes. */
function addWithOne(block: Uint8Array, addend: Uint8Array): void {
  let carry = 1;
  for (let at = BLOCK_BYTES - 1; at >= 0; at--) {
    carry += (block[at] as number) + (addend[at] as number);
    block[at] = carry & 0xff;
    carry >>= 8;
  }
}

function parts(element: DerElement | null | undefined, otherwise = malformed): readonly DerElement[] {
  const found = element == null ? null : derElements(element.contents);
  if (found === null) throw otherwise();
  return found;
}

function contents(element: DerElement | undefined): Uint8Array {
  if (element === undefined) throw malformed();
  return element.contents;
}

function oidOf(element: DerElement | undefined): string {
  return element?.tag === DerTag.oid ? (derOid(element.contents) ?? '') : '';
}

function iterationsOf(element: DerElement | undefined): number {
  const count = Number(`0x${toHex(contents(element))}`);
  if (!(count >= 1 && count <= ITERATIONS_MAX)) throw malformed();
  return count;
}
