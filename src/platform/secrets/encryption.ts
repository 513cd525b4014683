/**
 * Encrypts secrets with AES-256-GCM under one master key. The master key can itself be encrypted, with a key that
 * scrypt derives from a passphrase.
 *
 * A nonce is never reused with the same key. The name of a secret is authenticated together with its value, so
 * decryption fails if a different name is given.
 */

import { Buffer } from 'node:buffer';
import { createCipheriv, createDecipheriv, randomBytes, scrypt, type ScryptOptions } from 'node:crypto';

const CIPHER = 'aes-256-gcm';
const KEY_BYTES = 32;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const SALT_BYTES = 16;
const KEY_NAME = 'key';

/** The cost parameters of scrypt. `n` and `r` determine the memory (128 * n * r bytes), and `p` multiplies the time. */
export interface ScryptCost {
  readonly n: number;
  readonly r: number;
  readonly p: number;
}

/** With these parameters, scrypt needs 128 MB of memory and about half a second. */
export const DEFAULT_SCRYPT_COST: ScryptCost = { n: 131_072, r: 8, p: 1 };
/** The most memory that scrypt may use. It protects against a damaged file with huge cost parameters. */
const MAX_SCRYPT_BYTES = 1024 ** 3;

/** A master key that is encrypted with a passphrase, together with the scrypt parameters. */
export interface PassphraseEncryptedKey extends ScryptCost {
  readonly salt: string;
  readonly sealed: string;
}

export const generateMasterKey = (): Buffer => randomBytes(KEY_BYTES);

/**
 * Encrypts a secret and returns it as base64.
 *
 * @param name The name of the secret. It is authenticated, so decryption requires the same name.
 */
export function encryptSecret(key: Buffer, name: string, secret: string | Buffer): string {
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv(CIPHER, key, nonce).setAAD(Buffer.from(name));
  const bytes = Buffer.concat([cipher.update(secret as string, 'utf8'), cipher.final()]);
  return Buffer.concat([nonce, cipher.getAuthTag(), bytes]).toString('base64');
}

/** Decrypts a secret. Returns null if the ciphertext is damaged, or if the key or the name is wrong. */
export function decryptSecret(key: Buffer, name: string, sealed: string): Buffer | null {
  const payload = Buffer.from(sealed, 'base64');
  if (payload.length < NONCE_BYTES + TAG_BYTES) return null;
  const decipher = createDecipheriv(CIPHER, key, payload.subarray(0, NONCE_BYTES), { authTagLength: TAG_BYTES });
  decipher.setAAD(Buffer.from(name)).setAuthTag(payload.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES));
  try {
    return Buffer.concat([decipher.update(payload.subarray(NONCE_BYTES + TAG_BYTES)), decipher.final()]);
  } catch {
    return null;
  }
}

/** Encrypts a master key with a passphrase and a new random salt. */
export async function encryptKeyWithPassphrase(
  key: Buffer,
  passphrase: string,
  cost: ScryptCost,
): Promise<PassphraseEncryptedKey> {
  const salt = randomBytes(SALT_BYTES);
  const { n, r, p } = cost;
  return {
    n,
    r,
    p,
    salt: salt.toString('base64'),
    sealed: encryptSecret(await deriveKey(passphrase, salt, cost), KEY_NAME, key),
  };
}

/** Decrypts a master key. Returns null if the passphrase is wrong. */
export async function decryptKeyWithPassphrase(
  lock: PassphraseEncryptedKey,
  passphrase: string,
): Promise<Buffer | null> {
  return decryptSecret(await deriveKey(passphrase, Buffer.from(lock.salt, 'base64'), lock), KEY_NAME, lock.sealed);
}

function deriveKey(passphrase: string, salt: Buffer, { n, r, p }: ScryptCost): Promise<Buffer> {
  const options: ScryptOptions = { N: n, r, p, maxmem: MAX_SCRYPT_BYTES };
  return new Promise((resolve, reject) => {
    // Normalize the passphrase, because different keyboards can produce different code points for the same characters.
    scrypt(passphrase.normalize('NFKC'), salt, KEY_BYTES, options, (error, key) =>
      error === null ? resolve(key) : reject(error),
    );
  });
}
