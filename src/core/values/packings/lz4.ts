/** Implements the LZ4 block format, and the four containers that lz4-java and the `lz4` command use. */

import { ByteInput, ByteOutput, magicBytes, piecesOf } from '../byte-streams.ts';
import type { Codec, Wrap } from '../codec.ts';
import { ValueError, wellFormed } from '../value-error.ts';
import { xxh32 } from './hashes.ts';
import { isSkippableFrame, unwrapFrames } from './skippable-frames.ts';
import { MATCH_BYTES_MIN, findSequences } from './matches.ts';

/** A token nibble with this value means that the length continues in the following bytes. */
const MORE = 15;

function unpackBlock(block: Uint8Array, out: ByteOutput): ByteOutput {
  const input = new ByteInput(block);
  function lengthOf(half: number): number {
    let length = half;
    for (let byte = half === MORE ? 255 : 0; byte === 255; length += byte) byte = input.byte();
    return length;
  }
  for (;;) {
    const token = input.byte();
    out.put(input.take(lengthOf(token >> 4)));
    if (input.left === 0) {
      wellFormed((token & MORE) === 0);
      return out;
    }
    out.repeat(input.little(2), lengthOf(token & MORE) + MATCH_BYTES_MIN);
  }
}

function packBlock(block: Uint8Array): Uint8Array {
  const out = new ByteOutput();
  function putRestOf(length: number): void {
    for (let left = length - MORE; left >= 0; left -= 255) out.byte(Math.min(left, 255));
  }
  function putLiterals(literals: Uint8Array, matchLength: number): void {
    out.byte((Math.min(literals.length, MORE) << 4) | Math.min(matchLength, MORE));
    putRestOf(literals.length);
    out.put(literals);
  }
  const { sequences, rest } = findSequences(block, 0xffff);
  for (const { literals, distance, length } of sequences) {
    putLiterals(literals, length - MATCH_BYTES_MIN);
    out.little(distance, 2);
    putRestOf(length - MATCH_BYTES_MIN);
  }
  putLiterals(rest, 0);
  return out.written();
}

function packedIfSmaller(block: Uint8Array): Uint8Array {
  const packed = packBlock(block);
  return packed.length < block.length ? packed : block;
}

const FRAME_MAGIC = magicBytes('\x04\x22\x4d\x18');
const FLAG = {
  dictionary: 1,
  contentChecksum: 4,
  contentSize: 8,
  blockChecksum: 16,
  independent: 32,
  version1: 64,
} as const;
const UNPACKED_BLOCK = 2 ** 31;
const BLOCKS_OF_64_KB = 4;
const headerChecksum = (descriptor: Uint8Array): number => (xxh32(descriptor) >> 8) & 0xff;

const writingFrame =
  (flags: number, sizeCode: number): Wrap =>
  (inner) => {
    const out = new ByteOutput()
      .put(FRAME_MAGIC)
      .byte(flags)
      .byte(sizeCode << 4);
    if (flags & FLAG.contentSize) out.little(inner.length, 8);
    out.byte(headerChecksum(out.written(FRAME_MAGIC.length)));
    for (const block of piecesOf(inner, 1 << (8 + 2 * sizeCode))) {
      const stored = packedIfSmaller(block);
      out.little(stored.length + (stored === block ? UNPACKED_BLOCK : 0), 4).put(stored);
      if (flags & FLAG.blockChecksum) out.little(xxh32(stored), 4);
    }
    out.little(0, 4);
    return (flags & FLAG.contentChecksum ? out.little(xxh32(inner), 4) : out).written();
  };

