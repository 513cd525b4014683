/**
 * Password-based encryption in PKCS#8 and PKCS#12 files: PBES2 and PBES1 (RFC 8018), scrypt (RFC 7914) and the schemes
 * of RFC 7292, appendix C. Node and Electron each support only some of these schemes, and report an unsupported scheme
 * as a wrong password.
 */

import { getHashes, pbkdf2Sync, scryptSync } from 'node:crypto';
import { keyFileMessages } from '../../core/messages/key-files.ts';
import { DerTag, type DerElement } from '../../core/base/der.ts';
import { CRYPTO_RUNTIME_TEXT } from '../runtime/crypto-library.ts';
import { createDamagedKeyFileError, getDerChildren, getDerContents, getDerOid, getDerPositiveInteger } from './asn1.ts';
import { decryptWithCipher, findCipher, type KeyEncryptionCipher } from './ciphers.ts';
import { createWrongPasswordError, Unreadable } from './contents.ts';
import { derivePbkdf1Key, derivePkcs12Key } from './key-derivation.ts';

const PBES2 = '1.2.840.113549.1.5.13';
const PBKDF2 = '1.2.840.113549.1.5.12';
const SCRYPT = '1.3.6.1.4.1.11591.4.11';

/** Builds map entries from object identifiers to values. Each identifier is `prefix` followed by a key of `values`. */
function mapOids<T>(prefix: string, values: Readonly<Record<number, T>>): [string, T][] {
  return Object.entries(values).map(([last, value]) => [`${prefix}.${last}`, value]);
}

const HMAC_DIGESTS = new Map([
  ...mapOids('1.2.840.113549.2', { 6: 'md5', 7: 'sha1', 8: 'sha224', 9: 'sha256', 10: 'sha384', 11: 'sha512' }),
  ...mapOids('1.2.840.113549.2', { 12: 'sha512-224', 13: 'sha512-256' }),
  ...mapOids('2.16.840.1.101.3.4.2', { 13: 'sha3-224', 14: 'sha3-256', 15: 'sha3-384', 16: 'sha3-512' }),
  ...mapOids('1.3.6.1.5.5.8.1', { 1: 'md5', 2: 'sha1' }),
]);
const AES = '2.16.840.1.101.3.4.1';
const PBES2_CIPHERS = new Map([
  ...mapOids(AES, { 1: 'aes-128-ecb', 2: 'aes-128-cbc', 3: 'aes-128-ofb', 4: 'aes-128-cfb' }),
  ...mapOids(AES, { 21: 'aes-192-ecb', 22: 'aes-192-cbc', 23: 'aes-192-ofb', 24: 'aes-192-cfb' }),
  ...mapOids(AES, { 41: 'aes-256-ecb', 42: 'aes-256-cbc', 43: 'aes-256-ofb', 44: 'aes-256-cfb' }),
  ...mapOids('1.2.840.113549.3', { 2: 'rc2-cbc', 7: 'des-ede3-cbc' }),
  ...mapOids('1.2.392.200011.61.1.1.1', { 2: 'camellia-128-cbc', 3: 'camellia-192-cbc', 4: 'camellia-256-cbc' }),
  ...mapOids('1.2.410.200046.1.1', { 2: 'aria-128-cbc', 7: 'aria-192-cbc', 12: 'aria-256-cbc' }),
  ['1.3.14.3.2.7', 'des-cbc'],
  ['1.2.156.10197.1.104.2', 'sm4-cbc'],
  ['1.2.410.200004.1.4', 'seed-cbc'],
  ['1.2.840.113533.7.66.10', 'cast5-cbc'],
  ['1.3.6.1.4.1.3029.1.2', 'bf-cbc'],
]);
/**
 * Maps the version number in RC2's parameters to a cipher name. The version number encodes the effective key length
 * (RFC 8018, appendix B.2.3).
 */
const RC2_VERSIONS: Readonly<Record<number, string>> = { 160: 'rc2-40-cbc', 120: 'rc2-64-cbc', 58: 'rc2-cbc' };
const PBES1_SCHEMES = new Map(
  mapOids('1.2.840.113549.1.5', {
    1: { digest: 'md2', cipher: 'des-cbc' },
    3: { digest: 'md5', cipher: 'des-cbc' },
    4: { digest: 'md2', cipher: 'rc2-64-cbc' },
    6: { digest: 'md5', cipher: 'rc2-64-cbc' },
    10: { digest: 'sha1', cipher: 'des-cbc' },
    11: { digest: 'sha1', cipher: 'rc2-64-cbc' },
  }),
);
const PKCS12_CIPHERS = new Map(
  mapOids('1.2.840.113549.1.12.1', {
    1: 'rc4',
    2: 'rc4-40',
    3: 'des-ede3-cbc',
    4: 'des-ede-cbc',
    5: 'rc2-cbc',
    6: 'rc2-40-cbc',
  }),
);

/** These bounds keep a damaged file from blocking the process or exhausting its memory. */
const MAX_ITERATIONS = 10_000_000;
const MAX_SCRYPT_BYTES = 256 * 1024 ** 2;

