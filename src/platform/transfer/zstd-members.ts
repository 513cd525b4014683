/**
 * Writes a sequence of Zstandard frames. As in pzstd, each frame is preceded by a skippable frame that holds its
 * lengths (RFC 8878, 3.1). Other zstd decoders read such a sequence as one stream, but Node's decoder stops after the
 * first frame.
 */

import { promisify } from 'node:util';
import { constants, zstdCompress, zstdDecompress } from 'node:zlib';
import { getChunkHeaderSize, type CompressedChunkFormat } from './compressed-members.ts';

const compress = promisify(zstdCompress);
const decompress = promisify(zstdDecompress);

/**
 * The header of a zstd skippable frame: the magic number 0x184D2A50, followed by the length of the frame's content (8
 * bytes).
 */
const SKIPPABLE_FRAME_HEADER = [0x50, 0x2a, 0x4d, 0x18, 8, 0, 0, 0];

export const zstdExportFrameFormat: CompressedChunkFormat = {
  start: SKIPPABLE_FRAME_HEADER,
  compress: (bytes) => compress(bytes, { params: { [constants.ZSTD_c_checksumFlag]: 1 } }),
  decompress: (member, plainBytes) =>
    decompress(member.subarray(getChunkHeaderSize(zstdExportFrameFormat)), {
      maxOutputLength: plainBytes + 1,
    }),
};
