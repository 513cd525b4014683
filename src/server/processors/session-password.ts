/**
 * Session passwords are not stored. Every server derives them from the session id with the algorithm of
 * java.util.Random (ZooKeeperServer.generatePasswd).
 */

import { areBytesEqual } from '../../core/base/bytes.ts';
import { SESSION_PASSWORD_BYTES } from '../../core/wire/records/connect.ts';

const SECRET = 0xb341_5c00n;
const MULTIPLIER = 0x5_deec_e66dn;
const MASK = (1n << 48n) - 1n;

/** Returns the 16-byte password with which a client proves that it owns the session. */
export function generateSessionPassword(sessionId: bigint): Uint8Array {
  let seed = (BigInt.asUintN(64, sessionId ^ SECRET) ^ MULTIPLIER) & MASK;
  const out = new Uint8Array(SESSION_PASSWORD_BYTES);
  for (let at = 0; at < SESSION_PASSWORD_BYTES; at += 4) {
    seed = (seed * MULTIPLIER + 0xbn) & MASK;
    let word = Number(BigInt.asUintN(32, seed >> 16n));
    for (let i = 0; i < 4; i++) {
      out[at + i] = word & 0xff;
      word >>>= 8;
    }
  }
  return out;
}

/** Returns whether the password allows a client to resume the session. Session 0 can never be resumed. */
export function isValidSessionPassword(sessionId: bigint, password: Uint8Array | null): boolean {
  return sessionId !== 0n && password !== null && areBytesEqual(password, generateSessionPassword(sessionId));
}
