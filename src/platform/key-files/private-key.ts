/** Reads PKCS#8 private keys. It distinguishes a wrong password, a damaged key and an unsupported algorithm. */

import { createPrivateKey, type KeyObject, type PrivateKeyInput } from 'node:crypto';
import { keyFileMessages } from '../../core/messages/key-files.ts';
import { readDerElement, readDerElements, DerTag, type DerElement } from '../../core/base/der.ts';
import { CRYPTO_RUNTIME_TEXT, USES_BORINGSSL } from '../runtime/crypto-library.ts';
import { getDerChildren, getDerContents, getDerOid } from './asn1.ts';
import { createWrongPasswordError, createPrivateKeyFromDer, Unreadable } from './contents.ts';
import { decryptWithPassword, UnsupportedEncryptionError } from './password-encryption.ts';

const EC_KEY = '1.2.840.10045.2.1';
/** The object identifiers of P-224, P-256, P-384 and P-521. */
const BORINGSSL_CURVES = ['1.3.132.0.33', '1.2.840.10045.3.1.7', '1.3.132.0.34', '1.3.132.0.35'];
const MISSING_IN_BORINGSSL: ReadonlyMap<string, string> = new Map([
  ['1.2.840.113549.1.1.10', 'RSA-PSS'],
  ['1.3.101.113', 'Ed448'],
]);

/**
 * Under BoringSSL, returns the name of the key type if that type is unsupported. Returns null for a supported type, and
 * always under OpenSSL.
 *
 * @param algorithm The AlgorithmIdentifier of a public or private key.
 */
export function findUnsupportedKeyType(algorithm: DerElement | undefined): string | null {
  if (!USES_BORINGSSL || algorithm === undefined) return null;
  const [type, curve] = readDerElements(algorithm.contents) ?? [];
  if (getDerOid(type) !== EC_KEY) return MISSING_IN_BORINGSSL.get(getDerOid(type)) ?? null;
  return BORINGSSL_CURVES.includes(getDerOid(curve)) ? null : `EC ${getDerOid(curve) || 'with explicit parameters'}`;
}

/**
 * Called after a PrivateKeyInfo has failed to parse. If the cause is an unsupported key type, it throws a specific
 * error.
 *
 * @throws Unreadable if the runtime does not support the key type.
 */
export function checkKeyTypeSupported(bytes: Uint8Array): void {
  const [, algorithm] = readDerElements(readDerElement(bytes)?.contents ?? bytes) ?? [];
  const type = findUnsupportedKeyType(algorithm);
  if (type === null) return;
  throw new Unreadable(keyFileMessages.unsupportedKeyType({ type, runtime: CRYPTO_RUNTIME_TEXT }));
}

/**
 * Returns whether the bytes are a DER sequence that starts with a version number. Every private key format starts this
 * way. Bytes that were decrypted with a wrong password fail this check.
 */
export function looksLikePrivateKeyDer(bytes: Uint8Array): boolean {
  const outer = readDerElement(bytes);
  if (outer?.tag !== DerTag.sequence || outer.bytes.length !== bytes.length) return false;
  return readDerElements(outer.contents)?.[0]?.tag === DerTag.integer;
}

/**
 * Parses a DER-encoded PKCS#8 PrivateKeyInfo.
 *
 * @throws Unreadable if the key is damaged or its type is unsupported.
 */
export function parsePrivateKey(bytes: Uint8Array): KeyObject {
  try {
    return createPrivateKeyFromDer(bytes);
  } catch {
    checkKeyTypeSupported(bytes);
    throw new Unreadable(keyFileMessages.corruptKey());
  }
}

export function requireKeyPassword(password: string | null): string {
  if (password === null || password === '')
    throw new Unreadable(keyFileMessages.keyPasswordRequired(), { password: true });
  return password;
}

/**
 * Decrypts a DER-encoded PKCS#8 EncryptedPrivateKeyInfo.
 *
 * @throws Unreadable if the password is wrong, or the key is damaged or unsupported.
 */
export function decryptPkcs8(bytes: Uint8Array, password: string): KeyObject {
  const decryptKey = (): KeyObject => {
    const [algorithm, encrypted] = getDerChildren(readDerElement(bytes));
    const plain = decryptWithPassword(algorithm, getDerContents(encrypted), password);
    if (!looksLikePrivateKeyDer(plain)) throw createWrongPasswordError();
    return parsePrivateKey(plain);
  };
  return decryptKeyWithRuntimeFallback(decryptKey, {
    key: bytes as Buffer,
    format: 'der',
    type: 'pkcs8',
    passphrase: password,
  });
}

/**
 * Decrypts a private key with `decryptKey`. If that function does not support the cipher, Node's `createPrivateKey` is
 * tried instead. This covers rare ciphers that only OpenSSL implements, such as AES key wrap.
 */
export function decryptKeyWithRuntimeFallback(decryptKey: () => KeyObject, input: PrivateKeyInput): KeyObject {
  try {
    return decryptKey();
  } catch (error) {
    if (!(error instanceof UnsupportedEncryptionError)) throw error;
    try {
      return createPrivateKey(input);
    } catch (runtimeError) {
      const { code = '' } = runtimeError as { readonly code?: string };
      throw code.endsWith('BAD_DECRYPT') ? createWrongPasswordError() : error;
    }
  }
}
