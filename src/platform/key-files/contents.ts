/** The types and errors that the readers of key and certificate files share. */

import { createPrivateKey, type KeyObject } from 'node:crypto';
import { KeyedError, type MessageText } from '../../core/base/keyed-message.ts';
import { keyFileMessages } from '../../core/messages/key-files.ts';

/**
 * Thrown if a key or certificate file cannot be read. The message is one clause for the user and never includes the
 * file's content.
 */
export class Unreadable extends KeyedError {
  override readonly name = 'Unreadable';
  /** True if the file might be readable with the correct password. */
  readonly password: boolean;

  constructor(message: MessageText, { password = false } = {}) {
    super(message);
    this.password = password;
  }
}

export const createWrongPasswordError = (): Unreadable =>
  new Unreadable(keyFileMessages.wrongPassword(), { password: true });

/**
 * The certificates and private keys in a file. The certificates are PEM strings in file order. Each key is decrypted
 * only when it is requested.
 */
export interface KeyFileContents {
  readonly certificates: readonly string[];
  /** One function for each private key. It decrypts the key, and throws `Unreadable` if that fails. */
  readonly keys: readonly (() => KeyObject)[];
}

/**
 * Creates a private key from DER bytes, which are a PKCS#8 PrivateKeyInfo by default.
 *
 * @throws Node's crypto error if the bytes are not a key of that type.
 */
export function createPrivateKeyFromDer(bytes: Uint8Array, type: 'pkcs8' | 'pkcs1' | 'sec1' = 'pkcs8'): KeyObject {
  // Node accepts any Uint8Array here, although its type declarations require a Buffer.
  return createPrivateKey({ key: bytes as Buffer, format: 'der', type });
}

/** Encodes a password as big-endian UTF-16, which both JKS and PKCS#12 use. */
export function encodePasswordUtf16Be(password: string): Uint8Array {
  return Uint8Array.from(password.split('').flatMap((unit) => [unit.charCodeAt(0) >> 8, unit.charCodeAt(0) & 0xff]));
}
