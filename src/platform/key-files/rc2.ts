/**
 * Decrypts RC2 in CBC mode (RFC 2268). Java 8, Windows and older OpenSSL releases use it for the certificates in
 * PKCS#12 files, but Node's OpenSSL no longer includes it. RC2 is insecure, and is used here only to read such files.
 */

/** A permutation derived from the digits of pi (RFC 2268, section 2). */
const PI_TABLE = Uint8Array.fromHex(
  'd978f9c419ddb5ed28e9fd794aa0d89dc67e37832b76538e624c6488448bfba2179a59f587b34f1361456d8d09817d32bd8f40eb86b77b0bf09521225c6b4e82' +
    '54d66593ce60b21c7356c014a78cf1dc1275ca1f3bbee4d1423dd430a33cb6266fbf0eda4669075727f21d9bbc944303f811c7f690ef3ee706c3d52fc8661ed7' +
    '08e8eade8052eef784aa72ac354d6a2a961ad2715a1549744b9fd05e0418a4ecc2e0416e0f51cbcc2491af50a1f47039997c3a8523b8b47afc02365b25559731' +
    '2d5dfa98e38a92ae05df2910676cbac9d300e6cfe19ea82c6316013f58e289a90d38341bab33ffb0bb480c5fb9b1cd2ec5f3db47e5a59c770aa62068fe7fc1ad',
);
const TABLE_BYTES = 128;
const BLOCK_BYTES = 8;
const ROTATIONS = [1, 2, 3, 5] as const;
/**
 * RC2 has two kinds of rounds, "mixing" and "mashing" (RFC 2268). A mashing round follows each of the mixing rounds
 * listed here. Rounds are counted in decryption order.
 */
const MASH_AFTER_ROUNDS: readonly number[] = [5, 11];
const ROUNDS = 16;

/**
 * Decrypts RC2-CBC data and removes the padding.
 *
 * @param key The key. Its length determines the effective key size.
 * @returns The plaintext, or null if invalid padding shows that the key is wrong.
 */
export function decryptRc2(key: Uint8Array, iv: Uint8Array, encrypted: Uint8Array): Uint8Array | null {
  if (encrypted.length === 0 || encrypted.length % BLOCK_BYTES !== 0) return null;
  const words = expandKey(key);
  const out = new Uint8Array(encrypted.length);
  let previousBlock = iv;
  for (let at = 0; at < encrypted.length; at += BLOCK_BYTES) {
    const block = encrypted.subarray(at, at + BLOCK_BYTES);
    const plain = decryptBlock(words, block);
    for (let i = 0; i < BLOCK_BYTES; i++) out[at + i] = (plain[i] as number) ^ (previousBlock[i] as number);
    previousBlock = block;
  }
  const padding = out.at(-1) as number;
  const isPadded = padding >= 1 && padding <= BLOCK_BYTES && out.subarray(-padding).every((byte) => byte === padding);
  return isPadded ? out.subarray(0, -padding) : null;
}

/**
 * Expands the key to 64 words (RFC 2268, section 2). The RFC's bit-masking step is omitted, because the effective key
 * size here is always a whole number of bytes.
 */
function expandKey(key: Uint8Array): readonly number[] {
  const table = new Uint8Array(TABLE_BYTES);
  table.set(key);
  const pi = (index: number): number => PI_TABLE[index & 0xff] as number;
  const at = (index: number): number => table[index] as number;
  for (let i = key.length; i < TABLE_BYTES; i++) table[i] = pi(at(i - 1) + at(i - key.length));
  table[TABLE_BYTES - key.length] = pi(at(TABLE_BYTES - key.length));
  for (let i = TABLE_BYTES - key.length - 1; i >= 0; i--) table[i] = pi(at(i + 1) ^ at(i + key.length));
  return Array.from({ length: TABLE_BYTES / 2 }, (_, i) => at(2 * i) | (at(2 * i + 1) << 8));
}

/** Decrypts one block (RFC 2268, sections 4.1 to 4.3). */
function decryptBlock(words: readonly number[], block: Uint8Array): Uint8Array {
  const r = Array.from({ length: 4 }, (_, i) => (block[2 * i] as number) | ((block[2 * i + 1] as number) << 8));
  const word = (i: number): number => r[i & 3] as number;
  let next = words.length - 1;
  for (let round = 1; round <= ROUNDS; round++) {
    for (let i = 3; i >= 0; i--) {
      const rotation = ROTATIONS[i] as number;
      const rotated = ((word(i) >> rotation) | (word(i) << (16 - rotation))) & 0xffff;
      r[i] =
        (rotated - (words[next--] as number) - (word(i - 1) & word(i - 2)) - (~word(i - 1) & word(i - 3))) & 0xffff;
    }
    if (!MASH_AFTER_ROUNDS.includes(round)) continue;
    for (let i = 3; i >= 0; i--) r[i] = (word(i) - (words[word(i - 1) & 63] as number)) & 0xffff;
  }
  return Uint8Array.from(r.flatMap((value) => [value & 0xff, value >> 8]));
}
