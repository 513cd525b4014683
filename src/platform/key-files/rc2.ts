/**
 * RC2 in CBC mode, decryption alone (RFC 2268): in PKCS#12 files of Java 8, Windows and older releases of OpenSSL, which
 * encrypt certificates with it. OpenSSL has it no more in what Node brings. It protects nothing, and here it does not have to.
 */

import { fromHex } from '../../core/base/bytes.ts';

/** A permutation that comes from the digits of pi (RFC 2268, section 2). */
const PI_TABLE = fromHex(
  'd978f9c419ddb5ed28e9fd794aa0d89dc67e37832b76538e624c6488448bfba2179a59f587b34f1361456d8d09817d32bd8f40eb86b77b0bf09521225c6b4e82' +
    '54d66593ce60b21c7356c014a78cf1dc1275ca1f3bbee4d1423dd430a33cb6266fbf0eda4669075727f21d9bbc944303f811c7f690ef3ee706c3d52fc8661ed7' +
    '08e8eade8052eef784aa72ac354d6a2a961ad2715a1549744b9fd05e0418a4ecc2e0416e0f51cbcc2491af50a1f47039997c3a8523b8b47afc02365b25559731' +
    '2d5dfa98e38a92ae05df2910676cbac9d300e6cfe19ea82c6316013f58e289a90d38341bab33ffb0bb480c5fb9b1cd2ec5f3db47e5a59c770aa62068fe7fc1ad',
);
const TABLE_BYTES = 128;
const BLOCK_BYTES = 8;
const ROTATIONS = [1, 2, 3, 5] as const;
/** Counted from the end: rounds behind which the words are mashed. */
const MASHED_AFTER: readonly number[] = [5, 11];
const ROUNDS = 16;

/**
 * @param key as many bytes as the cipher's effective bits need
 * @returns null when the padding shows that the key is wrong
 */
export function decryptRc2(key: Uint8Array, iv: Uint8Array, encrypted: Uint8Array): Uint8Array | null {
  if (encrypted.length === 0 || encrypted.length % BLOCK_BYTES !== 0) return null;
  const words = expand(key);
  const out = new Uint8Array(encrypted.length);
  let before = iv;
  for (let at = 0; at < encrypted.length; at += BLOCK_BYTES) {
    const block = encrypted.subarray(at, at + BLOCK_BYTES);
    const plain = decryptBlock(words, block);
    for (let i = 0; i < BLOCK_BYTES; i++) out[at + i] = (plain[i] as number) ^ (before[i] as number);
    before = block;
  }
  const padding = out.at(-1) as number;
  const isPadded = padding >= 1 && padding <= BLOCK_BYTES && out.subarray(-padding).every((byte) => byte === padding);
  return isPadded ? out.subarray(0, -padding) : null;
}

/** The key over 64 words (section 2). Its effective bits are always whole bytes here, so that no bit has to be masked. */
function expand(key: Uint8Array): readonly number[] {
  const table = new Uint8Array(TABLE_BYTES);
  table.set(key);
  const pi = (index: number): number => PI_TABLE[index & 0xff] as number;
  const at = (index: number): number => table[index] as number;
  for (let i = key.length; i < TABLE_BYTES; i++) table[i] = pi(at(i - 1) + at(i - key.length));
  table[TABLE_BYTES - key.length] = pi(at(TABLE_BYTES - key.length));
  for (let i = TABLE_BYTES - key.length - 1; i >= 0; i--) table[i] = pi(at(i + 1) ^ at(i + key.length));
  return Array.from({ length: TABLE_BYTES / 2 }, (_, i) => at(2 * i) | (at(2 * i + 1) << 8));
}

/** Sections 4.1 to 4.3. */
function decryptBlock(words: readonly number[], block: Uint8Array): Uint8Array {
  const r = Array.from({ length: 4 }, (_, i) => (block[2 * i] as number) | ((block[2 * i + 1] as number) << 8));
  const word = (i: number): number => r[i & 3] as number;
  let next = words.length - 1;
  for (let round = 1; round <= ROUNDS; round++) {
    for (let i = 3; i >= 0; i--) {
      const by = ROTATIONS[i] as number;
      const turned = ((word(i) >> by) | (word(i) << (16 - by))) & 0xffff;
      r[i] = (turned - (words[next--] as number) - (word(i - 1) & word(i - 2)) - (~word(i - 1) & word(i - 3))) & 0xffff;
    }
    if (!MASHED_AFTER.includes(round)) continue;
    for (let i = 3; i >= 0; i--) r[i] = (word(i) - (words[word(i - 1) & 63] as number)) & 0xffff;
  }
  return Uint8Array.from(r.flatMap((value) => [value & 0xff, value >> 8]));
}
