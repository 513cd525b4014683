/** Generates random secrets and compares them in constant time. */

import { createHash, randomBytes, scryptSync, timingSafeEqual } from 'node:crypto';

const SECRET_BYTES = 32;

/** Returns a random secret of 43 characters that is safe in a URL, a cookie and a WebSocket subprotocol name. */
export const generateSecret = (): string => randomBytes(SECRET_BYTES).toString('base64url');

/** Returns a secret that stays the same for a token, and from which the token is too expensive to guess. */
export const deriveSecret = (token: string, purpose: string): string =>
  scryptSync(token, `zooscope ${purpose}`, SECRET_BYTES).toString('base64url');

/**
 * Compares two secrets in constant time. It hashes them first, because timingSafeEqual needs equal lengths and a length
 * check would leak information.
 */
export function secretsEqual(actual: string, expected: string): boolean {
  const digest = (text: string): Uint8Array => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(actual), digest(expected));
}
