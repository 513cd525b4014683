/**
 * Mutates captured frames for fuzz tests, to produce what a broken or malicious client might send. The same seed gives
 * the same mutations.
 */

import { randomIntBelow, type Random } from '../../src/core/base/random.ts';

const BOUNDARY_VALUES = [0, 1, -1, 0x7f, 0x80, 0xff, 0x7fff_ffff, -0x8000_0000, 0xfffff, 0x100000, 1000, 65536];

/**
 * Applies one to four random mutations: flipping a bit, replacing a byte, writing a boundary value, truncating,
 * inserting or removing bytes, or splicing in part of another frame.
 *
 * @param others The frames from which parts may be spliced in.
 */
export function mutateFrame(random: Random, frame: Uint8Array, others: readonly Uint8Array[]): Uint8Array {
  let bytes = Buffer.from(frame);
  for (let n = 1 + randomIntBelow(random, 4); n > 0; n--) bytes = applyMutation(random, bytes, others);
  return bytes;
}

function applyMutation(random: Random, bytes: Buffer<ArrayBuffer>, others: readonly Uint8Array[]): Buffer<ArrayBuffer> {
  if (bytes.length === 0) return Buffer.from([randomIntBelow(random, 256)]);
  const at = randomIntBelow(random, bytes.length);
  switch (randomIntBelow(random, 8)) {
    case 0:
      bytes[at] = (bytes[at] as number) ^ (1 << randomIntBelow(random, 8));
      return bytes;
    case 1:
      bytes[at] = randomIntBelow(random, 256);
      return bytes;
    case 2:
    case 3:
      if (bytes.length >= 4)
        bytes.writeInt32BE(
          (BOUNDARY_VALUES[randomIntBelow(random, BOUNDARY_VALUES.length)] as number) | 0,
          Math.min(at, bytes.length - 4),
        );
      return bytes;
    case 4:
      return Buffer.from(bytes.subarray(0, at));
    case 5:
      return Buffer.concat([
        bytes.subarray(0, at),
        Buffer.alloc(randomIntBelow(random, 40), randomIntBelow(random, 256)),
        bytes.subarray(at),
      ]);
    case 6: {
      const other = others[randomIntBelow(random, others.length)] as Uint8Array;
      return Buffer.concat([bytes.subarray(0, at), other.subarray(randomIntBelow(random, other.length + 1))]);
    }
    default:
      return Buffer.concat([
        bytes.subarray(0, at),
        bytes.subarray(Math.min(bytes.length, at + 1 + randomIntBelow(random, 8))),
      ]);
  }
}

/** Prefixes the payload with its length. One time in 50, the length is deliberately wrong. */
export function addFuzzedLengthPrefix(random: Random, payload: Uint8Array): Buffer {
  const length = Buffer.alloc(4);
  const useWrongLength = randomIntBelow(random, 50) === 0;
  length.writeInt32BE(
    useWrongLength ? (BOUNDARY_VALUES[randomIntBelow(random, BOUNDARY_VALUES.length)] as number) | 0 : payload.length,
  );
  return Buffer.concat([length, payload]);
}
