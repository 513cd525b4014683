/** Types for chunked byte streams and their compression codecs. */

export type ByteChunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** Compresses and decompresses a stream incrementally. The decompressed stream throws if the input is corrupt. */
export interface CompressionCodec {
  compress(chunks: ByteChunks): AsyncIterable<Uint8Array>;
  decompress(chunks: ByteChunks): AsyncIterable<Uint8Array>;
}
