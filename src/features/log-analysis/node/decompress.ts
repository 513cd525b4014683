/** Decompresses gzip and zstd in bounded memory. Both yield what precedes any damage before they throw. */

import { createGunzip } from 'node:zlib';
import { GrowableByteWriter } from '#core/values/byte-streams.ts';
import { isSkippableFrame } from '#core/values/compression/skippable-frames.ts';
import { createZstdFrameState, decompressZstdBlock } from '#core/values/compression/zstd/block.ts';
import { assertWellFormed } from '#core/values/value-error.ts';
import { logInputErrors } from '../contract/input-errors.ts';
import { LogInputError, type ChunkReader } from './chunk-reader.ts';

/** Bits of a frame header's descriptor (RFC 8878, 3.1.1.1.1). */
const SINGLE_SEGMENT_FLAG = 32;
const CHECKSUM_FLAG = 4;
const CHECKSUM_BYTES = 4;

/** Deflate expands at most about 1,000 times, so this also bounds the output of one step. */
const GZIP_STEP_BYTES = 16 * 1024;
export const ZSTD_MAGIC = '\x28\xb5\x2f\xfd';
const MAX_ZSTD_WINDOW_MB = 16;
const MAX_ZSTD_BLOCK_BYTES = 128 * 1024;

/** A piped stream would discard its buffered output when it fails, so this function drives zlib step by step. */
export async function* gunzip(reader: ChunkReader): AsyncGenerator<Uint8Array> {
  const zlib = createGunzip({ chunkSize: 64 * 1024 });
  const output: Buffer[] = [];
  const state: { error?: Error; isClosed?: true; wake?: () => void } = {};
  zlib.on('data', (chunk: Buffer) => output.push(chunk));
  zlib.on('error', (error) => (state.error = error));
  // The stream ends early if other data follows the last gzip member.
  zlib.on('end', () => zlib.destroy());
  zlib.on('close', () => {
    state.isClosed = true;
    state.wake?.();
  });
  try {
    while (state.isClosed === undefined) {
      const piece = await reader.take(GZIP_STEP_BYTES);
      await new Promise<void>((resolve) => {
        state.wake = resolve;
        if (state.isClosed !== undefined) resolve();
        else if (piece.length === 0) zlib.end();
        else zlib.write(piece, () => resolve());
      });
      yield* output.splice(0);
    }
    yield* output;
    if (state.error !== undefined) throw state.error;
  } finally {
    zlib.destroy();
  }
}

async function takeExactly(reader: ChunkReader, count: number): Promise<Buffer> {
  const bytes = await reader.take(count);
  assertWellFormed(bytes.length === count);
  return bytes;
}

async function takeInteger(reader: ChunkReader, count: number): Promise<number> {
  return (await takeExactly(reader, count)).reduceRight((value, byte) => value * 256 + byte, 0);
}

/** Reads one frame after its magic number (RFC 8878, 3.1.1). The checksum is skipped. */
async function* readZstdFrame(reader: ChunkReader, name: string): AsyncGenerator<Uint8Array> {
  const flags = await takeInteger(reader, 1);
  const isSingleSegment = (flags & SINGLE_SEGMENT_FLAG) !== 0;
  const descriptor = isSingleSegment ? 0 : await takeInteger(reader, 1);
  const dictionary = await takeInteger(reader, (1 << (flags & 3)) >> 1);
  const sizeCode = flags >> 6;
  const size = await takeInteger(reader, isSingleSegment || sizeCode > 0 ? 1 << sizeCode : 0);

  const window = isSingleSegment
    ? size + (sizeCode === 1 ? 256 : 0)
    : 2 ** (10 + (descriptor >> 3)) * (1 + (descriptor & 7) / 8);
  if (dictionary !== 0 || window > MAX_ZSTD_WINDOW_MB * 2 ** 20)
    throw new LogInputError(logInputErrors.zstdUnsupported({ name, limit: MAX_ZSTD_WINDOW_MB }));

  const frame = createZstdFrameState();
  const out = new GrowableByteWriter(2 * window + MAX_ZSTD_BLOCK_BYTES);
  for (let header = 0; (header & 1) === 0;) {
    if (out.length > 2 * window) {
      out.written().copyWithin(0, out.length - window);
      out.length = window;
    }
    const start = out.length;
    header = await takeInteger(reader, 3);
    const type = (header >> 1) & 3;
    const length = header >> 3;
    assertWellFormed(type !== 3 && length <= MAX_ZSTD_BLOCK_BYTES);
    if (type === 0) out.put(await takeExactly(reader, length));
    else if (type === 1) out.put(new Uint8Array(length).fill(await takeInteger(reader, 1)));
    else decompressZstdBlock(await takeExactly(reader, length), out, frame);
    yield out.written(start).slice();
  }

  if ((flags & CHECKSUM_FLAG) !== 0) await takeExactly(reader, CHECKSUM_BYTES);
}

/** Reads every frame with the block decoder for znode data, and keeps only the window in memory. */
export async function* unzstd(reader: ChunkReader, name: string): AsyncGenerator<Uint8Array> {
  for (let magic = await reader.take(4); magic.length > 0; magic = await reader.take(4)) {
    const isData = magic.toString('latin1') === ZSTD_MAGIC;
    assertWellFormed(isData || isSkippableFrame(magic));
    if (isData) yield* readZstdFrame(reader, name);
    else
      for (let left = await takeInteger(reader, 4); left > 0; left -= MAX_ZSTD_BLOCK_BYTES)
        await takeExactly(reader, Math.min(left, MAX_ZSTD_BLOCK_BYTES));
  }
}
