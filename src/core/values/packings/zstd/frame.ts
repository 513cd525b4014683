/** Reads and writes Zstandard frames (RFC 8878, 3.1). Dictionaries are not supported. */

import { ByteOutput, magicBytes, piecesOf, type ByteInput } from '../../byte-streams.ts';
import type { Codec, Wrap } from '../../codec.ts';
import { ValueError, wellFormed } from '../../value-error.ts';
import { xxh64Low } from '../hashes.ts';
import { isSkippableFrame, unwrapFrames } from '../skippable-frames.ts';
import { newFrameState, packBlock, unpackBlock } from './block.ts';

const MAGIC = magicBytes('\x28\xb5\x2f\xfd');
const FLAG = { checksum: 4, reserved: 8, singleSegment: 32 } as const;
const BLOCK = { raw: 0, run: 1, compressed: 2 } as const;
const BLOCK_BYTES_MAX = 128 * 1024;
/** A content size that is stored in two bytes is relative to this value. */
const TWO_BYTES_BASE = 256;

/** The frame always includes the content size, because `Zstd.decompressedSize` in Java requires it. */
const writing =
  (checksum: boolean): Wrap =>
  (inner) => {
    const sizeCode = inner.length < TWO_BYTES_BASE ? 0 : inner.length < TWO_BYTES_BASE + 0x10000 ? 1 : 2;
    const out = new ByteOutput().put(MAGIC).byte((sizeCode << 6) | FLAG.singleSegment | (checksum ? FLAG.checksum : 0));
    out.little(inner.length - (sizeCode === 1 ? TWO_BYTES_BASE : 0), 1 << sizeCode);
    const blocks = inner.length === 0 ? [inner] : [...piecesOf(inner, BLOCK_BYTES_MAX)];
    for (const block of blocks) {
      const packed = packBlock(block);
      const [type, stored] = packed.length < block.length ? [BLOCK.compressed, packed] : [BLOCK.raw, block];
      out.little((stored.length << 3) | (type << 1) | (block === blocks.at(-1) ? 1 : 0), 3).put(stored);
    }
    return (checksum ? out.little(xxh64Low(inner), 4) : out).written();
  };

function readFrame(input: ByteInput, out: ByteOutput): Wrap {
  wellFormed(input.skips(MAGIC));
  const from = out.length;
  const flags = input.byte();
  const frame = newFrameState();
  const single = (flags & FLAG.singleSegment) !== 0;
  const sizeCode = flags >> 6;
  const checksum = (flags & FLAG.checksum) !== 0;
  wellFormed((flags & FLAG.reserved) === 0);
  // Skip the window size. It is irrelevant, because all content stays in memory.
  if (!single) input.byte();
  if (input.little((1 << (flags & 3)) >> 1) !== 0) throw new ValueError('dictionary');
  const size = single || sizeCode > 0 ? input.little(1 << sizeCode) + (sizeCode === 1 ? TWO_BYTES_BASE : 0) : null;
  out.admit(size ?? 0);
  for (let header = 0; (header & 1) === 0;) {
    header = input.little(3);
    const type = (header >> 1) & 3;
    const length = header >> 3;
    wellFormed(type <= BLOCK.compressed && length <= BLOCK_BYTES_MAX);
    if (type === BLOCK.compressed) unpackBlock(input.take(length), out, frame);
    else out.put(type === BLOCK.raw ? input.take(length) : new Uint8Array(length).fill(input.byte()));
  }
  wellFormed(
    (size === null || size === out.length - from) && (!checksum || input.little(4) === xxh64Low(out.written(from))),
  );
  return writing(checksum);
}

/** Several frames are written back as one. */
export const zstd: Codec = {
  label: 'zstd',
  kind: 'packing',
  magic: MAGIC,
  mayBe: (bytes) => isSkippableFrame(bytes),
  checksummed: true,
  unwrap: (outer, bytesMax) => unwrapFrames(outer, bytesMax, readFrame),
  wrap: writing(false),
};
