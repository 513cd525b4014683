/** The password-based key derivations that Node's crypto module does not offer. */

import { hash } from 'node:crypto';
import { concatBytes, EMPTY_BYTES } from '../../core/base/bytes.ts';
import { encodeUtf8 } from '../../core/base/utf8.ts';
import { encodePasswordUtf16Be } from './contents.ts';

/** Derives a key with PBKDF1 (RFC 8018, section 5.1). */
export function derivePbkdf1Key(digest: string, password: string, salt: Uint8Array, iterations: number): Uint8Array {
  let key = concatBytes([encodeUtf8(password), salt]);
  for (let i = 0; i < iterations; i++) key = hash(digest, key, 'buffer');
  return key;
}

/**
 * Derives a key with OpenSSL's EVP_BytesToKey, using MD5 and one iteration, as PEM keys with a DEK-Info header require.
 */
export function derivePemKey(password: string, salt: Uint8Array, bytes: number): Uint8Array {
  let key: Uint8Array = EMPTY_BYTES;
  let block: Uint8Array = EMPTY_BYTES;
  while (key.length < bytes) {
    block = hash('md5', concatBytes([block, encodeUtf8(password), salt]), 'buffer');
    key = concatBytes([key, block]);
  }
  return key.subarray(0, bytes);
}

const HASH_BYTES = 20;
const BLOCK_BYTES = 64;

/**
 * Derives key material with SHA-1 as described in RFC 7292, appendix B.2.
 *
 * @param purpose 1 for a key, or 2 for an initialization vector.
 */
export function derivePkcs12Key(
  password: string,
  salt: Uint8Array,
  iterations: number,
  purpose: number,
  bytes: number,
): Uint8Array {
  const input = concatBytes([repeatToFillBlocks(salt), repeatToFillBlocks(encodePasswordUtf16Be(`${password}\0`))]);
  const digests: Uint8Array[] = [];
  for (let produced = 0; produced < bytes; produced += HASH_BYTES) {
    let digest: Uint8Array = hash('sha1', concatBytes([new Uint8Array(BLOCK_BYTES).fill(purpose), input]), 'buffer');
    for (let i = 1; i < iterations; i++) digest = hash('sha1', digest, 'buffer');
    digests.push(digest);
    const addend = repeatToFillBlocks(digest);
    for (let block = 0; block < input.length; block += BLOCK_BYTES)
      addWithOne(input.subarray(block, block + BLOCK_BYTES), addend);
  }
  return concatBytes(digests).subarray(0, bytes);
}

/** Repeats the bytes to fill a whole number of blocks. */
function repeatToFillBlocks(bytes: Uint8Array): Uint8Array {
  const length = Math.ceil(bytes.length / BLOCK_BYTES) * BLOCK_BYTES;
  return Uint8Array.from({ length }, (_, at) => bytes[at % bytes.length] as number);
}

/** Sets `block` to `block + addend + 1`, treating both as 64-byte big-endian integers. */
function addWithOne(block: Uint8Array, addend: Uint8Array): void {
  let carry = 1;
  for (let at = BLOCK_BYTES - 1; at >= 0; at--) {
    carry += (block[at] as number) + (addend[at] as number);
    block[at] = carry & 0xff;
    carry >>= 8;
  }
}
