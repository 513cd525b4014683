/**
 * Stores a compressed file as a sequence of chunks (gzip calls them members). Each chunk is compressed independently,
 * and has a header with its compressed and uncompressed lengths. An interrupted export can be resumed after any
 * complete chunk.
 */

import type { FileHandle } from 'node:fs/promises';
import { readFullyAt } from '../files/file-bytes.ts';

/** Describes how gzip or zstd encodes a chunk, which is one independently compressed part of a file. */
export interface CompressedChunkFormat {
  /**
   * The bytes with which every chunk starts. They are followed by the chunk's total length and its uncompressed length,
   * each as a 4-byte little-endian integer.
   */
  readonly start: readonly number[];
  /** Returns the compressed bytes that follow the header. The input must be shorter than 2^32 bytes. */
  compress(bytes: Uint8Array): Promise<Uint8Array>;
  /** Decompresses a whole chunk, including its header. Throws if the chunk is damaged. */
  decompress(member: Uint8Array, plainBytes: number): Promise<Uint8Array>;
}

export interface CompressedChunkExtent {
  /** The position in the file at which the chunk starts. */
  readonly offset: number;
  readonly compressedBytes: number;
  readonly uncompressedBytes: number;
}

/** The size of the two 4-byte length fields. */
const LENGTHS_BYTES = 8;

/** Returns the size in bytes of a chunk's header, which precedes the compressed data. */
export function getChunkHeaderSize(format: CompressedChunkFormat): number {
  return format.start.length + LENGTHS_BYTES;
}

/** Compresses bytes into one chunk, including its header. The input must be shorter than 2^32 bytes. */
export async function compressChunk(format: CompressedChunkFormat, bytes: Uint8Array): Promise<Uint8Array> {
  const compressed = await format.compress(bytes);
  const header = getChunkHeaderSize(format);
  const member = new Uint8Array(header + compressed.length);
  member.set(format.start);
  const view = new DataView(member.buffer);
  view.setUint32(format.start.length, member.length, true);
  view.setUint32(format.start.length + 4, bytes.length, true);
  member.set(compressed, header);
  return member;
}

/** Yields the position and lengths of each complete chunk of a file, in order. Only the chunk headers are read. */
export async function* listCompressedChunks(
  format: CompressedChunkFormat,
  handle: FileHandle,
): AsyncGenerator<CompressedChunkExtent> {
  const { size } = await handle.stat();
  const length = getChunkHeaderSize(format);
  for (let offset = 0; offset + length <= size;) {
    const header = await readFullyAt(handle, offset, length);
    if (!format.start.every((byte, i) => header[i] === byte)) return;
    const view = new DataView(header.buffer, header.byteOffset);
    const compressedBytes = view.getUint32(format.start.length, true);
    if (compressedBytes <= length || offset + compressedBytes > size) return;
    yield { offset, compressedBytes, uncompressedBytes: view.getUint32(format.start.length + 4, true) };
    offset += compressedBytes;
  }
}

/** Returns the uncompressed content of a chunk, or null if the chunk is damaged. */
export async function decompressChunk(
  format: CompressedChunkFormat,
  handle: FileHandle,
  { offset, compressedBytes, uncompressedBytes }: CompressedChunkExtent,
): Promise<Uint8Array | null> {
  try {
    const bytes = await format.decompress(await readFullyAt(handle, offset, compressedBytes), uncompressedBytes);
    return bytes.length === uncompressedBytes ? new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length) : null;
  } catch {
    return null;
  }
}
