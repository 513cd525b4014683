/** Codecs for the three formats in which snappy-java stores Snappy blocks. */

import { SNAPPY_BLOCK_BYTES_MAX, SnappyError, snappyPack, snappyUnpack } from '../../base/snappy.ts';
import { ByteInput, ByteOutput, magicBytes, piecesOf } from '../byte-streams.ts';
import type { Codec } from '../codec.ts';
import { ValueError, wellFormed } from '../value-error.ts';
import { maskedCrc32c } from './hashes.ts';

/** A 3-byte copy instruction produces at most 64 bytes. */
const RATIO_MAX = 22;
const STREAM_BLOCK_BYTES = 32 * 1024;

function unpackBlock(block: Uint8Array, out: ByteOutput): ByteOutput {
  const size = Number(new ByteInput(block).varint());
  wellFormed(size <= RATIO_MAX * block.length);
  out.admit(size);
  try {
    return out.put(snappyUnpack(block, size));
  } catch (thrown) {
    throw thrown instanceof SnappyError ? new ValueError('malformed') : thrown;
  }
}

/**
 * Compresses input of any size. The result is the total length, followed by small compressed blocks without their own
 * length prefixes.
 */
function packBlock(inner: Uint8Array): Uint8Array {
  const out = new ByteOutput();
  let length = inner.length;
  for (; length >= 0x80; length >>>= 7) out.byte(length | 0x80);
  out.byte(length);
  for (const piece of piecesOf(inner, SNAPPY_BLOCK_BYTES_MAX)) {
    const packed = snappyPack(piece);
    out.put(packed.subarray(packed.findIndex((byte) => byte < 0x80) + 1));
  }
  return out.written();
}

/** A single block, as written by `Snappy.compress`. */
export const snappy: Codec = {
  label: 'snappy',
  kind: 'packing',
  mayBe: (bytes, isText) => !isText && bytes[0] !== 0,
  unwrap: (outer, bytesMax) => ({ inner: unpackBlock(outer, new ByteOutput(bytesMax)).written(), wrap: packBlock }),
  wrap: packBlock,
};

const JAVA_HEADER = magicBytes('\x82SNAPPY\0\0\0\0\x01\0\0\0\x01');

/** The format of snappy-java's SnappyOutputStream. */
export const snappyJava: Codec = {
  label: 'snappy-java',
  kind: 'packing',
  magic: JAVA_HEADER,
  unwrap(outer, bytesMax) {
    const input = new ByteInput(outer);
    const out = new ByteOutput(bytesMax);
    wellFormed(input.skips(JAVA_HEADER));
    while (input.left > 0) if (!input.skips(JAVA_HEADER)) unpackBlock(input.take(input.big(4)), out);
    return { inner: out.written(), wrap: snappyJava.wrap };
  },
  wrap(inner) {
    const out = new ByteOutput().put(JAVA_HEADER);
    for (const packed of Array.from(piecesOf(inner, STREAM_BLOCK_BYTES), snappyPack))
      out.big(packed.length, 4).put(packed);
    return out.written();
  },
};

const FRAMED_MAGIC = magicBytes('\xff\x06\0\0sNaPpY');
/** Skippable chunks survive an edit, except for padding and S2's index, which describe the old chunks. */
const CHUNK = { packed: 0, plain: 1, firstSkippable: 0x80, index: 0x99, padding: 0xfe } as const;

/** The Snappy framing format, as written by SnappyFramedOutputStream and Go's writer. */
export const snappyFramed: Codec = {
  label: 'snappy-framed',
  kind: 'packing',
  magic: FRAMED_MAGIC,
  unwrap(outer, bytesMax) {
    const input = new ByteInput(outer);
    const out = new ByteOutput(bytesMax);
    const metadata = new ByteOutput();
    wellFormed(input.skips(FRAMED_MAGIC));
    while (input.left > 0) {
      const from = out.length;
      const type = input.byte();
      const chunk = input.take(input.little(3));
      if (type >= CHUNK.firstSkippable) {
        if (type < CHUNK.padding && type !== CHUNK.index) metadata.byte(type).little(chunk.length, 3).put(chunk);
        continue;
      }
      if (type === CHUNK.packed) unpackBlock(chunk.subarray(4), out);
      else out.put(chunk.subarray(4));
      wellFormed(type <= CHUNK.plain && new ByteInput(chunk).little(4) === maskedCrc32c(out.written(from)));
    }
    const wrap = (inner: Uint8Array): Uint8Array =>
      new ByteOutput().put(snappyFramed.wrap(inner)).put(metadata.written()).written();
    return { inner: out.written(), wrap };
  },
  wrap(inner) {
    const out = new ByteOutput().put(FRAMED_MAGIC);
    for (const block of piecesOf(inner, SNAPPY_BLOCK_BYTES_MAX)) {
      const packed = snappyPack(block);
      const [type, stored] = packed.length < block.length ? [CHUNK.packed, packed] : [CHUNK.plain, block];
      out
        .byte(type)
        .little(stored.length + 4, 3)
        .little(maskedCrc32c(block), 4)
        .put(stored);
    }
    return out.written();
  },
};
