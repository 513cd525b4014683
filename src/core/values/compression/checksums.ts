/** The checksums of LZ4 (XXH32), Zstandard (XXH64) and Snappy (CRC-32C) frames. All results are unsigned. */

import { toDataView } from '../../base/bytes.ts';

const P1 = 0x9e3779b1;
const P2 = 0x85ebca77;
const P3 = 0xc2b2ae3d;
const P4 = 0x27d4eb2f;
const P5 = 0x165667b1;
const LANE_ROTATIONS = [1, 7, 12, 18];
const rotate = (value: number, by: number): number => (value << by) | (value >>> (32 - by));

export function xxh32(bytes: Uint8Array, seed = 0): number {
  const view = toDataView(bytes);
  const lanes = Int32Array.of(seed + P1 + P2, seed + P2, seed, seed - P1);
  let at = 0;
  for (const end = bytes.length & ~15; at < end; at += 4) {
    const lane = (at >> 2) & 3;
    lanes[lane] = Math.imul(rotate((lanes[lane] as number) + Math.imul(view.getInt32(at, true), P2), 13), P1);
  }
  let hash =
    bytes.length +
    (at === 0 ? seed + P5 : LANE_ROTATIONS.reduce((sum, by, lane) => sum + rotate(lanes[lane] as number, by), 0));
  for (; at + 4 <= bytes.length; at += 4)
    hash = Math.imul(rotate(hash + Math.imul(view.getInt32(at, true), P3), 17), P4);
  for (; at < bytes.length; at++) hash = Math.imul(rotate(hash + Math.imul(view.getUint8(at), P5), 11), P1);
  hash = Math.imul(hash ^ (hash >>> 15), P2);
  hash = Math.imul(hash ^ (hash >>> 13), P3);
  return (hash ^ (hash >>> 16)) >>> 0;
}

const Q1 = 0x9e3779b185ebca87n;
const Q2 = 0xc2b2ae3d27d4eb4fn;
const Q3 = 0x165667b19e3779f9n;
const Q4 = 0x85ebca77c2b2ae63n;
const Q5 = 0x27d4eb2f165667c5n;
const u64 = (value: bigint): bigint => BigInt.asUintN(64, value);
const rotate64 = (value: bigint, by: bigint): bigint => u64(value << by) | (u64(value) >> (64n - by));
const round = (lane: bigint, word: bigint): bigint => u64(rotate64(u64(lane + word * Q2), 31n) * Q1);

/** Returns the lower 32 bits of XXH64 with seed 0. */
export function xxh64Low(bytes: Uint8Array): number {
  const view = toDataView(bytes);
  const lanes = BigUint64Array.of(Q1 + Q2, Q2, 0n, -Q1);
  let at = 0;
  for (const end = bytes.length & ~31; at < end; at += 8) {
    const lane = (at >> 3) & 3;
    lanes[lane] = round(lanes[lane] as bigint, view.getBigUint64(at, true));
  }

  const joined = LANE_ROTATIONS.reduce((sum, by, lane) => sum + rotate64(lanes[lane] as bigint, BigInt(by)), 0n);
  let hash = u64(
    BigInt(bytes.length) + (at === 0 ? Q5 : lanes.reduce((sum, lane) => (sum ^ round(0n, lane)) * Q1 + Q4, joined)),
  );

  for (; at + 8 <= bytes.length; at += 8)
    hash = u64(rotate64(hash ^ round(0n, view.getBigUint64(at, true)), 27n) * Q1 + Q4);
  for (; at + 4 <= bytes.length; at += 4)
    hash = u64(rotate64(hash ^ (BigInt(view.getUint32(at, true)) * Q1), 23n) * Q2 + Q3);
  for (; at < bytes.length; at++) hash = u64(rotate64(hash ^ (BigInt(view.getUint8(at)) * Q5), 11n) * Q1);

  hash = u64((hash ^ (hash >> 33n)) * Q2);
  hash = u64((hash ^ (hash >> 29n)) * Q3);
  return Number(BigInt.asUintN(32, hash ^ (hash >> 32n)));
}

const CASTAGNOLI = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  return crc;
});

/** Returns the CRC-32C, masked as Snappy's framing format requires. */
export function maskedCrc32c(bytes: Uint8Array): number {
  const crc = ~bytes.reduce((sum, byte) => (sum >>> 8) ^ (CASTAGNOLI[(sum ^ byte) & 0xff] as number), -1);
  return (rotate(crc, 17) + 0xa282ead8) >>> 0;
}
