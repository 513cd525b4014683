/**
 * Implements the Snappy block format (format_description.txt in google/snappy). A block holds the uncompressed length,
 * followed by literals and back-references. Blocks are small, and the caller is responsible for framing them.
 */

const HASH_BITS = 14;
const MIN_MATCH_BYTES = 4;
const MAX_COPY_BYTES = 64;
const MAX_SHORT_COPY_OFFSET = 2048;
/** The maximum uncompressed size of a block. With this limit, the offset of every back-reference fits in two bytes. */
export const MAX_SNAPPY_BLOCK_BYTES = 65_535;

const LITERAL = 0;
const COPY_1 = 1;
const COPY_2 = 2;

/** Thrown when a Snappy block is corrupt or too large. */
export class SnappyError extends Error {
  override readonly name = 'SnappyError';
}

/**
 * Decompresses one block.
 *
 * @param maxBytes The largest uncompressed size to accept.
 * @throws SnappyError if the block is corrupt.
 */
export function decompressSnappyBlock(block: Uint8Array, maxBytes: number): Uint8Array {
  let at = 0;
  const next = (): number => {
    const byte = block[at++];
    if (byte === undefined) throw new SnappyError('truncated Snappy block');
    return byte;
  };
  const readLittleEndian = (bytes: number): number => {
    let value = 0;
    for (let i = 0; i < bytes; i++) value += next() * 2 ** (8 * i);
    return value;
  };
  const length = readVarint(next);
  if (length > maxBytes) throw new SnappyError(`Snappy block is too large (${length} bytes)`);
  const out = new Uint8Array(length);
  let end = 0;
  while (at < block.length) {
    const tag = next();
    if ((tag & 3) === LITERAL) {
      const code = tag >>> 2;
      const count = (code < 60 ? code : readLittleEndian(code - 59)) + 1;
      if (at + count > block.length || end + count > length) throw new SnappyError('Snappy literal is too long');
      out.set(block.subarray(at, at + count), end);
      at += count;
      end += count;
      continue;
    }
    const short = (tag & 3) === COPY_1;
    const count = short ? ((tag >>> 2) & 7) + MIN_MATCH_BYTES : (tag >>> 2) + 1;
    const offset = short ? ((tag >>> 5) << 8) + next() : readLittleEndian((tag & 3) === COPY_2 ? 2 : 4);
    if (offset === 0 || offset > end || end + count > length)
      throw new SnappyError('invalid Snappy copy offset or length');
    // Copy byte by byte, because the source may overlap the destination. Snappy encodes repeated bytes that way.
    for (let i = 0; i < count; i++, end++) out[end] = out[end - offset] as number;
  }
  if (end !== length) throw new SnappyError('Snappy block is shorter than its declared length');
  return out;
}

function readVarint(next: () => number): number {
  let value = 0;
  for (let shift = 0; shift < 35; shift += 7) {
    const byte = next();
    value += (byte & 0x7f) * 2 ** shift;
    if (byte < 0x80) return value;
  }
  throw new SnappyError('Snappy block has no valid length header');
}

/**
 * Compresses the input into one block.
 *
 * @throws SnappyError if the input is longer than MAX_SNAPPY_BLOCK_BYTES.
 */
export function compressSnappyBlock(bytes: Uint8Array): Uint8Array {
  if (bytes.length > MAX_SNAPPY_BLOCK_BYTES)
    throw new SnappyError(`${bytes.length} bytes exceed the size limit of a Snappy block`);
  const out = new BlockWriter(bytes);
  const seen = new Uint16Array(1 << HASH_BITS);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let from = 0;
  let at = 1;
  while (at + MIN_MATCH_BYTES <= bytes.length) {
    const word = view.getUint32(at, true);
    const slot = Math.imul(word, 0x1e35a7bd) >>> (32 - HASH_BITS);
    const candidate = seen[slot] as number;
    seen[slot] = at;
    if (candidate >= at || view.getUint32(candidate, true) !== word) {
      // Increase the step size with the distance from the last match, so that incompressible data is skipped quickly.
      at += 1 + ((at - from) >>> 5);
      continue;
    }
    let end = at + MIN_MATCH_BYTES;
    while (end < bytes.length && bytes[end] === bytes[candidate + end - at]) end++;
    out.literal(from, at);
    out.copy(at - candidate, end - at);
    from = end;
    at = end;
  }
  out.literal(from, bytes.length);
  return out.finish();
}

class BlockWriter {
  readonly #from: Uint8Array;
  readonly #out: Uint8Array;
  #at = 0;

  constructor(from: Uint8Array) {
    this.#from = from;
    // Allocate for the worst case, in which the data is incompressible and the tags make the output longer than the
    // input.
    this.#out = new Uint8Array(32 + from.length + Math.ceil(from.length / 6));
    let rest = from.length;
    for (; rest >= 0x80; rest >>>= 7) this.#put((rest & 0x7f) | 0x80);
    this.#put(rest);
  }

  literal(start: number, end: number): void {
    const last = end - start - 1;
    if (last < 0) return;
    if (last < 60) {
      this.#put(last << 2);
    } else if (last < 0x100) {
      this.#put(60 << 2);
      this.#put(last);
    } else {
      this.#put(61 << 2);
      this.#put(last & 0xff);
      this.#put(last >>> 8);
    }
    this.#out.set(this.#from.subarray(start, end), this.#at);
    this.#at += end - start;
  }

  copy(offset: number, bytes: number): void {
    let left = bytes;
    while (left > 0) {
      // A long match is written in several pieces. Leave at least MIN_MATCH_BYTES for the last piece, because Snappy's
      // short copy element (COPY_1) cannot encode fewer bytes.
      const piece = left > MAX_COPY_BYTES ? Math.min(MAX_COPY_BYTES, left - MIN_MATCH_BYTES) : left;
      if (piece < 12 && offset < MAX_SHORT_COPY_OFFSET) {
        this.#put(((offset >>> 8) << 5) | ((piece - MIN_MATCH_BYTES) << 2) | COPY_1);
        this.#put(offset & 0xff);
      } else {
        this.#put(((piece - 1) << 2) | COPY_2);
        this.#put(offset & 0xff);
        this.#put(offset >>> 8);
      }
      left -= piece;
    }
  }

  finish(): Uint8Array {
    return this.#out.subarray(0, this.#at);
  }

  #put(byte: number): void {
    this.#out[this.#at++] = byte;
  }
}
