/** Reads and writes Zstandard frames (RFC 8878, 3.1). Dictionaries are not supported. */

import {
  GrowableByteWriter,
  magicStringToBytes,
  splitIntoChunks,
  type SequentialByteReader,
} from '../../byte-streams.ts';
import type { ValueLayerCodec, LayerEncodeFn } from '../../codec.ts';
import { ValueError, assertWellFormed } from '../../value-error.ts';
import { xxh64Low } from '../checksums.ts';
import { isSkippableFrame, decodeFrameSequence } from '../skippable-frames.ts';
import { createZstdFrameState, compressZstdBlock, decompressZstdBlock } from './block.ts';

const MAGIC = magicStringToBytes('\x28\xb5\x2f\xfd');
const FLAG = { checksum: 4, reserved: 8, singleSegment: 32 } as const;
const BLOCK = { raw: 0, run: 1, compressed: 2 } as const;
const MAX_BLOCK_BYTES = 128 * 1024;
/** A zstd frame header with a two-byte size field stores the content size minus this value. */
const TWO_BYTES_BASE = 256;

/** Creates a frame encoder. It always writes the content size, because `Zstd.decompressedSize` in Java requires it. */
const createFrameWriter =
  (checksum: boolean): LayerEncodeFn =>
  (inner) => {
    const sizeCode = inner.length < TWO_BYTES_BASE ? 0 : inner.length < TWO_BYTES_BASE + 0x10000 ? 1 : 2;
    const out = new GrowableByteWriter()
      .put(MAGIC)
      .byte((sizeCode << 6) | FLAG.singleSegment | (checksum ? FLAG.checksum : 0));
    out.writeUintLE(inner.length - (sizeCode === 1 ? TWO_BYTES_BASE : 0), 1 << sizeCode);
    const blocks = inner.length === 0 ? [inner] : [...splitIntoChunks(inner, MAX_BLOCK_BYTES)];
    for (const block of blocks) {
      const compressed = compressZstdBlock(block);
      const [type, stored] = compressed.length < block.length ? [BLOCK.compressed, compressed] : [BLOCK.raw, block];
      out.writeUintLE((stored.length << 3) | (type << 1) | (block === blocks.at(-1) ? 1 : 0), 3).put(stored);
    }
    return (checksum ? out.writeUintLE(xxh64Low(inner), 4) : out).written();
  };

function readFrame(input: SequentialByteReader, out: GrowableByteWriter): LayerEncodeFn {
  assertWellFormed(input.skipMagic(MAGIC));
  const from = out.length;
  const flags = input.byte();
  const frame = createZstdFrameState();

  const single = (flags & FLAG.singleSegment) !== 0;
  const sizeCode = flags >> 6;
  const checksum = (flags & FLAG.checksum) !== 0;
  assertWellFormed((flags & FLAG.reserved) === 0);

  // Skip the window size. It is irrelevant, because all content stays in memory.
  if (!single) input.byte();
  if (input.readUintLE((1 << (flags & 3)) >> 1) !== 0) throw new ValueError('dictionary');
  const size = single || sizeCode > 0 ? input.readUintLE(1 << sizeCode) + (sizeCode === 1 ? TWO_BYTES_BASE : 0) : null;
  out.checkCapacity(size ?? 0);

  for (let header = 0; (header & 1) === 0;) {
    header = input.readUintLE(3);
    const type = (header >> 1) & 3;
    const length = header >> 3;
    assertWellFormed(type <= BLOCK.compressed && length <= MAX_BLOCK_BYTES);
    if (type === BLOCK.compressed) decompressZstdBlock(input.take(length), out, frame);
    else out.put(type === BLOCK.raw ? input.take(length) : new Uint8Array(length).fill(input.byte()));
  }
  assertWellFormed(
    (size === null || size === out.length - from) && (!checksum || input.readUintLE(4) === xxh64Low(out.written(from))),
  );
  return createFrameWriter(checksum);
}

/** The codec for Zstandard. If a value consists of several frames, it is encoded as a single frame after an edit. */
export const zstdCodec: ValueLayerCodec = {
  label: 'zstd',
  kind: 'packing',
  magic: MAGIC,
  mayMatch: (bytes) => isSkippableFrame(bytes),
  checksummed: true,
  unwrap: (outer, maxBytes) => decodeFrameSequence(outer, maxBytes, readFrame),
  wrap: createFrameWriter(false),
};
