/**
 * The two checksums that ZooKeeper uses: Adler-32 for transaction logs and snapshots, and CRC-32 for the tree digest.
 */

import { encodeUtf8 } from './utf8.ts';

const ADLER_MODULUS = 65521;
/** The maximum number of bytes that can be summed between two modulo operations while the sums stay below 2^31. */
const ADLER_BLOCK_BYTES = 3800;
/** The maximum number of bytes whose sums fit in the 16-bit halves of an integer. */
const ADLER_RUN_BYTES = 64;
/** For a shorter input, creating a DataView costs more than it saves. */
const MIN_ADLER_VIEW_BYTES = 256;

/**
 * Computes the Adler-32 checksum (RFC 1950) of bytes[from, to), continuing from the checksum `start`.
 *
 * @param view A view of `bytes`. Pass it when many short ranges of the same array are checked.
 * @returns An unsigned 32-bit integer.
 */
export function adler32(
  bytes: Uint8Array,
  start = 1,
  from = 0,
  to = bytes.length,
  view = to - from < MIN_ADLER_VIEW_BYTES ? null : new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength),
): number {
  // The mask is declared here because V8 does not fold module-level constants in the bundled code.
  const evenBytes = 0x00ff_00ff;
  let a = start & 0xffff;
  let b = start >>> 16;
  for (let at = from; at < to;) {
    const end = Math.min(at + ADLER_BLOCK_BYTES, to);
    while (view !== null && at + 16 <= end) {
      // Each variable holds two 16-bit sums, so one addition handles two bytes. The lower half covers bytes 0 and 1 of
      // each 32-bit word, and the upper half covers bytes 2 and 3.
      const length = Math.min(ADLER_RUN_BYTES, (end - at) & ~15);
      let sums = 0;
      let evenSums = 0;
      let earlierSums = 0;
      for (const runEnd = at + length; at < runEnd; at = (at + 16) | 0) {
        const w0 = view.getInt32(at, true);
        const w1 = view.getInt32((at + 4) | 0, true);
        const w2 = view.getInt32((at + 8) | 0, true);
        const w3 = view.getInt32((at + 12) | 0, true);
        const s0 = (sums + (w0 & evenBytes) + ((w0 >> 8) & evenBytes)) | 0;
        const s1 = (s0 + (w1 & evenBytes) + ((w1 >> 8) & evenBytes)) | 0;
        const s2 = (s1 + (w2 & evenBytes) + ((w2 >> 8) & evenBytes)) | 0;
        earlierSums = (earlierSums + sums + s0 + s1 + s2) | 0;
        sums = (s2 + (w3 & evenBytes) + ((w3 >> 8) & evenBytes)) | 0;
        evenSums = (evenSums + (w0 & evenBytes) + (w1 & evenBytes) + (w2 & evenBytes) + (w3 & evenBytes)) | 0;
      }
      // A byte counts four times for each later word, and 4, 3, 2 or 1 times for its own word.
      const ownWord = 3 * (sums & 0xffff) + (sums >>> 16) + (evenSums & 0xffff) + (evenSums >>> 16);
      b = (b + Math.imul(length, a) + 4 * ((earlierSums & 0xffff) + (earlierSums >>> 16)) + ownWord) | 0;
      a = (a + (sums & 0xffff) + (sums >>> 16)) | 0;
    }
    for (; at + 4 <= end; at += 4) {
      const first = (a + (bytes[at] as number)) | 0;
      const second = (first + (bytes[at + 1] as number)) | 0;
      const third = (second + (bytes[at + 2] as number)) | 0;
      a = (third + (bytes[at + 3] as number)) | 0;
      b = (b + first + second + third + a) | 0;
    }
    for (; at < end; at++) {
      a += bytes[at] as number;
      b += a;
    }
    a %= ADLER_MODULUS;
    b %= ADLER_MODULUS;
  }
  return ((b << 16) | a) >>> 0;
}

/** Four consecutive lookup tables for the slicing-by-4 algorithm, which processes four bytes per step. */
const CRC_TABLES = makeCrcTables();

function makeCrcTables(): Int32Array {
  const tables = new Int32Array(4 * 256);
  for (let n = 0; n < 256; n++) {
    let c = n;
    for (let k = 0; k < 8; k++) c = c & 1 ? 0xedb88320 ^ (c >>> 1) : c >>> 1;
    tables[n] = c;
  }
  for (let n = 256; n < tables.length; n++) {
    const before = tables[n - 256] as number;
    tables[n] = (before >>> 8) ^ (tables[before & 0xff] as number);
  }
  return tables;
}

type Crc32 = (bytes: Uint8Array, start: number) => number;
/** The minimum input size for the native CRC-32. For shorter inputs, the native call costs more than it saves. */
const MIN_NATIVE_CRC_BYTES = 192;
let nativeCrc32: Crc32 | null = null;

/** Installs a hardware-accelerated CRC-32 for long inputs. Pass null to use only the JavaScript implementation. */
export function setNativeCrc32(implementation: Crc32 | null): void {
  nativeCrc32 = implementation;
}

/**
 * Computes the CRC-32 (IEEE, like java.util.zip.CRC32) of bytes[from, to), continuing from the checksum `start`.
 *
 * @returns An unsigned 32-bit integer.
 */
export function crc32(bytes: Uint8Array, start = 0, from = 0, to = bytes.length): number {
  if (to - from >= MIN_NATIVE_CRC_BYTES && nativeCrc32 !== null)
    return nativeCrc32(bytes.subarray(from, to), start >>> 0);
  const t = CRC_TABLES;
  let c = ~start;
  let i = from;
  for (; i + 4 <= to; i += 4) {
    c ^=
      (bytes[i] as number) |
      ((bytes[i + 1] as number) << 8) |
      ((bytes[i + 2] as number) << 16) |
      ((bytes[i + 3] as number) << 24);
    c =
      (t[768 + (c & 0xff)] as number) ^
      (t[512 + ((c >>> 8) & 0xff)] as number) ^
      (t[256 + ((c >>> 16) & 0xff)] as number) ^
      (t[c >>> 24] as number);
  }
  for (; i < to; i++) c = (t[(c ^ (bytes[i] as number)) & 0xff] as number) ^ (c >>> 8);
  return ~c >>> 0;
}

/** Computes the CRC-32 of a string's UTF-8 encoding. ASCII strings, the common case, need no allocation. */
export function computeCrc32OfText(text: string): number {
  let c = ~0;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit >= 0x80) return crc32(encodeUtf8(text));
    c = (CRC_TABLES[(c ^ unit) & 0xff] as number) ^ (c >>> 8);
  }
  return ~c >>> 0;
}
