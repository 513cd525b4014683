/**
 * The ciphers that protect private keys. OpenSSL and BoringSSL each lack some old ciphers. RC2 and RC4 are therefore
 * implemented in TypeScript, and single DES is emulated with triple DES.
 */

import { createDecipheriv, getCiphers } from 'node:crypto';
import { concatBytes } from '../../core/base/bytes.ts';
import { decryptRc2 } from './rc2.ts';

export interface KeyEncryptionCipher {
  /** The cipher's name in OpenSSL, in lower case. */
  readonly name: string;
  readonly keyBytes: number;
}

const KEY_BYTES: Readonly<Record<string, number>> = {
  'des-cbc': 8,
  'des-ede-cbc': 16,
  'des-ede3-cbc': 24,
  'rc2-40-cbc': 5,
  'rc2-64-cbc': 8,
  'rc2-cbc': 16,
  'rc4-40': 5,
  rc4: 16,
};

/** Looks up a cipher by its OpenSSL name. Returns null if this runtime cannot decrypt it. */
export function findCipher(name: string): KeyEncryptionCipher | null {
  if (Object.hasOwn(KEY_BYTES, name)) return { name, keyBytes: KEY_BYTES[name] as number };
  const bits = name === 'sm4-cbc' ? '128' : /^[a-z]+-(128|192|256)-(?:cbc|cfb|ofb|ecb)$/.exec(name)?.[1];
  return bits !== undefined && getCiphers().includes(name) ? { name, keyBytes: Number(bits) / 8 } : null;
}

/** Returns the decrypted bytes, or null if invalid padding shows that the key is wrong. */
export function decryptWithCipher(
  { name }: KeyEncryptionCipher,
  key: Uint8Array,
  iv: Uint8Array,
  encrypted: Uint8Array,
): Uint8Array | null {
  if (name.startsWith('rc2')) return decryptRc2(key, iv, encrypted);
  if (name.startsWith('rc4')) return decryptRc4(key, encrypted);
  try {
    // Use triple DES for all DES variants. With the key repeated to 24 bytes, triple DES is equivalent to single DES or
    // two-key DES.
    const decipher = name.startsWith('des')
      ? createDecipheriv('des-ede3-cbc', concatBytes([key, key, key]).subarray(0, 24), iv)
      : createDecipheriv(name, key, name.endsWith('ecb') ? null : iv);
    return concatBytes([decipher.update(encrypted), decipher.final()]);
  } catch {
    return null;
  }
}

function decryptRc4(key: Uint8Array, encrypted: Uint8Array): Uint8Array {
  const state = Uint8Array.from({ length: 256 }, (_, index) => index);
  const get = (index: number): number => state[index & 0xff] as number;
  const swap = (a: number, b: number): void => {
    [state[a & 0xff], state[b & 0xff]] = [get(b), get(a)];
  };
  for (let i = 0, j = 0; i < 256; i++) {
    j = (j + get(i) + (key[i % key.length] as number)) & 0xff;
    swap(i, j);
  }
  let j = 0;
  return Uint8Array.from(encrypted, (byte, index) => {
    j = (j + get(index + 1)) & 0xff;
    swap(index + 1, j);
    return byte ^ get(get(index + 1) + get(j));
  });
}
