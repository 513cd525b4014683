/** Reads, truncates and extends the content of an unfinished export file, which may be uncompressed or compressed. */

import type { FileHandle } from 'node:fs/promises';
import { concatBytes } from '../../core/base/bytes.ts';
import type { ExportCompression } from '../../core/transfer/ports.ts';
import { readFileHandleChunks, readFullyAt } from '../files/file-bytes.ts';
import { gzipMemberFormat } from './gzip-members.ts';
import {
  listCompressedChunks,
  compressChunk,
  decompressChunk,
  type CompressedChunkFormat,
} from './compressed-members.ts';
import { zstdExportFrameFormat } from './zstd-members.ts';

export interface ExportFileCodec {
  /** Decompresses and yields the content that an earlier export wrote to the file, as far as it can be reused. */
  readExisting(handle: FileHandle): AsyncGenerator<Uint8Array>;
  /**
   * Determines how to shorten the file to the first `bytes` bytes of its uncompressed content. The caller truncates the
   * file to `fileBytes`, and then appends `bytesToRewrite`.
   *
   * @returns Null if the uncompressed content is shorter than `bytes`.
   */
  findResumePoint(
    handle: FileHandle,
    bytes: number,
  ): Promise<{ readonly fileBytes: number; readonly bytesToRewrite: Uint8Array } | null>;
  /** Encodes lines in the form in which they are stored in the file. */
  encode(parts: readonly Uint8Array[]): Promise<Uint8Array>;
}

export function getExportFileCodec(compression: ExportCompression): ExportFileCodec {
  if (compression === 'none') return plainCodec;
  if (compression === 'gzip') return createMemberCodec(gzipMemberFormat);
  return createMemberCodec(zstdExportFrameFormat);
}

const plainCodec: ExportFileCodec = {
  async *readExisting(handle) {
    const first = await readFullyAt(handle, 0, 4);
    // If the file starts with a gzip or zstd header, an earlier run wrote it with compression. This uncompressed run
    // cannot reuse any of its content.
    if (
      [gzipMemberFormat, zstdExportFrameFormat].some(
        ({ start }) => first.length > 1 && first.every((byte, i) => byte === start[i]),
      )
    )
      return;
    yield* readFileHandleChunks(handle);
  },
  async findResumePoint(handle, bytes) {
    const { size } = await handle.stat();
    return size < bytes ? null : { fileBytes: bytes, bytesToRewrite: new Uint8Array(0) };
  },
  encode: (parts) => Promise.resolve(concatBytes(parts)),
};

function createMemberCodec(format: CompressedChunkFormat): ExportFileCodec {
  return {
    async *readExisting(handle) {
      for await (const member of listCompressedChunks(format, handle)) {
        const bytes = await decompressChunk(format, handle, member);
        if (bytes === null) return;
        yield bytes;
      }
    },
    async findResumePoint(handle, bytes) {
      let plainOffset = 0;
      let fileBytes = 0;
      for await (const member of listCompressedChunks(format, handle)) {
        if (plainOffset + member.uncompressedBytes > bytes) {
          const memberContent = await decompressChunk(format, handle, member);
          return memberContent === null
            ? null
            : { fileBytes: member.offset, bytesToRewrite: memberContent.slice(0, bytes - plainOffset) };
        }
        plainOffset += member.uncompressedBytes;
        fileBytes = member.offset + member.compressedBytes;
        if (plainOffset === bytes) break;
      }
      return plainOffset === bytes ? { fileBytes, bytesToRewrite: new Uint8Array(0) } : null;
    },
    encode: (parts) => compressChunk(format, concatBytes(parts)),
  };
}
