/** What a file with keys or certificates holds, or why it cannot be used. */

import { createPrivateKey, type KeyObject } from 'node:crypto';

/** One clause for a person. Nothing of what the file holds is in it. */
export class Unreadable extends Error {
  override readonly name = 'Unreadable';
  /** Whether another password, or one at all, may help. */
  readonly password: boolean;

  constructor(message: string, { password = false } = {}) {
    super(message);
    this.password = password;
  }
}

export const WRONG_PASSWORD = 'the password is wrong';

export const createWrongPasswordError = (): Unreadable => new Unreadable(WRONG_PASSWORD, { password: true });

/** What is in a file: certificates in PEM as they stand in it, and keys, which are only decrypted when they are asked for. */
export interface KeyFileContents {
  readonly certificates: readonly string[];
  /** @throws Unreadable */
  readonly keys: readonly (() => KeyObject)[];
}

/** @param bytes PrivateKeyInfo of PKCS#8. @throws Node's error when they are none */
export function keyFromDer(bytes: Uint8Array, type: 'pkcs8' | 'pkcs1' | 'sec1' = 'pkcs8'): KeyObject {
  // Node takes any bytes; its types say Buffer.
  return createPrivateKey({ key: bytes as Buffer, format: 'der', type });
}

/** As Java's key stores of both kinds have a password: in UTF-16, the higher byte first. */
export function passwordBytes(password: string): Uint8Array {
  return Uint8Array.from(password.split('').flatMap((unit) => [unit.charCodeAt(0) >> 8, unit.charCodeAt(0) & 0xff]));
}
