/** Implements the LZ4 block format, and the four containers that lz4-java and the `lz4` command use. */

import { SequentialByteReader, GrowableByteWriter, magicStringToBytes, splitIntoChunks } from '../byte-streams.ts';
import type { ValueLayerCodec, LayerEncodeFn } from '../codec.ts';
import { ValueError, assertWellFormed } from '../value-error.ts';
import { xxh32 } from './checksums.ts';
import { isSkippableFrame, decodeFrameSequence } from './skippable-frames.ts';
import { MIN_LZ77_MATCH_BYTES, findLz77Sequences } from './match-finder.ts';

/** A token nibble with this value means that the length continues in the following bytes. */
const EXTENDED_LENGTH = 15;

function decompressBlock(block: Uint8Array, out: GrowableByteWriter): GrowableByteWriter {
  const input = new SequentialByteReader(block);
  function readLength(nibble: number): number {
    let length = nibble;
    for (let byte = nibble === EXTENDED_LENGTH ? 255 : 0; byte === 255; length += byte) byte = input.byte();
    return length;
  }
  for (;;) {
    const token = input.byte();
    out.put(input.take(readLength(token >> 4)));
    if (input.remaining === 0) {
      assertWellFormed((token & EXTENDED_LENGTH) === 0);
      return out;
    }
    out.copyBackReference(input.readUintLE(2), readLength(token & EXTENDED_LENGTH) + MIN_LZ77_MATCH_BYTES);
  }
}

function compressBlock(block: Uint8Array): Uint8Array {
  const out = new GrowableByteWriter();
  function writeExtendedLength(length: number): void {
    for (let left = length - EXTENDED_LENGTH; left >= 0; left -= 255) out.byte(Math.min(left, 255));
  }
  function putLiterals(literals: Uint8Array, matchLength: number): void {
    out.byte((Math.min(literals.length, EXTENDED_LENGTH) << 4) | Math.min(matchLength, EXTENDED_LENGTH));
    writeExtendedLength(literals.length);
    out.put(literals);
  }
  const { sequences, rest } = findLz77Sequences(block, 0xffff);
  for (const { literals, distance, length } of sequences) {
    putLiterals(literals, length - MIN_LZ77_MATCH_BYTES);
    out.writeUintLE(distance, 2);
    writeExtendedLength(length - MIN_LZ77_MATCH_BYTES);
  }
  putLiterals(rest, 0);
  return out.written();
}

function compressIfSmaller(block: Uint8Array): Uint8Array {
  const compressed = compressBlock(block);
  return compressed.length < block.length ? compressed : block;
}

const FRAME_MAGIC = magicStringToBytes('\x04\x22\x4d\x18');
const FLAG = {
  dictionary: 1,
  contentChecksum: 4,
  contentSize: 8,
  blockChecksum: 16,
  independent: 32,
  version1: 64,
} as const;
const UNCOMPRESSED_FLAG = 2 ** 31;
const BLOCKS_OF_64_KB = 4;
const headerChecksum = (descriptor: Uint8Array): number => (xxh32(descriptor) >> 8) & 0xff;

const createFrameWriter =
  (flags: number, sizeCode: number): LayerEncodeFn =>
  (inner) => {
    const out = new GrowableByteWriter()
      .put(FRAME_MAGIC)
      .byte(flags)
      .byte(sizeCode << 4);
    if (flags & FLAG.contentSize) out.writeUintLE(inner.length, 8);
    out.byte(headerChecksum(out.written(FRAME_MAGIC.length)));
    for (const block of splitIntoChunks(inner, 1 << (8 + 2 * sizeCode))) {
      const stored = compressIfSmaller(block);
      out.writeUintLE(stored.length + (stored === block ? UNCOMPRESSED_FLAG : 0), 4).put(stored);
      if (flags & FLAG.blockChecksum) out.writeUintLE(xxh32(stored), 4);
    }
    out.writeUintLE(0, 4);
    return (flags & FLAG.contentChecksum ? out.writeUintLE(xxh32(inner), 4) : out).written();
  };

