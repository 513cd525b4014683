/** Reads PKCS#8 private keys. It distinguishes a wrong password, a damaged key and an unsupported algorithm. */

import { createPrivateKey, type KeyObject, type PrivateKeyInput } from 'node:crypto';
import { derElement, derElements, DerTag, type DerElement } from '../../core/base/der.ts';
import { RUNTIME_NAME, USES_BORINGSSL } from '../runtime/crypto-library.ts';
import { getChildren, getContents, getOid } from './asn1.ts';
import { createWrongPasswordError, keyFromDer, Unreadable } from './contents.ts';
import { decryptWithPassword, UnsupportedEncryptionError } from './password-encryption.ts';

const EC_KEY = '1.2.840.10045.2.1';
/** P-224, P-256, P-384 and P-521. */
const BORINGSSL_CURVES = ['1.3.132.0.33', '1.2.840.10045.3.1.7', '1.3.132.0.34', '1.3.132.0.35'];
const MISSING_IN_BORINGSSL: ReadonlyMap<string, string> = new Map([
  ['1.2.840.113549.1.1.10', 'RSA-PSS'],
  ['1.3.101.113', 'Ed448'],
]);

/**
 * @param algorithm the AlgorithmIdentifier of a public or private key
 * @returns the name of the key type if BoringSSL is in use and lacks it
 */
export function findUnsupportedKeyType(algorithm: DerElement | undefined): string | null {
  if (!USES_BORINGSSL || algorithm === undefined) return null;
  const [type, curve] = derElements(algorithm.contents) ?? [];
  if (getOid(type) !== EC_KEY) return MISSING_IN_BORINGSSL.get(getOid(type)) ?? null;
  return BORINGSSL_CURVES.includes(getOid(curve)) ? null : `EC ${getOid(curve) || 'with explicit parameters'}`;
}

/** Explains why a PrivateKeyInfo could not be parsed, if its key type is the reason. @throws Unreadable */
export function checkKeyType(bytes: Uint8Array): void {
  const [, algorithm] = derElements(derElement(bytes)?.contents ?? bytes) ?? [];
  const type = findUnsupportedKeyType(algorithm);
  if (type === null) return;
  throw new Unreadable(
    `its key is of the type ${type}, which ${RUNTIME_NAME} does not support. Use an RSA, ECDSA (P-256, P-384, P-521) or Ed25519 key, or run Zooscope on Node`,
  );
}

/** Every private key format is a sequence that starts with a version. The output of a wrong password is not. */
export function isKeyStructure(bytes: Uint8Array): boolean {
  const outer = derElement(bytes);
  if (outer?.tag !== DerTag.sequence || outer.bytes.length !== bytes.length) return false;
  return derElements(outer.contents)?.[0]?.tag === DerTag.integer;
}

/** @param bytes a PrivateKeyInfo @throws Unreadable */
export function parsePrivateKey(bytes: Uint8Array): KeyObject {
  try {
    return keyFromDer(bytes);
  } catch {
    checkKeyType(bytes);
    throw new Unreadable('the key in it is damaged');
  }
}

export function requirePassword(password: string | null): string {
  if (password === null || password === '') throw new Unreadable('its key needs a password', { password: true });
  return password;
}

/** @param bytes an EncryptedPrivateKeyInfo @throws Unreadable */
export function decryptPkcs8(bytes: Uint8Array, password: string): KeyObject {
  const decryptKey = (): KeyObject => {
    const [algorithm, encrypted] = getChildren(derElement(bytes));
    const plain = decryptWithPassword(algorithm, getContents(encrypted), password);
    if (!isKeyStructure(plain)) throw createWrongPasswordError();
    return parsePrivateKey(plain);
  };
  return decryptWithFallback(decryptKey, { key: bytes as Buffer, format: 'der', type: 'pkcs8', passphrase: password });
}

/** Falls back on the runtime's own decoder for rare ciphers that only OpenSSL knows, such as AES key wrap. */
export function decryptWithFallback(decryptKey: () => KeyObject, input: PrivateKeyInput): KeyObject {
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
