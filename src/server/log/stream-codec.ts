/** Types for chunked byte streams and their compression codecs. */

export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** Compresses and decompresses a stream incrementally. The decompressed stream throws if the input is corrupt. */
export interface StreamCodec {
  pack(chunks: Chunks): AsyncIterable<Uint8Array>;
  unpack(chunks: Chunks): AsyncIterable<Uint8Array>;
}