function readFrame(input: SequentialByteReader, out: GrowableByteWriter): LayerEncodeFn {
  assertWellFormed(input.skipMagic(FRAME_MAGIC));
  const start = input.at;
  const from = out.length;

  const flags = input.byte();
  const sizeCode = input.byte() >> 4;
  assertWellFormed(flags >> 6 === 1 && sizeCode >= BLOCKS_OF_64_KB && sizeCode <= 7);
  if (flags & FLAG.dictionary) throw new ValueError('dictionary');
  const size = flags & FLAG.contentSize ? input.readUintLE(8) : null;
  assertWellFormed(headerChecksum(input.bytes.subarray(start, input.at)) === input.byte());

  for (let header = input.readUintLE(4); header !== 0; header = input.readUintLE(4)) {
    const stored = input.take(header % UNCOMPRESSED_FLAG);
    if (flags & FLAG.blockChecksum) assertWellFormed(input.readUintLE(4) === xxh32(stored));
    if (header >= UNCOMPRESSED_FLAG) out.put(stored);
    else decompressBlock(stored, out);
  }

  if (flags & FLAG.contentChecksum) assertWellFormed(input.readUintLE(4) === xxh32(out.written(from)));
  assertWellFormed(size === null || size === out.length - from);
  return createFrameWriter(flags, sizeCode);
}

/** The LZ4 frame format, as written by LZ4FrameOutputStream and the `lz4` command. */
export const lz4FrameCodec: ValueLayerCodec = {
  label: 'lz4',
  kind: 'packing',
  magic: FRAME_MAGIC,
  mayMatch: (bytes) => isSkippableFrame(bytes),
  checksummed: true,
  unwrap: (outer, maxBytes) => decodeFrameSequence(outer, maxBytes, readFrame),
  wrap: createFrameWriter(FLAG.version1 | FLAG.independent | FLAG.contentChecksum, BLOCKS_OF_64_KB),
};

const JAVA_MAGIC = magicStringToBytes('LZ4Block');
const METHOD = { raw: 0x10, lz4: 0x20 } as const;
const javaChecksum = (block: Uint8Array): number => (block.length === 0 ? 0 : xxh32(block, 0x9747b28c) & 0xfffffff);

/**
 * Creates an encoder for the format of lz4-java's LZ4BlockOutputStream.
 *
 * @param level The block size is 2^level KiB.
 */
const createJavaBlockWriter =
  (level: number): LayerEncodeFn =>
  (inner) => {
    const out = new GrowableByteWriter();
    for (const block of [...splitIntoChunks(inner, 1024 << level), new Uint8Array(0)]) {
      const stored = compressIfSmaller(block);
      out.put(JAVA_MAGIC).byte((stored === block ? METHOD.raw : METHOD.lz4) | level);
      out.writeUintLE(stored.length, 4).writeUintLE(block.length, 4).writeUintLE(javaChecksum(block), 4).put(stored);
    }
    return out.written();
  };

/** The format of lz4-java's LZ4BlockOutputStream, which ends with an empty block. */
export const lz4JavaCodec: ValueLayerCodec = {
  label: 'lz4-java',
  kind: 'packing',
  magic: JAVA_MAGIC,
  unwrap(outer, maxBytes) {
    const input = new SequentialByteReader(outer);
    const out = new GrowableByteWriter(maxBytes);
    for (;;) {
      assertWellFormed(input.skipMagic(JAVA_MAGIC));
      const from = out.length;
      const token = input.byte();
      const storedSize = input.readUintLE(4);
      const size = input.readUintLE(4);
      const checksum = input.readUintLE(4);
      if ((token & 0xf0) === METHOD.raw) out.put(input.take(storedSize));
      else decompressBlock(input.take(storedSize), out);
      assertWellFormed(out.length - from === size && checksum === javaChecksum(out.written(from)));
      if (size === 0 && input.remaining === 0)
        return { inner: out.written(), wrap: createJavaBlockWriter(token & 0x0f) };
    }
  },
  wrap: createJavaBlockWriter(6),
};

/**
 * A single block preceded by its uncompressed length, as written by LZ4CompressorWithLength and Python's `lz4.block`.
 */
export const lz4SizePrefixedCodec: ValueLayerCodec = {
  label: 'lz4-sized',
  kind: 'packing',
  mayMatch: (bytes) => bytes.length > 8 && bytes[3] === 0,
  unwrap(outer, maxBytes) {
    const inner = decompressBlock(outer.subarray(4), new GrowableByteWriter(maxBytes)).written();
    assertWellFormed(inner.length === new SequentialByteReader(outer).readUintLE(4));
    return { inner, wrap: lz4SizePrefixedCodec.wrap };
  },
  wrap: (inner) => new GrowableByteWriter().writeUintLE(inner.length, 4).put(compressBlock(inner)).written(),
};

/** A single block without a header, as written by `LZ4Compressor.compress`. */
export const lz4RawCodec: ValueLayerCodec = {
  label: 'lz4-raw',
  kind: 'packing',
  mayMatch: (bytes, isText) => !isText && bytes.length > EXTENDED_LENGTH,
  unwrap: (outer, maxBytes) => ({
    inner: decompressBlock(outer, new GrowableByteWriter(maxBytes)).written(),
    wrap: compressBlock,
  }),
  wrap: compressBlock,
};
