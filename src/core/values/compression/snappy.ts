/** Codecs for the three formats in which snappy-java stores Snappy blocks. */

import { MAX_SNAPPY_BLOCK_BYTES, SnappyError, compressSnappyBlock, decompressSnappyBlock } from '../../base/snappy.ts';
import { SequentialByteReader, GrowableByteWriter, magicStringToBytes, splitIntoChunks } from '../byte-streams.ts';
import type { ValueLayerCodec } from '../codec.ts';
import { ValueError, assertWellFormed } from '../value-error.ts';
import { maskedCrc32c } from './checksums.ts';

/** An upper bound on Snappy's compression ratio. In the best case, a 3-byte copy instruction produces 64 bytes. */
const MAX_COMPRESSION_RATIO = 22;
const STREAM_BLOCK_BYTES = 32 * 1024;

function decompressBlock(block: Uint8Array, out: GrowableByteWriter): GrowableByteWriter {
  const size = Number(new SequentialByteReader(block).varint());
  assertWellFormed(size <= MAX_COMPRESSION_RATIO * block.length);
  out.checkCapacity(size);
  try {
    return out.put(decompressSnappyBlock(block, size));
  } catch (thrown) {
    throw thrown instanceof SnappyError ? new ValueError('malformed') : thrown;
  }
}

/**
 * Compresses input of any size into one raw Snappy block. The input is compressed in small pieces. The result starts
 * with the total uncompressed length, and each compressed piece follows without its own length prefix.
 */
function compressBlock(inner: Uint8Array): Uint8Array {
  const out = new GrowableByteWriter();
  let length = inner.length;
  for (; length >= 0x80; length >>>= 7) out.byte(length | 0x80);
  out.byte(length);
  for (const piece of splitIntoChunks(inner, MAX_SNAPPY_BLOCK_BYTES)) {
    const packed = compressSnappyBlock(piece);
    out.put(packed.subarray(packed.findIndex((byte) => byte < 0x80) + 1));
  }
  return out.written();
}

/** A single block, as written by `Snappy.compress`. */
export const snappyRawCodec: ValueLayerCodec = {
  label: 'snappy',
  kind: 'packing',
  mayMatch: (bytes, isText) => !isText && bytes[0] !== 0,
  unwrap: (outer, maxBytes) => ({
    inner: decompressBlock(outer, new GrowableByteWriter(maxBytes)).written(),
    wrap: compressBlock,
  }),
  wrap: compressBlock,
};

const JAVA_HEADER = magicStringToBytes('\x82SNAPPY\0\0\0\0\x01\0\0\0\x01');

/** The format of snappy-java's SnappyOutputStream. */
export const snappyJavaCodec: ValueLayerCodec = {
  label: 'snappy-java',
  kind: 'packing',
  magic: JAVA_HEADER,
  unwrap(outer, maxBytes) {
    const input = new SequentialByteReader(outer);
    const out = new GrowableByteWriter(maxBytes);
    assertWellFormed(input.skipMagic(JAVA_HEADER));
    while (input.remaining > 0)
      if (!input.skipMagic(JAVA_HEADER)) decompressBlock(input.take(input.readUintBE(4)), out);
    return { inner: out.written(), wrap: snappyJavaCodec.wrap };
  },
  wrap(inner) {
    const out = new GrowableByteWriter().put(JAVA_HEADER);
    for (const packed of Array.from(splitIntoChunks(inner, STREAM_BLOCK_BYTES), compressSnappyBlock))
      out.writeUintBE(packed.length, 4).put(packed);
    return out.written();
  },
};

const FRAMED_MAGIC = magicStringToBytes('\xff\x06\0\0sNaPpY');
/**
 * The chunk types of Snappy's framing format. When a value is edited, its skippable chunks are preserved. Two kinds are
 * dropped, because they would be out of date: padding, and the index of the S2 format.
 */
const CHUNK = { packed: 0, plain: 1, firstSkippable: 0x80, index: 0x99, padding: 0xfe } as const;

/** The Snappy framing format, as written by SnappyFramedOutputStream and Go's writer. */
export const snappyFramedCodec: ValueLayerCodec = {
  label: 'snappy-framed',
  kind: 'packing',
  magic: FRAMED_MAGIC,
  unwrap(outer, maxBytes) {
    const input = new SequentialByteReader(outer);
    const out = new GrowableByteWriter(maxBytes);
    const metadata = new GrowableByteWriter();
    assertWellFormed(input.skipMagic(FRAMED_MAGIC));
    while (input.remaining > 0) {
      const from = out.length;
      const type = input.byte();
      const chunk = input.take(input.readUintLE(3));
      if (type >= CHUNK.firstSkippable) {
        if (type < CHUNK.padding && type !== CHUNK.index) metadata.byte(type).writeUintLE(chunk.length, 3).put(chunk);
        continue;
      }
      if (type === CHUNK.packed) decompressBlock(chunk.subarray(4), out);
      else out.put(chunk.subarray(4));
      assertWellFormed(
        type <= CHUNK.plain && new SequentialByteReader(chunk).readUintLE(4) === maskedCrc32c(out.written(from)),
      );
    }
    const wrap = (inner: Uint8Array): Uint8Array =>
      new GrowableByteWriter().put(snappyFramedCodec.wrap(inner)).put(metadata.written()).written();
    return { inner: out.written(), wrap };
  },
  wrap(inner) {
    const out = new GrowableByteWriter().put(FRAMED_MAGIC);
    for (const block of splitIntoChunks(inner, MAX_SNAPPY_BLOCK_BYTES)) {
      const packed = compressSnappyBlock(block);
      const [type, stored] = packed.length < block.length ? [CHUNK.packed, packed] : [CHUNK.plain, block];
      out
        .byte(type)
        .writeUintLE(stored.length + 4, 3)
        .writeUintLE(maskedCrc32c(block), 4)
        .put(stored);
    }
    return out.written();
  },
};
