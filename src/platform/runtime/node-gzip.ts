/** Compresses and decompresses snapshots with Node's zlib, as a stream. */

import { pipeline, Readable, type Transform } from 'node:stream';
import { createGunzip, createGzip } from 'node:zlib';
import type { ByteChunks, CompressionCodec } from '../../server/log/stream-codec.ts';

export const nodeGzip: CompressionCodec = {
  compress: (chunks) => pipeThrough(chunks, createGzip()),
  decompress: (chunks) => pipeThrough(chunks, createGunzip()),
};

/**
 * Yields the output of a zlib transform. Rethrows errors from the source, and zlib's errors for damaged or truncated
 * input.
 */
async function* pipeThrough(chunks: ByteChunks, transform: Transform): AsyncIterableIterator<Uint8Array> {
  // The empty callback loses no errors. If the source fails, `pipeline` destroys `transform` with that error, and the
  // loop below throws it.
  pipeline(Readable.from(chunks), transform, () => undefined);
  for await (const chunk of transform as AsyncIterable<Uint8Array>) {
    yield new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.byteLength);
  }
}
