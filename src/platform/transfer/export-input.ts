/** Reads an export file. Compression with gzip, or with zstd if Node supports it, is detected from the first bytes. */

import type { FileHandle } from 'node:fs/promises';
import { Readable, type Transform } from 'node:stream';
import { createGunzip, createZstdDecompress } from 'node:zlib';
import { exportFileMessages } from '../../core/messages/export-file.ts';
import { skipLeadingBytes } from '../../core/base/bytes.ts';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { UsageError } from '../../core/model/errors.ts';
import type { ExportInput } from '../../core/transfer/ports.ts';
import { FILE_READ_CHUNK_BYTES, readFileHandleChunks, readFullyAt } from '../files/file-bytes.ts';
import { toFileError } from '../files/file-error.ts';
import { getPartialExportPath } from './export-output.ts';
import { createFolderInput } from './folder-input.ts';
import { gzipMemberFormat } from './gzip-members.ts';
import { listCompressedChunks, decompressChunk, type CompressedChunkFormat } from './compressed-members.ts';
import { openRegularFile } from './regular-file.ts';
import { zstdExportFrameFormat } from './zstd-members.ts';

const GZIP_MAGIC = [0x1f, 0x8b];
const ZSTD_MAGIC = [0x28, 0xb5, 0x2f, 0xfd];

/**
 * Creates an export input that reads a file or a plain folder.
 *
 * @param file An absolute path, or a path relative to the working directory.
 */
export function createFileExportInput(file: string): ExportInput {
  return {
    name: file,
    folder: createFolderInput(file),
    chunks: (from) => readDecompressedChunks(file, () => openRegularFile(file), from),
  };
}

/**
 * Yields the uncompressed content of a file.
 *
 * @param file The file name to show in error messages.
 * @param from The offset in the uncompressed content at which to start.
 */
export async function* readDecompressedChunks(
  file: string,
  openFile: () => Promise<FileHandle>,
  from = 0,
): AsyncGenerator<Uint8Array> {
  const handle = await openFile().catch((error: unknown) => {
    throw toFileError(file, error);
  });
  try {
    const first = await readFullyAt(handle, 0, ZSTD_MAGIC.length);
    // A crash can cut off the last member of an unfinished file. The reader then reports the missing trailer.
    const isUnfinished = file.endsWith(getPartialExportPath(''));
    if (isUnfinished && startsWith(gzipMemberFormat.start, first)) {
      yield* skipLeadingBytes(from, readMembers(handle, 'gzip', true));
    } else if (startsWith(first, GZIP_MAGIC)) {
      const member = await findMemberAt(gzipMemberFormat, handle, from);
      yield* skipLeadingBytes(
        from - member.plain,
        decompressStream(handle, createGunzip({ chunkSize: FILE_READ_CHUNK_BYTES }), 'gzip', member.at),
      );
    } else if (startsWith(first, ZSTD_MAGIC)) {
      yield* skipLeadingBytes(
        from,
        decompressStream(handle, createZstdDecompress({ chunkSize: FILE_READ_CHUNK_BYTES }), 'zstd', 0),
      );
    } else if (startsWith(zstdExportFrameFormat.start, first)) {
      yield* skipLeadingBytes(from, readMembers(handle, 'zstd', isUnfinished));
    } else {
      yield* readFileHandleChunks(handle, Number.POSITIVE_INFINITY, from);
    }
  } catch (error) {
    throw toFileError(file, error);
  } finally {
    await handle.close();
  }
}

/**
 * Reads the members that Zooscope writes, one at a time. Node's own zstd stream would stop after the first frame.
 */
async function* readMembers(
  handle: FileHandle,
  name: 'gzip' | 'zstd',
  isUnfinished: boolean,
): AsyncGenerator<Uint8Array> {
  const format = name === 'gzip' ? gzipMemberFormat : zstdExportFrameFormat;
  let end = 0;
  for await (const member of listCompressedChunks(format, handle)) {
    const bytes = await decompressChunk(format, handle, member);
    if (bytes === null)
      throw new UsageError(
        'BadExport',
        name === 'zstd'
          ? exportFileMessages.corruptZstd({ offset: member.offset })
          : exportFileMessages.corruptCompression({ format: name, detail: `offset ${member.offset}` }),
      );
    yield bytes;
    end = member.offset + member.compressedBytes;
  }
  if (!isUnfinished && end < (await handle.stat()).size)
    throw new UsageError('BadExport', exportFileMessages.truncatedCompression({ format: name }));
}

/**
 * A compressed export consists of independent parts (members). Finds the last member that starts at or before an offset
 * in the uncompressed content. Reading can start at that member, so earlier members need not be decompressed.
 */
async function findMemberAt(
  format: CompressedChunkFormat,
  handle: FileHandle,
  position: number,
): Promise<{ readonly at: number; readonly plain: number }> {
  let found = { at: 0, plain: 0 };
  if (position === 0) return found;
  let plain = 0;
  for await (const member of listCompressedChunks(format, handle)) {
    if (plain > position) break;
    found = { at: member.offset, plain };
    plain += member.uncompressedBytes;
  }
  return found;
}

async function* decompressStream(
  handle: FileHandle,
  decompressor: Transform,
  name: string,
  at: number,
): AsyncGenerator<Uint8Array> {
  const source = Readable.from(readFileHandleChunks(handle, Number.POSITIVE_INFINITY, at), {
    objectMode: false,
    highWaterMark: FILE_READ_CHUNK_BYTES,
  });
  source.once('error', (error) => decompressor.destroy(error));
  source.pipe(decompressor);
  try {
    for await (const chunk of decompressor as AsyncIterable<Uint8Array>) {
      // `chunk` is a Node.js Buffer, whose `slice()` does not copy. Yield a plain Uint8Array view instead, so that
      // callers get a copy from `slice()`.
      yield new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.byteLength);
    }
  } catch (error) {
    const code = getSystemErrorCode(error);
    if (code === 'Z_BUF_ERROR')
      throw new UsageError('BadExport', exportFileMessages.truncatedCompression({ format: name }));
    if (/^(Z_|ZSTD_)/.test(code))
      throw new UsageError(
        'BadExport',
        exportFileMessages.corruptCompression({ format: name, detail: error instanceof Error ? error.message : code }),
      );
    throw error;
  } finally {
    source.destroy();
    decompressor.destroy();
  }
}

function startsWith(bytes: ArrayLike<number>, magic: ArrayLike<number>): boolean {
  return magic.length > 0 && bytes.length >= magic.length && Array.from(magic).every((byte, i) => bytes[i] === byte);
}
