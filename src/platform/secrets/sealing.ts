/**
 * Secrets as ciphertext: AES-256-GCM under one key for the file, and that key under a passphrase by scrypt.
 * Must hold: a nonce is never used twice with one key; what was sealed under one name does not open under another.
 */

import { Buffer } from 'node:buffer';
import { createCipheriv, createDecipheriv, randomBytes, scrypt, type ScryptOptions } from 'node:crypto';

const CIPHER = 'aes-256-gcm';
const KEY_BYTES = 32;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const SALT_BYTES = 16;
const KEY_NAME = 'key';

/** What scrypt costs: N and r make the memory (128 * N * r bytes), p the time. */
export interface ScryptCost {
  readonly n: number;
  readonly r: number;
  readonly p: number;
}

/** 128 MB, about half a second. */
export const SCRYPT_COST: ScryptCost = { n: 131_072, r: 8, p: 1 };
/** A damaged file must not take all memory. */
const SCRYPT_BYTES_MAX = 1024 ** 3;

/** A key under a passphrase. */
export interface PassphraseLock extends ScryptCost {
  readonly salt: string;
  readonly sealed: string;
}

export const newKey = (): Buffer => randomBytes(KEY_BYTES);

/** @param name what it belongs to; it opens under the same name only */
export function seal(key: Buffer, name: string, secret: string | Buffer): string {
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv(CIPHER, key, nonce).setAAD(Buffer.from(name));
  const bytes = Buffer.concat([cipher.update(secret as string, 'utf8'), cipher.final()]);
  return Buffer.concat([nonce, cipher.getAuthTag(), bytes]).toString('base64');
}

/** @returns null when it is damaged, or was sealed with another key or under another name */
export function unseal(key: Buffer, name: string, sealed: string): Buffer | null {
  const all = Buffer.from(sealed, 'base64');
  if (all.length < NONCE_BYTES + TAG_BYTES) return null;
  const decipher = createDecipheriv(CIPHER, key, all.subarray(0, NONCE_BYTES), { authTagLength: TAG_BYTES });
  decipher.setAAD(Buffer.from(name)).setAuthTag(all.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES));
  try {
    return Buffer.concat([decipher.update(all.subarray(NONCE_BYTES + TAG_BYTES)), decipher.final()]);
  } catch {
    return null;
  }
}

/** Puts a key under a passphrase, with a salt of its own. */
export async function lockKey(key: Buffer, passphrase: string, cost: ScryptCost): Promise<PassphraseLock> {
  const salt = randomBytes(SALT_BYTES);
  const { n, r, p } = cost;
  return { n, r, p, salt: salt.toString('base64'), sealed: seal(await derive(passphrase, salt, cost), KEY_NAME, key) };
}

/** @returns null when it is another passphrase */
export async function unlockKey(lock: PassphraseLock, passphrase: string): Promise<Buffer | null> {
  return unseal(await derive(passphrase, Buffer.from(lock.salt, 'base64'), lock), KEY_NAME, lock.sealed);
}

function derive(passphrase: string, salt: Buffer, { n, r, p }: ScryptCost): Promise<Buffer> {
  const options: ScryptOptions = { N: n, r, p, maxmem: SCRYPT_BYTES_MAX };
  return new Promise((resolve, reject) => {
    // The same letters typed on two keyboards may come as different code points.
    scrypt(passphrase.normalize('NFKC'), salt, KEY_BYTES, options, (error, key) =>
      error === null ? resolve(key) : reject(error),
    );
  });
}