function readFrame(input: ByteInput, out: ByteOutput): Wrap {
  wellFormed(input.skips(FRAME_MAGIC));
  const start = input.at;
  const from = out.length;
  const flags = input.byte();
  const sizeCode = input.byte() >> 4;
  wellFormed(flags >> 6 === 1 && sizeCode >= BLOCKS_OF_64_KB && sizeCode <= 7);
  if (flags & FLAG.dictionary) throw new ValueError('dictionary');
  const size = flags & FLAG.contentSize ? input.little(8) : null;
  wellFormed(headerChecksum(input.bytes.subarray(start, input.at)) === input.byte());
  for (let header = input.little(4); header !== 0; header = input.little(4)) {
    const stored = input.take(header % UNPACKED_BLOCK);
    if (flags & FLAG.blockChecksum) wellFormed(input.little(4) === xxh32(stored));
    if (header >= UNPACKED_BLOCK) out.put(stored);
    else unpackBlock(stored, out);
  }
  if (flags & FLAG.contentChecksum) wellFormed(input.little(4) === xxh32(out.written(from)));
  wellFormed(size === null || size === out.length - from);
  return writingFrame(flags, sizeCode);
}

/** The LZ4 frame format, as written by LZ4FrameOutputStream and the `lz4` command. */
export const lz4: Codec = {
  label: 'lz4',
  kind: 'packing',
  magic: FRAME_MAGIC,
  mayBe: (bytes) => isSkippableFrame(bytes),
  checksummed: true,
  unwrap: (outer, bytesMax) => unwrapFrames(outer, bytesMax, readFrame),
  wrap: writingFrame(FLAG.version1 | FLAG.independent | FLAG.contentChecksum, BLOCKS_OF_64_KB),
};

const JAVA_MAGIC = magicBytes('LZ4Block');
const METHOD = { raw: 0x10, lz4: 0x20 } as const;
const javaChecksum = (block: Uint8Array): number => (block.length === 0 ? 0 : xxh32(block, 0x9747b28c) & 0xfffffff);

/** @param level The block size is 2^level KiB. */
const writingJava =
  (level: number): Wrap =>
  (inner) => {
    const out = new ByteOutput();
    for (const block of [...piecesOf(inner, 1024 << level), new Uint8Array(0)]) {
      const stored = packedIfSmaller(block);
      out.put(JAVA_MAGIC).byte((stored === block ? METHOD.raw : METHOD.lz4) | level);
      out.little(stored.length, 4).little(block.length, 4).little(javaChecksum(block), 4).put(stored);
    }
    return out.written();
  };

/** The format of lz4-java's LZ4BlockOutputStream, which ends with an empty block. */
export const lz4Java: Codec = {
  label: 'lz4-java',
  kind: 'packing',
  magic: JAVA_MAGIC,
  unwrap(outer, bytesMax) {
    const input = new ByteInput(outer);
    const out = new ByteOutput(bytesMax);
    for (;;) {
      wellFormed(input.skips(JAVA_MAGIC));
      const from = out.length;
      const token = input.byte();
      const storedSize = input.little(4);
      const size = input.little(4);
      const checksum = input.little(4);
      if ((token & 0xf0) === METHOD.raw) out.put(input.take(storedSize));
      else unpackBlock(input.take(storedSize), out);
      wellFormed(out.length - from === size && checksum === javaChecksum(out.written(from)));
      if (size === 0 && input.left === 0) return { inner: out.written(), wrap: writingJava(token & 0x0f) };
    }
  },
  wrap: writingJava(6),
};

/**
 * A single block preceded by its uncompressed length, as written by LZ4CompressorWithLength and Python's `lz4.block`.
 */
export const lz4Sized: Codec = {
  label: 'lz4-sized',
  kind: 'packing',
  mayBe: (bytes) => bytes.length > 8 && bytes[3] === 0,
  unwrap(outer, bytesMax) {
    const inner = unpackBlock(outer.subarray(4), new ByteOutput(bytesMax)).written();
    wellFormed(inner.length === new ByteInput(outer).little(4));
    return { inner, wrap: lz4Sized.wrap };
  },
  wrap: (inner) => new ByteOutput().little(inner.length, 4).put(packBlock(inner)).written(),
};

/** A single block without a header, as written by `LZ4Compressor.compress`. */
export const lz4Raw: Codec = {
  label: 'lz4-raw',
  kind: 'packing',
  mayBe: (bytes, isText) => !isText && bytes.length > MORE,
  unwrap: (outer, bytesMax) => ({ inner: unpackBlock(outer, new ByteOutput(bytesMax)).written(), wrap: packBlock }),
  wrap: packBlock,
};
