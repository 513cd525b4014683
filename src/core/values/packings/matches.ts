/**
 * Finds repeated byte sequences for the LZ4 and Zstandard compressors. It runs in linear time, because only a few
 * earlier positions are tried for each byte.
 */

import { viewOf } from '../../base/bytes.ts';

/** A run of literal bytes, followed by a copy of `length` bytes from `distance` bytes back. */
export interface Sequence {
  readonly literals: Uint8Array;
  readonly distance: number;
  readonly length: number;
}

export const MATCH_BYTES_MIN = 4;
const HASH_BITS = 15;
const TRIES = 8;
/** LZ4 decoders require that no match starts in the last 12 bytes of a block, or extends into the last 5. */
const START_MARGIN = 12;
const END_MARGIN = 5;

/** Splits a block into sequences. `rest` holds the literals after the last match. */
export function findSequences(block: Uint8Array, distanceMax: number): { sequences: Sequence[]; rest: Uint8Array } {
  const view = viewOf(block);
  const latest = new Int32Array(1 << HASH_BITS).fill(-1);
  const earlier = new Int32Array(block.length);
  const sequences: Sequence[] = [];
  let from = 0;
  for (let at = 0; at < block.length - START_MARGIN; at++) {
    const slot = Math.imul(view.getInt32(at, true), 0x9e3779b1) >>> (32 - HASH_BITS);
    let candidate = (earlier[at] = latest[slot] as number);
    latest[slot] = at;
    if (at < from) continue;
    let length = 0;
    let distance = 0;
    for (let tries = 0; tries < TRIES && candidate >= 0 && at - candidate <= distanceMax; tries++) {
      let same = 0;
      while (at + same < block.length - END_MARGIN && block[at + same] === block[candidate + same]) same++;
      if (same > length) {
        length = same;
        distance = at - candidate;
      }
      candidate = earlier[candidate] as number;
    }
    if (length < MATCH_BYTES_MIN) continue;
    sequences.push({ literals: block.subarray(from, at), distance, length });
    from = at + length;
  }
  return { sequences, rest: block.subarray(from) };
}
