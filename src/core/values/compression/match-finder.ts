/**
 * Finds repeated byte sequences for the LZ4 and Zstandard compressors. It runs in linear time, because only a few
 * earlier positions are tried for each byte.
 */

import { toDataView } from '../../base/bytes.ts';

/** A run of literal bytes, followed by a copy of `length` bytes from `distance` bytes back. */
export interface Lz77Sequence {
  readonly literals: Uint8Array;
  readonly distance: number;
  readonly length: number;
}

export const MIN_LZ77_MATCH_BYTES = 4;
const HASH_BITS = 15;
const MAX_CANDIDATES = 8;
/** LZ4 decoders require that no match starts in the last 12 bytes of a block, or extends into the last 5. */
const START_MARGIN = 12;
const END_MARGIN = 5;

/**
 * Splits a block into LZ77 sequences, each made of literal bytes and a back-reference (a match). `rest` holds the
 * literal bytes after the last match.
 */
export function findLz77Sequences(
  block: Uint8Array,
  maxDistance: number,
): { sequences: Lz77Sequence[]; rest: Uint8Array } {
  const view = toDataView(block);
  const latest = new Int32Array(1 << HASH_BITS).fill(-1);
  const earlier = new Int32Array(block.length);
  const sequences: Lz77Sequence[] = [];
  let from = 0;
  for (let at = 0; at < block.length - START_MARGIN; at++) {
    const slot = Math.imul(view.getInt32(at, true), 0x9e3779b1) >>> (32 - HASH_BITS);
    let candidate = (earlier[at] = latest[slot] as number);
    latest[slot] = at;
    if (at < from) continue;
    let length = 0;
    let distance = 0;
    for (let tries = 0; tries < MAX_CANDIDATES && candidate >= 0 && at - candidate <= maxDistance; tries++) {
      let same = 0;
      while (at + same < block.length - END_MARGIN && block[at + same] === block[candidate + same]) same++;
      if (same > length) {
        length = same;
        distance = at - candidate;
      }
      candidate = earlier[candidate] as number;
    }
    if (length < MIN_LZ77_MATCH_BYTES) continue;
    sequences.push({ literals: block.subarray(from, at), distance, length });
    from = at + length;
  }
  return { sequences, rest: block.subarray(from) };
}
