/** Reads the frame sequences of Zstandard and LZ4, which share the format of skippable frames (RFC 8878, 3.1.2). */

import { SequentialByteReader, GrowableByteWriter, hasMagicBytes, magicStringToBytes } from '../byte-streams.ts';
import type { DecodedValueLayer, LayerEncodeFn } from '../codec.ts';
import { assertWellFormed } from '../value-error.ts';

const MAGIC_TAIL = magicStringToBytes('\x2a\x4d\x18');
const SEEK_TABLE_FOOTER = magicStringToBytes('\xb1\xea\x92\x8f');
const HEADER_BYTES = 8;

/** Whether a skippable frame starts at the offset. The first byte of its magic number is any of 0x50 to 0x5f. */
export const isSkippableFrame = (bytes: Uint8Array, at = 0): boolean =>
  (bytes[at] ?? 0) >> 4 === 5 && hasMagicBytes(bytes, MAGIC_TAIL, at + 1);

/**
 * Decodes a value that consists of compressed data frames and skippable frames.
 *
 * When the value is encoded again after an edit, all data goes into one frame, at the position of the first data frame.
 * The skippable frames are kept, except those that index the old data frames, because the edit makes them invalid.
 *
 * @param readFrame Reads one data frame, and returns a function that writes a frame with the same options.
 */
export function decodeFrameSequence(
  outer: Uint8Array,
  maxBytes: number,
  readFrame: (input: SequentialByteReader, out: GrowableByteWriter) => LayerEncodeFn,
): DecodedValueLayer {
  const input = new SequentialByteReader(outer);
  const out = new GrowableByteWriter(maxBytes);
  const leading: Uint8Array[] = [];
  const trailing: Uint8Array[] = [];
  let wrapData: LayerEncodeFn | undefined;
  while (input.remaining > 0) {
    const skipped = wrapData === undefined ? leading : trailing;
    const start = input.at;
    if (isSkippableFrame(outer, start)) {
      input.take(4);
      input.take(input.readUintLE(4));
      const frame = outer.subarray(start, input.at);
      if (!isSeekTable(frame)) skipped.push(frame);
    } else {
      const wrapFrame = readFrame(input, out);
      wrapData ??= wrapFrame;
      if (isPzstdSizeFrame(skipped.at(-1), input.at - start)) skipped.pop();
    }
  }
  assertWellFormed(wrapData !== undefined);
  const wrap: LayerEncodeFn = (inner) =>
    [...leading, wrapData(inner), ...trailing]
      .reduce((all, frame) => all.put(frame), new GrowableByteWriter())
      .written();
  return { inner: out.written(), wrap };
}

/** Whether a skippable frame is the table of frame sizes that ends Zstandard's seekable format. */
const isSeekTable = (frame: Uint8Array): boolean =>
  frame[0] === 0x5e && hasMagicBytes(frame, SEEK_TABLE_FOOTER, frame.length - SEEK_TABLE_FOOTER.length);

/** Whether a skippable frame only holds the compressed size of the next data frame, as pzstd writes it. */
const isPzstdSizeFrame = (frame: Uint8Array | undefined, size: number): boolean =>
  frame?.[0] === 0x50 &&
  frame.length === HEADER_BYTES + 4 &&
  new SequentialByteReader(frame, HEADER_BYTES).readUintLE(4) === size;
