/**
 * Writes a sequence of Zstandard frames. As in pzstd, each frame is preceded by a skippable frame that holds its
 * lengths (RFC 8878, 3.1). Other zstd decoders read such a sequence as one stream, but Node's decoder stops after the
 * first frame.
 */

import { promisify } from 'node:util';
import * as zlib from 'node:zlib';
import type { Transform } from 'node:stream';
import { exportFileMessages } from '../../core/messages/export-file.ts';
import { UsageError } from '../../core/model/errors.ts';
import { getChunkHeaderSize, type CompressedChunkFormat } from './compressed-members.ts';

interface NodeZstd {
  readonly compress: (bytes: Uint8Array, options: { params: Record<number, number> }) => Promise<Uint8Array>;
  readonly decompress: (bytes: Uint8Array, options: { maxOutputLength: number }) => Promise<Uint8Array>;
  readonly createDecompress: (options: { chunkSize: number }) => Transform;
}

/** Enables the zstd parameter ZSTD_c_checksumFlag (201), so that a damaged frame is detected. */
const WITH_CHECKSUM = { 201: 1 };

/**
 * The header of a zstd skippable frame: the magic number 0x184D2A50, followed by the length of the frame's content (8
 * bytes).
 */
const SKIPPABLE_FRAME_HEADER = [0x50, 0x2a, 0x4d, 0x18, 8, 0, 0, 0];

export const zstdExportFrameFormat: CompressedChunkFormat = {
  start: SKIPPABLE_FRAME_HEADER,
  compress: (bytes) => requireNodeZstd('write').compress(bytes, { params: WITH_CHECKSUM }),
  decompress: (member, plainBytes) =>
    requireNodeZstd('read').decompress(member.subarray(getChunkHeaderSize(zstdExportFrameFormat)), {
      maxOutputLength: plainBytes + 1,
    }),
};

/** Whether this version of Node can read and write zstd. */
export const isZstdSupported = 'zstdCompress' in zlib;

/**
 * Returns Node's built-in zstd functions, which exist since Node 22.15 and 23.8. The type declarations that the build
 * uses do not have them yet.
 *
 * @throws UsageError if zstd is unavailable, with code BadExport for reading or FileFailed for writing.
 */
export function requireNodeZstd(purpose: 'read' | 'write'): NodeZstd {
  const { zstdCompress, zstdDecompress, createZstdDecompress } = zlib as unknown as Partial<
    Record<string, (...args: never) => void>
  >;
  if (zstdCompress === undefined || zstdDecompress === undefined || createZstdDecompress === undefined) {
    const version = process.versions.node;
    if (purpose === 'read') throw new UsageError('BadExport', exportFileMessages.cannotReadZstd({ version }));
    throw new UsageError('FileFailed', exportFileMessages.cannotWriteZstd({ version }));
  }
  return {
    compress: promisify(zstdCompress) as NodeZstd['compress'],
    decompress: promisify(zstdDecompress) as NodeZstd['decompress'],
    createDecompress: createZstdDecompress as unknown as NodeZstd['createDecompress'],
  };
}