export class UnsupportedEncryptionError extends Unreadable {
  constructor(algorithm: string) {
    super(keyFileMessages.unsupportedEncryption({ algorithm: algorithm.toUpperCase(), runtime: CRYPTO_RUNTIME_TEXT }));
  }
}

export function getSupportedCipherOrThrow(name: string): KeyEncryptionCipher {
  const cipher = findCipher(name);
  if (cipher === null) throw new UnsupportedEncryptionError(name);
  return cipher;
}

function requireDigest(name: string): string {
  if (!getHashes().includes(name)) throw new UnsupportedEncryptionError(name);
  return name;
}

function requireOid(element: DerElement | undefined): string {
  const oid = getDerOid(element);
  if (oid === '') throw createDamagedKeyFileError();
  return oid;
}

interface CipherParameters {
  readonly cipher: KeyEncryptionCipher;
  readonly key: Uint8Array;
  readonly iv: Uint8Array;
}

/**
 * Decrypts password-encrypted data. A wrong password does not always break the padding, so the caller must also check
 * the structure of the result.
 *
 * @param algorithm The AlgorithmIdentifier of the encryption scheme.
 * @throws Unreadable if the password is wrong, the data is damaged or the scheme is unsupported.
 */
export function decryptWithPassword(
  algorithm: DerElement | undefined,
  encrypted: Uint8Array,
  password: string,
): Uint8Array {
  const [type, parameters] = getDerChildren(algorithm);
  const oid = requireOid(type);
  const { cipher, key, iv } =
    oid === PBES2 ? readPbes2(parameters, password) : readLegacyScheme(oid, parameters, password);
  const plain = decryptWithCipher(cipher, key, iv, encrypted);
  if (plain === null) throw createWrongPasswordError();
  return plain;
}

function readPbes2(parameters: DerElement | undefined, password: string): CipherParameters {
  const [derivation, scheme] = getDerChildren(parameters);
  const [type, cipherParameters] = getDerChildren(scheme);
  const oid = requireOid(type);
  let name = PBES2_CIPHERS.get(oid) ?? oid;
  let iv = cipherParameters;
  if (name === 'rc2-cbc') {
    const [version, rc2Iv] = getDerChildren(cipherParameters);
    name = RC2_VERSIONS[getDerPositiveInteger(version, 1024)] ?? 'RC2 (non-standard key length)';
    iv = rc2Iv;
  }
  const cipher = getSupportedCipherOrThrow(name);
  return { cipher, key: derivePbes2Key(derivation, password, cipher.keyBytes), iv: iv?.contents ?? new Uint8Array() };
}

function derivePbes2Key(derivation: DerElement | undefined, password: string, bytes: number): Uint8Array {
  const [type, parameters] = getDerChildren(derivation);
  const oid = requireOid(type);
  if (oid !== PBKDF2 && oid !== SCRYPT) throw new UnsupportedEncryptionError(oid);
  const [salt, ...rest] = getDerChildren(parameters);
  if (oid === SCRYPT) return deriveScryptKey(password, getDerContents(salt), rest, bytes);
  const prf = rest.find((element) => element.tag === DerTag.sequence);
  const prfOid = prf === undefined ? null : requireOid(getDerChildren(prf)[0]);
  const digest = prfOid === null ? 'sha1' : requireDigest(HMAC_DIGESTS.get(prfOid) ?? prfOid);
  return pbkdf2Sync(password, getDerContents(salt), getDerPositiveInteger(rest[0], MAX_ITERATIONS), bytes, digest);
}

function deriveScryptKey(password: string, salt: Uint8Array, costs: readonly DerElement[], bytes: number): Uint8Array {
  const [N = 0, r = 0, p = 0] = [0, 1, 2].map((index) => getDerPositiveInteger(costs[index], 2 ** 32));
  if (128 * N * r * p > MAX_SCRYPT_BYTES * 4) throw new UnsupportedEncryptionError(`scrypt (N=${N}, r=${r}, p=${p})`);
  try {
    return scryptSync(password, salt, bytes, { N, r, p, maxmem: MAX_SCRYPT_BYTES });
  } catch {
    throw new UnsupportedEncryptionError(`scrypt (N=${N}, r=${r}, p=${p})`);
  }
}

/**
 * Derives the key and IV for a PBES1 or PKCS#12 scheme. In these schemes, one OID names both the key derivation and the
 * cipher.
 */
function readLegacyScheme(oid: string, parameters: DerElement | undefined, password: string): CipherParameters {
  const pbes1 = PBES1_SCHEMES.get(oid);
  const cipher = getSupportedCipherOrThrow(pbes1?.cipher ?? PKCS12_CIPHERS.get(oid) ?? oid);
  const [saltElement, count] = getDerChildren(parameters);
  const salt = getDerContents(saltElement);
  const iterations = getDerPositiveInteger(count, MAX_ITERATIONS);
  if (pbes1 !== undefined) {
    const derived = derivePbkdf1Key(requireDigest(pbes1.digest), password, salt, iterations);
    return { cipher, key: derived.subarray(0, 8), iv: derived.subarray(8, 16) };
  }
  return {
    cipher,
    key: derivePkcs12Key(password, salt, iterations, 1, cipher.keyBytes),
    iv: derivePkcs12Key(password, salt, iterations, 2, 8),
  };
}
