/**
 * Writes gzip members, which are the independently compressed blocks of a gzip file (RFC 1952, 2.2). Each member stores
 * its lengths in an extra header field. Standard gunzip tools read the concatenated members as one stream.
 */

import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import type { CompressedChunkFormat } from './compressed-members.ts';

const gzipBytes = promisify(gzip);
const gunzipBytes = promisify(gunzip);

/** The size of the gzip header that zlib writes, which has no extra field. */
const PLAIN_HEADER_BYTES = 10;

export const gzipMemberFormat: CompressedChunkFormat = {
  /**
   * The header bytes: magic number, deflate, the FEXTRA flag, no timestamp, no extra flags, unknown OS, and a 12-byte
   * extra field with the id `ZS` and 8 bytes of data.
   */
  start: [0x1f, 0x8b, 8, 4, 0, 0, 0, 0, 0, 255, 12, 0, 0x5a, 0x53, 8, 0],
  compress: async (bytes) => (await gzipBytes(bytes)).subarray(PLAIN_HEADER_BYTES),
  decompress: (member, plainBytes) => gunzipBytes(member, { maxOutputLength: plainBytes + 1 }),
};
