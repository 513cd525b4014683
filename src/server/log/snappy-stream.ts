/**
 * Implements the stream format of snappy-java (SnappyOutputStream), which Apache's server uses for
 * `snapshot.<zxid>.snappy`. A magic number and two version numbers are followed by length-prefixed blocks. This is not
 * the framing format of google/snappy.
 */

import { concatBytes, EMPTY_BYTES } from '../../core/base/bytes.ts';
import { compressSnappyBlock, decompressSnappyBlock, SnappyError } from '../../core/base/snappy.ts';
import type { ByteChunks } from './stream-codec.ts';

/** The magic bytes (0x82, "SNAPPY", 0), the format version 1, and the minimum compatible version 1. */
const HEADER = Uint8Array.of(0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0, 0, 0, 0, 1, 0, 0, 0, 1);
/**
 * The first four bytes of the stream header, as an integer. If a block length has this value, it is really the header
 * of a second stream that was appended to the first. Readers must accept such concatenated streams.
 */
const HEADER_AS_LENGTH = new DataView(HEADER.buffer).getInt32(0);
const MAGIC_BYTES = 8;
/** The default block size of snappy-java. */
const BLOCK_BYTES = 32 * 1024;
/** The largest block size that snappy-java can be configured to write. */
const MAX_BLOCK_BYTES = 512 * 1024 * 1024;
const LENGTH_BYTES = 4;

export async function* compressSnappyStream(chunks: ByteChunks): AsyncIterableIterator<Uint8Array> {
  yield HEADER;
  let buffered: Uint8Array = EMPTY_BYTES;
  for await (const chunk of chunks) {
    buffered = buffered.length === 0 ? chunk : concatBytes([buffered, chunk]);
    let at = 0;
    for (; at + BLOCK_BYTES <= buffered.length; at += BLOCK_BYTES)
      yield encodeBlock(buffered.subarray(at, at + BLOCK_BYTES));
    buffered = buffered.subarray(at);
  }
  if (buffered.length > 0) yield encodeBlock(buffered);
}

function encodeBlock(uncompressed: Uint8Array): Uint8Array {
  const block = compressSnappyBlock(uncompressed);
  const out = new Uint8Array(LENGTH_BYTES + block.length);
  new DataView(out.buffer).setInt32(0, block.length);
  out.set(block, LENGTH_BYTES);
  return out;
}

/**
 * Decompresses a stream in the snappy-java format.
 *
 * @throws SnappyError if the stream is corrupt or truncated.
 */
export async function* decompressSnappyStream(chunks: ByteChunks): AsyncIterableIterator<Uint8Array> {
  let buffered: Uint8Array = EMPTY_BYTES;
  let hasReadHeader = false;
  for await (const chunk of chunks) {
    buffered = buffered.length === 0 ? chunk : concatBytes([buffered, chunk]);
    let at = 0;
    while (buffered.length - at >= LENGTH_BYTES) {
      const length = new DataView(buffered.buffer, buffered.byteOffset + at).getInt32(0);
      const isHeader = length === HEADER_AS_LENGTH;
      if (!hasReadHeader && !isHeader) throw new SnappyError('invalid Snappy stream header');
      if (!isHeader && (length < 0 || length > MAX_BLOCK_BYTES))
        throw new SnappyError(`invalid Snappy block length (${length} bytes)`);
      const bytes = isHeader ? HEADER.length : LENGTH_BYTES + length;
      if (buffered.length - at < bytes) break;
      if (isHeader) checkMagic(buffered.subarray(at));
      else yield decompressSnappyBlock(buffered.subarray(at + LENGTH_BYTES, at + bytes), MAX_BLOCK_BYTES);
      hasReadHeader = true;
      at += bytes;
    }
    buffered = buffered.subarray(at);
  }
  if (buffered.length > 0 || !hasReadHeader) throw new SnappyError('the Snappy stream is truncated');
}

function checkMagic(bytes: Uint8Array): void {
  for (let i = 0; i < MAGIC_BYTES; i++) {
    if (bytes[i] !== HEADER[i]) throw new SnappyError('invalid Snappy stream header');
  }
}
